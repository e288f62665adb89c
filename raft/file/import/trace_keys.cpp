#include "raft/file/import/trace_keys.h"

#include <algorithm>
#include <array>
#include <utility>

#include "raft/file/text/typed_text.h"
#include "raft/sim/disk_check.h"

namespace file::inline abi {
namespace {

enum class KeyShape : std::uint8_t { Number, Flag, Role, Node, Log, Entries, NumberByNode, Any };

constexpr std::array<std::string_view, 6> kCheckedKeys{"role", "term", "voted_for", "commit", "applied", "log"};
constexpr std::array<std::string_view, 22> kStateKeys{
    "at",    "node",     "event",       "term",     "role",  "voted_for", "leader", "log",
    "first", "snapshot", "commit",      "applied",  "match", "next",      "votes",  "pre_votes",
    "value", "members",  "old_members", "learners", "n",     "cause"};
constexpr std::array<std::string_view, 4> kCommandKeys{"op", "operation", "command", "cmd"};
constexpr std::array<std::string_view, 4> kEntryMetadataKeys{"index", "idx", "type", "kind"};
constexpr std::size_t kMaxUnknownKeys = 8;

JsonMember* member_named(JsonValue::Object& object, std::string_view key) {
    const auto found = std::ranges::find(object, key, &JsonMember::key);
    return found == object.end() ? nullptr : &*found;
}

// Returns whether two keys differ at most in one missing letter, or in the order of letters. A replaced letter does not
// count, because it gives ordinary words such as "rule" and "lag".
bool is_similar(std::string_view a, std::string_view b) {
    if (a.size() == b.size()) return std::ranges::is_permutation(a, b);
    if (a.size() > b.size()) std::swap(a, b);
    const auto common = static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
    return a.substr(common) == b.substr(common + 1); // skips the extra letter of the longer key
}

std::string word_in(const JsonMember* member) {
    const auto* text = member == nullptr ? nullptr : std::get_if<std::string>(&member->value.value);
    return text == nullptr ? std::string() : normalize_name(*text);
}

// Returns whether the trace's reader would accept the value.
bool has_shape(const Field& field, KeyShape shape, const TraceNames& names) {
    const auto& value = field.value()->value;
    switch (shape) {
        case KeyShape::Number: field.unsigned_integer(0, sim::kMaxTerm); break;
        case KeyShape::Flag: field.boolean(); break;
        case KeyShape::Node: names.node_or_nobody(field); break;
        case KeyShape::Role: {
            const std::string role = field.name("a role");
            return role == "follower" || role == "candidate" || role == "leader";
        }
        case KeyShape::Log:
        case KeyShape::Entries:
            if (!std::holds_alternative<JsonValue::List>(value)) return has_shape(field, KeyShape::Number, names);
            for (std::size_t i = 0; i < field.list("entries").size(); ++i) {
                const Field entry = field.element(i);
                const bool is_object = std::holds_alternative<JsonValue::Object>(entry.value()->value);
                (is_object ? Fields(entry)["term"] : entry)
                    .unsigned_integer(i == 0 && shape == KeyShape::Log ? 0 : 1, sim::kMaxTerm);
            }
            break;
        case KeyShape::NumberByNode:
            for (const std::string& name : names.all()) {
                if (const Field index = Fields(field)[name]; index.present()) index.unsigned_integer(0, sim::kMaxTerm);
            }
            break;
        case KeyShape::Any: break;
    }
    return !field.problem().found();
}

// Many programs keep matchIndex and nextIndex in an array, in the order of the nodes.
void name_elements(JsonValue& by_node, const TraceNames& names) {
    auto* list = std::get_if<JsonValue::List>(&by_node.value);
    if (list == nullptr || list->size() != names.all().size()) return;
    JsonValue::Object named;
    for (std::size_t node = 0; node < list->size(); ++node)
        named.push_back({names.all()[node], std::move((*list)[node])});
    by_node.value = std::move(named);
}

// Returns nullptr unless the value is an object that has the key, in any letter case.
const JsonValue* value_under(const JsonValue& value, std::string_view key) {
    const auto* object = std::get_if<JsonValue::Object>(&value.value);
    if (object == nullptr) return nullptr;
    const auto found = find_key(*object, key);
    return found == object->end() ? nullptr : &found->value;
}

} // namespace

struct TraceKeys::Spelling {
    std::string_view folded;
    std::string_view key;
    KeyShape shape = KeyShape::Number;
    bool is_ambiguous = false; // a logger may mean something else by it, so another kind of value is no mistake
};

std::string fold_key(std::string_view key) {
    std::string folded = normalize_name(key);
    std::erase_if(folded, [](char c) { return c == '_' || c == '-' || c == ' '; });
    return folded;
}

const TraceKeys::Meaning& TraceKeys::meaning_of(const std::string& key) {
    using enum KeyShape;
    static constexpr auto kInState = std::to_array<Spelling>({{"term", "term"},
                                                              {"currentterm", "term"},
                                                              {"role", "role", Role},
                                                              {"state", "role", Role, true},
                                                              {"votedfor", "voted_for", Node},
                                                              {"votefor", "voted_for", Node},
                                                              {"log", "log", Log},
                                                              {"commit", "commit"},
                                                              {"commitindex", "commit"},
                                                              {"applied", "applied"},
                                                              {"lastapplied", "applied"},
                                                              {"matchindex", "match", NumberByNode, true},
                                                              {"nextindex", "next", NumberByNode, true},
                                                              {"match", "match", NumberByNode, true},
                                                              {"next", "next", NumberByNode, true},
                                                              {"command", "op", Any},
                                                              {"cmd", "op", Any},
                                                              {"operation", "op", Any}});
    static constexpr auto kInMessage = std::to_array<Spelling>({{"term", "term"},
                                                                {"lastlogindex", "last_log_index"},
                                                                {"lastlogterm", "last_log_term"},
                                                                {"votegranted", "vote_granted", Flag},
                                                                {"prevlogindex", "prev_log_index"},
                                                                {"prevlogterm", "prev_log_term"},
                                                                {"entries", "entries", Entries},
                                                                {"leadercommit", "leader_commit"},
                                                                {"success", "success", Flag},
                                                                {"matchindex", "match_index", Number, true}});
    const auto [position, is_new] = meanings_.try_emplace(key);
    Meaning& meaning = position->second;
    if (!is_new) return meaning;
    const std::string& folded = meaning.folded = fold_key(key);
    const auto find_in = [&](const auto& spellings) -> const Spelling* {
        const auto found = std::ranges::find(spellings, std::string_view(folded), &Spelling::folded);
        return found == spellings.end() || found->key == key ? nullptr : &*found;
    };
    meaning.in_state = find_in(kInState);
    meaning.in_message = find_in(kInMessage);
    if (folded == "term") meaning.in_entry = "term";
    if (std::ranges::count(kCommandKeys, std::string_view(folded)) > 0) meaning.in_entry = "op";
    meaning.is_state_key = std::ranges::count(kStateKeys, std::string_view(key)) > 0;
    meaning.is_entry_metadata = std::ranges::count(kEntryMetadataKeys, std::string_view(folded)) > 0;
    for (const std::string_view known : kCheckedKeys) {
        if (key != known && is_similar(normalize_name(key), known)) meaning.similar_to = known;
    }
    return meaning;
}

void TraceKeys::normalize(JsonValue::Object& event, const TraceNames& names, std::uint32_t line) {
    const std::string kind = word_in(member_named(event, "event"));
    const bool is_message = kind.starts_with("message_");
    bool has_other_keys = false;
    for (JsonMember& member : event) {
        const Meaning& meaning = meaning_of(member.key);
        const Spelling* spelling = is_message ? meaning.in_message : meaning.in_state;
        const std::string_view meant = spelling != nullptr ? spelling->key : member.key;
        if (meant == (is_message ? "entries" : "log")) normalize_entries(member.value);
        if (spelling != nullptr && member_named(event, meant) == nullptr) rename(member, *spelling, names, line);
        has_other_keys = has_other_keys || !meaning.similar_to.empty() ||
                         (is_message ? meaning.folded == "prevote" : !meaning.is_state_key);
    }
    for (std::size_t i = 0; has_other_keys && i < event.size(); ++i) {
        inspect(event[i], event, is_message, line);
        if ((kind.empty() || kind == "state") && !meaning_of(event[i].key).is_state_key) note_unknown(event[i]);
    }
    if (!is_message) mark_dummy_entry(event);
}

void TraceKeys::rename(JsonMember& member, const Spelling& spelling, const TraceNames& names, std::uint32_t line) {
    // A node that does not lead may have an empty array.
    const auto* list = std::get_if<JsonValue::List>(&member.value.value);
    if (spelling.shape == KeyShape::NumberByNode && list != nullptr && list->empty()) member.value = {};
    if (spelling.shape == KeyShape::NumberByNode) name_elements(member.value, names);
    FirstProblem problem;
    if (std::holds_alternative<std::nullptr_t>(member.value.value) ||
        has_shape(Field(&member.value, printable(member.key), problem, KeyMatching::Exact), spelling.shape, names)) {
        member.key = spelling.key;
    } else if (!spelling.is_ambiguous) {
        problem.add(printable(member.key), "is " + describe(member.value) + ", expected a role");
        refuse(member, spelling.key, line, problem.get()->location + ": " + problem.get()->message);
    } else if (spelling.shape == KeyShape::NumberByNode && !ignored_) {
        ignored_.emplace(printable(member.key), spelling.key);
    }
}

// Looks at a key that has kept its spelling.
void TraceKeys::inspect(const JsonMember& member, JsonValue::Object& event, bool is_message, std::uint32_t line) {
    const Meaning& meaning = meaning_of(member.key);
    const auto lacks = [&event](std::string_view key) { return member_named(event, key) == nullptr; };
    const auto refuse_as = [&](std::string_view meant, const std::string& message) {
        refuse(member, meant, line, printable(member.key) + ": " + message);
    };
    if (!meaning.similar_to.empty() && lacks(meaning.similar_to) && (!is_message || meaning.similar_to == "term")) {
        refuse_as(meaning.similar_to,
                  "looks misspelt, expected \"" + std::string(meaning.similar_to) + "\" or a less similar name");
    }
    if (is_message) {
        const bool* is_set = std::get_if<bool>(&member.value.value);
        if (meaning.folded == "prevote" && is_set != nullptr && *is_set &&
            word_in(member_named(event, "type")).starts_with("requestvote"))
            refuse_as("type", "is not read, expected the types \"RequestPreVote\" and \"RequestPreVoteReply\"");
        return;
    }
    if (meaning.folded == "state" && std::holds_alternative<JsonValue::Object>(member.value.value) && lacks("term") &&
        lacks("role"))
        refuse_as("role", "is an object, expected its keys in the line itself");
    if (meaning.folded == "vote" && lacks("voted_for") && lacks("event") && !ignored_)
        ignored_.emplace(printable(member.key), "voted_for");
}

void TraceKeys::refuse(const JsonMember& member, std::string_view meant, std::uint32_t line,
                       const std::string& problem) {
    if (!unread_.misspelt) unread_.misspelt = {printable(member.key), std::string(meant), line, problem};
}

void TraceKeys::normalize_entries(JsonValue& entries) {
    auto* list = std::get_if<JsonValue::List>(&entries.value);
    if (list == nullptr) return;
    for (JsonValue& element : *list) {
        auto* entry = std::get_if<JsonValue::Object>(&element.value);
        if (entry == nullptr) continue;
        const JsonMember* unknown = nullptr;
        bool has_only_verb = false; // under "cmd" or "operation", so other keys may hold the arguments
        for (JsonMember& member : *entry) {
            if (member.key == std::string_view("term") || member.key == std::string_view("op")) continue;
            const Meaning& meaning = meaning_of(member.key);
            if (meaning.in_entry.empty()) {
                if (unknown == nullptr && !meaning.is_entry_metadata) unknown = &member;
            } else if (member_named(*entry, meaning.in_entry) == nullptr) {
                has_only_verb = has_only_verb || meaning.folded == "cmd" || meaning.folded == "operation";
                member.key = meaning.in_entry;
            }
        }
        if (unknown != nullptr && unread_.commands.empty() && (has_only_verb || member_named(*entry, "op") == nullptr))
            unread_.commands = printable(unknown->key);
    }
}

// No entry has term 0, so a log that begins with one begins with a dummy. After a snapshot the dummy has a real term,
// so from then on every log is taken to have one.
void TraceKeys::mark_dummy_entry(JsonValue::Object& event) {
    const JsonMember* log = member_named(event, "log");
    const auto* list = log == nullptr ? nullptr : std::get_if<JsonValue::List>(&log->value.value);
    if (list == nullptr || list->empty() || member_named(event, "first") != nullptr) return;
    const JsonValue* term = value_under(list->front(), "term");
    has_dummy_entries_ = has_dummy_entries_ || number_in(term != nullptr ? *term : list->front()) == "0";
    if (has_dummy_entries_) event.push_back({"first", {JsonNumber{"0"}}});
}

void TraceKeys::note_unknown(const JsonMember& member) {
    const JsonValue* nested = value_under(member.value, "log");
    const auto* list = std::get_if<JsonValue::List>(&(nested != nullptr ? *nested : member.value).value);
    const bool is_called_log = nested != nullptr || meaning_of(member.key).folded == "entries";
    const bool holds_entries =
        list != nullptr && !list->empty() && (is_called_log || value_under(list->front(), "term") != nullptr);
    if (holds_entries && unread_.entries.empty()) unread_.entries = printable(member.key);
    std::vector<std::string>& unknown = unread_.unknown;
    if (unknown.size() == kMaxUnknownKeys || std::ranges::count(unknown, member.key) > 0) return;
    unknown.push_back(member.key);
}

std::optional<Problem> find_misspelt_key(const sim::Config& config) {
    if (!config.imported || !config.imported->unread_keys.misspelt) return std::nullopt;
    const sim::UnreadKeys::Misspelt& key = *config.imported->unread_keys.misspelt;
    const sim::Place place = config.imported->origins.place_of(key.line);
    return Problem{(place.file.empty() ? "" : place.file + ": ") + "line " + std::to_string(place.line), key.problem};
}

} // namespace file::inline abi
