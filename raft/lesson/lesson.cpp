#include "raft/lesson/lesson.h"

namespace lesson {
namespace {

constexpr std::string_view kBoldMarker = "**";

} // namespace

std::vector<Span> spans(std::string_view text) {
    std::vector<Span> spans;
    bool bold = false;
    while (true) {
        const std::size_t marker = text.find(kBoldMarker);
        const std::string_view piece = text.substr(0, marker);
        if (!piece.empty()) spans.push_back({piece, bold});
        if (marker == std::string_view::npos) return spans;
        text.remove_prefix(marker + kBoldMarker.size());
        bold = !bold;
    }
}

std::string strip_markup(std::string_view text) {
    std::string result;
    for (const Span& span : spans(text))
        result += span.text;
    return result;
}

std::string name_of_step(const Lesson& lesson, std::size_t chapter, std::size_t index_in_chapter) {
    std::size_t earlier_steps = 0;
    for (std::size_t i = 0; i < chapter; ++i)
        earlier_steps += lesson.chapters[i].steps.size();
    return "step " + std::to_string(earlier_steps + index_in_chapter + 1) + " '" +
           lesson.chapters[chapter].steps[index_in_chapter].id + "'";
}

} // namespace lesson
