// The screen of one experiment: a prediction, then the settings beside the plot and one trial, then the conclusion.
#pragma once

#include "app/framework/cached.h"
#include "app/framework/ui/screen.h"
#include "app/lab/laboratory.h"

namespace app {

class ExperimentScreen final : public Screen,
                               public Animated,
                               public PlaysItem,
                               public HasPicture,
                               public HasLectureSteps {
  public:
    // `item` is what the experiment is in the course; it is null for a teacher's own.
    ExperimentScreen(const Workspace& workspace, lab::Experiment experiment, const CourseItem* item);

    std::string place() const override { return "lab"; }
    std::string title() const override { return text_of(lab_.experiment().title); }
    std::string spoken_text() const override;
    ShareLink link() const override;
    std::string address() const override;
    const CourseItem* item() const override { return item_; }
    bool is_finished() const override { return part_ == Part::Conclusion; }
    void tick(const Style& style, double seconds) override;
    bool is_working() const override { return part_ != Part::Prediction && !is_at_rest_; }
    ScreenLayout draw(const Style& style, const WindowContext& context, Actions& actions) override;
    void menu_items(const Style& style, const WindowContext& context, Actions& actions) const override;
    bool apply(const Action& action, Actions& consequences) override;
    std::string picture_name() const override { return has_plot() ? lab_.experiment().id : ""; }
    render::Scene picture(const Style& style, render::Rect area) const override;
    bool show_next_step(Actions& consequences) override;
    bool show_previous_step(Actions& consequences) override;
    void begin_at(const LectureStep& step) override;
    void begin_at_end() override { skip_to(Part::Conclusion); }
    LectureStep current_step() const override { return {std::to_string(static_cast<int>(part_))}; }
    float fraction_done() const override { return static_cast<float>(part_) / static_cast<float>(Part::Conclusion); }

    const Laboratory& laboratory() const { return lab_; }
    const LabPlot& plot() const { return plot_.value(); } // as last drawn

  private:
    // A large window shows the settings together with the trial or the conclusion.
    enum class Part : std::uint8_t { Prediction, Settings, Trial, Conclusion };
    struct ShowPart : ScreenAction {
        Part part;
    };
    struct ShowView : ScreenAction {
        LabView view;
        bool fits_axis = false; // fits the axis to this view alone; see keeps_axis_
    };
    struct ResetSettings : ScreenAction {};
    struct Predict : ScreenAction {
        std::optional<std::size_t> choice; // nullopt: only reveal the answer
    };
    struct SaveTrials : ScreenAction {};
    struct CopyLink : ScreenAction {};

    std::string text_of(const lesson::Texts& texts) const {
        return localized_text(texts, workspace().settings.language);
    }
    bool has_plot() const { return part_ != Part::Prediction && !lab_.refusal(); }
    std::string result_text() const;
    std::vector<std::string> notes() const;
    void skip_to(Part part);
    void show(const ShowView& next);
    void select(const TrialId& trial, Actions& actions) const;

    void draw_prediction(const Style& style, Actions& actions) const;
    void draw_settings(const Style& style, Actions& actions) const;
    void draw_save_buttons(const Style& style, const WindowContext& context, Actions& actions) const;
    bool is_prediction_wrong() const;
    std::string verdict_text() const;
    void draw_verdict(const Style& style) const;
    void draw_notes(const Style& style) const;
    void draw_confidence(const Style& style) const;
    void draw_heading(const Style& style, bool is_compact, Actions& actions) const;
    void draw_plot(const Style& style, float height, Actions& actions);
    void draw_trial(const Style& style, bool is_compact, Actions& actions) const;
    void draw_conclusion(const Style& style, const WindowContext& context, Actions& actions) const;
    void draw_wide(const Style& style, const WindowContext& context, Actions& actions);
    void draw_compact(const Style& style, const WindowContext& context, Actions& actions);

    Laboratory lab_;
    const CourseItem* item_;
    Part part_;
    std::optional<Predict> prediction_;  // once it is made
    std::vector<LabView> earlier_views_; // before each reset, and each change of the kept curves

    // The screen is at rest unless a slider is dragged or trials are running. Only then does the address change.
    bool is_at_rest_ = false;
    std::string parameters_at_rest_;
    Cached<std::pair<std::uint64_t, std::string>, LabPlot> plot_; // by version and language
    // As settings change, the axis only grows. A new scale would move the curve back and hide what the change did.
    bool keeps_axis_ = false;
};

} // namespace app
