#include "raft/why/rule_effect.h"

#include <optional>

#include "raft/sim/cursor.h"

namespace why {

RuleEffect effect_of_rule(raft::Rule rule, const sim::Config& config, const sim::Line& inputs, sim::Time until) {
    constexpr std::uint64_t kMostEvents = 500'000; // so that the window does not stand still
    std::optional<sim::Time> first;
    const auto look = [&](const sim::World&, const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.what);
        if (!first && acted != nullptr && acted->event.ignored.contains(rule)) first = event.at;
    };
    sim::Cursor cursor(config);
    cursor.play_some(inputs, until, kMostEvents, sim::Listener(look));
    return {.matters = first.has_value(), .at = first.value_or(cursor.now())};
}

} // namespace why
