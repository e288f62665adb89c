#include "raft/check/trace_evidence.h"

#include <algorithm>
#include <map>
#include <utility>
#include <variant>

#include "raft/core/foreign_command.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/imported_trace.h"

namespace check::inline abi {
namespace {

using detail::Evidence;

// Returns whether the property depends on lines that the trace's converter does not trust.
bool is_excluded(Property property, const sim::ImportedTrace& trace) {
    switch (property) {
        case Property::ElectionSafety: return trace.source.doubts_leaders;
        case Property::LeaderAppendOnly:
        case Property::LeaderCompleteness:
        case Property::ElectedByMajority: return trace.source.doubts_leaders || trace.source.doubts_states;
        default: return trace.source.doubts_states;
    }
}

// A restored cluster uses its terms again, and differing clocks may put an old leader among the new ones. That is ruled
// out only if both logs have the same restores, and equally many of them before the violation.
bool may_lead_different_clusters(const Violation& violation, const sim::ImportedTrace& trace) {
    std::map<NodeId, std::pair<int, int>> restores; // by node: those before the violation, and all
    for (const sim::ImportedEvent& event : trace.events) {
        const auto* step = std::get_if<sim::ImportedStep>(&event.payload);
        const auto is_restore = [](const auto& reported) {
            return reported.event.kind == raft::NodeEventKind::StartsFromBackup;
        };
        if (step == nullptr || std::ranges::none_of(step->node_events, is_restore)) continue;
        restores[event.node].first += event.number < violation.event ? 1 : 0;
        ++restores[event.node].second;
    }
    if (restores.empty()) return false;
    return !restores.contains(violation.node) || restores[violation.node] != restores[violation.other];
}

bool may_have_entry(const raft::Log& log, raft::Index index, const raft::Entry& entry) {
    return index <= log.last_index() && raft::may_be_same(log.at(index), entry);
}

bool has_expected_entry(const raft::Log& log, const Violation& violation) {
    return may_have_entry(log, violation.index, violation.expected);
}

bool is_known_to_have(const sim::LogReport& report, raft::Index index, const raft::Entry& entry) {
    return may_have_entry(report.log, index, entry) && entry.term != 0 && report.log.term_at(index) == entry.term;
}

// What a trace reports of one node's log around an event.
struct LogReports {
    const sim::LogReport* previous = nullptr;
    // The report in the event's own line, if it has one. Otherwise this is the earliest report that is not older than
    // the event; of simultaneous reports, the last one counts.
    const sim::LogReport* next = nullptr;
    bool is_current = false; // the trace shows what the log was at the event, and not just what it had been
};

LogReports reports_around(std::uint64_t event, NodeId node, const sim::World& world) {
    const std::vector<sim::LogReport>& all = world.config.imported->log_reports.at(node);
    const auto first = std::ranges::lower_bound(all, world.now, {}, &sim::LogReport::at);
    const auto before = [&](auto report) { return report == all.begin() ? nullptr : &*std::prev(report); };
    if (first == all.end()) {
        const bool is_complete = world.config.imported->complete_until.at(node) >= world.now;
        return {.previous = before(first), .next = nullptr, .is_current = is_complete};
    }
    const auto end = std::ranges::upper_bound(all, first->at, {}, &sim::LogReport::at);
    const auto own = std::ranges::find(first, end, event, &sim::LogReport::first_event);
    if (own != end) return {.previous = before(own), .next = &*own, .is_current = true};
    return {.previous = before(first), .next = before(end), .is_current = true};
}

// From its candidacy to the end of its leadership, a node neither gains nor loses entries of earlier terms. So any
// report from that time shows them.
bool is_from_leadership(const sim::LogReport* report, raft::Term term) {
    return report != nullptr && report->term == term && report->role != raft::Role::Follower;
}

// Returns whether the node leads the term only according to another node, which may be mistaken.
bool leads_by_hearsay(const sim::World& world, NodeId node, raft::Term term) {
    const sim::ImportedTrace& trace = *world.config.imported;
    if (std::ranges::count(trace.leader_reports.at(node), term, &sim::LeaderReport::term) == 0) return false;
    if (trace.known_from.at(node) == sim::kNever) return true;
    // The state after the node's own first report may confirm it.
    bool is_confirmed = false;
    for (const sim::ImportedEvent& event : trace.events) {
        if (event.at > trace.known_from.at(node)) break;
        const auto* step = std::get_if<sim::ImportedStep>(&event.payload);
        if (step == nullptr || event.node != node) continue;
        const raft::Node& state = trace.states[step->state_index];
        is_confirmed = state.role == raft::Role::Leader && state.current_term == term;
    }
    return !is_confirmed;
}

// Weighs the finding that a leader lacks a committed entry.
Evidence weigh_missing_entry(const Violation& violation, const LogReports& reports) {
    for (const sim::LogReport* report : {reports.previous, reports.next}) {
        if (is_from_leadership(report, violation.term))
            return has_expected_entry(report->log, violation) ? Evidence::Overturned : Evidence::Conclusive;
    }
    return reports.is_current ? Evidence::Conclusive : Evidence::Open;
}

// A log that comes just after the change which needed it is either a late line or a real bug.
Evidence weigh_delay(sim::Time delay) {
    if (delay == 0) return Evidence::Overturned;
    return delay <= sim::kMaxClockSkew ? Evidence::Open : Evidence::Conclusive;
}

// Weighs the finding that a node's log lacks an entry, by what the node reports of its log from now on. If it still
// lacks the entry when no line can be late any more, or has just removed it, then getting it afterwards is no excuse.
Evidence weigh_lack(const sim::World& world, NodeId node, raft::Index index, const raft::Entry& entry) {
    const std::vector<sim::LogReport>& all = world.config.imported->log_reports.at(node);
    auto report = std::ranges::upper_bound(all, world.now, {}, &sim::LogReport::at);
    const auto present = std::ranges::lower_bound(all, world.now, {}, &sim::LogReport::at);
    if (present != report && !std::prev(report)->may_be_longer) {
        if (may_have_entry(std::prev(report)->log, index, entry)) return Evidence::Overturned;
        if (present != all.begin() && is_known_to_have(*std::prev(present), index, entry)) return Evidence::Conclusive;
    }
    for (; report != all.end(); ++report) {
        if (may_have_entry(report->log, index, entry)) return Evidence::Overturned;
        if (report->at > world.now + sim::kMaxClockSkew) return Evidence::Conclusive;
    }
    return Evidence::Open;
}

// Weighs the finding that a node has removed a committed entry, whether or not a majority still stores it.
Evidence weigh_removal(const Violation& violation, const LogReports& reports, const sim::World& world,
                       const std::function<bool(raft::NodeSet)>& is_quorum) {
    const sim::LogReport* before = reports.previous;
    if (before == nullptr || !is_known_to_have(*before, violation.index, violation.expected))
        return Evidence::Overturned;
    if (reports.next == nullptr || reports.next->may_be_longer) return Evidence::Overturned;
    // Of several simultaneous reports, only the first is marked as following the restart.
    if (std::none_of(before + 1, reports.next + 1, std::mem_fn(&sim::LogReport::follows_restart)))
        return Evidence::Conclusive;
    // A crash may lose an entry that the node had reported, but had neither stored nor acknowledged.
    raft::NodeSet holders;
    for (const sim::Server& server : world.servers) {
        if (!has_expected_entry(server.node.log, violation)) continue;
        if (server.node.match_index[violation.node] >= violation.index) return Evidence::Conclusive;
        holders.insert(server.node.id);
    }
    return is_quorum(holders) ? Evidence::Overturned : Evidence::Open;
}

// Weighs a commit index that lies beyond the log which the node reported earlier. If the node does not report its log
// again, it may have the entry, provided that some log reaches that far. A leader gains only entries of its own term.
Evidence weigh_commit_beyond_log(const Violation& violation, const sim::World& world) {
    const Evidence lack = weigh_lack(world, violation.node, violation.index, raft::kUnknownEntry);
    const sim::ImportedTrace& trace = *world.config.imported;
    const auto is_reached_in = [&](raft::Term term) {
        return trace.log_ends.contains(term) && violation.index <= trace.log_ends.at(term);
    };
    const bool entry_exists = world.servers[violation.node].node.role == raft::Role::Leader
                                  ? is_reached_in(violation.term) || is_reached_in(raft::kUnknownEntry.term)
                                  : violation.index <= trace.highest_reported_index;
    return lack == Evidence::Open && entry_exists ? Evidence::Overturned : lack;
}

bool arrives_by(const sim::ImportedSend& send, sim::Time time) {
    return send.due <= time && !send.lost;
}

// Returns whether the violation is only the loss, in a crash, of a term or vote that no message had delivered by the
// restart. A node may report a change before it stores it. Only a trace that has the votes' deliveries can show that.
bool loses_nothing_promised(const Violation& violation, const sim::ImportedTrace& trace) {
    const bool is_about_term = violation.property == Property::TermsOnlyGrow;
    if (!is_about_term && violation.property != Property::OneVotePerTerm) return false;
    const auto has_it = [&](const raft::Node& node) {
        return is_about_term ? node.current_term > violation.term
                             : node.current_term == violation.term && node.voted_for == violation.other;
    };
    const auto tells_it = [&](const raft::Message& message) {
        if (raft::is_about_pre_vote(message.body)) return false;
        if (is_about_term) return message.term > violation.term;
        const auto* reply = std::get_if<raft::RequestVoteReply>(&message.body);
        const bool tells_vote = reply != nullptr ? reply->vote_granted : !raft::is_reply(message.body);
        return message.term == violation.term && tells_vote;
    };
    // Goes back from the line before the violation, through the restart, to where the node got the term or vote.
    const auto next = std::ranges::upper_bound(trace.events, violation.event, {}, &sim::ImportedEvent::number);
    std::optional<sim::Time> restart;
    for (auto event = std::make_reverse_iterator(std::prev(next)); event != trace.events.rend(); ++event) {
        if (event->node != violation.node) continue;
        const auto* input = std::get_if<sim::ImportedInput>(&event->payload);
        if (!restart && input != nullptr && std::holds_alternative<sim::Restart>(input->input)) restart = event->at;
        const auto* send = std::get_if<sim::ImportedSend>(&event->payload);
        if (restart && send != nullptr && arrives_by(*send, *restart) && tells_it(send->message)) return false;
        const auto* step = std::get_if<sim::ImportedStep>(&event->payload);
        if (step == nullptr) continue;
        const raft::Node& state = trace.states[step->state_index];
        if (!restart && (has_it(state) || state.current_term != violation.term)) return false;
        if (restart && state.current_term < violation.term + (is_about_term ? 1 : 0)) break;
    }
    return restart && std::ranges::any_of(trace.events, [](const sim::ImportedEvent& event) {
               const auto* send = std::get_if<sim::ImportedSend>(&event.payload);
               return send != nullptr && std::holds_alternative<raft::RequestVoteReply>(send->message.body) &&
                      arrives_by(*send, sim::kLatest);
           });
}

} // namespace

std::optional<MissingData> missing_data(Property property, const sim::Config& config) {
    using enum MissingData;
    if (!config.imported) return std::nullopt;
    const sim::ImportedTrace& trace = *config.imported;
    if (is_excluded(property, trace)) return Trust;
    const sim::Capabilities run(config);
    const int enough_to_compare = std::min<int>(2, config.options.nodes);
    raft::NodeSet with_term; // term 0 means that the term is not reported
    bool has_leader = false;
    for (const raft::Node& state : trace.states) {
        if (state.current_term > 0 && run.knows_state(state.id)) with_term.insert(state.id);
        has_leader = has_leader || (state.current_term > 0 && state.role == raft::Role::Leader);
        if (has_leader && with_term.size() >= enough_to_compare) break;
    }
    int logs = 0;
    for (NodeId node = 0; node < config.options.nodes; ++node)
        logs += run.knows_log(node) ? 1 : 0;

    using Need = std::pair<MissingData, bool>; // and whether the trace has it
    const auto first_missing = [](std::initializer_list<Need> needs) -> std::optional<MissingData> {
        const auto* missing = std::ranges::find(needs, false, &Need::second);
        return missing == needs.end() ? std::nullopt : std::optional(missing->first);
    };
    const Need leader{Leader, has_leader};
    const Need term{Terms, !with_term.empty()};
    const Need two_logs{Logs, logs >= enough_to_compare};
    // The lengths of logs do not show whether their entries agree.
    const Need entries{EntryTerms, trace.has_entry_terms || trace.highest_reported_index == 0};
    const Need commands{Commands, trace.unread_keys.commands.empty()};
    const Need commits{Commit, run.knows(sim::Detail::Commit)};
    switch (property) {
        case Property::ElectionSafety: return first_missing({leader, {Terms, with_term.size() >= enough_to_compare}});
        case Property::LeaderAppendOnly: return first_missing({leader, {Logs, logs > 0}});
        case Property::LogMatching: return first_missing({two_logs, entries, commands});
        case Property::LeaderCompleteness: return first_missing({leader, two_logs, commits, entries});
        case Property::StateMachineSafety: return first_missing({two_logs, commits, entries, commands});
        case Property::OneVotePerTerm: return first_missing({{Votes, run.knows(sim::Detail::VotedFor)}, term});
        case Property::TermsOnlyGrow: return first_missing({term});
        case Property::ElectedByMajority: return first_missing({leader, {Votes, trace.confirms_all_elections}});
        case Property::StoredByMajority: {
            // An unknown log may store any entry, so the unknown logs alone must not be a majority.
            const int minority = config.options.nodes - raft::majority_of(config.options.nodes);
            return first_missing({{Logs, logs > minority}, commits, entries});
        }
        case Property::StoredBeforeSent: return Disks; // no trace reports them
        case Property::NodeInOrder: return first_missing({commits});
    }
    return Trust;
}

bool is_log_up_to_date(const sim::World& world, NodeId node) {
    if (!world.config.imported) return true;
    const auto& short_logs = world.config.imported->short_logs;
    const auto first = std::ranges::lower_bound(short_logs, world.now, {}, &std::pair<sim::Time, NodeId>::first);
    const auto last = std::ranges::upper_bound(short_logs, world.now, {}, &std::pair<sim::Time, NodeId>::first);
    return std::find(first, last, std::pair(world.now, node)) != last;
}

bool may_be_stored_unreported(const sim::World& world, raft::Index index, const raft::Entry& entry,
                              raft::NodeSet holders, const std::function<bool(raft::NodeSet)>& is_quorum,
                              sim::Time until) {
    if (!world.config.imported) return false;
    const sim::ImportedTrace& trace = *world.config.imported;
    raft::NodeSet without_entry;
    for (NodeId node = 0; node < world.node_count(); ++node) {
        if (!holders.contains(node) && weigh_lack(world, node, index, entry) == Evidence::Conclusive) {
            without_entry.insert(node);
            continue;
        }
        const auto has_acknowledgment = [&](const sim::Server& leader) {
            return leader.node.match_index[node] >= index;
        };
        const sim::Time first_log = trace.log_known_from.at(node);
        const bool is_unknown = first_log == sim::kNever || (world.now < first_log && first_log <= until);
        if (is_unknown || std::ranges::any_of(world.servers, has_acknowledgment)) holders.insert(node);
    }
    // Looks ahead in the trace for nodes that turn out to have the entry.
    auto event = std::ranges::lower_bound(trace.events, world.now, {}, &sim::ImportedEvent::at);
    for (; event != trace.events.end() && event->at <= until && !is_quorum(holders); ++event) {
        const auto* step = std::get_if<sim::ImportedStep>(&event->payload);
        if (step == nullptr || without_entry.contains(event->node)) continue;
        const raft::Node& node = trace.states[step->state_index];
        // A node commits only entries that it has, so a commit of this index counts too. It does not count in a term
        // that no node has reached yet, because by then the index may hold another entry.
        const bool commits =
            index <= node.commit_index && std::ranges::any_of(world.servers, [&](const sim::Server& server) {
                return server.node.current_term >= node.current_term;
            });
        const bool reports_index = index <= node.log.last_index();
        const bool has_entry = reports_index ? raft::may_be_same(node.log.at(index), entry) : commits;
        if (has_entry) holders.insert(event->node);
    }
    return is_quorum(holders);
}

} // namespace check::inline abi

namespace check::inline abi::detail {

bool may_be_snapshot(const Violation& violation, const sim::World& world) {
    const auto may_be_replaced = [&](NodeId node, const raft::Entry& entry) {
        const std::vector<sim::UnlistedCommit>& commits = world.config.imported->unlisted_commits.at(node);
        const auto commit = std::ranges::lower_bound(commits, violation.index, {}, &sim::UnlistedCommit::last);
        // Only an entry of an earlier term can be replaced: the leader's snapshot agrees with those of its own term.
        return commit != commits.end() && commit->first <= violation.index &&
               commit->at <= world.now + sim::kMaxClockSkew && entry.term < commit->term;
    };
    if (violation.found.term == violation.expected.term || violation.circumstance != Circumstance::None) return false;
    switch (violation.property) {
        case Property::LogMatching:
            return may_be_replaced(violation.node, violation.found) ||
                   may_be_replaced(violation.other, violation.expected);
        case Property::LeaderCompleteness:
        case Property::StateMachineSafety: return may_be_replaced(violation.node, violation.found);
        default: return false;
    }
}

Evidence weigh(const Violation& violation, const sim::World& world,
               const std::function<bool(raft::NodeSet)>& is_quorum) {
    if (is_excluded(violation.property, *world.config.imported)) return Evidence::Overturned;
    // What others say about a node may be out of date.
    if (violation.property == Property::TermsOnlyGrow && !sim::Capabilities(world).knows_state(violation.node))
        return Evidence::Overturned;
    if (loses_nothing_promised(violation, *world.config.imported)) return Evidence::Overturned;
    const LogReports reports = reports_around(violation.event, violation.node, world);
    const bool is_doubtful = world.config.imported->doubtful_events.contains(violation.event);
    // A line that is out of order shows an older log, and not a removal.
    if (violation.circumstance == Circumstance::RemovedEntry)
        return is_doubtful ? Evidence::Overturned : weigh_removal(violation, reports, world, is_quorum);
    if (violation.disorder == Disorder::CommitBeyondLog && !is_log_up_to_date(world, violation.node))
        return weigh_commit_beyond_log(violation, world);
    // An old entry may have been committed by an earlier leader, in a line that is missing.
    if (is_doubtful || violation.circumstance == Circumstance::OldTermCommit) return Evidence::Open;
    switch (violation.property) {
        case Property::ElectionSafety: {
            const bool is_hearsay = leads_by_hearsay(world, violation.node, violation.term) ||
                                    leads_by_hearsay(world, violation.other, violation.term);
            return is_hearsay || may_lead_different_clusters(violation, *world.config.imported) ? Evidence::Open
                                                                                                : Evidence::Conclusive;
        }
        case Property::ElectedByMajority:
            return leads_by_hearsay(world, violation.node, violation.term) ? Evidence::Open : Evidence::Conclusive;
        case Property::LeaderCompleteness: return weigh_missing_entry(violation, reports);
        case Property::LeaderAppendOnly:
            // An entry of an earlier term may have been removed before the election, in a line that came late. That is
            // ruled out if the previous report is already from the node's candidacy or leadership.
            if (violation.expected.term >= violation.term || is_from_leadership(reports.previous, violation.term))
                return Evidence::Conclusive;
            return weigh_delay(world.now - world.servers[violation.node].role_since);
        case Property::StateMachineSafety:
            if (const sim::LogReport* next = reports.next; next != nullptr && has_expected_entry(next->log, violation))
                return weigh_delay(next->at - world.now);
            return reports.is_current ? Evidence::Conclusive : Evidence::Open;
        case Property::StoredByMajority: {
            raft::NodeSet may_store;
            for (NodeId node = 0; node < world.node_count(); ++node) {
                if (has_expected_entry(world.servers[node].node.log, violation) ||
                    !reports_around(violation.event, node, world).is_current)
                    may_store.insert(node);
            }
            return may_be_stored_unreported(world, violation.index, violation.expected, may_store, is_quorum,
                                            sim::kNever)
                       ? Evidence::Open
                       : Evidence::Conclusive;
        }
        default: return Evidence::Conclusive;
    }
}

} // namespace check::inline abi::detail
