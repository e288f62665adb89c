#include "raft/check/shrink.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

#include "raft/sim/input_fields.h"

namespace check::inline abi {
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

Schedule with_all_rules(Schedule schedule) {
    schedule.config.options.disabled_rules = {};
    return schedule;
}

std::optional<Finding> failure_of(const Schedule& schedule) {
    return find_failure(schedule, play(schedule));
}

bool fails_with_all_rules_too(const Schedule& schedule) {
    return !schedule.config.options.disabled_rules.empty() && failure_of(with_all_rules(schedule));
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
    void operator()(std::string_view, const sim::MessageSelector& message) const {
        if (const auto* link = std::get_if<sim::OldestOnLink>(&message)) {
            (*this)({}, link->from);
            (*this)({}, link->to);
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
        : best_{schedule, finding, 0}, max_trials_(max_trials), keeps_calm_(is_liveness_finding(finding)) {}

    ShrinkResult run() {
        std::size_t before = 0;
        do {
            before = weight();
            cut_end();
            remove_inputs();
            remove_nodes();
            simplify_config();
            simplify_inputs();
            remove_idle_inputs(keeps_calm_ ? best_.schedule.calm_from : sim::kNever);
        } while (weight() < before && may_try());
        cut_end();
        if (keeps_calm_) remove_idle_inputs(best_.schedule.until);
        return best_;
    }

  private:
    // The liveness requirements apply only after the calm phase has ended all faults, so its inputs must stay.
    // Even one without effect stays until the end, because it may have an effect once other inputs are removed.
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
        const auto found = failure_of(candidate);
        if (!found || found->failure_id != best_.finding.failure_id || found->detail != best_.finding.detail)
            return false;
        if (fails_with_all_rules_too(candidate)) return false;
        best_.schedule = std::move(candidate);
        best_.finding = *found;
        return true;
    }

    // Cuts off the schedule after the finding.
    void cut_end() {
        if (keeps_calm_) return;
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

    // Removes the inputs before `end` that change nothing, with or without the disabled rules, such as Heal without a
    // cut link.
    void remove_idle_inputs(Time end) {
        Schedule candidate = best_.schedule;
        sim::StepChecks no_checks{.enabled = false};
        const sim::Listener unchecked = sim::Listener().with(&no_checks);
        std::array worlds{sim::make_world(candidate.config), sim::make_world(with_all_rules(candidate).config)};
        std::erase_if(candidate.inputs, [&](const TimedInput& input) {
            bool idle = input.at < end;
            for (sim::World& world : worlds) {
                sim::advance(world, input.at, unchecked);
                idle = idle && !sim::has_effect(world, input.input);
                sim::apply(world, input.input, unchecked);
            }
            return idle;
        });
        if (candidate.inputs.size() < best_.schedule.inputs.size()) keep_if_failing(std::move(candidate));
    }

    void remove_nodes() {
        if (!best_.schedule.config.disks.empty()) return;
        for (int nodes = 1; nodes < best_.schedule.config.options.nodes && may_try(); ++nodes) {
            const raft::NodeSet remaining = raft::NodeSet::first(nodes);
            Schedule candidate = best_.schedule;
            raft::Options& options = candidate.config.options;
            options.nodes = static_cast<std::uint8_t>(nodes);
            options.initial_members = options.initial_members.intersection_with(remaining);
            candidate.down = candidate.down.intersection_with(remaining);
            if (keeps_calm_ && nodes - candidate.down.size() < raft::majority_of(nodes)) continue;
            for (TimedInput& input : candidate.inputs) {
                auto* change = std::get_if<sim::ChangeMembers>(&input.input);
                if (change != nullptr && !change->members.intersection_with(remaining).empty())
                    change->members = change->members.intersection_with(remaining);
            }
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
        for (const raft::RuleInfo& extension : raft::kExtensions) {
            change([&](Schedule& schedule) {
                raft::RuleSet& extensions = schedule.config.options.extensions;
                extensions.erase(extension.rule);
                if (extensions.contains(raft::Rule::ReadByLease)) extensions.insert(raft::Rule::DisregardCandidates);
            });
        }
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

ScheduleSearch search_schedules(std::uint64_t first_seed, std::uint64_t count, raft::RuleSet disabled_rules,
                                const std::function<void(std::uint64_t)>& on_progress) {
    const bool lacks_guard = std::ranges::any_of(raft::kSwitchableRules, [&](const raft::RuleInfo& rule) {
        return rule.kind == raft::RuleKind::Guard && disabled_rules.contains(rule.rule);
    });
    ScheduleSearch result;
    for (std::uint64_t i = 0; i < count; ++i) {
        if (on_progress) on_progress(i);
        Schedule schedule = random_schedule(first_seed + i, disabled_rules);
        const Trial trial = play(schedule);
        result.events += trial.end.events;
        const std::optional<Finding> finding = find_failure(schedule, trial);
        if (!finding) continue;
        const bool ends_search = !lacks_guard || !is_liveness_finding(*finding);
        if (ends_search || !result.failure) result.failure = {first_seed + i, std::move(schedule), *finding};
        if (ends_search) break;
    }
    return result;
}

std::optional<ShrinkResult> shrink(const Schedule& schedule, int max_trials) {
    const Schedule start = fails_with_all_rules_too(schedule) ? with_all_rules(schedule) : schedule;
    const auto finding = failure_of(start);
    if (!finding) return std::nullopt;
    return Shrinker(start, *finding, max_trials).run();
}

} // namespace check::inline abi
