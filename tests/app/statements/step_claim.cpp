#include "tests/app/statements/step_claim.h"

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

#include "app/framework/text/short_text.h"

namespace app_tests::statements {
namespace {

// A leader may append several configurations in one step.
std::vector<raft::Configuration> configurations_during(const Step& step) {
    std::vector<raft::Configuration> all{step.before.configuration};
    const raft::Log& log = step.after().log;
    for (raft::Index index = step.before.log.last_index() + 1; index <= log.last_index(); ++index) {
        if (log.at(index).command.op == raft::Op::Members) all.push_back(raft::configuration_of(log.at(index).command));
    }
    return all;
}

// Returns the sets of nodes that the phrase may be counting.
std::vector<raft::NodeSet> groups_named(const Phrase& said, const raft::Configuration& configuration, int nodes) {
    const bool joint = configuration.is_joint();
    if (said.has("deciders")) {
        const std::string& key = said.phrase("deciders").key;
        if (joint == (key == "why.members")) return {};
        return {key == "why.old_members" ? configuration.old_members : configuration.members};
    }
    if (said.has("nodes") && (joint || configuration.members.size() != nodes)) return {};
    if (joint) return {configuration.members, configuration.old_members};
    return {configuration.members};
}

} // namespace

raft::Rule rule_named(const Phrase& name) {
    return raft::find_rule(name.key.substr(std::string_view("rule.").size())).value();
}

raft::Mistake mistake_named(const Phrase& name) {
    return raft::find_mistake(name.key.substr(std::string_view("flaw.").size())).value();
}

bool is_changed_by(const Step& step, raft::Mistake mistake) {
    const auto outcome = [&](raft::MistakeSet mistakes) {
        raft::Node node = step.before;
        node.options.mistakes = mistakes;
        raft::Effects effects(raft::TraceLevel::Events);
        step.repeat(node, effects);
        node.options.mistakes = {};
        std::vector<std::tuple<raft::NodeEventKind, bool, raft::Rule>> actions;
        for (const raft::NodeEvent& event : effects.events)
            actions.emplace_back(event.kind, event.repeated, event.reason.rule);
        return std::tuple(node, effects.messages, effects.arm_timer, actions);
    };
    const raft::MistakeSet mistakes = step.before.options.mistakes;
    return outcome(mistakes) != outcome(mistakes.without({mistake}));
}

raft::NodeSet votes_counted(const Step& step) {
    if (step.after().current_term != step.before.current_term) return {step.node};
    raft::NodeSet votes = step.before.votes_granted;
    if (!step.message) return votes.union_with({step.node}); // its own vote has reached its disk
    const auto* reply = std::get_if<raft::RequestVoteReply>(&step.message->body);
    if (reply != nullptr && reply->vote_granted) votes.insert(step.message->from);
    return votes;
}

bool StepClaim::names(const raft::Command& command) const {
    return !said.has("op") || said.text("op") == app::command_text(command);
}

bool StepClaim::had_all_sent_entries() const {
    raft::Index index = request<raft::AppendEntries>().prev_log_index;
    for (const raft::Entry& entry : request<raft::AppendEntries>().entries.entries()) {
        if (++index > before.snapshot.last_index() && !had_entry(index, entry.term)) return false;
    }
    return true;
}

raft::NodeSet StepClaim::copies_counted(raft::Index index) const {
    const bool still_leads = after.role == raft::Role::Leader;
    auto match = still_leads ? after.match_index : before.match_index;
    if (!still_leads) { // it has stepped down and forgotten them
        match[step.node] = std::max(match[step.node], server().disk.log.last_index());
        if (step.message && step.message->from < raft::kMaxNodes) {
            raft::Index& sender = match[step.message->from];
            sender = std::max(sender, raft::acknowledged_by(step.message->body).value_or(0));
            if (makes(before, raft::Mistake::MatchIndexFromOwnLog)) sender = before.log.last_index();
        }
    }
    raft::NodeSet counted;
    for (raft::NodeId node = 0; node < step.world.node_count(); ++node) {
        if (match[node] >= index) counted.insert(node);
    }
    return counted;
}

bool StepClaim::is_tally(std::string_view count, raft::NodeSet agreeing, Majority majority) const {
    for (const raft::Configuration& configuration : configurations_during(step)) {
        for (const raft::NodeSet group : groups_named(said, configuration, step.world.node_count())) {
            const auto size = static_cast<std::uint64_t>(group.size());
            const auto agree = static_cast<std::uint64_t>(group.intersection_with(agreeing).size());
            const bool fits = majority == Majority::Either || (2 * agree > size) == (majority == Majority::Reached);
            if (fits && is(count, agree) && is("nodes", size) && is("needed", size / 2 + 1)) return true;
        }
    }
    return false;
}

Predicate about_event(const std::function<bool(const Phrase&, const Event&, const Context&)>& is_true) {
    return [is_true](const Phrase& said, const Context& context) {
        return context.subject.event == nullptr || is_true(said, *context.subject.event, context);
    };
}

void add_step_statements(Registry& registry, std::initializer_list<StepStatement> statements) {
    for (const StepStatement& statement : statements) {
        const auto of_step = [is_true = statement.is_true](const Phrase& said, const Event& event,
                                                           const Context& context) {
            const auto& acted = std::get<Acted>(event.payload);
            const StepClaim claim{said, context, acted.event, *acted.step};
            return claim.names("node", event.node) && is_true(claim);
        };
        registry.statements(statement.keys, about_event(of_step));
    }
}

} // namespace app_tests::statements
