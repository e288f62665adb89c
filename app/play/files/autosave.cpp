#include "app/play/files/autosave.h"

#include <algorithm>
#include <array>
#include <ctime>

#include <nlohmann/json.hpp>

#include "app/system/file_system.h"
#include "app/system/os/atomic_file.h"
#include "raft/file/scenario/input_json.h"
#include "raft/file/text/json_value.h"
#include "raft/file/text/numbers.h"

namespace app {
namespace {

constexpr std::string_view kClosing = "\n  ]\n}\n";
constexpr std::string_view kClosingOfBranch = "\n] } ]\n}\n";

// One of these two texts precedes each input. Both are at least as long as the closing brackets that they overwrite,
// and begin with a line break, so that an interrupted write never leaves old brackets on the line of an input.
constexpr std::string_view kInputSeparator = "\n        , ";
constexpr std::string_view kFirstInputIndent = "\n          ";
static_assert(kInputSeparator.size() >= kClosing.size() && kInputSeparator.front() == kClosing.front());
static_assert(kInputSeparator.size() >= kClosingOfBranch.size() && kInputSeparator.front() == kClosingOfBranch.front());

void append_inputs(std::string& text, const std::vector<sim::TimedInput>& inputs, int nodes) {
    for (const sim::TimedInput& input : inputs) {
        text += text.back() == '[' ? kFirstInputIndent : kInputSeparator;
        text += file::write_input(input, nodes);
    }
}

// The maximum number of lines that an interrupted write can damage: the new input and the closing brackets.
constexpr int kMaxBrokenLines = 4;

// Returns whether the bracket at this position opens a list of inputs.
bool opens_inputs(std::string_view text, std::size_t bracket) {
    constexpr std::string_view kBefore = "\"inputs\":";
    const std::string_view before = text.substr(0, text.find_last_not_of(' ', bracket - 1) + 1);
    return bracket > 0 && text[bracket] == '[' && before.ends_with(kBefore);
}

// Returns the brackets that are missing at the end of the text. Returns nullopt if the text ends inside a string or an
// input, because half an input could be read as a different one.
std::optional<std::string> missing_brackets(std::string_view text) {
    std::vector<std::size_t> open;
    bool in_string = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (in_string) {
            if (c == '\\') ++i; // skips the escaped character
            in_string = c != '"';
        } else if (c == '"') {
            in_string = true;
        } else if (c == '[' || c == '{') {
            open.push_back(i);
        } else if (c == ']' || c == '}') {
            if (open.empty() || text[open.back()] != (c == ']' ? '[' : '{')) return std::nullopt;
            open.pop_back();
        }
    }
    if (in_string || open.empty() || !opens_inputs(text, open.back())) return std::nullopt;
    std::string closing;
    for (auto bracket = open.rbegin(); bracket != open.rend(); ++bracket)
        closing += text[*bracket] == '[' ? ']' : '}';
    return closing;
}

std::optional<file::Scenario> read_complete(std::string_view text) {
    auto parsed = file::read_scenario(text);
    if (auto* scenario = std::get_if<file::Scenario>(&parsed)) return std::move(*scenario);
    return std::nullopt;
}

// Returns "last.json" for age 0, "last.1.json" for the run before it, and so on.
std::filesystem::path autosave_path(const std::filesystem::path& autosave, int age) {
    if (age == 0) return autosave;
    std::filesystem::path path = autosave;
    return path.replace_extension("." + std::to_string(age) + autosave.extension().string());
}

std::string local_time(std::time_t when) {
    const std::tm* const parts = std::localtime(&when);
    std::array<char, 32> text{};
    if (parts == nullptr) return {};
    return {text.data(), std::strftime(text.data(), text.size(), "%Y-%m-%d %H:%M", parts)};
}

} // namespace

std::string until_text(sim::Time until) {
    const std::size_t width = file::write_milliseconds(sim::kLatest - 1).size();
    std::string text = file::write_milliseconds(until);
    text.resize(std::max(width, text.size()), ' ');
    return text;
}

namespace {

// Returns the text that overwrites the closing brackets: the input and new brackets.
std::string appended_text(const sim::TimedInput& input, int nodes, std::string_view closing) {
    return std::string(kInputSeparator).append(file::write_input(input, nodes)).append(closing);
}

} // namespace

AutosaveText autosave_text(const file::Scenario& scenario) {
    const int nodes = scenario.config.options.nodes;
    // If the last branch is the current one, new inputs are appended to its list; otherwise to the run's list.
    const bool in_branch = scenario.current_branch > 0 && scenario.current_branch == scenario.branches.size();
    file::Scenario rest = scenario;
    std::vector<sim::TimedInput> tail_inputs;
    std::vector<sim::TimedInput>& last_list = in_branch ? rest.branches.back().inputs : rest.inputs;
    tail_inputs.swap(last_list); // these are written last, so they leave `rest`
    rest.until.reset();
    const auto members = nlohmann::ordered_json::parse(file::write_scenario(rest));

    AutosaveText result;
    std::string& text = result.text;
    const auto append_key = [&text](std::string_view name) {
        text.append(text.empty() ? "{\n  \"" : ",\n  \"").append(name).append("\": ");
    };
    append_key("raftarium");
    text += members.at("raftarium").dump();
    if (scenario.until) {
        append_key("until");
        result.until_offset = text.size();
        text += until_text(*scenario.until);
    }
    const std::string_view last_key = in_branch ? "branches" : "inputs";
    for (const auto& [name, value] : members.items()) {
        if (name == "raftarium" || name == last_key) continue;
        append_key(name);
        text += value.dump();
    }
    append_key(last_key);
    result.closing = in_branch ? kClosingOfBranch : kClosing;
    if (in_branch) {
        // The whole list without the closing brackets of the last branch and of its inputs.
        std::string branches = members.at("branches").dump();
        branches.resize(branches.rfind('[') + 1);
        text += branches;
    } else {
        text += "[";
    }
    append_inputs(text, tail_inputs, nodes);
    // If the list is empty, the first input would have no comma before it, so it could not be appended like the others.
    const bool current_list_is_last = in_branch || scenario.current_branch == 0;
    result.appendable = !tail_inputs.empty() && scenario.until && current_list_is_last;
    text += result.closing;
    return result;
}

bool differs_from_default_run(const file::Scenario& scenario) {
    return scenario.config != sim::Config() || !file::current_inputs(scenario).empty() || !scenario.bookmarks.empty();
}

std::optional<file::Scenario> read_autosave(std::string_view text) {
    if (auto scenario = read_complete(text)) return scenario;
    // Valid JSON cannot come from an interrupted write, so the file is something else.
    if (std::holds_alternative<file::JsonValue>(file::parse_json(text))) return std::nullopt;
    // Remove lines from the end until closing the brackets gives a valid run.
    constexpr std::string_view kTrailingFiller(", \n\0", 4);
    for (int line = 0; line < kMaxBrokenLines; ++line) {
        text = text.substr(0, text.find_last_not_of(kTrailingFiller) + 1);
        if (const auto closing = missing_brackets(text)) {
            auto scenario = read_complete(std::string(text) + *closing);
            // Inputs are only appended to a file that already has at least one.
            if (scenario && !file::current_inputs(*scenario).empty()) return scenario;
        }
        const std::size_t end = text.rfind('\n');
        if (end == std::string_view::npos) return std::nullopt;
        text = text.substr(0, end);
    }
    return std::nullopt;
}

bool is_same_run(const file::Scenario& a, const file::Scenario& b) {
    return a.name == b.name && a.config == b.config && a.inputs == b.inputs && a.branches == b.branches &&
           a.bookmarks == b.bookmarks;
}

std::optional<file::Scenario> AutosaveFile::load_last() const {
    if (file_.empty()) return std::nullopt;
    const auto text = read_whole_file(file_.string());
    if (!std::holds_alternative<std::string>(text)) return std::nullopt;
    return read_autosave(std::get<std::string>(text));
}

std::optional<FileProblem> AutosaveFile::save(const file::Scenario& scenario) {
    if (file_.empty()) return std::nullopt;
    open_file_.close();
    if (const std::error_code error = create_user_folder(file_.parent_path())) return FileProblem{error.message()};
    auto opened = os::AtomicFile::open(file_.string());
    if (const auto* message = std::get_if<std::string>(&opened)) return FileProblem{*message};
    auto& output = std::get<os::AtomicFile>(opened);
    const AutosaveText text = autosave_text(scenario);
    output.write(text.text);
    bytes_written_ += text.text.size();
    os::File still_open;
    if (const auto message = output.commit(&still_open)) return FileProblem{*message};
    input_count_ = file::current_inputs(scenario).size();
    if (!text.appendable) return std::nullopt;
    open_file_ = std::move(still_open);
    size_ = text.text.size();
    until_offset_ = text.until_offset;
    nodes_ = scenario.config.options.nodes;
    closing_ = text.closing;
    return std::nullopt;
}

bool AutosaveFile::append(const sim::TimedInput& input, sim::Time until) {
    if (!open_file_.is_open() || !is_same_file()) return false;
    const std::size_t offset = size_ - closing_.size();
    const std::string text = appended_text(input, nodes_, closing_);
    // Write the end time first: if the program is killed between the two writes, the run only seems to last a little
    // longer than its last input.
    const bool ok = write_at(until_offset_, until_text(until)) && write_at(offset, text) && open_file_.sync();
    if (ok) {
        size_ = offset + text.size();
        ++input_count_;
        return true;
    }
    // If the disk is full, part of the input may have been written. Restore the closing brackets, which need no new
    // space.
    write_at(offset, closing_);
    open_file_.truncate(size_);
    open_file_.close();
    return false;
}

// Returns false if another window, which saves under the same name, has replaced the file since save().
bool AutosaveFile::is_same_file() const {
    const std::optional<os::FileStatus> ours = open_file_.status();
    const std::optional<os::FileStatus> current = os::status_of(file_.string());
    return ours && current && ours->is_same_file(*current) && ours->size == size_;
}

bool AutosaveFile::write_at(std::size_t offset, std::string_view bytes) {
    bytes_written_ += bytes.size();
    return open_file_.seek(offset) && open_file_.write(bytes);
}

std::vector<EarlierRun> earlier_runs(const std::filesystem::path& autosave, bool include_autosave) {
    if (autosave.empty()) return {};
    std::vector<EarlierRun> runs;
    for (int age = include_autosave ? 0 : 1; age <= kMaxEarlierRuns; ++age) {
        const std::string path = autosave_path(autosave, age).string();
        if (const auto status = os::status_of(path))
            runs.push_back({path, local_time(static_cast<std::time_t>(status->seconds))});
    }
    return runs;
}

namespace {

// Returns whether the user has done nothing in this run after setting it up, which is one action.
bool is_only_set_up(const file::Scenario& scenario) {
    const auto begins_action = [](const sim::TimedInput& timed) { return !timed.same_action; };
    const bool has_later_input = !scenario.inputs.empty() && scenario.inputs.back().at > 0;
    return scenario.branches.empty() && scenario.bookmarks.empty() && !has_later_input &&
           std::ranges::count_if(scenario.inputs, begins_action) <= 1;
}

// Deletes the oldest earlier run that is only set up, if the list is full.
void make_space_among_set_ups(const std::filesystem::path& autosave) {
    constexpr std::uintmax_t kMaxBytesToRead = 1'000'000;
    const std::vector<EarlierRun> runs = earlier_runs(autosave, /*include_autosave=*/false);
    if (runs.size() < kMaxEarlierRuns) return;
    for (auto run = runs.rbegin(); run != runs.rend(); ++run) {
        std::error_code error;
        if (std::filesystem::file_size(run->path, error) > kMaxBytesToRead) continue;
        const std::optional<file::Scenario> scenario = AutosaveFile(run->path).load_last();
        if (scenario && is_only_set_up(*scenario) && std::filesystem::remove(run->path, error)) return;
    }
}

// Makes the autosave file the newest earlier run. If there are too many, the oldest is deleted. If a file cannot be
// moved, the autosave file stays where it is.
std::error_code set_aside(const std::filesystem::path& autosave) {
    // Find the first free number, then move the newer files up by one.
    int free_age = 1;
    std::error_code error;
    while (free_age < kMaxEarlierRuns && std::filesystem::exists(autosave_path(autosave, free_age), error))
        ++free_age;
    for (int age = free_age; age > 0; --age) {
        std::filesystem::rename(autosave_path(autosave, age - 1), autosave_path(autosave, age), error);
        if (error) break;
    }
    return error;
}

} // namespace

Autosave::Autosave(std::filesystem::path file, bool offer_last_run) : writer_(std::move(file)) {
    // If a run was set aside for one that could not be written, there is no autosave file, and that run is the last.
    const std::vector<EarlierRun> runs = earlier_runs(writer_.file(), /*include_autosave=*/true);
    if (runs.empty()) return;
    own_status_ = os::status_of(runs.front().path);
    if (offer_last_run) offered_ = AutosaveFile(runs.front().path).load_last();
}

void Autosave::refresh_earlier(const Session& session) {
    const bool with_autosave = !records(session) && !offered_;
    earlier_ = earlier_runs(writer_.file(), with_autosave);
}

std::optional<FileProblem> Autosave::resume(const Session& session) {
    // The file still holds the run that this session continues, unless another window has replaced it meanwhile.
    if (run_ == history::Identity()) run_ = session.run().identity(0);
    auto problem = save(session);
    refresh_earlier(session);
    return problem;
}

std::optional<FileProblem> Autosave::resume_earlier(const EarlierRun& earlier, const Session& session) {
    // If the user chose the run in the autosave file itself, it is continued and not set aside.
    if (earlier.path == writer_.file()) {
        run_ = session.run().identity(0);
        own_status_ = os::status_of(earlier.path);
    }
    auto problem = save(session);
    refresh_earlier(session);
    return problem;
}

void Autosave::resume_if_recorded(const Session& session) {
    const file::Scenario scenario = session.scenario();
    for (const EarlierRun& earlier : earlier_runs(writer_.file(), /*include_autosave=*/true)) {
        const auto recorded = AutosaveFile(earlier.path).load_last();
        if (!recorded || !is_same_run(*recorded, scenario)) continue;
        run_ = session.run().identity(0);
        own_status_ = os::status_of(earlier.path);
        if (earlier.path == writer_.file()) offered_.reset();
        break;
    }
    refresh_earlier(session);
}

void Autosave::follow(const history::Identity& before, const history::Run& run) {
    if (run_ == before) run_ = run.identity(0);
}

std::optional<FileProblem> Autosave::restore_if_overwritten(const Session& session) {
    if (!records(session) || version_ == restored_version_) return std::nullopt;
    const auto is_own = [&](const EarlierRun& run) { return is_own_file(run.path); };
    if (std::ranges::any_of(earlier_runs(writer_.file(), /*include_autosave=*/true), is_own)) return std::nullopt;
    restored_version_ = version_;
    const file::Scenario scenario = session.scenario();
    const std::optional<file::Scenario> last = writer_.load_last();
    if (last && is_same_run(*last, scenario)) return std::nullopt; // another tab has resumed it
    return report_once(write(scenario));
}

std::optional<FileProblem> Autosave::close(const Session& session) {
    if (!records(session)) return std::nullopt;
    inputs_identity_ = {}; // the next save must not append, which would keep this position
    return write(session.recording_until(session.position()));
}

// The run in the autosave file becomes an earlier run, unless it is the default run or the same set-up as `next`. So
// does a file that cannot be read, because a newer version may have written it. Returns a problem if such a file is
// still in the way.
std::optional<FileProblem> Autosave::set_aside_for(const file::Scenario& next) {
    const std::optional<os::FileStatus> status = os::status_of(writer_.file().string());
    if (!status || status->kind != os::FileStatus::Kind::Regular || status->size == 0) return std::nullopt;
    constexpr std::size_t kMaxInputsOfSetUp = 200;
    if (writer_.input_count() > kMaxInputsOfSetUp && is_own_file(writer_.file())) { // this saves reading a long run
        set_aside(writer_.file());
    } else if (const auto saved = writer_.load_last()) {
        if (!differs_from_default_run(*saved)) return std::nullopt;
        // Someone who tries many set-ups must not push out the runs in which they have worked.
        if (is_only_set_up(*saved)) {
            if (is_same_run(*saved, next)) return std::nullopt;
            make_space_among_set_ups(writer_.file());
        }
        set_aside(writer_.file());
    } else {
        if (const std::error_code error = set_aside(writer_.file())) return FileProblem{error.message()};
        unreadable_run_ = autosave_path(writer_.file(), 1);
    }
    return std::nullopt;
}

// The size and the time of a file stay the same when another window renames it, even in a browser.
bool Autosave::is_own_file(const std::filesystem::path& path) const {
    const std::optional<os::FileStatus> status = os::status_of(path.string());
    return status && own_status_ && status->size == own_status_->size && status->seconds == own_status_->seconds &&
           status->nanoseconds == own_status_->nanoseconds;
}

std::optional<FileProblem> Autosave::write(const file::Scenario& scenario) {
    const bool holds_other_run = own_status_ && !is_own_file(writer_.file());
    if (holds_other_run) {
        if (auto problem = set_aside_for(scenario)) return problem;
    }
    if (auto problem = writer_.save(scenario)) return problem;
    if (holds_other_run) {
        // The other window has set this run aside. Without this, two windows would fill the list with their copies.
        for (const EarlierRun& earlier : earlier_runs(writer_.file(), false)) {
            std::error_code ignored;
            if (is_own_file(earlier.path)) std::filesystem::remove(earlier.path, ignored);
        }
    }
    own_status_ = os::status_of(writer_.file().string());
    return std::nullopt;
}

std::optional<FileProblem> Autosave::save(const Session& session) {
    has_pending_write_ = false;
    if (!records(session)) {
        if (auto problem = set_aside_for(session.scenario())) return report_once(std::move(problem));
        run_ = session.run().identity(0);
        own_status_.reset();
        refresh_earlier(session);
    }
    // The change was a pure append if there was exactly one change since the last call and the same input sequence grew
    // by one.
    const sim::InputSequence inputs = session.run().inputs(session.branch());
    const bool appended = session.identity() == inputs_identity_ && session.version() == version_ + 1 &&
                          inputs.size() == writer_.input_count() + 1;
    inputs_identity_ = session.identity();
    version_ = session.version();
    if (appended && writer_.append(inputs.back(), session.end())) {
        own_status_ = os::status_of(writer_.file().string());
        return std::nullopt;
    }

    return report_once(write(session.scenario()));
}

// A problem is reported only once, until saving works again.
std::optional<FileProblem> Autosave::report_once(std::optional<FileProblem> problem) {
    const bool was_reported = problem_reported_;
    problem_reported_ = problem.has_value();
    if (was_reported) return std::nullopt;
    return problem;
}

} // namespace app
