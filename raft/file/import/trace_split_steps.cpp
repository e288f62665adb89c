#include "raft/file/import/trace_split_steps.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "raft/file/import/trace_fields.h"
#include "raft/sim/disk_check.h"

namespace file::inline abi {
namespace {

using raft::Role;

// How long one step may take. This leaves time for a write to disk, but is shorter than a usual election timeout.
constexpr sim::Time kMaxDuration = 100 * sim::kMillisecond;
constexpr sim::Time kMaxDurationAmongWholeSteps = sim::kMillisecond;
// How many lines are read ahead at most, which bounds the memory if the node writes no further line.
constexpr std::size_t kMaxDistance = 10'000;

// Follows the term, role and vote of a node through the lines of one step.
class Assignments {
  public:
    Assignments(const raft::Node& before, const TraceCluster& cluster) : before_(before), cluster_(cluster) {}

    // Returns false if the line cannot belong to the step, because it changes a value for the second time.
    bool read(const Fields& line) {
        const Field term = line["term"];
        const Field role = line["role"];
        const Field vote = line["voted_for"];
        return (!term.present() || assign(term_, term.unsigned_integer(0, sim::kMaxTerm), before_.current_term)) &&
               (!role.present() || assign(role_, read_role(role), before_.role)) &&
               (!vote.present() || assign(vote_, cluster_.names.node_or_nobody(vote), before_.voted_for));
    }

    bool has_new_term() const { return term_ > before_.current_term; }
    bool has_new_vote() const { return vote_ && vote_ != before_.voted_for; }
    raft::Term term() const { return term_.value_or(before_.current_term); }
    Role role() const { return role_.value_or(Role::Follower); } // as in any new term

    // The vote has changed ahead of the term, or the vote or the role is still that of the old term.
    bool is_unfinished() const {
        const bool had_voted = before_.voted_for != raft::kNobody;
        if (!has_new_term())
            return has_new_vote() && (had_voted || cluster_.next_requested_term(vote_.value_or(raft::kNobody), term()));
        const bool lacks_own_vote = role() != Role::Follower && vote_ && vote_ != before_.id;
        return (had_voted && vote_ == before_.voted_for) || role_ == Role::Leader || lacks_own_vote;
    }

    // Returns whether this message of the node shows the unfinished state to another node.
    bool is_shown_by(const Fields& message) const {
        if (has_new_term())
            return message["term"].present() && message["term"].unsigned_integer(0) > before_.current_term;
        return message["vote_granted"].present() && message["vote_granted"].boolean() && message["to"].present() &&
               cluster_.names.node(message["to"]) == vote_;
    }

  private:
    template <class Value>
    static bool assign(std::optional<Value>& value, Value written, Value before) {
        const bool is_second_change = value.value_or(before) != before && value != written;
        value = written;
        return !is_second_change;
    }

    const raft::Node& before_;
    const TraceCluster& cluster_;
    std::optional<raft::Term> term_; // nullopt: no line of the step has given it
    std::optional<Role> role_;
    std::optional<raft::NodeId> vote_;
};

// Finds the further lines in which a node may continue a step.
class NextLines {
  public:
    NextLines(raft::NodeId node, sim::Time now, const LinesAhead& line_at, const TraceNames& names,
              FirstProblem& problem)
        : node_(node), now_(now), line_at_(line_at), names_(names), problem_(problem) {}

    // Returns nullopt if the step is over, because the node has done something else, or has shown its state to others.
    std::optional<Fields> next(const Assignments& step) {
        while (++distance_ <= kMaxDistance && line_at_(distance_) != nullptr) {
            const Fields line(Field(line_at_(distance_), "", problem_, KeyMatching::Exact));
            now_ = line["at"].present() ? read_timestamp(line["at"]) : now_ + sim::kMillisecond;
            const std::string kind = kind_of_event(line);
            const bool is_message = kind.starts_with("message_");
            const Field author = is_message && line["from"].present() ? line["from"] : line["node"];
            if (!author.present() || names_.find(*author.value()) != node_) continue;
            // Other threads may write these events at any moment.
            if (kind == "state" || kind == "applies" || kind == "timer_fires") return line;
            const bool is_own_message = kind == "message_sent" || line["from"].present();
            if (!is_message || (is_own_message && step.is_shown_by(line))) break;
        }
        return std::nullopt;
    }

    // The time and the value of the line that next() returned last.
    sim::Time now() const { return now_; }
    JsonValue* line() const { return line_at_(distance_); }

  private:
    raft::NodeId node_;
    sim::Time now_;
    const LinesAhead& line_at_;
    const TraceNames& names_;
    FirstProblem& problem_;
    std::size_t distance_ = 0;
};

// Gives each line the last value that any of them has for the key.
void spread_last_value(std::string_view key, const std::vector<JsonValue::Object*>& lines) {
    std::optional<JsonMember> last;
    for (const JsonValue::Object* line : lines) {
        const auto member = std::ranges::find(*line, key, &JsonMember::key);
        const bool is_missing = member == line->end() ||
                                (key != "voted_for" && std::holds_alternative<std::nullptr_t>(member->value.value));
        if (!is_missing) last = *member;
    }
    if (!last) return;
    for (JsonValue::Object* line : lines) {
        std::erase_if(*line, [key](const JsonMember& member) { return member.key == key; });
        line->push_back(*last);
    }
}

} // namespace

void SplitSteps::join(const raft::Node& before, sim::Time now, const LinesAhead& line_at, const TraceCluster& cluster) {
    FirstProblem problem; // the reader reports it when it reaches the line
    Assignments step(before, cluster);
    step.read(Fields(Field(line_at(0), "", problem, KeyMatching::Exact)));
    if (!step.is_unfinished()) {
        if (step.has_new_term() && step.has_new_vote()) whole_steps_.insert(step.role());
        return;
    }
    std::vector lines{&std::get<JsonValue::Object>(line_at(0)->value)};
    NextLines later(before.id, now, line_at, cluster.names, problem);
    while (step.is_unfinished()) {
        const std::optional<Fields> line = later.next(step);
        if (!line || later.now() - now >= kMaxDuration || !step.read(*line) || problem.found()) return;
        lines.push_back(&std::get<JsonValue::Object>(later.line()->value));
    }
    const sim::Time end = later.now();
    if (whole_steps_.contains(step.role()) && end - now > kMaxDurationAmongWholeSteps) return;
    // The last line may instead begin the following change of term. It belongs to whichever change is nearer in time.
    if (const std::optional<Fields> next = later.next(step); next && later.now() - end < end - now) {
        if ((*next)["term"].present() && (*next)["term"].unsigned_integer(0) > step.term()) return;
    }
    for (const std::string_view key : {"term", "role", "voted_for"})
        spread_last_value(key, lines);
}

} // namespace file::inline abi
