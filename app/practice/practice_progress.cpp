#include "app/practice/practice_progress.h"

#include <nlohmann/json.hpp>

#include "app/framework/user_json.h"

namespace app {
namespace {

using nlohmann::json;

std::uint32_t count_in(const json& value) {
    return value.is_number_unsigned() ? value.get<std::uint32_t>() : 0;
}

void read_questions(const json& object, Work& work) {
    for (const auto& [id, count] : member_of(object, "restarts").items())
        work.restarts[id] = count_in(count);
    for (const auto& [id, score] : member_of(object, "scores").items()) {
        work.scores[id] = {count_in(member_of(score, "asked")), count_in(member_of(score, "right")),
                           count_in(member_of(score, "last_asked")), member_of(score, "was_wrong") == json(true)};
    }
}

void write_questions(const Work& work, json& object) {
    if (!work.restarts.empty()) object["restarts"] = work.restarts;
    for (const auto& [id, score] : work.scores) {
        object["scores"][id] = {{"asked", score.asked},
                                {"right", score.right},
                                {"last_asked", score.last_asked},
                                {"was_wrong", score.was_wrong}};
    }
}

Work read_work(const json& object) {
    Work work;
    read_questions(object, work);
    for (const auto& [id, words] : member_of(object, "answers").items())
        work.answers[id] = strings_in(words);
    for (const auto& [id, moves] : member_of(object, "finished").items()) {
        if (moves.is_number_unsigned()) work.finished[id] = moves.get<std::size_t>();
    }
    for (const auto& [id, rating] : member_of(object, "ratings").items()) {
        if (rating.is_number_unsigned() && rating <= json(Rating::AtPar)) work.ratings[id] = rating.get<Rating>();
    }
    for (const std::string& id : strings_in(member_of(object, "helped")))
        work.helped.insert(id);
    for (const auto& [id, digest] : member_of(object, "tasks").items()) {
        if (digest.is_string()) work.digests[id] = digest.get<std::string>();
    }
    work.is_unfinished = member_of(object, "unfinished") == json(true);
    return work;
}

json write_work(const Work& work) {
    json object = {
        {"answers", work.answers}, {"finished", work.finished}, {"ratings", work.ratings}, {"helped", work.helped}};
    write_questions(work, object);
    if (!work.digests.empty()) object.update({{"tasks", work.digests}, {"unfinished", work.is_unfinished}});
    return object;
}

ExamTry read_exam(const json& object) {
    ExamTry exam{count_in(member_of(object, "number")), member_of(object, "finished") == json(true)};
    for (const auto& [id, answer] : member_of(object, "answers").items()) {
        if (answer.is_string()) exam.answers[id] = answer.get<std::string>();
    }
    return exam;
}

json write_exam(const ExamTry& exam) {
    return {{"number", exam.number}, {"finished", exam.is_finished}, {"answers", exam.answers}};
}

} // namespace

std::string ExamTry::answer_to(std::string_view id) const {
    const auto found = answers.find(id);
    return found == answers.end() ? "" : found->second;
}

Rating Work::rating_of(const practice::Exercise& exercise) const {
    const auto* challenge = std::get_if<lesson::Challenge>(&exercise.task.what);
    if (challenge == nullptr || !finished.contains(exercise.id)) return Rating::None;
    if (ratings.contains(exercise.id)) return ratings.at(exercise.id);
    // Older progress files store no rating, so it follows from the number of moves.
    return finished.at(exercise.id) <= challenge->par ? Rating::AtPar : Rating::Solved;
}

PracticeProgress::PracticeProgress(std::filesystem::path file) : file_(std::move(file)) {
    const json root = read_user_json(file_);
    homework_ = strings_in(member_of(root, "homework"));
    exam_ = read_exam(member_of(root, "exam"));
    for (const auto& [key, work] : member_of(root, "work").items())
        work_[key] = read_work(work);
}

Work& PracticeProgress::edit(const std::string& key) {
    edited_key_ = key;
    return work_[key];
}

const Work& PracticeProgress::find(const std::string& key) const {
    const auto work = work_.find(key);
    return work == work_.end() ? no_work_ : work->second;
}

void PracticeProgress::set_homework(std::vector<std::string> files) {
    homework_ = std::move(files);
    is_homework_edited_ = true;
}

void PracticeProgress::set_exam(ExamTry exam) {
    exam_ = std::move(exam);
    is_exam_edited_ = true;
}

bool PracticeProgress::is_handed_in(const std::string& key_prefix) const {
    bool has_answers = false;
    for (auto work = work_.lower_bound(key_prefix); work != work_.end() && work->first.starts_with(key_prefix);
         ++work) {
        if (work->second.is_unfinished) return false;
        has_answers |= !work->second.answers.empty();
    }
    return has_answers;
}

std::optional<FileProblem> PracticeProgress::save() {
    if (file_.empty()) return std::nullopt;
    const json stored = read_user_json(file_);
    json all = member_of(stored, "work");
    if (!all.is_object()) all = json::object();
    for (const auto& [key, work] : work_) {
        if (key == edited_key_ || !all.contains(key)) all[key] = write_work(work);
    }
    edited_key_.clear();
    const json homework = is_homework_edited_ ? json(homework_) : member_of(stored, "homework");
    const json exam = is_exam_edited_ ? write_exam(exam_) : member_of(stored, "exam");
    is_homework_edited_ = false;
    is_exam_edited_ = false;
    const json root{{"homework", homework}, {"work", all}, {"exam", exam}};
    auto problem = write_user_file(file_, root.dump(-1, ' ', false, json::error_handler_t::replace) + '\n');
    if (!problem || problem_reported_) return std::nullopt;
    problem_reported_ = true;
    return problem;
}

std::string stars_text(Rating rating) {
    std::string text;
    for (const Rating mark : {Rating::Solved, Rating::WithoutHints, Rating::AtPar})
        text += rating >= mark ? "★" : "☆";
    return text;
}

} // namespace app
