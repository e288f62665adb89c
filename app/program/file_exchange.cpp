#include "app/program/file_exchange.h"

#include <utility>

#include "app/framework/file_types.h"
#include "app/program/file_dialog.h"
#include "app/system/file_system.h"
#include "raft/core/reflection.h"

namespace app {

Actions FileExchange::apply(const ExchangeAction& action, const Screen& top) {
    const ShowShareLink& share = workspace_.platform.share;
    Actions next;
    std::visit(raft::Overloaded{
                   [&](const OfferTextFile& file) { next = offer(file); },
                   [&](const SaveTextFile& file) { next = save_offered_file(file.path); },
                   [&](const OfferWebPage& page) { next = offer(page.content); },
                   [&](BlankPageFetched) { next = complete_web_page(); },
                   [&](const ShareText& file) { share({.run = file.text}); },
                   [&](ShareView) {
                       if (share) share(top.link());
                   },
                   [&](const FileDialogAnswer& answer) { next = handle_answer(answer, top); },
               },
               action);
    return next;
}

FileSuggestion FileExchange::suggestion_for(Dialog dialog, const Screen& top) const {
    FileSuggestion suggestion;
    for (const auto& service : services_)
        suggestion = service->suggest_file(dialog).value_or(suggestion);
    if (dialog == Dialog::SaveText) suggestion.path.replace_filename(offered_file_.file_name);
    if (const std::string name = picture_name_of(top); dialog == Dialog::Export && !name.empty())
        suggestion.path.replace_filename(name + ".png");
    return suggestion;
}

bool FileExchange::open_desktop_dialog(Dialog dialog, const Screen& top) {
    const FileDialogLabels* const labels = file_dialog_labels(dialog);
    if (labels == nullptr || !show_desktop_dialog_) {
        close_desktop_dialog();
        return false;
    }
    const render::Catalog& catalog = workspace_.language().catalog;
    const bool is_shown = show_desktop_dialog_({.dialog = dialog,
                                                .title = std::string(catalog.get(labels->title)),
                                                .button = std::string(catalog.get(labels->button)),
                                                .file_type_name = std::string(catalog.get(labels->file_type_name)),
                                                .path = suggestion_for(dialog, top).path.string()});
    workspace_.overlays.desktop_dialog = is_shown ? dialog : Dialog();
    if (is_shown) workspace_.overlays.dialog = Dialog::None;
    return is_shown;
}

void FileExchange::close_desktop_dialog() {
    if (std::exchange(workspace_.overlays.desktop_dialog, Dialog::None) != Dialog::None)
        show_desktop_dialog_({.dialog = Dialog::None});
}

Actions FileExchange::handle_answer(const FileDialogAnswer& answer, const Screen& top) {
    const Dialog dialog = std::exchange(workspace_.overlays.desktop_dialog, Dialog::None);
    if (dialog == Dialog::None || answer.answer == FileDialogAnswer::Answer::Cancelled) return {};
    if (answer.answer == FileDialogAnswer::Answer::Chosen) {
        const std::string suggested = suggestion_for(dialog, top).path.string();
        return {action_of(dialog, with_extension_if_unused(dialog, answer.path, suggested))};
    }
    show_desktop_dialog_ = {}; // do not try again: the program's own dialog then appears without delay
    return {ShowDialog{dialog}};
}

Actions FileExchange::offer(const OfferTextFile& file) {
    offered_file_ = file;
    if (!file.known_path.empty() && !workspace_.platform.downloads_files) return save_offered_file(file.known_path);
    return {ShowDialog{Dialog::SaveText}};
}

Actions FileExchange::save_offered_file(const std::string& path) const {
    if (const auto problem = write_whole_file(path, offered_file_.text))
        return {ShowNotice{error_notice("error.save", path + ": " + problem->message)}};
    workspace_.overlays.dialog = Dialog::None;
    if (offered_file_.after_saving != nullptr) return offered_file_.after_saving(path);
    return {ShowNotice{{.key = "app.saved", .values = {{"path", path}}}}, TextFileSaved{{}, offered_file_.text, path}};
}

Actions FileExchange::offer(const WebPageContent& content) {
    offered_page_ = content;
    if (!workspace_.platform.fetch_blank_page) return complete_web_page();
    show_notice(workspace_.overlays, {.key = "web_page.preparing"});
    workspace_.platform.fetch_blank_page();
    return {};
}

Actions FileExchange::complete_web_page() {
    const std::optional<WebPageContent> content = std::exchange(offered_page_, std::nullopt);
    if (!content) return {};
    const std::filesystem::path blank_page = blank_page_path(workspace_.assets);
    if (auto html = make_web_page(blank_page, *content))
        return offer(OfferTextFile{file_stem(content->title) + ".html", std::move(*html)});
    if (workspace_.platform.fetch_blank_page) return {ShowNotice{{.is_error = true, .key = "web_page.not_served"}}};
    return {ShowNotice{error_notice("error.no_blank_page", blank_page.string())}};
}

} // namespace app
