#include "app/lab/ui/experiment_screen.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

#include "app/framework/ui/cards.h"
#include "app/framework/ui/key_input.h"
#include "app/framework/ui/menu_items.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/lab/lab_text.h"
#include "app/lab/ui/setting_controls.h"
#include "app/play/session/run_actions.h"
#include "app/play/text/spoken_text.h"
#include "raft/lab/trials_csv.h"
#include "render/scene/draw.h"
#include "render/timeline/timeline_scene.h"

namespace app {
namespace {

// In em.
constexpr float kSettingsWidth = 22;
constexpr float kPredictionWidth = 46;
constexpr float kWideLabMinWidth = 58;
constexpr float kWideLabMinHeight = 40;

void small_note(const Style& style, std::string_view text) {
    const TextStyle text_style(style, kSmall);
    text_wrapped(text, style.theme.muted_text);
}

float small_note_height(const Style& style, std::string_view text) {
    const TextStyle text_style(style, kSmall);
    return wrapped_height(text, ImGui::GetContentRegionAvail().x);
}

std::optional<std::size_t> nearest_dot(const std::vector<render::Point>& dots, render::Point at, float max_distance) {
    const auto distance = [at](render::Point dot) { return render::distance(dot, at); };
    const auto nearest = std::ranges::min_element(dots, {}, distance);
    if (nearest == dots.end() || distance(*nearest) > max_distance) return std::nullopt;
    return static_cast<std::size_t>(nearest - dots.begin());
}

// Draws the trial's timeline. It passes a current time after the end of the range, so that no playhead appears.
void draw_preview(const Style& style, const TrialPreview& preview, float height) {
    const auto [from, to] = preview.range;
    const render::View view = plain_view(style);
    render::Timeline timeline = render::timeline_of(preview.run.history(0), from, to);
    // In so little space, the crosses of messages to stopped nodes would hide the lanes that show why they are lost.
    std::erase_if(timeline.messages.arrows, [](const render::MessageArrow& arrow) {
        const bool is_lost_at_receiver = arrow.lost && arrow.end_fraction == 1;
        return is_lost_at_receiver && arrow.from != raft::kClientSide;
    });
    const render::Rect area{0, 0, ImGui::GetContentRegionAvail().x, height};
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    render::paint(render::timeline_scene(timeline, view, area, from, to, to + 1), *ImGui::GetWindowDrawList(),
                  style.fonts, {corner.x, corner.y});
    ImGui::Dummy({area.width, area.height});
}

} // namespace

ExperimentScreen::ExperimentScreen(const Workspace& workspace, lab::Experiment experiment, const CourseItem* item)
    : Screen(workspace),
      lab_(std::move(experiment)),
      item_(item),
      part_(lab_.experiment().prediction ? Part::Prediction : Part::Settings) {}

// --- Texts and links ---

std::string ExperimentScreen::result_text() const {
    const Language& language = workspace().language();
    if (const auto& refusal = lab_.refusal()) return refusal_text(*refusal, language.catalog);
    const lab::Summary& summary = lab_.result().summary;
    std::string sentence =
        result_sentence(lab_.experiment(), summary, summary.sorted().size() < lab_.view().trials, language);
    const std::optional<lab::Setting>& sweep = lab_.view().sweep;
    if (!sweep) return sentence;
    return language.catalog.fill(
        "lab.result_at",
        {{"setting", settings_text(lab_.view().settings, {&*sweep, 1}, language.catalog)}, {"result", sentence}});
}

std::vector<std::string> ExperimentScreen::notes() const {
    if (!has_plot()) return {};
    return result_notes(lab_.plot_request().samples(), workspace().language().catalog);
}

std::string ExperimentScreen::spoken_text() const {
    if (part_ == Part::Prediction) {
        const lab::Prediction& prediction = *lab_.experiment().prediction;
        std::vector<std::string> choices(prediction.choices.size());
        std::ranges::transform(prediction.choices, choices.begin(),
                               [&](const lab::Setup& choice) { return text_of(choice.title); });
        return lesson::strip_markup(text_of(prediction.question)) + " " + spoken_choices(choices);
    }
    if (part_ == Part::Conclusion) return lesson::strip_markup(text_of(lab_.experiment().conclusion));
    std::string text = lesson::strip_markup(verdict_text());
    if (!is_at_rest_) return text;
    append_spoken_line(text, lesson::strip_markup(result_text()));
    for (const std::string& note : notes())
        append_sentence(text, note, workspace().language().catalog);
    return text;
}

ShareLink ExperimentScreen::link() const {
    ShareLink link{.language = workspace().settings.language};
    if (item_ != nullptr) {
        link.page = item_->key();
    } else {
        link.run = file::compact_json(lab_.experiment().json);
    }
    if (part_ != Part::Prediction) link.screen_parameters = view_parameters(lab_.experiment(), lab_.view());
    return link;
}

std::string ExperimentScreen::address() const {
    if (item_ == nullptr) return {};
    return link_parameters({.page = item_->key(),
                            .language = workspace().settings.language,
                            .screen_parameters = part_ == Part::Prediction ? "" : parameters_at_rest_});
}

render::Scene ExperimentScreen::picture(const Style& style, render::Rect area) const {
    PlotRequest request = lab_.plot_request();
    request.selected.reset();
    return plot_picture_of(lab_.experiment(), request, workspace().language(), plain_view(style), area);
}

// --- Time and actions ---

// The trials get about half of each frame, also where drawing is slow.
void ExperimentScreen::tick(const Style& /*style*/, double seconds) {
    if (part_ == Part::Prediction) return;
    constexpr double kMinWorkSeconds = 0.006;
    constexpr double kMaxWorkSeconds = 0.02;
    const std::chrono::duration<double> budget(std::clamp(seconds / 2, kMinWorkSeconds, kMaxWorkSeconds));
    const auto end = std::chrono::steady_clock::now() + budget;
    lab_.work([end] { return std::chrono::steady_clock::now() < end; });
    if (lab_.is_busy()) {
        is_at_rest_ = false;
    } else if (!ImGui::IsAnyMouseDown()) {
        is_at_rest_ = true;
    }
    if (is_at_rest_) parameters_at_rest_ = view_parameters(lab_.experiment(), lab_.view());
}

void ExperimentScreen::show(const ShowView& next) {
    lab_.show(next.view);
    is_at_rest_ = false;
    if (next.fits_axis) keeps_axis_ = false;
    if (part_ == Part::Prediction) part_ = Part::Settings;
}

bool ExperimentScreen::apply(const Action& action, Actions& consequences) {
    const lab::Experiment& experiment = lab_.experiment();
    if (const auto* next = action.get_if<ShowView>()) {
        const auto removed = std::ranges::count_if(lab_.view().kept, [&](const lab::Settings& curve) {
            return std::ranges::count(next->view.kept, curve) == 0;
        });
        if (next->view.kept != lab_.view().kept) earlier_views_.push_back(lab_.view());
        if (removed > 0) {
            consequences.emplace_back(ShowNotice{
                {.key = "lab.curves_removed", .values = {{"count", std::to_string(removed)}}, .subject = UndoOffer{}}});
        }
        show(*next);
    } else if (action.is<ResetSettings>()) {
        earlier_views_.push_back(lab_.view());
        consequences.emplace_back(ShowNotice{{.key = "lab.was_reset", .subject = UndoOffer{}}});
        show({.view = first_view(experiment), .fits_axis = true});
    } else if (action.is<Undo>() && !earlier_views_.empty()) {
        show({.view = earlier_views_.back(), .fits_axis = true});
        earlier_views_.pop_back();
        consequences.emplace_back(DismissNotice{});
    } else if (const auto* predict = action.get_if<Predict>()) {
        prediction_ = *predict;
        part_ = Part::Trial;
        consequences.emplace_back(ShowView{.view = answer_view(experiment), .fits_axis = true});
    } else if (const auto* link = action.get_if<ApplyLinkParameters>()) {
        ShareLink unread; // collects the parameters that are not understood
        const LabView view = read_view(experiment, link->parameters, unread.ignored);
        parameters_at_rest_ = view_parameters(experiment, view);
        consequences.emplace_back(ShowView{.view = view, .fits_axis = true});
        if (const auto notice = notice_about(unread)) consequences.emplace_back(ShowNotice{*notice});
    } else if (const auto* wanted = action.get_if<ShowPart>()) {
        part_ = wanted->part;
    } else if (action.is<PageNext>()) {
        if (!show_next_step(consequences) && item_ != nullptr) consequences.emplace_back(OpenNextItem{});
    } else if (const auto* answer = action.get_if<PageChoice>()) {
        if (part_ == Part::Prediction && answer->choice < experiment.prediction->choices.size())
            consequences.emplace_back(Predict{{}, answer->choice});
    } else if (action.is<PageBack>()) {
        show_previous_step(consequences);
    } else if (action.is<SaveTrials>()) {
        std::vector<lab::Sample> samples;
        for (const LabResult* result : lab_.plot_request().results)
            samples.push_back(result->sample);
        consequences.emplace_back(OfferTextFile{experiment.id + ".csv", lab::write_csv(experiment, samples)});
    } else if (action.is<CopyLink>()) {
        ImGui::SetClipboardText(('#' + link_parameters(this->link())).c_str());
        consequences.emplace_back(ShowNotice{{.key = "lab.link_copied"}});
    } else {
        return false;
    }
    return true;
}

bool ExperimentScreen::show_next_step(Actions& consequences) {
    if (part_ == Part::Prediction) {
        consequences.emplace_back(Predict{});
    } else if (part_ != Part::Conclusion && !lab_.experiment().conclusion.empty()) {
        consequences.emplace_back(ShowPart{{}, Part::Conclusion});
    } else {
        return false;
    }
    return true;
}

// Returns to the prediction only while the view is unchanged, because answering again would discard the changes.
bool ExperimentScreen::show_previous_step(Actions& /*consequences*/) {
    if (part_ == Part::Conclusion) {
        part_ = Part::Trial;
    } else if (prediction_ && lab_.view() == answer_view(lab_.experiment())) {
        part_ = Part::Prediction;
        prediction_.reset();
    } else {
        return false;
    }
    return true;
}

void ExperimentScreen::begin_at(const LectureStep& step) {
    if (step_number(step) == 0) return;
    skip_to(step_number(step) == static_cast<std::uint64_t>(Part::Conclusion) ? Part::Conclusion : Part::Trial);
}

// Reveals the answer to the prediction, and shows a later part.
void ExperimentScreen::skip_to(Part part) {
    if (part_ == Part::Prediction) {
        prediction_ = Predict{};
        lab_.show(answer_view(lab_.experiment()));
    }
    part_ = lab_.experiment().conclusion.empty() ? Part::Trial : part;
}

// Shows a trial. The view takes on the trial's settings, which may be those of another column of a sweep.
void ExperimentScreen::select(const TrialId& trial, Actions& actions) const {
    LabView view = lab_.view();
    view.settings = trial.settings;
    view.trial = trial.number;
    actions.emplace_back(ShowView{{}, view});
    actions.emplace_back(ShowPart{{}, Part::Trial});
}

void ExperimentScreen::menu_items(const Style& style, const WindowContext& context, Actions& actions) const {
    const lab::Experiment& experiment = lab_.experiment();
    menu_rows(
        style,
        {{style.imgui_label("lab.reset", "reset"), ResetSettings{}},
         {style.imgui_label("lab.save_file", "save_file"), OfferTextFile{experiment.id + ".json", experiment.text}}},
        actions);
    const Topic* all = context.course.topic("experiments");
    if (all == nullptr) return;
    std::vector<MenuRow> others;
    for (const CourseItem* other : all->items()) {
        const std::string text = ellipsize(context.course.title(*other, workspace().language()),
                                           ImGui::GetIO().DisplaySize.x - 6 * style.em);
        if (other != item_) {
            others.push_back(
                {text + "###measure_" + other->id, OpenLink{link_to_measure(other->id, lab_.view().settings)}});
        }
    }
    submenu_of_rows(style, style.imgui_label("lab.same_cluster", "same_cluster"), others, actions);
}

// --- Parts ---

void ExperimentScreen::draw_prediction(const Style& style, Actions& actions) const {
    const lab::Experiment& experiment = lab_.experiment();
    ImGui::PushStyleVarY(ImGuiStyleVar_ItemSpacing, std::round(0.9F * style.em));
    title_text(style, title());
    prose(style, text_of(experiment.about), style.theme.text);
    section_heading(style, style.text("lab.predict"));
    prose(style, text_of(experiment.prediction->question), style.theme.text, kTitle);
    for (std::size_t i = 0; i < experiment.prediction->choices.size(); ++i) {
        const TextStyle text_style(style, kTitle);
        if (list_row(style, {"predict" + std::to_string(i), text_of(experiment.prediction->choices[i].title)}))
            actions.emplace_back(Predict{{}, i});
    }
    if (flat_button(style, style.imgui_label("lab.skip", "skip").c_str()))
        actions.emplace_back(ShowView{{}, lab_.view()});
    ImGui::PopStyleVar();
}

void ExperimentScreen::draw_settings(const Style& style, Actions& actions) const {
    std::optional<lab::Setting> mistyped;
    ImGui::PushStyleVarY(ImGuiStyleVar_ItemSpacing, std::round(style.em * (style.touch_size > 0 ? 0.3F : 0.8F)));
    const LabView view = setting_controls(style, lab_.experiment(), lab_.view(), mistyped);
    ImGui::PopStyleVar();
    const bool removes_curves = view.sweep != lab_.view().sweep || view.kept.size() < lab_.view().kept.size();
    if (view != lab_.view()) actions.emplace_back(ShowView{.view = view, .fits_axis = removes_curves});
    if (mistyped) {
        const auto text = [&](std::int64_t limit) {
            return setting_value_text(*mistyped, {limit, limit}, style.catalog);
        };
        const lab::SettingInfo& info = lab::info(*mistyped);
        actions.emplace_back(ShowNotice{{true,
                                         info.kind == lab::SettingInfo::Kind::Range ? "lab.enter_range" : "setup.empty",
                                         {{"least", text(info.limits.min)}, {"most", text(info.limits.max)}}}});
    }
    prose(style, unstable_timing_text(lab_.view().settings, style.catalog), style.theme.trouble_text, kSmall);
    small_note(style, lesson::strip_markup(text_of(lab_.experiment().about)));
}

// The buttons are disabled until all trials have run, so that the files are the same every time.
void ExperimentScreen::draw_save_buttons(const Style& style, const WindowContext& context, Actions& actions) const {
    ImGui::BeginDisabled(!has_plot() || lab_.progress() < 1);
    if (ImGui::Button(style.imgui_label("lab.save_plot", "save_plot").c_str()))
        actions.emplace_back(ShowDialog{Dialog::Export});
    continue_row(style, style.text("lab.save_csv"));
    if (ImGui::Button(style.imgui_label("lab.save_csv", "save_csv").c_str())) actions.emplace_back(SaveTrials{});
    ImGui::EndDisabled();
    if (!context.can_share && item_ == nullptr) return; // only a browser can pack a file into a link
    continue_row(style, style.text("lab.link"));
    if (ImGui::Button(style.imgui_label("lab.link", "link").c_str()))
        actions.push_back(context.can_share ? Action(ShareView{}) : CopyLink{});
}

void ExperimentScreen::draw_confidence(const Style& style) const {
    if (has_plot()) small_note(style, confidence_text(lab_.result().summary, lab_.experiment().unit, style.catalog));
}

void ExperimentScreen::draw_notes(const Style& style) const {
    for (const std::string& note : notes())
        prose(style, note, style.theme.trouble_text, kSmall);
}

bool ExperimentScreen::is_prediction_wrong() const {
    return prediction_ && prediction_->choice && *prediction_->choice != lab_.experiment().prediction->right;
}

// Says whether the prediction was right, as long as the settings are those of the right answer.
std::string ExperimentScreen::verdict_text() const {
    if (!prediction_) return {};
    const lab::Prediction& prediction = *lab_.experiment().prediction;
    const lab::Setup& right = prediction.choices[prediction.right];
    if (lab_.view().settings != right.settings) return {};
    const render::Catalog& catalog = workspace().language().catalog;
    const char* const verdict = is_prediction_wrong() ? "lab.predicted_wrong" : "lab.predicted_right";
    std::string text =
        catalog.fill(prediction_->choice ? verdict : "lab.predicted_nothing", {{"right", text_of(right.title)}});
    append_sentence(text, text_of(prediction.why), catalog);
    return text;
}

void ExperimentScreen::draw_verdict(const Style& style) const {
    const std::string text = verdict_text();
    if (text.empty()) return;
    tinted_box(style, is_prediction_wrong() ? style.theme.trouble : style.theme.leader,
               [&] { prose(style, text, style.theme.text); });
}

void ExperimentScreen::draw_heading(const Style& style, bool is_compact, Actions& actions) const {
    float size = lab_.view().sweep ? kTitle : render::kHugeText;
    if (is_compact && !style.presenting) size = kNormal;
    prose(style, result_text(), lab_.refusal() ? style.theme.trouble_text : style.theme.text, size);
    mark_text_as(AccessibleNode::Role::Title);
    // The setting at fault may be out of sight, and a fixed one has no slider at all.
    const auto conflict = lab_.refusal() ? lab_.refusal()->conflict : std::nullopt;
    if (conflict && primary_button(style, style.imgui_label("lab.use_allowed", "use_allowed").c_str())) {
        LabView view = lab_.view();
        view.set(conflict->setting, conflict->allowed);
        actions.emplace_back(ShowView{{}, view});
    }
}

void ExperimentScreen::draw_plot(const Style& style, float height, Actions& actions) {
    PlotRequest request = lab_.plot_request();
    if (keeps_axis_) {
        request.min_extent = plot_.value().extent;
        request.expects_unfinished = plot_.value().has_space_for_unfinished;
    }
    keeps_axis_ = true;
    const LabPlot& plot = plot_.get({lab_.version(), std::string(style.language)}, [&] {
        LabPlot made = plot_of(lab_.experiment(), request, workspace().language());
        append_sentence(made.plot.dot_name, style.text("lab.plot.click"), style.catalog);
        return made;
    });
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float width = std::max(style.em, ImGui::GetContentRegionAvail().x);
    auto [scene, dots] =
        render::plot_scene(plot.plot, plain_view(style), {corner.x, corner.y, width, std::floor(height)});
    if (const auto progress = static_cast<float>(lab_.progress()); progress < 1) {
        scene.shapes.emplace_back(render::Box{
            {corner.x, ImGui::GetWindowPos().y, progress * width, 0.15F * style.em}, 0, style.theme.accent, {}});
    }

    const bool is_pressed = ImGui::InvisibleButton("###plot", {width, scene.area.height});
    describe_picture(style.catalog.fill("spoken.plot", {{"x", plot.plot.x_title}, {"y", plot.plot.y_title}}));
    const ImVec2 mouse = ImGui::GetIO().MousePos;
    const auto dot = is_pressed || ImGui::IsItemHovered()
                         ? nearest_dot(dots, {mouse.x, mouse.y}, std::max(2 * style.em, style.touch_size))
                         : std::nullopt;
    if (dot) {
        const auto [result_index, trial] = plot.dots[*dot];
        const lab::Sample& sample = request.results[result_index]->sample;
        ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        scene.shapes.emplace_back(
            render::Circle{dots[*dot], 0.4F * style.em, render::kNone, {style.theme.text, 0.1F * style.em}});
        if (is_pressed) select({sample.settings, trial}, actions);
    }
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts, {0, 0});
}

void ExperimentScreen::draw_trial(const Style& style, bool is_compact, Actions& actions) const {
    const TrialPreview* preview = lab_.preview();
    if (preview == nullptr) return;
    const lab::Summary& summary = lab_.result().summary;
    const lab::Outcome& outcome = preview->recording.outcome;
    const std::string heading = trial_title(lab_.experiment(), outcome, workspace().language());
    const auto next_button = [&](std::string_view key, std::string_view id) {
        continue_row(style, style.text(key));
        return style.imgui_label(key, id);
    };
    if (primary_button(style, style.imgui_label("lab.watch", "watch").c_str())) {
        actions.emplace_back(
            WatchRun{trial_scenario(lab_.experiment(), preview->recording, workspace().language()), preview->range});
    }
    for (const auto& [key, trial] :
         {std::pair{"lab.typical", summary.median().trial}, {"lab.extreme", summary.extreme().trial}}) {
        const std::string label = next_button(key, key);
        if (tab_button(style, label, {tab_width(style, label), ImGui::GetFrameHeight()}, trial == outcome.trial))
            select({lab_.view().settings, trial}, actions);
    }
    if (!is_compact && !lab_.experiment().conclusion.empty()) {
        const std::string label = next_button("lab.conclude", "conclusion");
        ImGui::SetCursorPosX(ImGui::GetCursorPosX() + ImGui::GetContentRegionAvail().x - button_width(style, label));
        if (ImGui::Button(label.c_str())) actions.emplace_back(ShowPart{{}, Part::Conclusion});
    }
    const std::string story = trial_story(preview->recording, style.catalog);
    prose(style, "**" + heading + "**" + (story.empty() ? "" : " · ") + story, style.theme.text);
    const float min_height = style.em * (3 + 0.9F * static_cast<float>(preview->run.config().options.nodes));
    draw_preview(style, *preview, std::clamp(std::floor(ImGui::GetContentRegionAvail().y), min_height, 2 * min_height));
}

void ExperimentScreen::draw_conclusion(const Style& style, const WindowContext& context, Actions& actions) const {
    prose(style, text_of(lab_.experiment().conclusion), style.theme.text);
    if (context.next_item != nullptr &&
        list_row(style, {"next_item", next_item_text(style, context.course, *context.next_item)}))
        actions.emplace_back(OpenNextItem{});
}

// --- Layouts ---

void ExperimentScreen::draw_wide(const Style& style, const WindowContext& context, Actions& actions) {
    const auto results = [&] {
        draw_verdict(style);
        draw_heading(style, /*is_compact=*/false, actions);
        if (!has_plot()) return;
        draw_confidence(style);
        draw_notes(style);
        const float spacing = ImGui::GetStyle().ItemSpacing.y;
        const float note_height = small_note_height(style, caveat_text(lab_.experiment(), workspace().language()));
        // The card has a timeline with a lane for each node.
        const auto lanes = static_cast<float>(lab_.view().settings[lab::Setting::Nodes]);
        const float min_card_height = style.em * (10.5F + lanes);
        const float card_height = std::round(std::max(min_card_height, 0.34F * ImGui::GetWindowHeight()));
        draw_plot(style, ImGui::GetContentRegionAvail().y - card_height - note_height - 2 * spacing - 1, actions);
        card_pane(style, "###card", card_height, [&] {
            if (part_ != Part::Conclusion) return draw_trial(style, /*is_compact=*/false, actions);
            if (ImGui::Button(style.imgui_label("lab.back_to_trial", "trial").c_str()))
                actions.emplace_back(ShowPart{{}, Part::Trial});
            draw_conclusion(style, context, actions);
        });
        small_note(style, caveat_text(lab_.experiment(), workspace().language()));
    };
    draw_panes(style, "lab",
               {.picture = results,
                .panel = [&] { draw_settings(style, actions); },
                .buttons = [&] { draw_save_buttons(style, context, actions); },
                .left_panel_width = kSettingsWidth});
}

// The plot stays in sight, and tabs choose what is beside or below it.
void ExperimentScreen::draw_compact(const Style& style, const WindowContext& context, Actions& actions) {
    const auto results = [&] {
        draw_heading(style, /*is_compact=*/true, actions);
        draw_notes(style);
        if (has_plot()) draw_plot(style, ImGui::GetContentRegionAvail().y, actions);
    };
    const auto panel = [&] {
        if (part_ == Part::Settings) {
            draw_settings(style, actions);
        } else if (part_ == Part::Trial) {
            draw_verdict(style);
            draw_trial(style, /*is_compact=*/true, actions);
        } else {
            draw_conclusion(style, context, actions);
            draw_confidence(style);
            small_note(style, caveat_text(lab_.experiment(), workspace().language()));
            draw_save_buttons(style, context, actions);
        }
    };
    const auto tabs = [&] {
        const ImVec2 size{std::floor(ImGui::GetContentRegionAvail().x / 3), ImGui::GetFrameHeight()};
        for (const auto& [part, id] :
             {std::pair{Part::Settings, "settings"}, {Part::Trial, "trial"}, {Part::Conclusion, "conclusion"}}) {
            if (tab_button(style, style.imgui_label(std::string("lab.tab_") + id, id), size, part == part_))
                actions.emplace_back(ShowPart{{}, part});
            ImGui::SameLine(0, 0);
        }
    };
    draw_panes(style, "lab" + std::to_string(static_cast<int>(part_)),
               {results, panel, tabs, 0.54F * ImGui::GetContentRegionAvail().y, kSettingsWidth});
}

ScreenLayout ExperimentScreen::draw(const Style& style, const WindowContext& context, Actions& actions) {
    const SymbolScope plain(style, 0); // the texts are about many runs, so no letter is marked as a node
    claim_remote_keys();
    const ImVec2 space = ImGui::GetContentRegionAvail();
    const bool is_small = space.y < kWideLabMinHeight * style.em || space.x < kWideLabMinWidth * style.em;
    if (part_ == Part::Prediction) {
        draw_column(style, "###prediction", kPredictionWidth, [&] { draw_prediction(style, actions); });
    } else if (is_stacked(style) || style.presenting || is_small) {
        draw_compact(style, context, actions);
    } else {
        draw_wide(style, context, actions);
    }
    return {};
}

} // namespace app
