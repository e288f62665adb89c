#include "app/play/ui/dialogs/slides_dialog.h"

#include <imgui_stdlib.h>

#include <filesystem>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/dialog_window.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/session/film_plan.h"
#include "app/play/session/run_actions.h"
#include "app/play/ui/dialogs/film_dialog.h"
#include "render/scene/format.h"

namespace app {
namespace {

void draw_slides_progress(const Style& style, const SlidesProgress& slides, Actions& actions) {
    const std::string text = style.catalog.fill(
        "slides.saving", {{"done", std::to_string(slides.done + 1)}, {"count", std::to_string(slides.count)}});
    text_colored(slides.count == 0 ? style.text("slides.playing") : text, style.theme.text);
    const float fraction = slides.count == 0 ? 0 : static_cast<float>(slides.done) / static_cast<float>(slides.count);
    ImGui::ProgressBar(fraction, {-FLT_MIN, style.em * 0.6F}, "");
    ImGui::Dummy({0, style.em * 0.2F});
    if (ImGui::Button(style.imgui_label("film.stop", "stop_slides").c_str()))
        actions.emplace_back(ShowDialog{Dialog::None});
}

} // namespace

void SlidesDialog::init(const DialogContext& context) {
    const sim::Time end = context.session.end_of_steps();
    from_ = "0";
    to_ = render::seconds(end, end % sim::kMillisecond == 0 ? 3 : 6);
    std::filesystem::path path = context.suggested_path;
    path.replace_filename(path.stem().string() + (context.window.is_in_browser ? "-steps.zip" : "-steps"));
    path_ = path.string();
    checked_path_.clear();
}

// Checks the file system only when the path has changed, not in every frame.
bool SlidesDialog::would_overwrite() {
    if (path_ != checked_path_) {
        std::error_code error;
        has_files_ = std::filesystem::is_regular_file(path_, error) ||
                     std::filesystem::exists(std::filesystem::path(path_) / "001.png", error);
        checked_path_ = path_;
    }
    return has_files_;
}

void SlidesDialog::draw_form(const Style& style, const DialogContext& context, Actions& actions) {
    const bool is_run = context.policy.has_captions;
    {
        const DialogBody body(style);
        text_wrapped(style.text(is_run ? "slides.about" : "slides.about_lesson"), style.theme.text);
        if (is_run) time_range_fields(style, from_, to_);
        // The browser chooses the folder of a download.
        if (!context.window.is_in_browser) {
            ImGui::SetNextItemWidth(-FLT_MIN);
            ImGui::InputText("###slides_path", &path_);
            describe_field(path_, style.text("spoken.file"));
            const TextStyle text_style(style, kSmall);
            text_wrapped(style.text("slides.hint"), style.theme.muted_text);
        }
    }
    const std::optional<sim::Time> from = parse_seconds(from_);
    const std::optional<sim::Time> to = parse_seconds(to_);
    const bool has_times = from && to && *from <= *to;
    if (!has_times) {
        text_wrapped(style.text("film.no_times"), style.theme.trouble_text);
    } else if (context.slides.problem) {
        text_wrapped(text_of(*context.slides.problem, style.catalog), style.theme.trouble_text);
    }
    const bool overwrites = !context.window.is_in_browser && would_overwrite();
    if (overwrites) text_wrapped(style.text("slides.replaces"), style.theme.trouble_text);
    ImGui::Dummy({0, style.em * 0.2F});
    const bool is_complete = has_times && !path_.empty();
    const std::string button = style.imgui_label(overwrites ? "file.replace" : "file.save", "accept");
    const bool is_accepted = primary_button(style, button.c_str(), is_complete);
    cancel_button(style, actions);
    if (is_complete && (is_accepted || enter_accepts(false))) actions.emplace_back(SaveSlides{path_, {*from, *to}});
}

void SlidesDialog::show(const Style& style, const DialogContext& context, Actions& actions) {
    constexpr float kWidth = 42; // em
    if (!std::exchange(is_open_, true)) init(context);
    if (!begin_dialog(style, style.text("slides.title"), "slides_window", kWidth, actions)) return;
    if (context.slides.is_working) {
        draw_slides_progress(style, context.slides, actions);
    } else {
        draw_form(style, context, actions);
    }
    end_dialog();
}

} // namespace app
