#include "app/homework/gradescope.h"

#include <yaml.h>

#include <algorithm>

#include "raft/file/text/base64.h"
#include "raft/file/text/field.h"
#include "raft/file/text/text_encoding.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

using MetadataOutcome = GradescopeMetadata::Outcome;

constexpr std::size_t kMaxGroupMembers = 50;
constexpr std::size_t kMaxSubmitterFieldBytes = 300;

void set_field(Account& account, std::string_view key, const std::string& value) {
    if (value.size() > kMaxSubmitterFieldBytes) return;
    if (key == "name") account.name = value;
    if (key == "sid") account.number = value;
    if (key == "email") account.email = value;
}

// Ruby writes a string in base64, with the tag !binary, if it does not know its encoding. The result is empty unless
// that string is Unicode.
std::string scalar_text(const yaml_event_t& event) {
    const auto& scalar = event.data.scalar;
    std::string text(reinterpret_cast<const char*>(scalar.value), scalar.length);
    const std::string_view tag = scalar.tag == nullptr ? "" : reinterpret_cast<const char*>(scalar.tag);
    if (tag != "!binary" && tag != "tag:yaml.org,2002:binary") return text;
    std::erase_if(text, [](char c) { return c == '=' || c == '\n' || c == ' '; });
    std::ranges::replace(text, '+', '-');
    std::ranges::replace(text, '/', '_');
    const auto decoded = file::decode_unicode(file::decode_base64url(text).value_or(""));
    return std::holds_alternative<std::string>(decoded) ? std::get<std::string>(decoded) : std::string();
}

// An autograder gets a single submission, in a folder named "submission".
GradescopeMetadata read_autograder_metadata(std::string_view json, std::size_t max_submitters) {
    const auto parsed = file::parse_json(json);
    if (const auto* problem = std::get_if<file::Problem>(&parsed)) {
        const bool exceeds_limit = problem->message.starts_with("too "); // deeply nested, many keys or many values
        return {.outcome = exceeds_limit ? MetadataOutcome::TooLarge : MetadataOutcome::Malformed};
    }
    file::FirstProblem ignored; // a value that is missing or of another type is read as empty
    const file::Field users = file::Fields(file::Field(&std::get<file::JsonValue>(parsed), "", ignored))["users"];
    const std::size_t count = users.list("a list").size();
    if (count > max_submitters) return {.outcome = MetadataOutcome::TooLarge};
    GradescopeMetadata metadata;
    for (std::size_t i = 0; i < count; ++i) {
        const file::Fields user(users.element(i));
        Account& account = metadata.submitters["submission"].emplace_back();
        for (const std::string_view key : {"name", "sid", "email"})
            set_field(account, key, user[key].text("a text"));
    }
    return metadata;
}

GradescopeMetadata with_account_ids(GradescopeMetadata metadata) {
    for (auto& [folder, accounts] : metadata.submitters) {
        if (accounts.size() > kMaxGroupMembers) return {.outcome = MetadataOutcome::TooLarge};
        for (Account& account : accounts) {
            account.platform = "gradescope";
            account.id = account.number.empty() ? account.email : account.number;
            if (account.id.empty()) account.id = folder + ' ' + account.name;
        }
    }
    return metadata;
}

} // namespace

// Follows the events of libyaml, and keeps no more than the path to the current value.
//
//   submission_123:
//     :submitters:
//     - :name: Ada Lovelace
//       :sid: '1815'
class GradescopeReader::ExportReader {
  public:
    ExportReader(std::string_view yaml, std::size_t max_submitters) : max_submitters_(max_submitters) {
        yaml_parser_initialize(&parser_);
        yaml_parser_set_input_string(&parser_, reinterpret_cast<const unsigned char*>(yaml.data()), yaml.size());
    }
    ExportReader(const ExportReader&) = delete;
    ExportReader& operator=(const ExportReader&) = delete;
    ~ExportReader() { yaml_parser_delete(&parser_); }

    std::optional<GradescopeMetadata> read_part() {
        constexpr std::size_t kMaxDepth = 64;
        constexpr std::size_t kCharactersPerPart = 200'000;
        for (const std::size_t end = position_ + kCharactersPerPart; position_ < end;) {
            yaml_event_t event;
            if (yaml_parser_parse(&parser_, &event) == 0) return {{std::move(submitters_), MetadataOutcome::Malformed}};
            const bool is_at_end = event.type == YAML_STREAM_END_EVENT;
            position_ = event.end_mark.index;
            handle(event);
            yaml_event_delete(&event);
            if (path_.size() > kMaxDepth || count_ > max_submitters_) return {{{}, MetadataOutcome::TooLarge}};
            if (is_at_end) return {{std::move(submitters_), MetadataOutcome::Read}};
        }
        return std::nullopt;
    }

  private:
    struct Collection {
        bool is_mapping = false;
        std::optional<std::string> key = {}; // set while its value is being read
    };

    void handle(const yaml_event_t& event) {
        switch (event.type) {
            case YAML_MAPPING_START_EVENT:
            case YAML_SEQUENCE_START_EVENT:
                path_.push_back({.is_mapping = event.type == YAML_MAPPING_START_EVENT});
                if (is_in_submitter()) {
                    submitters_[*path_[0].key].emplace_back();
                    ++count_;
                }
                break;
            case YAML_MAPPING_END_EVENT:
            case YAML_SEQUENCE_END_EVENT:
                path_.pop_back();
                end_node({});
                break;
            case YAML_SCALAR_EVENT: end_node(scalar_text(event)); break;
            case YAML_ALIAS_EVENT: end_node({}); break;
            default: break;
        }
    }

    // Earlier submissions list their submitters too, but at a greater depth.
    bool is_in_submitter() const {
        return path_.size() == 4 && path_[0].key && path_[1].key == ":submitters" && !path_[2].is_mapping &&
               path_[3].is_mapping;
    }

    // The nodes of a mapping are keys and values in turn. `text` is empty unless the node is a scalar.
    void end_node(std::string_view text) {
        if (path_.empty() || !path_.back().is_mapping) return;
        std::optional<std::string>& key = path_.back().key;
        if (!key) {
            key = text.substr(0, kMaxSubmitterFieldBytes);
            return;
        }
        if (is_in_submitter() && key->starts_with(':'))
            set_field(submitters_[*path_[0].key].back(), key->substr(1), file::normalize_text(text));
        key.reset();
    }

    yaml_parser_t parser_{};
    std::size_t position_ = 0; // in characters
    std::size_t max_submitters_;
    std::size_t count_ = 0;
    std::vector<Collection> path_;
    Submitters submitters_;
};

GradescopeReader::GradescopeReader(std::string text, std::size_t max_submitters)
    : text_(std::move(text)), max_submitters_(max_submitters) {
    if (text_.starts_with(kByteOrderMark)) text_.erase(0, kByteOrderMark.size());
    const std::size_t first = text_.find_first_not_of(" \t\r\n");
    const bool is_json = first != std::string::npos && text_[first] == '{';
    if (!is_json) export_ = std::make_unique<ExportReader>(text_, max_submitters);
}

GradescopeReader::~GradescopeReader() = default;

std::optional<GradescopeMetadata> GradescopeReader::read_part() {
    std::optional<GradescopeMetadata> metadata =
        export_ ? export_->read_part() : read_autograder_metadata(text_, max_submitters_);
    if (!metadata) return std::nullopt;
    return with_account_ids(std::move(*metadata));
}

} // namespace app
