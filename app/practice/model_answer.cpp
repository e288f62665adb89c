#include "app/practice/model_answer.h"

namespace app {

void ModelAnswer::continue_search() {
    search_->advance();
    if (search_->is_running()) return;
    const std::optional<explore::Finding>& finding = search_->explorer().finding();
    const auto solution = finding ? practice::solution_of(start_, *finding) : std::nullopt;
    search_.reset();
    if (!solution) return;
    const lesson::Challenge& challenge = start_.challenge();
    if (!challenge.code.empty()) answer_.push_back(practice::write_line(challenge.wrong_line));
    answer_.insert(answer_.end(), solution->moves.begin(), solution->moves.end());
    for (const raft::Mistake suspect : challenge.suspects) {
        if (start_.world().config.options.mistakes.contains(suspect))
            answer_.push_back(practice::write_suspect(suspect));
    }
}

const practice::Answer& ModelAnswer::get() {
    while (is_searching())
        continue_search();
    return answer_;
}

} // namespace app
