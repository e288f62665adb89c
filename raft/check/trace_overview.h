// What the whole of an imported trace shows about its messages and terms, before its steps are followed.
#pragma once

#include <map>
#include <vector>

#include "raft/check/trace_states.h"
#include "raft/sim/imported_trace.h"
#include "raft/step_check/figure2.h"

namespace check::inline abi::detail {

// Whether the trace has every message of a kind, and writes its delivery before what the receiver does about it.
struct TracedMessages {
    bool elections = false;
    bool replication = false;
    bool reply_terms = true; // each reply has the term of its request; see step_check::Letter::latest_term

    friend bool operator==(TracedMessages, TracedMessages) = default;
};

// The messages of a trace by their ids. The trace must outlive the table.
class MessageTable {
  public:
    explicit MessageTable(const sim::ImportedTrace& trace);

    // The ids of the messages go from 1 to size().
    std::size_t size() const { return messages_.size(); }
    const sim::GivenFields& given(sim::MessageId id) const { return trace_.given_fields[id - 1]; }
    const raft::Message& message(sim::MessageId id) const { return *messages_[id - 1]; }
    step_check::Letter letter(sim::MessageId id) const;

    // What the trace seems to have. Its steps may yet show that it has less.
    TracedMessages traced() const { return traced_; }
    raft::NodeSet receivers() const { return receivers_; }
    bool has_entries() const { return has_entries_; }

  private:
    const sim::ImportedTrace& trace_;
    std::vector<const raft::Message*> messages_; // by id - 1
    raft::NodeSet receivers_;
    bool has_entries_ = false;
    TracedMessages traced_;
};

// Gathers the facts from the whole trace, because a line may be written after those that react to it. It leaves
// TermFacts::elected empty.
std::map<raft::Term, step_check::TermFacts> facts_of_terms(const std::vector<ReportedStates>& nodes,
                                                           const MessageTable& messages);

} // namespace check::inline abi::detail
