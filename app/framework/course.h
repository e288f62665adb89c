// The course: what comes with the program, in the order of learning (assets/course.json), and how far the user is.
#pragma once

#include <map>

#include "app/framework/course_item.h"
#include "app/framework/faq.h"

namespace app {

// The id of the list of all core items.
inline constexpr std::string_view kCorePath = "core";

// A topic, or another list of items such as a lecture plan. The catalog has "topic.ID" and "topic.ID.about".
struct Topic {
    struct Section {
        lesson::Texts title;
        std::vector<const CourseItem*> items;
    };
    std::string id;
    std::string place;        // the id of the Place that offers the topic
    std::string picture = {}; // the key of the item whose picture the topic shows
    std::vector<Section> sections = {};

    // Returns whether this is one of the topics of Learn, which show their core items first.
    bool is_subject() const { return place == "learn" && id != kCorePath; }
    bool is_lecture_plan() const { return place == "teach"; }
    std::vector<const CourseItem*> items() const;
    // Returns the items that have a card on its page, in the order of that page.
    std::vector<const CourseItem*> cards() const;
    const Section* section_of(const CourseItem* item) const;
};

class Course {
  public:
    Course() = default;
    Course(const Course&) = delete;
    Course& operator=(const Course&) = delete;

    // Reads the course file. Call it once, after the features are set up. Items that do not exist are left out.
    void load(const Workspace& workspace);
    // What is wrong with the course file, if anything.
    const std::optional<file::Problem>& problem() const { return problem_; }
    // Returns the topics of the file, and then "own", "scenarios" and the core path.
    const std::vector<Topic>& topics() const { return topics_; }
    // The core path has a section with the core items of each topic, and ends with the exam. Core items that
    // are listed beside the exam come just before it. The path is empty if no item is core.
    const Topic& core_path() const { return topics_.back(); }
    // These return nullptr if there is none. An item's own topic is the first one that lists it.
    const CourseItem* exam() const;
    const Topic* topic(std::string_view id) const;
    const Topic* topic_of(const CourseItem* item) const;
    const CourseItem* find(std::string_view key) const;
    const CourseItem* item_at(const std::string& path) const;
    // Returns the first item that teaches the idea.
    const CourseItem* lesson_about(std::string_view idea) const;

    // Returns the item that follows, or nullptr at the end. A `list` such as that of all scenarios decides the order if
    // it has the item. Otherwise a core item leads along the core path, and any other one through the rest of its topic
    // and then to the next topic.
    const CourseItem* after(const CourseItem* item, const Topic* list = nullptr) const;
    // Returns the item at which the user should continue the core path, or nullptr if all are done. An item that
    // is half done comes before a new one, unless it lies beyond the item that was opened last.
    const CourseItem* position_on_path() const;
    // Returns the item that was opened last if the user has left it half done, and otherwise a lesson to revise or the
    // position on the path. After the end of the path, it leads on from that last item. Returns nullptr if nothing is
    // left there.
    const CourseItem* item_to_continue() const;

    // --- Revision after the exam; see LessonProgress::ideas_to_revise ---

    // Returns the lesson that the user is revising, or else the first one on the path that teaches an idea to revise.
    // Returns nullptr if there is none.
    const CourseItem* lesson_to_revise() const;
    // Returns the first such idea of the item, or an empty text.
    std::string_view idea_to_revise(const CourseItem& item) const;
    // Opens the item where the user has left it, or at the chapter that the user has yet to revise. A notice names the
    // idea to revise.
    Actions actions_to_continue(const CourseItem& item) const;
    // An idea is revised at the last step of its chapter or, if it has none, at that of its lesson.
    void record_revision(const CourseItem& item, const lesson::CompiledLesson& compiled, std::size_t step) const;

    const ItemKind& kind_of(const CourseItem& item) const { return *kinds_.at(item.kind); }
    bool is_done(const CourseItem& item) const { return kind_of(item).is_done(item); }
    std::string title(const CourseItem& item, const Language& language) const {
        return kind_of(item).title(item, language);
    }
    Action action_to_open(const CourseItem& item, std::optional<std::size_t> chapter = {}) const; // see OpenLesson
    // Opens the lesson at the chapter that teaches the idea.
    Action action_to_review(const CourseItem& lesson, std::string_view idea) const;

    // Adds a lesson, by its name in the library, unless the course has it.
    void add_own_lesson(const std::string& name);
    // Takes such a lesson out of all topics. Pointers to its item stay valid.
    void remove_own_lesson(const std::string& name);

    // Reads the questions on the first call, which keeps startup fast.
    const Faq& faq() const;

    // Returns the world that an item's card shows, or the one to which a link leads. Drawing must not run the
    // simulation, so if that world is not computed yet, this function only requests it and returns nullptr.
    const sim::World* picture(std::string_view key) const;
    // Computes one world that picture() has requested.
    void prepare_picture();
    bool lacks_picture() const { return !missing_picture_.empty(); }

  private:
    bool is_half_done(const CourseItem& item) const { return kind_of(item).is_begun(item) && !is_done(item); }
    void read_file();
    void add_unlisted_items();
    std::vector<Topic::Section> sections_by_topic(const std::function<bool(const CourseItem&)>& is_wanted) const;
    void add_core_path();
    const CourseItem* add_item(CourseItem item);
    void add_own(const CourseItem* item, std::string_view topic_id);
    lesson::Texts texts_of(const std::string& key) const;

    const Workspace* workspace_ = nullptr;
    std::map<std::string_view, std::unique_ptr<ItemKind>> kinds_; // by name
    std::optional<file::Problem> problem_;
    std::map<std::string, CourseItem, std::less<>> items_; // by key
    std::vector<Topic> topics_;
    mutable std::optional<Faq> faq_;
    std::map<std::string, std::optional<sim::World>, std::less<>> pictures_; // by key or link
    mutable std::string missing_picture_;
};

} // namespace app
