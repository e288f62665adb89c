// Reads the run, lesson or other file that a link names or carries.
#pragma once

#include "app/framework/share_link.h"
#include "app/play/files/open_document.h"

namespace app {

// The path of the lesson or scenario that the link names; empty if the run is in the link.
std::string file_of(const ShareLink& link, const std::filesystem::path& assets);

struct OpenedShareLink {
    ShareLink link;
    std::string path; // the bundled file; empty if the link contains the run
    OpenedFile opened;
    std::optional<std::size_t> step; // the index of the step that the link names
};

// Opens a share link: reads the run, lesson or scenario that it names. Options that cannot be honored, such as an
// unknown language, are skipped and listed in ShareLink::ignored.
std::variant<OpenedShareLink, file::Problem> open_link(std::string_view text, const std::filesystem::path& assets,
                                                       const Languages& languages, Features features);

} // namespace app
