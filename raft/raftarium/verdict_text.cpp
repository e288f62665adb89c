#include "raft/raftarium/verdict_text.h"

#include <algorithm>

#include "raft/check/trace_evidence.h"
#include "raft/core/join.h"
#include "raft/file/text/command_text.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/problem.h"
#include "raft/sim/capabilities.h"

namespace raftarium {
namespace {

// Returns the name that the trace gives the node. `config.names` has only letters if some name is too long for the
// stage.
std::string own_name(raft::NodeId node, const sim::Config& config) {
    const sim::Capabilities run(config);
    if (run.can_simulate() || !config.names.are_letters()) return config.names.of(node);
    return file::printable(run.label(node).empty() ? run.original_name(node) : run.label(node));
}

std::string_view describe_disorder(check::Disorder disorder) {
    switch (disorder) {
        case check::Disorder::CommitDecreased: return "its commit index decreased without a restart";
        case check::Disorder::CommitBeyondLog: return "its commit index is beyond the end of its log";
        case check::Disorder::AppliedDecreased: return "its applied index decreased without a restart";
        case check::Disorder::AppliedBeyondCommit: return "it applied an entry beyond its commit index";
        case check::Disorder::Progress: return "a matchIndex decreased or is out of range";
        case check::Disorder::Configuration: return "its configuration is not the newest one in its log";
    }
    return {};
}

// "at 812.5 ms (event 412, node B)". `place` and `subject` may be empty.
std::string describe_moment(sim::Time at, const std::string& place, const std::string& subject) {
    const std::string details = place + (place.empty() || subject.empty() ? "" : ", ") + subject;
    return "at " + file::write_milliseconds(at) + " ms" + (details.empty() ? "" : " (" + details + ')');
}

// "line 12" or "c.jsonl, line 12", or else the event's number unless that is 0.
std::string describe_place(const sim::Place& place, std::uint64_t event) {
    if (place.line == 0) return event == 0 ? "" : "event " + std::to_string(event);
    return (place.file.empty() ? "" : place.file + ", ") + "line " + std::to_string(place.line);
}

std::string describe_node(raft::NodeId node, const sim::Config& config) {
    return node == raft::kNobody ? "" : "node " + own_name(node, config);
}

std::string describe_moment(const check::Violation& violation, const sim::Config& config) {
    return describe_moment(violation.at,
                           describe_place(sim::Capabilities(config).place_of_event(violation.event), violation.event),
                           describe_node(violation.node, config));
}

std::string describe_answers(const check::Verdict& verdict) {
    if (verdict.linearizability == check::Status::Holds) return "the answers to clients are linearizable";
    if (verdict.unjudged.empty()) return "but it is undecided whether the answers to clients are linearizable";
    return "answers to clients were not checked";
}

std::string describe_held_properties(const check::Verdict& verdict) {
    const std::size_t total = check::kPropertyIds.size();
    if (verdict.unjudged.empty()) return "all " + std::to_string(total) + " properties held";
    const std::string ids =
        raft::join(verdict.unjudged, ", ", [](check::Property property) { return check::id_of(property); });
    return std::to_string(total - verdict.unjudged.size()) + " of " + std::to_string(total) +
           " properties held as far as the trace reports (it has too little data for " + ids +
           (verdict.compares_only_terms ? "; entries were compared by their terms alone)" : ")");
}

// A trace has no stage beside it that would show the values.
std::string describe_values(const check::Violation& violation, const std::string& other) {
    const std::string term = std::to_string(violation.term);
    const std::string index = std::to_string(violation.index);
    switch (violation.property) {
        case check::Property::ElectionSafety: return "it leads term " + term + ", as does " + other;
        case check::Property::LeaderAppendOnly: return "it changed its entry " + index + " while it led term " + term;
        case check::Property::LogMatching:
            return "its entry " + index + " differs from that of " + other +
                   ", although they share a term there or later";
        case check::Property::LeaderCompleteness:
            return "it leads term " + term + " without the committed entry " + index;
        case check::Property::StateMachineSafety: return "its entry " + index + " is not the one that was committed";
        case check::Property::OneVotePerTerm: return "it had already voted for " + other + " in term " + term;
        case check::Property::TermsOnlyGrow: return "it went back to term " + term;
        default: return "";
    }
}

// Says what the node did. Returns "" if the name of the property says it already.
std::string describe_evidence(const check::Violation& violation, const sim::Config& config) {
    const std::string term = std::to_string(violation.term);
    const std::string index = std::to_string(violation.index);
    const std::string other = violation.other == raft::kNobody ? "" : own_name(violation.other, config);
    switch (violation.circumstance) {
        case check::Circumstance::RemovedEntry: return "it removed entry " + index + ", which is committed";
        case check::Circumstance::OldTermCommit:
            return "as the leader of term " + term + ", it commits entry " + index + " of the earlier term " +
                   std::to_string(violation.expected.term) + " without an entry of its own term (Figure 8)";
        case check::Circumstance::AfterRestart:
            return "it restarted in term " + term + ", as after a restore from a backup or a loss of its stored state";
        case check::Circumstance::LostEntries:
            return "it has lost entries that it acknowledged, up to entry " + index + " at least";
        case check::Circumstance::None: break;
    }
    if (violation.erased) return "its vote for " + other + " in term " + term + " is gone";
    if (violation.votes > 0)
        return "it leads term " + term + " with " + std::to_string(violation.votes) + " of the reported votes";
    if (violation.property == check::Property::StoredByMajority)
        return "entry " + index + " is committed, but not in the logs of a majority";
    if (violation.property == check::Property::NodeInOrder) return std::string(describe_disorder(violation.disorder));
    return sim::Capabilities(config).can_simulate() ? "" : describe_values(violation, other);
}

std::string with_evidence(const std::string& text, const check::Violation& violation, const sim::Config& config) {
    const std::string evidence = describe_evidence(violation, config);
    return evidence.empty() ? text : text + ": " + evidence;
}

// Once a property is violated, a later wrong step may only be a consequence. So it is named only if there is no other.
std::vector<std::string> describe_failures(const check::Verdict& verdict, const sim::Config& config) {
    constexpr std::size_t kMaxWrongSteps = 3;
    const std::vector<check::StepFinding>& steps = verdict.steps.wrong_steps;
    const sim::Time first_violation = verdict.violations.empty() ? sim::kNever : verdict.violations.front().at;
    std::vector<std::string> failures;
    for (const check::StepFinding& step : steps) {
        if (step.at <= first_violation && failures.size() < kMaxWrongSteps) failures.push_back(describe(step, config));
    }
    const bool has_named_step = !failures.empty();
    if (!verdict.violations.empty()) failures.push_back(describe(verdict.violations.front(), config));
    if (!verdict.breaches.empty() && verdict.breaches.front() != verdict.violations.front())
        failures.push_back(describe(verdict.breaches.front(), config));
    // The entries matter more than the term that a node usually loses with them.
    const auto loss =
        std::ranges::find(verdict.violations, check::Circumstance::LostEntries, &check::Violation::circumstance);
    if (loss != verdict.violations.end() && loss != verdict.violations.begin())
        failures.push_back(describe(*loss, config));
    if (!has_named_step && !steps.empty()) failures.push_back(describe(steps.front(), config));
    if (verdict.wrong_answer) failures.push_back(describe(*verdict.wrong_answer));
    return failures;
}

std::string describe_lack(check::MissingData missing, const sim::UnreadKeys& unread) {
    switch (missing) {
        case check::MissingData::Trust: return "the log is too unreliable, as its notes say";
        case check::MissingData::Terms:
            return "too few nodes report the key \"term\", expected the lines of at least two";
        case check::MissingData::Leader: return "no line has the \"role\" of a leader with its \"term\"";
        case check::MissingData::Logs: return "too few nodes report the key \"log\"";
        case check::MissingData::EntryTerms: return "no entry has a \"term\"";
        case check::MissingData::Commands:
            return "the key \"" + unread.commands +
                   "\" of entries is not read, expected the whole command under \"op\"";
        case check::MissingData::Commit: return "no line has the key \"commit\"";
        case check::MissingData::Votes: return "too few lines have the key \"voted_for\"";
        case check::MissingData::Disks: return "no trace reports disks";
    }
    return {};
}

} // namespace

std::string describe(const check::Verdict& verdict, const sim::Config& config) {
    const std::vector<std::string> failures = describe_failures(verdict, config);
    if (!failures.empty()) return "violated: " + raft::join(failures, "; ");
    if (verdict.has_judged_nothing()) {
        return "nothing could be judged: the trace has too little reliable data; docs/your-raft.md shows how to write "
               "terms, roles and logs";
    }
    std::string undecided;
    for (const check::Violation& suspicion : verdict.suspicions) {
        const char* doubt = suspicion.may_be_snapshot
                                ? "a node may have installed a snapshot without writing \"snapshot\""
                                : "a line may be late or missing";
        const std::string id(check::id_of(suspicion));
        undecided += with_evidence(id + " is undecided " + describe_moment(suspicion, config) + ", where " + doubt,
                                   suspicion, config) +
                     "; ";
    }
    return undecided + describe_held_properties(verdict) + ", " + describe_answers(verdict);
}

std::string describe(const check::Violation& violation, const sim::Config& config) {
    return with_evidence(std::string(check::id_of(violation)) + ' ' + describe_moment(violation, config), violation,
                         config);
}

std::string describe(const check::StepFinding& finding, const sim::Config& config) {
    const std::string place = describe_place(sim::Capabilities(config).place_of_line(finding.line), finding.event);
    return std::string(check::id_of(finding)) + ' ' +
           describe_moment(finding.at, place, describe_node(finding.step.node, config)) + ": " +
           step_check::describe(finding.step, [&config](raft::NodeId node) { return own_name(node, config); });
}

std::string describe(const check::WrongAnswer& wrong) {
    std::string text =
        std::string(check::kNotLinearizable) + ' ' +
        describe_moment(wrong.at, describe_place({}, wrong.event), "client " + std::to_string(wrong.answer.client));
    text += ": " + std::to_string(wrong.answer.result) + " for " + file::write_command(wrong.answer.command);
    if (!wrong.is_proved) text += " (by the order of the log; there are too many other orders to search)";
    return text;
}

std::string describe(const check::Finding& finding, const sim::NodeNames& names) {
    const std::string node = finding.node == raft::kNobody ? "" : "node " + names.of(finding.node);
    return std::string(finding.failure_id) + ' ' +
           describe_moment(finding.at, "event " + std::to_string(finding.event), node) +
           (finding.detail.empty() ? "" : ": ") + std::string(finding.detail);
}

std::string describe_missing_data(const Properties& properties, const sim::Config& config) {
    const sim::UnreadKeys& unread = *sim::Capabilities(config).unread_keys();
    std::vector<std::string> reasons;
    for (const std::string& id : properties) {
        const auto property = raft::value_named<check::Property>(check::kPropertyIds, id);
        const auto missing = property ? check::missing_data(*property, config) : std::nullopt;
        if (!missing) continue;
        std::string reason = describe_lack(*missing, unread);
        if (std::ranges::count(reasons, reason) == 0) reasons.push_back(std::move(reason));
    }
    std::string text = raft::join(reasons, ", and ");
    if (unread.unknown.empty()) return text;
    const auto quote = [](const std::string& key) { return '"' + file::printable(key) + '"'; };
    return text + "; keys that were not understood: " + raft::join(unread.unknown, ", ", quote);
}

} // namespace raftarium
