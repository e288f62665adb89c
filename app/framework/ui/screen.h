// A screen is what the window shows below its top bar: a page, a task or a run. The program keeps a stack of them.
#pragma once

#include <limits>

#include "app/framework/share_link.h"
#include "app/framework/ui/lecture_part.h"
#include "app/framework/ui/notice_card.h"
#include "app/framework/ui/style.h"
#include "app/framework/ui/window_context.h"
#include "app/framework/workspace.h"

namespace app {

// What the window needs to know after a screen was drawn.
struct ScreenLayout {
    std::optional<render::Rect> notice_area; // notices hang from its top; nullopt: they are at the window's bottom
    bool focuses_top_bar = false;
    std::optional<NoticeContent> notice = {}; // replaces the plain card of the notice
};

struct StorageWarning {
    std::string_view key;       // of the catalog
    std::optional<Action> save; // saves the work as a file, if there is a format for it
};

class Screen {
  public:
    explicit Screen(const Workspace& workspace) : workspace_(workspace) {}
    Screen(const Screen&) = delete;
    Screen& operator=(const Screen&) = delete;
    virtual ~Screen() = default;

    // The id of the place that the top bar underlines.
    virtual std::string place() const = 0;
    // For the top bar. It is empty for a page that has a heading of its own.
    virtual std::string title() const { return {}; }
    // The catalog with which the screen is drawn calls the nodes by these names.
    virtual sim::NodeNames node_names() const { return {}; }
    // For screen readers.
    virtual std::string spoken_text() const { return catalog_text("place." + place() + ".about"); }
    virtual ShareLink link() const {
        return {.page = item() != nullptr ? item()->key() : "place=" + place(),
                .language = workspace().settings.language};
    }
    // The parameters for a browser's address. If they are empty, the address stays as it is.
    virtual std::string address() const { return link_parameters(link()); }

    // A page that has a picture to export returns a name for its file, without the extension.
    virtual std::string picture_name() const { return {}; }
    virtual render::Scene picture(const Style& /*style*/, render::Rect /*area*/) const { return {}; }

    // The item of the course that the screen plays, and whether the user is at its end.
    virtual const CourseItem* item() const { return nullptr; }
    virtual bool is_finished() const { return false; }
    // The list that the screen shows. An item that is opened from it leads on to the next one of that list.
    virtual const Topic* topic() const { return nullptr; }
    // A page that wants a run from the user returns the catalog key of a label, such as "Add to the plan". Each run
    // that is opened from that page then has a button with this label in the top bar, which sends HandOverRun.
    virtual std::string_view run_request() const { return {}; }

    // Called when the screen becomes the top of the stack, and when it stops being that. leave() returns a problem if
    // the screen cannot save its run.
    virtual void enter() {}
    virtual std::optional<FileProblem> leave() { return std::nullopt; }

    // Called for the top screen when another window has changed the stored work.
    virtual void reload() {}

    // Returns whether what the screen shows has ceased to exist while it was lower in the stack. Back then skips it.
    virtual bool is_obsolete() const { return false; }
    // Returns whether the screen stores work that is so valuable that a browser should be asked never to delete it.
    virtual bool needs_persistent_storage() const { return false; }

    // Returns the warning that the screen shows while work cannot be stored, or nullopt if it has nothing to lose.
    virtual std::optional<StorageWarning> storage_warning() const { return std::nullopt; }

    // Lets real time pass before a frame, or without one.
    virtual void tick(const Style& /*style*/, double /*seconds*/) {}
    virtual void idle(double /*seconds*/) {}
    // See Program::is_working() and Program::seconds_until_change().
    virtual bool is_working() const { return false; }
    virtual double seconds_until_change() const { return is_working() ? 0 : std::numeric_limits<double>::infinity(); }
    // Fills the current ImGui window from its cursor down.
    virtual ScreenLayout draw(const Style& style, const WindowContext& context, Actions& actions) = 0;
    // Returns the commands, such as Save, that a page applies to its own contents instead of the last run.
    virtual std::vector<Command> own_commands() const { return {}; }
    // Adds rows to the menu under the title.
    virtual void menu_items(const Style& /*style*/, const WindowContext& /*context*/, Actions& /*actions*/) const {}
    // The top screen sees each action first, also those that open a file. It returns false to leave the action to the
    // features and the program. Either way, the program afterwards applies the `consequences`.
    virtual bool apply(const Action& /*action*/, Actions& /*consequences*/) { return false; }

    // --- In a lecture. By default, a screen has a single step there. ---

    // Null unless a lecture shows the screen. Such a screen neither reads nor changes the learner's progress.
    LecturePart* lecture() const { return lecture_.get(); }
    void join_lecture(std::unique_ptr<LecturePart> part) { lecture_ = std::move(part); }
    // These two return false if there is no such step. The lecture then goes to the neighboring item.
    virtual bool show_next_step(Actions& /*consequences*/) { return false; }
    virtual bool show_previous_step(Actions& /*consequences*/) { return false; }
    // One of these two is called once, after enter(). The step may come from a link, so its words can be anything.
    virtual void begin_at(const LectureStep& /*step*/) {}
    virtual void begin_at_end() {}
    virtual LectureStep current_step() const { return {}; }
    // From 0 to 1.
    virtual float fraction_done() const { return 1; }

  protected:
    const Workspace& workspace() const { return workspace_; }
    const Language& named_language() const {
        return workspace_.languages.get(workspace_.settings.language, node_names());
    }
    std::string catalog_text(std::string_view key) const { return std::string(workspace_.language().catalog.get(key)); }

  private:
    const Workspace& workspace_;
    std::unique_ptr<LecturePart> lecture_;
};

} // namespace app
