#include "app/framework/ui/screen.h"

namespace app {

ShareLink Screen::link() const {
    const CourseItem* item = item_of(*this);
    return {.page = item != nullptr ? item->key() : "place=" + place(), .language = workspace().settings.language};
}

const CourseItem* item_of(const Screen& screen) {
    const auto* role = screen.as<PlaysItem>();
    return role != nullptr ? role->item() : nullptr;
}

bool is_obsolete(const Screen& screen) {
    const auto* role = screen.as<ShowsStoredWork>();
    return role != nullptr && role->is_obsolete();
}

std::optional<StorageWarning> storage_warning_of(const Screen& screen) {
    const auto* role = screen.as<ShowsStoredWork>();
    return role != nullptr ? role->storage_warning() : std::nullopt;
}

std::string picture_name_of(const Screen& screen) {
    const auto* role = screen.as<HasPicture>();
    return role != nullptr ? role->picture_name() : std::string();
}

} // namespace app
