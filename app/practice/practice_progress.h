// A student's answers, persisted across launches.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "app/framework/shared_file.h"
#include "app/homework/assignment/assignment.h"

namespace app {

// The value is the number of stars that a challenge earns. Each rating includes those before it.
enum class Rating : std::uint8_t { None, Solved, WithoutHints, AtPar };

// Returns "★★☆" for WithoutHints.
std::string stars_text(Rating rating);

struct Score {
    std::size_t right = 0;
    std::size_t asked = 0;
};

// A try at a task that Start again has ended.
struct EarlierTry {
    Answer answer;
    std::uint32_t number = 0;
    bool was_helped = false;
};

// The work of one student on one assignment.
struct Work {
    Answers answers;
    std::map<std::string, std::uint32_t, std::less<>> try_numbers; // by task; the number chooses the questions
    // Maps the id of a drill to the score that its card shows.
    std::map<std::string, Score, std::less<>> scores;
    // Maps the id of a drill to the cases of its first try, if that leaves out some that the student had solved before.
    std::map<std::string, std::vector<std::string>, std::less<>> first_cases;
    // Maps the id of each task that was ever finished to its lowest number of moves.
    std::map<std::string, std::size_t, std::less<>> finished;
    std::map<std::string, Rating, std::less<>> ratings; // the best of each challenge
    std::set<std::string> helped; // the challenges in whose current try the student has had a hint
    // Maps the id of a homework task to the digest of the version that the student has answered.
    std::map<std::string, std::string, std::less<>> digests;
    bool is_unfinished = false; // the homework has changed since its last complete hand-in
    std::map<std::string, std::vector<EarlierTry>, std::less<>> earlier_tries; // by task; the latest is last
    // The answers to versions of tasks that the current copy of the homework does not have, by "ID DIGEST".
    Answers other_versions;
    // What guards homework: the salted hash of a PIN, or an empty text if nobody else uses the device. It is not set
    // until the student has been asked. Each work has its own copy, so that no merge can part answers from their guard.
    std::optional<std::string> pin_hash;

    // None for anything but a solved challenge.
    Rating rating_of(const Exercise& exercise) const;
};

// The latest try at the practice exam.
struct ExamTry {
    std::uint32_t number = 0; // chooses the questions; 0: there has been no try
    bool is_finished = false;
    std::map<std::string, std::string, std::less<>> answers = {}; // by the id of the question
    std::uint32_t edition = 1;                                    // with `number`, it chooses the questions; see exam.h
    Score score = {}; // of a finished try; stored so that the exam's card need not generate the questions

    // Returns an empty text if the question has no answer.
    std::string answer_to(std::string_view id) const;
};

// After a change, the caller stores it with sync().
class PracticeProgress final : public SharedFile {
  public:
    // With an empty path, nothing is persisted. Invalid parts of the file are skipped.
    explicit PracticeProgress(std::filesystem::path file);

    // Returns an empty Work if there is none.
    const Work& find(const std::string& key) const;
    Work& edit(const std::string& key) { return work_[key]; }
    void remove(const std::string& key) { work_.erase(key); }
    const std::map<std::string, Work>& all_work() const { return work_; }

    // A random text that changes whenever a student closes their answers. That signs out all windows.
    const std::string& last_sign_out() const { return last_sign_out_; }
    void set_last_sign_out(std::string id) { last_sign_out_ = std::move(id); }

    // The files of the homework that was begun last, the latest first.
    const std::vector<std::string>& homework() const { return homework_; }
    void set_homework(std::vector<std::string> files) { homework_ = std::move(files); }
    // Looks at all work whose key has this prefix. Returns whether some of it has answers and none is unfinished.
    bool is_handed_in(const std::string& key_prefix) const;

    const ExamTry& exam() const { return exam_; }
    void set_exam(ExamTry exam) { exam_ = std::move(exam); }

  private:
    nlohmann::json to_json() const override;
    void load(const nlohmann::json& root) override;
    nlohmann::json merge(const JsonVersions& root) const override;

    std::map<std::string, Work> work_;
    std::vector<std::string> homework_;
    std::string last_sign_out_;
    ExamTry exam_;
    Work no_work_;
};

} // namespace app
