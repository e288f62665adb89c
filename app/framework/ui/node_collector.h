// Turns the items and texts of one frame into accessible nodes. Other code uses the functions of
// accessibility.h, except for accessibility_tree.cpp and input_text.cpp.
#pragma once

#include <vector>

#include "app/framework/ui/accessibility_tree.h"
#include "app/framework/ui/item_observer.h"

namespace app {

class NodeCollector : public ItemObserver {
  public:
    explicit NodeCollector(const Style& style);
    ~NodeCollector() override;

    // Returns the collector of this frame, or null.
    static NodeCollector* current();

    struct Entry {
        AccessibleNode node;
        AccessibilityTree::Source source;
        bool is_pointer_only = false;
        bool is_named_by_text = false; // more text on the control extends its name
        bool is_secret = false;        // a field whose value must not be passed on
        std::string tooltip = {};
    };
    Entry& add(ImGuiID id, const render::Rect& rect);
    Entry* find(ImGuiID id);
    void add_text(std::string_view text, const render::Rect& rect);
    void set_role_of_text(AccessibleNode::Role role);

    // Completes the names and keys. Returns the entries that the user can reach.
    std::vector<Entry> finish();

    AccessibleNode::Area area = AccessibleNode::Area::Screen;
    ImGuiID group = 0;
    std::string group_name;
    std::string shortened_text;
    std::string whole_text;
    // The item that a screen reader presses or moves in this frame.
    ImGuiID requested_id = 0;
    int requested_steps = 0;
    std::optional<std::string> requested_text; // replaces the text of the active field

  private:
    void on_item(ImGuiID id, const ImRect& box, const ImGuiLastItemData* data) override;
    void on_label(ImGuiID id, std::string_view label, ImGuiItemStatusFlags status) override;
    bool is_in_heading_font() const;

    std::vector<Entry> entries_;
    const ImFont* bold_font_;
    float normal_font_size_;
};

} // namespace app
