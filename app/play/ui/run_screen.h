// The screen of a run: the sandbox, a scenario, an imported trace, or a lesson that controls its run.
#pragma once

#include "app/play/files/document.h"
#include "app/play/files/open_document.h"
#include "app/play/ui/play_state.h"
#include "app/play/ui/run_frame.h"
#include "app/play/ui/run_menu.h"
#include "raft/sim/cuts.h"

namespace app {

class RunScreen final : public Screen, public ShowsRun, public Animated, public PlaysItem, public HasLectureSteps {
  public:
    // `item` is the document's item in the course, or null if it has none.
    RunScreen(const Workspace& workspace, Document document, const CourseItem* item);
    explicit RunScreen(const Workspace& workspace)
        : RunScreen(workspace, {file::Scenario{}, {}, kDefaultSpeed}, nullptr) {}

    std::string place() const override;
    std::string title() const override { return (document_.has_unsaved_changes() ? "• " : "") + name(); }
    sim::NodeNames node_names() const override { return document_.session().world().config.names; }
    std::string spoken_text() const override; // this and spoken_focus() are in run_spoken.cpp
    ShareLink link() const override;
    std::string address() const override;
    const CourseItem* item() const override { return item_; }
    bool is_finished() const override;
    bool is_detour() const override { return detour_step_.has_value(); }
    // The lesson records no progress until the user goes on from the step at which they had left it.
    void begin_detour(std::size_t step) { detour_step_ = step; }
    void enter() override;
    std::optional<FileProblem> leave() override;
    void tick(const Style& style, double seconds) override;
    void idle(double seconds) override;
    bool is_working() const override;
    double seconds_until_change() const override;
    void prepare_frame(const Style& style, const WindowContext& window) override;
    KeyboardUse keyboard_use() const override {
        return {view_state_.keyboard_focus, view_state_.requests.focuses_request_box};
    }
    std::string spoken_focus() const override;
    bool hides_notice() const override { return view_state_.seeking_for >= kSeekProgressDelay; }
    ScreenLayout draw(const Style& style, const WindowContext& window, Actions& actions) override;
    void menu_items(const Style& style, const WindowContext& window, Actions& actions) const override {
        run_menu_items(style, context(window), offered_commands(workspace(), "play"), actions);
        if (workspace().lessons.is_copy(document_.origin().name)) remove_lesson_item(style, actions);
    }
    bool apply(const Action& action, Actions& consequences) override;

    // These are in run_in_lecture.cpp.
    bool show_next_step(Actions& consequences) override;
    bool show_previous_step(Actions& consequences) override;
    void begin_at(const LectureStep& step) override;
    void begin_at_end() override;
    LectureStep current_step() const override;
    float fraction_done() const override;

    RunContent content(const WindowContext& window) const;
    RunContext context(const WindowContext& window) const { return {content(window), layout_.panels, requests_}; }
    Document& document() { return document_; }
    const Document& document() const { return document_; }
    const LessonPlayer* lesson() const { return document_.lesson(); }
    const FrameMemory& memory() const { return memory_; }
    const PanelData& data() const { return data_; }
    const RunLayout& layout() const { return layout_; }
    const render::Camera& camera() const { return focus_.camera; }
    const PanelDataCache& data_cache() const { return data_cache_; }
    // Returns whether the camera moves, or a click waits to become a double click.
    bool is_animating() const { return focus_.camera.progress < 1 || memory_.gesture.has_pending_click(); }
    std::string name() const; // the title without the dot that marks unsaved changes
    // Returns whether this is a simulated run without a lesson, outside a lecture.
    bool is_sandbox() const;
    // Returns whether this is a run without a lesson that is as it was opened.
    bool is_unchanged() const;
    // Requires a lesson.
    std::string lesson_text() const { return card_text(*lesson(), catalog(), lesson_languages()); }

  private:
    // These are in run_session_actions.cpp.
    void handle(const SessionAction& action);
    void handle(const CreateSituation& action);
    void clear_view_before(const SessionAction& action);
    void follow_servers(const history::Identity& before, int old_node_count);
    void discard_requests_of_healed_sides(const sim::Groups& before);

    void handle(const LessonAction& action);
    void handle_after_lesson(const LessonAction& action, Actions& consequences);
    std::optional<ShareLink> link_to_step() const;
    std::string_view scenario_hint() const;
    bool follows_stops() const;
    history::StopInterval stop_interval() const;
    SlowMotion slow_motion() const;
    double speed() const; // the effective playback speed, including slow motion
    CardLanguages lesson_languages() const;
    LessonOptions lesson_options() const; // requires a lesson
    sim::Time end_in_lecture() const;
    bool has_stop_before_end() const;
    bool ends_with_conclusion() const;
    bool is_before_conclusion() const;
    bool has_left_prepared_run() const;
    const Caption& caption_in_lecture(const Caption& caption);
    bool frozen() const;
    void sync_view();
    void change_view(const ViewAction& action) { app::apply(view_state_, action, layout_.panels); }
    void clear_view_for_step();
    bool is_refusal_outdated() const;
    void update_focus(const Style& style, double seconds);
    void update_panel_data(const render::Catalog& texts);
    void update_message_card(const render::Catalog& texts);
    void advance_lesson(double seconds);
    const Caption& update_caption(const render::Catalog& texts);
    void send_held_requests();
    void focus_lesson_card();
    void save_progress();
    const Settings& settings() const { return workspace().settings; }
    const render::Catalog& catalog() const { return named_language().catalog; }

    ViewState& view_state_;
    Overlays& overlays_;
    Document document_;
    const CourseItem* item_;
    std::optional<std::size_t> detour_step_;     // the latest step of a detour
    sim::Time end_;                              // of the scenario as it was opened
    sim::Position paused_at_ = sim::kStartOfRun; // where the run last came to rest before the user changed it
    bool has_prepared_steps_left_ = false; // in a lecture: more stops followed where the user first changed the run
    bool is_title_shown_ = false;          // in a lecture: the caption is title_caption_
    Caption title_caption_;
    struct {
        std::string file; // may be empty
        std::size_t step = 0;
        std::string step_id;
    } last_lesson_; // where the user left the lesson to explore its cluster
    FrameMemory memory_;
    PanelDataCache data_cache_;
    // prepare_frame() sets these four for each frame. Drawing and commands read them.
    LessonFocus focus_;
    PanelData data_;
    RunLayout layout_;
    FrameRequests requests_;
    // These keep the view of this run while another screen is shown.
    RunView kept_view_;
    ShowTimeRange kept_range_;
};

// Returns the screen on which a lecture shows this run or lesson. `item` is null for the lecturer's own.
ScreenOrProblem run_screen_for_lecture(const Workspace& workspace, OpenedFile opened, const CourseItem* item);

} // namespace app
