#include "app/actions/action.h"

namespace app {

std::string text_of(const Notice& notice, const render::Catalog& catalog) {
    std::string text(catalog.get(notice.key));
    for (const auto& [name, value] : notice.values) {
        const std::string placeholder = "{" + name + "}";
        if (const auto at = text.find(placeholder); at != std::string::npos)
            text.replace(at, placeholder.size(), value);
    }
    return text;
}

namespace {

// Stores `value` in `result` if its type belongs to the group. Returns whether it did.
template <class... Ts>
bool extract(const std::any& value, Action::Any& result, const std::variant<Ts...>* /*group*/) {
    const auto try_store = [&]<class T>(const T* action) {
        if (action != nullptr) result.emplace<std::variant<Ts...>>(std::in_place_type<T>, *action);
        return action != nullptr;
    };
    return (try_store(std::any_cast<Ts>(&value)) || ...);
}

template <class T>
bool extract(const std::any& value, Action::Any& result, const T* /*alone*/) {
    const auto* action = std::any_cast<T>(&value);
    if (action != nullptr) result = *action;
    return action != nullptr;
}

template <class... Groups>
Action::Any to_variant(const std::any& value, const std::variant<Groups...>* /*all*/) {
    Action::Any result;
    (extract(value, result, static_cast<const Groups*>(nullptr)) || ...);
    return result;
}

} // namespace

Action::Any Action::value() const {
    return to_variant(value_, static_cast<const Any*>(nullptr));
}

} // namespace app
