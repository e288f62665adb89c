// A web page in one file that opens with a run, a lesson or an assignment. It is a copy of the blank page, which is
// the whole program as raftarium.html, with that content in an element of its own.
#pragma once

#include <map>

#include "app/system/file_system.h"

namespace app {

struct WebPageContent {
    std::string title;
    std::string text;      // of a run, a lesson or an assignment; empty if `link` names a shipped item
    std::string link = {}; // the parameters with which the page opens; see share_link.h
    // The translations of a lesson, by the endings of their files, such as ".de.json".
    std::map<std::string, std::string> translations = {};
};

// `text` is that of the lesson file at `path`, beside which the translations are found.
WebPageContent lesson_page_content(std::string title, std::string text, const std::string& path);

// Returns $RAFTARIUM_PAGE if that is set. Otherwise the blank page is among the assets, as in a package, or in the
// folder build-web of the source tree. The file may not exist.
std::filesystem::path blank_page_path(const std::filesystem::path& assets);

// Returns the HTML, or nullopt if the blank page is missing, or too old to carry anything.
std::optional<std::string> make_web_page(const std::filesystem::path& blank_page, const WebPageContent& content);

// Returns the text and the link if this is the HTML of such a page.
std::optional<WebPageContent> read_web_page(std::string_view html);

// Returns the path of the file that the running page carries, or an empty text. page.js has put it among the assets.
std::string carried_file(const std::filesystem::path& assets);

} // namespace app
