#include "app/practice/practice_text.h"

#include <algorithm>

#include "app/framework/text/languages.h"
#include "app/framework/text/short_text.h"
#include "app/play/text/rule_reason_text.h"
#include "app/practice/commit_text.h"
#include "raft/core/join.h"
#include "render/scene/format.h"

namespace app {
namespace {

using render::Catalog;
using std::to_string;

constexpr std::size_t kMaxQuoted = 120; // a longer quotation of the user's text is cut off

std::string_view log_obstacle_key(const practice::Obstacle& obstacle) {
    using enum practice::Obstacle::Kind;
    switch (obstacle.kind) {
        case TermsDecrease: return "exam.terms_decrease";
        case TermIsBehind: return "exam.term_is_behind";
        case LogMatching: return "exam.log_matching";
        case TwoLeaders: return "exam.two_leaders";
        case NoElection: return obstacle.index == 0 ? "exam.no_election_when_empty" : "exam.no_election";
        case TwoCommands: return "exam.two_commands";
        case NoSuchCommit: return "exam.no_such_commit";
        case State:
        case NoStateEnding: return "exam.no_state_ending";
        case NoEnding: break;
    }
    return "exam.no_ending";
}

std::string_view logs_problem_key(practice::LogsProblem::Kind kind) {
    using enum practice::LogsProblem::Kind;
    switch (kind) {
        case NoLog: return "exam.no_log";
        case TooManyLogs: return "exam.too_many_logs";
        case TooManyEntries: return "exam.too_many_entries";
        case NotATerm: return "exam.not_a_term";
        case Hole: return "exam.hole";
        case TwoReadings: return "exam.two_readings";
        case OtherNotation: return "exam.other_notation";
        case OtherColumns: return "exam.other_columns";
        case LateStart: return "exam.late_start";
        case TooLong: return "exam.too_long";
        case RepeatedLabel: return "exam.repeated_label";
        case WrongIndex: return "exam.wrong_index";
        case NotIndexes: return "exam.not_indexes";
        case SeveralLogs: break;
    }
    return "exam.several_logs";
}

// "a log", to stand in a sentence.
std::string_view line_role_text(practice::LineRole role, const Catalog& catalog) {
    switch (role) {
        case practice::LineRole::Log: return catalog.get("exam.line_is_log");
        case practice::LineRole::Indexes: return catalog.get("exam.line_is_indexes");
        case practice::LineRole::State: return catalog.get("exam.line_is_state");
        case practice::LineRole::Remark: break;
    }
    return catalog.get("exam.line_is_remark");
}

// `typed` is the line, or its doubtful row.
std::string doubt_text(std::string_view key, const practice::TypedLine& line, std::string typed,
                       const Catalog& catalog) {
    std::ranges::replace(typed, '\t', ' ');
    const practice::LineRole other = line.other_role.value_or(line.role);
    return catalog.fill(key, {{"line", to_string(line.number)},
                              {"text", file::printable(typed, kMaxQuoted)},
                              {"role", line_role_text(line.role, catalog)},
                              {"other", line_role_text(other, catalog)},
                              {"marker", practice::marker_of(line.role)},
                              {"other_marker", practice::marker_of(other)}});
}

std::string obstacle_text(const practice::Obstacle& obstacle, const Catalog& catalog) {
    if (obstacle.kind == practice::Obstacle::Kind::State) return state_problem_text(obstacle.state_problem, catalog);
    const auto fill = [&](std::string_view key) {
        return catalog.fill(key, {{"node", node_name(obstacle.node, catalog)},
                                  {"other", node_name(obstacle.other, catalog)},
                                  {"index", to_string(obstacle.index)},
                                  {"term", to_string(obstacle.term)},
                                  {"nodes", listed_names(obstacle.refusers, catalog)}});
    };
    std::string text = fill(log_obstacle_key(obstacle));
    if (!obstacle.commands.empty()) {
        append_sentence(text,
                        catalog.fill("exam.commands_read", {{"first", file::printable(obstacle.commands[0])},
                                                            {"second", file::printable(obstacle.commands[1])}}),
                        catalog);
    }
    if (obstacle.kind == practice::Obstacle::Kind::NoElection)
        append_sentence(text, fill(obstacle.refusers.empty() ? "exam.no_voters" : "exam.refusers"), catalog);
    return text;
}

std::string election_text(const practice::Leadership& leadership, const Catalog& catalog) {
    if (leadership.length_at_start) {
        return catalog.fill("exam.sitting_leader",
                            {{"node", node_name(leadership.leader, catalog)}, {"term", to_string(leadership.term)}});
    }
    const std::string_view key = leadership.voters.empty() ? "story.wins_alone" : "story.wins";
    const std::string wins = catalog.fill(key, {{"count", to_string(leadership.voters.size())},
                                                {"node", node_name(leadership.leader, catalog)},
                                                {"term", to_string(leadership.term)},
                                                {"voters", listed_names(leadership.voters, catalog)}});
    return catalog.fill("story.sentence", {{"what", wins}});
}

std::string leadership_sentence(const practice::Leadership& leadership, const Catalog& catalog) {
    std::string text = election_text(leadership, catalog);
    const auto at_start = static_cast<std::ptrdiff_t>(leadership.length_at_start.value_or(0));
    const auto appended = std::count(leadership.log.begin() + at_start, leadership.log.end(), leadership.term);
    const std::string_view appends_key = appended == 0 ? "exam.appends_none" : "exam.appends";
    append_sentence(text, catalog.fill(appends_key, {{"count", to_string(appended)}}), catalog);
    // Followers that receive the same number of entries share one sentence.
    for (raft::Index length = leadership.log.size(); length > 0; --length) {
        raft::NodeSet followers;
        for (raft::NodeId node = 0; node < leadership.receives.size(); ++node) {
            if (leadership.receives[node] == length) followers.insert(node);
        }
        if (followers.empty()) continue;
        const std::string reaches =
            catalog.fill("exam.reaches", {{"nodes", listed_names(followers, catalog)}, {"index", to_string(length)}});
        append_sentence(text, reaches, catalog);
    }
    const practice::CommitPlan& plan = leadership.commit_plan;
    if (plan.commits > 0)
        append_sentence(text, catalog.fill("exam.commits", {{"index", to_string(plan.commits)}}), catalog);
    for (raft::NodeId node = 0; node < leadership.receives.size(); ++node) {
        if (plan.learns[node] == 0) continue;
        const std::string learns =
            catalog.fill("exam.learns", {{"node", node_name(node, catalog)}, {"index", to_string(plan.learns[node])}});
        append_sentence(text, learns, catalog);
    }
    return text;
}

std::string old_leader_text(const practice::Logs& logs, const practice::Caveats& caveats, const Catalog& catalog) {
    return catalog.fill("exam.old_leader", {{"node", node_name(*caveats.old_leader, catalog)},
                                            {"term", to_string(*logs[*caveats.old_leader].current_term)}});
}

std::string about_entry(std::string_view key, const practice::Logs& logs, raft::NodeId node, raft::Index index,
                        const Catalog& catalog) {
    return catalog.fill(key, {{"node", node_name(node, catalog)},
                              {"index", to_string(index)},
                              {"term", to_string(logs[node].terms[static_cast<std::size_t>(index - 1)])}});
}

void append_assumed_faults(std::string& text, const practice::Logs& logs, const Catalog& catalog) {
    raft::NodeSet down;
    for (raft::NodeId node = 0; node < logs.size(); ++node) {
        if (logs[node].is_down) down.insert(node);
    }
    if (!down.empty()) {
        append_sentence(text,
                        catalog.fill("exam.assumes_down",
                                     {{"count", to_string(down.size())}, {"nodes", listed_names(down, catalog)}}),
                        catalog);
    }
    if (std::ranges::any_of(logs, [](const practice::LogRow& row) { return !row.cut_off_from.empty(); }))
        append_sentence(text, catalog.get("exam.assumes_cuts"), catalog);
}

} // namespace

std::string logs_problem_text(const practice::LogsProblem& problem, const Catalog& catalog) {
    if (const auto& line = problem.doubtful_line) {
        const std::string typed = problem.word.substr(problem.word.find(' ') + 1); // without its marker
        return doubt_text(line->has_several_rows ? "exam.doubtful_part" : "exam.doubtful_line", *line, typed, catalog);
    }
    return catalog.fill(logs_problem_key(problem.kind), {{"row", to_string(problem.row)},
                                                         {"word", file::printable(problem.word, kMaxQuoted)},
                                                         {"other", file::printable(problem.other, kMaxQuoted)},
                                                         {"marker", practice::marker_of(practice::LineRole::Remark)}});
}

std::string doubtful_line_question(const practice::TypedLine& line, const Catalog& catalog) {
    return doubt_text("situation.which_role", line, {}, catalog);
}

std::string reading_notes(const practice::TypedLogs& typed, const Catalog& catalog) {
    std::string text;
    if (typed.assumed_entries > 0) {
        text = catalog.fill("exam.assumes_entries", {{"count", to_string(typed.assumed_entries)},
                                                     {"index", to_string(typed.assumed_entries + 1)}});
    }
    if (typed.is_renumbered) append_sentence(text, catalog.get("exam.renumbered"), catalog);
    if (typed.ignored.empty()) return text;
    const auto in_quotes = [](const std::string& part) { return "“" + file::printable(part, kMaxQuoted) + "”"; };
    const std::string parts = raft::join(typed.ignored, catalog.get("exam.comma"), in_quotes);
    append_sentence(text, catalog.fill("exam.ignored", {{"parts", parts}}), catalog);
    return text;
}

std::string_view possibility_verdict(const practice::Possibility& possibility, const Catalog& catalog) {
    if (possibility.run) return catalog.get("quiz.yes");
    if (possibility.obstacle) return catalog.get("quiz.no");
    return catalog.get("exam.undecided");
}

std::string possibility_reason(const practice::Possibility& possibility, const practice::Caveats& caveats,
                               const practice::Logs& logs, const Catalog& catalog) {
    if (possibility.obstacle) {
        std::string text = obstacle_text(*possibility.obstacle, catalog);
        if (caveats.enough_nodes) {
            append_sentence(text, catalog.fill("exam.more_nodes", {{"count", to_string(*caveats.enough_nodes)}}),
                            catalog);
        }
        return text;
    }
    if (!possibility.run) return std::string(catalog.get("exam.gave_up"));
    const std::vector<practice::Leadership>& leaderships = possibility.run->leaderships;
    if (leaderships.empty()) return std::string(catalog.get("exam.needs_no_leader"));
    std::vector<std::string> leaders;
    std::string without_entries;
    for (const practice::Leadership& leadership : leaderships) {
        const auto fill = [&](std::string_view key) {
            return catalog.fill(
                key, {{"node", node_name(leadership.leader, catalog)}, {"term", to_string(leadership.term)}});
        };
        leaders.push_back(fill("exam.leads"));
        const auto has_term = [&](const practice::LogRow& row) {
            return std::ranges::count(row.terms, leadership.term) > 0;
        };
        if (!leadership.still_leads && std::ranges::none_of(logs, has_term))
            append_sentence(without_entries, fill("exam.left_no_entry"), catalog);
    }
    std::string text = catalog.fill("exam.for_example", {{"leaders", raft::join(leaders, catalog.get("exam.comma"))}});
    append_sentence(text, without_entries, catalog);
    if (caveats.needs_hidden_term) append_sentence(text, catalog.get("exam.needs_hidden_term"), catalog);
    return text;
}

std::vector<std::string> played_run_texts(const practice::PlayedRun& run, const Catalog& catalog) {
    std::vector<std::string> texts;
    texts.reserve(run.leaderships.size() + 1);
    for (const practice::Leadership& leadership : run.leaderships)
        texts.push_back(leadership_sentence(leadership, catalog));
    texts.emplace_back(catalog.get("exam.reach_terms"));
    return texts;
}

std::string election_ending(const practice::Logs& logs, const Catalog& catalog) {
    std::string text =
        catalog.fill("exam.end_elections", {{"nodes", listed_names(practice::electable_nodes(logs), catalog)}});
    append_sentence(text, catalog.get("exam.up_to_date"), catalog);
    return text;
}

std::string loss_ending(raft::Index index, raft::Term term, const Catalog& catalog) {
    return catalog.fill("exam.end_loss", {{"index", to_string(index)}, {"term", to_string(term)}});
}

std::string repair_ending(raft::NodeId leader, raft::NodeId follower, raft::Index kept, const Catalog& catalog) {
    return catalog.fill("exam.end_repair", {{"leader", node_name(leader, catalog)},
                                            {"follower", node_name(follower, catalog)},
                                            {"kept", to_string(kept)}});
}

std::string electable_text(const practice::Logs& logs, const Catalog& catalog) {
    std::string text;
    for (raft::NodeId node = 0; node < logs.size(); ++node) {
        const raft::NodeSet voters = practice::voters_of(logs, node);
        if (!practice::is_majority(logs, voters)) continue;
        const std::string can_win = catalog.fill(
            "exam.can_win", {{"node", node_name(node, catalog)}, {"voters", listed_names(voters, catalog)}});
        append_sentence(text, can_win, catalog);
    }
    if (text.empty()) text = catalog.get("exam.nobody_wins");
    append_sentence(text, catalog.get("exam.up_to_date"), catalog);
    return text;
}

std::string assumptions_text(const practice::ClusterState& state, const practice::Logs& given, std::size_t typed_count,
                             const Catalog& catalog) {
    const practice::Logs& logs = state.logs;
    std::string text = catalog.fill("exam.assumes_size", {{"count", to_string(logs.size())}});
    append_sentence(text, leaders_text(state, given, catalog), catalog);
    append_assumed_faults(text, logs, catalog);
    const raft::NodeSet others = raft::NodeSet::first(static_cast<int>(logs.size()))
                                     .without(raft::NodeSet::first(static_cast<int>(typed_count)));
    if (others.empty()) return text;
    const std::string empty_logs = catalog.fill(
        "exam.assumes_empty", {{"count", to_string(others.size())}, {"nodes", listed_names(others, catalog)}});
    append_sentence(text, empty_logs, catalog);
    return text;
}

std::string safety_assumption_text(const practice::ClusterState& state, const Catalog& catalog) {
    return std::string(catalog.get(state.leaders().empty() ? "exam.assumes_restart" : "exam.assumes_followers"));
}

std::string quiz_assumptions_text(const practice::Logs& logs, const Catalog& catalog) {
    std::string text = catalog.fill("exam.assumes", {{"count", to_string(logs.size())}});
    append_assumed_faults(text, logs, catalog);
    return text;
}

std::string safe_entries_text(const practice::Logs& logs, const practice::Terms& safe, const practice::Caveats& caveats,
                              const Catalog& catalog) {
    std::string text(catalog.get("exam.none_safe"));
    if (!safe.empty()) {
        const std::string count = to_string(safe.size());
        text = catalog.fill("exam.safe_up_to", {{"count", count}, {"index", count}, {"term", to_string(safe.back())}});
    }
    if (caveats.old_leader) append_sentence(text, old_leader_text(logs, caveats, catalog), catalog);
    for (raft::NodeId node = 0; node < logs.size(); ++node) {
        const raft::Index common = practice::common_prefix_length(logs[node].terms, safe);
        if (common < std::min(safe.size(), logs[node].terms.size()))
            append_sentence(text, about_entry("exam.doomed", logs, node, common + 1, catalog), catalog);
    }
    return text;
}

std::string safe_text(const practice::ClusterState& state, const practice::Caveats& caveats, const Catalog& catalog) {
    const practice::Logs& logs = state.logs;
    const practice::Terms safe = practice::safe_entries(state);
    std::string text = safe_entries_text(logs, safe, caveats, catalog);
    const std::optional<raft::NodeId> holder = practice::holder_of_next_entry(logs, safe);
    if (!holder) return text;
    const raft::NodeId node = *holder;
    const auto loss = practice::run_that_loses(state, node, safe.size() + 1);
    // Without a run that loses the first entry, the text must not claim that no entry is safe.
    if (!loss && safe.empty()) text.clear();
    append_sentence(text,
                    about_entry(loss ? "exam.can_lose" : "exam.loss_undecided", logs, node, safe.size() + 1, catalog),
                    catalog);
    if (loss) append_sentence(text, loss_text(*loss, catalog), catalog);
    return text;
}

std::string loss_verdict(const practice::Logs& logs, raft::NodeId node, raft::Index index, const Catalog& catalog) {
    const auto copies = std::ranges::count_if(logs, [&](const practice::LogRow& row) {
        return practice::common_prefix_length(logs[node].terms, row.terms) >= index;
    });
    const bool is_on_majority = copies >= raft::majority_of(static_cast<int>(logs.size()));
    return catalog.fill(is_on_majority ? "exam.yes_although" : "quiz.yes",
                        {{"copies", to_string(copies)}, {"count", to_string(logs.size())}});
}

std::string loss_text(const practice::PlayedRun& loss, const Catalog& catalog) {
    std::string text;
    for (const practice::Leadership& earlier : std::span(loss.leaderships).first(loss.leaderships.size() - 1))
        append_sentence(text, leadership_sentence(earlier, catalog), catalog);
    append_sentence(text, election_text(loss.leaderships.back(), catalog), catalog);
    append_sentence(text, catalog.get("exam.overwrites"), catalog);
    return text;
}

std::string repair_text(const practice::Repair& repair, raft::NodeId follower, const practice::Logs& logs,
                        const Catalog& catalog) {
    const raft::NodeId leader = repair.run.leaderships.front().leader;
    const std::string rejected =
        raft::join(repair.rejected, catalog.get("exam.comma"), [](raft::Index index) { return to_string(index); });
    const auto fill = [&](std::string_view key) {
        return catalog.fill(key, {{"leader", node_name(leader, catalog)},
                                  {"follower", node_name(follower, catalog)},
                                  {"rejected", rejected},
                                  {"count", to_string(repair.rejected.size())},
                                  {"kept", to_string(repair.kept)},
                                  {"next", to_string(repair.kept + 1)}});
    };
    // Without the new entry, a follower would keep those that lie beyond the leader's log.
    std::string text = catalog.fill("exam.repair_begins", {{"leader", node_name(leader, catalog)},
                                                           {"term", to_string(repair.run.leaderships.front().term)},
                                                           {"index", to_string(logs[leader].terms.size() + 1)}});
    append_sentence(text, fill(rejected.empty() ? "exam.matches_at_once" : "exam.backs_up"), catalog);
    std::vector<std::string> by_figure_2;
    for (raft::Index index = logs[leader].terms.size(); index > repair.kept; --index)
        by_figure_2.push_back(to_string(index));
    const bool leader_skips_indexes = repair.rejected.size() < by_figure_2.size();
    if (leader_skips_indexes) append_sentence(text, fill("exam.skips"), catalog);
    if (!rejected.empty()) {
        append_sentence(text,
                        catalog.fill(leader_skips_indexes ? "exam.paper_rejections_at" : "exam.paper_rejections",
                                     {{"next", to_string(logs[leader].terms.size() + 1)},
                                      {"count", to_string(by_figure_2.size())},
                                      {"rejected", raft::join(by_figure_2, catalog.get("exam.comma"))}}),
                        catalog);
    }
    const bool removes_entries = repair.kept < logs[follower].terms.size();
    append_sentence(text, fill(removes_entries ? "exam.removes_from" : "exam.removes_nothing"), catalog);
    return text;
}

std::string repair_text_in(const practice::ClusterState& state, const practice::Repair& repair, raft::NodeId follower,
                           const Catalog& catalog) {
    const practice::Leadership& elected = repair.run.leaderships.front();
    std::string text;
    if (state.state_of(elected.leader).is_leader && state.logs[elected.leader].current_term != elected.term)
        text = catalog.get("exam.repair_after_election");
    append_sentence(text, repair_text(repair, follower, state.logs, catalog), catalog);
    return text;
}

std::string exercise_title(const Exercise& exercise, std::string_view language, const Catalog& catalog) {
    const auto* kind = std::get_if<lesson::QuestionKind>(&exercise.task.what);
    if (kind == nullptr || !exercise.task.title.empty())
        return lesson::strip_markup(localized_text(exercise.task.title, language));
    return std::string(
        catalog.get("quiz.kind_" + std::string(lesson::kQuestionKinds[static_cast<std::size_t>(*kind)])));
}

std::string worth_text(int points, const Catalog& catalog) {
    return catalog.fill("practice.points", {{"count", std::to_string(points)}});
}

} // namespace app
