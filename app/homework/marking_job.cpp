#include "app/homework/marking_job.h"

#include <algorithm>
#include <chrono>

#include "app/homework/feedback.h"
#include "app/homework/marks_files.h"
#include "app/system/zip.h"

namespace app {

void work_for_one_frame(bool is_first, const std::function<bool()>& step) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(is_first ? 30 : 10);
    while (!step() && std::chrono::steady_clock::now() < deadline) {
    }
}

Marking& MarkingJob::change_marking() {
    writing_.reset();
    return marking_;
}

bool MarkingJob::is_for(const std::string& fingerprint) const {
    return marking_.assignment() != nullptr && marking_.assignment()->fingerprint == fingerprint;
}

bool MarkingJob::has_hand_ins_for(const std::string& fingerprint) const {
    return std::ranges::any_of(marking_.received(),
                               [&](const HandInRow& row) { return row.hand_in.fingerprint == fingerprint; });
}

bool MarkingJob::belongs_to(const std::string& fingerprint) const {
    const bool has_own_hand_ins =
        marking_.assignment() != nullptr && has_hand_ins_for(marking_.assignment()->fingerprint);
    return is_for(fingerprint) || (has_hand_ins_for(fingerprint) && !has_own_hand_ins);
}

bool MarkingJob::is_unused() const {
    return marking_.assignment() == nullptr && std::ranges::none_of(marking_.received(), &HandInRow::has_hand_in);
}

Resumable<std::string> MarkingJob::write_feedback(const Language& language) {
    ZipWriter archive;
    for (; feedback_count_ < marking_.results().students.size(); ++feedback_count_) {
        const ExportedText page = co_await feedback_page(marking_, feedback_count_, language);
        archive.add(page.file_name, page.text);
        co_await Effort{page.text.size()};
    }
    co_return archive.finish();
}

Resumable<> MarkingJob::write_file(MarksFile::Kind kind, const Language& language) {
    MarksFile file{kind};
    if (kind == MarksFile::Kind::Gradebook) {
        file.bytes = co_await marking_.filled_gradebook(language.code);
    } else if (kind == MarksFile::Kind::Feedback) {
        file.bytes = co_await write_feedback(language);
    } else {
        file.bytes = co_await marks_csv(marking_, language.catalog, kind == MarksFile::Kind::TableWithDecimalComma);
    }
    finished_file_ = std::move(file);
}

void MarkingJob::start_file(MarksFile::Kind kind, const Language& language) {
    feedback_count_ = 0;
    writing_ = write_file(kind, language);
}

float MarkingJob::progress() const {
    if (marking_.is_reading()) return 0; // it is not known yet how much there is
    const std::size_t done = writing_ ? feedback_count_ : marking_.marked_count();
    const std::size_t total = writing_ ? marking_.results().students.size() : marking_.received().size();
    // More follows at the end: comparing the hand-ins, or finishing the archive.
    return static_cast<float>(done) / static_cast<float>(total + 1);
}

void MarkingJob::tick() {
    work_for_one_frame(!was_busy_, [this] {
        if (marking_.is_busy()) {
            marking_.step();
        } else if (writing_ && writing_->step()) {
            writing_.reset();
        }
        return !is_busy();
    });
    was_busy_ = is_busy();
}

} // namespace app
