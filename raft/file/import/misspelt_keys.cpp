#include "raft/file/import/misspelt_keys.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "raft/file/import/trace_json.h"
#include "raft/file/text/json_value.h"
#include "raft/file/text/splitter.h"
#include "raft/file/text/typed_text.h"
#include "raft/sim/imported_trace.h"

namespace file {
RAFTARIUM_ABI_BEGIN
namespace {

constexpr std::array<std::string_view, 6> kCheckedKeys{"role", "term", "voted_for", "commit", "applied", "log"};

// Returns whether two keys differ at most in one missing letter, or in the order of letters. A replaced letter does not
// count, because it gives ordinary words such as "rule" and "lag".
bool is_similar(std::string_view a, std::string_view b) {
    if (a.size() == b.size()) return std::ranges::is_permutation(a, b);
    if (a.size() > b.size()) std::swap(a, b);
    const auto common = static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
    return a.substr(common) == b.substr(common + 1); // skips the extra letter of the longer key
}

} // namespace

std::optional<Problem> find_misspelt_key(std::string_view text) {
    if (!starts_trace(first_event(text))) return std::nullopt;
    EventSplitter events(text);
    for (EventText event = events.next(); !event.text.empty(); event = events.next()) {
        const auto parsed = parse_json(event.text);
        const auto* json = std::get_if<JsonValue>(&parsed);
        const auto* object = json == nullptr ? nullptr : std::get_if<JsonValue::Object>(&json->value);
        if (object == nullptr) continue;
        for (const JsonMember& member : *object) {
            // The trace reader is case-sensitive, so "Role" counts as misspelt too.
            const std::string lower_case = normalize_name(member.key);
            for (const std::string_view key : kCheckedKeys) {
                if (!is_similar(lower_case, key) || std::ranges::count(*object, key, &JsonMember::key) > 0) continue;
                const std::string expected = '"' + std::string(key) + "\" or a less similar name";
                return locate_in_event({printable(member.key), "looks misspelt, expected " + expected}, event);
            }
        }
    }
    return std::nullopt;
}

std::optional<Problem> find_misspelt_key(const sim::Config& config) {
    std::optional<Problem> problem = find_misspelt_key(config.imported->text);
    if (problem) problem->location.insert(0, "told, "); // the trace's key in a saved run
    return problem;
}

RAFTARIUM_ABI_END
} // namespace file
