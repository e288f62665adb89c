#include "raft/why/causes/causes.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "raft/sim/input_group.h"
#include "raft/why/causes/causing_inputs.h"
#include "raft/why/causes/chain.h"
#include "raft/why/causes/past.h"
#include "raft/why/variation.h"

namespace why::inline abi {
namespace {

using history::History;

// Replaying the run without an input takes time. After this many trials, the remaining inputs count as causes.
constexpr int kMaxTrials = 64;
// Settings that no step refers to are tested only if they are recent and few.
constexpr sim::Time kSettingsWindow = 5 * sim::kSecond;
constexpr std::size_t kMaxSettings = 6;

PastEvent past_event_of(const History& history, std::uint64_t number) {
    return PastEvent(history.event(number));
}

bool is_user_input(const PastEvent& event) {
    return event.kind == PastEvent::Kind::Input ||
           (event.kind == PastEvent::Kind::Timer && event.is(PastEvent::kManual));
}

// --- Finding an event again in a run with fewer inputs ---

// Events match if the same node does the same thing at the same time. Terms, indexes and counts may differ.
bool is_same_event(const PastEvent& a, const PastEvent& b) {
    const auto subject = [](const PastEvent& e) { return std::tie(e.at, e.client, e.kind, e.subkind, e.node, e.peer); };
    if (subject(a) != subject(b)) return false;
    // A new timing also repeats what earlier inputs had set.
    if (a.kind == PastEvent::Kind::Input) return a.is_input<sim::SetTiming>() || a.input() == b.input();
    if (a.kind != PastEvent::Kind::NodeEvent) return true;
    // Having heard from a leader and having been restarted are different reasons.
    if (a.rule == raft::Rule::DisregardCandidates) return a.fact(raft::Fact::Leader) == b.fact(raft::Fact::Leader);
    const raft::Entry first = a.node_event().entry;
    const raft::Entry second = b.node_event().entry;
    return first.command == second.command && first.client == second.client && first.request == second.request;
}

// Returns the event in `history` that matches this event of another history, preferably one about the same entries.
PastEvent find_same(const History& history, const PastEvent& event) {
    PastEvent same;
    for (const history::RecordedEvent recorded : history.events(event.at, event.at)) {
        const PastEvent candidate(recorded);
        if (!is_same_event(candidate, event)) continue;
        if (candidate.first == event.first && candidate.last == event.last) return candidate;
        if (!same) same = candidate;
    }
    return same;
}

// Marks the input group that took effect at this event. An input for "the leader" matches only by its type.
void mark_input_group(std::vector<bool>& marks, const sim::InputSequence& inputs, const PastEvent& event) {
    const sim::Input applied = event.kind == PastEvent::Kind::Timer ? sim::FireTimer{event.node} : event.input();
    std::size_t found = inputs.size();
    for (std::size_t i = inputs.count_until(event.at - 1); i < inputs.count_until(event.at); ++i) {
        const bool is_exact = inputs[i].input == applied;
        if (is_exact || (found == inputs.size() && inputs[i].input.index() == applied.index())) found = i;
        if (is_exact) break;
    }
    sim::for_each_input_group(inputs, 0, [&](std::size_t first, std::size_t size) {
        if (first <= found && found < first + size)
            std::fill_n(marks.begin() + static_cast<std::ptrdiff_t>(first), size, true);
    });
}

// Marks the inputs that restart or resume the nodes stopped by the marked inputs.
void mark_recoveries(std::vector<bool>& marks, const sim::InputSequence& inputs) {
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        const raft::NodeId node = marks[i] ? stopped_by(inputs[i].input) : raft::kNobody;
        if (node == raft::kNobody) continue;
        std::size_t next = i + 1;
        while (next < inputs.size() && resumed_by(inputs[next].input) != node && stopped_by(inputs[next].input) != node)
            ++next;
        if (next < inputs.size() && resumed_by(inputs[next].input) == node) marks[next] = true;
    }
}

struct ReducedRun {
    history::Run run;
    EventAt event; // the matching event in that run
};

// Returns the run without the inputs that took effect at these events, if the same event happens there at the same
// time, by the same rule and with as many entries. Omitting a crash also omits its restart.
std::optional<ReducedRun> run_without(const history::Run& run, const EventAt& event, const EventNumbers& input_events) {
    if (!sim::Capabilities(run.config()).can_simulate()) return std::nullopt;
    const auto [branch, at] = event.position;
    const sim::InputSequence inputs = run.inputs(branch).until(at);
    std::vector<bool> omitted(inputs.size());
    for (const std::uint64_t number : input_events)
        mark_input_group(omitted, inputs, past_event_of(run.history(branch), number));
    mark_recoveries(omitted, inputs);
    history::Run reduced = run.with_inputs(branch, without_inputs(inputs, omitted, run.config().timing));
    reduced.at(at);
    const PastEvent original = past_event_of(run.history(branch), event.number);
    const PastEvent same = find_same(reduced.history(0), original);
    const auto entries = [](const PastEvent& e) { return e.first == 0 ? 1 : e.last - e.first + 1; };
    const bool same_entries =
        entries(same) == entries(original) || (same.is(raft::NodeEventKind::Commits) && same.last == original.last);
    if (!same || same.rule != original.rule || !same_entries) return std::nullopt;
    // A correct answer at the same time is not the same event as a wrong one.
    if (history::is_wrong_answer(original, run.history(branch).operations()) &&
        !history::is_wrong_answer(same, reduced.history(0).operations())) {
        return std::nullopt;
    }
    return ReducedRun{std::move(reduced), {{0, at}, same.number}};
}

// --- Dropping the inputs that an event did not need ---

// Returns the user inputs in a chain that may turn out to be unnecessary. A repair is only omitted together with its
// fault, because the fault would otherwise persist. An input that stopped the node to which a client's request was sent
// counts even if the node could not have answered anyway.
EventNumbers optional_inputs(const History& history, const Chain& chain) {
    EventNumbers inputs;
    for (const ChainLink& link : chain) {
        const PastEvent event = past_event_of(history, link.number);
        if (link.led_to == 0 || !is_user_input(event)) continue;
        if (event.kind == PastEvent::Kind::Input) {
            const PastEvent effect = past_event_of(history, link.led_to);
            const bool is_asked = effect.kind == PastEvent::Kind::Client && effect.peer == event.node;
            if (is_repair(event.input()) || (is_asked && stopped_by(event.input()) != raft::kNobody)) continue;
        }
        inputs.push_back(link.number);
    }
    return inputs;
}

// Returns the links of a chain from another run that also happened in this one, renumbered for this run.
Chain matching_links(const History& history, const History& other, const Chain& chain) {
    Chain found;
    std::map<std::uint64_t, std::uint64_t> numbers{{0, 0}};
    for (const ChainLink& link : chain) {
        const std::uint64_t same = find_same(history, past_event_of(other, link.number)).number;
        if (same == 0 || std::ranges::count(found, same, &ChainLink::number) > 0) continue;
        numbers[link.number] = same;
        const auto led_to = numbers.find(link.led_to);
        found.push_back({same, led_to != numbers.end() ? led_to->second : found.front().number});
    }
    return found;
}

struct CauseSearch {
    sim::Time earliest = 0;
    int trials = kMaxTrials;

    // Returns the number of the oldest event that may be searched or replayed.
    static std::uint64_t horizon(const EventAt& event) {
        return event.number > kMaxSearchedEvents ? event.number - kMaxSearchedEvents : 0;
    }

    std::optional<ReducedRun> try_without(const history::Run& run, const EventAt& event, std::uint64_t input) {
        if (input < horizon(event)) return std::nullopt;
        return trials-- > 0 ? run_without(run, event, {input}) : std::nullopt;
    }
};

// Decides whether an input stays listed although the event also happens without it. `listed` holds the inputs in the
// event's chain, and `instead` those in its chain in the run without the input.
bool stays_listed(const history::Run& run, const EventAt& event, std::uint64_t input, const EventNumbers& listed,
                  const EventNumbers& instead, bool by_same_steps, CauseSearch& search) {
    const auto is_needed = [&](std::uint64_t other) { return !search.try_without(run, event, other); };
    EventNumbers added = instead;
    std::erase_if(added, [&](std::uint64_t other) { return std::ranges::count(listed, other) > 0; });
    if (added.empty()) return false;
    // If the input is also enough without the added ones, the one whose steps actually happened counts. Among inputs
    // that lead to the same steps, the first counts.
    const bool takes_precedence = !by_same_steps || std::ranges::max(added) > input;
    if (takes_precedence && std::ranges::none_of(added, is_needed)) return true;
    // The added inputs must not replace one that the event needs.
    const auto is_replaced = [&](std::uint64_t other) { return std::ranges::count(instead, other) == 0; };
    return std::ranges::any_of(listed, [&](std::uint64_t other) { return is_replaced(other) && is_needed(other); });
}

// Returns the chain of causes without the user inputs that are linked to the event step by step but did not affect it.
// An input is dropped if the same event happens without it, and either its causes there also happened here or all
// listed steps also happen there.
Chain needed_causes(const history::Run& run, const EventAt& event, CauseSearch& search) {
    const History& history = run.history(event.position.branch);
    Past past(run, event.position, search.earliest);
    past.limit_searches(CauseSearch::horizon(event));
    Chain chain = chain_of(past, event.number, kMaxCauses);
    const EventNumbers listed = optional_inputs(history, chain);
    for (const std::uint64_t input : listed) {
        const std::optional<ReducedRun> reduced = search.try_without(run, event, input);
        if (!reduced) continue;
        const History& other = reduced->run.history(0);
        const Chain other_chain = needed_causes(reduced->run, reduced->event, search);
        // The event may depend there on an input that had no effect here, such as a repeated cut.
        const auto had_no_effect = [&](std::uint64_t number) {
            return !find_same(history, past_event_of(other, number));
        };
        if (std::ranges::any_of(optional_inputs(other, other_chain), had_no_effect)) continue;
        Chain matching = matching_links(history, other, other_chain);
        const bool by_same_steps = matching.size() == other_chain.size();
        // Inputs are not compared: the other run lacks one, and repairing a fault that it lacks records nothing.
        const auto happens_there = [&](const ChainLink& link) {
            const PastEvent step = past_event_of(history, link.number);
            return is_user_input(step) || find_same(other, step);
        };
        if (!by_same_steps && !std::ranges::all_of(chain, happens_there)) continue;
        if (stays_listed(run, event, input, listed, optional_inputs(history, matching), by_same_steps, search))
            continue;
        std::erase_if(matching, [&](const ChainLink& link) {
            return !by_same_steps && std::ranges::count(chain, link.number, &ChainLink::number) == 0 &&
                   !is_user_input(past_event_of(history, link.number));
        });
        return matching;
    }
    return chain;
}

// Adds the recent inputs that set the timing, a latency, a clock or the members, if the event would happen at another
// time or not at all without them. They affect every step, so no single step refers to them. The oldest is tested
// first: if it is not needed, neither is one that only undoes it.
void add_settings(const history::Run& run, const EventAt& event, const CauseSearch& search, Chain& chain) {
    const Past past(run, event.position, std::max(search.earliest, event.position.at - kSettingsWindow));
    if (!past.capabilities().can_simulate() || chain.empty() || is_user_input(past.find(event.number))) return;
    EventNumbers settings;
    for (const history::Mark& mark : past.history().outline().marks()) {
        if (mark.number >= event.number) break;
        const sim::ActsOn target = sim::traits_of(mark.input).acts_on;
        if (target != sim::ActsOn::Timing && target != sim::ActsOn::Clock && target != sim::ActsOn::Members) continue;
        // A setting could otherwise override one that is not listed.
        if (!past.contains(mark.number) || mark.number < CauseSearch::horizon(event) || settings.size() == kMaxSettings)
            return;
        settings.push_back(mark.number);
    }
    EventNumbers unneeded;
    for (const std::uint64_t setting : settings) {
        if (chain.size() == kMaxCauses || std::ranges::count(chain, setting, &ChainLink::number) > 0) continue;
        unneeded.push_back(setting);
        if (run_without(run, event, unneeded)) continue;
        unneeded.pop_back();
        chain.insert(std::ranges::lower_bound(chain, setting, std::greater(), &ChainLink::number),
                     {setting, event.number});
    }
}

void visit_causes(const history::Run& run, const EventAt& event, CauseSearch search, const Visit& visit) {
    Chain causes = needed_causes(run, event, search);
    add_settings(run, event, search, causes);
    for (const ChainLink& cause : causes)
        visit(run.history(event.position.branch).event(cause.number), cause.led_to);
}

} // namespace

bool starts_chain(const history::Record& record) {
    return (record.kind == history::Record::Kind::Timer && !record.is(history::Record::kManual)) ||
           (record.kind == history::Record::Kind::Client && record.is(history::Record::kFromLoad));
}

void each_cause(const history::Run& run, const EventAt& event, sim::Time earliest, const Visit& visit) {
    if (event.number != 0) visit_causes(run, event, {.earliest = earliest}, visit);
}

void each_effect(const history::History& history, const EventAt& event, sim::Time until, std::size_t max_events,
                 const std::function<void(const history::RecordedEvent&)>& visit) {
    std::vector<std::uint64_t> chain; // sorted numbers of all events that belong to the effects
    std::size_t visited = 0;
    const auto belongs = [&](std::uint64_t cause) { return std::ranges::binary_search(chain, cause); };
    // A resumed node immediately handles all messages that it received while paused.
    raft::NodeId resumed = raft::kNobody;
    const std::uint64_t end = history.first_event_at(until + 1);
    if (event.number == 0 || event.number >= end) return;
    for (const history::RecordedEvent candidate : history::EventRange(history, event.number, end)) {
        if (visited == max_events) return;
        const auto& [page, record] = candidate;
        const std::uint64_t number = candidate.number();
        const std::uint64_t cause = candidate.cause();
        if (number == event.number) {
            // The other events of the same step, and its messages, have the same cause as this event.
            const bool is_part_of_step = record.kind == history::Record::Kind::NodeEvent && cause != 0;
            chain.push_back(is_part_of_step ? cause : number);
            if (is_part_of_step) chain.push_back(number);
            const bool resumes = record.kind == history::Record::Kind::Input &&
                                 std::holds_alternative<sim::Resume>(page.input_of(record));
            if (resumes) resumed = record.node;
            continue;
        }
        if (starts_chain(record)) continue;
        const bool missed = resumed != raft::kNobody && record.node == resumed && record.at == event.position.at;
        if (!missed && !belongs(cause)) continue;
        chain.push_back(number);
        ++visited;
        visit(candidate);
    }
}

} // namespace why::inline abi
