#include "app/framework/text/languages.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include <nlohmann/json.hpp>

#include "app/system/file_system.h"
#include "raft/core/join.h"
#include "raft/file/text/json_value.h"

namespace app {

// --- Catalogs ---

namespace {

constexpr std::string_view kTouchSuffix = ".finger";

constexpr std::string_view kEnglish = "en";

using Texts = std::map<std::string, std::string, std::less<>>;

std::variant<Texts, std::string> read_texts(const std::filesystem::path& path) {
    const auto text = read_text_file(path.string());
    if (const auto* problem = std::get_if<file::Problem>(&text)) return path.string() + ": " + problem->message;

    const auto root = nlohmann::json::parse(file::tidy_json(std::get<std::string>(text)), nullptr,
                                            /*allow_exceptions=*/false, /*ignore_comments=*/true);
    if (!root.is_object()) return path.string() + ": not a JSON object of texts";
    const std::string language = path.stem().string();
    Texts texts;
    for (const auto& [key, value] : root.items()) {
        if (!value.is_string()) return path.string() + ": " + key + ": not a text";
        texts[key] = with_chinese_punctuation(value.get_ref<const std::string&>(), language);
    }
    return texts;
}

// Removes keyboard shortcuts from the texts, for touch screens. A shortcut is in parentheses at the end of a text.
// English puts two spaces before it: "Play or pause  (Space)". Chinese uses the same full-width parentheses as for any
// other remark, so a translation is cut only if its English text has a shortcut.
void remove_shortcuts(Texts& texts, const Texts& english) {
    constexpr std::string_view kChineseShortcutStart = "（";
    constexpr std::string_view kShortcutStart = "  (";
    for (auto& [name, text] : texts) {
        const auto found = english.find(name);
        if (found == english.end() || found->second.find(kShortcutStart) == std::string::npos) continue;
        const std::size_t shortcut_start = std::min(text.find(kShortcutStart), text.rfind(kChineseShortcutStart));
        if (shortcut_start != std::string::npos) text.resize(shortcut_start);
    }
}

// Returns the texts for touch screens. Each text whose key ends in kTouchSuffix replaces the one without that suffix.
Texts touch_texts_of(const Texts& texts, const Texts& english) {
    Texts touch_texts = texts;
    remove_shortcuts(touch_texts, english);
    for (const auto& [key, text] : texts) {
        if (key.ends_with(kTouchSuffix)) touch_texts[key.substr(0, key.size() - kTouchSuffix.size())] = text;
    }
    return touch_texts;
}

// English first, then sorted by name.
std::vector<std::filesystem::path> language_files(const std::filesystem::path& folder) {
    std::vector<std::filesystem::path> files = json_files(folder);
    std::erase_if(files, [](const std::filesystem::path& file) { return file.stem() == kEnglish; });
    files.insert(files.begin(), folder / (std::string(kEnglish) + ".json"));
    return files;
}

} // namespace

std::variant<Languages, std::string> Languages::load(const std::filesystem::path& assets) {
    std::vector<Language> all;
    for (const auto& path : language_files(assets / "i18n")) {
        const bool is_english = all.empty();
        auto result = read_texts(path);
        if (auto* error = std::get_if<std::string>(&result)) {
            if (is_english) return std::move(*error);
            continue;
        }
        auto& texts = std::get<Texts>(result);
        const Texts& english = is_english ? texts : all.front().catalog.all();
        if (!is_english) texts.insert(english.begin(), english.end()); // adds only the missing keys
        Texts touch_texts = touch_texts_of(texts, english);
        all.push_back(
            {path.stem().string(), render::Catalog(std::move(texts)), render::Catalog(std::move(touch_texts))});
    }
    return Languages(std::move(all));
}

const Language* Languages::find(std::string_view code) const {
    const auto found = std::ranges::find(all_, code, &Language::code);
    return found == all_.end() ? nullptr : &*found;
}

const Language& Languages::get(std::string_view code) const {
    const Language* found = find(code);
    return found == nullptr ? all_.front() : *found;
}

const Language& Languages::get(std::string_view code, const sim::NodeNames& names) const {
    const Language& language = get(code);
    if (names.are_letters()) return language;
    const auto found = std::ranges::find_if(
        named_, [&](const Language& named) { return named.code == language.code && named.catalog.names() == names; });
    return found != named_.end() ? *found : named_.emplace_front(language.with_names(names));
}

const Language& Languages::next_after(std::string_view code) const {
    const auto index = static_cast<std::size_t>(&get(code) - all_.data());
    return all_[(index + 1) % all_.size()];
}

std::string Languages::abbreviations() const {
    return raft::join(all_, " / ", &Language::abbreviation);
}

std::string Languages::codes() const {
    return raft::join(all_, " or ", &Language::code);
}

const Language& Languages::of_locale(std::string_view locale) const {
    return get(locale.substr(0, locale.find_first_of("_.@-")));
}

// --- Punctuation ---

namespace {

// Each pair is an ordinary punctuation mark and its Chinese form. Two em dashes become one character.
constexpr std::array<std::pair<std::string_view, std::string_view>, 2> kReplacements{{{"…", "⋯"}, {"——", "⸺"}}};

} // namespace

std::string with_chinese_punctuation(std::string_view text, std::string_view language) {
    std::string result(text);
    if (!language.starts_with("zh")) return result;
    for (const auto& [ordinary, chinese] : kReplacements) {
        std::size_t position = 0;
        while ((position = result.find(ordinary, position)) != std::string::npos) {
            result.replace(position, ordinary.size(), chinese);
            position += chinese.size();
        }
    }
    return result;
}

void append_sentence(std::string& text, std::string_view sentence, const render::Catalog& catalog) {
    if (sentence.empty()) return;
    if (!text.empty()) text += catalog.get("language.sentence_separator");
    text += sentence;
}

std::string localized_text(const lesson::Texts& texts, std::string_view language) {
    if (texts.has(language)) return with_chinese_punctuation(texts.in(language), language);
    if (texts.empty()) return {};
    const std::string_view fallback_language = texts.all().front().first;
    return with_chinese_punctuation(texts.in(fallback_language), fallback_language);
}

// --- Glossary ---

namespace {

constexpr std::string_view kTermPrefix = "term.";

std::vector<std::string> forms_of(std::string_view text) {
    std::vector<std::string> forms;
    while (!text.empty()) {
        const std::size_t comma = text.find(", ");
        forms.emplace_back(text.substr(0, comma));
        text.remove_prefix(comma == std::string_view::npos ? text.size() : comma + 2);
    }
    return forms;
}

char lower_case_letter(char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
}

bool is_letter(char c) {
    return lower_case_letter(c) >= 'a' && lower_case_letter(c) <= 'z';
}

// Returns whether the text has `form` as a whole word at byte `at`. It ignores the case of the first letter only: a
// word may begin a sentence, but names such as matchIndex are fixed.
bool matches_at(std::string_view text, std::size_t at, std::string_view form) {
    if (at + form.size() > text.size()) return false;
    if (lower_case_letter(text[at]) != lower_case_letter(form[0]) ||
        text.substr(at + 1, form.size() - 1) != form.substr(1))
        return false;
    const std::size_t end = at + form.size();
    const bool starts_word = at == 0 || !is_letter(text[at]) || !is_letter(text[at - 1]);
    const bool ends_word = end == text.size() || !is_letter(text[end - 1]) || !is_letter(text[end]);
    return starts_word && ends_word;
}

// Returns the name of the lesson that shows the meaning of a term best, if there is one.
std::string_view lesson_about_term(std::string_view id) {
    using TermAndLesson = std::pair<std::string_view, std::string_view>;
    static constexpr auto kLessons = std::to_array<TermAndLesson>({{"commit", "old-term-commit"},
                                                                   {"conflict", "log-repair"},
                                                                   {"election", "walkthrough"},
                                                                   {"election_timeout", "why-random-timeouts"},
                                                                   {"heartbeat", "timing"},
                                                                   {"joint_consensus", "joint-consensus"},
                                                                   {"learner", "replacing-servers"},
                                                                   {"lease", "three-ways-to-read"},
                                                                   {"linearizable", "reading-is-not-harmless"},
                                                                   {"majority", "no-majority-no-progress"},
                                                                   {"next_index", "log-repair"},
                                                                   {"partition", "one-way-and-lossy-links"},
                                                                   {"pre_vote", "pre-vote"},
                                                                   {"prev_log", "log-matching"},
                                                                   {"quorum", "what-raft-tolerates"},
                                                                   {"rpc", "walkthrough"},
                                                                   {"snapshot", "log-compaction"},
                                                                   {"split_vote", "why-random-timeouts"},
                                                                   {"state_machine", "state-machines"},
                                                                   {"term", "terms-are-a-clock"},
                                                                   {"up_to_date", "vote-refused"},
                                                                   {"voted_for", "what-must-be-on-disk"}});
    const auto* found = std::ranges::find(kLessons, id, &TermAndLesson::first);
    return found == kLessons.end() ? std::string_view() : found->second;
}

} // namespace

Glossary::Glossary(const render::Catalog& catalog) {
    for (const auto& [key, text] : catalog.all()) {
        const bool is_name = key.starts_with(kTermPrefix) && !key.ends_with(".means");
        if (!is_name || text.empty()) continue;
        const std::string id = key.substr(kTermPrefix.size());
        terms_.push_back({id, forms_of(text), lesson_about_term(id)});
    }
    std::ranges::sort(terms_, {}, [](const Term& term) { return term.forms.front(); });
}

std::optional<Glossary::Match> Glossary::term_at(std::string_view text, std::size_t byte) const {
    Match found;
    for (const Term& term : terms_) {
        for (const std::string& form : term.forms) {
            // Try every position from which this form would cover the byte.
            const std::size_t earliest = byte + 1 > form.size() ? byte + 1 - form.size() : 0;
            for (std::size_t at = earliest; at <= byte && form.size() > found.size; ++at) {
                if (matches_at(text, at, form)) found = {&term, at, form.size()};
            }
        }
    }
    return found.term == nullptr ? std::nullopt : std::optional(found);
}

} // namespace app
