#include "app/practice/practice_progress.h"

#include <nlohmann/json.hpp>

#include "app/framework/user_json.h"

namespace app {
namespace {

using nlohmann::json;

std::uint32_t count_in(const json& value) {
    return value.is_number_unsigned() ? value.get<std::uint32_t>() : 0;
}

Score read_score(const json& object) {
    return {count_in(member_of(object, "right")), count_in(member_of(object, "asked"))};
}

json write_score(Score score) {
    return {{"right", score.right}, {"asked", score.asked}};
}

void read_questions(const json& object, Work& work) {
    for (const auto& [id, count] : member_of(object, "restarts").items())
        work.try_numbers[id] = count_in(count);
    for (const auto& [id, score] : member_of(object, "scores").items())
        work.scores[id] = read_score(score);
    for (const auto& [id, cases] : member_of(object, "first_cases").items())
        work.first_cases[id] = strings_in(cases);
}

void write_questions(const Work& work, json& object) {
    if (!work.try_numbers.empty()) object["restarts"] = work.try_numbers;
    if (!work.first_cases.empty()) object["first_cases"] = work.first_cases;
    for (const auto& [id, score] : work.scores)
        object["scores"][id] = write_score(score);
}

void read_set_aside_answers(const json& object, Work& work) {
    for (const auto& [id, tries] : member_of(object, "earlier_tries").items()) {
        for (const json& earlier : tries) {
            work.earlier_tries[id].push_back({strings_in(member_of(earlier, "answer")),
                                              count_in(member_of(earlier, "restarts")),
                                              member_of(earlier, "helped") == json(true)});
        }
    }
    for (const auto& [version, words] : member_of(object, "other_versions").items())
        work.other_versions[version] = strings_in(words);
}

void write_set_aside_answers(const Work& work, json& object) {
    // These exist even if they are empty, because a merge would take a missing one for the removal of all its members.
    object["earlier_tries"] = json::object();
    object["other_versions"] = work.other_versions;
    for (const auto& [id, tries] : work.earlier_tries) {
        for (const EarlierTry& earlier : tries) {
            object["earlier_tries"][id].push_back(
                {{"answer", earlier.answer}, {"restarts", earlier.number}, {"helped", earlier.was_helped}});
        }
    }
}

Work read_work(const json& object) {
    Work work;
    read_questions(object, work);
    read_set_aside_answers(object, work);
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
    if (const json& pin = member_of(object, "pin"); pin.is_string()) work.pin_hash = pin.get<std::string>();
    return work;
}

json write_work(const Work& work) {
    json object = {
        {"answers", work.answers}, {"finished", work.finished}, {"ratings", work.ratings}, {"helped", work.helped}};
    write_questions(work, object);
    write_set_aside_answers(work, object);
    if (!work.digests.empty()) object.update({{"tasks", work.digests}, {"unfinished", work.is_unfinished}});
    if (work.pin_hash) object["pin"] = *work.pin_hash;
    return object;
}

// Copies the entry of task `id` in the member `name` from `source` to `target`. If `source` has no such entry, it
// removes that of `target`.
void copy_entry(const json& source, json& target, const std::string& name, const std::string& id) {
    const json& entry = member_of(member_of(source, name), id);
    if (entry != member_of(member_of(target, name), id)) target[name].merge_patch({{id, entry}});
}

// This works on the JSON, because a Work would lose the values that only an older or a newer version knows.
json merge_work(const JsonVersions& versions) {
    json merged = merge_members(versions);
    if (!merged.is_object()) return versions.stored;
    merged["ratings"] = merge_maxima(versions.member("ratings"));
    merged["helped"] = merge_string_lists(versions.member("helped"));
    const Work own = read_work(versions.own);
    const Work stored = read_work(versions.stored);
    // A window that has not yet heard of a PIN must not remove or replace it.
    if (!stored.pin_hash.value_or("").empty()) merged["pin"] = *stored.pin_hash;
    const bool is_homework = !own.digests.empty();
    // Where this window's answer wins, so does everything that describes that answer.
    const JsonVersions answers = versions.member("answers");
    for (const auto& [id, answer] : own.answers) {
        if (!answers.member(id).has_own_change()) continue;
        for (const char* name : {"restarts", "scores", "tasks"})
            copy_entry(versions.own, merged, name, id);
        if (is_homework) copy_entry(versions.own, merged, "finished", id);
    }
    const Work result = read_work(merged);
    if (result.digests.empty()) return merged;
    // A hand-in is complete only if it was made from all of the merged answers.
    const auto has_handed_in = [&](const Work& side) { return !side.is_unfinished && side.answers == result.answers; };
    merged["unfinished"] = !has_handed_in(own) && !has_handed_in(stored);
    return merged;
}

// Different tries have different questions, so their answers must not be mixed.
json merge_exam(const JsonVersions& versions) {
    const JsonVersions number = versions.member("number");
    if (number.own == number.stored) return merge_members(versions);
    return number.has_own_change() && count_in(number.own) != 0 ? versions.own : versions.stored;
}

ExamTry read_exam(const json& object) {
    ExamTry exam{count_in(member_of(object, "number")), member_of(object, "finished") == json(true)};
    for (const auto& [id, answer] : member_of(object, "answers").items()) {
        if (answer.is_string()) exam.answers[id] = answer.get<std::string>();
    }
    exam.edition = std::max(exam.edition, count_in(member_of(object, "edition")));
    exam.score = read_score(member_of(object, "score"));
    return exam;
}

json write_exam(const ExamTry& exam) {
    return {{"number", exam.number},
            {"finished", exam.is_finished},
            {"answers", exam.answers},
            {"edition", exam.edition},
            {"score", write_score(exam.score)}};
}

} // namespace

std::string ExamTry::answer_to(std::string_view id) const {
    const auto found = answers.find(id);
    return found == answers.end() ? "" : found->second;
}

Rating Work::rating_of(const Exercise& exercise) const {
    return finished.contains(exercise.id) && ratings.contains(exercise.id) ? ratings.at(exercise.id) : Rating::None;
}

PracticeProgress::PracticeProgress(std::filesystem::path file) : SharedFile(std::move(file)) {
    sync();
}

json PracticeProgress::to_json() const {
    json all = json::object();
    for (const auto& [key, work] : work_)
        all[key] = write_work(work);
    json root{{"homework", homework_}, {"work", all}, {"exam", write_exam(exam_)}};
    if (!last_sign_out_.empty()) root["signed_out"] = last_sign_out_;
    return root;
}

json PracticeProgress::merge(const JsonVersions& root) const {
    json merged = merge_members(root);
    merged["homework"] = merge_string_lists(root.member("homework"));
    merged["exam"] = merge_exam(root.member("exam"));
    const JsonVersions sign_out = root.member("signed_out");
    const bool has_signed_out_elsewhere = sign_out.has_stored_change() && sign_out.stored.is_string();
    std::vector<std::string> removed;
    for (const auto& [key, work] : merged["work"].items()) {
        const JsonVersions versions = root.member("work").member(key);
        if (!versions.has_own_change() || !versions.has_stored_change()) continue;
        // A late change in this window must not bring back the answers that their student has removed.
        if (has_signed_out_elsewhere && versions.stored.is_null()) {
            removed.push_back(key);
        } else {
            work = merge_work(versions);
        }
    }
    for (const std::string& key : removed)
        merged["work"].erase(key);
    return merged;
}

void PracticeProgress::load(const json& root) {
    work_.clear();
    homework_ = strings_in(member_of(root, "homework"));
    const json& sign_out = member_of(root, "signed_out");
    last_sign_out_ = sign_out.is_string() ? sign_out.get<std::string>() : "";
    exam_ = read_exam(member_of(root, "exam"));
    for (const auto& [key, work] : member_of(root, "work").items())
        work_[key] = read_work(work);
}

const Work& PracticeProgress::find(const std::string& key) const {
    const auto work = work_.find(key);
    return work == work_.end() ? no_work_ : work->second;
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

std::string stars_text(Rating rating) {
    std::string text;
    for (const Rating mark : {Rating::Solved, Rating::WithoutHints, Rating::AtPar})
        text += rating >= mark ? "★" : "☆";
    return text;
}

} // namespace app
