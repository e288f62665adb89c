// The nodes of an imported trace: their state, their events and the reasons for them.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "raft/core/events.h"
#include "raft/file/import/trace_log.h"
#include "raft/file/import/trace_names.h"
#include "raft/file/text/field.h"
#include "raft/sim/imported_trace.h"

namespace file::inline abi {

// State shared by all nodes of the trace.
struct TraceCluster {
    TraceNames names;
    bool reports_applied = false; // if false, entries are assumed to be applied as soon as they are committed
    WorkBudget budget;
    raft::NodeSet nodes_with_log; // the nodes for which the trace has reported where the log ends
    sim::ReportedDetails details{};
    // Loggers use the key "first" either to list only the changes of a log, or to list all of it after the snapshot.
    // Each flag is set once some line is evidence for that use.
    bool lists_changes = false;
    bool lists_whole_logs = false;
    bool omits_entries = false;     // some list begins after index 1, for either reason
    bool reports_snapshots = false; // with the key "snapshot" or with an event
    std::array<std::set<raft::Term>, raft::kMaxNodes> requested_terms; // of each node's RequestVotes so far

    // Returns the first term after this one in which the node has asked for votes.
    std::optional<raft::Term> next_requested_term(raft::NodeId node, raft::Term term) const {
        if (node == raft::kNobody) return std::nullopt;
        const auto next = requested_terms.at(node).upper_bound(term);
        return next == requested_terms.at(node).end() ? std::nullopt : std::optional(*next);
    }
};

// The entries most recently delivered to a node. They are used if the trace reports only how many the node appended.
struct ReceivedEntries {
    raft::NodeId from = raft::kNobody;
    raft::Index first = 0;
    raft::LogSlice entries;
};

// Tracks the known state of one node of an imported trace, and updates it line by line.
class TraceNode {
  public:
    explicit TraceNode(const raft::Node& node) : node_(node) {}

    const raft::Node& node() const { return node_; }

    // Applies a line about this node and returns its events. If `kind` is nullopt, the line reports only state, and the
    // events are inferred from what changed.
    std::vector<sim::ImportedStep::ReportedEvent> apply_line(const Fields& line,
                                                             std::optional<raft::NodeEventKind> kind,
                                                             const std::vector<TraceNode>& nodes,
                                                             TraceCluster& cluster);

    // Infers the node's state from a message that it sends, for a node whose state the trace never reports.
    std::vector<sim::ImportedStep::ReportedEvent> infer_from(const raft::Message& sent, const TraceCluster& cluster);

    // Makes the node the leader of the term, because a node with this configuration says so.
    void assume_leadership(raft::Term term, const raft::Configuration& configuration);

    // Returns whether the trace reports the node's vote in every term.
    bool reports_votes() const { return votes_reported_ && !vote_missing_; }

    void receive(ReceivedEntries entries) { received_ = std::move(entries); }
    // Resets the node to its persistent state when its process stops or restarts.
    void reset_volatile_state();

    // Reads a line which says that a slow disk has finished a write.
    void read_disk_write(const Fields& line, const TraceNames& names);

    // Takes back the changes that a crash lists under "undone", because they were not on the disk yet.
    void undo_unstored(const Field& undone, TraceCluster& cluster);

    // Returns the log from which the node's messages of this term took their entries. Such a message may leave, or be
    // handled, after the node has lost its leadership and those entries.
    const raft::Log& log_as_leader_of(raft::Term term) const;

    // A restarted node is assumed to have committed and applied what its newest snapshot covers. But the crash may have
    // lost that snapshot, so each assumption lasts only until the node reports the index.
    bool is_commit_assumed() const { return is_commit_assumed_; }
    bool is_applied_assumed() const { return is_applied_assumed_; }

    // Updates unlisted_commits() after apply_line().
    void track_unlisted_commits(const Fields& line, std::optional<raft::NodeEventKind> kind, sim::Time at);
    const std::vector<sim::UnlistedCommit>& unlisted_commits() const { return unlisted_commits_; }

  private:
    void mark_reported(sim::Detail detail, TraceCluster& cluster) const {
        cluster.details.at(static_cast<std::size_t>(detail)).insert(node_.id);
    }
    void read_term(const Fields& line, std::optional<raft::NodeEventKind> kind);
    void enter_term(raft::Term term);
    raft::Term term_after_sending(const raft::Message& sent, const TraceCluster& cluster) const;
    // Reads the log, including its first index, which determines what the snapshot covers.
    void read_log(const Fields& line, TraceCluster& cluster);
    void note_use_of_first(const Fields& line, raft::Index first, TraceCluster& cluster);
    bool omits_stale_entry(raft::Index first, const TraceCluster& cluster) const;
    void compact_up_to(raft::Index index, const Field& field, TraceCluster& cluster);
    void revert_snapshot(raft::Index index, const Field& field, TraceCluster& cluster);
    void lower_assumed_indexes(raft::Index index, const Field& field, TraceCluster& cluster);
    void read_applied(raft::Index index, const Field& field, TraceCluster& cluster);
    void install_snapshot(const raft::NodeEvent& node_event, const Field& index_field,
                          const std::vector<TraceNode>& nodes, TraceCluster& cluster);
    void become(raft::Role role);
    void apply_event(const Fields& line, raft::NodeEvent& node_event, const std::vector<TraceNode>& nodes,
                     TraceCluster& cluster);
    void apply_log_event(const Fields& line, raft::NodeEvent& node_event, const std::vector<TraceNode>& nodes,
                         TraceCluster& cluster);
    void read_state(const Fields& line, TraceCluster& cluster);
    void read_members(const Fields& line, const TraceNames& names);
    void read_peer_state(const Fields& line, TraceCluster& cluster);
    void assume_entries_up_to(raft::Index index, const Field& field, TraceCluster& cluster);
    void commit(raft::Index index, const Field& field, TraceCluster& cluster);
    void apply_up_to(raft::Index index, const Field& field, TraceCluster& cluster);

    raft::Node node_;
    ReceivedEntries received_;
    raft::Index snapshot_index_ = 0;              // the last index in its snapshot
    std::map<raft::Term, raft::Log> leader_logs_; // its last log in each term that it has led
    raft::Term stored_term_ = 0;                  // the last term that is known to be on its disk
    raft::NodeId stored_vote_ = raft::kNobody;    // in that term
    raft::Index previous_first_ = 1;              // in its last line with that key and a list of entries
    raft::Index highest_commit_ = 0;              // a restart does not lower it
    std::vector<sim::UnlistedCommit> unlisted_commits_;
    bool is_commit_assumed_ = false;
    bool is_applied_assumed_ = false;
    bool has_listed_log_ = true; // since its last restart
    bool votes_reported_ = false;
    bool vote_missing_ = false; // true if the vote is unreported in at least one term
};

} // namespace file::inline abi
