#include "app/practice/model_answer.h"

#include <nlohmann/json.hpp>

#include "app/framework/user_json.h"
#include "app/practice/move_menu.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

// Returns the number of the message in flight that a move such as "A>B" or "A>B oldest" names.
std::optional<std::string> message_named(std::string_view word, const practice::Attempt& attempt) {
    std::optional<std::string> number;
    for (const practice::PlayerMove& move : attempt.possible_moves()) {
        if (!is_about_message(move)) continue;
        const raft::Message& message = attempt.message_of(move)->message;
        if (!word.starts_with(std::string{raft::name_of(message.from), '>', raft::name_of(message.to)})) continue;
        number = std::to_string(move.move.message);
        if (word.ends_with("oldest")) break;
    }
    return number;
}

} // namespace

std::optional<Answer> answer_of_script(const Exercise& exercise, std::string_view script) {
    practice::Attempt attempt(std::get<lesson::Challenge>(exercise.task.what), exercise.setup);
    Answer answer;
    if (!attempt.challenge().code.empty()) answer.push_back(write_line(attempt.challenge().wrong_line));
    const auto play = [&](const std::string& move) {
        answer.push_back(move);
        return attempt.play(move);
    };
    for (const std::string_view part : file::split_at(script, ',')) {
        const std::string word = file::normalize_text(part);
        if (word.empty()) continue;
        const std::optional<std::string> message = message_named(word, attempt);
        if (message && word.ends_with("twice") && !play("copy " + *message)) return std::nullopt;
        if (!play(message ? "deliver " + *message : word)) return std::nullopt;
    }
    return answer;
}

std::variant<Answer, file::Problem> load_model_answer(const std::filesystem::path& assets, const Exercise& exercise) {
    const std::filesystem::path path = assets / "challenges" / "solutions.json";
    const nlohmann::json solutions = read_user_json(path);
    const nlohmann::json& script = member_of(solutions, exercise.id);
    auto answer = script.is_string() ? answer_of_script(exercise, script.get<std::string>()) : std::nullopt;
    if (!answer || answer->empty())
        return file::Problem{path.string() + ": " + exercise.id, "expected possible moves, such as \"timeout A, A>B\""};
    for (const raft::Mistake suspect : std::get<lesson::Challenge>(exercise.task.what).suspects) {
        if (exercise.setup.config.options.mistakes.contains(suspect)) answer->push_back(write_suspect(suspect));
    }
    return std::move(*answer);
}

} // namespace app
