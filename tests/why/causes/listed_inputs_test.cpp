// Checks the lists of causes in random lectures against runs without an input: every listed user input really led to
// the event.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <type_traits>
#include <variant>
#include <vector>

#include "raft/sim/cursor.h"
#include "tests/sweep.h"
#include "tests/why/repaired_lecture.h"

namespace {

using history::Record;
using raft::NodeEventKind;
using why_tests::each_lecture;
using why_tests::Findings;
using why_tests::newest_node_events;
using Inputs = std::vector<sim::TimedInput>;

constexpr std::size_t kMessage = 1; // The index of MessageEvent in TraceEvent::payload.
static_assert(
    std::is_same_v<std::variant_alternative_t<kMessage, decltype(sim::TraceEvent::payload)>, sim::MessageEvent>);

// The parts of an event that can be compared between runs.
struct EventKey {
    sim::Time at = 0;
    raft::NodeId node = 0;
    std::size_t variant_index = 0;
    NodeEventKind kind{};
    raft::Term term = 0;
    raft::NodeId peer = 0;
    raft::Index index = 0;
    std::array<raft::FactValue, 4> facts;
    raft::Command command;

    friend bool operator==(const EventKey&, const EventKey&) = default;
};

EventKey key_of(const sim::TraceEvent& event) {
    EventKey key{.at = event.at, .node = event.node, .variant_index = event.payload.index()};
    if (const auto* acted = std::get_if<sim::NodeActed>(&event.payload)) {
        key.kind = acted->event.kind;
        key.term = acted->event.term;
        key.peer = acted->event.peer;
        key.index = acted->event.index;
        key.facts = acted->event.reason.facts;
        key.command = acted->event.entry.command;
    } else if (const auto* client = std::get_if<sim::ClientEvent>(&event.payload)) {
        key.peer = client->node;
        key.command = client->command;
    }
    return key;
}

std::vector<EventKey> events_of(const sim::Config& config, const Inputs& inputs, sim::Time until) {
    std::vector<EventKey> events;
    const auto observe = [&](const sim::World&, const sim::TraceEvent& event) { events.push_back(key_of(event)); };
    sim::Cursor cursor(config);
    cursor.play(sim::InputSequence(inputs), until, sim::Listener(observe));
    return events;
}

// Returns the index of the input that a record describes, or nullopt if it describes none.
std::optional<std::size_t> input_index_of(const Record& record, const Inputs& inputs) {
    const bool fires = record.kind == Record::Kind::Timer && record.is(Record::kManual);
    if (!fires && record.kind != Record::Kind::Input) return std::nullopt;
    const auto found = std::ranges::find(inputs, record.at, &sim::TimedInput::at);
    if (found == inputs.end()) return std::nullopt;
    return static_cast<std::size_t>(found - inputs.begin());
}

// An input that is listed as a cause, with the numbers of the event that it led to and of the event being explained.
struct ListedInput {
    std::size_t input_index = 0;
    std::uint64_t led_to = 0;
    std::uint64_t explained = 0;

    friend bool operator<(const ListedInput& a, const ListedInput& b) {
        return std::tie(a.input_index, a.led_to, a.explained) < std::tie(b.input_index, b.led_to, b.explained);
    }
};

// Returns whether the event also happens without the input. Of several faults or repairs that are each enough, only the
// first is listed, so later ones may have to be omitted as well.
bool is_independent_of(const sim::Config& config, const Inputs& inputs, const std::set<ListedInput>& all,
                       const ListedInput& listed, const EventKey& event, std::ptrdiff_t times) {
    const auto happens_without = [&](bool faults, bool repairs) {
        Inputs remaining;
        for (std::size_t i = 0; i < inputs.size(); ++i) {
            const sim::InputTraits traits = sim::traits_of(inputs[i].input);
            const bool is_fault = traits.meaning == sim::InputMeaning::Fault;
            const bool is_repair = traits.meaning == sim::InputMeaning::Repair ||
                                   traits.acts_on == sim::ActsOn::Links || traits.acts_on == sim::ActsOn::Network;
            const bool is_listed = all.contains({i, listed.led_to, listed.explained});
            const bool is_later_alternative =
                i > listed.input_index && ((faults && is_fault && !is_listed) || (repairs && is_repair));
            const bool is_other_membership_change =
                (faults || repairs) && traits.acts_on == sim::ActsOn::Members &&
                sim::traits_of(inputs[listed.input_index].input).acts_on == sim::ActsOn::Members;
            if (i != listed.input_index && !is_later_alternative && !is_other_membership_change)
                remaining.push_back(inputs[i]);
        }
        return std::ranges::count(events_of(config, remaining, event.at), event) >= times;
    };
    return happens_without(false, false) && happens_without(true, false) && happens_without(false, true) &&
           happens_without(true, true);
}

// Returns whether the input stopped a node that the client sent a request to. That counts as a cause even if the node
// could not have answered anyway.
bool stopped_requested_node(const history::History& history, const Record& input, std::uint64_t effect) {
    const Record client = history.event(effect).record;
    if (input.kind != Record::Kind::Input || client.kind != Record::Kind::Client) return false;
    return std::ranges::any_of(history::EventRange(history, 1, effect), [&](const history::RecordedEvent& recorded) {
        return recorded.record.is(sim::MessageEvent::Kind::Sent) && recorded.record.client == client.client &&
               recorded.record.node >= raft::kMaxNodes && recorded.record.peer == input.node;
    });
}

// Returns whether all causes of the event in a run without the input also happen with it. If not, the input is a cause
// because it prevented something else that would have been enough.
bool happens_by_same_steps(const sim::Config& config, Inputs inputs, std::size_t input_index, const EventKey& event,
                           const std::vector<EventKey>& events) {
    inputs.erase(inputs.begin() + static_cast<std::ptrdiff_t>(input_index));
    const std::vector<EventKey> events_without = events_of(config, inputs, event.at);
    const auto same = static_cast<std::uint64_t>(std::ranges::find(events_without, event) - events_without.begin());
    history::Run run(config, inputs);
    run.at(event.at);
    bool all = true;
    why::each_cause(run, {{0, event.at}, same + 1}, 0, [&](const history::RecordedEvent& cause, std::uint64_t) {
        all = all && std::ranges::count(events, events_without[cause.number() - 1]) != 0;
    });
    return all;
}

TEST(CauseLists, include_an_input_only_if_omitting_it_changes_its_effect) {
    Findings findings;
    int checked = 0;
    each_lecture([&](std::uint64_t seed, const sim::testing::VariedRun& lecture, history::Run& run) {
        const sim::Config& config = lecture.config;
        const Inputs& inputs = lecture.inputs;
        std::set<ListedInput> all;
        for (const why::EventAt& event : newest_node_events(run.history(0), lecture.moment)) {
            why::each_cause(run, event, 0, [&](const history::RecordedEvent& recorded, std::uint64_t led_to) {
                const auto input_index = input_index_of(recorded.record, inputs);
                if (!input_index || led_to == 0) return;
                const bool stops = std::holds_alternative<sim::Kill>(inputs[*input_index].input) ||
                                   std::holds_alternative<sim::Pause>(inputs[*input_index].input);
                if (!stops || !stopped_requested_node(run.history(0), recorded.record, led_to))
                    all.insert({*input_index, led_to, event.number});
            });
        }
        const std::vector<EventKey> events = events_of(config, inputs, lecture.moment);
        for (const ListedInput& listed : all) {
            const EventKey& event = events[listed.led_to - 1];
            const EventKey& explained = events[listed.explained - 1];
            if (event.variant_index == kMessage) continue; // several messages may be alike
            ++checked;
            if (!is_independent_of(config, inputs, all, listed, event, std::ranges::count(events, event)) ||
                !is_independent_of(config, inputs, all, listed, explained, std::ranges::count(events, explained)) ||
                !happens_by_same_steps(config, inputs, listed.input_index, explained, events))
                continue;
            findings.add(std::string(sim::name_of(inputs[listed.input_index].input)) + " did not lead to " +
                             std::string(raft::name_of(event.kind)),
                         seed, event.at);
        }
    });
    EXPECT_GT(checked, tests::by_size(250, 1000));
}

} // namespace
