// The built-in dialog for opening, saving and exporting: a path field and a list of the files in its folder.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "app/framework/action.h"
#include "app/framework/overlays.h"
#include "app/framework/ui/style.h"

namespace app {

// The catalog keys of a file dialog's texts. file_dialog_labels() returns nullptr if `dialog` is not a file dialog.
struct FileDialogLabels {
    std::string_view title;
    std::string_view button;
    std::string_view file_type_name; // name of the accepted file type
};
const FileDialogLabels* file_dialog_labels(Dialog dialog);

// Returns the action for the selected file.
Action action_of(Dialog dialog, const std::string& path);

class FileDialog {
  public:
    // Draws the dialog. `dialog` must be a file dialog, and `suggestion` is the initial path. Asks for confirmation
    // before overwriting a file other than `saved_file`.
    void show(const Style& style, Dialog dialog, const std::string& suggestion, const std::string& saved_file,
              Actions& actions);

    // Call when the dialog has closed, so that it is initialized again the next time.
    void reset() { open_dialog_ = Dialog::None; }

  private:
    void init(Dialog dialog, const std::string& suggestion);
    void draw_file_list(const Style& style, Dialog dialog);
    void read_folder();
    bool would_overwrite(Dialog dialog, const std::string& saved_file) const;

    struct Item {
        std::string name;
        bool is_folder = false;
    };

    Dialog open_dialog_ = Dialog::None;
    std::string path_;
    std::filesystem::path folder_;
    std::vector<Item> items_;
    bool focus_requested_ = false;
    std::string warned_path_;     // the path for which the dialog has asked for confirmation
    bool double_clicked_ = false; // a file in the list was double-clicked
};

} // namespace app
