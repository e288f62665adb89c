// FileDialog where the system has none that the program can use. The program then shows its own.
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

} // namespace app::os
