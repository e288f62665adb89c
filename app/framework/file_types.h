// The extensions of files, for the built-in file dialog and those of the desktops.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "app/framework/overlays.h"

namespace app {

// The Open dialog lists these.
inline constexpr auto kOpenableExtensions =
    std::to_array<std::string_view>({".json", ".html", ".htm", ".jsonl", ".ndjson", ".log", ".out", ".txt", ".zip",
                                     ".csv", ".tsv", ".xlsx", ".docx", ".odt"});

// Returns the extension in lower case, with its dot.
std::string normalized_extension(const std::string& path);

// Adds the extension of `suggestion` to a name that was typed without one, because the Open dialog and a browser
// recognize a file by it.
std::string with_extension(Dialog dialog, const std::string& path, const std::string& suggestion);

// A desktop's dialog has confirmed overwriting only `path`. So this adds the extension unless that names another
// existing file.
std::string with_extension_if_unused(Dialog dialog, const std::string& path, const std::string& suggestion);

} // namespace app
