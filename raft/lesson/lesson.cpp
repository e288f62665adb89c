#include "raft/lesson/lesson.h"

#include <algorithm>

namespace lesson::inline abi {

std::size_t Chapter::numbers_in_first(std::size_t count) const {
    return static_cast<std::size_t>(std::ranges::count(std::span(steps).first(count), false, &Step::has_same_number));
}

std::string name_of_step(const Lesson& lesson, std::size_t chapter, std::size_t index_in_chapter) {
    std::size_t number = lesson.chapters[chapter].numbers_in_first(index_in_chapter + 1);
    for (const Chapter& earlier : std::span(lesson.chapters).first(chapter))
        number += earlier.numbers_in_first(earlier.steps.size());
    return "step " + std::to_string(number) + " '" + lesson.chapters[chapter].steps[index_in_chapter].id + "'";
}

std::vector<const Note*> notes_of(const Lesson& lesson, const Step& step) {
    std::vector<const Note*> notes;
    for (const Note& note : lesson.notes) {
        if (std::ranges::count(step.notes, note.id) > 0) notes.push_back(&note);
    }
    return notes;
}

} // namespace lesson::inline abi
