// The names of inputs and their fields, as used in scenarios and everywhere else.
#pragma once

#include <cstdint>
#include <string_view>
#include <type_traits>
#include <variant>

#include "raft/core/reflection.h"
#include "raft/sim/input.h"

namespace sim::inline abi {

// The addressee of a request: a node, or the leader if empty.
template <class MaybeNode>
struct NodeOrLeader {
    MaybeNode& node;
};
template <class MaybeNode>
NodeOrLeader(MaybeNode&) -> NodeOrLeader<MaybeNode>;

// An integer with an explicit valid range.
template <class Integer>
struct Bounded {
    Integer& number;
    std::int64_t min;
    std::int64_t max;
    bool is_optional = false; // files leave out the value `min`
};
template <class Integer>
Bounded(Integer&, std::int64_t, std::int64_t) -> Bounded<Integer>;
template <class Integer>
Bounded(Integer&, std::int64_t, std::int64_t, bool) -> Bounded<Integer>;

// An optional duration, or range of durations, of at least `min`. A file writes nullopt as "cluster".
template <class MaybeDuration>
struct DurationOrCluster {
    MaybeDuration& duration;
    Time min;
};
template <class MaybeDuration>
DurationOrCluster(MaybeDuration&, Time) -> DurationOrCluster<MaybeDuration>;

// Each kind of input has a specialization with its name in files (kName) and its fields (each_field).
template <class>
struct InputSchema;

struct NodeFields {
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [node] = input;
        visit("node", node);
    }
};

struct LinkFields {
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [from, to, both] = input;
        visit("from", from);
        visit("to", to);
        visit("both", both);
    }
};

struct MessageFields {
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [message] = input;
        visit("message", message);
    }
};

template <>
struct InputSchema<Kill> : NodeFields {
    static constexpr std::string_view kName = "kill";
};
template <>
struct InputSchema<Restart> {
    static constexpr std::string_view kName = "restart";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [node, fault, count] = input;
        visit("node", node);
        visit("fault", fault);
        visit("count", Bounded{count, 1, kMaxLostEntries, /*is_optional=*/true});
    }
};
template <>
struct InputSchema<Pause> : NodeFields {
    static constexpr std::string_view kName = "pause";
};
template <>
struct InputSchema<Resume> : NodeFields {
    static constexpr std::string_view kName = "resume";
};
template <>
struct InputSchema<FireTimer> : NodeFields {
    static constexpr std::string_view kName = "timeout";
};
template <>
struct InputSchema<EndWrite> : NodeFields {
    static constexpr std::string_view kName = "written";
};
template <>
struct InputSchema<TakeSnapshot> : NodeFields {
    static constexpr std::string_view kName = "snapshot";
};
template <>
struct InputSchema<Isolate> : NodeFields {
    static constexpr std::string_view kName = "isolate";
};
template <>
struct InputSchema<Cut> : LinkFields {
    static constexpr std::string_view kName = "cut";
};
template <>
struct InputSchema<RestoreLink> : LinkFields {
    static constexpr std::string_view kName = "mend";
};
template <>
struct InputSchema<Deliver> : MessageFields {
    static constexpr std::string_view kName = "deliver";
};
template <>
struct InputSchema<Drop> : MessageFields {
    static constexpr std::string_view kName = "drop";
};

template <>
struct InputSchema<Copy> : MessageFields {
    static constexpr std::string_view kName = "copy";
};

template <>
struct InputSchema<Delay> {
    static constexpr std::string_view kName = "delay";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [message, by] = input;
        visit("message", message);
        visit("ms", by);
    }
};

template <>
struct InputSchema<Partition> {
    static constexpr std::string_view kName = "partition";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [group] = input;
        visit("groups", group);
    }
};

template <>
struct InputSchema<Heal> {
    static constexpr std::string_view kName = "heal";
    static constexpr void each_field(auto&, auto&&) { static_assert(std::is_empty_v<Heal>); }
};

template <>
struct InputSchema<Request> {
    static constexpr std::string_view kName = "request";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [client, to, command, retries, waits] = input;
        visit("client", client);
        visit("to", NodeOrLeader{to});
        visit("op", command);
        visit("retries", retries);
        visit("waits", waits);
    }
};

template <>
struct InputSchema<Load> {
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
struct InputSchema<Retry> {
    static constexpr std::string_view kName = "retry";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [client] = input;
        visit("client", client);
    }
};

template <>
struct InputSchema<Loss> {
    static constexpr std::string_view kName = "loss";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [percent, from, to, both] = input;
        visit("percent", percent);
        visit("from", from);
        visit("to", to);
        visit("both", both);
    }
};

template <>
struct InputSchema<Latency> {
    static constexpr std::string_view kName = "latency";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [range, from, to, both] = input;
        visit("ms", DurationOrCluster{range, 0});
        visit("from", from);
        visit("to", to);
        visit("both", both);
    }
};

template <>
struct InputSchema<Duplicate> {
    static constexpr std::string_view kName = "duplicate";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [percent] = input;
        visit("percent", percent);
    }
};

template <>
struct InputSchema<ChangeMembers> {
    static constexpr std::string_view kName = "members";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [members, one_at_a_time] = input;
        visit("members", members);
        visit("one_at_a_time", one_at_a_time);
    }
};

template <>
struct InputSchema<TransferLeadership> {
    static constexpr std::string_view kName = "hand_over";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [to] = input;
        visit("to", to);
    }
};

template <>
struct InputSchema<SetClock> {
    static constexpr std::string_view kName = "clock";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [node, percent] = input;
        visit("node", node);
        visit("percent", Bounded{percent, kSlowestClock, kFastestClock});
    }
};

template <>
struct InputSchema<SetSnapshotEvery> {
    static constexpr std::string_view kName = "snapshot_every";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [count] = input;
        visit("count", Bounded{count, 0, kMaxSnapshotInterval});
    }
};

template <>
struct InputSchema<SetTimeMode> {
    static constexpr std::string_view kName = "pace";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [time_mode] = input;
        visit("pace", time_mode);
    }
};

// In a file, the fields of Timing appear directly next to "do".
template <>
struct InputSchema<SetTiming> {
    static constexpr std::string_view kName = "timing";
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [timing] = input;
        visit("timing", timing);
    }
};

// These two share the name of SetTiming. In a file, their keys tell the three apart.
template <>
struct InputSchema<SetOwnTimeout> {
    static constexpr std::string_view kName = InputSchema<SetTiming>::kName;
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [node, election] = input;
        visit("node", node);
        visit("election_ms", DurationOrCluster{election, kMillisecond});
    }
};

template <>
struct InputSchema<SetOwnDiskTime> {
    static constexpr std::string_view kName = InputSchema<SetTiming>::kName;
    static constexpr void each_field(auto& input, auto&& visit) {
        auto& [node, time] = input;
        visit("node", node);
        visit("disk_ms", DurationOrCluster{time, 0});
    }
};

// Calls `visit` with a null pointer to each input type until it returns true. Returns whether it did.
template <class Visit, class... Kinds>
bool any_input_kind(const std::variant<Kinds...>*, Visit visit) {
    return (visit(static_cast<const Kinds*>(nullptr)) || ...);
}
template <class Visit>
bool any_input_kind(Visit visit) {
    return any_input_kind(static_cast<const Input*>(nullptr), visit);
}

// Calls visit(name, field) for each field of an input.
template <class Kind>
constexpr void each_field(Kind& input, auto&& visit) {
    InputSchema<std::remove_const_t<Kind>>::each_field(input, visit);
}

} // namespace sim::inline abi
