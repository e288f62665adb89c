// Assembles an imported trace from its lines.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/file/import/trace_keys.h"
#include "raft/file/import/trace_lines.h"
#include "raft/file/import/trace_messages.h"
#include "raft/file/import/trace_names.h"
#include "raft/file/import/trace_node.h"
#include "raft/file/import/trace_split_steps.h"
#include "raft/file/text/field.h"
#include "raft/sim/imported_trace.h"
#include "raft/sim/input.h"
#include "raft/sim/input_group.h"

namespace file::inline abi {

// Returns whether a line with this event, or with none, is a node's own report. Lines about messages, timers, processes
// and links may name a node too, but say nothing about its state.
bool reports_node_state(std::string_view kind);

// Builds an imported trace line by line.
class TraceReader {
  public:
    // `header` is the first line, which lists the nodes. `reports_applied` is true if some line reports applied
    // entries.
    TraceReader(const Fields& header, bool reports_applied);

    // Sets the nodes that never report their state. Their state is inferred from the messages that they send.
    void set_inferred_nodes(raft::NodeSet nodes) { inferred_nodes_ = nodes; }
    const TraceNames& names() const { return cluster_.names; }

    // Reads the remaining lines up to the first problem, and appends them to `text` (see append_line()).
    std::optional<Problem> read_lines(TraceLines& lines, std::string& text);

    const raft::Options& options() const { return nodes_.front().node().options; }
    sim::Time now() const { return now_; }

    // Call after the last line. `text` is the text of all lines.
    std::shared_ptr<const sim::ImportedTrace> finish(std::string text, sim::LineOrigins origins,
                                                     const SkippedLines& skipped);

  private:
    void read_event(const Fields& line, const LinesAhead& line_at);
    void advance_time(const Field& at);
    std::uint64_t cause_of(const Fields& line) const;
    void read_send(const Fields& line);
    void read_delivery_or_loss(const Fields& line, bool lost);
    void read_end(const Fields& line);
    void read_timer(const Fields& line);
    void add_input(const sim::Input& input, const Fields& line);
    void read_node_event(const std::string& kind, const Fields& line);
    void read_leader_report(raft::NodeId leader, raft::NodeEventKind kind, const Fields& line);
    void add_report(raft::NodeId node, const Fields& line, std::optional<raft::NodeEventKind> kind, bool has_step);
    void mark_doubtful_order(raft::NodeId node, const Fields& line, std::uint64_t first_event);
    void set_silent(raft::NodeId node, bool is_silent, const Fields& line);
    void add(raft::NodeId node, const Fields& line, auto payload);
    void correct_assumption(raft::NodeId node, raft::Index raft::Node::*index, const Fields& line);
    void backfill_first_log(const raft::Node& node);
    void add_step(raft::NodeId node, const Fields& line, std::vector<sim::ImportedStep::ReportedEvent> node_events);
    void guess_input_groups();
    bool values_are_known() const;
    void note_ignored_keys();
    void record_reported_entries(const raft::Node& node);

    struct PreviousLine {
        sim::Time time = 0;                   // as written
        std::uint64_t event_without_term = 0; // its first event, if it has no term
    };

    TraceCluster cluster_;
    std::vector<TraceNode> nodes_;
    std::array<bool, raft::kMaxNodes> stopped_{};
    std::array<bool, raft::kMaxNodes> silent_{};
    std::array<bool, raft::kMaxNodes> restarted_{}; // since the node last reported its log
    raft::NodeSet running_; // the nodes that have reported their state since they last stopped or started
    raft::NodeSet inferred_nodes_;
    TraceMessages messages_;
    std::map<std::uint64_t, ReceivedEntries> deliveries_; // by event number; a paused node handles them later
    TraceKeys keys_;
    SplitSteps split_steps_;
    std::uint32_t line_ = 0;                                              // of the current event
    std::array<std::optional<std::size_t>, raft::kMaxNodes> last_states_; // of each node, in trace_.states
    sim::ImportedTrace trace_;
    std::optional<sim::Time> start_time_; // the start time on the trace's clock
    std::array<PreviousLine, raft::kMaxNodes> previous_lines_{};
    sim::Time written_time_ = 0;    // the time that the current line gives; it may be before now_
    sim::Time now_ = 0;             // the latest time so far; it never goes back
    std::uint64_t event_count_ = 0; // the number of simulator events so far
    std::map<std::uint64_t, std::uint64_t> event_numbers_; // maps the file's event numbers to the simulator's
};

} // namespace file::inline abi
