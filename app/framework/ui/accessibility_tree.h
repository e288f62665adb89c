// Lists the controls and texts of a frame in reading order for screen readers, and passes their requests on to the
// controls. This code is independent of the platform. In a browser, mirror.js turns the nodes into elements of the
// page.
#pragma once

#include <deque>
#include <memory>
#include <string>
#include <vector>

#include "app/framework/ui/accessibility.h"

struct ImGuiWindow;

namespace app {

struct Style;

// What a screen reader asks of a control.
struct AccessibleRequest {
    // mirror.js lists the kinds in the same order.
    enum class Kind : std::uint8_t {
        Press,
        Reveal, // scrolls the control into view
        Fill,   // replaces the text of a field
        Submit, // presses Enter in a field
        Leave,  // ends the editing of a field
        Increase,
        Decrease
    };
    Kind kind = Kind::Press;
    ImGuiID key = 0;
    std::string text = {};
};

class AccessibilityTree {
  public:
    AccessibilityTree();
    AccessibilityTree(const AccessibilityTree&) = delete;
    AccessibilityTree& operator=(const AccessibilityTree&) = delete;
    ~AccessibilityTree();

    // Collects the next frame. From the first call on, each frame that moves the keyboard focus or handles a request
    // is collected too.
    void refresh() {
        is_enabled_ = true;
        wants_refresh_ = true;
    }

    // The nodes of the last collected frame. While a modal dialog is open, they are only its own.
    const std::vector<AccessibleNode>& nodes() const { return nodes_; }
    // Counts the collected frames.
    int version() const { return version_; }
    // The Program::visit() of the screen that the nodes show.
    int visit() const { return visit_; }
    // Returns the control that shows the keyboard focus, or null.
    const AccessibleNode* focused() const;

    // Requests are handled in order, by the following frames. One for a control that is gone or disabled is dropped.
    void request(AccessibleRequest request) { requests_.push_back(std::move(request)); }
    bool has_requests() const { return !requests_.empty(); }

    // Call before the first window, and after the last one. `takes_input` is false while earlier input waits.
    void begin_frame(const Style& style, bool takes_input);
    void end_frame(int visit);

    // Where a node comes from.
    struct Source {
        ImGuiID id = 0; // 0 for a text
        ImGuiWindow* window = nullptr;
    };

  private:
    // Returns false if the request needs another frame.
    bool handle(const AccessibleRequest& request);
    bool edit_field(const AccessibleRequest& request, const Source& field);

    std::vector<AccessibleNode> nodes_;
    std::vector<Source> sources_; // by the index of the node
    std::unique_ptr<class NodeCollector> collector_;
    std::deque<AccessibleRequest> requests_;
    int attempts_ = 0; // the number of frames that have tried to handle the first request
    ImGuiID focused_id_ = 0;
    int version_ = 0;
    int visit_ = 0;
    bool is_enabled_ = false;
    bool wants_refresh_ = false;
};

} // namespace app
