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
// libyaml cannot pause within a value, nor the JSON parser within a file. docs/homework.md states this limit.
constexpr std::size_t kMaxBytesAtOnce = std::size_t{1} << 20U;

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
    // "users" precedes "previous_submissions", which may have any size. So a long file is cut before that key, and a
    // dummy member and a brace make it valid JSON again.
    const bool is_long = json.size() > kMaxBytesAtOnce;
    const std::size_t end = json.substr(0, kMaxBytesAtOnce).find("\"previous_submissions\":");
    if (is_long && end == std::string_view::npos) return {.outcome = MetadataOutcome::TooLarge};
    const auto parsed = file::parse_json(is_long ? std::string(json.substr(0, end)) + "\"\": 0}" : std::string(json));
    if (const auto* problem = std::get_if<file::Problem>(&parsed)) {
        const bool exceeds_limit = problem->message.starts_with("too "); // deeply nested, many keys or many values
        return {.outcome = exceeds_limit ? MetadataOutcome::TooLarge : MetadataOutcome::Malformed};
    }
    file::FirstProblem ignored; // a value that is missing or of another type is read as empty
    const file::Field users = file::Fields(file::Field(&std::get<file::JsonValue>(parsed), "", ignored))["users"];
    const std::size_t count = users.list("a list").size();
    if (count > max_submitters || (is_long && count == 0)) return {.outcome = MetadataOutcome::TooLarge};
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

// Follows the events of libyaml, and keeps no more than the path to the current value.
//
//   submission_123:
//     :submitters:
//     - :name: Ada Lovelace
//       :sid: '1815'
class ExportReader {
  public:
    ExportReader(std::string_view yaml, std::size_t max_submitters) : rest_(yaml), max_submitters_(max_submitters) {
        start_parser();
    }
    ExportReader(const ExportReader&) = delete;
    ExportReader& operator=(const ExportReader&) = delete;
    ~ExportReader() { yaml_parser_delete(&parser_); }

    Resumable<MetadataOutcome> read() {
        constexpr std::size_t kMaxDepth = 64;
        for (bool is_at_end = false; !is_at_end;) {
            yaml_event_t event;
            supplied_bytes_ = 0;
            const std::string_view earlier_rest = rest_;
            if (yaml_parser_parse(&parser_, &event) == 0) {
                if (supplied_bytes_ <= kMaxBytesAtOnce) co_return MetadataOutcome::Malformed;
                if (!is_after_submitters()) co_return MetadataOutcome::TooLarge;
                // libyaml reads ahead, so the value's bounds are not known exactly. This position is well inside it.
                rest_ = earlier_rest.substr(kMaxBytesAtOnce / 2);
                co_await skip_to_next_submission();
                continue;
            }
            is_at_end = event.type == YAML_STREAM_END_EVENT;
            handle(event);
            yaml_event_delete(&event);
            if (path_.size() > kMaxDepth || count_ > max_submitters_) co_return MetadataOutcome::TooLarge;
            co_await Effort{supplied_bytes_};
        }
        co_return MetadataOutcome::Read;
    }

    Submitters take_submitters() { return std::move(submitters_); }

  private:
    struct Collection {
        bool is_mapping = false;
        std::optional<std::string> key = {}; // set while its value is being read
    };

    void start_parser() {
        yaml_parser_initialize(&parser_);
        yaml_parser_set_input(&parser_, supply_input, this);
    }

    // One student's results must not keep the others from being read, however long they are. Each submission begins a
    // line without indentation.
    Resumable<> skip_to_next_submission() {
        while (!rest_.empty()) {
            const std::size_t line_end = std::min(rest_.size(), rest_.find('\n'));
            rest_.remove_prefix(std::min(rest_.size(), line_end + 1));
            if (rest_.substr(0, 1).find_first_not_of(" \t\r\n") == 0) break;
            co_await Effort{line_end + 1};
        }
        path_.clear();
        yaml_parser_delete(&parser_);
        start_parser();
    }

    // libyaml calls this for a few kilobytes at a time, and fails if it returns 0.
    static int supply_input(void* data, unsigned char* buffer, std::size_t capacity, std::size_t* size) {
        auto& self = *static_cast<ExportReader*>(data);
        *size = self.rest_.copy(reinterpret_cast<char*>(buffer), capacity);
        self.rest_.remove_prefix(*size);
        self.supplied_bytes_ += *size;
        return self.supplied_bytes_ <= kMaxBytesAtOnce ? 1 : 0;
    }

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

    bool is_after_submitters() const {
        return path_.size() >= 2 && path_[0].key && submitters_.contains(*path_[0].key) &&
               path_[1].key != ":submitters";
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
    std::string_view rest_;
    std::size_t supplied_bytes_ = 0; // for the current event
    std::size_t max_submitters_;
    std::size_t count_ = 0;
    std::vector<Collection> path_;
    Submitters submitters_;
};

} // namespace

Resumable<GradescopeMetadata> read_gradescope_metadata(std::string_view text, std::size_t max_submitters) {
    if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
    const std::size_t first = text.substr(0, kMaxBytesAtOnce).find_first_not_of(" \t\r\n");
    const bool is_json = first != std::string_view::npos && text[first] == '{';
    if (is_json) co_return with_account_ids(read_autograder_metadata(text, max_submitters));
    ExportReader reader(text, max_submitters);
    GradescopeMetadata metadata;
    metadata.outcome = co_await reader.read();
    metadata.submitters = reader.take_submitters();
    co_return with_account_ids(std::move(metadata));
}

} // namespace app
