#include "raft/why/causes.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <queue>
#include <tuple>
#include <vector>

#include "raft/why/acts.h"
#include "raft/why/outages.h"
#include "raft/why/reasons.h"
#include "raft/why/shorter_run.h"
#include "raft/why/silence.h"
#include "raft/why/variation.h"

namespace why {
namespace {

// If no election is won, one follows the other. After this many, the chain of causes goes on with the first of them.
constexpr int kMostElections = 4;

// Playing runs without an act takes time. After this many, the acts that are left count as causes.
constexpr int kMostTrials = 64;

// Settings that no step names are tested only if they are recent, and few.
constexpr sim::Time kSettingsWithin = 5 * sim::kSecond;
constexpr std::size_t kMostSettings = 6;

struct Search {
    sim::Time earliest = 0;
    std::size_t most = 0; // causes
    int trials = kMostTrials;

    std::optional<ShorterRun> run_without(const sim::Run& run, const EventAt& event, std::uint64_t act) {
        return trials-- > 0 ? why::run_without(run, event, {act}) : std::nullopt;
    }
};

struct Cause {
    std::uint64_t number = 0;
    std::uint64_t led_to = 0;
};

// Is this a step in the history of one entry? What is behind all others is the same, whichever entry is followed.
bool may_carry_entry(const sim::Record& record) {
    if (record.kind == sim::Record::Kind::Message || record.kind == sim::Record::Kind::Disk) return true;
    return record.kind == sim::Record::Kind::Deed && !record.is(raft::NodeEventKind::BecomesLeader) &&
           !record.is(raft::NodeEventKind::StartsElection);
}

// Who reads that a link was cut and that a message came over it later must also read that the link was mended; and who
// reads that it was mended, that it was cut. The same for nodes that were stopped. Adds what is missing, and returns
// whether there was any. `causes`: the newest first.
bool complete_outages(const Past& past, std::vector<Cause>& causes) {
    const auto is_told = [&](std::uint64_t number) {
        return std::ranges::binary_search(causes, number, std::greater(), &Cause::number);
    };
    const auto is_told_repair = [&](std::uint64_t number) {
        const std::optional<sim::RecordedEvent> act = is_told(number) ? past.find(number) : std::nullopt;
        if (!act) return false;
        const sim::Input& input = act->page.input_of(act->record);
        return is_repair(input) || std::holds_alternative<sim::Loss>(input); // which ends an outage
    };
    std::vector<Cause> missing;
    for (const Cause& cause : causes) {
        const std::optional<sim::RecordedEvent> event = past.find(cause.number);
        const std::uint64_t end = event ? end_of_stop(past, *event) : 0;
        if (end != 0 && !is_told(end)) {
            const auto works = std::ranges::find_if(causes, [&](const Cause& later) {
                const sim::Record record = past.history().event(later.number).record;
                return later.number > end && record.kind == sim::Record::Kind::Deed &&
                       record.node == event->record.node;
            });
            if (works != causes.end()) missing.push_back({end, works->number});
        }
        if (!event || event->record.kind != sim::Record::Kind::Deed) continue;
        const std::optional<sim::RecordedEvent> delivery = past.find(event->cause());
        if (!delivery || !delivery->record.is(sim::MessageEvent::Kind::Delivered)) continue;
        for (const Outage& outage : outages_before(past, *delivery)) {
            if (is_told(outage.begin) && !is_told(outage.end)) missing.push_back({outage.end, cause.number});
            if (!is_told(outage.begin) && is_told_repair(outage.end)) missing.push_back({outage.begin, outage.end});
        }
    }
    causes.insert(causes.end(), missing.begin(), missing.end());
    std::ranges::stable_sort(causes, std::greater(), &Cause::number);
    const auto is_same = [](const Cause& a, const Cause& b) { return a.number == b.number; };
    causes.erase(std::unique(causes.begin(), causes.end(), is_same), causes.end());
    return !missing.empty();
}

// The first time that the node's election timer ran out since it heard a leader.
std::uint64_t first_election(const Past& past, const sim::RecordedEvent& timer) {
    const Heard heard = last_heard(past, timer.record.node, timer.number());
    std::uint64_t first = 0;
    past.back_from(timer.number(), [&](const sim::RecordedEvent& event) {
        const bool fires = event.record.kind == sim::Record::Kind::Timer && event.record.node == timer.record.node;
        if (fires && event.number() > heard.taken) first = event.number();
        return event.number() <= heard.taken;
    });
    return first;
}

// The event and all that is behind it by the steps between, the newest first.
std::vector<Cause> chain_of(const sim::Run& run, const EventAt& event, sim::Time earliest, std::size_t most) {
    struct Open {
        Reason reason;
        std::uint64_t led_to;
        bool operator<(const Open& other) const {
            return std::tie(reason.number, reason.about, led_to) <
                   std::tie(other.reason.number, other.reason.about, other.led_to);
        }
    };
    const Past past(run.history(event.place.branch), event.place.at, earliest);
    std::priority_queue<Open> open; // the newest event first
    open.push({{event.number, 0}, 0});
    Reason last; // the one before
    int elections = 0;
    std::uint64_t first = 0; // of those elections
    std::vector<Cause> causes;
    while (!open.empty()) {
        auto [reason, led_to] = open.top();
        open.pop();
        const std::optional<sim::RecordedEvent> found = past.find(reason.number);
        if (!found) break; // it is before `earliest`, and so are all that are left
        if (!may_carry_entry(found->record)) reason.about = 0;
        const bool again = reason.number == last.number; // it led to several events
        if (again && (reason.about == last.about || reason.about == 0)) continue;
        last = reason;
        if (!again) causes.push_back({reason.number, led_to});
        if (causes.size() == most) break;
        const bool election = found->record.kind == sim::Record::Kind::Timer &&
                              static_cast<raft::Timer>(found->record.what) == raft::Timer::Election;
        if (election && reason.number != first && ++elections > kMostElections) {
            if (first == 0) first = first_election(past, *found);
            if (first != 0 && first < reason.number) open.push({{first, 0}, reason.number});
            continue;
        }
        for (const Reason& behind : reasons_for(run, event.place.branch, past, *found, reason.about))
            open.push({behind, reason.number});
    }
    while (complete_outages(past, causes)) {
    }
    if (causes.size() > most) causes.resize(most);
    return causes;
}

bool is_act(const sim::Record& record) {
    const bool by_hand = record.kind == sim::Record::Kind::Timer && record.is(sim::Record::kByHand);
    return by_hand || record.kind == sim::Record::Kind::Taken;
}

// A client's request may find a node stopped that could not have answered it anyway. This is what happened to it all
// the same.
bool stops_asked_node(const sim::RecordedEvent& act, const sim::Record& led_to) {
    if (led_to.kind != sim::Record::Kind::Client || act.record.kind != sim::Record::Kind::Taken) return false;
    return stopped_by(act.page.input_of(act.record)) != raft::kNobody && act.record.node == led_to.peer;
}

bool is_repair_at(const sim::RecordedEvent& act) {
    return act.record.kind == sim::Record::Kind::Taken && is_repair(act.page.input_of(act.record));
}

// The acts of the user in a chain that may turn out to be needless. A repair goes with the fault that it ended: without
// the repair alone the fault would last.
std::vector<std::uint64_t> acts_in(const sim::History& history, const std::vector<Cause>& chain) {
    std::vector<std::uint64_t> acts;
    for (const Cause& cause : chain) {
        const sim::RecordedEvent event = history.event(cause.number);
        if (cause.led_to == 0 || !is_act(event.record) || is_repair_at(event)) continue; // the first one is explained
        if (!stops_asked_node(event, history.event(cause.led_to).record)) acts.push_back(cause.number);
    }
    return acts;
}

// Those of the causes in another run that happened here, too, by their numbers in this one.
std::vector<Cause> found_in(const sim::History& history, const sim::History& other, const std::vector<Cause>& causes) {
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

// Do all these causes happen in the other run, too? Acts do not count: it lacks one, and the end of a fault that it
// does not have is nothing there.
bool all_happen_in(const sim::History& other, const sim::History& history, const std::vector<Cause>& causes) {
    return std::ranges::all_of(causes, [&](const Cause& cause) {
        const sim::RecordedEvent event = history.event(cause.number);
        return is_act(event.record) || find_same(other, event) != 0;
    });
}

// Without the act others bring the event about. Would it be enough without them, too? Then those count whose steps did
// happen; and of acts that are each enough, the first. `without`: the causes without the act.
bool counts_all_the_same(const sim::Run& run, const EventAt& event, std::uint64_t act,
                         const std::vector<std::uint64_t>& told, const std::vector<Cause>& without, bool by_same_steps,
                         Search& search) {
    std::vector<std::uint64_t> others = acts_in(run.history(event.place.branch), without);
    std::erase_if(others, [&](std::uint64_t other) { return std::ranges::count(told, other) > 0; });
    const bool comes_first = std::ranges::any_of(others, [&](std::uint64_t other) { return other > act; });
    if (others.empty() || (by_same_steps && !comes_first)) return false;
    return std::ranges::all_of(others,
                               [&](std::uint64_t other) { return search.run_without(run, event, other).has_value(); });
}

// Does an act bring the event about in the other run that changed nothing in this one, such as the same cut once more?
bool needs_idle_act(const sim::History& history, const sim::History& other, const std::vector<Cause>& causes) {
    return std::ranges::any_of(acts_in(other, causes),
                               [&](std::uint64_t act) { return find_same(history, other.event(act)) == 0; });
}

// Would other acts be told in the place of one without which the event does not happen? `without`: the causes in a run
// with fewer acts.
bool replaces_needed_act(const sim::Run& run, const EventAt& event, const std::vector<std::uint64_t>& told,
                         const std::vector<Cause>& without, Search& search) {
    const std::vector<std::uint64_t> others = acts_in(run.history(event.place.branch), without);
    const auto is_new = [&](std::uint64_t act) { return std::ranges::count(told, act) == 0; };
    const auto is_missed = [&](std::uint64_t act) {
        return std::ranges::count(others, act) == 0 && !search.run_without(run, event, act);
    };
    return std::ranges::any_of(others, is_new) && std::ranges::any_of(told, is_missed);
}

// The chain without acts that had no part in it, though each step on the way from there led to the next: without such
// an act the same event comes about, and by steps that did happen, or all the steps that are told happen as well.
std::vector<Cause> needed_causes(const sim::Run& run, const EventAt& event, Search& search) {
    const sim::History& history = run.history(event.place.branch);
    std::vector<Cause> causes = chain_of(run, event, search.earliest, search.most);
    const std::vector<std::uint64_t> acts = acts_in(history, causes);
    for (const std::uint64_t act : acts) {
        const std::optional<ShorterRun> shorter = search.run_without(run, event, act);
        if (!shorter) continue;
        const std::vector<Cause> there = needed_causes(shorter->run, shorter->event, search);
        if (needs_idle_act(history, shorter->run.history(0), there)) continue;
        std::vector<Cause> same = found_in(history, shorter->run.history(0), there);
        const bool by_same_steps = same.size() == there.size();
        if (!by_same_steps && !all_happen_in(shorter->run.history(0), history, causes)) continue;
        if (counts_all_the_same(run, event, act, acts, same, by_same_steps, search)) continue;
        if (replaces_needed_act(run, event, acts, same, search)) continue;
        if (!by_same_steps) {
            std::erase_if(same, [&](const Cause& cause) {
                const bool told = std::ranges::count(causes, cause.number, &Cause::number) != 0;
                return !told && !is_act(history.event(cause.number).record);
            });
        }
        return same;
    }
    return causes;
}

// Adds the recent settings without which the event would come at another time, or not at all. They act on every step,
// so no single step names them. The oldest is tested first: if it is not needed, neither is one that only ends it.
void add_settings(const sim::Run& run, const EventAt& event, const Search& search, std::vector<Cause>& causes) {
    const sim::History& history = run.history(event.place.branch);
    if (run.config().told || causes.empty() || is_act(history.event(event.number).record)) return;
    const Past past(history, event.place.at, std::max(search.earliest, event.place.at - kSettingsWithin));
    std::vector<std::uint64_t> needless;
    for (const std::uint64_t setting : settings_before(past, event.number, kMostSettings)) {
        if (causes.size() == search.most || std::ranges::count(causes, setting, &Cause::number) > 0) continue;
        needless.push_back(setting);
        if (run_without(run, event, needless)) continue;
        needless.pop_back();
        causes.insert(std::ranges::lower_bound(causes, setting, std::greater(), &Cause::number),
                      {setting, event.number});
    }
}

} // namespace

bool starts_chain(const sim::Record& record) {
    return (record.kind == sim::Record::Kind::Timer && !record.is(sim::Record::kByHand)) ||
           (record.kind == sim::Record::Kind::Client && record.is(sim::Record::kOfLoad));
}

void each_cause(const sim::Run& run, const EventAt& event, sim::Time earliest, const Visit& visit, std::size_t most) {
    if (event.number == 0) return;
    Search search{.earliest = earliest, .most = most};
    std::vector<Cause> causes = needed_causes(run, event, search);
    add_settings(run, event, search, causes);
    for (const Cause& cause : causes)
        visit(run.history(event.place.branch).event(cause.number), cause.led_to);
}

void each_effect(const sim::History& history, const EventAt& event, sim::Time until, std::size_t most,
                 const std::function<void(const sim::RecordedEvent&)>& visit) {
    std::vector<std::uint64_t> chain; // sorted numbers of all events that belong to the effects
    std::size_t visited = 0;
    const auto belongs = [&](std::uint64_t cause) { return std::ranges::binary_search(chain, cause); };
    raft::NodeId resumed = raft::kNobody; // a resumed node handles at once all messages that it received while paused
    for (const sim::RecordedEvent one : history.events(event.place.at, until)) {
        if (visited == most) return;
        const auto& [page, record] = one;
        const std::uint64_t number = one.number();
        const std::uint64_t cause = one.cause();
        if (number == event.number) {
            // The other events of the same step, and its messages, have the same cause as this event.
            const bool of_step = record.kind == sim::Record::Kind::Deed && cause != 0;
            chain.push_back(of_step ? cause : number);
            if (of_step) chain.push_back(number);
            const bool resumes =
                record.kind == sim::Record::Kind::Taken && std::holds_alternative<sim::Resume>(page.input_of(record));
            if (resumes) resumed = record.node;
            continue;
        }
        if (number < event.number || starts_chain(record)) continue;
        const bool missed = resumed != raft::kNobody && record.node == resumed && record.at == event.place.at;
        if (!missed && !belongs(cause)) continue;
        chain.push_back(number);
        ++visited;
        visit(one);
    }
}

} // namespace why
