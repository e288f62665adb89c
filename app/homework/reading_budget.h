// Limits what reading a download may cost, since a file of a few kilobytes can expand to gigabytes.
#pragma once

#include <cstdint>
#include <memory>
#include <utility>

namespace app {

struct ReadingCost {
    std::uint64_t files = 0;
    std::uint64_t unpacked_bytes = 0;
    std::uint64_t text_bytes = 0;  // of the text that is searched, and of the paths that are kept
    std::uint64_t table_bytes = 0; // see Sheet::size
    std::uint64_t rows = 0;        // hand-ins, responses to a form, and submitters
    std::uint64_t hand_in_bytes = 0;

    bool is_within(const ReadingCost& limits) const;
};

inline constexpr std::uint64_t kMebibyte = std::uint64_t{1} << 20U;
inline constexpr std::uint64_t kGibibyte = std::uint64_t{1} << 30U;

// docs/homework.md states these limits.
inline constexpr ReadingCost kDownloadReadingLimits{.files = 200'000,
                                                    .unpacked_bytes = 16 * kGibibyte,
                                                    .text_bytes = 16 * kGibibyte,
                                                    .table_bytes = 2 * kGibibyte,
                                                    .rows = 500'000,
                                                    .hand_in_bytes = 256 * kMebibyte};
// A file with all that it contains. It may hold a whole class, as the table of a form does.
inline constexpr ReadingCost kFileReadingLimits{.files = 20'000,
                                                .unpacked_bytes = 256 * kMebibyte,
                                                .text_bytes = 128 * kMebibyte,
                                                .table_bytes = 64 * kMebibyte,
                                                .rows = 30'000,
                                                .hand_in_bytes = 16 * kMebibyte};
// What is known to come from one student.
inline constexpr ReadingCost kStudentReadingLimits{.files = 20'000,
                                                   .unpacked_bytes = 256 * kMebibyte,
                                                   .text_bytes = 32 * kMebibyte,
                                                   .table_bytes = 8 * kMebibyte,
                                                   .rows = 50,
                                                   .hand_in_bytes = kMebibyte};

// Budgets are nested: what a student's file costs also counts for the download. The inner budget is the smaller one,
// so that one student cannot use up that of the class.
class ReadingBudget {
  public:
    explicit ReadingBudget(const ReadingCost& limits, std::shared_ptr<ReadingBudget> outer = {})
        : remaining_(limits), outer_(std::move(outer)) {}

    // Returns the highest cost that this budget and all outer ones still cover.
    ReadingCost available() const;
    // Subtracts the cost if it is available, and returns whether it was.
    bool take(const ReadingCost& cost);

  private:
    ReadingCost remaining_;
    std::shared_ptr<ReadingBudget> outer_;
};

} // namespace app
