// The style of a node by its role, which is the same on the stage and on the timeline.
#pragma once

#include <cstdint>
#include <string_view>

#include "raft/sim/world.h"
#include "render/scene/theme.h"

namespace render {

// A stopped process has no role.
enum class DisplayedRole : std::uint8_t { Follower, Candidate, Leader, Stopped };

constexpr DisplayedRole displayed_role_of(raft::Role role, bool up) {
    if (!up) return DisplayedRole::Stopped;
    switch (role) {
        case raft::Role::Follower: return DisplayedRole::Follower;
        case raft::Role::Candidate: return DisplayedRole::Candidate;
        case raft::Role::Leader: return DisplayedRole::Leader;
    }
    return DisplayedRole::Follower;
}

inline DisplayedRole displayed_role_of(const sim::Server& server) {
    return displayed_role_of(server.node.role, server.up);
}

struct RoleColors {
    Color line;
    Color fill;
    Color text;
};
RoleColors colors_of(const Theme& theme, DisplayedRole role);

// Returns the catalog key of the role's name.
std::string_view role_key(DisplayedRole role);

} // namespace render
