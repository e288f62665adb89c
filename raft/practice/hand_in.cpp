#include "raft/practice/hand_in.h"

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>

#include "raft/file/text/base64.h"
#include "raft/file/text/field.h"
#include "raft/file/text/json_writer.h"

namespace practice {
namespace {

using Status = MarkRow::Status;

constexpr std::string_view kMarker = "raftarium-answers:";
constexpr std::string_view kVersion = "1:";
constexpr std::size_t kChecksumDigits = 6;

std::string checksum_of(std::string_view json) {
    return std::to_string(1'000'000 + hash_of_text(0, json) % 1'000'000).substr(1);
}

std::string without_spaces_and_tags(std::string_view text) {
    std::string plain;
    bool is_in_tag = false;
    for (const char c : text) {
        // Mail quotes lines with ">".
        if (c == '<' || c == '>') {
            is_in_tag = c == '<';
        } else if (!is_in_tag && static_cast<unsigned char>(c) > ' ') {
            plain += c;
        }
    }
    return plain;
}

std::optional<HandIn> read_payload(std::string_view payload) {
    const auto bytes =
        payload.starts_with(kVersion) ? file::decode_base64url(payload.substr(kVersion.size())) : std::nullopt;
    if (!bytes || bytes->size() < kChecksumDigits) return std::nullopt;
    const std::string_view json = std::string_view(*bytes).substr(kChecksumDigits);
    const auto parsed = file::parse_json(json);
    const auto* root = std::get_if<file::JsonValue>(&parsed);
    if (root == nullptr || !bytes->starts_with(checksum_of(json))) return std::nullopt;

    file::FirstProblem problem;
    const file::Fields fields(file::Field(root, "", problem));
    HandIn hand_in{fields["student"].text("a name"), fields["assignment"].text("a fingerprint"), {}};
    for (std::size_t i = 0; i < fields["answers"].list("a list").size(); ++i) {
        const file::Field list = fields["answers"].element(i);
        Answer words;
        for (std::size_t word = 0; word < list.list("a list").size(); ++word)
            words.push_back(list.element(word).text("a text"));
        if (!words.empty()) hand_in.answers[words.front()].assign(words.begin() + 1, words.end());
    }
    const bool has_name = !normalized_student(hand_in.student).empty() && hand_in.student.size() <= kMaxNameBytes;
    return has_name && !problem.found() ? std::optional(std::move(hand_in)) : std::nullopt;
}

MarkRow mark_hand_in(const Assignment& assignment, const HandIn& hand_in, const std::string& file) {
    MarkRow row{hand_in.student, file};
    for (const Exercise& exercise : assignment.exercises) {
        const auto answer = hand_in.answers.find(exercise.id);
        const Mark result =
            answer == hand_in.answers.end() ? Mark{} : mark(assignment, exercise, hand_in.student, answer->second);
        if (result.has_illegal_move) row.status = Status::IllegalMove;
        row.percents.push_back(static_cast<int>(std::lround(100 * result.score)));
    }
    return row;
}

} // namespace

std::string write_hand_in(const HandIn& hand_in) {
    file::Json answers = file::Json::array();
    for (const auto& [id, answer] : hand_in.answers) {
        file::Json words = file::Json::array({id});
        for (const std::string& word : answer)
            words.push_back(word);
        if (!answer.empty()) answers.push_back(std::move(words));
    }
    const std::string json =
        file::Json{{"student", hand_in.student}, {"assignment", hand_in.fingerprint}, {"answers", answers}}.dump(
            -1, ' ', false, file::Json::error_handler_t::replace);
    return std::string(kMarker) + std::string(kVersion) + file::encode_base64url(checksum_of(json) + json) + '.';
}

bool contains_hand_in(std::string_view text) {
    return text.find(kMarker) != std::string_view::npos;
}

std::vector<std::optional<HandIn>> read_hand_ins(std::string_view text) {
    std::vector<std::optional<HandIn>> hand_ins;
    for (std::size_t at = text.find(kMarker); at != std::string_view::npos;) {
        const std::size_t begin = at + kMarker.size();
        at = text.find(kMarker, begin);
        const std::string rest = without_spaces_and_tags(text.substr(begin, at - begin));
        hand_ins.push_back(read_payload(std::string_view(rest).substr(0, rest.find('.'))));
    }
    return hand_ins;
}

std::vector<MarkRow> mark_all(const Assignment& assignment, std::span<const Submission> submissions) {
    std::vector<MarkRow> rows;
    std::map<std::string, std::vector<Answers>> by_student;
    for (const auto& [file, text] : submissions) {
        if (!contains_hand_in(text))
            rows.push_back({"", file, text.starts_with("PK\3\4") ? Status::Archive : Status::NoAnswers});
        for (const std::optional<HandIn>& hand_in : read_hand_ins(text)) {
            if (!hand_in || hand_in->fingerprint != assignment.fingerprint) {
                rows.push_back({hand_in ? hand_in->student : "", file, hand_in ? Status::Foreign : Status::Damaged});
                continue;
            }
            std::vector<Answers>& earlier = by_student[normalized_student(hand_in->student)];
            if (std::ranges::count(earlier, hand_in->answers) > 0) {
                rows.push_back({hand_in->student, file, Status::Duplicate});
                continue;
            }
            earlier.push_back(hand_in->answers);
            rows.push_back(mark_hand_in(assignment, *hand_in, file));
        }
    }
    for (MarkRow& row : rows) {
        if (row.status == Status::Marked && by_student[normalized_student(row.student)].size() > 1)
            row.status = Status::Resubmitted;
    }
    std::ranges::stable_sort(
        rows, {}, [](const MarkRow& row) { return std::pair(row.student.empty(), normalized_student(row.student)); });
    return rows;
}

} // namespace practice
