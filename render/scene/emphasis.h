// Decides which items of a picture are highlighted, and computes dimmed colours for the rest.
#pragma once

#include "raft/sim/world.h"
#include "render/scene/theme.h"
#include "render/scene/view.h"

namespace render {

// Returns whether the view highlights the target. A node also counts if one of its parts or log entries is highlighted.
bool is_highlighted(const View& view, const Target& target);
bool is_highlighted(const View& view, raft::NodeId node, NodePart part);

// Returns whether any log or entry is highlighted.
bool highlights_logs(const View& view);

// Returns whether the target has a halo. It has one while the pointer is on its name in a sentence, and while it is
// highlighted in a view that does not dim the rest.
bool has_halo(const View& view, const sim::World& world, const Target& target);

// Returns whether the target keeps its colours while others are dimmed. It does so if:
// * it is highlighted, or belongs to something that is,
// * a lesson's step is about it,
// * it is part of a violation, or
// * it differs from the compared world.
bool is_emphasized(const View& view, const sim::World& world, const Target& target);

bool is_client_message(const raft::Message& message);
bool is_message_visible(const VisibleParts& visible, const raft::Message& message);

// Returns whether at least one highlighted item is visible in this world.
bool highlights_anything(const View& view, const sim::World& world);

// Mixes every colour with the background; `strength` (0 to 1) is the share of the colour that remains. The result is
// opaque, so that the screen and SVG files look the same.
Theme dimmed_theme(const Theme& theme, float strength = 0.35F);

// The theme for nodes that are drawn as databases, without colours for roles.
Theme neutral_theme(const Theme& theme);

// The themes of one picture.
struct StageThemes {
    Theme normal;
    Theme faint;  // for links to highlighted nodes
    Theme dimmed; // for everything else that is dimmed
};
StageThemes stage_themes(const View& view, const sim::World& world);

} // namespace render
