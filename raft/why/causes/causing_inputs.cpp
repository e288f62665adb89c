#include "raft/why/causes/causing_inputs.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <optional>
#include <utility>
#include <variant>

#include "raft/core/reflection.h"
#include "raft/sim/input_group.h"
#include "raft/why/causes/outages.h"
#include "raft/why/variation.h"

namespace why::inline abi {
namespace {

// The maximum number of input groups that a search tests, newest first.
constexpr std::size_t kMaxGroups = 8;
// A lasting fault that began longer ago than this is only tested by repairing it, not by omitting it.
constexpr sim::Time kMaxReplayTime = 10 * sim::kSecond;
// A replay checks after this many events whether its result is decided.
constexpr std::uint64_t kEventsPerCheck = 32;

// The inputs of one user action, as a range of the branch's inputs.
struct InputGroup {
    std::size_t first = 0;
    std::size_t size = 0;
};

// Replays the branch with some input groups omitted, and looks for the event of a search.
class Replayer {
  public:
    Replayer(const Past& past, const InputSearch& search)
        : past_(past),
          search_(search),
          inputs_(past.run().inputs(past.branch()).until(search.at)),
          omitted_(inputs_.size()) {}

    const sim::InputSequence& inputs() const { return inputs_; }

    // Returns the newest groups in [from, until) whose inputs may all have caused the event, newest first.
    std::vector<InputGroup> candidates(sim::Time from, sim::Time until, std::size_t max_count = kMaxGroups) const {
        std::vector<InputGroup> groups;
        if (!past_.capabilities().can_simulate()) return groups;
        sim::for_each_input_group(inputs_, 0, [&](std::size_t first, std::size_t size) {
            if (inputs_[first].at < from || inputs_[first].at >= until) return;
            for (std::size_t i = first; i < first + size; ++i) {
                // The timing is set together with the time between snapshots.
                const bool is_companion = i > first && std::holds_alternative<sim::SetSnapshotEvery>(inputs_[i].input);
                if (!is_companion && !search_.may_be_cause(inputs_[i].input)) return;
            }
            groups.push_back({first, size});
        });
        std::ranges::reverse(groups);
        if (groups.size() > max_count) groups.resize(max_count);
        return groups;
    }

    // Returns the number of the event at which the group took effect, or 0 if it changed nothing. If the user fired a
    // timer, that is the timer's event.
    std::uint64_t event_of(const InputGroup& group) const {
        const history::Mark* mark = find_input_mark(past_.history(), inputs_[group.first]);
        if (mark == nullptr || !past_.contains(mark->number)) return 0;
        const PastEvent next = past_.find(mark->number + 1);
        return next.kind == PastEvent::Kind::Timer && next.cause == mark->number ? next.number : mark->number;
    }

    void set_omitted(const InputGroup& group, bool omitted) {
        std::fill_n(omitted_.begin() + static_cast<std::ptrdiff_t>(group.first), group.size, omitted);
    }

    std::vector<sim::TimedInput> remaining() const {
        return without_inputs(inputs_, omitted_, past_.run().config().timing);
    }

    // Returns whether the event happens with these inputs, which differ from the branch's from `diverges_at` on.
    bool happens_with(const std::vector<sim::TimedInput>& inputs, sim::Time diverges_at) const {
        const sim::Time tolerance = past_.election_timeouts_at(search_.at).max;
        const sim::Time from = std::max(search_.not_before, search_.at - tolerance);
        const sim::Time watch_from = search_.preempts ? search_.not_before : from;
        const sim::InputSequence sequence(inputs);
        sim::Cursor cursor = cursor_before(past_.run(), past_.branch(), std::min(diverges_at, watch_from));
        if (watch_from > cursor.now()) cursor.play(sequence, watch_from);
        bool found = false;
        bool preempted = false;
        const auto observe = [&](const sim::World&, const sim::TraceEvent& event) {
            preempted = preempted || (search_.preempts && search_.preempts(event));
            found = found || (!preempted && event.at > from && search_.matches(event));
        };
        for (bool at_end = false; !at_end && !found && !preempted;)
            at_end = cursor.play_some(sequence, search_.at + tolerance, kEventsPerCheck, sim::Listener(observe));
        return found;
    }

    // Returns whether the event happens if `extra` is applied at `at`, after all other inputs of that time.
    bool happens_with_extra(std::vector<sim::TimedInput> inputs, sim::Time at,
                            const std::vector<sim::Input>& extra) const {
        auto position = std::ranges::upper_bound(inputs, at, {}, &sim::TimedInput::at);
        for (const sim::Input& input : extra)
            position = std::next(inputs.insert(position, {at, input}));
        return happens_with(inputs, at);
    }

    // Returns whether the event happens at exactly the same time without the omitted groups.
    bool happens_unchanged(sim::Time diverges_at) const {
        const std::vector<sim::TimedInput> inputs = remaining();
        bool found = false;
        const auto observe = [&](const sim::World&, const sim::TraceEvent& event) {
            found = found || (event.at == search_.at && search_.matches(event));
        };
        cursor_before(past_.run(), past_.branch(), diverges_at)
            .play(sim::InputSequence(inputs), search_.at, sim::Listener(observe));
        return found;
    }

  private:
    const Past& past_;
    const InputSearch& search_;
    sim::InputSequence inputs_;
    std::vector<bool> omitted_; // indexed like inputs_
};

// Returns an input that, applied at `at`, undoes the lasting effect of this one on messages and timers, or nullopt if
// it has no such effect.
std::optional<sim::Input> undoing_input(const Past& past, const sim::TimedInput& timed_input, sim::Time at,
                                        const sim::Timing& initial_timing) {
    using Undoing = std::optional<sim::Input>;
    const raft::Overloaded undo{
        [](const sim::Loss& loss) -> Undoing {
            return sim::Loss{0, loss.from, loss.to, loss.both};
        },
        [](const sim::Duplicate&) -> Undoing { return std::nullopt; }, // Raft does not notice it
        [&](const sim::Latency& latency) -> Undoing {
            return sim::Latency{initial_timing.latency, latency.from, latency.to, latency.both};
        },
        [](const sim::SetClock& clock) -> Undoing {
            return sim::SetClock{clock.node, 100};
        },
        [](const sim::SetOwnTimeout& own) -> Undoing {
            return sim::SetOwnTimeout{own.node, std::nullopt};
        },
        [](const sim::SetOwnDiskTime& own) -> Undoing {
            return sim::SetOwnDiskTime{own.node, std::nullopt};
        },
        [&](const sim::SetTiming& set) -> Undoing {
            // Only the fields that the input changed return to their initial values.
            const sim::Timing& before = timed_input.at == 0 ? initial_timing : past.timing_at(timed_input.at - 1);
            const sim::Timing changed_timing = with_change(initial_timing, before, set.timing);
            return sim::SetTiming{with_change(past.timing_at(at), changed_timing, initial_timing)};
        },
        []<class Other>(const Other&) -> Undoing {
            using enum sim::ActsOn;
            static_assert(
                sim::kActsOn<Other> != Timing && sim::kActsOn<Other> != Network && sim::kActsOn<Other> != Clock,
                "the effect of this input lasts, so say what undoes it");
            return std::nullopt;
        }};
    return std::visit(undo, timed_input.input);
}

// Returns the faults after the inputs up to and including a time, with "the leader" resolved as it was in the run.
FaultReplay faults_until(const Past& past, const sim::InputSequence& inputs, sim::Time until) {
    std::vector<sim::Input> resolved;
    for (std::size_t i = 0, count = inputs.count_until(until); i < count; ++i) {
        const sim::ActsOn target = sim::traits_of(inputs[i].input).acts_on;
        const bool counts = target == sim::ActsOn::Process || target == sim::ActsOn::Links;
        resolved.push_back(counts ? resolved_input(past.history(), inputs[i]) : inputs[i].input);
    }
    return {sim::make_world(past.run().config()), std::move(resolved)};
}

} // namespace

void add_recent_inputs(const Past& past, const InputSearch& search, EventNumbers& causes) {
    Replayer replayer(past, search);
    for (const InputGroup& group : replayer.candidates(std::max(search.since, past.earliest()), sim::kNever)) {
        replayer.set_omitted(group, true);
        if (replayer.happens_with(replayer.remaining(), replayer.inputs()[group.first].at)) continue;
        replayer.set_omitted(group, false);
        if (const std::uint64_t number = replayer.event_of(group); number != 0) causes.push_back(number);
    }
}

void add_lasting_settings(const Past& past, const InputSearch& search, EventNumbers& causes) {
    Replayer replayer(past, search);
    for (const InputGroup& group : replayer.candidates(search.since, sim::kNever))
        replayer.set_omitted(group, std::ranges::count(causes, replayer.event_of(group)) == 0);
    const sim::Time before = search.since - 1; // what happens at `since` may set a timer
    std::vector<std::vector<sim::Input>> tried;
    for (const InputGroup& group : replayer.candidates(past.earliest(), search.since)) {
        std::vector<sim::Input> undoing;
        for (std::size_t i = group.first; i < group.first + group.size; ++i) {
            const auto input = undoing_input(past, replayer.inputs()[i], before, past.run().config().timing);
            if (input) undoing.push_back(*input);
        }
        if (undoing.empty() || std::ranges::count(tried, undoing) != 0) continue;
        tried.push_back(undoing);
        if (replayer.happens_with_extra(replayer.remaining(), before, undoing)) continue;
        if (const std::uint64_t number = replayer.event_of(group); number != 0) causes.push_back(number);
    }
}

void add_lasting_faults(const Past& past, const InputSearch& search, sim::Time moment, EventNumbers& causes) {
    Replayer replayer(past, search);
    const sim::InputSequence& inputs = replayer.inputs();
    const std::vector<InputGroup> earlier = replayer.candidates(past.earliest(), search.since, inputs.size());
    if (earlier.empty() || moment == 0) return;
    const sim::Time before = moment - 1; // what happens at `moment` may set a timer
    const FaultState actual = faults_of(past.replay(before).world());
    FaultReplay faults = faults_until(past, inputs, before);
    const auto set_omitted = [&](const InputGroup& group, bool omitted) {
        replayer.set_omitted(group, omitted);
        faults.set_omitted(group.first, group.size, omitted);
    };
    // These repairs lead to the same faults as omitting the groups does.
    const auto repairs = [&] { return repairs_between(actual, faults.result(), past.run().config().options.nodes); };
    for (const InputGroup& group : replayer.candidates(search.since, moment, inputs.size()))
        set_omitted(group, std::ranges::count(causes, replayer.event_of(group)) == 0);
    std::vector<sim::Input> harmless_repairs = repairs(); // the event still happens with these
    std::size_t tried = 0;
    for (const InputGroup& group : earlier) {
        set_omitted(group, true);
        std::vector<sim::Input> new_repairs = repairs();
        // The fault had ended by then, or another fault has the same effect.
        if (new_repairs == harmless_repairs) continue;
        // Repairing the fault at that time may be too late, so also test omitting it entirely.
        const sim::Time at = inputs[group.first].at;
        const bool is_recent = search.at - at <= kMaxReplayTime;
        // The repair is tested last because it can be slow: a restarted node applies its whole log again.
        if ((!is_recent || replayer.happens_with(replayer.remaining(), at)) &&
            replayer.happens_with_extra(inputs.to_vector(), before, new_repairs)) {
            harmless_repairs = std::move(new_repairs);
        } else {
            const std::uint64_t number = is_recent && replayer.happens_unchanged(at) ? 0 : replayer.event_of(group);
            set_omitted(group, false);
            if (number != 0) causes.push_back(number);
        }
        if (++tried == kMaxGroups) break;
    }
}

} // namespace why::inline abi
