// What the sources for Windows share. Only they may include it.
#pragma once

#define WIN32_LEAN_AND_MEAN
#ifndef NOMINMAX
#define NOMINMAX
#endif
#include <windows.h>

#include <string>
#include <string_view>

#include "app/system/os/system.h"

namespace app::os {

// Both replace what is not valid Unicode.
std::wstring to_wide(std::string_view utf8);
std::string to_utf8(std::wstring_view wide);

// Like to_wide, but gives a long path the prefix without which Windows refuses it.
std::wstring to_wide_path(const std::string& path);

// Returns `succeeded`. If that is false, it also sets errno from GetLastError().
bool check(bool succeeded);

// Other programs may read, write, rename and delete the file meanwhile.
File open_file(const std::string& path, DWORD access, DWORD disposition);

inline HANDLE handle_of(const File& file) {
    return reinterpret_cast<HANDLE>(file.handle());
}

inline File to_file(HANDLE handle) {
    return File(reinterpret_cast<File::Handle>(handle));
}

} // namespace app::os
