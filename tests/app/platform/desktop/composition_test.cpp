// The keys that correct an input method's unfinished word leave the finished text alone.
#include "app/platform/desktop/composition.h"

#include <GLFW/glfw3.h>
#include <gtest/gtest.h>

namespace app_tests {
namespace {

TEST(Composition, takes_backspace_until_its_own_letters_are_gone) {
    app::Composition composition;
    for (const int key : {GLFW_KEY_N, GLFW_KEY_I})
        EXPECT_FALSE(composition.takes_key(key, 0, 1));
    EXPECT_TRUE(composition.takes_key(GLFW_KEY_LEFT, 0, 2));
    EXPECT_FALSE(composition.takes_key(GLFW_KEY_F1, 0, 2));
    for (const bool is_taken : {true, true, false})
        EXPECT_EQ(composition.takes_key(GLFW_KEY_BACKSPACE, 0, 2), is_taken);
}

TEST(Composition, takes_the_enter_or_escape_that_ends_it_and_not_the_next) {
    for (const int key : {GLFW_KEY_ENTER, GLFW_KEY_KP_ENTER, GLFW_KEY_ESCAPE}) {
        app::Composition composition;
        composition.takes_key(GLFW_KEY_N, 0, 1);
        EXPECT_TRUE(composition.takes_key(key, 0, 2));
        EXPECT_FALSE(composition.takes_key(key, 0, 3));
    }
}

TEST(Composition, takes_nothing_after_a_character_or_a_shortcut_or_while_a_character_may_be_on_its_way) {
    app::Composition composition;
    composition.takes_key(GLFW_KEY_N, 0, 1);
    EXPECT_FALSE(composition.takes_key(GLFW_KEY_ENTER, 0, 1.01));
    composition.end();
    composition.takes_key(GLFW_KEY_A, GLFW_MOD_CONTROL, 2);
    EXPECT_FALSE(composition.takes_key(GLFW_KEY_BACKSPACE, 0, 3));
}

} // namespace
} // namespace app_tests
