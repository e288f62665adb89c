#include "raft/file/import/trace_node.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "raft/core/foreign_command.h"
#include "raft/file/import/inferred_events.h"
#include "raft/file/import/trace_fields.h"
#include "raft/file/import/trace_log.h"
#include "raft/sim/disk_check.h"

namespace file::inline abi {
namespace {

using raft::NodeEventKind;
using enum raft::NodeEventKind;
using Info = raft::NodeEventInfo;

// --- Fields of a line ---

std::optional<raft::Rule> read_rule(const Field& field) {
    if (!field.present() || std::holds_alternative<std::nullptr_t>(field.value()->value)) return std::nullopt;
    const std::string expected =
        "a rule's id such as \"" + std::string(raft::info(raft::Rule::CommitOnlyCurrentTerm).id) + '"';
    const auto rule = raft::find_rule(field.text(expected));
    if (!rule) field.reject(expected);
    return rule;
}

raft::FactValue read_fact(const Field& field, raft::Fact fact, const TraceNames& names) {
    if (is_node_fact(fact)) return {fact, names.node_or_nobody(field)};
    return {fact, field.unsigned_integer(0, sim::kMaxTerm)};
}

// Reads the reason for a node event: "rule", "held", "why" and "refused_by". Returns false if the line names no rule.
bool read_reason(const Fields& line, const TraceNames& names, raft::NodeEvent& node_event) {
    node_event.refused_by = read_rule(line["refused_by"]);
    const auto rule = read_rule(line["rule"]);
    if (!rule) return false;
    node_event.reason.rule = *rule;
    node_event.reason.held = !line["held"].present() || line["held"].boolean();
    if (!line["why"].present()) return true;
    const Fields why(line["why"]);
    std::size_t count = 0;
    const auto* members = std::get_if<JsonValue::Object>(&line["why"].value()->value);
    for (std::size_t i = 0; members != nullptr && i < members->size(); ++i) {
        const std::string& name = (*members)[i].key;
        const auto fact = raft::value_named<raft::Fact>(raft::kFactNames, name);
        if (fact && count < node_event.reason.facts.size())
            node_event.reason.facts.at(count++) = read_fact(why[name], *fact, names);
    }
    return true;
}

raft::Index read_index(const Field& field) {
    return field.unsigned_integer(0, sim::kMaxTerm);
}

} // namespace

// --- TraceNode ---

void TraceNode::reset_volatile_state() {
    const raft::Configuration configuration = node_.configuration;
    node_ = raft::start_from({node_.current_term, node_.voted_for, node_.log, node_.snapshot}, node_.id, node_.options);
    node_.configuration = configuration;
    is_commit_assumed_ = is_applied_assumed_ = true;
    has_listed_log_ = false;
}

void TraceNode::read_disk_write(const Fields& line, const TraceNames& names) {
    // Another program may give this event other values, which must not make its trace unreadable.
    FirstProblem ignored;
    const Fields write(Field(line.as_field().value(), "", ignored, KeyMatching::Exact));
    const raft::Term term = write["term"].unsigned_integer(0, sim::kMaxTerm);
    const raft::NodeId vote = write["voted_for"].present() ? names.node_or_nobody(write["voted_for"]) : raft::kNobody;
    if (ignored.found()) return;
    stored_term_ = term;
    stored_vote_ = vote;
}

void TraceNode::undo_unstored(const Field& undone, TraceCluster& cluster) {
    const Fields lost(undone);
    if (lost["term"].present()) {
        node_.current_term = stored_term_;
        node_.voted_for = stored_vote_;
    } else if (lost["voted_for"].present()) {
        node_.voted_for = raft::kNobody;
    }
    if (lost["entries_from"].present()) {
        const raft::Index first = lost["entries_from"].unsigned_integer(1, sim::kMaxTerm);
        if (undone.problem().found()) return;
        if (first <= node_.log.last_index()) node_.log.remove_from(first);
        if (first <= snapshot_index_) revert_snapshot(0, undone, cluster);
    }
    if (lost["back_to"].present()) fill_up_to(read_index(lost["back_to"]), node_.log, undone, cluster.budget);
}

const raft::Log& TraceNode::log_as_leader_of(raft::Term term) const {
    const auto found = leader_logs_.find(term);
    return found == leader_logs_.end() ? node_.log : found->second;
}

void TraceNode::become(raft::Role role) {
    if (role == node_.role) return;
    node_.role = role;
    node_.votes_granted = {};
    node_.votes_refused = {};
    node_.pre_votes = {};
    node_.next_index = {};
    node_.match_index = {};
    if (role == raft::Role::Candidate) node_.votes_granted.insert(node_.id);
    if (role != raft::Role::Leader) return;
    node_.leader = node_.id;
    const raft::Index last = node_.log.last_index();
    std::fill_n(node_.next_index.begin(), node_.options.nodes, last + 1);
    node_.match_index[node_.id] = last;
}

// In a new term a node is a follower, has not voted and knows no leader, unless the line says otherwise (§5.1).
void TraceNode::read_term(const Fields& line, std::optional<NodeEventKind> kind) {
    const Field field = line["term"];
    const bool needs_term = kind && info(*kind).is(Info::NewTerm);
    if (!field.present() && !needs_term) return;
    const raft::Term term = field.unsigned_integer(0, sim::kMaxTerm);
    if (term == node_.current_term) return;
    if (!line["voted_for"].present() && kind != StartsElection && kind != GrantsVote) vote_missing_ = true;
    enter_term(term);
}

void TraceNode::enter_term(raft::Term term) {
    node_.current_term = term;
    node_.voted_for = raft::kNobody;
    node_.leader = raft::kNobody;
    become(raft::Role::Follower);
}

void TraceNode::assume_leadership(raft::Term term, const raft::Configuration& configuration) {
    enter_term(term);
    become(raft::Role::Leader);
    node_.configuration = configuration;
}

// Many programs reply with the term that they had before the request. So a vote that does not fit the term of its reply
// belongs to the candidate's next request, if there is one.
raft::Term TraceNode::term_after_sending(const raft::Message& sent, const TraceCluster& cluster) const {
    const auto* reply = std::get_if<raft::RequestVoteReply>(&sent.body);
    if (reply == nullptr || !reply->vote_granted || sent.term < node_.current_term) return sent.term;
    const bool has_other_vote =
        sent.term == node_.current_term && node_.voted_for != raft::kNobody && node_.voted_for != sent.to;
    if (!has_other_vote && cluster.requested_terms.at(sent.to).contains(sent.term)) return sent.term;
    return cluster.next_requested_term(sent.to, sent.term).value_or(sent.term);
}

std::vector<sim::ImportedStep::ReportedEvent> TraceNode::infer_from(const raft::Message& sent,
                                                                    const TraceCluster& cluster) {
    const raft::Term term = term_after_sending(sent, cluster);
    if (term < node_.current_term) return {};
    const raft::Node before = node_;
    if (term > node_.current_term) enter_term(term);
    if (std::holds_alternative<raft::RequestVote>(sent.body)) {
        become(raft::Role::Candidate);
        node_.voted_for = node_.id;
    } else if (std::holds_alternative<raft::AppendEntries>(sent.body)) {
        become(raft::Role::Leader);
    } else if (const auto* reply = std::get_if<raft::RequestVoteReply>(&sent.body)) {
        if (reply->vote_granted) node_.voted_for = sent.to;
    }
    std::vector<sim::ImportedStep::ReportedEvent> node_events;
    infer_node_events(before, node_, node_events);
    return node_events;
}

std::vector<sim::ImportedStep::ReportedEvent> TraceNode::apply_line(const Fields& line,
                                                                    std::optional<NodeEventKind> kind,
                                                                    const std::vector<TraceNode>& nodes,
                                                                    TraceCluster& cluster) {
    std::vector<sim::ImportedStep::ReportedEvent> node_events;
    // Events are inferred from how `node_` differs from `before`. A change that needs no such event is made to both.
    raft::Node before = node_;
    const bool was_commit_assumed = is_commit_assumed_;
    const raft::Index reported_applied = is_applied_assumed_ ? 0 : node_.last_applied;
    read_term(line, kind);
    if (kind) {
        // If the reported event does not begin a term, a change of the term needs an event of its own.
        if (!info(*kind).is(Info::NewTerm)) infer_node_events(before, node_, node_events);
        sim::ImportedStep::ReportedEvent& reported = node_events.emplace_back(
            sim::ImportedStep::ReportedEvent{raft::NodeEvent(*kind, node_.current_term, {}), false});
        reported.has_rule = read_reason(line, cluster.names, reported.event);
        apply_event(line, reported.event, nodes, cluster);
        before = node_;
    }
    cluster.reports_snapshots |= line["snapshot"].present() || kind == InstallsSnapshot;
    const raft::Index old_snapshot_index = snapshot_index_;
    if (const Field snapshot = line["snapshot"]; snapshot.present()) {
        if (!has_listed_log_) revert_snapshot(read_index(snapshot), snapshot, cluster); // only a crash loses one
        compact_up_to(read_index(snapshot), snapshot, cluster);
    }
    read_state(line, cluster);
    if (line.as_field().problem().found()) return {};
    const raft::Index members_index =
        node_.log.last_configuration_index(node_.snapshot.last_index(), node_.log.last_index());
    if (members_index != 0 && members_index != node_.configuration_index) {
        // The event for the log entry already shows the new members, so no UsesMembers is inferred.
        before.configuration = node_.configuration = configuration_of(node_.log.at(members_index).command);
        node_.configuration_index = members_index;
    }
    // A commit index below an assumed one has not decreased, unless the node has reported that it applied more.
    if (was_commit_assumed)
        before.commit_index = std::min(before.commit_index, std::max(node_.commit_index, reported_applied));
    if (node_.role == raft::Role::Leader) leader_logs_[node_.current_term] = node_.log;
    if (!line["waits_for_disk"].present()) {
        stored_term_ = node_.current_term;
        stored_vote_ = node_.voted_for;
    }
    const bool event_changes_log = kind == AppendsEntries || kind == AppendsRequest || kind == RemovesConflict;
    if (event_changes_log) before.log = node_.log;
    if (snapshot_index_ > old_snapshot_index) {
        apply_snapshot(snapshot_index_, before.commit_index, before.log, line.as_field(), cluster.budget);
        raft::NodeEvent snapshot_event(TakesSnapshot, node_.current_term, {});
        snapshot_event.index = snapshot_index_;
        node_events.push_back({snapshot_event, false});
    }
    const bool log_was_empty = before.log.last_index() == 0;
    // An unreported log is padded by assume_entries_up_to(). That padding must not count as appended entries.
    if (!cluster.nodes_with_log.contains(node_.id)) before.log = node_.log;
    infer_node_events(before, node_, node_events);
    // The unknown prefix of a long log predates the trace, so it produces no events.
    const raft::Index unknown_prefix = log_was_empty ? sim::count_unreported_prefix(node_.log) : 0;
    std::erase_if(node_events, [&](const sim::ImportedStep::ReportedEvent& node_event) {
        return log_was_empty && node_event.event.first > 0 && node_event.event.first <= unknown_prefix;
    });
    return node_events;
}

// Applies an event to the node as Raftarium's own Raft would: see replication.cpp and election.cpp.
void TraceNode::apply_event(const Fields& line, raft::NodeEvent& node_event, const std::vector<TraceNode>& nodes,
                            TraceCluster& cluster) {
    const NodeEventKind kind = node_event.kind;
    const bool needs_peer = info(kind).is(Info::HasPeer);
    if (line["peer"].present() || needs_peer) node_event.peer = cluster.names.node_or_nobody(line["peer"]);
    if (needs_peer && node_event.peer == raft::kNobody) line["peer"].reject(cluster.names.expected());
    if (line["index"].present() || info(kind).is(Info::HasIndex)) node_event.index = read_index(line["index"]);
    if (line["first"].present()) node_event.first = read_index(line["first"]);
    if (line.as_field().problem().found()) return;
    switch (kind) {
        case StartsElection:
            become(raft::Role::Candidate);
            node_.leader = raft::kNobody;
            node_.voted_for = node_.id;
            node_.pre_votes = {};
            break;
        case BecomesLeader: become(raft::Role::Leader); break;
        case AdoptsTerm:
        case StartsFromBackup:
        case StepsDown: become(raft::Role::Follower); break;
        case GrantsVote:
            node_event.repeated = node_.voted_for == node_event.peer;
            node_.voted_for = node_event.peer;
            votes_reported_ = true;
            mark_reported(sim::Detail::VotedFor, cluster);
            break;
        case CountsVote:
            mark_reported(sim::Detail::Votes, cluster);
            node_.votes_granted.insert(node_event.peer);
            break;
        case ErasesVote: node_event.peer = std::exchange(node_.voted_for, raft::kNobody); break;
        case CountsRefusal: node_.votes_refused.insert(node_event.peer); break;
        case RequestsPreVotes:
            node_.pre_votes = {};
            node_.pre_votes.granted.insert(node_.id);
            break;
        case CountsPreVote: node_.pre_votes.granted.insert(node_event.peer); break;
        case CountsPreVoteRefusal: node_.pre_votes.refused.insert(node_event.peer); break;
        case AcceptsHeartbeat:
            mark_reported(sim::Detail::Leader, cluster);
            node_.leader = node_event.peer;
            node_.pre_votes = {};
            break;
        case AppendsRequest:
        case AppendsEntries:
        case RemovesConflict: apply_log_event(line, node_event, nodes, cluster); break;
        case TakesSnapshot: compact_up_to(node_event.index, line["index"], cluster); break;
        case InstallsSnapshot: install_snapshot(node_event, line["index"], nodes, cluster); break;
        case MatchAdvances:
            mark_reported(sim::Detail::Match, cluster);
            node_.match_index[node_event.peer] = node_event.index;
            node_.next_index[node_event.peer] = node_event.index + 1;
            break;
        case BacksUp:
            mark_reported(sim::Detail::Next, cluster);
            node_.next_index[node_event.peer] = node_event.index;
            break;
        case Commits:
        case LearnsCommit:
            if (node_event.first == 0) {
                node_event.first = std::min(node_.commit_index + 1, node_event.index);
            } else {
                lower_assumed_indexes(node_event.first - 1, line["first"], cluster);
            }
            commit(node_event.index, line["index"], cluster);
            break;
        case Applies:
            read_applied(node_event.index, line["index"], cluster);
            if (node_event.index >= 1 && node_event.index <= node_.log.last_index())
                node_event.entry = node_.log.at(node_event.index);
            node_event.result = node_.machine.value;
            break;
        case AppliesWithoutEffect: node_.last_applied = std::max(node_.last_applied, node_event.index); break;
        case UsesMembers:
            read_members(line, cluster.names);
            node_event.entry = {node_.current_term, command_of(node_.configuration)};
            break;
        default: break;
    }
}

void TraceNode::apply_log_event(const Fields& line, raft::NodeEvent& node_event, const std::vector<TraceNode>& nodes,
                                TraceCluster& cluster) {
    cluster.nodes_with_log.insert(node_.id);
    const Field index_field = line["index"];
    raft::Log& log = node_.log;
    if (node_event.index == 0) return index_field.reject("the index of an entry, from 1");
    if (node_event.kind == RemovesConflict) {
        if (node_event.index <= log.last_index()) log.remove_from(node_event.index);
        return;
    }
    if (node_event.kind == AppendsRequest) {
        raft::Entry entry{.term = node_.current_term};
        if (line["entry_term"].present()) entry.term = line["entry_term"].unsigned_integer(0, sim::kMaxTerm);
        entry.command = read_trace_command(line["op"], entry.request);
        fill_up_to(node_event.index - 1, log, index_field, cluster.budget);
        if (line.as_field().problem().found()) return;
        set_entry(node_event.index, entry, log);
        node_event.entry = entry;
        if (node_.role == raft::Role::Leader) node_.match_index[node_.id] = log.last_index();
        return;
    }
    // What remains is AppendsEntries, for the entries from `first` to `index`.
    if (node_event.first == 0) node_event.first = std::min(log.last_index() + 1, node_event.index);
    if (line["log"].present()) return; // the line lists the entries itself
    // Otherwise take the entries from the last message delivered to the node, or else from the peer's log.
    const raft::Log* const peer_log =
        node_event.peer < nodes.size() ? &nodes[node_event.peer].log_as_leader_of(node_event.term) : nullptr;
    const raft::LogSlice& received = received_.entries;
    const raft::Index received_end = received_.from == node_event.peer ? received_.first + received.size() : 0;
    fill_up_to(node_event.first - 1, log, index_field, cluster.budget);
    if (node_event.index >= node_event.first &&
        !cluster.budget.charge_create(node_event.index - node_event.first + 1, index_field))
        return;
    for (raft::Index i = node_event.first; i <= node_event.index; ++i) {
        const bool was_received = received_.first <= i && i < received_end;
        const bool peer_has_entry = peer_log != nullptr && i <= peer_log->last_index();
        if (was_received) {
            set_entry(i, received.entries()[i - received_.first], log);
        } else if (peer_has_entry) {
            set_entry(i, peer_log->at(i), log);
        } else {
            set_entry(i, raft::kUnknownEntry, log);
        }
    }
}

// Reads the state fields of a line.
void TraceNode::read_state(const Fields& line, TraceCluster& cluster) {
    const TraceNames& names = cluster.names;
    if (line["role"].present()) become(read_role(line["role"]));
    if (line["voted_for"].present()) {
        node_.voted_for = names.node_or_nobody(line["voted_for"]);
        votes_reported_ = true;
        mark_reported(sim::Detail::VotedFor, cluster);
    }
    if (line["leader"].present()) {
        node_.leader = names.node_or_nobody(line["leader"]);
        mark_reported(sim::Detail::Leader, cluster);
    }
    read_members(line, cluster.names);
    if (line["log"].present()) read_log(line, cluster);
    read_peer_state(line, cluster);
    if (line["commit"].present()) commit(read_index(line["commit"]), line["commit"], cluster);
    if (line["applied"].present()) read_applied(read_index(line["applied"]), line["applied"], cluster);
    if (!line["value"].present()) return;
    node_.machine.value = read_value(line["value"]);
    mark_reported(sim::Detail::Value, cluster);
}

// Reads the voting members (§6) and the learners, which receive the log but do not vote.
void TraceNode::read_members(const Fields& line, const TraceNames& names) {
    raft::Configuration& configuration = node_.configuration;
    if (line["members"].present()) configuration = {names.members(line["members"]), {}};
    if (line["old_members"].present()) configuration.old_members = names.nodes(line["old_members"]);
    if (!line["learners"].present()) return;
    const raft::NodeSet learners = names.nodes(line["learners"]);
    // A node has no set of learners: they are the target members that are not members yet.
    node_.target_members = learners.empty() ? learners : learners.union_with(configuration.members);
}

void TraceNode::read_log(const Fields& line, TraceCluster& cluster) {
    cluster.nodes_with_log.insert(node_.id);
    const Field list = line["log"];
    // A logger may omit the key "snapshot" if there is none, so the first log after a crash may show its loss.
    if (!std::exchange(has_listed_log_, true) && !line["snapshot"].present() && !number_in(*list.value()) &&
        (!line["first"].present() || read_index(line["first"]) == 0)) {
        const bool has_dummy = line["first"].present();
        revert_snapshot(find_surviving_snapshot(list, has_dummy, node_.log, snapshot_index_, cluster.budget), list,
                        cluster);
    }
    raft::Index first = line["first"].present() ? read_index(line["first"]) : snapshot_index_ + 1;
    const bool is_number = number_in(*list.value()).has_value();
    const bool starts_with_dummy_entry = first == 0 && !is_number; // it stands for the snapshot's last entry
    if (starts_with_dummy_entry) {
        if (!line["snapshot"].present()) {
            const raft::Index commit = line["commit"].present() ? read_index(line["commit"]) : 0;
            const raft::Index found = infer_snapshot_index(list, node_.log, snapshot_index_, commit, cluster.budget);
            if (found > snapshot_index_) compact_up_to(found, list, cluster);
        }
        first = snapshot_index_;
    }
    const bool has_first = line["first"].present() && !starts_with_dummy_entry && !is_number;
    const bool begins_later = has_first && first > previous_first_;
    if (has_first) note_use_of_first(line, first, cluster);
    // Only a snapshot explains a gap before the first listed entry.
    const bool has_gap = node_.log.last_index() > 0 && first > node_.log.last_index() + 1;
    if (has_gap || (begins_later && omits_stale_entry(first, cluster))) compact_up_to(first - 1, list, cluster);
    read_trace_log(list, first, snapshot_index_, node_.log, cluster.budget);
    if (!cluster.reports_applied) apply_up_to(std::min(node_.commit_index, node_.log.last_index()), list, cluster);
}

// Records whether the line suggests a trace of changes or of whole logs. It compares the line with the node's previous
// log, so call it before that log is updated.
void TraceNode::note_use_of_first(const Fields& line, raft::Index first, TraceCluster& cluster) {
    const raft::Index previous = std::exchange(previous_first_, first);
    const raft::Index commit = line["commit"].present() ? read_index(line["commit"]) : node_.commit_index;
    cluster.omits_entries |= first > 1;
    // A snapshot covers only committed entries, so a list that omits an uncommitted one is not the whole log.
    if (first > previous && first > commit + 1) cluster.lists_changes = true;
    // A leader never changes an entry, so a list of changes would not repeat one.
    if (node_.role == raft::Role::Leader && first == previous && first <= node_.log.last_index())
        cluster.lists_whole_logs = true;
}

// Returns whether the node's whole log now begins after an uncommitted entry of an earlier term. The leader's snapshot
// may have replaced that entry (§7), so the node must not seem to commit it.
bool TraceNode::omits_stale_entry(raft::Index first, const TraceCluster& cluster) const {
    if (!cluster.lists_whole_logs || cluster.lists_changes || node_.role != raft::Role::Follower) return false;
    const raft::Index omitted = first - 1;
    return omitted > node_.commit_index && omitted <= node_.log.last_index() &&
           node_.log.term_at(omitted) < node_.current_term;
}

void TraceNode::track_unlisted_commits(const Fields& line, std::optional<NodeEventKind> kind, sim::Time at) {
    const raft::Index before = std::exchange(highest_commit_, std::max(highest_commit_, node_.commit_index));
    const bool may_be_snapshot = !kind || kind == Commits || kind == LearnsCommit; // other events say what happened
    if (may_be_snapshot && node_.role == raft::Role::Follower && highest_commit_ > before)
        unlisted_commits_.push_back({at, node_.current_term, before + 1, highest_commit_});
    if (!line["log"].present() || number_in(*line["log"].value())) return;
    // No snapshot covers an index that the node still lists.
    const raft::Index first_listed = line["first"].present() ? read_index(line["first"]) : 1;
    while (!unlisted_commits_.empty() && unlisted_commits_.back().first >= first_listed)
        unlisted_commits_.pop_back();
    if (!unlisted_commits_.empty())
        unlisted_commits_.back().last = std::min(unlisted_commits_.back().last, first_listed - 1);
}

void TraceNode::compact_up_to(raft::Index index, const Field& field, TraceCluster& cluster) {
    if (index <= snapshot_index_) return;
    apply_snapshot(index, node_.commit_index, node_.log, field, cluster.budget);
    snapshot_index_ = index;
    if (!field.problem().found()) node_.snapshot = raft::Snapshot(node_.log, index, node_.machine);
}

// Returns to an older snapshot, or with index 0 to none. The log keeps the entries that the newer one covered.
void TraceNode::revert_snapshot(raft::Index index, const Field& field, TraceCluster& cluster) {
    if (index >= snapshot_index_) return;
    snapshot_index_ = index;
    lower_assumed_indexes(index, field, cluster);
    const bool has_snapshot = index > 0 && index <= node_.log.last_index();
    node_.snapshot = has_snapshot ? raft::Snapshot(node_.log, index, node_.machine) : raft::Snapshot();
}

// Lowers the commit and applied indexes to `index`, as far as they are only assumed.
void TraceNode::lower_assumed_indexes(raft::Index index, const Field& field, TraceCluster& cluster) {
    if (is_commit_assumed_) node_.commit_index = std::min(node_.commit_index, index);
    if (is_applied_assumed_ && index < node_.last_applied) apply_up_to(index, field, cluster);
}

// Up to the snapshot's last index, the node's log becomes the leader's.
void TraceNode::install_snapshot(const raft::NodeEvent& node_event, const Field& index_field,
                                 const std::vector<TraceNode>& nodes, TraceCluster& cluster) {
    const raft::Log* const peer_log =
        node_event.peer < nodes.size() ? &nodes[node_event.peer].log_as_leader_of(node_event.term) : nullptr;
    // A node needs no snapshot of what it has committed.
    if (node_event.index > 0) lower_assumed_indexes(node_event.index - 1, index_field, cluster);
    revert_snapshot(node_event.index, index_field, cluster);
    if (node_event.index > node_.commit_index && peer_log != nullptr && node_event.index <= peer_log->last_index())
        node_.log = *peer_log;
    if (node_event.index < node_.log.last_index()) node_.log.remove_from(node_event.index + 1);
    fill_up_to(node_event.index, node_.log, index_field, cluster.budget);
    commit(node_event.index, index_field, cluster);
    read_applied(node_event.index, index_field, cluster);
    compact_up_to(node_event.index, index_field, cluster);
}

// Reads what a candidate or leader knows about its peers.
void TraceNode::read_peer_state(const Fields& line, TraceCluster& cluster) {
    if (line["votes"].present()) {
        const Fields votes(line["votes"]);
        if (votes["granted"].present()) node_.votes_granted = cluster.names.nodes(votes["granted"]);
        if (votes["refused"].present()) node_.votes_refused = cluster.names.nodes(votes["refused"]);
        mark_reported(sim::Detail::Votes, cluster);
    }
    if (line["pre_votes"].present()) {
        const Fields votes(line["pre_votes"]);
        if (votes["granted"].present()) node_.pre_votes.granted = cluster.names.nodes(votes["granted"]);
        if (votes["refused"].present()) node_.pre_votes.refused = cluster.names.nodes(votes["refused"]);
    }
    for (const auto& [key, indexes] : {std::pair(std::string_view("match"), &node_.match_index),
                                       std::pair(std::string_view("next"), &node_.next_index)}) {
        if (!line[key].present()) continue;
        const Fields by_node(line[key]);
        for (std::size_t peer = 0; peer < cluster.names.all().size(); ++peer) {
            const Field index = by_node[cluster.names.all()[peer]];
            if (index.present()) (*indexes)[peer] = read_index(index);
        }
        mark_reported(key == "match" ? sim::Detail::Match : sim::Detail::Next, cluster);
    }
}

// A log that is not reported must have the entries that the node commits or applies. A reported log stays as it is.
void TraceNode::assume_entries_up_to(raft::Index index, const Field& field, TraceCluster& cluster) {
    if (!cluster.nodes_with_log.contains(node_.id)) fill_up_to(index, node_.log, field, cluster.budget);
}

void TraceNode::commit(raft::Index index, const Field& field, TraceCluster& cluster) {
    assume_entries_up_to(index, field, cluster);
    if (field.problem().found()) return;
    mark_reported(sim::Detail::Commit, cluster);
    if (is_commit_assumed_) lower_assumed_indexes(index, field, cluster);
    is_commit_assumed_ = false;
    node_.commit_index = index;
    if (!cluster.reports_applied) apply_up_to(std::min(index, node_.log.last_index()), field, cluster);
}

void TraceNode::read_applied(raft::Index index, const Field& field, TraceCluster& cluster) {
    apply_up_to(index, field, cluster);
    is_applied_assumed_ = false;
}

void TraceNode::apply_up_to(raft::Index index, const Field& field, TraceCluster& cluster) {
    if (is_applied_assumed_ && index < node_.last_applied) { // the state machine has applied too much
        node_.machine = {};
        node_.last_applied = 0;
    }
    assume_entries_up_to(index, field, cluster);
    const raft::Index last = std::min(index, node_.log.last_index());
    // Entries that the trace never reported cannot affect the state machine, so skip them.
    node_.last_applied =
        std::max<raft::Index>(node_.last_applied, std::min<raft::Index>(last, node_.log.uniform_prefix_length()));
    if (last > node_.last_applied && !cluster.budget.charge_visit(last - node_.last_applied, field)) return;
    if (field.problem().found()) return;
    while (node_.last_applied < last)
        raft::apply(node_.machine, node_.log.at(++node_.last_applied));
    node_.last_applied = index; // as reported, even if it goes back or lies beyond the log
}

} // namespace file::inline abi
