#include "app/framework/overlays.h"

#include <limits>

#include "raft/core/reflection.h"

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

void apply(Overlays& overlays, const OverlayAction& action) {
    std::visit(raft::Overloaded{
                   [&](const ShowDialog& show) { overlays.dialog = show.dialog; },
                   [&](const ShowNotice& show) {
                       if (!show.yields || !overlays.notice) show_notice(overlays, show.notice);
                   },
                   [&](DismissNotice) { overlays.notice.reset(); },
                   [&](BlankScreen) { overlays.is_blank = true; },
               },
               action);
}

void show_notice(Overlays& overlays, Notice notice) {
    overlays.notice = std::move(notice);
    overlays.notice_age = 0;
}

void show_error(Overlays& overlays, std::string_view key, const std::string& message) {
    show_notice(overlays, error_notice(key, message));
}

void age_notice(Overlays& overlays, double seconds) {
    overlays.notice_age += seconds;
    if (seconds_until_notice_expires(overlays) <= 0) overlays.notice.reset();
}

double seconds_until_notice_expires(const Overlays& overlays) {
    constexpr double kNoticeSeconds = 8;
    if (!overlays.notice || !overlays.notice->expires) return std::numeric_limits<double>::infinity();
    return kNoticeSeconds - overlays.notice_age;
}

void reset_for_new_screen(Overlays& overlays) {
    overlays.dialog = Dialog::None;
    overlays.desktop_dialog = Dialog::None;
    overlays.is_blank = false;
    overlays.notice.reset();
}

} // namespace app
