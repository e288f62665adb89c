// The texts about disabled rules, mistakes and storage faults, and about the runs in which they break the cluster.
#pragma once

#include <string>
#include <vector>

#include "raft/explore/explorer.h"
#include "raft/explore/story.h"
#include "render/scene/catalog.h"

namespace app {

// The name of a mistake or fault, or of the rule that is missing.
std::string flaw_name(const explore::Flaw& flaw, const render::Catalog& catalog);

// Like flaw_name, for use outside a list of rules: "Without the rule “one vote per term”".
std::string flaw_title(const explore::Flaw& flaw, const render::Catalog& catalog);

struct FlawCard {
    std::string does;   // what the flawed code does; empty for a missing rule
    std::string says;   // what the paper says
    std::string breaks; // what the flaw breaks, or what it costs if nothing breaks
};

FlawCard card_of(const explore::Flaw& flaw, const render::Catalog& catalog);

// The card as one paragraph, with its labels in **bold**.
std::string card_text(const explore::Flaw& flaw, const render::Catalog& catalog);

// One text for each step of the story. What a flaw makes a node do is in **bold**. It runs the engine.
std::vector<std::string> step_texts(const explore::Story& story, const render::Catalog& catalog);

// The name of what breaks, such as "Election Safety"; empty if nothing does.
std::string breakage_name(const explore::Breakage& breakage, const render::Catalog& catalog);

// What breaks, with the two facts that contradict each other.
std::string breakage_text(const explore::Breakage& breakage, const render::Catalog& catalog);

// What the correct cluster does differently at the time of explore::first_departure.
std::string departure_text(const explore::Story& story, const history::History& correct, sim::Time at,
                           const render::Catalog& catalog);

// "3 nodes, terms ≤ 2, log ≤ 1, with crashes".
std::string bounds_text(const explore::Bounds& bounds, const render::Catalog& catalog);

// "1,234,567".
std::string grouped_number(std::uint64_t number);

// Says exactly what a search has shown, whether or not it has finished: one sentence, and one for each of its bounds.
std::vector<std::string> verdict_of(const explore::Explorer& explorer, const render::Catalog& catalog);

} // namespace app
