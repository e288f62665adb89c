#include "raft/why/causes/causing_inputs.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "raft/history/replay.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/input_group.h"
#include "raft/why/causes/fault_state.h"
#include "raft/why/variation.h"

namespace why {
namespace {

// The maximum number of input groups to test, newest first.
constexpr std::size_t kMaxGroups = 8;

struct GroupRange {
    std::size_t first;
    std::size_t size;
};

void erase(std::vector<sim::TimedInput>& inputs, const GroupRange& group, const sim::Timing& start) {
    std::vector<bool> omitted(inputs.size());
    std::fill_n(omitted.begin() + static_cast<std::ptrdiff_t>(group.first), group.size, true);
    inputs = without_inputs(sim::InputSequence(inputs), omitted, start);
}

// Returns the newest input groups in [from, until) whose inputs may all have caused the event, newest first.
std::vector<GroupRange> candidate_groups(const sim::InputSequence& sequence, const InputSearch& search, sim::Time from,
                                         sim::Time until, std::size_t max_count = kMaxGroups) {
    std::vector<GroupRange> groups;
    sim::for_each_input_group(sequence, 0, [&](std::size_t first, std::size_t size) {
        if (sequence[first].at < from || sequence[first].at >= until) return;
        for (std::size_t i = first; i < first + size; ++i) {
            // The timing is set together with the time between snapshots.
            const bool is_companion = i > first && std::holds_alternative<sim::SetSnapshotEvery>(sequence[i].input);
            if (!is_companion && !search.may_be_cause(sequence[i].input)) return;
        }
        groups.push_back({first, size});
    });
    std::ranges::reverse(groups);
    if (groups.size() > max_count) groups.resize(max_count);
    return groups;
}

// Returns whether the event also happens with these inputs, which differ from those of the run from `diverges_at` on.
bool happens_with(const history::Run& run, const InputSearch& search, const std::vector<sim::TimedInput>& inputs,
                  sim::Time diverges_at) {
    const sim::Time tolerance =
        run.history(search.position.branch).outline().timing_at(search.position.at).election.max;
    const sim::Time from = std::max(search.not_before, search.position.at - tolerance);
    const sim::Time watch_from = search.preempts ? std::min(search.not_before, from) : from;
    const sim::InputSequence sequence(inputs);
    sim::Cursor cursor = cursor_before(run, search.position.branch, std::min(diverges_at, watch_from));
    if (watch_from > cursor.now()) cursor.play(sequence, watch_from);
    bool found = false;
    bool preempted = false;
    const auto observe = [&](const sim::World&, const sim::TraceEvent& event) {
        preempted = preempted || (search.preempts && search.preempts(event));
        found = found || (!preempted && event.at > from && search.matches(event));
    };
    cursor.play(sequence, search.position.at + tolerance, sim::Listener(observe));
    return found;
}

// Returns an input that, applied at `at`, undoes the lasting effect of this one on messages and timers, or nullopt if
// it has no such effect.
std::optional<sim::Input> undoing_input(const Past& past, const sim::TimedInput& timed_input, sim::Time at,
                                        const sim::Timing& initial_timing) {
    const sim::Input& input = timed_input.input;
    if (const auto* loss = std::get_if<sim::Loss>(&input)) return sim::Loss{0, loss->from, loss->to};
    if (const auto* latency = std::get_if<sim::Latency>(&input))
        return sim::Latency{initial_timing.latency, latency->from, latency->to};
    if (const auto* clock = std::get_if<sim::SetClock>(&input)) return sim::SetClock{clock->node, 100};
    const auto* set = std::get_if<sim::SetTiming>(&input);
    if (set == nullptr) return std::nullopt;
    // Only the fields that the input changed return to their initial values.
    const sim::Timing& before = timed_input.at == 0 ? initial_timing : past.timing_at(timed_input.at - 1);
    const sim::Timing changed_timing = with_change(initial_timing, before, set->timing);
    return sim::SetTiming{with_change(past.timing_at(at), changed_timing, initial_timing)};
}

// Returns the inputs with `extra` inserted at `at`, after all other inputs of that time.
std::vector<sim::TimedInput> with_inserted(std::vector<sim::TimedInput> inputs, sim::Time at,
                                           const std::vector<sim::Input>& extra) {
    auto position = std::ranges::upper_bound(inputs, at, {}, &sim::TimedInput::at);
    for (const sim::Input& input : extra)
        position = std::next(inputs.insert(position, {at, input}));
    return inputs;
}

// Returns the mark of the event at which the input took effect, or nullptr if it changed nothing.
const history::Mark* find_input_mark(const history::History& history, const sim::TimedInput& input) {
    const auto& marks = history.outline().marks();
    // Matches except for the node, because the mark of an input for "the leader" names the actual node.
    const history::Mark* near_match = nullptr;
    auto next = std::ranges::lower_bound(marks, input.at, {}, &history::Mark::at);
    for (; next != marks.end() && next->at == input.at; ++next) {
        const history::Mark& mark = *next;
        if (mark.kind != history::Mark::Kind::ByUser || mark.input.index() != input.input.index()) continue;
        if (mark.input == input.input) return &mark;
        if (near_match == nullptr) near_match = &mark;
    }
    return near_match;
}

// Returns the inputs up to and including a time. Those that affect processes or links are as they took effect.
std::vector<sim::Input> resolved_inputs(const history::History& history, const std::vector<sim::TimedInput>& inputs,
                                        sim::Time until) {
    std::vector<sim::Input> resolved;
    for (const sim::TimedInput& timed : inputs) {
        if (timed.at > until) break;
        const sim::ActsOn target_kind = sim::traits_of(timed.input).acts_on;
        const bool counts = target_kind == sim::ActsOn::Process || target_kind == sim::ActsOn::Links;
        resolved.push_back(counts ? resolved_input(history, timed) : timed.input);
    }
    return resolved;
}

// Tracks which nodes and links would work at a given time if some earlier input groups had been omitted.
class OmittedGroups {
  public:
    OmittedGroups(const history::Run& run, history::BranchTime position, const std::vector<sim::TimedInput>& inputs)
        : run_(run),
          position_(position),
          inputs_(inputs),
          faults_(faults_of(history::replay(run, position).world())),
          faults_without_(sim::make_world(run.config()),
                          resolved_inputs(run.history(position.branch), inputs, position.at)),
          omitted_(inputs.size()) {}

    void omit(const GroupRange& group) { mark(group, true); }
    void restore(const GroupRange& group) { mark(group, false); }

    // Returns whether the event happens if the omitted groups were never applied, or nullopt if the replay would be too
    // long.
    std::optional<bool> happens_without(const InputSearch& search) const {
        const auto [remaining, diverges_at] = remaining_inputs();
        if (search.position.at - diverges_at > kMaxReplayTime) return std::nullopt;
        return happens_with(run_, search, remaining, diverges_at);
    }

    // Returns whether the event happens at exactly the same time without the omitted groups, which shows that they had
    // no effect on it. Returns false if the replay would be too long.
    bool changes_nothing(const InputSearch& search) const {
        const auto [remaining, diverges_at] = remaining_inputs();
        if (search.position.at - diverges_at > kMaxReplayTime) return false;
        sim::Cursor cursor = cursor_before(run_, position_.branch, diverges_at);
        bool found = false;
        const auto observe = [&](const sim::World&, const sim::TraceEvent& event) {
            found = found || (event.at == search.position.at && search.matches(event));
        };
        cursor.play(sim::InputSequence(remaining), search.position.at, sim::Listener(observe));
        return found;
    }

    // Returns the repairs that have the same effect at the given time as omitting the groups.
    std::vector<sim::Input> equivalent_repairs() {
        return repairs_between(faults_, faults_without_.result(), run_.config().options.nodes);
    }

  private:
    static constexpr sim::Time kMaxReplayTime = 10 * sim::kSecond;

    // Returns the inputs that are not omitted, and the time at which they first differ from the full list.
    std::pair<std::vector<sim::TimedInput>, sim::Time> remaining_inputs() const {
        sim::Time diverges_at = inputs_.empty() ? 0 : inputs_.back().at;
        for (std::size_t i = 0; i < inputs_.size(); ++i) {
            if (omitted_[i]) diverges_at = std::min(diverges_at, inputs_[i].at);
        }
        return {without_inputs(sim::InputSequence(inputs_), omitted_, run_.config().timing), diverges_at};
    }

    void mark(const GroupRange& group, bool omitted) {
        std::fill_n(omitted_.begin() + static_cast<std::ptrdiff_t>(group.first), group.size, omitted);
        faults_without_.set_omitted(group.first, group.size, omitted);
    }

    const history::Run& run_;
    history::BranchTime position_;
    const std::vector<sim::TimedInput>& inputs_;
    FaultState faults_;
    FaultReplay faults_without_;
    std::vector<bool> omitted_; // Indexed like inputs_.
};

// Returns the number of the event at which the input took effect, or 0 if it changed nothing. If the user fired a
// timer, returns the timer event.
std::uint64_t find_effect(const Past& past, const sim::TimedInput& first) {
    const history::Mark* mark = find_input_mark(past.history(), first);
    if (mark == nullptr || !past.contains(mark->number)) return 0;
    const std::uint64_t input_event = mark->number;
    const std::optional<history::RecordedEvent> next = past.find(input_event + 1);
    const bool fires = next && next->record.kind == history::Record::Kind::Timer && next->cause() == input_event;
    return fires ? input_event + 1 : input_event;
}

} // namespace

sim::Input resolved_input(const history::History& history, const sim::TimedInput& input) {
    const history::Mark* mark = find_input_mark(history, input);
    return mark != nullptr ? mark->input : input.input;
}

std::vector<std::uint64_t> settings_before(const Past& past, std::uint64_t before, std::size_t max_count) {
    std::vector<std::uint64_t> settings;
    for (const history::Mark& mark : past.history().outline().marks()) {
        if (mark.number >= before) break;
        const sim::ActsOn target_kind = sim::traits_of(mark.input).acts_on;
        if (target_kind != sim::ActsOn::Timing && target_kind != sim::ActsOn::Clock &&
            target_kind != sim::ActsOn::Members)
            continue;
        if (!past.contains(mark.number) || settings.size() == max_count) return {};
        settings.push_back(mark.number);
    }
    return settings;
}

bool is_repair(const sim::Input& input) {
    return sim::traits_of(input).meaning == sim::InputMeaning::Repair;
}

std::vector<std::uint64_t> find_causing_inputs(const history::Run& run, const Past& past, const InputSearch& search) {
    if (!sim::Capabilities(run.config()).can_simulate())
        return {}; // An imported trace cannot be replayed with other inputs.
    const sim::InputSequence sequence = run.inputs(search.position.branch).until(search.position.at);
    std::vector<sim::TimedInput> needed = sequence.to_vector(); // These inputs are enough for the event to happen.
    std::vector<std::uint64_t> found;
    for (const GroupRange& group :
         candidate_groups(sequence, search, std::max(search.since, past.earliest()), sim::kNever)) {
        std::vector<sim::TimedInput> reduced = needed;
        erase(reduced, group, run.config().timing);
        if (happens_with(run, search, reduced, sequence[group.first].at)) {
            needed = std::move(reduced);
        } else if (const std::uint64_t input_event = find_effect(past, sequence[group.first]); input_event != 0) {
            found.push_back(input_event);
        }
    }
    return found;
}

std::vector<std::uint64_t> find_causing_settings(const history::Run& run, const Past& past, const InputSearch& search,
                                                 const std::vector<std::uint64_t>& known_causes) {
    if (!sim::Capabilities(run.config()).can_simulate() || search.since == 0) return {};
    const sim::InputSequence sequence = run.inputs(search.position.branch).until(search.position.at);
    std::vector<sim::TimedInput> inputs = sequence.to_vector();
    for (const GroupRange& group : candidate_groups(sequence, search, search.since, sim::kNever)) { // the newest first
        if (std::ranges::count(known_causes, find_effect(past, sequence[group.first])) > 0) continue;
        erase(inputs, group, run.config().timing);
    }
    const sim::Time before = search.since - 1; // what happens at `since` may set a timer
    std::vector<std::uint64_t> found;
    std::vector<std::vector<sim::Input>> tried;
    for (const GroupRange& group : candidate_groups(sequence, search, past.earliest(), search.since)) {
        std::vector<sim::Input> undoing_inputs;
        for (std::size_t i = group.first; i < group.first + group.size; ++i) {
            if (const auto end = undoing_input(past, sequence[i], before, run.config().timing))
                undoing_inputs.push_back(*end);
        }
        if (undoing_inputs.empty() || std::ranges::count(tried, undoing_inputs) != 0) continue;
        tried.push_back(undoing_inputs);
        if (happens_with(run, search, with_inserted(inputs, before, undoing_inputs), before)) continue;
        if (const std::uint64_t input_event = find_effect(past, sequence[group.first]); input_event != 0)
            found.push_back(input_event);
    }
    return found;
}

std::vector<std::uint64_t> find_lasting_faults(const history::Run& run, const Past& past, const InputSearch& search,
                                               sim::Time moment, const std::vector<std::uint64_t>& known_causes) {
    if (!sim::Capabilities(run.config()).can_simulate() || moment == 0) return {};
    const sim::InputSequence sequence = run.inputs(search.position.branch).until(search.position.at);
    const std::vector<sim::TimedInput> inputs = sequence.to_vector();
    const sim::Time before = moment - 1; // what happens at `moment` may set a timer
    const auto number_of = [&](const GroupRange& group) { return find_effect(past, sequence[group.first]); };
    OmittedGroups omitted(run, {search.position.branch, before}, inputs);

    // Later inputs that are not known causes did not cause the event.
    for (const GroupRange& group : candidate_groups(sequence, search, search.since, moment, sequence.size())) {
        if (std::ranges::count(known_causes, number_of(group)) == 0) omitted.omit(group);
    }
    // The event still happens with these repairs.
    std::vector<sim::Input> harmless_repairs = omitted.equivalent_repairs();
    std::vector<std::uint64_t> found;
    std::size_t tried = 0;
    for (const GroupRange& group : candidate_groups(sequence, search, past.earliest(), search.since, sequence.size())) {
        omitted.omit(group);
        std::vector<sim::Input> new_repairs = omitted.equivalent_repairs();
        // The fault had ended by then, or another fault has the same effect.
        if (new_repairs == harmless_repairs) continue;
        // Repairing the fault at that time may be too late, so also test omitting it entirely.
        const bool happens = happens_with(run, search, with_inserted(inputs, before, new_repairs), before) &&
                             omitted.happens_without(search).value_or(true);
        if (happens) {
            harmless_repairs = std::move(new_repairs);
        } else {
            const std::uint64_t number = omitted.changes_nothing(search) ? 0 : number_of(group);
            omitted.restore(group);
            if (number != 0) found.push_back(number);
        }
        if (++tried == kMaxGroups) break;
    }
    return found;
}

std::vector<std::uint64_t> find_causing_inputs_and_faults(const history::Run& run, const Past& past,
                                                          const InputSearch& search, sim::Time moment) {
    std::vector<std::uint64_t> found = find_causing_inputs(run, past, search);
    const std::vector<std::uint64_t> lasting = find_lasting_faults(run, past, search, moment, found);
    found.insert(found.end(), lasting.begin(), lasting.end());
    return found;
}

} // namespace why
