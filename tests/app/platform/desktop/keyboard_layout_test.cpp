// Shortcuts with Ctrl follow the characters on the keys.
#include "app/platform/desktop/keyboard_layout.h"

#include <GLFW/glfw3.h>
#include <gtest/gtest.h>

namespace {

TEST(KeyboardLayout, finds_plus_minus_and_digits) {
    EXPECT_EQ(app::shortcut_key(GLFW_KEY_RIGHT_BRACKET, '+', false), ImGuiKey_Equal) << "German";
    EXPECT_EQ(app::shortcut_key(GLFW_KEY_MINUS, '+', false), ImGuiKey_Equal) << "Swedish";
    EXPECT_EQ(app::shortcut_key(GLFW_KEY_1, '+', true), ImGuiKey_Equal) << "Swiss";
    EXPECT_EQ(app::shortcut_key(GLFW_KEY_6, '-', false), ImGuiKey_Minus) << "French";
    EXPECT_EQ(app::shortcut_key(GLFW_KEY_0, '0', true), ImGuiKey_0) << "French";
    EXPECT_EQ(app::shortcut_key(GLFW_KEY_4, '\'', false), ImGuiKey_4) << "French";
}

TEST(KeyboardLayout, keeps_ctrl_1_where_that_key_types_a_plus) {
    EXPECT_EQ(app::shortcut_key(GLFW_KEY_1, '+', false), ImGuiKey_1) << "Czech";
    EXPECT_EQ(app::shortcut_key(GLFW_KEY_MINUS, '=', false), ImGuiKey_Equal) << "Czech";
}

TEST(KeyboardLayout, leaves_other_keys_to_the_backend) {
    EXPECT_EQ(app::shortcut_key(GLFW_KEY_Z, 'Z', true), ImGuiKey_None);
    EXPECT_EQ(app::shortcut_key(GLFW_KEY_1, '!', true), ImGuiKey_None);
    EXPECT_EQ(app::shortcut_key(GLFW_KEY_KP_ADD, '+', false), ImGuiKey_None);
}

} // namespace
