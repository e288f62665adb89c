// A text field never changes the text. tests/web/text_test.py has the same promises for the browser's fields.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <imgui_internal.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <array>
#include <random>

#include "app/framework/ui/accessibility_tree.h"
#include "app/framework/ui/input_text.h"
#include "raft/core/utf8.h"
#include "tests/app/practice/practice_helpers.h"
#include "tests/sweep.h"

namespace app_tests {
namespace {

std::string stored_essay(Interface& ui) {
    const auto& answers = app::practice_state(ui.program().workspace()).progress.find("essays").answers;
    return answers.contains("timing") ? answers.at("timing").front() : "";
}

void paste_into_field(Interface& ui, const std::string& text) {
    ImGui::SetClipboardText(text.c_str());
    ui.press("Ctrl V");
}

std::string long_paragraph(int sentences) {
    std::string text;
    for (int i = 0; i < sentences; ++i)
        text += "Random timeouts resolve split votes. 随机超时可以化解选票被瓜分的情况。";
    return text;
}

TEST(TextFields, a_row_of_a_spreadsheet_keeps_its_tabs_and_the_tab_key_still_moves_on) {
    Interface ui({.page = "place=practice"});
    ui.apply(app::OpenSetup{});
    const auto& screen = dynamic_cast<const app::SetupScreen&>(ui.program().screen());
    ui.click("paste_text");
    ASSERT_TRUE(ui.has_focus("logs_text"));
    ImGui::SetClipboardText("S1\t1\t1\t2");
    ui.queue(ImGuiKey_V, ImGuiMod_Ctrl);
    ui.queue(ImGuiKey_Tab);
    ui.run_frames();
    EXPECT_EQ(screen.editor().text(), "S1\t1\t1\t2");
    EXPECT_EQ(screen.editor().logs().front().terms.size(), 3U);
    EXPECT_FALSE(ui.has_focus("logs_text"));
}

TEST(TextFields, every_kind_of_line_break_is_pasted_as_one_and_escape_keeps_the_text) {
    Interface ui({.page = "essay=core"});
    ui.click("essay_timing");
    paste_into_field(ui, "a\r\nb\rc\vd\n\n𠮷\t😀\n");
    ui.press("Esc");
    EXPECT_FALSE(ImGui::GetIO().WantTextInput);
    EXPECT_EQ(stored_essay(ui), "a\nb\nc\nd\n\n𠮷\t😀\n");
}

TEST(TextFields, a_single_line_gets_spaces_for_pasted_tabs_and_line_breaks) {
    Interface ui({.page = "place=learn"});
    ui.press("Ctrl K");
    ui.run_frames();
    paste_into_field(ui, "two\tleaders\r\nin one\rterm\r\n");
    EXPECT_STREQ(ImGui::GetInputTextState(ImGui::GetActiveID())->TextA.Data, "two leaders in one term");
}

TEST(TextFields, a_wrapped_essay_survives_cutting_and_pasting_and_a_key_that_replaces_it_can_be_undone) {
    Interface ui({.size = {393, 660}, .page = "essay=core"});
    const std::string essay = long_paragraph(20);
    ui.click("essay_timing");
    paste_into_field(ui, essay);
    for (const char* key : {"Ctrl A", "Ctrl X", "Ctrl V"})
        ui.press(key);
    EXPECT_EQ(ImGui::GetClipboardText(), essay);
    EXPECT_EQ(stored_essay(ui), essay);
    ui.press("Ctrl A");
    ui.type("x");
    ui.press("Ctrl Z");
    ui.press("Ctrl Z");
    EXPECT_EQ(stored_essay(ui), essay);
}

TEST(TextFields, a_click_into_a_wrapped_essay_puts_the_cursor_at_the_word_under_it) {
    Interface ui({.size = {393, 660}, .page = "essay=core"});
    const std::string first(30, 'a'); // no two of these fit on a line
    const std::string second(30, 'b');
    practice_helpers::fill_field(ui, "essay_timing", first + ' ' + second);
    ui.press("Esc");
    ui.run_frames(30); // a second click must not make a double click
    const render::Rect field = ui.rect_of("essay_timing").value();
    ui.click_at({field.x + 2, field.center().y});
    ui.type("!");
    EXPECT_EQ(stored_essay(ui), first + " !" + second);
}

TEST(TextFields, a_pin_takes_only_digits_and_is_kept_from_screen_readers) {
    Interface ui;
    const app::Style style{ui.program().theme(), languages(), "en", ui.program().catalog(), ui.fonts()};
    app::AccessibilityTree tree;
    std::string pin;
    std::vector<app::NativeField> fields;
    const auto draw_frames = [&] {
        for (int frame = 0; frame < 4; ++frame) {
            ui.in_frame([&] {
                app::NativeFields native;
                tree.refresh();
                tree.begin_frame(style, true);
                ImGui::Begin("###pin_window");
                ImGui::InputText("###pin", &pin, ImGuiInputTextFlags_Password | ImGuiInputTextFlags_CharsDecimal);
                app::describe_field(pin, "PIN");
                ImGui::End();
                tree.end_frame(0);
                fields = native.fields;
            });
        }
    };
    draw_frames();
    ASSERT_EQ(fields.size(), 1U);
    EXPECT_TRUE(fields.front().takes_only_digits);
    tree.request({app::AccessibleRequest::Kind::Fill, fields.front().id, "1x２ 34\n"});
    draw_frames();
    EXPECT_EQ(pin, "1234");
    EXPECT_EQ(std::ranges::find(tree.nodes(), "PIN", &app::AccessibleNode::name)->value, "");
}

// What a field should hold, as a plain string. Positions are in bytes.
struct PlainEditor {
    std::string text;
    std::size_t anchor = 0;
    std::size_t cursor = 0;
    std::vector<std::string> earlier_texts;

    std::string selection() const { return text.substr(start(), end() - start()); }
    std::size_t start() const { return std::min(anchor, cursor); }
    std::size_t end() const { return std::max(anchor, cursor); }

    void extend_left() {
        const auto is_continuation = [](char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80; };
        if (cursor > 0) --cursor;
        while (is_continuation(text[cursor]))
            --cursor;
    }

    // Deleting the selection and inserting the new text are undone one after the other.
    void replace_selection(const std::string& inserted) {
        const std::size_t at = start();
        if (anchor != cursor) earlier_texts.push_back(text);
        text.erase(at, end() - at);
        if (!inserted.empty()) earlier_texts.push_back(text);
        text.insert(at, inserted);
        anchor = cursor = at + inserted.size();
    }

    void undo() {
        if (earlier_texts.empty()) return;
        text = earlier_texts.back();
        earlier_texts.pop_back();
    }
};

void make_random_edit(Interface& ui, PlainEditor& plain, std::mt19937& random) {
    const auto one_of = [&](const auto& choices) { return choices[random() % choices.size()]; };
    // Where these keys lead depends on the layout, but it is never inside a character.
    const auto take_cursor = [&] {
        const int cursor = ImGui::GetInputTextState(ImGui::GetActiveID())->GetCursorPos();
        plain.anchor = plain.cursor = static_cast<std::size_t>(cursor);
        EXPECT_NE(raft::first_character(plain.text.substr(plain.cursor)).code, U'\uFFFD');
    };
    enum Edit { Type, Paste, Enter, Backspace, Select, Cut, PasteAgain, Undo, Move, EditCount };
    switch (static_cast<Edit>(random() % EditCount)) {
        case Type: {
            const std::string typed = one_of(std::array{"a", " ", "选", "举", "😀"});
            ui.type(typed);
            return plain.replace_selection(typed);
        }
        case Paste:
            ImGui::SetClipboardText(one_of(std::array<std::string, 3>{"S1\t1\t2\n", "\t", long_paragraph(2)}).c_str());
            [[fallthrough]];
        case PasteAgain: ui.press("Ctrl V"); return plain.replace_selection(ImGui::GetClipboardText());
        case Enter: ui.press("Enter"); return plain.replace_selection("\n");
        case Backspace:
            ui.press("Backspace");
            if (plain.anchor == plain.cursor) plain.extend_left();
            return plain.replace_selection("");
        case Select:
            for (auto count = 1 + random() % 4; count > 0; --count) {
                ui.press("Shift ←");
                plain.extend_left();
            }
            return;
        case Cut:
            if (plain.anchor == plain.cursor) {
                ui.press("Ctrl A");
                plain.anchor = 0;
                plain.cursor = plain.text.size();
            }
            ui.press("Ctrl X");
            EXPECT_TRUE(plain.text.empty() || ImGui::GetClipboardText() == plain.selection());
            return plain.replace_selection("");
        case Undo:
            ui.press("Ctrl Z");
            plain.undo();
            return take_cursor();
        case Move:
        case EditCount: ui.press(one_of(std::array{"Ctrl ←", "Ctrl →", "↑", "↓", "Home", "End"})); return take_cursor();
    }
}

TEST(TextFields, random_edits_give_the_same_text_as_in_a_plain_string) {
    for (std::uint64_t seed = 1; seed <= tests::run_count(3, 40); ++seed) {
        Interface ui({.size = {393, 660}, .page = "essay=core"});
        ui.click("essay_timing");
        ImGui::SetClipboardText("\t");
        std::mt19937 random(static_cast<std::uint32_t>(seed));
        PlainEditor plain;
        for (int edit = 0; edit < 80; ++edit) {
            make_random_edit(ui, plain, random);
            ASSERT_EQ(stored_essay(ui), plain.text) << "seed " << seed << ", edit " << edit;
        }
    }
}

} // namespace
} // namespace app_tests
