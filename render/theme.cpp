#include "render/theme.h"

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
    .terms = {{{rgb(0x2B4684), rgb(0xFFFFFF), rgb(0x2B4684)},
               {rgb(0x895BD0), rgb(0xFFFFFF), rgb(0x6F45B5)},
               {rgb(0x4E4E00), rgb(0xFFFFFF), rgb(0x4E4E00)},
               {rgb(0xB05966), rgb(0xFFFFFF), rgb(0x9E4A5E)},
               {rgb(0x6C2B3E), rgb(0xFFFFFF), rgb(0x6C2B3E)},
               {rgb(0x607E07), rgb(0xFFFFFF), rgb(0x56700A)}}},
    .no_term = {rgb(0x57636F), rgb(0xFFFFFF), rgb(0x57636F)},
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
    .terms = {{{rgb(0x4A69C8), rgb(0xFFFFFF), rgb(0x98AEF2)},
               {rgb(0xBFA6F0), rgb(0x14191F), rgb(0xBFA6F0)},
               {rgb(0x6F7818), rgb(0xFFFFFF), rgb(0xBFC85A)},
               {rgb(0xD29696), rgb(0x14191F), rgb(0xD29696)},
               {rgb(0x9A5E6D), rgb(0xFFFFFF), rgb(0xDFA3AF)},
               {rgb(0x8FBC32), rgb(0x14191F), rgb(0x8FBC32)}}},
    .no_term = {rgb(0xA3AFBC), rgb(0x14191F), rgb(0xA3AFBC)},
};

} // namespace

const Theme& light_theme() {
    return kLight;
}
const Theme& dark_theme() {
    return kDark;
}

const TermColors& term_colors(const Theme& theme, raft::Term term) {
    return term == 0 ? theme.no_term : theme.terms[(term - 1) % theme.terms.size()];
}

Color pale_fill(const Theme& theme, const TermColors& term) {
    return mixed(term.fill, theme.surface, 0.28F);
}

Color just_committed_fill(const TermColors& term) {
    const bool light_text = luminance(term.on_fill) > luminance(term.fill);
    return mixed(term.fill, light_text ? rgb(0x0B1016) : rgb(0xFFFFFF), 0.45F);
}

} // namespace render
