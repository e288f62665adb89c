#include "render/scene/theme.h"

namespace render {

namespace {

constexpr Color rgb(unsigned hex) {
    return {static_cast<std::uint8_t>(hex >> 16U), static_cast<std::uint8_t>(hex >> 8U & 0xFFU),
            static_cast<std::uint8_t>(hex & 0xFFU), 255};
}

constexpr Theme kLight{
    .dark = false,
    .background = rgb(0xFBFAF7),
    .surface = rgb(0xFFFFFF),
    .sunken = rgb(0xF1F3F5),
    .border = rgb(0xD9DEE4),
    .text = rgb(0x1F2933),
    .muted_text = rgb(0x57636F),
    .link = rgb(0x87929E),
    .ring_track = rgb(0xE6EAEE),
    .follower = rgb(0x52667A),
    .candidate = rgb(0xB47000),
    .leader = rgb(0x00875F),
    .stopped = rgb(0x77828E),
    .follower_fill = rgb(0xEAEEF2),
    .candidate_fill = rgb(0xFCF2DC),
    .leader_fill = rgb(0xE0F3EE),
    .stopped_fill = rgb(0xF0F2F4),
    .client = rgb(0xB4508F),
    .trouble = rgb(0xA8330A),
    .accent = rgb(0x0072B2),
    .follower_text = rgb(0x4A5D70),
    .candidate_text = rgb(0x855800),
    .leader_text = rgb(0x00714F),
    .client_text = rgb(0xA0427D),
    .trouble_text = rgb(0xA8330A),
    .entry_border = rgb(0x1F2933),
    .terms = {rgb(0xC4E1FF), rgb(0xBD9EE6), rgb(0xF9E4A5), rgb(0xB4FBF9), rgb(0xEFB0C1), rgb(0xD6FACE), rgb(0xF8B980),
              rgb(0x5FC1BC)},
};

constexpr Theme kDark{
    .dark = true,
    .background = rgb(0x14191F),
    .surface = rgb(0x1B2229),
    .sunken = rgb(0x252E37),
    .border = rgb(0x37424D),
    .text = rgb(0xE8EDF2),
    .muted_text = rgb(0xA3AFBC),
    .link = rgb(0x5E6A76),
    .ring_track = rgb(0x2C3640),
    .follower = rgb(0x9DB0C3),
    .candidate = rgb(0xE69F00),
    .leader = rgb(0x2DBD92),
    .stopped = rgb(0x7C8894),
    .follower_fill = rgb(0x222C36),
    .candidate_fill = rgb(0x392D12),
    .leader_fill = rgb(0x14382E),
    .stopped_fill = rgb(0x262E36),
    .client = rgb(0xDB84BB),
    .trouble = rgb(0xF5803E),
    .accent = rgb(0x56B4E9),
    .follower_text = rgb(0xA9BACB),
    .candidate_text = rgb(0xF0B429),
    .leader_text = rgb(0x45CDA3),
    .client_text = rgb(0xE59AC6),
    .trouble_text = rgb(0xFF9A60),
    .entry_border = rgb(0xE8EDF2),
    .terms = {rgb(0x2463C1), rgb(0x5C3971), rgb(0x845415), rgb(0x00666D), rgb(0x792149), rgb(0x2C7146), rgb(0xA22C0F),
              rgb(0x1E2AAD)},
};

} // namespace

const Theme& light_theme() {
    return kLight;
}
const Theme& dark_theme() {
    return kDark;
}

Color term_fill(const Theme& theme, raft::Term term) {
    return term == 0 ? theme.border : theme.terms[(term - 1) % theme.terms.size()];
}

} // namespace render
