// Find: what a query finds, and how the dialog leads to it and back.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "app/framework/find/search_index.h"
#include "app/play/commands/command_table.h"
#include "app/system/file_system.h"
#include "tests/app/interface.h"

namespace app_tests {
namespace {

using EntryKind = app::FindEntry::Kind;
using testing::Contains;
using testing::IsEmpty;
using testing::StartsWith;

// Searches what the home page of a new user offers.
class Finder {
  public:
    explicit Finder(const std::string& language = "en", const std::filesystem::path& folder = assets())
        : entries(app::list_find_entries(folder, languages(), language)),
          index_(app::load_faq(folder).words, entries) {}

    std::vector<std::string> ids(std::string_view query, std::size_t count) const {
        std::vector<std::string> found;
        for (const std::size_t entry : index_.search(query, count).entries)
            found.push_back(entries[entry].id);
        return found;
    }
    app::SearchResult search(std::string_view query) const { return index_.search(query, entries.size()); }

    const std::vector<app::FindEntry> entries;

  private:
    app::SearchIndex index_;
};

// --- Ranking ---

TEST(FindRanking, has_the_right_result_among_the_first_three_in_either_interface) {
    const std::vector<std::pair<std::string, std::vector<std::string>>> cases{
        {"what happens if the leader crashes", {"leader-crash"}},
        {"leader crashes", {"leader-crash"}},
        {"领导者宕机", {"leader-crash"}},
        {"network partition", {"partition"}},
        {"split brain", {"two-leaders", "term.split_brain"}},
        {"what is commitIndex", {"term.commit_index"}},
        {"lastApplied", {"term.last_applied"}},
        {"nextIndex vs matchIndex", {"next-index-and-match-index"}},
        {"AppendEntries", {"term.append_entries"}},
        {"heartbeat", {"term.heartbeat"}},
        {"election timeout", {"term.election_timeout"}},
        {"选举超时", {"term.election_timeout"}},
        {"why odd number of nodes", {"odd-number"}},
        {"quorum", {"term.quorum", "quorum"}},
        {"byzantine", {"byzantine"}},
        {"linearizability", {"term.linearizable", "lesson=reading-is-not-harmless"}},
        {"PreVote", {"term.pre_vote", "lesson=pre-vote"}},
        {"does a leader answer a RequestVote of its own term", {"leader-asked-for-vote"}},
        {"can a returning node with a huge term win", {"returning-node"}},
        {"why take the minimum with leaderCommit", {"lesson=deposed-leader-commits&beat=why-the-minimum"}},
        {"paxos", {"paxos"}},
        {"CAP theorem", {"cap"}},
        {"theme", {"menu.theme"}},
        {"Ctrl S", {"menu.save"}},
        {"ledaer elction", {"election"}},
        {"comitindex", {"term.commit_index"}},
        {"Our etcd on Kubernetes keeps changing its leader at night", {"frequent-elections"}},
        {"leader挂了之后未提交的日志怎么办", {"leader-crash"}},
        {"self.votedFor = self.me", {"line=election.vote"}}};
    for (const char* language : {"en", "zh"}) {
        const Finder finder(language);
        for (const auto& [query, ids] : cases)
            EXPECT_THAT(finder.ids(query, 3), testing::IsSupersetOf(ids)) << query;
    }
}

TEST(FindRanking, finds_nothing_for_a_question_about_something_else) {
    const Finder finder;
    for (const char* query : {"how do I cook rice", "what is the capital of France", "how to sort a list in Python",
                              "how do I become a better team leader", "who won the presidential election",
                              "how do I log in to my email", "今天天气怎么样", "怎么做米饭", "???", "\xff\xfe"})
        EXPECT_THAT(finder.ids(query, 5), IsEmpty()) << query;
}

TEST(FindRanking, answers_the_question_that_the_home_page_suggests) {
    const Finder finder;
    for (const app::Language& language : languages().all()) {
        std::string_view hint = language.catalog.get("find.ask");
        hint = hint.substr(hint.find("“"));
        EXPECT_THAT(finder.ids(hint, 1), testing::ElementsAre("two-leaders")) << hint;
        EXPECT_TRUE(finder.search(hint).is_close_match) << hint;
    }
}

TEST(FindRanking, does_not_call_a_partial_match_close) {
    const Finder finder;
    for (const char* query : {"timeout", "does the leader encrypt its heartbeats", "leader 的内存占用有多大",
                              "what happens if the leader crashes during a snapshot",
                              "can a candidate overwrite its own entries", "when is an entry not committed"}) {
        EXPECT_THAT(finder.ids(query, 5), testing::Not(IsEmpty())) << query;
        EXPECT_FALSE(finder.search(query).is_close_match) << query;
    }
}

TEST(FindRanking, finds_each_question_and_command_first_by_its_title) {
    for (const char* language : {"en", "zh"}) {
        const Finder finder(language);
        for (const app::FindEntry& entry : finder.entries) {
            if (entry.kind != EntryKind::Question && entry.kind != EntryKind::Command) continue;
            const app::SearchResult result = finder.search(entry.title);
            ASSERT_TRUE(result.is_close_match) << entry.title;
            const app::FindEntry& first = finder.entries[result.entries.front()];
            EXPECT_EQ(first.title, entry.title);
            EXPECT_EQ(first.kind, entry.kind) << entry.title;
        }
    }
}

TEST(FindRanking, puts_a_lesson_before_any_counterexample_for_each_term_of_the_glossary) {
    const Finder finder;
    for (const app::FindEntry& term : finder.entries) {
        if (term.kind != EntryKind::Term) continue;
        const std::vector<std::size_t> found = finder.search(term.title).entries;
        const auto first_of = [&](std::initializer_list<EntryKind> kinds) {
            return std::ranges::find_if(found,
                                        [&](auto i) { return std::ranges::count(kinds, finder.entries[i].kind); });
        };
        EXPECT_LE(first_of({EntryKind::Lesson, EntryKind::Step}), first_of({EntryKind::Counterexample})) << term.title;
    }
}

TEST(FindEntries, have_the_steps_of_a_teachers_lesson_but_no_part_of_a_task) {
    const TempFolder folder;
    std::filesystem::copy(assets(), folder.path(), std::filesystem::copy_options::recursive);
    const auto write_lesson = [&](const char* name, const std::string& step) {
        const std::string start = R"({"raftarium": 1, "languages": ["en"], "title": "Week 3", "chapters": [
                                     {"title": "One", "world": {"nodes": 3}, "beats": [)";
        app::write_user_file(folder.path() / "lessons" / name, start + step + "]}]}");
    };
    write_lesson("own.json", R"({"id": "first", "text": "A zebra watches."})");
    write_lesson("tasks.json", R"({"text": "An okapi asks.", "task": {"title": "Elect B", "hint": "Ask the giraffe.",
        "why": "The walrus knows.", "goals": [{"when": {"leader": "B"}, "text": "B leads"}], "moves": ["timeout"], "par": 3}})");
    const Finder finder("en", folder.path());
    EXPECT_THAT(finder.ids("zebra", 5), testing::ElementsAre("lesson=own&beat=first"));
    EXPECT_THAT(finder.ids("week 3", 5), Contains("lesson=tasks"));
    for (const char* query : {"okapi", "giraffe", "walrus"})
        EXPECT_THAT(finder.ids(query, 5), IsEmpty()) << query;
}

TEST(FindEntries, keep_their_own_names_if_a_language_has_another_glossary) {
    const TempFolder folder;
    std::filesystem::copy(assets(), folder.path(), std::filesystem::copy_options::recursive);
    app::write_user_file(folder.path() / "i18n" / "de.json",
                         R"({"term.entry": "", "term.index": "", "term.lease": "", "term.learner": "Lernender"})");
    const auto three_languages = std::get<app::Languages>(app::Languages::load(folder.path()));
    const std::vector<app::FindEntry> entries = app::list_find_entries(folder.path(), three_languages, "en");
    EXPECT_THAT(std::ranges::find(entries, "term.learner", &app::FindEntry::id)->names, Contains("Lernender"));
}

// --- The dialog ---

void type_into_find(Interface& ui, std::string_view query) {
    ui.press("Ctrl K");
    ui.type(query);
}

TEST(FindDialog, finds_a_name_in_either_language) {
    Interface ui({.page = "place=learn"});
    for (const char* query : {"figure 8", "图 8"}) {
        type_into_find(ui, query);
        for (const char* key :
             {"lesson=old-term-commit", "scenario=figure-8", "challenge=figure-8", "breaks=commit_only_current_term"})
            EXPECT_TRUE(ui.exists(std::string("found_") + key)) << query << key;
        EXPECT_FALSE(ui.exists("found_lesson=walkthrough"));
        ui.press("Esc");
    }
    type_into_find(ui, "FIGURE 8");
    const std::vector<std::string> found = Finder().ids("FIGURE 8", 10);
    for (auto row = found.begin(); row != std::ranges::find(found, "challenge=figure-8"); ++row)
        ui.press("↓");
    ui.press("Enter");
    EXPECT_THAT(ui.program().address(), StartsWith("challenge=figure-8&"));
}

TEST(FindDialog, finds_the_crash_commands_by_the_word_kill_too) {
    Interface ui;
    for (const char* query : {"crash", "kill"}) {
        type_into_find(ui, query);
        EXPECT_TRUE(ui.exists("found_keys.kill")) << query;
        ui.press("Esc");
    }
}

TEST(FindDialog, lists_every_command_and_flaw_and_runs_a_command_from_a_page) {
    Interface ui({.page = "place=teach"});
    type_into_find(ui, "");
    for (const app::CommandInfo& command : app::all_commands()) {
        // Escape has no name, only a web page shares links, and Find does not list itself.
        const bool is_listed = command.command != app::Command::Escape && command.command != app::Command::ShareView &&
                               command.command != app::Command::Find;
        EXPECT_EQ(ui.exists("found_" + std::string(command.menu.empty() ? command.help : command.menu)), is_listed)
            << command.help;
    }
    for (const explore::Flaw& flaw : explore::all_flaws())
        EXPECT_TRUE(ui.exists("found_breaks=" + std::string(explore::id_of(flaw))));
    EXPECT_TRUE(ui.exists("found_loss25") && ui.exists("found_both_languages"));
    ui.type("add server");
    ui.press("Enter");
    EXPECT_THAT(ui.program().address(), StartsWith("place=play"));
    EXPECT_EQ(ui.world().node_count(), 6);
}

TEST(FindDialog, opens_from_the_home_page_and_the_top_bar_also_on_a_phone) {
    for (const auto& [size, device] : {std::pair(ImVec2{1280, 720}, app::PointingDevice::Mouse),
                                       std::pair(ImVec2{360, 740}, app::PointingDevice::Touch)}) {
        Interface ui({.size = size, .pointing_device = device, .page = "place=learn"});
        for (const char* button : {"ask", "find"}) {
            ui.choose({button});
            EXPECT_EQ(ui.overlays().dialog, app::Dialog::Find) << button;
            ui.click("close");
        }
        ui.apply(app::OpenLink{"#lesson=timing"});
        ui.click("find");
        EXPECT_EQ(ui.overlays().dialog, app::Dialog::Find);
    }
}

TEST(FindDialog, shows_an_answer_in_place_only_for_a_close_match_or_on_request) {
    Interface ui({.page = "place=learn"});
    type_into_find(ui, "can there be two leaders");
    EXPECT_TRUE(ui.exists("show_me"));
    EXPECT_FALSE(ui.exists("found_two-leaders"));
    ui.type(" on the moon in winter");
    EXPECT_FALSE(ui.exists("show_me"));
    ui.press("Esc");
    type_into_find(ui, "timeout");
    EXPECT_FALSE(ui.exists("show_me"));
    ui.click("found_election-timeout");
    EXPECT_TRUE(ui.exists("show_me"));
    ui.press("Esc");
    type_into_find(ui, "two-phase commit");
    ui.press("Enter");
    EXPECT_FALSE(ui.exists("found_two-phase-commit") || ui.exists("show_me"));
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Find);
}

TEST(FindDialog, shows_the_step_on_the_second_enter_and_back_returns_to_the_answer) {
    Interface ui({.page = "place=teach"});
    type_into_find(ui, "can there be two leaders");
    ui.press("Enter");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Find);
    ui.press("Enter");
    ASSERT_NE(ui.lesson(), nullptr);
    EXPECT_EQ(ui.lesson()->lesson().step(ui.lesson()->step()).id, "two-leaders");
    ui.click("back");
    ui.run_frames(6);
    EXPECT_THAT(ui.program().address(), StartsWith("place=teach&"));
    EXPECT_TRUE(ui.exists("show_me"));
    ui.press("Esc");
    ui.run_frames();
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
}

TEST(FindDialog, takes_the_next_question_after_enter) {
    Interface ui({.page = "place=learn"});
    type_into_find(ui, "what happens if the leader crashes");
    ui.press("Enter");
    ui.type("how long is the cluster unavailable after a leader crash");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Find);
    ui.click("show_me");
    // That step has a question, which would hide what the user wants to see.
    ASSERT_TRUE(ui.lesson()->lesson().step(ui.lesson()->step()).question);
    EXPECT_FALSE(ui.lesson()->is_asking());
}

TEST(FindDialog, does_not_move_the_students_position_in_a_lesson) {
    Interface ui({.page = "place=learn"});
    ui.apply(app::OpenLink{"#lesson=walkthrough&beat=5"});
    const app::LessonLibrary& lessons = ui.program().workspace().lessons;
    const app::LessonProgress before = lessons.progress();
    for (const char* question : {"two-leaders", "byzantine", "one-leader-per-term"}) {
        ui.apply(app::ShowInFind{{}, question});
        ui.run_frames();
        ui.click("show_me");
        ui.apply(app::LessonBack{});
        ui.apply(app::LeaveLesson{});
        ui.apply(app::LessonBack{}); // opens the lesson again
        ASSERT_NE(ui.lesson(), nullptr);
        EXPECT_EQ(lessons.progress(), before) << question;
        ui.apply(app::GoBack{});
        ui.apply(app::GoBack{});
        EXPECT_THAT(ui.program().address(), StartsWith("lesson=walkthrough&beat=5&"));
    }
    // From the student's own position on, it counts again.
    ui.apply(app::OpenDetour{{}, "lesson=walkthrough&beat=4"});
    ui.apply(app::GoToStep{4});
    ui.apply(app::GoToStep{5});
    EXPECT_EQ(lessons.resume_step("walkthrough"), 5U);
}

TEST(FindDialog, shows_a_paused_moment_or_a_line_of_code_and_keeps_the_users_run) {
    Interface ui({.scenario = quiet_scenario(), .size = {390, 844}});
    ui.pause_at(500 * sim::kMillisecond);
    ui.apply(app::ApplyInputs{sim::Kill{0}});
    ui.apply(app::ShowInFind{{}, "no-op"});
    ui.run_frames();
    ui.click("show_me");
    EXPECT_EQ(ui.session().now(), 340 * sim::kMillisecond);
    EXPECT_FALSE(ui.session().playing());
    ui.apply(app::OpenDetour{{}, "line=vote.outdated"});
    EXPECT_EQ(ui.view_state().code_line, "vote.outdated");
    EXPECT_TRUE(ui.view_state().tab == app::Tab::Code && ui.run().layout().panels.is_revealed);
    ui.apply(app::GoBack{});
    ui.apply(app::GoBack{});
    EXPECT_EQ(ui.session().now(), 500 * sim::kMillisecond);
    EXPECT_FALSE(ui.world().servers[0].up);
}

TEST(FindDialog, opens_at_a_question_of_a_topic_or_of_a_link) {
    Interface ui({.page = "topic=members"});
    EXPECT_FALSE(ui.exists("question_two-leaders"));
    ui.choose({"question_learner"});
    ui.run_frames();
    ui.click("show_me");
    EXPECT_THAT(ui.program().address(), StartsWith("lesson=replacing-servers&"));

    Interface linked({.page = "find=two-leaders"});
    linked.run_frames();
    EXPECT_THAT(linked.program().address(), StartsWith("place=learn&"));
    EXPECT_TRUE(linked.exists("show_me"));
    linked.apply(app::OpenLink{"#line=no-such-line"});
    EXPECT_TRUE(linked.overlays().notice && linked.overlays().notice->is_error);
}

} // namespace
} // namespace app_tests
