// The parts of AtomicFile for Windows.
#include <cerrno>

#include "app/system/os/atomic_file.h"
#include "app/system/os/windows.h"

namespace app::os {

File AtomicFile::open_directly(const std::string& path) {
    return open_file(path, GENERIC_WRITE, OPEN_EXISTING);
}

bool AtomicFile::create_temporary(bool target_exists) {
    // This fails early for a file that is read-only, or that another program has locked.
    if (target_exists && !open_directly(target_).is_open()) return false;
    return name_temporary(static_cast<long>(GetCurrentProcessId()), [this](const std::string& name) {
        file_ = open_file(name, GENERIC_WRITE, CREATE_NEW);
        return file_.is_open();
    });
}

bool AtomicFile::replace_target() {
    if (!file_.close()) return false;
    // Virus scanners and the search indexer keep new files open for a moment.
    constexpr int kTries = 60;
    constexpr DWORD kPauseMilliseconds = 20;
    const auto try_move = [this] {
        return check(MoveFileExW(to_wide_path(temporary_).c_str(), to_wide_path(target_).c_str(),
                                 MOVEFILE_REPLACE_EXISTING | MOVEFILE_WRITE_THROUGH));
    };
    for (int tries = 1; !try_move(); ++tries) {
        // create_temporary has checked the permissions, so "access denied" means that another program has it open.
        if (errno == EACCES) errno = ETXTBSY;
        if (tries == kTries) return false;
        Sleep(kPauseMilliseconds);
    }
    temporary_.clear();
    return true;
}

} // namespace app::os
