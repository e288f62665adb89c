// An error in a file, with its location.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace file::inline abi {

struct Problem {
    std::string location; // "inputs[2].groups[0]", "line 3, column 5"
    std::string message;  // "is …, expected …"

    friend bool operator==(const Problem&, const Problem&) = default;
};

// Makes text from a file safe for an error message: one line of valid UTF-8, cut off after about `max_bytes`.
std::string printable(std::string_view text, std::size_t max_bytes = 60);

// Formats a key for use in a path.
std::string printable_key(std::string_view key);

// Keeps the first problem found while reading a file and ignores later ones.
class FirstProblem {
  public:
    FirstProblem() = default;
    // Keeps the first problem of each part of the file instead; see end_part(). `earlier` must outlive the object.
    explicit FirstProblem(std::vector<Problem>& earlier) : earlier_(&earlier) {}

    void add(std::string location, std::string message) {
        if (!problem_) problem_ = Problem{std::move(location), std::move(message)};
    }
    bool found() const { return problem_.has_value(); }
    const std::optional<Problem>& get() const { return problem_; }

    // A reader calls this where the rest of the file makes sense even after a problem. The problem moves to the list of
    // earlier ones, and found() is false again. Does nothing if there is no such list, or if that is full.
    void end_part() {
        constexpr std::size_t kMaxEarlier = 49;
        if (!problem_ || earlier_ == nullptr || earlier_->size() >= kMaxEarlier) return;
        earlier_->push_back(*std::exchange(problem_, std::nullopt));
    }

  private:
    std::optional<Problem> problem_;
    std::vector<Problem>* earlier_ = nullptr;
};

} // namespace file::inline abi
