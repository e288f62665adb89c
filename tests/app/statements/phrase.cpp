#include "tests/app/statements/phrase.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <stdexcept>

#include "raft/sim/input.h"
#include "tests/app/interface.h"

namespace app_tests::statements {
namespace {

// Four control characters delimit the parts of a marker. The part in brackets repeats for each placeholder, and a value
// may contain further markers:
//
//     kOpen key [kName name kValue value]... kClose
constexpr char kOpen = '\x01';
constexpr char kName = '\x02';
constexpr char kValue = '\x03';
constexpr char kClose = '\x04';

const render::Catalog& english_catalog() {
    return languages().get("en").catalog;
}

std::string marker_of(const std::string& key, std::string_view text) {
    std::set<std::string> names;
    for (std::size_t open = text.find('{'); open != std::string_view::npos; open = text.find('{', open + 1))
        names.emplace(text.substr(open + 1, text.find('}', open) - open - 1));
    if (has_plural_forms(key)) names.emplace("count");
    std::string marker = kOpen + key;
    for (const std::string& name : names)
        marker.append(1, kName).append(name).append(1, kValue).append("{").append(name).append("}");
    return marker + kClose;
}

bool is_marker_delimiter(char character) {
    return character == kOpen || character == kName || character == kValue || character == kClose;
}

// Removes and returns the text before the next control character of a marker.
std::string_view take_plain(std::string_view& rest) {
    std::size_t size = 0;
    while (size < rest.size() && !is_marker_delimiter(rest[size]))
        ++size;
    const std::string_view plain = rest.substr(0, size);
    rest.remove_prefix(size);
    return plain;
}

bool take(std::string_view& rest, char wanted) {
    if (!rest.starts_with(wanted)) return false;
    rest.remove_prefix(1);
    return true;
}

[[noreturn]] void reject_broken_marker() {
    throw std::runtime_error("a text of the catalog was cut apart");
}

void expect(std::string_view& rest, char wanted) {
    if (!take(rest, wanted)) reject_broken_marker();
}

// Consumes plain text and whole markers, up to the end of `rest` or of the placeholder's value that it begins with.
void read_value(std::string_view& rest, Phrase::Fact& value) {
    value.text = take_plain(rest);
    while (take(rest, kOpen)) {
        Phrase& phrase = value.phrases.emplace_back();
        phrase.key = take_plain(rest);
        while (take(rest, kName)) {
            Phrase::Fact& fact = phrase.facts.emplace_back();
            fact.name = take_plain(rest);
            expect(rest, kValue);
            read_value(rest, fact);
        }
        expect(rest, kClose);
        value.text += take_plain(rest);
    }
}

// Consumes as much as read_value(), and returns it with each marker replaced by its English text.
std::string read_in_english(std::string_view& rest) {
    std::string result(take_plain(rest));
    while (take(rest, kOpen)) {
        std::string text(english_catalog().get(take_plain(rest)));
        std::map<std::string, std::string> values;
        while (take(rest, kName)) {
            const std::string name(take_plain(rest));
            expect(rest, kValue);
            values[name] = read_in_english(rest);
        }
        text = render::pluralize(text, render::plural_form_of(values));
        for (const auto& [name, value] : values) {
            const std::string placeholder = "{" + name + "}";
            for (auto at = text.find(placeholder); at != std::string::npos;
                 at = text.find(placeholder, at + value.size()))
                text.replace(at, placeholder.size(), value);
        }
        expect(rest, kClose);
        result += text;
        result += take_plain(rest);
    }
    return result;
}

[[noreturn]] void reject(std::string_view name, std::string_view problem) {
    throw std::runtime_error("{" + std::string(name) + "} " + std::string(problem));
}

bool is_node_letter(char letter) {
    return letter >= 'A' && letter < 'A' + raft::kMaxNodes;
}

} // namespace

bool Phrase::has(std::string_view name) const {
    return std::ranges::find(facts, name, &Fact::name) != facts.end();
}

const Phrase::Fact& Phrase::fact(std::string_view name) const {
    for (const Fact& candidate : facts) {
        if (candidate.name == name) return candidate;
    }
    reject(name, "is not in the text");
}

std::uint64_t Phrase::number(std::string_view name) const {
    const std::string& digits = text(name);
    std::uint64_t value = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    if (error != std::errc() || end != digits.data() + digits.size()) reject(name, "is not a number");
    return value;
}

raft::NodeId Phrase::node(std::string_view name) const {
    const std::string& letters = text(name);
    if (letters.size() == 1 && is_node_letter(letters[0])) return static_cast<raft::NodeId>(letters[0] - 'A');
    const std::string& word = phrase(name).key;
    if (word == "app.nobody") return raft::kNobody;
    if (word == "app.the_leader") return sim::kTheLeader;
    if (word == "app.client" || word == "app.client_n") return raft::kClientSide;
    reject(name, "is not a node");
}

raft::NodeSet Phrase::nodes(std::string_view name) const {
    raft::NodeSet set;
    for (const char letter : text(name)) {
        if (is_node_letter(letter)) {
            set.insert(static_cast<raft::NodeId>(letter - 'A'));
        } else if (letter != ' ' && letter != ',') {
            reject(name, "is not a list of nodes");
        }
    }
    return set;
}

const Phrase& Phrase::phrase(std::string_view name) const {
    const std::vector<Phrase>& phrases = fact(name).phrases;
    if (phrases.empty()) reject(name, "has no text of the catalog");
    return phrases.front();
}

bool has_plural_forms(std::string_view key) {
    const std::string_view text = english_catalog().get(key);
    return render::pluralize(text, render::PluralForm::Singular) != text;
}

const render::Catalog& marker_catalog() {
    static const render::Catalog kMarkers = [] {
        std::map<std::string, std::string, std::less<>> texts;
        for (const auto& [key, text] : english_catalog().all())
            texts[key] = marker_of(key, text);
        return render::Catalog(std::move(texts));
    }();
    return kMarkers;
}

std::vector<Phrase> phrases_in(std::string_view text) {
    Phrase::Fact whole;
    read_value(text, whole);
    if (!text.empty()) reject_broken_marker(); // reading stopped at a delimiter outside any marker
    return std::move(whole.phrases);
}

std::string in_english(std::string_view text) {
    return read_in_english(text);
}

} // namespace app_tests::statements
