// The solution of a challenge that a lecture demonstrates. The search for it can take a second, so it runs while the
// class reads the task.
#pragma once

#include "app/play/session/live_search.h"
#include "raft/practice/assignment.h"
#include "raft/practice/attempt.h"

namespace app {

class ModelAnswer {
  public:
    explicit ModelAnswer(const practice::Attempt& start) : start_(start), search_(start.search_request()) {}

    bool is_searching() const { return search_.has_value(); }
    // Does the work of one frame.
    void continue_search();
    // Finishes the search first. The answer is empty if the explorer finds none.
    const practice::Answer& get();

  private:
    practice::Attempt start_;
    std::optional<LiveSearch> search_;
    practice::Answer answer_;
};

} // namespace app
