#include "raft/check/trial.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>
#include <type_traits>
#include <utility>

#include "raft/sim/input_fields.h"

namespace check {
namespace {

// --- Playing and checking ---

// Limits with a margin: in 30,000 schedules the worst run had 13 elections, and 18 messages besides heartbeats.
constexpr int kMaxElectionsInCalm = 26;
constexpr std::uint64_t kMessagesPerRequest = 36;

class Collector {
  public:
    Collector(const Schedule& schedule, Trial& trial) : schedule_(schedule), trial_(trial), monitor_(trial.end) {}

    void observe(const sim::World& world, const sim::TraceEvent& event) {
        monitor_.observe(world, event);
        history_.observe(event);
        if (event.at < schedule_.calm_from) return;
        const bool is_stable = event.at >= schedule_.stable_from;
        if (const auto* acted = std::get_if<sim::NodeActed>(&event.payload)) {
            if (acted->event.kind == raft::NodeEventKind::StartsElection) {
                ++(is_stable ? trial_.elections_when_stable : trial_.elections_in_calm);
            }
        } else if (const auto* message = std::get_if<sim::MessageEvent>(&event.payload)) {
            if (is_stable && message->kind == sim::MessageEvent::Kind::Sent) ++trial_.messages_when_stable;
        }
    }

    void finish() {
        trial_.violations = monitor_.violations();
        trial_.operations = history_.operations();
    }

  private:
    const Schedule& schedule_;
    Trial& trial_;
    Monitor monitor_;
    ClientHistory history_;
};

std::vector<raft::ClientId> waiting_clients(const sim::World& world) {
    std::vector<raft::ClientId> waiting;
    for (const sim::Client& client : world.clients) {
        if (client.state == sim::Client::State::Waiting) waiting.push_back(client.id);
    }
    return waiting;
}

bool has_final_request(const Schedule& schedule) {
    return std::ranges::any_of(schedule.inputs, [](const sim::TimedInput& input) {
        const auto* request = std::get_if<sim::Request>(&input.input);
        return request != nullptr && request->client == kCalmClient;
    });
}

// True if all nodes have the same log, state and term, and all entries are committed everywhere.
bool nodes_agree(const sim::World& world) {
    const sim::Server& first = world.servers.front();
    return std::ranges::all_of(world.servers, [&](const sim::Server& server) {
        const raft::Node& node = server.node;
        return node.log == first.node.log && node.commit_index == node.log.last_index() &&
               node.machine == first.node.machine && node.current_term == first.node.current_term;
    });
}

std::uint64_t max_messages(const Schedule& schedule) {
    const sim::Time interval = sim::Timing{}.heartbeat; // the calm restores the default timing
    const auto heartbeats = static_cast<std::uint64_t>((schedule.until - schedule.stable_from) / interval) + 2;
    const auto peers = static_cast<std::uint64_t>(schedule.config.options.nodes - 1);
    return heartbeats * 2 * peers + kMessagesPerRequest;
}

} // namespace

Trial play(const Schedule& schedule, sim::Listener listener) {
    Trial trial;
    trial.end = sim::make_world(schedule.config);
    Collector collector(schedule, trial);
    const bool listens = listener.trace_level() != raft::TraceLevel::Off;
    const auto forward = [&](const sim::World& world, const sim::TraceEvent& event) {
        collector.observe(world, event);
        if (listens) listener(world, event);
    };
    const sim::Listener all(forward, listens ? listener.trace_level() : raft::TraceLevel::Events);
    bool is_stable = false;
    for (const sim::TimedInput& input : schedule.inputs) {
        sim::advance(trial.end, input.at, all);
        if (!is_stable && input.at >= schedule.stable_from) {
            is_stable = true;
            trial.waiting = waiting_clients(trial.end);
        }
        sim::apply(trial.end, input.input, all);
    }
    sim::advance(trial.end, schedule.until, all);
    collector.finish();
    return trial;
}

std::optional<Finding> find_failure(const Schedule& schedule, const Trial& trial) {
    if (!trial.violations.empty()) {
        const Violation& first = trial.violations.front();
        return Finding{id_of(first.property), first.at, first.event, first.node};
    }
    const auto at_end = [&](std::string_view failure_id) {
        return Finding{failure_id, trial.end.now, trial.end.events, raft::kNobody};
    };
    if (schedule.config.disks.empty() && !is_linearizable(trial.operations)) return at_end(kNotLinearizable);
    if (!has_final_request(schedule)) return std::nullopt; // a partial schedule, without liveness requirements

    const sim::Client* client = sim::find_client(trial.end, kCalmClient);
    if (client == nullptr || client->state != sim::Client::State::Done) return at_end(kLivenessFindings[0]);
    if (schedule.config.time_mode == sim::TimeMode::Manual) return std::nullopt;
    if (!trial.waiting.empty()) return at_end(kLivenessFindings[0]);
    if (trial.elections_when_stable > 0 || trial.elections_in_calm > kMaxElectionsInCalm) {
        return at_end(kLivenessFindings[1]);
    }
    if (trial.messages_when_stable > max_messages(schedule)) return at_end(kLivenessFindings[2]);
    if (!nodes_agree(trial.end)) return at_end(kLivenessFindings[3]);
    return std::nullopt;
}

// --- Shrinking ---

namespace {

using raft::NodeId;
using sim::kMillisecond;
using sim::Time;
using sim::TimedInput;

Time round_down(Time at, Time step) {
    return at / step * step;
}

Time round_up(Time at, Time step) {
    return (at + step - 1) / step * step;
}

bool is_liveness_finding(std::string_view failure_id) {
    return std::ranges::find(kLivenessFindings, failure_id) != kLivenessFindings.end();
}

// Keeps the highest node that the fields of an input refer to.
struct HighestNode {
    int& highest;

    void operator()(std::string_view, const auto& field) const {
        using Field = std::remove_cvref_t<decltype(field)>;
        if constexpr (std::is_same_v<Field, NodeId>) {
            if (field != sim::kTheLeader) highest = std::max(highest, int{field});
        } else if constexpr (std::is_same_v<Field, std::optional<NodeId>>) {
            if (field) (*this)({}, *field);
        } else if constexpr (requires { field.node; }) {
            (*this)({}, field.node);
        }
    }
    void operator()(std::string_view, raft::NodeSet set) const {
        for (NodeId node = 0; node < raft::kMaxNodes; ++node) {
            if (set.contains(node)) highest = std::max<int>(highest, node);
        }
    }
};

// The highest node that an input refers to; -1: none.
int highest_node(const sim::Input& input) {
    int highest = -1;
    std::visit([&](const auto& kind) { sim::each_field(kind, HighestNode{highest}); }, input);
    return highest;
}

class Shrinker {
  public:
    Shrinker(const Schedule& schedule, const Finding& finding, int max_trials)
        : best_{schedule, finding, 0}, max_trials_(max_trials), keeps_calm_(is_liveness_finding(finding.failure_id)) {}

    ShrinkResult run() {
        std::size_t before = 0;
        do {
            before = weight();
            cut_end();
            remove_inputs();
            remove_nodes();
            simplify_config();
            simplify_inputs();
            remove_idle_inputs();
        } while (weight() < before && may_try());
        cut_end();
        return best_;
    }

  private:
    // The liveness requirements apply only after the calm phase has ended all faults, so its inputs must stay.
    bool is_removable(const TimedInput& input) const { return !keeps_calm_ || input.at < best_.schedule.calm_from; }

    bool may_try() const { return best_.trials < max_trials_; }

    std::size_t weight() const {
        const Schedule& schedule = best_.schedule;
        return schedule.inputs.size() + schedule.config.options.nodes;
    }

    // Replaces the best schedule with the candidate if that has the same failure.
    bool keep_if_failing(Schedule candidate) {
        if (!may_try()) return false;
        ++best_.trials;
        const auto found = find_failure(candidate, play(candidate));
        if (!found || found->failure_id != best_.finding.failure_id) return false;
        best_.schedule = std::move(candidate);
        best_.finding = *found;
        return true;
    }

    // Cuts off the schedule after the finding.
    void cut_end() {
        Schedule candidate = best_.schedule;
        candidate.until = round_up(best_.finding.at, kMillisecond);
        std::erase_if(candidate.inputs, [&](const TimedInput& input) { return input.at > candidate.until; });
        if (candidate.inputs.size() < best_.schedule.inputs.size() || candidate.until < best_.schedule.until) {
            keep_if_failing(std::move(candidate));
        }
    }

    void remove_inputs() {
        std::size_t step = std::max<std::size_t>(1, best_.schedule.inputs.size() / 2);
        while (may_try()) {
            bool removed = false;
            for (std::size_t from = 0; from < best_.schedule.inputs.size() && may_try();) {
                if (remove(from, step)) {
                    removed = true;
                } else {
                    from += step;
                }
            }
            if (step == 1 && !removed) return;
            step = std::max<std::size_t>(1, step / 2);
        }
    }

    bool remove(std::size_t from, std::size_t count) {
        Schedule candidate = best_.schedule;
        const std::size_t to = std::min(from + count, candidate.inputs.size());
        const auto begin = candidate.inputs.begin();
        const auto first_removed =
            std::remove_if(begin + static_cast<std::ptrdiff_t>(from), begin + static_cast<std::ptrdiff_t>(to),
                           [&](const TimedInput& input) { return is_removable(input); });
        if (first_removed == begin + static_cast<std::ptrdiff_t>(to)) return false;
        candidate.inputs.erase(first_removed, begin + static_cast<std::ptrdiff_t>(to));
        return keep_if_failing(std::move(candidate));
    }

    // Removes inputs that change nothing when they take effect, such as Heal without a cut link.
    void remove_idle_inputs() {
        Schedule candidate = best_.schedule;
        sim::World world = sim::make_world(candidate.config);
        std::erase_if(candidate.inputs, [&](const TimedInput& input) {
            sim::advance(world, input.at);
            const bool idle = !sim::has_effect(world, input.input);
            if (!idle) sim::apply(world, input.input);
            return idle;
        });
        if (candidate.inputs.size() < best_.schedule.inputs.size()) keep_if_failing(std::move(candidate));
    }

    void remove_nodes() {
        for (int nodes = 1; nodes < best_.schedule.config.options.nodes && may_try(); ++nodes) {
            if (!best_.schedule.config.disks.empty()) return;
            Schedule candidate = best_.schedule;
            raft::Options& options = candidate.config.options;
            options.nodes = static_cast<std::uint8_t>(nodes);
            options.initial_members = options.initial_members.intersection_with(raft::NodeSet::first(nodes));
            std::erase_if(candidate.inputs,
                          [&](const TimedInput& input) { return highest_node(input.input) >= nodes; });
            if (keep_if_failing(std::move(candidate))) return;
        }
    }

    void simplify_config() {
        const sim::Config defaults;
        change([&](Schedule& schedule) { schedule.config.timing = defaults.timing; });
        change_timings([&](sim::Timing& timing) { timing.disk = defaults.timing.disk; });
        change_timings([&](sim::Timing& timing) { timing.max_entries = defaults.timing.max_entries; });
        change_timings([&](sim::Timing& timing) { timing.back_up = defaults.timing.back_up; });
        change([&](Schedule& schedule) { schedule.config.options.replicate = defaults.options.replicate; });
        change([&](Schedule& schedule) { schedule.config.options.snapshot_every = defaults.options.snapshot_every; });
        change([&](Schedule& schedule) { schedule.config.options.snapshot_parts = defaults.options.snapshot_parts; });
        change([&](Schedule& schedule) { schedule.config.options.initial_members = defaults.options.initial_members; });
        for (std::uint64_t seed = 1; seed <= 9 && best_.schedule.config.seed > 9; ++seed)
            change([&](Schedule& schedule) { schedule.config.seed = seed; });
    }

    void simplify_inputs() {
        for (const Time step : {100 * kMillisecond, 10 * kMillisecond, kMillisecond}) {
            change([&](Schedule& schedule) {
                for (TimedInput& input : schedule.inputs) {
                    if (is_removable(input)) input.at = round_down(input.at, step);
                }
            });
        }
        for (std::size_t index = 0; index < best_.schedule.inputs.size() && may_try(); ++index) {
            if (!std::holds_alternative<sim::Request>(best_.schedule.inputs[index].input)) continue;
            if (!is_removable(best_.schedule.inputs[index])) continue;
            const auto request = [index](Schedule& schedule) -> sim::Request& {
                return std::get<sim::Request>(schedule.inputs[index].input);
            };
            change([&](Schedule& schedule) {
                request(schedule).command = {raft::Op::Set, static_cast<int>(index) + 1};
            });
            change([&](Schedule& schedule) { request(schedule).to.reset(); });
        }
    }

    // Changes the initial timing and that of all SetTiming inputs.
    template <class Change>
    void change_timings(Change change_one) {
        change([&](Schedule& schedule) {
            change_one(schedule.config.timing);
            for (TimedInput& input : schedule.inputs) {
                if (auto* set = std::get_if<sim::SetTiming>(&input.input)) change_one(set->timing);
            }
        });
    }

    template <class Change>
    void change(Change change) {
        Schedule candidate = best_.schedule;
        change(candidate);
        if (candidate.config == best_.schedule.config && candidate.inputs == best_.schedule.inputs) return;
        keep_if_failing(std::move(candidate));
    }

    ShrinkResult best_;
    const int max_trials_;
    const bool keeps_calm_;
};

} // namespace

std::optional<ShrinkResult> shrink(const Schedule& schedule, int max_trials) {
    const auto finding = find_failure(schedule, play(schedule));
    if (!finding) return std::nullopt;
    return Shrinker(schedule, *finding, max_trials).run();
}

} // namespace check
