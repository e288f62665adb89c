// What widgets tell screen readers beyond their ImGui labels. Most frames collect nothing (see accessibility_tree.h);
// these functions then return at once.
#pragma once

#include <imgui.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "render/scene/geometry.h"

namespace app {

// A control, text or picture of the window.
struct AccessibleNode {
    // mirror.js lists the roles and areas in the same order.
    enum class Role : std::uint8_t {
        None, // an item that only a pointer can use
        Text,
        Title, // the heading of a screen
        Heading,
        Code,
        Picture,
        Button, // the controls begin here
        Link,
        Checkbox,
        Radio,
        Combo,
        Option, // in the list of a combo box
        Slider,
        TextField,
        TextArea
    };
    enum class Area : std::uint8_t { Screen, TopBar, Dialog };

    ImGuiID key = 0; // is unique, and stays the same from frame to frame
    Role role = Role::None;
    Area area = Area::Screen;
    std::string name; // of a text: the text itself
    std::string value;
    std::string description;
    // Consecutive nodes with the same group belong together; 0: none. An option's group is the key of its combo box.
    ImGuiID group = 0;
    std::string group_name;
    std::optional<bool> is_on;       // pressed, checked or selected
    std::optional<bool> is_expanded; // if the control opens a menu or a section
    bool is_current = false;         // among places, tabs or steps
    bool is_disabled = false;
    bool is_being_edited = false;
    bool is_in_popup = false;
    int percent = 0;   // the position of a slider
    render::Rect rect; // in pixels of the window; it may be scrolled out of view

    bool is_control() const { return role >= Role::Button; }
    bool is_field() const { return role >= Role::TextField; }
    friend bool operator==(const AccessibleNode&, const AccessibleNode&) = default;
};

// Returns whether this frame is collected, so that a caller can skip computing a description.
bool collects_accessibility();

// Returns the node of the last ImGui item, or null if this frame is not collected. An item without a role is left out
// unless the caller gives it one. The pointer is valid until the next item or text.
AccessibleNode* accessible_item();
// Returns the node of an earlier item of this frame, or null.
AccessibleNode* accessible_item(ImGuiID id);

// These describe the last item.
void name_item(std::string_view name);
void mark_item_on(bool is_on);
void mark_item_expanded(bool is_expanded);
void describe_picture(std::string_view text);
// Without a name, a field is named by the text before it.
void describe_field(std::string_view value, std::string_view name = {});
void describe_text_area(std::string_view value, std::string_view name = {});
// Returns the number of steps by which a screen reader moves the slider. `position` is from 0 to 1.
int describe_slider(std::string_view name, std::string_view value, double position);

// Adds a text at this place on the screen. Text on a control names that control, unless its label has done so.
void accessible_text(std::string_view text, const render::Rect& rect);
// Gives the text that was added last another role.
void mark_text_as(AccessibleNode::Role role);
// If `shortened` is the next text, screen readers get `whole` instead.
void note_shortened_text(std::string_view shortened, std::string_view whole);
// The tooltip names the last item if that has no name, and describes it otherwise.
void accessible_tooltip(std::string_view text);

// Adds a button that is part of a picture, and not an ImGui item. `id` must be unique in the window.
void accessible_button(const std::string& id, const render::Rect& rect, std::string name, std::string description);
// Returns whether a screen reader has pressed such a button. That happens only in a collected frame.
bool is_accessible_button_pressed(const std::string& id);

// The items and texts that are drawn during its lifetime form a named group, such as the choices of a question. Radio
// buttons must be in one. Groups cannot be nested.
class AccessibleGroup {
  public:
    explicit AccessibleGroup(std::string_view name);
    AccessibleGroup(const AccessibleGroup&) = delete;
    AccessibleGroup& operator=(const AccessibleGroup&) = delete;
    ~AccessibleGroup();
};

// The following nodes belong to this area, except for those of a modal dialog.
void set_accessible_area(AccessibleNode::Area area);

} // namespace app
