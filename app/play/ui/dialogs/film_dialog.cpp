#include "app/play/ui/dialogs/film_dialog.h"

#include <fmt/format.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/dialog_window.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/session/film_plan.h"
#include "app/play/session/playback_speed.h"
#include "render/scene/format.h"

namespace app {
namespace {

// In em.
constexpr float kFilmDialogWidth = 42;
constexpr float kTimeFieldWidth = 5;
constexpr float kSpeedFieldWidth = 7;

void draw_film_progress(const Style& style, const FilmProgress& film, Actions& actions) {
    const float fraction = static_cast<float>(film.frames_done) / static_cast<float>(std::max(1, film.frame_count));
    text_colored(style.catalog.fill("film.records", {{"done", std::to_string(film.frames_done)},
                                                     {"count", std::to_string(film.frame_count)}}),
                 style.theme.text);
    ImGui::ProgressBar(fraction, {-FLT_MIN, style.em * 0.6F}, "");
    ImGui::Dummy({0, style.em * 0.2F});
    if (ImGui::Button(style.imgui_label("film.stop", "stop_film").c_str())) actions.emplace_back(StopFilm{});
}

void show_waiting(const Style& style, Actions& actions) {
    if (!begin_dialog(style, style.text("film.title"), "film_waiting", kFilmDialogWidth, actions)) return;
    text_wrapped(style.text("film.probing"), style.theme.muted_text);
    end_dialog();
}

// Returns a list such as ".mp4, .webm or .gif".
std::string listed_endings(const FilmKinds& kinds, const render::Catalog& catalog) {
    std::string list;
    for (const FilmKind kind : kinds) {
        if (!list.empty()) list += catalog.get(kind == kinds.back() ? "film.endings_or" : "act.comma");
        list += extension_of(kind);
    }
    return list;
}

void draw_film_duration(const Style& style, const RecordFilm& film, bool uses_slow_motion) {
    const FilmTimes times{.from = film.from, .to = film.to, .speed = film.speed};
    const double seconds = static_cast<double>(times.frame_count()) / kFilmFrameRate;
    const std::string_view key = uses_slow_motion ? "film.lasts_longer" : "film.lasts";
    text_wrapped(style.catalog.fill(key, {{"seconds", fmt::format("{:.1f}", seconds)}}), style.theme.text);
}

} // namespace

void time_range_fields(const Style& style, std::string& from, std::string& to) {
    const auto time_field = [&](std::string_view key, const char* id, std::string& value) {
        ImGui::AlignTextToFramePadding();
        text_colored(style.text(key), style.theme.muted_text);
        ImGui::SameLine(0, style.em * 0.5F);
        ImGui::SetNextItemWidth(style.em * kTimeFieldWidth);
        ImGui::InputText(id, &value, ImGuiInputTextFlags_AutoSelectAll);
        describe_field(value);
        ImGui::SameLine(0, style.em);
    };
    time_field("film.from", "###film_from", from);
    time_field("film.to", "###film_to", to);
    text_colored(style.text("film.seconds"), style.theme.muted_text);
}

void FilmDialog::init(const DialogContext& context) {
    const sim::Time end = context.session.end();
    const sim::Time from = std::min(context.view_state.visible_from, end);
    const sim::Time to = std::max(from + sim::kMillisecond, std::min(context.view_state.visible_to, end));
    std::filesystem::path path = context.suggested_path;
    path.replace_extension(context.film_kinds->empty() ? "" : extension_of(context.film_kinds->front()));
    checked_path_.clear();
    form_ = {.from = render::seconds(from, 3),
             .to = render::seconds(to, 3),
             .speed = context.session.speed(),
             .path = path.string(),
             .has_captions = context.policy.has_captions};
}

void FilmDialog::draw_fields(const Style& style) {
    time_range_fields(style, form_.from, form_.to);
    ImGui::AlignTextToFramePadding();
    text_colored(style.text("film.speed"), style.theme.muted_text);
    ImGui::SameLine(0, style.em * 0.5F);
    if (begin_combo(style, "###film_speed", speed_name(form_.speed).c_str(), style.em * kSpeedFieldWidth)) {
        for (const double speed : kSpeeds) {
            const bool selected = speed == form_.speed;
            if (combo_item(speed_name(speed), selected)) form_.speed = speed;
        }
        end_combo();
    }
    ImGui::SetNextItemWidth(-FLT_MIN);
    ImGui::InputText("###film_path", &form_.path);
    describe_field(form_.path, style.text("spoken.file"));
    if (form_.kinds.empty()) return;
    const TextStyle text_style(style, kSmall);
    text_wrapped(style.catalog.fill("film.hint", {{"endings", listed_endings(form_.kinds, style.catalog)}}),
                 style.theme.muted_text);
}

// Checks the file system only when the path has changed, not in every frame.
bool FilmDialog::would_overwrite(const RecordFilm& film) {
    if (film.path != checked_path_) {
        std::error_code error;
        exists_ = std::filesystem::exists(film.path, error);
        checked_path_ = film.path;
    }
    return exists_;
}

void FilmDialog::show(const Style& style, const DialogContext& context, Actions& actions) {
    if (!context.film_kinds) {
        show_waiting(style, actions);
        return;
    }
    if (!open_) {
        open_ = true;
        init(context);
    }
    if (!begin_dialog(style, style.text("film.title"), "film_window", kFilmDialogWidth, actions)) return;
    if (context.film) {
        draw_film_progress(style, *context.film, actions);
        end_dialog();
        return;
    }
    form_.kinds = *context.film_kinds;
    bool wants_slow_motion = context.window.settings.slow_motion;
    {
        const DialogBody body(style);
        draw_fields(style);
        if (checkbox(style, style.imgui_label("menu.slow_motion", "film_slow_motion").c_str(), &wants_slow_motion)) {
            actions.emplace_back(ToggleSlowMotion{});
        }
        // The film of a lesson has the text of its card.
        if (context.policy.has_captions)
            checkbox(style, style.imgui_label("film.captions", "film_captions").c_str(), &form_.has_captions);
    }
    const auto parsed = read_film_form(form_);
    const auto* film = std::get_if<RecordFilm>(&parsed);
    if (film == nullptr) {
        Notice problem = std::get<Notice>(parsed);
        problem.values = {{"endings", listed_endings(form_.kinds, style.catalog)}};
        text_wrapped(text_of(problem, style.catalog), style.theme.trouble_text);
    } else {
        const bool uses_slow_motion = wants_slow_motion && has_slow_motion(film->speed) && context.policy.has_captions;
        draw_film_duration(style, *film, uses_slow_motion);
    }
    const bool overwrites = film != nullptr && would_overwrite(*film);
    if (overwrites) {
        const std::string name = std::filesystem::path(film->path).filename().string();
        text_wrapped(style.catalog.fill("file.replaces", {{"name", name}}), style.theme.trouble_text);
    }
    ImGui::Dummy({0, style.em * 0.2F});
    const std::string_view button = overwrites ? "file.replace" : "film.record";
    const bool accepted = primary_button(style, style.imgui_label(button, "accept").c_str(), film != nullptr);
    cancel_button(style, actions);
    if (film != nullptr && (accepted || enter_accepts(false))) actions.emplace_back(*film);
    end_dialog();
}

} // namespace app
