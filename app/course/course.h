// The course: what comes with the program, in the order of learning (assets/course.json), and how far the user is.
#pragma once

#include <map>

#include "app/actions/action.h"
#include "app/files/scenario_library.h"
#include "app/lesson/lesson_library.h"
#include "app/practice/practice.h"
#include "raft/lab/experiment.h"

namespace app {

enum class ItemKind : std::uint8_t { Lesson, Scenario, Challenge, Question, Counterexample, Trace, Experiment };
// In the order of ItemKind. The course file, links, the progress file and catalog keys ("kind.NAME") use these names.
inline constexpr std::array<std::string_view, 7> kItemKinds{"lesson", "scenario", "challenge", "question",
                                                            "breaks", "trace",    "lab"};

// Returns a key such as "lesson=walkthrough", which is also the link to a shipped item.
std::string item_key(ItemKind kind, std::string_view id);

struct CourseItem {
    ItemKind kind{};
    std::string id;      // the path for a lesson from outside the assets
    std::string path;    // empty for challenges and questions
    int minutes = 0;     // an estimate; 0: unknown
    std::string picture; // the key of an item whose picture it borrows; may be empty

    std::string key() const { return item_key(kind, id); }
};

// A topic, or another list of items such as a lecture plan. The catalog has "topic.ID" and "topic.ID.about".
struct Topic {
    struct Section {
        lesson::Texts title;
        std::vector<const CourseItem*> items;
    };
    std::string id;
    std::string place;        // that offers it
    std::string picture = {}; // the key of an item
    std::vector<Section> sections = {};

    std::vector<const CourseItem*> items() const;
    const Section* section_of(const CourseItem* item) const;
};

class Course {
  public:
    // The arguments must outlive the course. Items whose files are missing are left out.
    Course(std::filesystem::path assets, const Languages& languages, const LessonLibrary& lessons,
           const ScenarioLibrary& scenarios, const Practice& practice);
    Course(const Course&) = delete;
    Course& operator=(const Course&) = delete;

    // What is wrong with the course file, if anything.
    const std::optional<file::Problem>& problem() const { return problem_; }
    // Those of the file, and then "own" and "scenarios".
    const std::vector<Topic>& topics() const { return topics_; }
    // These return nullptr if there is none. An item's own topic is the first one that lists it.
    const Topic* topic(std::string_view id) const;
    const Topic* topic_of(const CourseItem* item) const;
    const CourseItem* find(std::string_view key) const;
    const CourseItem* item_at(const std::string& path) const;

    // Returns the next item in `list` or, if that lacks `item`, in the topics of Learn; nullptr at their end.
    const CourseItem* after(const CourseItem* item, const Topic* list = nullptr) const;
    // Returns the item that the user opened last or, if that is done, the next one that is not.
    const CourseItem* item_to_continue() const;
    bool is_done(const CourseItem& item) const;
    Rating rating(const CourseItem& item) const;
    std::string title(const CourseItem& item, const Language& language) const;
    std::string about(const CourseItem& item, const Language& language) const;
    Action action_to_open(const CourseItem& item, std::optional<std::size_t> chapter = {}) const; // see OpenLesson
    const practice::Exercise* exercise(const CourseItem& item) const;

    // Adds a lesson, by its name in the library, unless the course has it.
    void add_own_lesson(const std::string& name);

    // Returns the moment that stands for an item. Drawing never simulates, so it is nullptr until prepare_picture(),
    // which plays the run of one item that was asked for.
    const sim::World* picture(std::string_view key) const;
    void prepare_picture();
    bool lacks_picture() const { return missing_picture_ != nullptr; }

  private:
    void read_file();
    void add_derived_topics();
    const CourseItem* add_item(CourseItem item);
    void add_own(const CourseItem* item, std::string_view topic_id);
    const lab::Experiment& experiment(const CourseItem& item) const;
    lesson::Texts texts_of(const std::string& key) const;

    std::filesystem::path assets_;
    const Languages& languages_;
    const LessonLibrary& lessons_;
    const ScenarioLibrary& scenarios_;
    const Practice& practice_;
    std::optional<file::Problem> problem_;
    std::map<std::string, CourseItem, std::less<>> items_; // by key
    std::vector<Topic> topics_;
    std::map<const CourseItem*, std::optional<sim::World>> pictures_;
    mutable std::map<const CourseItem*, lab::Experiment> experiments_; // those that were read
    mutable const CourseItem* missing_picture_ = nullptr;
};

} // namespace app
