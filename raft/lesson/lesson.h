// The contents of a lesson file: chapters of steps ("beats" in the file), each a text shown over a simulated run.
// compile.h determines when each step begins and ends.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/lesson/condition.h"
#include "raft/lesson/selector.h"
#include "raft/lesson/task.h"
#include "raft/lesson/texts.h"
#include "raft/sim/config.h"
#include "raft/sim/input.h"

namespace lesson::inline abi {

// Names of the parts of the user interface that a lesson can hide or point at: layers of the picture, and panels. The
// caller supplies them, so this folder does not depend on the user interface.
struct PartNames {
    std::span<const std::string_view> to_hide;
    std::span<const std::string_view> to_point_at;
};

using HiddenParts = std::set<std::string, std::less<>>;

// --- Steps and chapters ---

// The limit for each time in an Until. It also bounds the time needed to check a faulty lesson.
inline constexpr sim::Time kMaxStepDuration = 60 * sim::kSecond;

// When a step ends.
struct Until {
    // Exactly one of the two is set.
    std::optional<sim::Time> time; // since the start of the step
    std::optional<Condition> condition;

    sim::Time extra_time = 0;                    // how much longer to play after the condition became true
    sim::Time within = 5000 * sim::kMillisecond; // since the start of the step; a condition not met by then is a defect

    friend bool operator==(const Until&, const Until&) = default;
};

// A possible answer to a Question.
struct Choice {
    enum class Kind : std::uint8_t { Node, Entry, Yes, No, Text };
    Kind kind = Kind::Text;
    raft::NodeId node = 0;  // Node, Entry
    raft::Index index = 0;  // Entry
    Texts text;             // Text
    Condition correct_when; // the choice is correct if this holds at the end of the step Question::decided_at
    friend bool operator==(const Choice&, const Choice&) = default;
};

// A question asked before a step plays. The user may skip questions or turn them off, so the texts of steps must not
// rely on them.
struct Question {
    Texts text;
    std::vector<Choice> choices; // exactly one must turn out to be correct
    std::string decided_at;      // the id of this step or a later one in the same world
    Texts explanation;           // shown with the answer

    friend bool operator==(const Question&, const Question&) = default;
};

// What a step is about, besides the things that it points at. It keeps its colours when the rest is dimmed.
struct Subject {
    std::vector<Group> groups;
    std::vector<raft::Command> commands; // each stands for all entries that hold it

    friend bool operator==(const Subject&, const Subject&) = default;
};

// The details that a step adds to its picture. Each would distract from a step that is about something else.
struct Marks {
    bool votes = false;         // for whom the nodes have voted
    bool replica_count = false; // the leader's count of an entry's replicas, even if more exist than it knows of
    bool commit_index = false;  // of each node, in the table of logs
    bool match_index = false;   // the leader's matchIndex and nextIndex, in the table of logs

    friend bool operator==(const Marks&, const Marks&) = default;
};

// The limits for the small pictures of the logs that a lesson keeps; see Step::keep_as.
inline constexpr std::size_t kMaxKeptLabelBytes = 9;
inline constexpr raft::Index kMaxKeptEntries = 4;

inline constexpr int kMaxPoints = 100;

// A statement that stays beside the cluster from the first step that names it, such as an item of a checklist.
struct Note {
    std::string id; // unique in the lesson
    Texts title;
    Texts reason;                          // a few words below the title; may be empty
    std::vector<std::string> follows_from; // the ids of earlier notes, from which arrows lead to this one

    friend bool operator==(const Note&, const Note&) = default;
};

inline constexpr std::size_t kMaxNotes = 6;

struct Step {
    std::string id; // unique in the lesson; lower-case letters, digits and dashes
    Texts text;     // one to three sentences
    std::vector<Pointer> pointers;
    bool dim_rest = false; // dim everything that is not pointed at

    std::optional<Group> camera; // nodes to zoom in on during the step; nullopt: show the whole stage

    std::int64_t speed = 50;             // simulated ms per real second, from 1 to 4000
    std::vector<sim::TimedInput> inputs; // `at` is relative to the start of the step
    std::optional<Until> until;          // nullopt: the step ends with its last input
    Texts waits_for;                     // if `until` has a condition: a few words that complete "… waits for"
    bool auto_advance = false;           // start the next step automatically after this one

    std::vector<std::string> show; // names of parts to show from this step on
    std::vector<std::string> hide; // names of parts to hide from this step on

    std::vector<Condition> expect; // claims that the text makes; they must hold at the end of the step
    std::optional<Question> question;
    std::optional<Task> task; // if one step has a task, all must have one
    int points = 1;           // what the task is worth in homework, from 0 to kMaxPoints

    // If one of these two is not set, it follows from what happens in the step. The text never affects the picture.
    std::optional<Subject> subject = {};
    std::optional<Marks> marks = {};
    // If not empty, a small picture of the logs at the end of this step stays visible under this label, such as "(a)".
    std::string keep_as = {};
    // The step shows the card of the newest such message that has been sent by its end.
    std::optional<MessagePattern> open = {};
    std::vector<std::string> notes = {}; // the ids of the notes that the step is about
    // The step shares the number of the previous one. Links, options and progress files count numbers, so a step that
    // has been given out can be divided without changing their meaning. Never set in the first step of an episode.
    bool has_same_number = false;

    friend bool operator==(const Step&, const Step&) = default;
};

// The world in which steps play: the cluster at time 0, its inputs, and when the first step begins.
struct WorldSetup {
    sim::Config config;
    std::vector<sim::TimedInput> inputs;
    std::optional<Until> begin; // nullopt: at time 0

    friend bool operator==(const WorldSetup&, const WorldSetup&) = default;
};

// Consecutive steps that share a world.
struct Episode {
    WorldSetup setup;
    std::size_t first_step = 0; // index in the chapter

    friend bool operator==(const Episode&, const Episode&) = default;
};

struct Chapter {
    std::string id; // unique in the lesson
    Texts title;
    HiddenParts hidden;            // at the start; early steps hide what they have not explained yet
    std::vector<Episode> episodes; // sorted by first_step; the first one begins at step 0
    std::vector<Step> steps;       // at least one

    // Returns how many numbers the first `count` steps have; see Step::has_same_number.
    std::size_t numbers_in_first(std::size_t count) const;

    friend bool operator==(const Chapter&, const Chapter&) = default;
};

// The topics by which the menu groups lessons, in menu order.
inline constexpr std::array<std::string_view, 6> kTopics{"elections", "log",     "clients",
                                                         "failures",  "members", "safety"};

// What students type to choose their variant of homework.
enum class SignIn : std::uint8_t { NameOrNumber, Name, Number };
// In the order of SignIn. Files and translations use them.
inline constexpr std::array<std::string_view, 3> kSignInNames{"name_or_number", "name", "number"};

struct HomeworkSettings {
    // At most one of these two is set. It becomes app::Assignment::fingerprint.
    std::string id;
    std::string fingerprint; // pins the one that was computed for a file without an id
    // The digests of the tasks when the fingerprint was pinned, for hand-ins that have none.
    std::vector<std::string> original_tasks;

    SignIn sign_in = SignIn::NameOrNumber;
    bool is_for_students = false; // the program neither marks nor edits with this copy

    friend bool operator==(const HomeworkSettings&, const HomeworkSettings&) = default;
};

struct Lesson {
    std::vector<std::string> languages; // "en", "zh" …; the first one is used if a text has no translation
    Texts title;
    Texts about;                       // one sentence for the menu of lessons, or the instructions of homework
    std::string topic;                 // one of kTopics, or empty
    std::int64_t order = 0;            // position among the lessons of its topic
    std::vector<Texts> misconceptions; // common mistakes that the lesson corrects, each a sentence
    bool is_homework = false;          // of a lesson of tasks; see app::Assignment
    std::vector<Chapter> chapters;
    bool has_symbols = false; // the nodes, entries and terms that its texts name are drawn as small pictures
    HomeworkSettings homework = {};
    std::string source = {}; // only of a lesson of tasks: its file as strict JSON with normalized keys
    bool log_view = false;   // the logs form a table beside the ring in all steps, instead of standing beside the nodes
    std::vector<Note> notes = {}; // at most kMaxNotes

    friend bool operator==(const Lesson&, const Lesson&) = default;
};

// --- Defects and their locations ---

// A mistake in a lesson that does not prevent reading and playing it.
struct Defect {
    std::size_t step = 0; // index over all chapters; for a chapter or the whole lesson, that of its first step
    std::string location; // "step 4 'after': expect[1]", "chapters[0].title.zh"
    std::string message;  // "is …, expected …"
};

// Returns a step's number and id: "step 4 'after'". Steps are numbered from 1 across all chapters, as in `shot --beat`.
std::string name_of_step(const Lesson& lesson, std::size_t chapter, std::size_t index_in_chapter);

// Returns the notes that the step is about, in the order of the lesson.
std::vector<const Note*> notes_of(const Lesson& lesson, const Step& step);

// The location of a text, in the same form as in a Defect.
struct TextLocation {
    std::size_t step = 0;
    std::string path; // "step 4 'after': text"
};

// Calls `visit(location, texts)` for every text of the lesson.
template <class Visitor>
void for_each_text(const Lesson& lesson, const Visitor& visit) {
    visit(TextLocation{0, "title"}, lesson.title);
    if (!lesson.about.empty()) visit(TextLocation{0, "about"}, lesson.about);
    for (std::size_t i = 0; i < lesson.misconceptions.size(); ++i)
        visit(TextLocation{0, "misconceptions[" + std::to_string(i) + ']'}, lesson.misconceptions[i]);
    for (std::size_t i = 0; i < lesson.notes.size(); ++i) {
        const std::string path = "notes[" + std::to_string(i) + "].";
        visit(TextLocation{0, path + "title"}, lesson.notes[i].title);
        if (!lesson.notes[i].reason.empty()) visit(TextLocation{0, path + "reason"}, lesson.notes[i].reason);
    }
    std::size_t step_index = 0;
    for (std::size_t c = 0; c < lesson.chapters.size(); ++c) {
        const Chapter& chapter = lesson.chapters[c];
        visit(TextLocation{step_index, "chapters[" + std::to_string(c) + "].title"}, chapter.title);
        for (std::size_t s = 0; s < chapter.steps.size(); ++s, ++step_index) {
            const Step& step = chapter.steps[s];
            const auto visit_step_text = [&](const std::string& field_path, const Texts& texts) {
                visit(TextLocation{step_index, name_of_step(lesson, c, s) + ": " + field_path}, texts);
            };
            if (!step.text.empty()) visit_step_text("text", step.text);
            if (step.task) for_each_text_of(*step.task, visit_step_text);
            if (!step.waits_for.empty()) visit_step_text("waits_for", step.waits_for);
            if (!step.question) continue;
            visit_step_text("ask.question", step.question->text);
            for (std::size_t i = 0; i < step.question->choices.size(); ++i) {
                const Choice& choice = step.question->choices[i];
                if (choice.kind == Choice::Kind::Text) {
                    visit_step_text("ask.choices[" + std::to_string(i) + "].text", choice.text);
                }
            }
            visit_step_text("ask.why", step.question->explanation);
        }
    }
}

} // namespace lesson::inline abi
