#include "app/play/ui/dialogs/save_lesson_dialog.h"

#include <imgui_internal.h>

#include <algorithm>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/dialog_window.h"
#include "app/framework/ui/page_widgets.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/files/document.h"
#include "app/play/lesson/run_as_lesson.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

// Draws the time and the name of a bookmark. If there is no bookmark at that time yet, typing sets one.
void bookmark_name_row(const Style& style, const sim::Bookmark& bookmark, const std::string& id, bool is_now,
                       Actions& actions) {
    const float field_x = ImGui::GetCursorPosX() + text_width(seconds_text(100 * sim::kSecond)) + style.em / 2;
    ImGui::AlignTextToFramePadding();
    text_colored(seconds_text(bookmark.at()), is_now ? style.theme.text : style.theme.muted_text);
    ImGui::SameLine();
    ImGui::SetCursorPosX(std::max(field_x, ImGui::GetCursorPosX()));
    if (is_now && ImGui::IsWindowAppearing() && style.touch_size == 0) ImGui::SetKeyboardFocusHere();
    const std::string_view hint = style.text(is_now ? "save_lesson.now" : "save_lesson.unnamed");
    const bool continues_typing = ImGui::GetCurrentContext()->ActiveIdHasBeenEditedBefore;
    if (const auto typed = text_field(id.c_str(), hint, step_text_of(bookmark))) {
        const std::string name = typed->empty() ? seconds_text(bookmark.at()) : *typed;
        actions.emplace_back(SetBookmark{bookmark.position, name, continues_typing});
    }
    if (lesson::count_characters(bookmark.name) > lesson::kMaxTextLength)
        prose(style, style.text("save_lesson.too_long"), style.theme.trouble_text, kSmall);
}

void bookmark_name_rows(const Style& style, const Session& session, Actions& actions) {
    std::vector<sim::Bookmark> rows = session.bookmarks();
    const auto current = std::ranges::lower_bound(rows, session.now(), {}, &sim::Bookmark::at);
    if (current == rows.end() || current->at() != session.now()) rows.insert(current, {session.position(), ""});
    for (std::size_t row = 0; row < rows.size(); ++row) {
        bookmark_name_row(style, rows[row], "###step_text" + std::to_string(row), rows[row].at() == session.now(),
                          actions);
    }
}

} // namespace

void save_lesson_dialog(const Style& style, const DialogContext& context, Actions& actions) {
    constexpr float kWidth = 42; // em
    if (!begin_dialog(style, style.text("save_lesson.heading"), "save_lesson_window", kWidth, actions)) return;
    const LessonDraft& draft = context.lesson_draft;
    {
        const DialogBody body(style);
        prose(style, style.text("save_lesson.about"), style.theme.text);
        section_heading(style, style.text("save_lesson.steps"));
        const std::size_t action_count = actions.size();
        bookmark_name_rows(style, context.session, actions);
        const bool has_named_step = actions.size() > action_count;
        if (has_named_step && draft.key.empty()) actions.emplace_back(StoreLessonDraft{{}, draft.title});
        section_heading(style, style.text("teacher.name"));
        if (auto typed = text_field("###title", style.text("save_lesson.untitled"), draft.title))
            actions.emplace_back(StoreLessonDraft{{}, std::move(*typed)});
    }
    ImGui::Dummy({0, style.em * 0.2F});
    const bool can_save = has_named_bookmark(context.session.bookmarks());
    if (primary_button(style, style.imgui_label("save_lesson.save", "accept").c_str(), can_save)) {
        const std::string title =
            file::normalize_text(draft.title).empty() ? std::string(style.text("save_lesson.untitled")) : draft.title;
        actions.emplace_back(SaveRunAsLesson{{}, title});
    }
    const std::string back = style.imgui_label("save_lesson.back", "back_to_run");
    continue_row(style, back);
    if (ImGui::Button(back.c_str())) actions.emplace_back(ShowDialog{Dialog::None});
    if (!draft.key.empty()) {
        const std::string discard = style.imgui_label("save_lesson.discard", "discard_draft");
        continue_row(style, discard);
        if (ImGui::Button(discard.c_str()))
            actions.insert(actions.end(), {RemoveLessonDraft{}, ShowDialog{Dialog::None}});
    }
    end_dialog();
}

} // namespace app
