// A file or folder in a download, with its reading budget and what its path says about its author.
#pragma once

#include "app/homework/assignment/class_marks.h"
#include "app/homework/reading_budget.h"

namespace app {

struct DownloadItem {
    std::string file; // as in HandInRow
    std::string path;
    int depth = 0;
    bool is_in_archive = false;
    std::shared_ptr<ReadingBudget> budget = {};
    bool is_of_one_student = false; // its path says so
    std::uint32_t upload_time = 0;  // as in HandInRow

    DownloadItem child(const std::string& name) const {
        DownloadItem item = *this;
        item.file += '/' + name;
        item.path += '/' + name;
        ++item.depth;
        return item;
    }
    HandInRow row(HandInStatus status = HandInStatus::NoAnswers) const {
        return {.file = file, .path = path, .status = status, .upload_time = upload_time};
    }
};

} // namespace app
