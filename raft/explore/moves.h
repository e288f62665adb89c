// The moves of the environment in manual mode, and how they become inputs. The search does not delay the messages of
// clients: a request and its reply travel within one move.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "raft/sim/world.h"

namespace explore::inline abi {

using raft::NodeId;

struct Move {
    enum class Kind : std::uint8_t {
        Deliver,
        Drop,
        FireTimer,
        Write, // a client sends a command to the node
        Read,  // a client sends a GET to the node
        ChangeMembers,
        EndWrite, // of a slow disk
        Crash,    // the node is killed and restarts at once
        Kill,
        Restart,
        Retry, // a client that has no answer yet sends its request again, to the node
    };

    Kind kind = Kind::FireTimer;
    NodeId node = 0; // for Deliver and Drop: the receiver
    // Deliver, Drop: messages between nodes are numbered from 0, first those in flight at the start, then the others as
    // they are sent. A message that is delivered more than once is duplicated by the network.
    std::uint32_t message = 0;
    std::optional<raft::Command> command = {};         // Write; nullopt: a SET with a new number
    raft::NodeSet members = {};                        // ChangeMembers
    sim::StorageFault fault = sim::StorageFault::None; // Crash, Restart

    friend bool operator==(const Move&, const Move&) = default;
};

// Returns whether a message travels between nodes and is going to arrive, and thus has a number.
bool is_deliverable(const sim::InFlight& in_flight);

// Applies moves to a world in manual mode, and records the inputs that do so. A regular value type.
class MovePlayer {
  public:
    explicit MovePlayer(sim::World start);

    const sim::World& world() const { return world_; }
    // The inputs of one move have the same time and form one group.
    const std::vector<sim::TimedInput>& inputs() const { return inputs_; }

    // The number of messages that have a number so far.
    std::uint32_t message_count() const { return static_cast<std::uint32_t>(ids_.size()); }
    // Returns nullptr if the message is no longer in flight.
    const sim::InFlight* find_message(std::uint32_t number) const;

    bool is_possible(const Move& move) const;

    // Returns false, and changes nothing, if the move is not possible. With `keeps_message`, a copy of the delivered
    // message stays in flight under the same number.
    bool play(const Move& move, sim::Listener listener = {}, bool keeps_message = false);

    // Lets time pass, so that the next move has a later time than the last.
    void wait(sim::Time duration, sim::Listener listener = {});

    // Applies any other input.
    void apply(const sim::Input& input, sim::Listener listener = {});

  private:
    sim::Input first_input_of(const Move& move) const;
    void finish_move(sim::MessageId first_new, sim::Listener listener);

    sim::World world_;
    std::vector<sim::TimedInput> inputs_;
    std::vector<sim::MessageId> ids_; // by number
    std::int64_t next_value_ = 1;
};

// Switches to manual mode, so that nothing happens by itself or by chance any more, and resumes paused nodes. Unless
// `keeps_network`, it also heals all links.
void take_control(MovePlayer& player, bool keeps_network, sim::Listener listener = {});

// Returns whether a later move delivers the message of move `i` again.
bool is_delivered_again(std::span<const Move> moves, std::size_t i);

} // namespace explore::inline abi
