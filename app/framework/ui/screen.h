// A screen is what the window shows below its top bar: a page, a task or a run. The program keeps a stack of them.
#pragma once

#include "app/framework/share_link.h"
#include "app/framework/ui/notice_card.h"
#include "app/framework/ui/screen_roles.h"
#include "app/framework/workspace.h"

namespace app {

// What the window needs to know after a screen was drawn.
struct ScreenLayout {
    std::optional<render::Rect> notice_area; // notices hang from its top; nullopt: they are at the window's bottom
    bool focuses_top_bar = false;
    std::optional<NoticeContent> notice = {}; // replaces the plain card of the notice
};

class Screen {
  public:
    explicit Screen(const Workspace& workspace) : workspace_(workspace) {}
    Screen(const Screen&) = delete;
    Screen& operator=(const Screen&) = delete;
    virtual ~Screen() = default;

    // --- What the screen is called ---

    // The id of the place that the top bar underlines.
    virtual std::string place() const = 0;
    // For the top bar. It is empty for a page that has a heading of its own.
    virtual std::string title() const { return {}; }
    // The catalog with which the screen is drawn calls the nodes by these names.
    virtual sim::NodeNames node_names() const { return {}; }
    // For screen readers.
    virtual std::string spoken_text() const { return catalog_text("place." + place() + ".about"); }
    virtual ShareLink link() const;
    // The parameters for a browser's address. If they are empty, the address stays as it is.
    virtual std::string address() const { return link_parameters(link()); }

    // --- While it is on top ---

    // Called when the screen becomes the top of the stack, and when it stops being that. leave() returns a problem if
    // the screen cannot save its run.
    virtual void enter() {}
    virtual std::optional<FileProblem> leave() { return std::nullopt; }
    // Fills the current ImGui window from its cursor down.
    virtual ScreenLayout draw(const Style& style, const WindowContext& context, Actions& actions) = 0;
    // Adds rows to the menu under the title.
    virtual void menu_items(const Style& /*style*/, const WindowContext& /*context*/, Actions& /*actions*/) const {}
    // The top screen sees each action first, also those that open a file. It returns false to leave the action to the
    // features and the program. Either way, the program afterwards applies the `consequences`.
    virtual bool apply(const Action& /*action*/, Actions& /*consequences*/) { return false; }

    // These return null unless the screen has that role (screen_roles.h).
    template <class Role>
    Role* as() {
        return dynamic_cast<Role*>(this);
    }
    template <class Role>
    const Role* as() const {
        return dynamic_cast<const Role*>(this);
    }

    // Null unless a lecture shows the screen. Such a screen neither reads nor changes the learner's progress.
    LecturePart* lecture() const { return lecture_.get(); }
    void join_lecture(std::unique_ptr<LecturePart> part) { lecture_ = std::move(part); }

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

// These ask a role of the screen. Without that role, the result is null, false or empty.
const CourseItem* item_of(const Screen& screen);
bool is_obsolete(const Screen& screen);
std::optional<StorageWarning> storage_warning_of(const Screen& screen);
std::string picture_name_of(const Screen& screen);

} // namespace app
