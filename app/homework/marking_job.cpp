#include "app/homework/marking_job.h"

#include <algorithm>
#include <chrono>

#include "app/homework/feedback.h"

namespace app {

Marking& MarkingJob::change_marking() {
    feedback_.reset();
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

void MarkingJob::write_next_feedback() {
    if (feedback_->next_student < marking_.results().students.size()) {
        const ExportedText page = feedback_page(marking_, feedback_->next_student++, *feedback_->language);
        feedback_->archive.add(page.file_name, page.text);
    } else {
        finished_feedback_ = feedback_->archive.finish();
        feedback_.reset();
    }
}

float MarkingJob::progress() const {
    const std::size_t done = feedback_ ? feedback_->next_student : marking_.marked_count();
    const std::size_t total = feedback_ ? marking_.results().students.size() : marking_.received().size();
    // One more step follows at the end: comparing the hand-ins, or finishing the archive.
    return static_cast<float>(done) / static_cast<float>(total + 1);
}

void MarkingJob::tick() {
    constexpr std::chrono::milliseconds kMarkingTimePerFrame{10};
    const auto deadline = std::chrono::steady_clock::now() + kMarkingTimePerFrame;
    while (is_busy()) {
        if (marking_.is_busy()) {
            marking_.step();
        } else {
            write_next_feedback();
        }
        if (std::chrono::steady_clock::now() >= deadline) return;
    }
}

} // namespace app
