#include "raft/why/causes/causes.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <queue>
#include <tuple>
#include <vector>

#include "raft/sim/capabilities.h"
#include "raft/why/causes/causing_inputs.h"
#include "raft/why/causes/outages.h"
#include "raft/why/causes/reasons.h"
#include "raft/why/causes/reduced_run.h"
#include "raft/why/causes/silence.h"
#include "raft/why/variation.h"

namespace why {
namespace {

// Failed elections can repeat indefinitely. After this many, the chain of causes skips to the first of them.
constexpr int kMaxElections = 4;

// Replaying the run without an input takes time. After this many trials, the remaining inputs count as causes.
constexpr int kMaxTrials = 64;

// Settings that no step refers to are tested only if they are recent and few.
constexpr sim::Time kSettingsWindow = 5 * sim::kSecond;
constexpr std::size_t kMaxSettings = 6;

struct Search {
    sim::Time earliest = 0;
    std::size_t max_causes = 0;
    int trials = kMaxTrials;

    std::optional<ReducedRun> run_without(const history::Run& run, const EventAt& event, std::uint64_t input_number) {
        return trials-- > 0 ? why::run_without(run, event, {input_number}) : std::nullopt;
    }
};

struct Cause {
    std::uint64_t number = 0;
    std::uint64_t led_to = 0;
};

// Returns whether the event can be a step in the history of one entry. The causes of all other events do not depend on
// which entry is followed.
bool may_carry_entry(const history::Record& record) {
    if (record.kind == history::Record::Kind::Message || record.kind == history::Record::Kind::Disk) return true;
    return record.kind == history::Record::Kind::NodeEvent && !record.is(raft::NodeEventKind::BecomesLeader) &&
           !record.is(raft::NodeEventKind::StartsElection);
}

// If the causes include a cut link and a later message over that link, they must also include the restoration of the
// link, and vice versa. The same holds for stopped nodes. Adds the missing events to `causes`, which is sorted newest
// first, and returns whether any were missing.
bool complete_outages(const Past& past, std::vector<Cause>& causes) {
    const auto is_listed = [&](std::uint64_t number) {
        return std::ranges::binary_search(causes, number, std::greater(), &Cause::number);
    };
    const auto is_listed_repair = [&](std::uint64_t number) {
        const std::optional<history::RecordedEvent> user_input = is_listed(number) ? past.find(number) : std::nullopt;
        if (!user_input) return false;
        const sim::Input& input = user_input->page.input_of(user_input->record);
        return is_repair(input) || std::holds_alternative<sim::Loss>(input); // Setting the loss can also end an outage.
    };
    std::vector<Cause> missing;
    for (const Cause& cause : causes) {
        const std::optional<history::RecordedEvent> event = past.find(cause.number);
        const std::uint64_t end = event ? end_of_stop(past, *event) : 0;
        if (end != 0 && !is_listed(end)) {
            const auto next_activity = std::ranges::find_if(causes, [&](const Cause& later) {
                const history::Record record = past.history().event(later.number).record;
                return later.number > end && record.kind == history::Record::Kind::NodeEvent &&
                       record.node == event->record.node;
            });
            if (next_activity != causes.end()) missing.push_back({end, next_activity->number});
        }
        if (!event || event->record.kind != history::Record::Kind::NodeEvent) continue;
        const std::optional<history::RecordedEvent> delivery = past.find(event->cause());
        if (!delivery || !delivery->record.is(sim::MessageEvent::Kind::Delivered)) continue;
        for (const Outage& outage : outages_before(past, *delivery)) {
            if (is_listed(outage.begin) && !is_listed(outage.end)) missing.push_back({outage.end, cause.number});
            if (!is_listed(outage.begin) && is_listed_repair(outage.end)) missing.push_back({outage.begin, outage.end});
        }
    }
    causes.insert(causes.end(), missing.begin(), missing.end());
    std::ranges::stable_sort(causes, std::greater(), &Cause::number);
    const auto is_same = [](const Cause& a, const Cause& b) { return a.number == b.number; };
    causes.erase(std::unique(causes.begin(), causes.end(), is_same), causes.end());
    return !missing.empty();
}

// Returns the node's first election timeout since it last heard from a leader.
std::uint64_t first_election(const Past& past, const history::RecordedEvent& timer) {
    const LeaderContact heard = last_heard(past, timer.record.node, timer.number());
    std::uint64_t first = 0;
    past.scan_backward(timer.number(), [&](const history::RecordedEvent& event) {
        const bool fires = event.record.kind == history::Record::Kind::Timer && event.record.node == timer.record.node;
        if (fires && event.number() > heard.handled) first = event.number();
        return event.number() <= heard.handled;
    });
    return first;
}

// Returns the event and all its direct and indirect causes, newest first.
std::vector<Cause> chain_of(const history::Run& run, const EventAt& event, sim::Time earliest, std::size_t max_events) {
    struct Pending {
        Reason reason;
        std::uint64_t led_to;
        bool operator<(const Pending& other) const {
            return std::tie(reason.number, reason.entry_index, led_to) <
                   std::tie(other.reason.number, other.reason.entry_index, other.led_to);
        }
    };
    const Past past(run.history(event.position.branch), event.position.at, earliest);
    std::priority_queue<Pending> pending; // the newest event first
    pending.push({{event.number, 0}, 0});
    Reason last; // The previously processed reason.
    int election_count = 0;
    std::uint64_t first = 0; // The first of those elections.
    std::vector<Cause> causes;
    while (!pending.empty()) {
        auto [reason, led_to] = pending.top();
        pending.pop();
        const std::optional<history::RecordedEvent> found = past.find(reason.number);
        if (!found) break; // This event and all remaining ones lie before `earliest`.
        if (!may_carry_entry(found->record)) reason.entry_index = 0;
        const bool is_repeat = reason.number == last.number; // The event caused several others.
        if (is_repeat && (reason.entry_index == last.entry_index || reason.entry_index == 0)) continue;
        last = reason;
        if (!is_repeat) causes.push_back({reason.number, led_to});
        if (causes.size() == max_events) break;
        const bool is_election_timeout = found->record.kind == history::Record::Kind::Timer &&
                                         static_cast<raft::Timer>(found->record.subkind) == raft::Timer::Election;
        if (is_election_timeout && reason.number != first && ++election_count > kMaxElections) {
            if (first == 0) first = first_election(past, *found);
            if (first != 0 && first < reason.number) pending.push({{first, 0}, reason.number});
            continue;
        }
        for (const Reason& next : reasons_for(run, event.position.branch, past, *found, reason.entry_index))
            pending.push({next, reason.number});
    }
    while (complete_outages(past, causes)) {
    }
    if (causes.size() > max_events) causes.resize(max_events);
    return causes;
}

bool is_user_input(const history::Record& record) {
    const bool manual = record.kind == history::Record::Kind::Timer && record.is(history::Record::kManual);
    return manual || record.kind == history::Record::Kind::Input;
}

// Returns whether the input stopped the node that a client's request was sent to. That counts as a cause even if the
// node could not have answered anyway.
bool stops_requested_node(const history::RecordedEvent& user_input, const history::Record& led_to) {
    if (led_to.kind != history::Record::Kind::Client || user_input.record.kind != history::Record::Kind::Input)
        return false;
    return stopped_by(user_input.page.input_of(user_input.record)) != raft::kNobody &&
           user_input.record.node == led_to.peer;
}

bool is_repair_at(const history::RecordedEvent& user_input) {
    return user_input.record.kind == history::Record::Kind::Input &&
           is_repair(user_input.page.input_of(user_input.record));
}

// Returns the user inputs in a chain that may turn out to be unnecessary. A repair is only omitted together with its
// fault, because the fault would otherwise persist.
std::vector<std::uint64_t> user_inputs_in(const history::History& history, const std::vector<Cause>& chain) {
    std::vector<std::uint64_t> user_inputs;
    for (const Cause& cause : chain) {
        const history::RecordedEvent event = history.event(cause.number);
        // The first event is the one being explained.
        if (cause.led_to == 0 || !is_user_input(event.record) || is_repair_at(event)) continue;
        if (!stops_requested_node(event, history.event(cause.led_to).record)) user_inputs.push_back(cause.number);
    }
    return user_inputs;
}

// Returns the causes from another run that also happened in this one, renumbered for this run.
std::vector<Cause> matching_causes_in(const history::History& history, const history::History& other,
                                      const std::vector<Cause>& causes) {
    std::vector<Cause> found;
    std::map<std::uint64_t, std::uint64_t> numbers{{0, 0}};
    for (const Cause& cause : causes) {
        const std::uint64_t same = find_same(history, other.event(cause.number));
        if (same == 0 || std::ranges::count(found, same, &Cause::number) > 0) continue;
        numbers[cause.number] = same;
        const auto led_to = numbers.find(cause.led_to);
        found.push_back({same, led_to != numbers.end() ? led_to->second : found.front().number});
    }
    return found;
}

// Returns whether all these causes also happen in the other run. User inputs are ignored: the other run lacks one, and
// repairing a fault that it does not have records nothing.
bool all_happen_in(const history::History& other, const history::History& history, const std::vector<Cause>& causes) {
    return std::ranges::all_of(causes, [&](const Cause& cause) {
        const history::RecordedEvent event = history.event(cause.number);
        return is_user_input(event.record) || find_same(other, event) != 0;
    });
}

// Decides whether an input counts as a cause although other inputs bring about the event without it. If it would also
// be enough without them, the input whose steps actually happened counts; among inputs that are each enough, the first
// counts. `causes_without` holds the causes in the run without the input.
bool counts_despite_alternatives(const history::Run& run, const EventAt& event, std::uint64_t user_input,
                                 const std::vector<std::uint64_t>& listed, const std::vector<Cause>& causes_without,
                                 bool by_same_steps, Search& search) {
    std::vector<std::uint64_t> others = user_inputs_in(run.history(event.position.branch), causes_without);
    std::erase_if(others, [&](std::uint64_t other) { return std::ranges::count(listed, other) > 0; });
    const bool comes_first = std::ranges::any_of(others, [&](std::uint64_t other) { return other > user_input; });
    if (others.empty() || (by_same_steps && !comes_first)) return false;
    return std::ranges::all_of(others,
                               [&](std::uint64_t other) { return search.run_without(run, event, other).has_value(); });
}

// Returns whether the event in the other run depends on an input that had no effect in this one, such as a repeated
// cut.
bool needs_ineffective_input(const history::History& history, const history::History& other,
                             const std::vector<Cause>& causes) {
    return std::ranges::any_of(user_inputs_in(other, causes), [&](std::uint64_t user_input) {
        return find_same(history, other.event(user_input)) == 0;
    });
}

// Returns whether other inputs would be listed instead of one that the event needs. `causes_without` holds the causes
// in a run with fewer inputs.
bool replaces_needed_input(const history::Run& run, const EventAt& event, const std::vector<std::uint64_t>& listed,
                           const std::vector<Cause>& causes_without, Search& search) {
    const std::vector<std::uint64_t> others = user_inputs_in(run.history(event.position.branch), causes_without);
    const auto is_new = [&](std::uint64_t user_input) { return std::ranges::count(listed, user_input) == 0; };
    const auto is_needed_but_dropped = [&](std::uint64_t user_input) {
        return std::ranges::count(others, user_input) == 0 && !search.run_without(run, event, user_input);
    };
    return std::ranges::any_of(others, is_new) && std::ranges::any_of(listed, is_needed_but_dropped);
}

// Returns the chain of causes without the user inputs that are linked to the event step by step but did not affect it.
// An input is dropped if the same event happens without it, and either its causes there also happened here or all
// listed steps also happen there.
std::vector<Cause> needed_causes(const history::Run& run, const EventAt& event, Search& search) {
    const history::History& history = run.history(event.position.branch);
    std::vector<Cause> causes = chain_of(run, event, search.earliest, search.max_causes);
    const std::vector<std::uint64_t> user_inputs = user_inputs_in(history, causes);
    for (const std::uint64_t user_input : user_inputs) {
        const std::optional<ReducedRun> reduced = search.run_without(run, event, user_input);
        if (!reduced) continue;
        const std::vector<Cause> causes_without = needed_causes(reduced->run, reduced->event, search);
        if (needs_ineffective_input(history, reduced->run.history(0), causes_without)) continue;
        std::vector<Cause> matching = matching_causes_in(history, reduced->run.history(0), causes_without);
        const bool by_same_steps = matching.size() == causes_without.size();
        if (!by_same_steps && !all_happen_in(reduced->run.history(0), history, causes)) continue;
        if (counts_despite_alternatives(run, event, user_input, user_inputs, matching, by_same_steps, search)) continue;
        if (replaces_needed_input(run, event, user_inputs, matching, search)) continue;
        if (!by_same_steps) {
            std::erase_if(matching, [&](const Cause& cause) {
                const bool listed = std::ranges::count(causes, cause.number, &Cause::number) != 0;
                return !listed && !is_user_input(history.event(cause.number).record);
            });
        }
        return matching;
    }
    return causes;
}

// Adds the recent settings without which the event would happen at another time or not at all. They affect every step,
// so no single step refers to them. The oldest is tested first: if it is not needed, neither is one that only undoes
// it.
void add_settings(const history::Run& run, const EventAt& event, const Search& search, std::vector<Cause>& causes) {
    const history::History& history = run.history(event.position.branch);
    if (!sim::Capabilities(run.config()).can_simulate() || causes.empty() ||
        is_user_input(history.event(event.number).record))
        return;
    const Past past(history, event.position.at, std::max(search.earliest, event.position.at - kSettingsWindow));
    std::vector<std::uint64_t> unneeded;
    for (const std::uint64_t setting : settings_before(past, event.number, kMaxSettings)) {
        if (causes.size() == search.max_causes || std::ranges::count(causes, setting, &Cause::number) > 0) continue;
        unneeded.push_back(setting);
        if (run_without(run, event, unneeded)) continue;
        unneeded.pop_back();
        causes.insert(std::ranges::lower_bound(causes, setting, std::greater(), &Cause::number),
                      {setting, event.number});
    }
}

} // namespace

bool starts_chain(const history::Record& record) {
    return (record.kind == history::Record::Kind::Timer && !record.is(history::Record::kManual)) ||
           (record.kind == history::Record::Kind::Client && record.is(history::Record::kFromLoad));
}

void each_cause(const history::Run& run, const EventAt& event, sim::Time earliest, const Visit& visit,
                std::size_t max_events) {
    if (event.number == 0) return;
    Search search{.earliest = earliest, .max_causes = max_events};
    std::vector<Cause> causes = needed_causes(run, event, search);
    add_settings(run, event, search, causes);
    for (const Cause& cause : causes)
        visit(run.history(event.position.branch).event(cause.number), cause.led_to);
}

void each_effect(const history::History& history, const EventAt& event, sim::Time until, std::size_t max_events,
                 const std::function<void(const history::RecordedEvent&)>& visit) {
    std::vector<std::uint64_t> chain; // sorted numbers of all events that belong to the effects
    std::size_t visited = 0;
    const auto belongs = [&](std::uint64_t cause) { return std::ranges::binary_search(chain, cause); };
    // A resumed node immediately handles all messages that it received while paused.
    raft::NodeId resumed = raft::kNobody;
    for (const history::RecordedEvent candidate : history.events(event.position.at, until)) {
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
        if (number < event.number || starts_chain(record)) continue;
        const bool missed = resumed != raft::kNobody && record.node == resumed && record.at == event.position.at;
        if (!missed && !belongs(cause)) continue;
        chain.push_back(number);
        ++visited;
        visit(candidate);
    }
}

} // namespace why
