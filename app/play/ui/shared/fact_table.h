// Tables of facts with a name and a value, for tooltips, menus and the side panel.
#pragma once

#include <span>

#include "app/framework/ui/style.h"
#include "app/play/text/target_facts.h"

namespace app {

// `Title` leaves out the lines of a card, and `Meanings` adds an explanation to each.
enum class FactDetail { Title, Values, Meanings };
void fact_card(const Style& style, const render::Target& target, const sim::World& world,
               FactDetail detail = FactDetail::Values);

// Shows the same card as a tooltip. Call set_next_window_beside first to position it beside the item.
void fact_tooltip(const Style& style, const render::Target& target, const sim::World& world,
                  FactDetail detail = FactDetail::Values);

void fact_table(const Style& style, std::span<const FactLine> lines);
void fact_table(const Style& style, std::span<const FactLine> lines, FactDetail detail);

} // namespace app
