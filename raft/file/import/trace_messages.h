// Reads the messages of an imported trace and matches each delivery or loss with its send.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/file/import/trace_node.h"

namespace file::inline abi {

class TraceMessages {
  public:
    // Reads a message that `node` sends. The send will be event number `event_index` of the trace, counted from 0.
    sim::ImportedSend read_send(const Fields& line, raft::NodeId node, std::size_t event_index,
                                const std::vector<TraceNode>& nodes, TraceCluster& cluster);

    struct EndedMessage {
        sim::ImportedMessageEnd end;
        raft::Message message;
    };
    // Reads a delivery or loss at time `at`, and updates the matching send in `events`. The trace may omit the send.
    EndedMessage read_delivery_or_loss(const Fields& line, bool lost, sim::Time at,
                                       std::vector<sim::ImportedEvent>& events, const std::vector<TraceNode>& nodes,
                                       TraceCluster& cluster);

    // Returns the given fields of each message, in order.
    std::vector<sim::GivenFields> take_given_fields() { return std::move(given_); }

  private:
    // The fields by which a line tells messages apart, each as a hash of its value; 0 if the line lacks it.
    using Signature = std::array<std::uint32_t, 23>;
    static Signature signature_of(const Fields& line, const TraceNames& names);

    struct InFlight {
        sim::MessageId number = 0;
        std::size_t event_index = 0;
        Signature signature{}; // of the line that reported the send
    };
    using Queue = std::vector<InFlight>;

    std::optional<InFlight> take_matching_send(const Fields& line, const Signature& signature, const TraceNames& names);

    raft::Message read_message(const Fields& line, raft::NodeId from, const std::vector<TraceNode>& nodes,
                               TraceCluster& cluster);

    std::map<std::string, Queue> in_flight_; // keyed by id, or by type and both nodes
    std::vector<sim::GivenFields> given_;    // one for each message so far
};

} // namespace file::inline abi
