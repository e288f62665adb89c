#include "raft/file/scenario/history_json.h"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <span>
#include <string_view>
#include <utility>

#include "raft/core/join.h"
#include "raft/file/scenario/input_json.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/numbers.h"
#include "raft/sim/input_group.h"

namespace file::inline abi {

// --- Branches ---

namespace {

// The timing settings in effect along one branch, and its fork point.
class BranchTimings {
  public:
    // `inputs` are those of the scenario itself or of one branch.
    BranchTimings(std::size_t parent_index, sim::Time fork_at, sim::Timing current_timing,
                  const std::vector<sim::TimedInput>& inputs)
        : parent_(parent_index), fork_time_(fork_at), changes_{{fork_at, current_timing}} {
        for (const sim::TimedInput& input : inputs) {
            if (sim::update_timing(input.input, current_timing)) changes_.emplace_back(input.at, current_timing);
        }
    }

    // The branch that supplies the history before the fork.
    std::size_t parent() const { return parent_; }
    sim::Time fork_time() const { return fork_time_; }

    // The timing after all inputs up to and including `t`, which must not be before the fork.
    const sim::Timing& timing_at(sim::Time t) const {
        const auto after = std::ranges::upper_bound(changes_, t, {}, &std::pair<sim::Time, sim::Timing>::first);
        return std::prev(after)->second;
    }

  private:
    std::size_t parent_;
    sim::Time fork_time_;
    std::vector<std::pair<sim::Time, sim::Timing>> changes_;
};

// Returns the branch that owns time `at` in the history of branch `index`: that branch itself or an ancestor.
std::size_t owner_of(const std::vector<BranchTimings>& timings, std::size_t index, sim::Time at) {
    while (at < timings[index].fork_time())
        index = timings[index].parent();
    return index;
}

bool is_null(const Field& field) {
    return field.present() && std::holds_alternative<std::nullptr_t>(field.value()->value);
}

// Rejects the first input, in file order, that is earlier than the fork.
void reject_inputs_before(const Field& list, sim::Time fork_time) {
    if (!list.present() || list.problem().found()) return;
    const std::size_t count = list.list("a list of inputs").size();
    for (std::size_t i = 0; i < count; ++i) {
        const Field at = Fields(list.element(i))["at"];
        if (at.time(0, sim::kLatest) >= fork_time) continue;
        return at.reject(write_milliseconds(fork_time) + " or later, when the branch forks from its parent");
    }
}

// `timings` has one element for the scenario itself and one for each earlier branch. This branch's is appended.
ScenarioBranch read_branch(const Field& field, const sim::Config& config, int format,
                           std::vector<BranchTimings>& timings) {
    const Fields fields(field);
    fields.allow_only({"name", "parent", "at", "inputs"});
    ScenarioBranch branch;
    if (fields["name"].present()) branch.name = fields["name"].text("a text");
    const auto branch_count = static_cast<std::int64_t>(timings.size());
    sim::Timing current_timing = config.timing;
    std::size_t owner = timings.size(); // of the time of the fork; without a parent, it is this branch itself
    if (!is_null(fields["parent"])) {
        branch.parent = static_cast<std::size_t>(fields["parent"].integer(0, branch_count - 1));
        branch.at = fields["at"].time(0, sim::kLatest);
        if (field.problem().found()) return branch;
        owner = owner_of(timings, *branch.parent, branch.at);
        current_timing = timings[owner].timing_at(branch.at);
    } else if (fields["at"].present()) {
        fields["at"].reject("nothing: a branch without a parent has no fork time");
    }
    const sim::Timing initial_timing = current_timing;
    branch.inputs = read_inputs(fields["inputs"], config.options.nodes, current_timing, format);
    reject_inputs_before(fields["inputs"], branch.at);
    timings.emplace_back(owner, branch.at, initial_timing, branch.inputs);
    return branch;
}

} // namespace

std::vector<sim::TimedInput> current_inputs(const Scenario& scenario) {
    std::vector<std::span<const sim::TimedInput>> pieces; // the latest first
    sim::Time until = sim::kNever; // the earliest fork so far; an ancestor's later inputs are not inherited
    // Walks from the current branch up through its ancestors. Index 0 is the scenario itself, which has no `branch`.
    for (std::optional<std::size_t> index = scenario.current_branch; index;) {
        const ScenarioBranch* branch = *index > 0 ? &scenario.branches[*index - 1] : nullptr;
        const std::span<const sim::TimedInput> branch_inputs = branch != nullptr ? branch->inputs : scenario.inputs;
        const auto end = std::ranges::upper_bound(branch_inputs, until, {}, &sim::TimedInput::at);
        pieces.push_back(branch_inputs.first(static_cast<std::size_t>(end - branch_inputs.begin())));
        if (branch != nullptr) until = std::min(until, branch->at);
        index = branch != nullptr ? branch->parent : std::nullopt;
    }
    std::vector<sim::TimedInput> inputs;
    for (auto piece = pieces.rbegin(); piece != pieces.rend(); ++piece)
        inputs.insert(inputs.end(), piece->begin(), piece->end());
    return inputs;
}

std::vector<ScenarioBranch> read_branches(const Field& list, const Scenario& scenario, int format) {
    std::vector<ScenarioBranch> branches;
    if (!list.present()) return branches;
    const std::size_t count = list.list("a list of branches").size();
    std::vector<BranchTimings> timings{BranchTimings(0, 0, scenario.config.timing, scenario.inputs)};
    for (std::size_t i = 0; i < count && !list.problem().found(); ++i)
        branches.push_back(read_branch(list.element(i), scenario.config, format, timings));
    return branches;
}

std::string write_branch(const ScenarioBranch& branch, int nodes) {
    std::string text = "{ ";
    if (!branch.name.empty()) text += "\"name\": " + in_quotes(branch.name) + ", ";
    text += "\"parent\": " + (branch.parent ? std::to_string(*branch.parent) : "null");
    if (branch.parent) text += ", \"at\": " + write_milliseconds(branch.at);
    if (branch.inputs.empty()) return text + ", \"inputs\": [] }";
    const auto write = [&](const sim::TimedInput& input) { return write_input(input, nodes); };
    return text + ", \"inputs\": [\n      " + raft::join(branch.inputs, ",\n      ", write) + "\n    ] }";
}

// --- Checkpoints ---

namespace {

constexpr std::size_t kHashDigits = 16;
constexpr int kHex = 16;

// The 64 bits are stored as a string, because other programs read JSON numbers as floating point.
std::uint64_t read_hash(const Field& field) {
    constexpr std::string_view kExpected = "a string of 16 hexadecimal digits";
    const std::string& text = field.text(kExpected);
    std::uint64_t hash = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), hash, kHex);
    const bool is_valid = error == std::errc() && end == text.data() + text.size() && text.size() == kHashDigits;
    if (!is_valid) field.reject(kExpected);
    return hash;
}

std::string write_hash(std::uint64_t hash) {
    std::string text(kHashDigits, '0');
    for (std::size_t i = kHashDigits; i-- > 0; hash /= kHex)
        text[i] = "0123456789abcdef"[hash % kHex];
    return text;
}

} // namespace

std::vector<Checkpoint> read_checkpoints(const Field& list) {
    std::vector<Checkpoint> checkpoints;
    if (!list.present()) return checkpoints;
    const std::size_t count = list.list("a list of checkpoints").size();
    for (std::size_t i = 0; i < count && !list.problem().found(); ++i) {
        const Fields fields(list.element(i));
        fields.allow_only({"at", "world"});
        const sim::Time earliest = checkpoints.empty() ? 0 : checkpoints.back().at;
        checkpoints.push_back({fields["at"].time(earliest, sim::kLatest), read_hash(fields["world"])});
    }
    return checkpoints;
}

std::string write_checkpoint(const Checkpoint& checkpoint) {
    return "{ \"at\": " + write_milliseconds(checkpoint.at) + ", \"world\": " + in_quotes(write_hash(checkpoint.hash)) +
           " }";
}

// --- Bookmarks ---

std::uint32_t read_action_count(const Field& count) {
    return count.present() ? static_cast<std::uint32_t>(count.integer(0, sim::kAllActions - 1)) : sim::kAllActions;
}

std::vector<sim::Bookmark> read_bookmarks(const Field& list) {
    std::vector<sim::Bookmark> bookmarks;
    if (!list.present()) return bookmarks;
    const std::size_t count = list.list("a list of bookmarks").size();
    for (std::size_t i = 0; i < count && !list.problem().found(); ++i) {
        const Fields fields(list.element(i));
        fields.allow_only({"at", "actions", "name"});
        const sim::Time earliest =
            bookmarks.empty() ? 0 : bookmarks.back().at() + 1; // at most one bookmark at each time
        const sim::Time at = fields["at"].time(earliest, sim::kLatest);
        const std::string name = fields["name"].present() ? fields["name"].text("a text") : std::string();
        bookmarks.push_back({{at, read_action_count(fields["actions"])}, name});
    }
    return bookmarks;
}

std::string write_bookmark(const sim::Bookmark& bookmark) {
    const std::string name = bookmark.name.empty() ? "" : ", \"name\": " + in_quotes(bookmark.name);
    const std::string actions = bookmark.position.actions == sim::kAllActions
                                    ? ""
                                    : ", \"actions\": " + std::to_string(bookmark.position.actions);
    return "{ \"at\": " + write_milliseconds(bookmark.at()) + actions + name + " }";
}

} // namespace file::inline abi
