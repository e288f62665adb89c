// What inputs and their fields are called, in scenarios and everywhere else.
#pragma once

#include <cstdint>
#include <string_view>
#include <type_traits>
#include <variant>

#include "raft/core/fields.h"
#include "raft/sim/input.h"

namespace sim {

// The addressee of a request: a node, or the leader if it names none.
template <class MaybeNode>
struct NodeOrLeader {
    MaybeNode& node;
};
template <class MaybeNode>
NodeOrLeader(MaybeNode&) -> NodeOrLeader<MaybeNode>;

// An integer whose type does not tell its range.
template <class Integer>
struct Bounded {
    Integer& number;
    std::int64_t least;
    std::int64_t most;
};
template <class Integer>
Bounded(Integer&, std::int64_t, std::int64_t) -> Bounded<Integer>;

template <class>
struct InputForm;

struct OfOneNode {
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [node] = input;
        visit("node", node);
    }
};

struct OfLinks {
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [from, to, both] = input;
        visit("from", from);
        visit("to", to);
        visit("both", both);
    }
};

struct OfOneMessage {
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [message] = input;
        visit("message", message);
    }
};

template <>
struct InputForm<Kill> : OfOneNode {
    static constexpr std::string_view kName = "kill";
};
template <>
struct InputForm<Restart> : OfOneNode {
    static constexpr std::string_view kName = "restart";
};
template <>
struct InputForm<Pause> : OfOneNode {
    static constexpr std::string_view kName = "pause";
};
template <>
struct InputForm<Resume> : OfOneNode {
    static constexpr std::string_view kName = "resume";
};
template <>
struct InputForm<FireTimer> : OfOneNode {
    static constexpr std::string_view kName = "timeout";
};
template <>
struct InputForm<EndWrite> : OfOneNode {
    static constexpr std::string_view kName = "written";
};
template <>
struct InputForm<TakeSnapshot> : OfOneNode {
    static constexpr std::string_view kName = "snapshot";
};
template <>
struct InputForm<Isolate> : OfOneNode {
    static constexpr std::string_view kName = "isolate";
};
template <>
struct InputForm<Cut> : OfLinks {
    static constexpr std::string_view kName = "cut";
};
template <>
struct InputForm<Mend> : OfLinks {
    static constexpr std::string_view kName = "mend";
};
template <>
struct InputForm<Deliver> : OfOneMessage {
    static constexpr std::string_view kName = "deliver";
};
template <>
struct InputForm<Drop> : OfOneMessage {
    static constexpr std::string_view kName = "drop";
};

template <>
struct InputForm<Copy> : OfOneMessage {
    static constexpr std::string_view kName = "copy";
};

template <>
struct InputForm<Delay> {
    static constexpr std::string_view kName = "delay";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [message, by] = input;
        visit("message", message);
        visit("ms", by);
    }
};

template <>
struct InputForm<Partition> {
    static constexpr std::string_view kName = "partition";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [group] = input;
        visit("groups", group);
    }
};

template <>
struct InputForm<Heal> {
    static constexpr std::string_view kName = "heal";
    static constexpr void each_field(auto&, auto&&) { static_assert(std::is_empty_v<Heal>); }
};

template <>
struct InputForm<Request> {
    static constexpr std::string_view kName = "request";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [client, to, command] = input;
        visit("client", client);
        visit("to", NodeOrLeader{to});
        visit("op", command);
    }
};

template <>
struct InputForm<Load> {
    static constexpr std::string_view kName = "load";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [client, per_second, to, command] = input;
        visit("client", client);
        visit("per_second", per_second);
        if (per_second == 0) return;
        visit("to", NodeOrLeader{to});
        visit("op", command);
    }
};

template <>
struct InputForm<Retry> {
    static constexpr std::string_view kName = "retry";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [client] = input;
        visit("client", client);
    }
};

template <>
struct InputForm<Loss> {
    static constexpr std::string_view kName = "loss";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [percent, from, to] = input;
        visit("percent", percent);
        visit("from", from);
        visit("to", to);
    }
};

template <>
struct InputForm<Latency> {
    static constexpr std::string_view kName = "latency";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [range, from, to] = input;
        visit("ms", range);
        visit("from", from);
        visit("to", to);
    }
};

template <>
struct InputForm<Duplicate> {
    static constexpr std::string_view kName = "duplicate";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [percent] = input;
        visit("percent", percent);
    }
};

template <>
struct InputForm<ChangeMembers> {
    static constexpr std::string_view kName = "members";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [members, one_at_a_time] = input;
        visit("members", members);
        visit("one_at_a_time", one_at_a_time);
    }
};

template <>
struct InputForm<HandOver> {
    static constexpr std::string_view kName = "hand_over";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [to] = input;
        visit("to", to);
    }
};

template <>
struct InputForm<SetClock> {
    static constexpr std::string_view kName = "clock";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [node, percent] = input;
        visit("node", node);
        visit("percent", Bounded{percent, kSlowestClock, kFastestClock});
    }
};

template <>
struct InputForm<SetSnapshotEvery> {
    static constexpr std::string_view kName = "snapshot_every";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [count] = input;
        visit("count", Bounded{count, 0, kMostBetweenSnapshots});
    }
};

template <>
struct InputForm<SetPace> {
    static constexpr std::string_view kName = "pace";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [pace] = input;
        visit("pace", pace);
    }
};

// Its field has fields of its own, which stand beside "do".
template <>
struct InputForm<SetTiming> {
    static constexpr std::string_view kName = "timing";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [timing] = input;
        visit("timing", timing);
    }
};

// Calls `act` with a null pointer to each kind of input, until it returns true. Says whether it did.
template <class Act, class... Kinds>
bool any_input_kind(const std::variant<Kinds...>*, Act act) {
    return (act(static_cast<const Kinds*>(nullptr)) || ...);
}
template <class Act>
bool any_input_kind(Act act) {
    return any_input_kind(static_cast<const Input*>(nullptr), act);
}

// Calls visit(name, field) for each field of an input.
template <class Kind>
constexpr void each_field(Kind& input, auto&& visit) {
    InputForm<std::remove_const_t<Kind>>::each_field(input, visit);
}

} // namespace sim
