#include "raft/file/import/trace_split_steps.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "raft/file/import/trace_reader.h"
#include "raft/sim/disk_check.h"

namespace file::inline abi {
namespace {

using raft::Role;

// A write to disk or a stalled thread may lie between two assignments, but an election timeout is longer.
constexpr sim::Time kMaxDuration = 100 * sim::kMillisecond;
// This limits the lines that wait in memory while the node writes nothing.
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

    // The vote has changed ahead of the term, or the vote or the role is still that of the old term.
    bool is_unfinished() const {
        const bool had_voted = before_.voted_for != raft::kNobody;
        if (!has_new_term()) {
            if (!vote_ || vote_ == before_.voted_for) return false;
            return had_voted || cluster_.next_requested_term(*vote_, before_.current_term);
        }
        const bool lacks_own_vote = role_.value_or(Role::Follower) != Role::Follower && vote_ && vote_ != before_.id;
        return (had_voted && vote_ == before_.voted_for) || role_ == Role::Leader || lacks_own_vote;
    }

    // Returns whether this message of the node comes from the state so far, which was then no passing one.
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

void join_split_step(const raft::Node& before, const LinesAhead& line_at, const TraceCluster& cluster) {
    FirstProblem problem; // the reader reports it when it reaches the line
    const auto fields_of = [&problem](const JsonValue* line) {
        return Fields(Field(line, "", problem, KeyMatching::Exact));
    };
    const Fields first = fields_of(line_at(0));
    Assignments step(before, cluster);
    step.read(first);
    if (!step.is_unfinished()) return;
    std::vector lines{&std::get<JsonValue::Object>(line_at(0)->value)};
    for (std::size_t distance = 1; distance <= kMaxDistance && line_at(distance) != nullptr; ++distance) {
        const Fields line = fields_of(line_at(distance));
        const std::string kind = kind_of_event(line);
        const bool is_message = kind.starts_with("message_");
        const Field node = is_message && line["from"].present() ? line["from"] : line["node"];
        if (!node.present() || cluster.names.find(*node.value()) != before.id) continue;
        if (is_message) {
            if (kind == "message_sent" && step.is_shown_by(line)) return;
            continue;
        }
        const sim::Time duration = first["at"].present() && line["at"].present()
                                       ? read_timestamp(line["at"]) - read_timestamp(first["at"])
                                       : static_cast<sim::Time>(distance) * sim::kMillisecond;
        if (kind != "state" || duration >= kMaxDuration || !step.read(line) || problem.found()) return;
        lines.push_back(&std::get<JsonValue::Object>(line_at(distance)->value));
        if (step.is_unfinished()) continue;
        for (const std::string_view key : {"term", "role", "voted_for"})
            spread_last_value(key, lines);
        return;
    }
}

} // namespace file::inline abi
