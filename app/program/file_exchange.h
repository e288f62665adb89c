// Gives files and links to the user, and asks for paths with the desktop's file dialog where there is one.
#pragma once

#include <optional>

#include "app/framework/ui/service.h"

namespace app {

class FileExchange {
  public:
    FileExchange(const Workspace& workspace, const Services& services)
        : workspace_(workspace), services_(services), show_desktop_dialog_(workspace.platform.open_desktop_dialog) {}

    // Returns the consequences of the action.
    Actions apply(const ExchangeAction& action, const Screen& top);

    // Asks the desktop to show its native dialog, if it has one for `dialog`. Returns whether it does. Any other
    // dialog closes the open one.
    bool open_desktop_dialog(Dialog dialog, const Screen& top);
    void close_desktop_dialog();

    // `dialog` must be a file dialog.
    FileSuggestion suggestion_for(Dialog dialog, const Screen& top) const;

  private:
    Actions handle_answer(const FileDialogAnswer& answer, const Screen& top);
    Actions offer(const OfferTextFile& file);
    Actions save_offered_file(const std::string& path) const;
    Actions offer(const WebPageContent& content);
    Actions complete_web_page();

    const Workspace& workspace_;
    const Services& services_;
    OpenDesktopDialog show_desktop_dialog_;      // is cleared once it has failed
    OfferTextFile offered_file_;                 // waits for its file dialog
    std::optional<WebPageContent> offered_page_; // waits for the blank page
};

} // namespace app
