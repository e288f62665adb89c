// FileDialog and IdleInhibitor where the program can use neither. It then shows its own file dialog.
#include "app/platform/desktop/os/idle_inhibitor.h"
#include "app/platform/desktop/os/native_file_dialog.h"

namespace app::os {

struct FileDialog::Connection {};

FileDialog::FileDialog() = default;
FileDialog::~FileDialog() = default;

bool FileDialog::ask(const FileDialogRequest&, const std::string&) {
    return false;
}

bool FileDialog::waits() const {
    return false;
}

std::optional<FileDialogAnswer> FileDialog::take_answer() {
    return std::nullopt;
}

struct IdleInhibitor::Request {};

IdleInhibitor::IdleInhibitor() = default;
IdleInhibitor::~IdleInhibitor() = default;

void IdleInhibitor::update(bool, const std::string&) {}

bool IdleInhibitor::waits() const {
    return false;
}

} // namespace app::os
