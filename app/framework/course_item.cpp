#include "app/framework/course_item.h"

namespace app {

std::string item_key(std::string_view kind, std::string_view id) {
    return std::string(kind).append("=").append(id);
}

bool ItemKind::exists(const CourseItem& item) const {
    std::error_code error;
    return std::filesystem::is_regular_file(item.path, error);
}

Action ItemKind::action_to_open(const CourseItem& item, std::optional<std::size_t> chapter) const {
    return OpenLesson{item.path, chapter};
}

bool ItemKind::is_done(const CourseItem& item) const {
    return workspace_.lessons.progress().done_items.contains(item.key());
}

} // namespace app
