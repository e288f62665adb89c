#include "app/program/file_dialog.h"

#include <imgui_stdlib.h>

#include <algorithm>

#include "app/framework/file_types.h"
#include "app/framework/ui/dialog_window.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/system/file_system.h"

namespace app {
namespace {

constexpr std::size_t kMaxItems = 500;
constexpr float kFileDialogWidth = 42;  // em
constexpr float kReservedHeight = 8.8F; // em; the height around the list, not counting three rows of controls

constexpr FileDialogLabels kOpenLabels{"file.open_title", "file.open", "file.kind_runs"};
constexpr FileDialogLabels kSaveLabels{"file.save_title", "file.save", "file.kind_runs"};
constexpr FileDialogLabels kExportLabels{"file.export_title", "file.export", "file.kind_pictures"};

constexpr FileDialogLabels kTextLabels{"file.practice_title", "file.save", "file.kind_runs"};

bool is_export(Dialog dialog) {
    return dialog == Dialog::Export || dialog == Dialog::ExportStage;
}

bool is_listed(const std::filesystem::path& path, Dialog dialog) {
    const std::string extension = normalized_extension(path.string());
    if (dialog == Dialog::SaveText) return true;
    if (is_export(dialog)) return extension == ".png" || extension == ".svg";
    return dialog == Dialog::Open ? std::ranges::count(kOpenableExtensions, extension) > 0 : extension == ".json";
}

} // namespace

const FileDialogLabels* file_dialog_labels(Dialog dialog) {
    if (dialog == Dialog::Open) return &kOpenLabels;
    if (dialog == Dialog::Save) return &kSaveLabels;
    if (dialog == Dialog::SaveText) return &kTextLabels;
    return is_export(dialog) ? &kExportLabels : nullptr;
}

Action action_of(Dialog dialog, const std::string& path) {
    if (dialog == Dialog::Open) return OpenFile{path};
    if (dialog == Dialog::SaveText) return SaveTextFile{path};
    if (dialog == Dialog::Save) return SaveScenario{path};
    return ExportPicture{.path = path, .timeline = dialog == Dialog::Export};
}

void FileDialog::init(Dialog dialog, const std::string& suggestion) {
    open_dialog_ = dialog;
    path_ = suggestion;
    warned_path_.clear();
    focus_requested_ = true;
    read_folder();
}

void FileDialog::read_folder() {
    std::error_code error;
    std::filesystem::path folder = std::filesystem::path(path_).parent_path();
    if (folder.empty()) folder = std::filesystem::current_path(error);
    folder_ = folder;
    items_.clear();
    for_each_entry(folder, [&](const std::filesystem::directory_entry& entry) {
        const std::string name = entry.path().filename().string();
        std::error_code ignored_error;
        const bool is_folder = entry.is_directory(ignored_error);
        const bool listed = !name.starts_with('.') && (is_folder || is_listed(entry.path(), open_dialog_));
        if (listed) items_.push_back({name, is_folder});
        return items_.size() < kMaxItems;
    });
    std::ranges::sort(items_, [](const Item& a, const Item& b) {
        if (a.is_folder != b.is_folder) return a.is_folder; // folders come first
        return a.name < b.name;
    });
}

void FileDialog::draw_file_list(const Style& style, Dialog dialog) {
    // The list shrinks so that the rest of the dialog fits in the window at any text size.
    const float line = ImGui::GetTextLineHeightWithSpacing();
    const float reserved_height = style.em * kReservedHeight + 3 * ImGui::GetFrameHeight();
    const float height = std::clamp(ImGui::GetIO().DisplaySize.y - reserved_height, line * 2, line * 9);
    ImGui::PushStyleColor(ImGuiCol_ChildBg, to_u32(style.theme.background));
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {style.em * 0.5F, style.em * 0.4F});
    if (ImGui::BeginChild("###files", {0, height},
                          ImGuiChildFlags_AlwaysUseWindowPadding | ImGuiChildFlags_NavFlattened)) {
        std::filesystem::path selected;
        if (folder_.has_relative_path() && ImGui::Selectable("../###up")) selected = folder_.parent_path() / "";
        for (const Item& item : items_) {
            const std::string label = item.name + (item.is_folder ? "/" : "") + "###file_" + item.name;
            if (!ImGui::Selectable(label.c_str(), false, ImGuiSelectableFlags_AllowDoubleClick)) continue;
            selected = item.is_folder ? folder_ / item.name / "" : folder_ / item.name;
            const bool can_open = !item.is_folder && dialog == Dialog::Open;
            if (can_open && ImGui::IsMouseDoubleClicked(ImGuiMouseButton_Left)) double_clicked_ = true;
        }
        if (items_.empty()) text_colored(style.text("file.nothing_here"), style.theme.muted_text);
        if (!selected.empty()) {
            const bool enters_folder = selected.filename().empty();
            const bool keeps_name = dialog != Dialog::Open && enters_folder;
            path_ = (keeps_name ? selected / std::filesystem::path(path_).filename() : selected).string();
            if (enters_folder) read_folder();
            focus_requested_ = true; // so that Enter accepts the name
        }
    }
    ImGui::EndChild();
    ImGui::PopStyleVar();
    ImGui::PopStyleColor();
}

// Returns whether saving would overwrite a file other than `saved_file`.
bool FileDialog::would_overwrite(Dialog dialog, const std::string& saved_file) const {
    if (dialog == Dialog::Open) return false;
    std::error_code error;
    if (!std::filesystem::is_regular_file(path_, error)) return false;
    return saved_file.empty() || !std::filesystem::equivalent(path_, saved_file, error);
}

void FileDialog::show(const Style& style, Dialog dialog, const std::string& suggestion, const std::string& saved_file,
                      Actions& actions) {
    if (open_dialog_ != dialog) init(dialog, suggestion);
    const FileDialogLabels& labels = *file_dialog_labels(dialog);
    if (!begin_dialog(style, style.text(labels.title), "file_window", kFileDialogWidth, actions)) return;

    if (focus_requested_) ImGui::SetKeyboardFocusHere();
    focus_requested_ = false;
    ImGui::SetNextItemWidth(-FLT_MIN);
    const bool entered = ImGui::InputText("###path", &path_, ImGuiInputTextFlags_EnterReturnsTrue);
    describe_field(path_, style.text("spoken.file"));
    if (ImGui::IsItemEdited() && std::filesystem::path(path_).parent_path() != folder_) read_folder();
    if (is_export(dialog)) {
        const TextStyle text_style(style, kSmall);
        text_wrapped(style.text("file.export_hint"), style.theme.muted_text);
    }
    double_clicked_ = false;
    draw_file_list(style, dialog);
    ImGui::Dummy({0, style.em * 0.2F});
    const bool warned = warned_path_ == path_ && !path_.empty();
    if (warned) {
        const std::string name = std::filesystem::path(path_).filename().string();
        text_wrapped(style.catalog.fill("file.replaces", {{"name", name}}), style.theme.trouble_text);
    }
    const std::string button = style.imgui_label(warned ? "file.replace" : labels.button, "accept");
    const bool has_name = !std::filesystem::path(path_).filename().empty();
    const bool pressed = primary_button(style, button.c_str(), has_name);
    cancel_button(style, actions);
    if (has_name && (pressed || entered || double_clicked_)) {
        path_ = with_extension(dialog, path_, suggestion);
        if (warned || !would_overwrite(dialog, saved_file)) {
            actions.emplace_back(action_of(dialog, path_));
        } else {
            warned_path_ = path_;
        }
        // Keep the keyboard focus in the name field: Enter confirms the warning, and a name that does not work can be
        // corrected.
        focus_requested_ = true;
    }
    end_dialog();
}

} // namespace app
