// What the program says about the log of a single etcd member. The log is composed with random roles and numbers, one
// episode in each second, so what is true in each second is known before it is read.
#include <fmt/format.h>

#include "app/play/text/event_list_text.h"
#include "app/play/text/event_text.h"
#include "app/play/text/safety_text.h"
#include "app/play/text/why_not_text.h"
#include "raft/raftarium/checked_run.h"
#include "raft/why/answers/present_reasons.h"
#include "render/stage/node_picture.h"
#include "tests/app/statements/statement.h"

namespace app_tests::statements::member_log {
namespace {

enum class Episode : std::uint8_t { Begins, Follows, LosesLeader, Campaigns, IsRefused, IsRestored, Panics };
using enum Episode;

struct Story {
    raft::NodeId member; // whose log it is
    raft::NodeId leader;
    raft::NodeId third;
    raft::Term term;
    raft::Index acknowledged;
    Episode episode = Begins;
};

std::string log_of(const Story& story) {
    return fmt::format(
        "2024/03/02 10:00:00 {0} became follower at term {3}\n"
        "2024/03/02 10:00:01 raft.node: {0} elected leader {1} at term {3}\n"
        "2024/03/02 10:00:02 raft.node: {0} lost leader {1} at term {3}\n"
        "2024/03/02 10:00:03 {0} became pre-candidate at term {3}\n"
        "2024/03/02 10:00:04 {0} received MsgPreVoteResp rejection from {2} at term {3}\n"
        "2024/03/02 10:00:05 newRaft {0} [peers: [1,2,3], term: 1, commit: 3, applied: 3, lastindex: 3, lastterm: 1]\n"
        "2024/03/02 10:00:06 tocommit({4}) is out of range [lastIndex(3)].\n",
        story.member + 1, story.leader + 1, story.third + 1, story.term, story.acknowledged);
}

using StoryPredicate = bool (*)(const Phrase& said, const Story& story);

bool has_no_known_candidate(const Phrase&, const Story& story) {
    return story.episode != Follows && story.episode != Campaigns && story.episode != IsRefused;
}

const std::map<std::string, StoryPredicate>& predicates() {
    static const std::map<std::string, StoryPredicate> kPredicates{
        {"event.is_named_leader",
         [](const Phrase& said, const Story& story) {
             return story.episode == Follows && said.node("node") == story.leader &&
                    said.node("peer") == story.member && said.number("term") == story.term;
         }},
        {"event.is_lost_as_leader",
         [](const Phrase& said, const Story& story) {
             return story.episode == LosesLeader && said.node("node") == story.leader &&
                    said.node("peer") == story.member;
         }},
        {"event.starts_from_backup",
         [](const Phrase& said, const Story& story) {
             return story.episode == IsRestored && said.node("node") == story.member && said.number("term") == 1;
         }},
        {"event.has_lost_entries",
         [](const Phrase& said, const Story& story) {
             return story.episode == Panics && said.node("node") == story.member;
         }},
        {"trace.as_reported",
         [](const Phrase& said, const Story& story) {
             return story.episode == Follows && said.node("peer") == story.member;
         }},
        {"trace.reported_leader", [](const Phrase&, const Story& story) { return story.episode == Follows; }},
        {"trace.no_known_leader", [](const Phrase&, const Story& story) { return story.episode != Follows; }},
        {"answer.no_known_candidate", has_no_known_candidate},
        {"because.no_known_candidate", has_no_known_candidate},
        {"answer.may_lead_unseen",
         [](const Phrase& said, const Story& story) {
             return said.nodes("nodes") == raft::NodeSet{story.leader, story.third};
         }},
        {"answer.refusal_counted",
         [](const Phrase& said, const Story& story) {
             return story.episode == IsRefused && said.nodes("nodes") == raft::NodeSet{story.third};
         }},
        {"answer.no_answer_counted",
         [](const Phrase& said, const Story& story) {
             if (story.episode == IsRefused) return said.nodes("nodes") == raft::NodeSet{story.leader};
             return story.episode == Campaigns && said.nodes("nodes") == raft::NodeSet{story.leader, story.third};
         }},
    };
    return kPredicates;
}

std::string answer_about_leader(const history::Run& run, const sim::World& world) {
    const why::HasLeader claim;
    if (why::is_true(claim, world)) return app::true_claim_text(claim, world, Moment::catalog()).details;
    const why::Answer answer = why::answer_to(run, {0, world.now}, claim);
    std::string text;
    // Without the present reasons, an answer also has the sentences that they replace.
    for (const auto& present : {why::present_reasons(run, {0, world.now}, world, claim, answer), {}}) {
        const app::AnswerText sentences = app::answer_text(claim, present, answer, world, false, Moment::catalog());
        text += sentences.because;
        for (const app::ReasonText& reason : sentences.reasons)
            text += reason.text;
    }
    return text;
}

void check_member_log(Moment& moment) {
    if (moment.seed() % 5 != 0) return;
    sim::Random random(moment.seed());
    const auto node = [&](std::uint64_t offset) { return static_cast<raft::NodeId>((moment.seed() + offset) % 3); };
    Story story{node(0), node(1), node(2), static_cast<raft::Term>(random.between(2, 99)),
                static_cast<raft::Index>(random.between(4, 999))};
    history::Run run(std::get<file::Scenario>(raftarium::parse_run(log_of(story))).config);
    const render::Catalog& catalog = Moment::catalog();
    for (int second = 0; second <= static_cast<int>(Panics); ++second) {
        story.episode = static_cast<Episode>(second);
        const sim::World world = run.at(second * sim::kSecond + 1);
        const history::History& history = run.history(0);
        std::string text = answer_about_leader(run, world);
        text += catalog.get(render::role_label_key(world, story.leader));
        text += app::leadership_text(history.highlights(), history.highlights().periods().index_at(world.now),
                                     world.now, world.node_count(), catalog);
        for (const auto& [page, record] : history.events(world.now - 1, world.now))
            text += app::sentence_of(page, record, world.node_count(), catalog).title;
        for (const check::Violation& violation : history.violations())
            text += app::imported_violation_text(violation, catalog);
        // The predicates of the other phrases need a simulated run.
        for (const Phrase& phrase : phrases_in(text)) {
            if (predicates().contains(phrase.key) || phrase.key == "safety.entries_lost.told")
                moment.check_frame(phrase, text, {.detail = story});
        }
    }
}

const Registration kMemberLog([](Registry& registry) {
    for (const auto& entry : predicates()) {
        registry.statement(entry.first, [is_true = entry.second](const Phrase& said, const Context& context) {
            return is_true(said, context.detail<Story>());
        });
    }
    // A fixed trace produces this one too (safety_runs.h).
    registry.statement("safety.entries_lost.told", [](const Phrase& said, const Context& context) {
        if (const Event* event = context.subject.event) {
            return event->is(raft::NodeEventKind::HasLostEntries) && said.node("node") == event->node &&
                   said.number("index") == event->as<Acted>()->event.index;
        }
        const auto& story = context.detail<Story>();
        return said.node("node") == story.member && said.number("index") == story.acknowledged;
    });
    registry.rare_in_one_form({"answer.may_lead_unseen", "answer.refusal_counted"});
    registry.labels({"safety.entries_lost", "trace.no_data", "trace.reported_brief"});
    registry.general_texts(
        {"trace.named_leader.means", "trace.lost_leader.means", "trace.lost_entries.means", "trace.backup.means"});
    registry.source("log of one member", check_member_log);
});

} // namespace
} // namespace app_tests::statements::member_log
