#include "raft/why/what_if/rule_effect.h"

#include <optional>

#include "raft/sim/cursor.h"

namespace why::inline abi {

RuleEffect effect_of_rule(raft::Rule rule, const sim::Config& config, const sim::InputSequence& inputs,
                          sim::Time until) {
    constexpr std::uint64_t kMaxEvents = 500'000; // Keeps the window responsive.
    std::optional<sim::Time> first;
    const auto observe = [&](const sim::World&, const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        if (!first && acted != nullptr && acted->event.disabled.contains(rule)) first = event.at;
    };
    sim::Cursor cursor(config);
    cursor.play_some(inputs, until, kMaxEvents, sim::Listener(observe));
    return {.matters = first.has_value(), .at = first.value_or(cursor.now())};
}

} // namespace why::inline abi
