#include "raft/file/import/misspelt_keys.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "raft/file/import/trace_json.h"
#include "raft/file/text/splitter.h"
#include "raft/file/text/typed_text.h"
#include "raft/sim/imported_trace.h"

namespace file::inline abi {
namespace {

constexpr std::array<std::string_view, 6> kCheckedKeys{"role", "term", "voted_for", "commit", "applied", "log"};
constexpr std::array<std::pair<std::string_view, std::string_view>, 9> kSynonymsOfKeys{{{"state", "role"},
                                                                                        {"currentterm", "term"},
                                                                                        {"current_term", "term"},
                                                                                        {"vote", "voted_for"},
                                                                                        {"commitindex", "commit"},
                                                                                        {"commit_index", "commit"},
                                                                                        {"lastapplied", "applied"},
                                                                                        {"last_applied", "applied"},
                                                                                        {"entries", "log"}}};
constexpr std::array<std::string_view, 4> kCommandKeys{"op", "operation", "command", "cmd"};
constexpr std::array<std::string_view, 5> kEntryMetadataKeys{"term", "index", "idx", "type", "kind"};

bool has_member(const JsonValue::Object& object, std::string_view key) {
    return std::ranges::count(object, key, &JsonMember::key) > 0;
}

// Returns whether two keys differ at most in one missing letter, or in the order of letters. A replaced letter does not
// count, because it gives ordinary words such as "rule" and "lag".
bool is_similar(std::string_view a, std::string_view b) {
    if (a.size() == b.size()) return std::ranges::is_permutation(a, b);
    if (a.size() > b.size()) std::swap(a, b);
    const auto common = static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
    return a.substr(common) == b.substr(common + 1); // skips the extra letter of the longer key
}

} // namespace

// The trace reader is case-sensitive, so "Role" counts as misspelt too.
const KeyInspector::Meaning& KeyInspector::meaning_of(const std::string& key) {
    const auto [position, is_new] = meanings_.try_emplace(key);
    Meaning& meaning = position->second;
    if (!is_new) return meaning;
    meaning.normalized = normalize_name(key);
    for (const std::string_view known : kCheckedKeys) {
        if (key != known && is_similar(meaning.normalized, known)) meaning.similar_to = known;
    }
    for (const auto& [synonym, known] : kSynonymsOfKeys) {
        if (meaning.normalized == synonym) meaning.synonym_of = known;
    }
    return meaning;
}

void KeyInspector::inspect(const JsonValue& event) {
    const auto* object = std::get_if<JsonValue::Object>(&event.value);
    if (object == nullptr) return;
    const auto lacks = [object](std::string_view key) { return !key.empty() && !has_member(*object, key); };
    for (const JsonMember& member : *object) {
        const Meaning& meaning = meaning_of(member.key);
        if (!misspelt_ && lacks(meaning.similar_to)) misspelt_ = {member.key, meaning.similar_to};
        if (!synonym_ && lacks(meaning.synonym_of) && lacks("event")) synonym_ = {member.key, meaning.synonym_of};
        const auto* text = std::get_if<std::string>(&member.value.value);
        if (member.key == "event" && text != nullptr && meaning_of(*text).normalized == "appends_request")
            find_command_key(*object);
        const auto* list = std::get_if<JsonValue::List>(&member.value.value);
        if (list == nullptr || member.key != "log") continue;
        for (const JsonValue& element : *list) {
            if (const auto* entry = std::get_if<JsonValue::Object>(&element.value)) inspect_entry(*entry);
        }
    }
}

void KeyInspector::find_command_key(const JsonValue::Object& object) {
    if (command_key_ || has_member(object, "op")) return;
    for (const JsonMember& member : object) {
        if (std::ranges::count(kCommandKeys, std::string_view(meaning_of(member.key).normalized)) > 0)
            command_key_ = member.key;
    }
    if (command_key_ && !misspelt_) misspelt_ = {*command_key_, "op"};
}

void KeyInspector::inspect_entry(const JsonValue::Object& entry) {
    if (has_member(entry, "op")) return;
    find_command_key(entry);
    for (const JsonMember& member : entry) {
        if (!unknown_entry_key_ &&
            std::ranges::count(kEntryMetadataKeys, std::string_view(meaning_of(member.key).normalized)) == 0)
            unknown_entry_key_ = member.key;
    }
}

std::optional<std::string> KeyInspector::key_of_unread_commands() const {
    return command_key_ ? command_key_ : unknown_entry_key_;
}

std::optional<Problem> find_misspelt_key(std::string_view text) {
    if (!starts_trace(first_event(text))) return std::nullopt;
    EventSplitter events(text);
    KeyInspector keys;
    for (EventText event = events.next(); !event.text.empty(); event = events.next()) {
        const auto parsed = parse_json(event.text);
        if (const auto* json = std::get_if<JsonValue>(&parsed)) keys.inspect(*json);
        const std::optional<MisspeltKey>& key = keys.misspelt();
        if (!key) continue;
        const std::string message =
            key->meant == "op" ? "is not read, expected an entry's command under \"op\""
                               : "looks misspelt, expected \"" + std::string(key->meant) + "\" or a less similar name";
        return locate_in_event({printable(key->written), message}, event);
    }
    return std::nullopt;
}

std::optional<TraceFileProblem> find_misspelt_key_in_files(std::span<const TraceFile> files) {
    for (const TraceFile& file : files) {
        if (const auto problem = find_misspelt_key(file.text)) return TraceFileProblem{file.name, *problem};
    }
    return std::nullopt;
}

std::optional<Problem> find_misspelt_key(const sim::Config& config) {
    std::optional<Problem> problem = find_misspelt_key(config.imported->text);
    if (problem) problem->location.insert(0, "told, "); // the trace's key in a saved run
    return problem;
}

} // namespace file::inline abi
