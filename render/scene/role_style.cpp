#include "render/scene/role_style.h"

namespace render {

RoleColors colors_of(const Theme& theme, DisplayedRole role) {
    switch (role) {
        case DisplayedRole::Follower: return {theme.follower, theme.follower_fill, theme.follower_text};
        case DisplayedRole::Candidate: return {theme.candidate, theme.candidate_fill, theme.candidate_text};
        case DisplayedRole::Leader: return {theme.leader, theme.leader_fill, theme.leader_text};
        case DisplayedRole::Stopped: return {theme.stopped, theme.stopped_fill, theme.muted_text};
    }
    return {};
}

std::string_view role_key(DisplayedRole role) {
    switch (role) {
        case DisplayedRole::Follower: return "role.follower";
        case DisplayedRole::Candidate: return "role.candidate";
        case DisplayedRole::Leader: return "role.leader";
        case DisplayedRole::Stopped: return "role.stopped";
    }
    return "";
}

} // namespace render
