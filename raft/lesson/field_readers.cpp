#include "raft/lesson/field_readers.h"

#include <algorithm>

#include "raft/core/join.h"
#include "raft/core/message.h"
#include "raft/file/scenario/config_json.h"
#include "raft/file/text/command_text.h"
#include "raft/file/text/typed_text.h"

namespace lesson::inline abi {
namespace {

using file::Field;
using file::Fields;

// Message types have the same names as in event files.
constexpr auto kMessageTypes = [] {
    std::array<Keyword<MessageType>, raft::kBodyNames.size()> keywords{};
    for (std::size_t i = 0; i < keywords.size(); ++i)
        keywords[i] = {raft::kBodyNames[i], static_cast<MessageType>(i)};
    return keywords;
}();

constexpr std::array<Keyword<Group::Kind>, 4> kGroups{{
    {"leader", Group::Kind::Leader},
    {"running", Group::Kind::Running},
    {"all", Group::Kind::All},
    {"majority", Group::Kind::Majority},
}};

constexpr std::array<Keyword<sim::NodePart>, 6> kNodeParts{{
    {"node", sim::NodePart::Node},
    {"ring", sim::NodePart::Timer},
    {"value", sim::NodePart::Value},
    {"term", sim::NodePart::Term},
    {"votes", sim::NodePart::Votes},
    {"log", sim::NodePart::Log},
}};

Pointer read_entry(const Field& field, int nodes) {
    const Fields fields(field);
    fields.allow_only({"nodes", "index"});
    return EntryPointer{read_group(fields["nodes"], nodes),
                        static_cast<raft::Index>(fields["index"].integer(1, 1'000'000))};
}

Pointer read_link(const Field& field, int nodes) {
    if (field.list("a list of two nodes such as [\"A\", \"B\"]").size() != 2) {
        field.reject("a list of two nodes such as [\"A\", \"B\"]");
        return LinkPointer{};
    }
    const LinkPointer link{field.element(0).node(nodes), field.element(1).node(nodes)};
    if (link.from == link.to) field.element(1).reject("a node other than the first");
    return link;
}

} // namespace

std::string read_name(const Field& field, std::span<const std::string_view> names) {
    const std::string expected = "one of " + raft::join(names, ", ");
    const std::string& text = field.text(expected);
    const auto name = file::find_name(names, text);
    if (name != names.end()) return std::string(*name);
    field.reject(expected);
    return text;
}

Group read_group(const Field& field, int nodes, bool allow_majority) {
    const std::string expected = std::string("leader, running, all") + (allow_majority ? ", majority" : "") +
                                 " or the names of nodes such as \"AB\", from " +
                                 file::expected_nodes(nodes, field.names());
    const std::string text = field.name(expected);
    const auto group = std::ranges::find(kGroups, text, &Keyword<Group::Kind>::name);
    const bool is_allowed_keyword = group != kGroups.end() && (allow_majority || group->value != Group::Kind::Majority);
    if (is_allowed_keyword) return {group->value, {}};
    const auto named = file::find_nodes(text, nodes, field.names());
    if (!named) field.reject(expected);
    return {Group::Kind::Named, named.value_or(raft::NodeSet{})};
}

raft::NodeSet read_nodes(const Field& field, int nodes) {
    return file::read_nodes(field, nodes, "the names of nodes such as \"AB\", from ");
}

std::string read_language(const Field& field) {
    constexpr std::string_view kExpected = "a language code of letters, digits and dashes";
    std::string code = file::normalize_name(field.text(kExpected));
    const bool is_valid = !code.empty() && std::ranges::all_of(code, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
    });
    if (!is_valid) field.reject(kExpected);
    return code;
}

Texts read_texts(const Field& field, const std::vector<std::string>& languages) {
    Texts texts;
    const auto* members = field.present() ? std::get_if<file::JsonValue::Object>(&field.value()->value) : nullptr;
    if (members == nullptr) {
        const std::string& text = field.text("a text, or an object with one for each language");
        for (const std::string& language : languages)
            texts.add(language, text);
        return texts;
    }
    const Fields fields(field);
    for (const file::JsonMember& member : *members) {
        if (file::find_name(languages, member.key) != languages.end()) continue;
        field.problem().add(field.path() + '.' + file::printable(member.key),
                            "unknown key, expected one of the lesson's languages");
    }
    for (const std::string& language : languages) {
        if (fields[language].present()) texts.add(language, fields[language].text("a text"));
    }
    if (texts.empty()) field.problem().add(field.path(), "has no text, expected one in each language of the lesson");
    return texts;
}

MessagePattern read_message_pattern(const Field& field, int nodes) {
    MessagePattern pattern;
    const Fields fields(field);
    fields.allow_only({"type", "from", "to", "client", "entries", "granted"});
    if (fields["type"].present()) pattern.type = read_keyword(fields["type"], kMessageTypes);
    if (fields["from"].present()) pattern.from = read_group(fields["from"], nodes);
    if (fields["to"].present()) pattern.to = read_group(fields["to"], nodes);
    if (fields["client"].present()) {
        pattern.client = static_cast<raft::ClientId>(fields["client"].integer(1, sim::kMaxClientId));
    }
    if (fields["entries"].present()) pattern.has_entries = fields["entries"].boolean();
    if (fields["granted"].present()) pattern.granted = fields["granted"].boolean();
    return pattern;
}

Pointer read_pointer(const Field& field, int nodes, const PartNames& parts) {
    const Fields fields(field);
    fields.allow_only(
        {"node", "ring", "value", "term", "votes", "log", "entry", "message", "link", "client", "panel", "code"});
    const auto* members = field.present() ? std::get_if<file::JsonValue::Object>(&field.value()->value) : nullptr;
    if (members == nullptr || members->size() != 1) {
        field.problem().add(field.path(), "expected an object with exactly one key, what to point at");
        return PartPointer{};
    }
    for (const Keyword<sim::NodePart>& part : kNodeParts) {
        if (fields[part.name].present()) return NodesPointer{part.value, read_group(fields[part.name], nodes)};
    }
    if (fields["entry"].present()) return read_entry(fields["entry"], nodes);
    if (fields["message"].present()) return MessagesPointer{read_message_pattern(fields["message"], nodes)};
    if (fields["link"].present()) return read_link(fields["link"], nodes);
    if (fields["panel"].present()) return PartPointer{read_name(fields["panel"], parts.to_point_at)};
    if (fields["code"].present()) return PartPointer{"code", fields["code"].text("the id of a line of the code")};
    return ClientPointer{static_cast<raft::ClientId>(fields["client"].integer(1, sim::kMaxClientId))};
}

std::string normalize_id(std::string_view typed) {
    std::string id;
    bool after_blank = false;
    for (const char c : file::normalize_name(typed)) {
        const bool is_blank = static_cast<unsigned char>(c) <= ' ';
        if (!is_blank) {
            id += c;
        } else if (!after_blank) {
            id += '-';
        }
        after_blank = is_blank;
    }
    return id;
}

} // namespace lesson::inline abi
