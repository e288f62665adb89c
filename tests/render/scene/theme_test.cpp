#include "render/scene/theme.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "render/scene/emphasis.h"
#include "tests/picture/color_difference.h"

namespace render {
namespace {

class ThemeTest : public testing::TestWithParam<const Theme*> {};

TEST_P(ThemeTest, text_contrasts_with_backgrounds) {
    const Theme& theme = *GetParam();
    const Color texts[]{theme.text,        theme.muted_text,  theme.follower_text, theme.candidate_text,
                        theme.leader_text, theme.client_text, theme.trouble_text};
    for (const Color text : texts) {
        EXPECT_GE(contrast(text, theme.background), 4.5);
        EXPECT_GE(contrast(text, theme.surface), 4.5);
    }
    EXPECT_GE(contrast(theme.text, theme.sunken), 4.5);
}

TEST_P(ThemeTest, text_in_a_node_contrasts_with_its_fill) {
    const Theme& theme = *GetParam();
    for (const Color fill : {theme.follower_fill, theme.candidate_fill, theme.leader_fill, theme.stopped_fill}) {
        EXPECT_GE(contrast(theme.text, fill), 4.5);
        EXPECT_GE(contrast(theme.muted_text, fill), 4.5);
    }
}

TEST_P(ThemeTest, digits_and_borders_of_entries_contrast_with_every_term) {
    const Theme& theme = *GetParam();
    for (raft::Term term = 0; term <= theme.terms.size(); ++term) {
        EXPECT_GE(contrast(theme.text, term_fill(theme, term)), 4.5);
        EXPECT_GE(contrast(theme.entry_border, term_fill(theme, term)), 3);
    }
    EXPECT_GE(contrast(theme.entry_border, theme.background), 3);
}

constexpr double kMinIconContrast = 3;

TEST_P(ThemeTest, role_colors_contrast_with_their_surroundings) {
    const Theme& theme = *GetParam();
    const std::pair<Color, Color> roles[]{{theme.follower, theme.follower_fill},
                                          {theme.candidate, theme.candidate_fill},
                                          {theme.leader, theme.leader_fill},
                                          {theme.stopped, theme.stopped_fill}};
    for (const auto& [line, fill] : roles) {
        EXPECT_GE(contrast(line, theme.background), kMinIconContrast);
        EXPECT_GE(contrast(line, theme.surface), kMinIconContrast);
        EXPECT_GE(contrast(line, theme.ring_track), kMinIconContrast) << "of a timeout ring on its track";
        EXPECT_GE(contrast(line, fill), kMinIconContrast) << "of a border, a star or a pip on its node";
        EXPECT_GE(contrast(theme.text, fill), kMinIconContrast) << "of the mark of a majority among pips";
    }
    for (const Color line : {theme.client, theme.trouble}) {
        EXPECT_GE(contrast(line, theme.background), kMinIconContrast);
        EXPECT_GE(contrast(line, theme.surface), kMinIconContrast);
        EXPECT_GE(contrast(line, theme.sunken), kMinIconContrast);
    }
    EXPECT_GE(contrast(theme.muted_text, theme.candidate_fill), kMinIconContrast) << "of a refused vote";
}

TEST_P(ThemeTest, links_contrast_with_the_stage) {
    EXPECT_GE(contrast(GetParam()->link, GetParam()->background), kMinIconContrast);
}

// A commit mark has the text colour and an outline in the surface colour.
TEST_P(ThemeTest, commit_marks_contrast_with_every_lane) {
    const Theme& theme = *GetParam();
    EXPECT_GE(contrast(theme.text, theme.surface), kMinIconContrast);
    for (const Color lane : {theme.follower, theme.candidate, theme.leader, theme.stopped})
        EXPECT_GE(contrast(theme.surface, lane), kMinIconContrast);
}

TEST_P(ThemeTest, selection_outline_contrasts_with_its_surroundings) {
    const Theme& theme = *GetParam();
    for (const Color background : {theme.background, theme.ring_track, theme.link})
        EXPECT_GE(contrast(theme.text, background), kMinIconContrast);
}

TEST_P(ThemeTest, dimmed_text_stays_readable) {
    const Theme& theme = *GetParam();
    for (const float strength : {0.35F, 0.6F}) {
        const Theme dimmed = dimmed_theme(theme, strength);
        for (const Color text_color : {dimmed.text, dimmed.muted_text, dimmed.follower_text, dimmed.candidate_text,
                                       dimmed.leader_text, dimmed.client_text, dimmed.trouble_text}) {
            EXPECT_GE(contrast(text_color, theme.background), 4.5);
            EXPECT_GE(contrast(text_color, dimmed.surface), 4.5);
        }
        for (const Color fill :
             {dimmed.follower_fill, dimmed.candidate_fill, dimmed.leader_fill, dimmed.stopped_fill}) {
            EXPECT_GE(contrast(dimmed.text, fill), 4.5);
            EXPECT_GE(contrast(dimmed.muted_text, fill), 4.5);
        }
        if (strength > 0.5F) continue; // only links are drawn at this strength
        for (const Color fill : dimmed.terms)
            EXPECT_GE(contrast(dimmed.text, fill), 4.5);
    }
}

// The digit identifies a term. Eight fills help with normal colour vision, and those of adjacent terms with any.
TEST_P(ThemeTest, terms_differ_from_each_other) {
    using picture_tests::Vision;
    const auto difference = [](raft::Term a, raft::Term b, Vision vision) {
        return picture_tests::difference(term_fill(*GetParam(), a), term_fill(*GetParam(), b), vision);
    };
    for (raft::Term term = 1; term <= 8; ++term) {
        for (raft::Term other = 1; other < term; ++other)
            EXPECT_GE(difference(term, other, Vision::Normal), 13) << "terms " << other << " and " << term;
        for (const Vision vision : {Vision::Protanopia, Vision::Deuteranopia, Vision::Tritanopia})
            EXPECT_GE(difference(term, term + 1, vision), 13)
                << "term " << term << ", vision " << static_cast<int>(vision);
    }
}

TEST_P(ThemeTest, terms_differ_from_roles_clients_and_faults) {
    const Theme& theme = *GetParam();
    for (const Color fill : theme.terms) {
        for (const Color other : {theme.candidate, theme.leader, theme.client, theme.trouble})
            EXPECT_GE(picture_tests::difference(fill, other, picture_tests::Vision::Normal), 13);
    }
}

INSTANTIATE_TEST_SUITE_P(Both, ThemeTest, testing::Values(&light_theme(), &dark_theme()),
                         [](const auto& param_info) { return param_info.param->dark ? "dark" : "light"; });

} // namespace
} // namespace render
