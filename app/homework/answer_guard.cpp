#include "app/homework/answer_guard.h"

#include <fmt/format.h>

#include <algorithm>

#include "app/homework/assignment/student_names.h"
#include "app/homework/assignment_editor.h"
#include "app/system/text_hash.h"
#include "raft/core/utf8.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

// The key of homework is "FINGERPRINT VARIANT". Work that is begun with a PIN has the PIN's salt as a third word.
struct NamedWork {
    std::string key;
    std::string fingerprint;
    std::string variant; // see variant_name()
    std::optional<std::string> pin_hash;
    bool has_answers = false;
};

// Returns the work on all assignments that is stored under any spelling of this name.
std::vector<NamedWork> work_named(const PracticeProgress& progress, std::string_view name) {
    const std::string wanted = name_key(name);
    std::vector<NamedWork> found;
    for (const auto& [key, work] : progress.all_work()) {
        const std::vector<std::string_view> words = file::split_at(key, ' ');
        if (words.size() < 2 || name_key(words[1]) != wanted) continue;
        found.push_back({key, std::string(words[0]), std::string(words[1]), work.pin_hash, !work.answers.empty()});
    }
    return found;
}

// A slow hash would gain nothing, because a program can try every PIN anyway.
std::string salted_hash(std::string_view salt, std::string_view pin) {
    return fmt::format("{}:{:016x}", salt, hash_of_text(hash_of_text(0, salt), pin));
}

std::string salt_of(const std::string& pin_hash) {
    return pin_hash.substr(0, pin_hash.find(':'));
}

// Returns a name that has this variant. It keeps the typed spaces and capitals, which the variant has lost.
std::string respelled(const Assignment& assignment, std::string_view typed, const std::string& variant) {
    std::string name;
    std::string_view rest = variant;
    while (!typed.empty()) {
        const std::string_view letter = typed.substr(0, raft::first_character(typed).bytes);
        typed.remove_prefix(letter.size());
        const std::string folded = variant_name(assignment, letter);
        const bool agrees = rest.starts_with(folded);
        const std::size_t length = agrees ? folded.size() : raft::first_character(rest).bytes;
        name += agrees ? letter : rest.substr(0, length);
        rest.remove_prefix(length);
    }
    return rest.empty() && name.size() <= kMaxNameBytes ? name : variant;
}

} // namespace

Guard guard_of(const PracticeProgress& progress, std::string_view name) {
    Guard guard = Guard::Unknown;
    for (const NamedWork& work : work_named(progress, name)) {
        if (!work.pin_hash) continue;
        if (!work.pin_hash->empty()) return Guard::Pin;
        guard = Guard::None;
    }
    return guard;
}

bool has_work(const PracticeProgress& progress, const std::string& fingerprint, std::string_view name) {
    return std::ranges::count(work_named(progress, name), fingerprint, &NamedWork::fingerprint) > 0;
}

bool is_valid_pin(std::string_view pin) {
    const bool has_only_digits = pin.find_first_not_of("0123456789") == std::string_view::npos;
    return has_only_digits && pin.size() >= kMinPinDigits && pin.size() <= kMaxPinDigits;
}

std::optional<std::string> find_pin_hash(const PracticeProgress& progress, std::string_view name,
                                         std::string_view pin) {
    for (const NamedWork& work : work_named(progress, name)) {
        if (work.pin_hash && *work.pin_hash == salted_hash(salt_of(*work.pin_hash), pin)) return work.pin_hash;
    }
    return std::nullopt;
}

std::string hash_of_chosen_pin(const PracticeProgress& progress, std::string_view name, std::string_view pin) {
    return find_pin_hash(progress, name, pin).value_or(salted_hash(random_id(), pin));
}

SignIn claim_work(PracticeProgress& progress, const Assignment& assignment, const std::string& name,
                  const std::string& pin_hash, Spelling spelling) {
    const std::string variant = variant_name(assignment, name);
    const auto rank_of = [&](const NamedWork& work) { return std::pair(work.has_answers, work.variant == variant); };
    const std::vector<NamedWork> candidates = work_named(progress, name);
    const NamedWork* best = nullptr;
    for (const NamedWork& work : candidates) {
        const bool has_other_pin = !work.pin_hash.value_or("").empty() && work.pin_hash != pin_hash;
        if (has_other_pin) continue;
        progress.edit(work.key).pin_hash = pin_hash;
        const bool fits =
            work.fingerprint == assignment.fingerprint && (spelling == Spelling::Any || work.variant == variant);
        if (fits && (best == nullptr || rank_of(work) > rank_of(*best))) best = &work;
    }
    if (best != nullptr) return {respelled(assignment, name, best->variant), best->key, pin_hash};

    std::string key = assignment.fingerprint + ' ' + variant;
    if (!pin_hash.empty()) key += ' ' + salt_of(pin_hash);
    Work& work = progress.edit(key);
    if (!work.pin_hash) work.pin_hash = pin_hash;
    return {name, key, pin_hash};
}

} // namespace app
