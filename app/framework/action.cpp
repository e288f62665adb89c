#include "app/framework/action.h"

namespace app {

std::string text_of(const Notice& notice, const render::Catalog& catalog) {
    std::string text = render::pluralize(catalog.get(notice.key), render::plural_form_of(notice.values));
    for (const auto& [name, value] : notice.values) {
        const std::string placeholder = "{" + name + "}";
        if (const auto at = text.find(placeholder); at != std::string::npos)
            text.replace(at, placeholder.size(), value);
    }
    return text;
}

Notice error_notice(std::string_view key, std::string what) {
    return {.is_error = true, .key = std::string(key), .values = {{"what", std::move(what)}}};
}

namespace {

// Constructs the result in place, because moving or assigning a large variant is slow to compile.
template <class Group, std::size_t Index = 0>
std::optional<Group> extract(const std::any& value) {
    if constexpr (Index == std::variant_size_v<Group>) {
        return std::nullopt;
    } else {
        const auto* action = std::any_cast<std::variant_alternative_t<Index, Group>>(&value);
        if (action == nullptr) return extract<Group, Index + 1>(value);
        return std::optional<Group>(std::in_place, std::in_place_index<Index>, *action);
    }
}

} // namespace

template <class Group>
std::optional<Group> Action::as() const {
    return extract<Group>(value_);
}

template std::optional<SessionAction> Action::as() const;
template std::optional<ViewAction> Action::as() const;
template std::optional<LessonAction> Action::as() const;
template std::optional<SettingsAction> Action::as() const;
template std::optional<FileAction> Action::as() const;
template std::optional<NavigationAction> Action::as() const;
template std::optional<WindowAction> Action::as() const;

} // namespace app
