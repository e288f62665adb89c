// The part of a feature that works in front of every screen: its keys, menus and dialogs, and its work in the
// background. The program knows it only through this interface.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/framework/find/find_entry.h"
#include "app/framework/ui/screen.h"

namespace app {

struct FileSuggestion {
    std::filesystem::path path; // where a file dialog begins
    std::string own_file = {};  // saving may overwrite this file without confirmation
};

class Service {
  public:
    Service() = default;
    Service(const Service&) = delete;
    Service& operator=(const Service&) = delete;
    virtual ~Service() = default;

    // --- Screens and actions ---

    // Called when `top` has become the top of the stack, before its enter().
    virtual void show_screen(const std::shared_ptr<Screen>& /*top*/, bool /*is_lecturing*/) {}
    // Like Screen::apply, for the actions that neither the top screen nor a feature's table has taken.
    virtual bool apply(const Style& style, const Action& action, Actions& consequences) = 0;
    // Returns the actions for the keys that were pressed in this frame.
    virtual Actions actions_of_keys(const WindowContext& /*window*/) const { return {}; }

    // --- Menus and dialogs ---

    virtual void main_menu_items(const Style& /*style*/, const WindowContext& /*window*/, Actions& /*actions*/) const {}
    virtual std::vector<FindEntry> find_entries(const Style& /*style*/, const WindowContext& /*window*/) const {
        return {};
    }
    // Draws the open dialog if it belongs to this feature. The program calls this in every frame.
    virtual void draw_dialog(const Style& /*style*/, const WindowContext& /*window*/, Actions& /*actions*/) {}
    // `dialog` is a file dialog.
    virtual std::optional<FileSuggestion> suggest_file(Dialog /*dialog*/) const { return std::nullopt; }

    // --- Time; see Animated ---

    virtual Actions tick(const Style& style, double seconds) = 0;
    virtual void idle(double /*seconds*/) {}
    virtual bool is_working() const = 0;
    virtual double seconds_until_change() const { return kNoChange; }

    // --- Files that are not in Workspace::storage; see UserStorage ---

    virtual bool has_pending_writes() const { return false; }
    virtual void flush() {}
    virtual std::optional<std::filesystem::path> take_set_aside() { return std::nullopt; }
    // Returns the actions that store what remains before the program exits.
    virtual Actions close() { return {}; }
};

using Services = std::vector<std::unique_ptr<Service>>;

} // namespace app
