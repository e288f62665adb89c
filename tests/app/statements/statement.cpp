#include "tests/app/statements/statement.h"

#include <algorithm>
#include <exception>

#include "tests/app/interface.h"

namespace app_tests::statements {
namespace {

constexpr char kWildcard = '*';

// Returns the element of a map or set that equals the key, or else the longest wildcard that matches it.
template <class Patterns>
auto best_match(const Patterns& patterns, std::string_view key) {
    auto found = patterns.find(key);
    for (std::size_t size = key.size(); found == patterns.end() && size > 0; --size)
        found = patterns.find(std::string(key.substr(0, size)) + kWildcard);
    return found;
}

bool matches_any_key(std::string_view pattern, const render::Catalog& catalog) {
    if (!pattern.ends_with(kWildcard)) return catalog.contains(pattern);
    pattern.remove_suffix(1);
    const auto next = catalog.all().lower_bound(pattern);
    return next != catalog.all().end() && next->first.starts_with(pattern);
}

// Returns the functions of all Registration objects. They are called only when a test needs the registry, because some
// of them read the catalog, which takes time.
std::vector<void (*)(Registry&)>& registrations() {
    static std::vector<void (*)(Registry&)> all;
    return all;
}

// In manual mode a session cannot go past the last input.
sim::testing::VariedRun run_for_session(sim::testing::VariedRun run) {
    if (sim::InputSequence(run.inputs).time_mode_after(run.config.time_mode) == sim::TimeMode::Manual)
        run.moment = std::min(run.moment, run.inputs.back().at);
    return run;
}

// Returns the key's predicate, or nullptr if it has none. The lookup is cached.
const Predicate* predicate_of(const std::string& key) {
    static std::map<std::string, const Registry::Entry*> entries;
    const auto [found, is_new] = entries.try_emplace(key);
    if (is_new) found->second = registry().find(key);
    const Registry::Entry* entry = found->second;
    return entry != nullptr && entry->predicate ? &entry->predicate : nullptr;
}

} // namespace

// --- Registry ---

void Registry::add(std::string_view key, Entry entry) {
    entry.is_wildcard = key.ends_with(kWildcard);
    if (!entries_.emplace(key, std::move(entry)).second) repeated_.emplace_back(key);
}

void Registry::labels(Keys keys) {
    for (const std::string_view key : keys)
        add(key, {Kind::Label, {}});
}

void Registry::general_texts(Keys keys) {
    for (const std::string_view key : keys)
        add(key, {Kind::GeneralText, {}});
}

void Registry::statement(std::string_view key, const Predicate& predicate) {
    add(key, {Kind::Statement, predicate});
}

void Registry::statements(Keys keys, const Predicate& predicate) {
    for (const std::string_view key : keys)
        statement(key, predicate);
}

void Registry::rare(Keys keys) {
    for (const std::string_view key : keys)
        rare_.emplace(key);
}

void Registry::rare_in_one_form(Keys keys) {
    for (const std::string_view key : keys)
        rare_in_one_form_.emplace(key);
}

void Registry::source(std::string name, Source source) {
    sources_.emplace_back(std::move(name), std::move(source));
    // The order in which files register is not defined.
    std::ranges::stable_sort(sources_, {}, &std::pair<std::string, Source>::first);
}

const Registry::Entry* Registry::find(std::string_view key) const {
    const auto found = best_match(entries_, key);
    return found == entries_.end() ? nullptr : &found->second;
}

bool Registry::is_rare(std::string_view key) const {
    return best_match(rare_, key) != rare_.end();
}

bool Registry::is_rare_in_one_form(std::string_view key) const {
    return is_rare(key) || best_match(rare_in_one_form_, key) != rare_in_one_form_.end();
}

std::vector<std::string> Registry::mistakes(const render::Catalog& catalog) const {
    std::vector<std::string> found;
    for (const auto& [key, text] : catalog.all()) {
        const Entry* entry = find(key);
        if (entry == nullptr) {
            found.push_back(key + " has no kind");
        } else if (entry->kind != Kind::Statement && entry->is_wildcard && text.find('{') != std::string::npos) {
            found.push_back(key + " has a placeholder, and needs a predicate or an exemption by name");
        } else if (entry->kind == Kind::Statement && !entry->predicate) {
            found.push_back(key + " has no predicate");
        }
    }
    for (const std::string& key : repeated_)
        found.push_back(key + " is registered twice");
    for (const auto& [key, entry] : entries_) {
        if (!matches_any_key(key, catalog)) found.push_back(key + " is not in the catalog");
    }
    for (const std::string& key : rare_) {
        if (!matches_any_key(key, catalog)) found.push_back(key + " is not in the catalog");
    }
    for (const std::string& key : rare_in_one_form_) {
        if (!matches_any_key(key, catalog)) found.push_back(key + " is not in the catalog");
    }
    return found;
}

Registration::Registration(void (*add)(Registry&)) noexcept {
    registrations().push_back(add);
}

const Registry& registry() {
    static const Registry kRegistry = [] {
        Registry all;
        for (const auto add : registrations())
            add(all);
        return all;
    }();
    return kRegistry;
}

// --- Moment ---

Moment::Moment(std::uint64_t seed, sim::testing::VariedRun run, FindingsByKey& findings)
    : seed_(seed),
      findings_(findings),
      run_(run_for_session(std::move(run))),
      past_(record(run_.config, run_.inputs, run_.moment)),
      session_({.config = run_.config,
                .inputs = run_.inputs,
                .until = run_.config.imported ? std::optional(run_.moment) : std::nullopt}) {
    seek_to(session_, now());
}

const Recording& Moment::future() {
    if (!future_) future_ = record_future(world(), 5 * sim::kSecond);
    return *future_;
}

void Moment::check(std::string_view text, const Subject& subject) {
    for (const Phrase& phrase : phrases_in(text))
        check_part(phrase, text, subject);
}

void Moment::check_part(const Phrase& phrase, std::string_view text, const Subject& subject) {
    check(phrase, {*this, subject.world != nullptr ? *subject.world : world(), subject}, text);
}

void Moment::check_frame(const Phrase& phrase, std::string_view text, const Subject& subject) {
    evaluate(phrase, {*this, subject.world != nullptr ? *subject.world : world(), subject}, text);
}

bool Example::acts(raft::NodeEventKind kind, const std::function<bool(const Step&)>& matches) const {
    return std::ranges::any_of(events(),
                               [&](const Event& event) { return event.is(kind) && matches(*event.as<Acted>()->step); });
}

void Moment::check_example(std::string_view text, Example example) {
    for (const Phrase& phrase : phrases_in(text)) {
        check_part(phrase, text, {.detail = example});
        const Phrase& sentence = phrase.key == "story.sentence" ? phrase.phrase("what") : phrase;
        if (sentence.has("term")) example.antecedent = &sentence;
    }
}

void Moment::check(const Phrase& phrase, const Context& context, std::string_view text) {
    // In a text about an Example, only keys with these prefixes are checked; see check_example().
    constexpr std::array kExampleGroups{"story.", "verdict.", "exam.", "quiz.", "move."};
    const auto is_its_group = [&](const char* group) { return phrase.key.starts_with(group); };
    const bool is_about_example = context.subject.detail.type() == typeid(Example);
    if (is_about_example && std::ranges::none_of(kExampleGroups, is_its_group)) return;
    const Context inner{*this, context.world, context.subject, &phrase};
    for (const Phrase::Fact& fact : phrase.facts) {
        for (const Phrase& nested : fact.phrases)
            check(nested, inner, text);
    }
    evaluate(phrase, context, text);
}

void Moment::evaluate(const Phrase& phrase, const Context& context, std::string_view text) {
    std::string problem;
    for (const Phrase::Fact& fact : phrase.facts) {
        if (fact.text == "{" + fact.name + "}") problem = "a placeholder has no value";
    }
    try {
        const Predicate* predicate = predicate_of(phrase.key);
        if (predicate != nullptr && !(*predicate)(phrase, context)) problem = "false";
    } catch (const std::exception& error) {
        problem = error.what();
    }
    Findings& findings = findings_[phrase.key];
    ++findings.count;
    if (phrase.has("count") && phrase.text("count") == "1") ++findings.singular_count;
    if (problem.empty()) return;
    ++findings.false_count;
    if (findings.false_count > 1) return;
    const sim::Time at = context.subject.event != nullptr ? context.subject.event->at : context.world.now;
    findings.first_false = "seed " + std::to_string(seed_) + ", " + std::string(source_) + " at " + std::to_string(at) +
                           " µs, " + problem + ": " + in_english(text);
}

void Moment::check_all() {
    for (const auto& [name, source] : registry().sources()) {
        source_ = name;
        source(*this);
    }
}

} // namespace app_tests::statements
