#include "raft/why/acts.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "raft/history/replay.h"
#include "raft/sim/act.h"
#include "raft/sim/input_traits.h"
#include "raft/why/variation.h"

namespace why {
namespace {

// At most so many acts are tested, the newest first.
constexpr std::size_t kMostActs = 8;

struct Act {
    std::size_t first;
    std::size_t size;
};

void erase(std::vector<sim::TimedInput>& inputs, const Act& act, const sim::Timing& start) {
    std::vector<bool> out(inputs.size());
    std::fill_n(out.begin() + static_cast<std::ptrdiff_t>(act.first), act.size, true);
    inputs = left_out(sim::Line(inputs), out, start);
}

// The newest acts before `until` whose inputs may all be behind the event, the newest first.
std::vector<Act> acts_of(const sim::Line& line, const ActSearch& search, sim::Time from, sim::Time until,
                         std::size_t most = kMostActs) {
    std::vector<Act> acts;
    sim::each_action(line, 0, [&](std::size_t first, std::size_t size) {
        if (line[first].at < from || line[first].at >= until) return;
        for (std::size_t i = first; i < first + size; ++i) {
            // The timing is set together with the time between snapshots.
            const bool comes_along = i > first && std::holds_alternative<sim::SetSnapshotEvery>(line[i].input);
            if (!comes_along && !search.may_be_behind(line[i].input)) return;
        }
        acts.push_back({first, size});
    });
    std::ranges::reverse(acts);
    if (acts.size() > most) acts.resize(most);
    return acts;
}

// Does the event also happen with these inputs? They differ from those of the run from `parts` on.
bool happens_with(const sim::Run& run, const ActSearch& search, const std::vector<sim::TimedInput>& inputs,
                  sim::Time parts) {
    const sim::Time around = run.history(search.place.branch).outline().timing_at(search.place.at).election.most;
    const sim::Time from = std::max(search.not_before, search.place.at - around);
    const sim::Time looks_from = search.comes_too_late ? std::min(search.not_before, from) : from;
    const sim::Line tried(inputs);
    sim::Cursor cursor = cursor_before(run, search.place.branch, std::min(parts, looks_from));
    if (looks_from > cursor.now()) cursor.play(tried, looks_from);
    bool found = false;
    bool is_another = false;
    const auto look = [&](const sim::World&, const sim::TraceEvent& event) {
        is_another = is_another || (search.comes_too_late && search.comes_too_late(event));
        found = found || (!is_another && event.at > from && search.happens(event));
    };
    cursor.play(tried, search.place.at + around, sim::Listener(look));
    return found;
}

// The input that ends, at a later time, the lasting effect of this one on messages and timers; nullopt: it has none.
std::optional<sim::Input> ending(const Past& past, const sim::TimedInput& act, sim::Time at,
                                 const sim::Timing& at_start) {
    const sim::Input& input = act.input;
    if (const auto* loss = std::get_if<sim::Loss>(&input)) return sim::Loss{0, loss->from, loss->to};
    if (const auto* slow = std::get_if<sim::Latency>(&input))
        return sim::Latency{at_start.latency, slow->from, slow->to};
    if (const auto* clock = std::get_if<sim::SetClock>(&input)) return sim::SetClock{clock->node, 100};
    const auto* set = std::get_if<sim::SetTiming>(&input);
    if (set == nullptr) return std::nullopt;
    // Only the parts that it changed are as at the start again.
    const sim::Timing& before = act.at == 0 ? at_start : past.timing_at(act.at - 1);
    const sim::Timing own = with_change(at_start, before, set->timing);
    return sim::SetTiming{with_change(past.timing_at(at), own, at_start)};
}

// The inputs with `more` at a time, after all others of that time.
std::vector<sim::TimedInput> with_more(std::vector<sim::TimedInput> inputs, sim::Time at,
                                       const std::vector<sim::Input>& more) {
    auto place = std::ranges::upper_bound(inputs, at, {}, &sim::TimedInput::at);
    for (const sim::Input& input : more)
        place = std::next(inputs.insert(place, {at, input}));
    return inputs;
}

// The inputs that make nodes run and links work that do so in `other`, but not in this world.
std::vector<sim::Input> repairs(const sim::World& world, const sim::World& other) {
    std::vector<sim::Input> all;
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        const sim::Server& now = world.servers[node];
        if (!now.up && other.servers[node].up) all.emplace_back(sim::Restart{node});
        if (now.paused && !other.servers[node].paused) all.emplace_back(sim::Resume{node});
        for (raft::NodeId to = 0; to < world.node_count(); ++to) {
            const bool mends = node != to && world.network.link(node, to).cut && !other.network.link(node, to).cut;
            if (mends) all.emplace_back(sim::Mend{node, to, false});
        }
    }
    return all;
}

// Which nodes would run and which links would work at a moment if some acts before it had been left out.
class LeftOut {
  public:
    LeftOut(const sim::Run& run, sim::Place place, const std::vector<sim::TimedInput>& inputs)
        : run_(run), place_(place), inputs_(inputs), world_(sim::replay(run, place).world()), out_(inputs.size()) {}

    void leave_out(const Act& act) { mark(act, true); }
    void take_back(const Act& act) { mark(act, false); }

    // Does the event happen if they are left out from the beginning? A long past is not played again for this: nullopt.
    std::optional<bool> happens_without(const ActSearch& search) const {
        const auto [kept, parts] = others();
        if (search.place.at - parts > kMostPlayed) return std::nullopt;
        return happens_with(run_, search, kept, parts);
    }

    // The same, at the very same time. Then it owes them nothing. A long past: false.
    bool changes_nothing(const ActSearch& search) const {
        const auto [kept, parts] = others();
        if (search.place.at - parts > kMostPlayed) return false;
        sim::Cursor cursor = cursor_before(run_, place_.branch, parts);
        bool found = false;
        const auto look = [&](const sim::World&, const sim::TraceEvent& event) {
            found = found || (event.at == search.place.at && search.happens(event));
        };
        cursor.play(sim::Line(kept), search.place.at, sim::Listener(look));
        return found;
    }

    // What has the same effect at that moment as leaving them out.
    std::vector<sim::Input> repairs_instead() const {
        sim::World other = sim::make_world(run_.config());
        for (std::size_t i = 0; i < inputs_.size() && inputs_[i].at <= place_.at; ++i) {
            const sim::ActsOn object = sim::traits_of(inputs_[i].input).acts_on;
            const bool counts = object == sim::ActsOn::Process || object == sim::ActsOn::Links;
            if (counts && !out_[i]) sim::apply(other, as_taken(run_.history(place_.branch), inputs_[i]));
        }
        return repairs(world_, other);
    }

  private:
    static constexpr sim::Time kMostPlayed = 10 * sim::kSecond;

    // The inputs that are not left out, and the time from which on they differ from all.
    std::pair<std::vector<sim::TimedInput>, sim::Time> others() const {
        sim::Time parts = inputs_.empty() ? 0 : inputs_.back().at;
        for (std::size_t i = 0; i < inputs_.size(); ++i) {
            if (out_[i]) parts = std::min(parts, inputs_[i].at);
        }
        return {left_out(sim::Line(inputs_), out_, run_.config().timing), parts};
    }

    void mark(const Act& act, bool out) {
        std::fill_n(out_.begin() + static_cast<std::ptrdiff_t>(act.first), act.size, out);
    }

    const sim::Run& run_;
    sim::Place place_;
    const std::vector<sim::TimedInput>& inputs_;
    sim::World world_;
    std::vector<bool> out_; // by input
};

// The number of the event at which the act took effect; 0: it changed nothing.
std::uint64_t find_taken_event(const Past& past, const sim::TimedInput& first) {
    std::uint64_t taken = 0;
    std::uint64_t alike = 0; // a match except for the node: the record of an input for "the leader" names that node
    past.back_from(past.last_number() + 1, [&](const sim::RecordedEvent& event) {
        const sim::Record& record = event.record;
        const bool same = record.kind == sim::Record::Kind::Taken && record.at == first.at &&
                          record.what == static_cast<std::uint8_t>(first.input.index());
        if (same) alike = event.number();
        if (same && event.page.input_of(record) == first.input) taken = event.number();
        return record.at < first.at;
    });
    return taken != 0 ? taken : alike;
}

// The same; of a timer that the user let fire, the event at which it fired.
std::uint64_t find_effect(const Past& past, const sim::TimedInput& first) {
    const std::uint64_t taken = find_taken_event(past, first);
    const std::optional<sim::RecordedEvent> next = past.find(taken + 1);
    const bool fires = next && next->record.kind == sim::Record::Kind::Timer && next->cause() == taken;
    return taken != 0 && fires ? taken + 1 : taken;
}

} // namespace

sim::Input as_taken(const sim::History& history, const sim::TimedInput& input) {
    const Past past(history, input.at, input.at);
    const auto taken = past.find(find_taken_event(past, input));
    return taken ? taken->page.input_of(taken->record) : input.input;
}

std::vector<std::uint64_t> settings_before(const Past& past, std::uint64_t before, std::size_t most) {
    std::vector<std::uint64_t> settings;
    for (const sim::Mark& mark : past.history().outline().marks()) {
        if (mark.number >= before) break;
        const sim::ActsOn object = sim::traits_of(mark.input).acts_on;
        if (object != sim::ActsOn::Timing && object != sim::ActsOn::Clock && object != sim::ActsOn::Members) continue;
        if (!past.find(mark.number) || settings.size() == most) return {};
        settings.push_back(mark.number);
    }
    return settings;
}

bool is_repair(const sim::Input& input) {
    return sim::traits_of(input).meaning == sim::InputMeaning::Repair;
}

std::vector<std::uint64_t> find_causing_acts(const sim::Run& run, const Past& past, const ActSearch& search) {
    if (run.config().told) return {}; // a run that another program recorded cannot be played differently
    const sim::Line line = run.line(search.place.branch).until(search.place.at);
    std::vector<sim::TimedInput> needed = line.to_vector(); // with these alone the event happens
    std::vector<std::uint64_t> found;
    for (const Act& act : acts_of(line, search, std::max(search.since, past.earliest()), sim::kNever)) {
        std::vector<sim::TimedInput> without = needed;
        erase(without, act, run.config().timing);
        if (happens_with(run, search, without, line[act.first].at)) {
            needed = std::move(without);
        } else if (const std::uint64_t taken = find_effect(past, line[act.first]); taken != 0) {
            found.push_back(taken);
        }
    }
    return found;
}

std::vector<std::uint64_t> find_causing_settings(const sim::Run& run, const Past& past, const ActSearch& search,
                                                 const std::vector<std::uint64_t>& told) {
    if (run.config().told || search.since == 0) return {};
    const sim::Line line = run.line(search.place.branch).until(search.place.at);
    std::vector<sim::TimedInput> inputs = line.to_vector();
    for (const Act& act : acts_of(line, search, search.since, sim::kNever)) { // the newest first
        if (std::ranges::count(told, find_effect(past, line[act.first])) > 0) continue;
        erase(inputs, act, run.config().timing);
    }
    const sim::Time before = search.since - 1; // what happens at `since` may set a timer
    std::vector<std::uint64_t> found;
    std::vector<std::vector<sim::Input>> tried;
    for (const Act& act : acts_of(line, search, past.earliest(), search.since)) {
        std::vector<sim::Input> endings;
        for (std::size_t i = act.first; i < act.first + act.size; ++i) {
            if (const auto end = ending(past, line[i], before, run.config().timing)) endings.push_back(*end);
        }
        if (endings.empty() || std::ranges::count(tried, endings) != 0) continue;
        tried.push_back(endings);
        if (happens_with(run, search, with_more(inputs, before, endings), before)) continue;
        if (const std::uint64_t taken = find_effect(past, line[act.first]); taken != 0) found.push_back(taken);
    }
    return found;
}

std::vector<std::uint64_t> find_lasting_faults(const sim::Run& run, const Past& past, const ActSearch& search,
                                               sim::Time moment, const std::vector<std::uint64_t>& told) {
    if (run.config().told || moment == 0) return {};
    const sim::Line line = run.line(search.place.branch).until(search.place.at);
    const std::vector<sim::TimedInput> inputs = line.to_vector();
    const sim::Time before = moment - 1; // what happens at `moment` may set a timer
    const auto number_of = [&](const Act& act) { return find_effect(past, line[act.first]); };
    LeftOut without(run, {search.place.branch, before}, inputs);

    // Acts since then that are not told did not cause the event.
    for (const Act& act : acts_of(line, search, search.since, moment, line.size())) {
        if (std::ranges::count(told, number_of(act)) == 0) without.leave_out(act);
    }
    std::vector<sim::Input> harmless = without.repairs_instead(); // with these the event happens all the same
    std::vector<std::uint64_t> found;
    std::size_t tried = 0;
    for (const Act& act : acts_of(line, search, past.earliest(), search.since, line.size())) {
        without.leave_out(act);
        std::vector<sim::Input> more = without.repairs_instead();
        if (more == harmless) continue; // the fault was over by then, or another one does the same
        // To end the fault only then may come too late.
        const bool happens = happens_with(run, search, with_more(inputs, before, more), before) &&
                             without.happens_without(search).value_or(true);
        if (happens) {
            harmless = std::move(more);
        } else {
            const std::uint64_t number = without.changes_nothing(search) ? 0 : number_of(act);
            without.take_back(act);
            if (number != 0) found.push_back(number);
        }
        if (++tried == kMostActs) break;
    }
    return found;
}

std::vector<std::uint64_t> find_acts_and_faults(const sim::Run& run, const Past& past, const ActSearch& search,
                                                sim::Time moment) {
    std::vector<std::uint64_t> found = find_causing_acts(run, past, search);
    const std::vector<std::uint64_t> lasting = find_lasting_faults(run, past, search, moment, found);
    found.insert(found.end(), lasting.begin(), lasting.end());
    return found;
}

} // namespace why
