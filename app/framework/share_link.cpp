#include "app/framework/share_link.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <utility>

#include "app/system/base64_zlib.h"
#include "raft/core/join.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

constexpr std::size_t kMaxRunBytes = std::size_t{16} << 20U; // bytes of the unpacked run

// The keys that belong to no feature.
constexpr std::array<std::string_view, 4> kContentKeys{"run", "lesson", "scenario", "breaks"};
constexpr std::array<std::string_view, 4> kPageKeys{"place", "topic", "find", "line"};
constexpr std::string_view kLogTableName = "logs"; // a value of "tab"
constexpr std::array<std::string_view, 8> kOptionKeys{"beat", "at", "actions", "lang", "theme", "tab", "why", "panels"};

bool is_key_among(std::span<const std::string_view> keys, std::string_view name) {
    return std::ranges::find(keys, name) != keys.end();
}

const LinkKey* find_link_key(Features features, std::string_view name) {
    for (const Feature& feature : features) {
        const auto key = std::ranges::find(feature.link_keys, name, &LinkKey::name);
        if (key != feature.link_keys.end()) return &*key;
    }
    return nullptr;
}

bool is_read_by_screen(Features features, std::string_view name) {
    return std::ranges::any_of(features, [&](const Feature& feature) {
        return feature.is_screen_parameter != nullptr && feature.is_screen_parameter(name);
    });
}

bool is_word_char(char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_';
}

// Email and chat programs write "&" as "%26".
std::string percent_decode(std::string_view text) {
    std::string plain;
    for (std::size_t i = 0; i < text.size(); ++i) {
        unsigned code = 0;
        const char* const digits = text.data() + i + 1;
        const bool escaped =
            text[i] == '%' && i + 2 < text.size() && std::from_chars(digits, digits + 2, code, 16).ptr == digits + 2;
        plain += escaped ? static_cast<char>(code) : text[i];
        if (escaped) i += 2;
    }
    return plain;
}

// Returns the part after the '#', or the whole text if it has none. Trailing punctuation is not part of the link.
std::string parameters_of(std::string_view text) {
    const std::size_t hash = text.rfind('#');
    std::string parameters = percent_decode(hash == std::string_view::npos ? text : text.substr(hash + 1));
    while (!parameters.empty() && !is_word_char(parameters.back()))
        parameters.pop_back();
    return parameters;
}

std::string to_lower(std::string_view text) {
    std::string result(text);
    std::ranges::transform(result, result.begin(), [](unsigned char c) { return std::tolower(c); });
    return result;
}

// Accepts only a bare name, never a path, so that a link cannot open other files.
bool is_plain_name(std::string_view name) {
    return !name.empty() && std::ranges::all_of(name, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
    });
}

template <class Number>
std::optional<Number> parse_integer(std::string_view text) {
    Number number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

// Parses "committed.C.3", "voted.B.A" or "answered.1": the name of the question, then its nodes and its number.
std::optional<why::Claim> parse_question(std::string_view text) {
    const auto next = [&text] {
        const std::string_view part = text.substr(0, text.find('.'));
        text.remove_prefix(std::min(text.size(), part.size() + 1));
        return part;
    };
    const auto* const name = std::ranges::find(why::kClaimNames, next());
    if (name == why::kClaimNames.end()) return std::nullopt;
    why::ClaimParts parts;
    bool has_node = false;
    while (!text.empty()) {
        const std::string_view part = next();
        if (part.size() == 1 && raft::name_of(0) <= part[0] && part[0] < raft::name_of(raft::kMaxNodes)) {
            raft::NodeId& node = has_node ? parts.candidate : parts.node;
            node = static_cast<raft::NodeId>(part[0] - raft::name_of(0));
            has_node = true;
        } else if (const auto number = parse_integer<std::uint32_t>(part)) {
            // A question has at most one number. It goes into all three fields, and make_claim() picks the right one.
            parts.index = parts.client = *number;
            parts.message = *number;
        } else {
            return std::nullopt;
        }
    }
    return why::make_claim(static_cast<std::size_t>(name - why::kClaimNames.begin()), parts);
}

std::string question_parameter(const why::Claim& claim) {
    std::string text(why::name_of(claim));
    std::visit(
        [&text](const auto& alternative) {
            if constexpr (requires { alternative.node; }) text += std::string(".") + raft::name_of(alternative.node);
            if constexpr (requires { alternative.candidate; })
                text += std::string(".") + raft::name_of(alternative.candidate);
            if constexpr (requires { alternative.index; }) text += "." + std::to_string(alternative.index);
            if constexpr (requires { alternative.client; }) text += "." + std::to_string(alternative.client);
            if constexpr (requires { alternative.message; }) text += "." + std::to_string(alternative.message);
        },
        claim);
    return text;
}

file::Problem problem_with(std::string_view name, std::string_view expected) {
    return {"link: " + std::string(name), "is not understood, expected " + std::string(expected)};
}

// Reads a parameter that says what the link opens. An error here is fatal, since there would be nothing to show.
std::optional<file::Problem> read_content(ShareLink& link, std::string_view name, std::string_view value,
                                          Features features) {
    if (name == "run") {
        auto run = unpack(value, kMaxRunBytes);
        if (!run) return problem_with(name, "a run as “Share” packs it; the link may have been cut off");
        link.run = std::move(*run);
        return std::nullopt;
    }
    const std::string id = to_lower(value);
    if (!is_plain_name(id)) return problem_with(name, "the name of one that comes with the program");
    if (name == "lesson") {
        link.lesson = id;
    } else if (name == "scenario") {
        link.scenario = id;
    } else if (name == "breaks") {
        link.counterexample = id;
    } else {
        link.task = {*find_link_key(features, name), id};
    }
    return std::nullopt;
}

// Reads a display option. Returns false if the value is not understood.
bool read_option(ShareLink& link, std::string_view name, std::string_view value) {
    if (name == "beat") {
        link.step = parse_integer<std::uint64_t>(value);
        link.step_id = link.step ? "" : to_lower(value);
        return link.step || is_plain_name(link.step_id);
    }
    if (name == "at") {
        const auto at = file::parse_milliseconds(value);
        if (const auto* time = std::get_if<sim::Time>(&at)) link.position = *time;
        return std::holds_alternative<sim::Time>(at);
    }
    if (name == "lang") {
        link.language = to_lower(value.substr(0, value.find_first_of("-_"))); // "zh-CN"
        return is_plain_name(link.language);
    }
    if (name == "theme") {
        const std::string theme = to_lower(value);
        if (theme == "light" || theme == "dark") link.dark = theme == "dark";
        return link.dark.has_value();
    }
    if (name == "tab") {
        const auto* const tab = std::ranges::find(kTabNames, to_lower(value));
        if (tab != kTabNames.end()) link.tab = static_cast<Tab>(tab - kTabNames.begin());
        if (to_lower(value) == kLogTableName) link.shows_log_table = true;
        return link.tab || link.shows_log_table;
    }
    if (name == "why") {
        link.question = parse_question(value);
        return link.question.has_value();
    }
    if (name == "panels") {
        link.no_panels = to_lower(value) == "none";
        return link.no_panels;
    }
    return true; // unknown parameters are ignored: a newer version may write them
}

} // namespace

bool is_link(std::string_view text, Features features) {
    if (text.find('#') == std::string_view::npos) return false;
    constexpr std::size_t kMaxNameLength = 40; // enough for the name of the first parameter
    const std::string parameters = parameters_of(text.substr(0, text.rfind('#') + kMaxNameLength));
    const std::size_t equals = parameters.find('=');
    if (equals == std::string::npos) return false;
    const std::string name = parameters.substr(0, equals);
    return is_key_among(kContentKeys, name) || is_key_among(kPageKeys, name) || is_key_among(kOptionKeys, name) ||
           find_link_key(features, name) != nullptr;
}

std::variant<ShareLink, file::Problem> read_link(std::string_view text, Features features) {
    ShareLink link;
    bool has_content = false;
    std::optional<std::uint32_t> action_count; // it may come before "at"
    std::vector<std::string_view> screen_parameters;
    const std::string parameters = parameters_of(text);
    for (std::string_view parameter : file::split_at(parameters, '&')) {
        if (parameter.starts_with("amp;")) parameter.remove_prefix(4); // "&amp;" copied from HTML source
        const std::size_t equals = parameter.find('=');
        if (equals == std::string_view::npos) continue;
        const std::string name = to_lower(parameter.substr(0, equals));
        const std::string_view value = parameter.substr(equals + 1);
        const LinkKey* feature_key = find_link_key(features, name);
        const bool is_task = feature_key != nullptr && feature_key->task_file != nullptr;
        if (is_key_among(kContentKeys, name) || is_task) {
            if (auto problem = read_content(link, name, value, features)) return *problem;
            has_content = true;
        } else if (is_key_among(kPageKeys, name) || feature_key != nullptr) {
            link.page = to_lower(parameter);
        } else if (is_read_by_screen(features, name)) {
            screen_parameters.push_back(parameter);
        } else if (name == "actions") {
            action_count = parse_integer<std::uint32_t>(value);
            if (!action_count) link.ignored.emplace_back(parameter);
        } else if (!read_option(link, name, value)) {
            link.ignored.emplace_back(parameter);
        }
    }
    if (link.position && action_count) link.position->actions = *action_count;
    link.screen_parameters = raft::join(screen_parameters, "&");
    if (has_content) link.page.clear();
    return link;
}

ShareLink link_to_lesson_step(const lesson::CompiledLesson& lesson, std::size_t step) {
    ShareLink link;
    if (lesson.step(step).has_same_number) {
        link.step_id = lesson.step(step).id;
    } else {
        link.step = lesson.number_of(step);
    }
    return link;
}

std::string link_parameters(const ShareLink& link) {
    std::vector<std::string> parameters;
    if (!link.page.empty()) parameters.push_back(link.page);
    if (!link.screen_parameters.empty()) parameters.push_back(link.screen_parameters);
    const auto add = [&](std::string_view name, std::string_view value) {
        if (!value.empty()) parameters.push_back(std::string(name).append("=").append(value));
    };
    add("lesson", link.lesson);
    add("scenario", link.scenario);
    add("breaks", link.counterexample);
    if (link.task) add(link.task->key.name, link.task->id);
    add("beat", link.step ? std::to_string(*link.step) : link.step_id);
    if (link.position) {
        add("at", file::write_milliseconds(link.position->at));
        if (link.position->actions != sim::kAllActions) add("actions", std::to_string(link.position->actions));
    }
    add("lang", link.language);
    if (link.dark) add("theme", *link.dark ? "dark" : "light");
    if (link.tab) add("tab", kTabNames[static_cast<std::size_t>(*link.tab)]);
    if (link.shows_log_table) add("tab", kLogTableName);
    if (link.question) add("why", question_parameter(*link.question));
    if (link.no_panels) add("panels", "none");
    return raft::join(parameters, "&");
}

void apply_link(const ShareLink& link, Settings& settings) {
    if (!link.language.empty()) settings.language = link.language;
    settings.dark = link.dark.value_or(settings.dark);
    settings.tab = link.tab.value_or(settings.tab);
    settings.panels_hidden |= link.no_panels;
}

std::optional<Notice> notice_about(const ShareLink& link) {
    if (link.ignored.empty()) return std::nullopt;
    return error_notice("error.link_part", raft::join(link.ignored, ", "));
}

} // namespace app
