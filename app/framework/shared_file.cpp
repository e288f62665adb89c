#include "app/framework/shared_file.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <set>

#include "app/framework/user_json.h"
#include "app/system/os/atomic_file.h"
#include "raft/file/text/text_encoding.h"

namespace app {
namespace {

std::set<std::string> keys_of_either_side(const JsonVersions& versions) {
    std::set<std::string> keys;
    for (const nlohmann::json* side : {&versions.own, &versions.stored}) {
        if (!side->is_object()) continue;
        for (const auto& member : side->items())
            keys.insert(member.key());
    }
    return keys;
}

// A name that comes from a file may not be UTF-8; without `replace`, dump() would throw.
std::string shared_file_text(const nlohmann::json& root, SharedFile::Layout layout) {
    const int indent = layout == SharedFile::Layout::Indented ? 2 : -1;
    return root.dump(indent, ' ', false, nlohmann::json::error_handler_t::replace) + '\n';
}

struct StoredJson {
    std::string bytes;   // empty if the file is missing
    nlohmann::json root; // null if the file is missing or is not JSON

    bool is_damaged() const { return !bytes.empty() && !root.is_object(); }
};

// A file that cannot be opened may still hold work, so that is a problem.
std::variant<StoredJson, FileProblem> read_shared_file(const std::string& path) {
    if (!os::status_of(path)) return StoredJson{};
    auto bytes = read_whole_file(path);
    if (const auto* problem = std::get_if<FileProblem>(&bytes)) return *problem;
    StoredJson stored{std::get<std::string>(std::move(bytes)), nullptr};
    const auto text = file::decode_text(stored.bytes);
    if (const auto* decoded = std::get_if<std::string>(&text)) stored.root = parse_user_json(*decoded);
    return stored;
}

bool file_has_bytes(const std::filesystem::path& path, const std::string& bytes) {
    const auto read = read_whole_file(path.string());
    return std::holds_alternative<std::string>(read) && std::get<std::string>(read) == bytes;
}

// Returns whether `merged` lacks a stored value that this version has skipped, or has read as another type. Such a
// value is damaged, or comes from another version.
bool drops_unread_value(const nlohmann::json& stored, const nlohmann::json& understood, const nlohmann::json& merged) {
    if (stored.empty() || stored == merged) return false;
    if (std::string_view(stored.type_name()) != understood.type_name()) return true;
    if (!stored.is_object()) return false;
    for (const auto& [key, value] : stored.items()) {
        if (drops_unread_value(value, member_of(understood, key), member_of(merged, key))) return true;
    }
    return false;
}

// Writes the text to disk. The file gets its name with commit().
std::variant<os::AtomicFile, std::string> prepare_replacement(const std::filesystem::path& path,
                                                              std::string_view text) {
    if (const std::error_code error = create_user_folder(path.parent_path())) return error.message();
    auto opened = os::AtomicFile::open(path.string());
    if (auto* output = std::get_if<os::AtomicFile>(&opened)) {
        output->write(text);
        if (const auto message = output->sync()) return *message;
    }
    return opened;
}

} // namespace

// --- Merging ---

JsonVersions JsonVersions::member(const std::string& key) const {
    return {member_of(base, key), member_of(own, key), member_of(stored, key)};
}

bool JsonVersions::has_own_change() const {
    return own != base;
}

bool JsonVersions::has_stored_change() const {
    return stored != base;
}

nlohmann::json merge_members(const JsonVersions& versions) {
    if (!versions.has_own_change()) return versions.stored;
    if (!versions.own.is_object() || !versions.stored.is_object()) return versions.own;
    nlohmann::json merged = nlohmann::json::object();
    for (const std::string& key : keys_of_either_side(versions)) {
        nlohmann::json value = merge_members(versions.member(key));
        if (!value.is_null()) merged[key] = std::move(value);
    }
    return merged;
}

nlohmann::json merge_string_lists(const JsonVersions& versions) {
    const auto contains = [](const nlohmann::json& list, const std::string& text) {
        return std::find(list.begin(), list.end(), nlohmann::json(text)) != list.end();
    };
    if (!versions.has_own_change()) return strings_in(versions.stored);
    nlohmann::json merged = nlohmann::json::array();
    for (const std::string& text : strings_in(versions.own)) {
        const bool is_removed_elsewhere = contains(versions.base, text) && !contains(versions.stored, text);
        if (!is_removed_elsewhere) merged.push_back(text);
    }
    for (const std::string& text : strings_in(versions.stored)) {
        if (!contains(versions.base, text) && !contains(merged, text)) merged.push_back(text);
    }
    return merged;
}

nlohmann::json merge_maxima(const JsonVersions& versions) {
    nlohmann::json merged = nlohmann::json::object();
    for (const std::string& key : keys_of_either_side(versions)) {
        const JsonVersions number = versions.member(key);
        merged[key] = number.stored.is_number() ? std::max(number.own, number.stored) : number.own;
    }
    return merged;
}

// --- The file ---

SharedFile::SharedFile(std::filesystem::path path, Layout layout) : path_(std::move(path)), layout_(layout) {}

SharedFile::~SharedFile() = default;

bool SharedFile::has_changed_on_disk() const {
    return !path_.empty() && os::status_of(path_.string()) != status_;
}

nlohmann::json SharedFile::merge_roots(const JsonVersions& root) const {
    // A missing or damaged file does not mean that another window has removed all work.
    if (!root.stored.is_object() || !root.has_stored_change()) return root.own;
    return root.has_own_change() && root.own.is_object() ? merge(root) : root.stored;
}

std::string SharedFile::merge_texts(std::string_view base, std::string_view own, std::string_view stored) const {
    return shared_file_text(merge_roots({parse_user_json(base), parse_user_json(own), parse_user_json(stored)}),
                            layout_);
}

void SharedFile::sync() {
    constexpr int kMaxTries = 10;
    has_pending_write_ = false;
    if (path_.empty()) return;
    if (!base_) base_ = std::make_unique<nlohmann::json>(to_json());
    for (int tries = 0; tries < kMaxTries; ++tries) {
        problem_.reset();
        if (try_to_sync()) return;
    }
    problem_ = {"keeps changing, expected no other program to write it all the time"};
}

// The file is copied rather than renamed, because it may be a symbolic link or a mount point.
std::optional<FileProblem> SharedFile::set_aside(const std::string& bytes) {
    for (int number = 1;; ++number) {
        std::filesystem::path copy = path_;
        copy.replace_extension(".unreadable-" + std::to_string(number) + ".json");
        if (!os::status_of(copy.string())) {
            if (auto problem = write_user_file(copy, bytes)) return problem;
        } else if (!file_has_bytes(copy, bytes)) { // a write that keeps failing must not make a copy at each try
            continue;
        }
        set_aside_ = copy;
        return std::nullopt;
    }
}

// Returns false if another window has written the file between reading and writing.
bool SharedFile::try_to_sync() {
    const nlohmann::json own = to_json();
    const bool has_changes = own != *base_;
    status_ = os::status_of(path_.string());
    const auto contents = read_shared_file(path_.string());
    if (const auto* problem = std::get_if<FileProblem>(&contents)) {
        if (has_changes) problem_ = *problem;
        return true;
    }
    const auto& on_disk = std::get<StoredJson>(contents);
    const nlohmann::json& stored = on_disk.root;
    const nlohmann::json merged = merge_roots({*base_, own, stored});
    nlohmann::json understood = stored;
    if (stored.is_object() && stored != *base_) {
        load(stored);
        understood = to_json();
        if (merged != stored) load(merged);
        was_reloaded_ |= to_json() != own;
    }
    const bool has_vanished = was_stored_ && !stored.is_object();
    was_stored_ |= has_changes || stored.is_object();
    if (has_changes || has_vanished || on_disk.is_damaged()) {
        // This is the base until the write has succeeded. If it had the values that load() skips, the next try would
        // count them as removed.
        *base_ = understood;
        if (on_disk.is_damaged() || drops_unread_value(stored, understood, merged)) problem_ = set_aside(on_disk.bytes);
        if (problem_) return true;
        // The slow part of the write comes before the last check, which leaves another window almost no time.
        auto replacement = prepare_replacement(path_, shared_file_text(merged, layout_));
        auto* output = std::get_if<os::AtomicFile>(&replacement);
        if (output != nullptr && has_changed_on_disk()) return false;
        const std::optional<std::string> error =
            output != nullptr ? output->commit() : std::get<std::string>(replacement);
        if (error) {
            problem_ = {*error};
            set_aside_.reset(); // the try that replaces the file reports its copy
            return true;
        }
    }
    *base_ = to_json();
    return true;
}

} // namespace app
