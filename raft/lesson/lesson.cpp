#include "raft/lesson/lesson.h"

namespace lesson {
namespace {

constexpr std::string_view kBoldMarker = "**";

} // namespace

std::vector<Span> spans(std::string_view text) {
    std::vector<Span> spans;
    bool bold = false;
    while (true) {
        const std::size_t mark = text.find(kBoldMarker);
        const std::string_view piece = text.substr(0, mark);
        if (!piece.empty()) spans.push_back({piece, bold});
        if (mark == std::string_view::npos) return spans;
        text.remove_prefix(mark + kBoldMarker.size());
        bold = !bold;
    }
}

std::string strip_markup(std::string_view text) {
    std::string result;
    for (const Span& span : spans(text))
        result += span.text;
    return result;
}

std::string name_of_step(const Lesson& lesson, std::size_t chapter, std::size_t number) {
    std::size_t before = 0;
    for (std::size_t i = 0; i < chapter; ++i)
        before += lesson.chapters[i].steps.size();
    return "beat " + std::to_string(before + number + 1) + " '" + lesson.chapters[chapter].steps[number].id + "'";
}

} // namespace lesson
