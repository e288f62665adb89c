#include "app/homework/assignment/hand_in.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <nlohmann/json.hpp>

#include "app/homework/assignment/student_names.h"
#include "app/system/text_hash.h"
#include "raft/core/utf8.h"
#include "raft/file/text/base64.h"
#include "raft/file/text/field.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

constexpr std::string_view kMarker = "raftarium-answers:";
constexpr std::string_view kVersion = "1:";
constexpr std::size_t kChecksumDigits = 6;
constexpr std::size_t kMaxLineBytes = std::size_t{1} << 20U;

std::string checksum_of(std::string_view json) {
    // The leading 1, which is then removed, pads the number with zeros.
    return std::to_string(1'000'000 + hash_of_text(0, json) % 1'000'000).substr(1);
}

// --- Cleaning: undoes what mail programs, word processors and web forms do to a pasted hand-in ---

bool may_be_in_hand_in(char c) {
    const bool is_letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    return is_letter || (c >= '0' && c <= '9') || c == '-' || c == '_' || c == ':' || c == '.';
}

// Like find_first_of(), which is several times slower. It returns the text's size if there is neither.
std::size_t find_either(std::string_view text, char a, char b, std::size_t from) {
    const std::string_view rest = text.substr(std::min(from, text.size()));
    return static_cast<std::size_t>(std::ranges::find_if(rest, [=](char c) { return c == a || c == b; }) -
                                    rest.begin()) +
           text.size() - rest.size();
}

// Appends the character if it may be part of a hand-in.
void append_cleaned(std::string& text, char32_t code) {
    char c = file::to_ascii(code);
    if (code >= U'‐' && code <= U'–') c = '-'; // the typographic hyphens and dashes
    if (code == U'。') c = '.';
    if (may_be_in_hand_in(c)) text += c;
    if (code == U'—') text += "--"; // undoes autocorrection
}

// Decodes the HTML entity at the start of the text; `bytes` is 0 if there is none. An unknown name is a space.
raft::Character first_entity(std::string_view text) {
    constexpr std::size_t kMaxLength = 10;
    constexpr auto kNames = std::to_array<std::pair<std::string_view, char32_t>>(
        {{"amp", '&'}, {"lt", '<'}, {"gt", '>'}, {"quot", '"'}, {"apos", '\''}, {"ndash", U'–'}, {"mdash", U'—'}});
    if (!text.starts_with('&')) return {};
    const std::size_t end = text.substr(0, kMaxLength).find(';');
    if (end == std::string_view::npos) return {};
    const std::string_view name = text.substr(1, end - 1);
    std::uint32_t code = ' '; // for any other name, such as "nbsp"
    if (name.starts_with("#x") || name.starts_with("#X")) {
        std::from_chars(name.data() + 2, name.data() + name.size(), code, 16);
    } else if (name.starts_with('#')) {
        std::from_chars(name.data() + 1, name.data() + name.size(), code, 10);
    }
    for (const auto& [known, character] : kNames) {
        if (name == known) code = character;
    }
    return {code, end + 1};
}

// Returns the tag, entity or escape sequence at the start of the text as the character that it stands for, or else the
// first character.
raft::Character next_character(std::string_view text) {
    if (text.front() == '<') {
        const std::size_t end = find_either(text, '<', '>', 1);
        if (end == text.size() || text[end] == '<') return {' ', 1};
        const std::string_view tag = text.substr(0, end + 1);
        if (tag.find("answers:") != std::string_view::npos) return {' ', 1}; // a hand-in in angle brackets
        return {tag == "<w:noBreakHyphen/>" ? U'-' : U' ', tag.size()};
    }
    if (const raft::Character entity = first_entity(text); entity.bytes > 0) return entity;
    if (text.front() == '\\' || text.front() == '%' || text.front() == '=') {
        // From JSON, RTF, URLs and quoted-printable mail.
        for (const std::string_view space :
             {"\\n", "\\r\\n", "\\par", "\\line", "%0A", "%0D", "%20", "=20", "=C2=A0"}) {
            if (text.starts_with(space)) return {' ', space.size()};
        }
        if (text.substr(1, 2) == "3A" || text.substr(1, 2) == "3a") return {':', 3};
    }
    return raft::first_character(text);
}

// Moves at least `bytes` bytes of the text, or all of it, to `clean`.
void clean_part(std::string_view& text, std::size_t bytes, std::string& clean) {
    for (const std::size_t rest = text.size() - std::min(bytes, text.size()); text.size() > rest;) {
        const std::string_view part = text.substr(0, text.size() - rest);
        const auto plain = static_cast<std::size_t>(std::ranges::find_if_not(part, may_be_in_hand_in) - part.begin());
        clean += part.substr(0, plain);
        text.remove_prefix(plain);
        if (text.empty()) return;
        const raft::Character next = next_character(text);
        append_cleaned(clean, next.code);
        text.remove_prefix(next.bytes);
    }
}

// Returns whether a cleaned text has a marker that ends at this colon. One that has changed its case or lost its hyphen
// counts only before the version, because "Raftarium answers:" may be prose.
bool has_marker_at(std::string_view text, std::size_t colon) {
    const std::string_view before = text.substr(0, colon + 1);
    if (before.ends_with(kMarker)) return true;
    const bool may_end_marker = before.ends_with("s:") || before.ends_with("S:") || before.ends_with("-:");
    if (!may_end_marker || !text.substr(colon + 1).starts_with(kVersion)) return false;
    const std::size_t start = colon - std::min(colon, 2 * kMarker.size()); // allows for added hyphens
    std::string marker = file::normalize_name(before.substr(start));
    std::erase(marker, '-');
    return marker.ends_with("raftariumanswers:");
}

// Cleans the text into `clean`, and returns what follows each marker there.
Resumable<std::vector<std::string_view>> payloads_in(std::string_view text, std::string& clean) {
    constexpr Effort kColonEffort{16};
    clean.reserve(text.size());
    while (!text.empty()) {
        const std::size_t size = text.size();
        clean_part(text, kStepEffort.amount, clean);
        co_await Effort{size - text.size()};
    }
    std::vector<std::string_view> payloads;
    for (std::size_t colon = clean.find(':'); colon != std::string::npos; colon = clean.find(':', colon + 1)) {
        co_await kColonEffort;
        if (!has_marker_at(clean, colon)) continue;
        const std::string_view after = std::string_view(clean).substr(colon + 1);
        payloads.push_back(after.substr(0, find_either(after, '.', ':', kVersion.size())));
        co_await Effort{payloads.back().size()};
    }
    co_return payloads;
}

// --- Reading ---

// Decodes the checksum and the JSON after it, and returns the JSON if they match. The hand-in's final dot may be lost,
// so the checksum decides where the JSON ends.
std::optional<std::string> checked_json(std::string base64) {
    base64.resize(std::min(base64.size(), kMaxLineBytes));
    base64.append(4 - base64.size() % 4, 'A'); // completes the last group with zero bits
    const std::string bytes = file::decode_base64url(base64).value_or("");
    // Each closing brace may be the end. Only the student's name can contain others, so its length limits the tries.
    // The name comes first, so the tries that fail are short.
    const std::size_t max_tried_bytes = bytes.size() + kMaxNameBytes * 1024;
    std::size_t tried_bytes = 0;
    std::size_t end = bytes.find('}', kChecksumDigits);
    for (std::size_t tries = 0; tries <= kMaxNameBytes && end != std::string::npos; ++tries) {
        std::string json = bytes.substr(kChecksumDigits, end + 1 - kChecksumDigits);
        if (bytes.starts_with(checksum_of(json))) return json;
        tried_bytes += json.size();
        if (tried_bytes > max_tried_bytes) break;
        end = bytes.find('}', end + 1);
    }
    return std::nullopt;
}

Answer texts_in(const file::Field& list) {
    Answer texts;
    for (std::size_t i = 0; i < list.list("a list").size(); ++i)
        texts.push_back(list.element(i).text("a text"));
    return texts;
}

std::optional<HandIn> read_payload(std::string_view payload) {
    if (!payload.starts_with(kVersion)) return std::nullopt;
    std::string base64(payload.substr(kVersion.size()));
    std::optional<std::string> json = checked_json(base64);
    // A word processor may have hyphenated the text. Most hand-ins have no hyphens of their own, so try without any.
    if (!json && std::erase(base64, '-') > 0) json = checked_json(base64);
    const auto parsed = file::parse_json(json.value_or(""));
    const auto* root = std::get_if<file::JsonValue>(&parsed);
    if (root == nullptr) return std::nullopt;

    file::FirstProblem problem;
    const file::Fields fields(file::Field(root, "", problem));
    HandIn hand_in{fields["student"].text("a name"), fields["assignment"].text("a fingerprint"), {}};
    for (std::size_t i = 0; i < fields["answers"].list("a list").size(); ++i) {
        const Answer words = texts_in(fields["answers"].element(i));
        // The first word is the id of the exercise.
        if (!words.empty()) hand_in.answers[words.front()].assign(words.begin() + 1, words.end());
    }
    if (fields["tasks"].present()) hand_in.digests = texts_in(fields["tasks"]);
    const bool has_name = !normalized_student(hand_in.student).empty() && hand_in.student.size() <= kMaxNameBytes;
    return has_name && !problem.found() ? std::optional(std::move(hand_in)) : std::nullopt;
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
    file::Json root{{"student", hand_in.student}, {"assignment", hand_in.fingerprint}, {"answers", answers}};
    if (!hand_in.digests.empty()) root["tasks"] = hand_in.digests;
    const std::string json = root.dump(-1, ' ', false, file::Json::error_handler_t::replace);
    return std::string(kMarker) + std::string(kVersion) + file::encode_base64url(checksum_of(json) + json) + '.';
}

Resumable<bool> contains_hand_in(std::string_view text) {
    const HandInsSize size = co_await measure_hand_ins(text);
    co_return size.count > 0;
}

Resumable<HandInsSize> measure_hand_ins(std::string_view text) {
    std::string clean;
    const std::vector<std::string_view> payloads = co_await payloads_in(text, clean);
    HandInsSize size{.count = payloads.size()};
    for (const std::string_view payload : payloads)
        size.bytes += std::min(payload.size(), kMaxLineBytes);
    co_return size;
}

Resumable<std::vector<std::optional<HandIn>>> read_hand_ins(std::string_view text, std::size_t max_whole) {
    std::string clean;
    const std::vector<std::string_view> payloads = co_await payloads_in(text, clean);
    std::vector<std::optional<HandIn>> hand_ins;
    for (const std::string_view payload : payloads) {
        hand_ins.push_back(read_payload(payload));
        if (hand_ins.back() && --max_whole == 0) break;
        co_await Effort{kRowEffort.amount + payload.size()};
    }
    co_return hand_ins;
}

} // namespace app
