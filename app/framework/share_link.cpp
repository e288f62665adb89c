#include "app/framework/share_link.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <utility>

#include "app/framework/lesson_library.h"
#include "app/lab/lab_view.h"
#include "app/play/lesson/counterexample.h"
#include "app/practice/assignment_files.h"
#include "app/system/base64_zlib.h"
#include "raft/file/text/numbers.h"

namespace app {
namespace {

constexpr std::size_t kMaxRunBytes = std::size_t{16} << 20U; // bytes of the unpacked run

constexpr std::array<std::string_view, 12> kParameters{
    "run=", "lesson=", "scenario=", "breaks=", "challenge=", "beat=",
    "at=",  "lang=",   "theme=",    "tab=",    "why=",       "panels="};

constexpr std::array<std::string_view, 6> kPageParameters{"lab=", "place=", "topic=", "question=", "trace=", "exam="};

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
    for (bool first = true; !text.empty();) {
        const std::string_view part = next();
        if (part.size() == 1 && raft::name_of(0) <= part[0] && part[0] < raft::name_of(raft::kMaxNodes)) {
            (std::exchange(first, false) ? parts.node : parts.candidate) =
                static_cast<raft::NodeId>(part[0] - raft::name_of(0));
        } else if (const auto number = parse_integer<std::uint32_t>(part)) {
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
std::optional<file::Problem> read_content(ShareLink& link, std::string_view name, std::string_view value) {
    if (name == "run") {
        auto run = unpack(value, kMaxRunBytes);
        if (!run) return problem_with(name, "a run as “Share” packs it; the link may have been cut off");
        link.run = std::move(*run);
    } else {
        const std::string file = to_lower(value);
        if (!is_plain_name(file)) return problem_with(name, "the name of one that comes with the program");
        (name == "lesson"      ? link.lesson
         : name == "scenario"  ? link.scenario
         : name == "challenge" ? link.challenge
                               : link.counterexample) = file;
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
        if (const auto* time = std::get_if<sim::Time>(&at)) link.at = *time;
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
        return link.tab.has_value();
    }
    if (name == "why") return (link.question = parse_question(value)).has_value();
    if (name == "panels") return link.no_panels = to_lower(value) == "none";
    return true; // unknown parameters are ignored: a newer version may write them
}

} // namespace

bool is_link(std::string_view text) {
    if (text.find('#') == std::string_view::npos) return false;
    constexpr std::size_t kMaxNameLength = 40; // enough for the name of the first parameter
    const std::string parameters = parameters_of(text.substr(0, text.rfind('#') + kMaxNameLength));
    const auto is_first = [&](std::string_view parameter) { return parameters.starts_with(parameter); };
    return std::ranges::any_of(kParameters, is_first) || std::ranges::any_of(kPageParameters, is_first);
}

std::variant<ShareLink, file::Problem> read_link(std::string_view text) {
    ShareLink link;
    const std::string all = parameters_of(text);
    std::string_view parameters = all;
    while (!parameters.empty()) {
        std::string_view parameter = parameters.substr(0, parameters.find('&'));
        parameters.remove_prefix(std::min(parameters.size(), parameter.size() + 1));
        if (parameter.starts_with("amp;")) parameter.remove_prefix(4); // "&amp;" copied from HTML source
        const std::size_t equals = parameter.find('=');
        if (equals == std::string_view::npos) continue;
        const std::string name = to_lower(parameter.substr(0, equals));
        const std::string_view value = parameter.substr(equals + 1);
        if (name == "run" || name == "lesson" || name == "scenario" || name == "breaks" || name == "challenge") {
            if (auto problem = read_content(link, name, value)) return *problem;
        } else if (std::ranges::count(kPageParameters, name + '=') > 0) {
            link.page = to_lower(parameter);
        } else if (is_view_parameter(name)) {
            link.lab_parameters.append(link.lab_parameters.empty() ? "" : "&").append(parameter);
        } else if (!read_option(link, name, value)) {
            link.ignored.emplace_back(parameter);
        }
    }
    if (!(link.run + link.lesson + link.scenario + link.counterexample + link.challenge).empty()) link.page.clear();
    return link;
}

std::string file_of(const ShareLink& link, const std::filesystem::path& assets) {
    if (!link.run.empty() || !link.page.empty()) return {};
    if (!link.challenge.empty()) return challenges_path(assets).string();
    if (!link.counterexample.empty()) return counterexample_path(assets, link.counterexample).string();
    if (!link.scenario.empty()) return (assets / "scenarios" / (link.scenario + ".json")).string();
    const std::string lesson = link.lesson.empty() ? std::string(kFirstLesson) : link.lesson;
    return (assets / "lessons" / (lesson + ".json")).string();
}

std::string link_parameters(const ShareLink& link) {
    std::string parameters = link.page;
    if (!link.lab_parameters.empty()) parameters += (parameters.empty() ? "" : "&") + link.lab_parameters;
    const auto add = [&](std::string_view name, std::string_view value) {
        if (!value.empty())
            parameters += (parameters.empty() ? "" : "&") + std::string(name) + "=" + std::string(value);
    };
    add("lesson", link.lesson);
    add("scenario", link.scenario);
    add("breaks", link.counterexample);
    add("challenge", link.challenge);
    if (link.step) add("beat", std::to_string(*link.step));
    if (link.at) add("at", file::write_milliseconds(*link.at));
    add("lang", link.language);
    if (link.dark) add("theme", *link.dark ? "dark" : "light");
    if (link.tab) add("tab", kTabNames[static_cast<std::size_t>(*link.tab)]);
    if (link.question) add("why", question_parameter(*link.question));
    if (link.no_panels) add("panels", "none");
    return parameters;
}

namespace {

// Returns the problem, if any, that prevented opening the link's run, lesson or scenario.
std::optional<file::Problem> problem_of(const OpenedShareLink& result) {
    const auto* problem = std::get_if<file::Problem>(&result.opened);
    if (problem == nullptr) return std::nullopt;
    const ShareLink& link = result.link;
    if (problem->location != "reading") {
        return file::Problem{(result.path.empty() ? "link: run" : result.path) + ": " + problem->location,
                             problem->message};
    }
    if (!link.counterexample.empty())
        return file::Problem{"link: breaks", "there is no \"" + link.counterexample + "\""};
    const bool is_lesson = link.scenario.empty();
    return file::Problem{is_lesson ? "link: lesson" : "link: scenario",
                         "there is no \"" + (is_lesson ? link.lesson : link.scenario) + "\""};
}

// Resolves a step id to its number, and clamps a step number to the lesson's range.
void resolve_step(ShareLink& link, const OpenedFile& opened) {
    if (!link.step && link.step_id.empty()) return;
    const std::string parameter =
        (link.challenge.empty() ? "beat=" : "challenge=") + (link.step ? std::to_string(*link.step) : link.step_id);
    const auto step = std::exchange(link.step, std::nullopt);
    const std::string id = std::exchange(link.step_id, {});
    const auto* lesson = std::get_if<lesson::CompiledLesson>(&opened);
    const std::size_t steps = lesson == nullptr ? 0 : lesson->steps.size();
    if (steps > 0 && step) link.step = std::clamp<std::uint64_t>(*step, 1, steps);
    if (const auto found = lesson != nullptr && !step ? lesson->find_step(id) : std::nullopt) link.step = *found + 1;
    if (!link.step || (step && link.step != step)) link.ignored.push_back(parameter);
}

} // namespace

std::variant<OpenedShareLink, file::Problem> open_link(std::string_view text, const std::filesystem::path& assets,
                                                       const Languages& languages) {
    auto parsed = read_link(text);
    if (auto* problem = std::get_if<file::Problem>(&parsed)) return std::move(*problem);
    OpenedShareLink result{.link = std::get<ShareLink>(std::move(parsed)), .path = {}, .opened = {}};
    result.path = file_of(result.link, assets);
    if (result.link.page.empty())
        result.opened = result.path.empty() ? open_text(result.link.run) : open_file(result.path);
    if (auto problem = problem_of(result)) return std::move(*problem);
    ShareLink& link = result.link;
    if (link.run.empty() && !link.counterexample.empty()) tell_as_lesson(result.opened, languages);
    if (!link.challenge.empty() && link.challenge != kAllChallenges) link.step_id = link.challenge;
    resolve_step(link, result.opened);
    // The challenge is opened by itself, so that Back does not lead to their list.
    if (const auto* all = std::get_if<lesson::CompiledLesson>(&result.opened);
        all != nullptr && link.run.empty() && !link.challenge.empty() && link.step)
        link.page = "challenge=" + all->step(static_cast<std::size_t>(*std::exchange(link.step, std::nullopt) - 1)).id;
    if (!link.language.empty() && languages.find(link.language) == nullptr)
        link.ignored.push_back("lang=" + std::exchange(link.language, {}));
    return result;
}

void apply_link(const ShareLink& link, Settings& settings) {
    if (!link.language.empty()) settings.language = link.language;
    settings.dark = link.dark.value_or(settings.dark);
    settings.tab = link.tab.value_or(settings.tab);
    settings.panels_hidden |= link.no_panels;
}

std::optional<Notice> notice_about(const ShareLink& link) {
    if (link.ignored.empty()) return std::nullopt;
    std::string parts;
    for (const std::string& part : link.ignored)
        parts += (parts.empty() ? "" : ", ") + part;
    return Notice{.is_error = true, .key = "error.link_part", .values = {{"what", parts}}};
}

} // namespace app
