// The reasons that events give for terms, votes and leadership are true.
#include <algorithm>
#include <stdexcept>
#include <utility>

#include "tests/app/statements/flaw_effects.h"
#include "tests/app/statements/step_claim.h"

namespace app_tests::statements {
namespace {

using raft::Role;
using Majority = StepClaim::Majority;
using LogEnd = std::pair<raft::Term, raft::Index>; // a greater one is more up to date

LogEnd log_end_of(const raft::Log& log) {
    return {log.last_term(), log.last_index()};
}

LogEnd end_named(const Phrase& said) {
    return said.key == "why.log_is_empty" ? LogEnd() : LogEnd(said.number("term"), said.number("index"));
}

LogEnd candidates_end(const raft::Message& message) {
    if (const auto* request = std::get_if<raft::RequestPreVote>(&message.body))
        return {request->last_log_term, request->last_log_index};
    const auto& request = std::get<raft::RequestVote>(message.body);
    return {request.last_log_term, request.last_log_index};
}

bool names_both_logs(const StepClaim& claim) {
    return end_named(claim.said.phrase("candidate_end")) == candidates_end(claim.message()) &&
           end_named(claim.said.phrase("own_end")) == log_end_of(claim.before.log);
}

// Checks {term} against the message and {current_term} against `own`.
bool names_terms(const StepClaim& claim, raft::Term own) {
    return claim.is("term", claim.message().term) && claim.is("current_term", own);
}

bool begins_next_term(const StepClaim& claim) {
    return claim.starts_election() && claim.is("current_term", claim.before.current_term) &&
           claim.is("next_term", claim.after.current_term);
}

// Returns whether the node is collecting the kind of vote that the step received, and asked for it in its present term.
bool awaits_this_vote(const StepClaim& claim) {
    if (claim.received<raft::RequestPreVoteReply>()) {
        return is_pre_candidate(claim.before) &&
               claim.request<raft::RequestPreVoteReply>().request_term == claim.before.current_term;
    }
    return claim.before.role == Role::Candidate && claim.message().term == claim.before.current_term;
}

raft::NodeSet pre_votes_counted(const StepClaim& claim) {
    return claim.step.timer_fired ? raft::NodeSet{claim.step.node}
                                  : claim.before.pre_votes.granted.union_with({claim.message().from});
}

// Returns the step in which the voter sent the reply that this step received.
const Step& voters_step(const StepClaim& claim) {
    const Recording& past = claim.context.moment.past();
    for (auto step = past.steps.rbegin(); step != past.steps.rend(); ++step) {
        const bool is_earlier = (*step)->world.events < claim.context.subject.event->number;
        if (is_earlier && std::ranges::count((*step)->sent, claim.message()) > 0) return **step;
    }
    throw std::logic_error("nobody sent this reply");
}

// Returns whether less than the minimum election timeout has passed, by the node's own clock, since the latest earlier
// step of the node that satisfies `wanted`. The test cannot tell if time was frozen or a clock was set in between, and
// then returns `if_unknown`.
template <class Wanted>
bool happened_within_timeout(const Recording& past, const Step& step, Wanted wanted, bool if_unknown = true) {
    sim::Time since = -1;
    for (const auto& earlier : past.steps) {
        if (earlier.get() == &step) break;
        if (earlier->node == step.node && wanted(*earlier)) since = earlier->world.now;
    }
    if (since < 0) return false;
    const auto changes_time = [](const Event& event) {
        const auto* applied = event.as<Applied>();
        return applied != nullptr && (std::holds_alternative<sim::SetClock>(applied->input) ||
                                      std::holds_alternative<sim::SetTimeMode>(applied->input));
    };
    if (step.world.config.time_mode == sim::TimeMode::Manual ||
        std::ranges::any_of(past.between(since, step.world.now), changes_time))
        return if_unknown;
    return sim::to_node_time(step.world.servers[step.node], step.world.now - since) <
           sim::election_timeouts(step.world).min;
}

bool hears_leader(const Step& step) {
    return step.message && step.after().leader == step.message->from &&
           (std::holds_alternative<raft::AppendEntries>(step.message->body) ||
            std::holds_alternative<raft::InstallSnapshot>(step.message->body));
}

bool restarts(const Step& step) {
    return !step.message && step.world.servers[step.node].up_since == step.world.now;
}

bool resets_timer(const Step& step) {
    return step.world.servers[step.node].timer_armed == step.world.now;
}

bool heard_leader_or_restarted(const Recording& past, const Step& step) {
    return happened_within_timeout(past, step,
                                   [](const Step& earlier) { return hears_leader(earlier) || restarts(earlier); });
}

void add_term_reasons(Registry& registry) {
    add_step_statements(
        registry, {
                      {{"why.step_down_on_higher_term.held", "why.step_down_on_higher_term.held.ignored"},
                       [](const StepClaim& claim) {
                           return names_terms(claim, claim.before.current_term) &&
                                  claim.message().term > claim.before.current_term;
                       }},
                      {{"why.step_down_on_higher_term.failed"},
                       [](const StepClaim& claim) {
                           return names_terms(claim, claim.before.current_term) &&
                                  claim.message().term <= claim.before.current_term;
                       }},
                      {{"why.vote_only_in_current_term.failed", "why.append_only_from_current_term.failed",
                        "why.install_only_from_current_term.failed"},
                       [](const StepClaim& claim) {
                           return names_terms(claim, claim.after.current_term) &&
                                  claim.message().term < claim.after.current_term;
                       }},
                      {{"why.vote_only_in_current_term.held", "why.append_only_from_current_term.held",
                        "why.install_only_from_current_term.held", "why.met.vote_only_in_current_term",
                        "why.met.append_only_from_current_term"},
                       [](const StepClaim& claim) {
                           return names_terms(claim, claim.after.current_term) &&
                                  claim.message().term >= claim.after.current_term;
                       }},
                      {{"why.follow_leader_of_this_term.held"},
                       [](const StepClaim& claim) {
                           return claim.is("term", claim.message().term) &&
                                  claim.names("leader", claim.message().from) && hears_leader(claim.step);
                       }},
                      {{"why.follow_leader_of_this_term.failed"},
                       [](const StepClaim& claim) {
                           return claim.before.role == Role::Follower && claim.is("term", claim.after.current_term);
                       }},
                      {{"why.count_only_current_replies.held"},
                       [](const StepClaim& claim) {
                           return claim.is("current_term", claim.after.current_term) &&
                                  claim.message().term == claim.after.current_term;
                       }},
                      {{"why.count_only_current_replies.failed"},
                       [](const StepClaim& claim) {
                           return claim.is("term", claim.message().term) &&
                                  !(claim.leads() && claim.before.current_term == claim.message().term);
                       }},
                  });
}

void add_candidate_reasons(Registry& registry) {
    add_step_statements(
        registry,
        {
            {{"why.start_election_on_timeout.held"},
             [](const StepClaim& claim) {
                 return claim.step.timer_fired && !is_transferring(claim.before) && begins_next_term(claim);
             }},
            {{"why.start_election_on_timeout.held.again"},
             [](const StepClaim& claim) {
                 return claim.step.timer_fired && claim.before.role == Role::Candidate && begins_next_term(claim) &&
                        claim.is_tally("votes", claim.before.votes_granted, Majority::Missed);
             }},
            {{"why.start_election_on_timeout.held.ignored"},
             [](const StepClaim& claim) {
                 return claim.step.timer_fired && !claim.leads() && claim.is("current_term", claim.after.current_term);
             }},
            {{"why.start_election_on_timeout.failed", "why.stand_when_told.failed.leads",
              "why.disregard_candidates.held.leads"},
             [](const StepClaim& claim) {
                 return claim.before.role == Role::Leader && claim.is("current_term", claim.before.current_term);
             }},
            {{"why.stand_only_with_pre_votes.held", "why.stand_only_with_pre_votes.held.members"},
             [](const StepClaim& claim) {
                 return begins_next_term(claim) &&
                        claim.is_tally("pre_votes", pre_votes_counted(claim), Majority::Reached);
             }},
            {{"why.stand_only_with_pre_votes.failed", "why.stand_only_with_pre_votes.failed.members"},
             [](const StepClaim& claim) {
                 return claim.step.timer_fired && claim.is("current_term", claim.after.current_term) &&
                        claim.is_tally("", {claim.step.node}, Majority::Missed);
             }},
            {{"why.count_only_current_votes.held"},
             [](const StepClaim& claim) {
                 return awaits_this_vote(claim) && claim.is("current_term", claim.before.current_term);
             }},
            {{"why.count_only_current_votes.failed"},
             [](const StepClaim& claim) { return !awaits_this_vote(claim) && claim.is("term", claim.message().term); }},
            {{"why.count_only_current_votes.failed.earlier"},
             [](const StepClaim& claim) {
                 return claim.is("term", claim.message().term) &&
                        voters_step(claim).message.value().term < claim.message().term;
             }},
            {{"why.lead_with_majority.held", "why.lead_with_majority.held.members"},
             [](const StepClaim& claim) {
                 return claim.is_tally("votes", votes_counted(claim.step), Majority::Reached);
             }},
            {{"why.lead_with_majority.held.one"},
             [](const StepClaim& claim) {
                 return claim.is("votes", 1) && claim.is_tally("votes", votes_counted(claim.step), Majority::Reached);
             }},
            {{"why.lead_with_majority.failed", "why.lead_with_majority.failed.members"},
             [](const StepClaim& claim) {
                 return claim.is_tally("votes", votes_counted(claim.step), Majority::Missed);
             }},
            {{"why.lead_with_majority.failed.one"},
             [](const StepClaim& claim) {
                 return claim.is("votes", 1) && claim.is_tally("votes", votes_counted(claim.step), Majority::Missed);
             }},
        });
}

void add_voter_reasons(Registry& registry) {
    add_step_statements(
        registry,
        {
            {{"why.vote_once_per_term.failed"},
             [](const StepClaim& claim) {
                 return claim.before.current_term == claim.after.current_term &&
                        claim.is("current_term", claim.after.current_term) &&
                        claim.names("voted_for", claim.before.voted_for) && claim.before.voted_for != raft::kNobody;
             }},
            {{"why.vote_once_per_term.failed.any_term", "why.vote_once_per_term.held.any_term"},
             [](const StepClaim& claim) { return claim.names("voted_for", claim.before.voted_for); }},
            {{"why.vote_once_per_term.held"},
             [](const StepClaim& claim) {
                 return claim.is("current_term", claim.after.current_term) &&
                        (claim.before.current_term < claim.after.current_term ||
                         claim.before.voted_for == raft::kNobody);
             }},
            {{"why.met.vote_once_per_term"},
             [](const StepClaim& claim) {
                 const raft::NodeId vote = claim.before.voted_for;
                 return claim.is("term", claim.after.current_term) &&
                        (claim.before.current_term < claim.after.current_term || vote == raft::kNobody ||
                         vote == claim.message().from);
             }},
            {{"why.obstacle.vote_only_if_up_to_date"},
             [](const StepClaim& claim) { return candidates_end(claim.message()) < log_end_of(claim.before.log); }},
            {{"why.vote_only_if_up_to_date.held.empty"},
             [](const StepClaim& claim) {
                 return candidates_end(claim.message()) == LogEnd() && claim.before.log.last_index() == 0;
             }},
            {{"why.vote_once_per_term.held.again", "why.met.vote_once_per_term.again"},
             [](const StepClaim& claim) {
                 return claim.is("current_term", claim.before.current_term) &&
                        claim.names("candidate", claim.before.voted_for);
             }},
            {{"why.vote_only_if_up_to_date.held"},
             [](const StepClaim& claim) {
                 return names_both_logs(claim) && candidates_end(claim.message()) >= log_end_of(claim.before.log);
             }},
            {{"why.vote_only_if_up_to_date.failed"},
             [](const StepClaim& claim) {
                 return names_both_logs(claim) && candidates_end(claim.message()) < log_end_of(claim.before.log);
             }},
            {{"why.vote_only_if_up_to_date.held.term", "why.vote_only_if_up_to_date.failed.term"},
             [](const StepClaim& claim) {
                 const auto [term, index] = candidates_end(claim.message());
                 const raft::Term own = claim.before.log.last_term();
                 return claim.is("candidate_term", term) && claim.is("last_term", own) &&
                        (claim.said.key.ends_with("held.term") ? term > own : term < own);
             }},
            {{"why.vote_only_if_up_to_date.held.length", "why.vote_only_if_up_to_date.failed.length"},
             [](const StepClaim& claim) {
                 const auto [term, index] = candidates_end(claim.message());
                 const raft::Log& own = claim.before.log;
                 return claim.is("last_term", term) && term == own.last_term() && claim.is("candidate_index", index) &&
                        claim.is("last_index", own.last_index()) &&
                        claim.said.key.ends_with("held.length") == (index >= own.last_index());
             }},
            {{"why.log_ends", "why.log_is_empty"},
             [](const StepClaim& claim) {
                 return end_named(claim.said) == candidates_end(claim.message()) ||
                        end_named(claim.said) == log_end_of(claim.before.log);
             }},
            {{"why.disregard_candidates.held"},
             [](const StepClaim& claim) {
                 return claim.names("leader", claim.before.leader) && claim.before.leader != raft::kNobody &&
                        happened_within_timeout(claim.context.moment.past(), claim.step, resets_timer);
             }},
            {{"why.disregard_candidates.held.lease"},
             [](const StepClaim& claim) { return heard_leader_or_restarted(claim.context.moment.past(), claim.step); }},
            {{"why.disregard_candidates.failed", "why.met.no_leader"},
             [](const StepClaim& claim) {
                 return claim.before.leader == raft::kNobody ||
                        !happened_within_timeout(claim.context.moment.past(), claim.step, hears_leader, false);
             }},
            {{"refusal.vote_once_per_term"},
             [](const StepClaim& claim) {
                 const raft::Node& voter = voters_step(claim).after();
                 return voter.current_term == claim.message().term && voter.voted_for != raft::kNobody &&
                        voter.voted_for != claim.step.node;
             }},
            {{"refusal.vote_only_if_up_to_date"},
             [](const StepClaim& claim) {
                 const LogEnd own = log_end_of(voters_step(claim).before.log);
                 const LogEnd candidates = candidates_end(voters_step(claim).message.value());
                 const bool is_longer =
                     makes(claim.before, raft::Mistake::LengthBeforeTerm) && own.second > candidates.second;
                 return own > candidates || is_longer;
             }},
            {{"refusal.vote_only_in_current_term"},
             [](const StepClaim& claim) {
                 return voters_step(claim).before.current_term > voters_step(claim).message.value().term;
             }},
            {{"refusal.disregard_candidates"},
             [](const StepClaim& claim) {
                 const Step& voter = voters_step(claim);
                 return voter.before.role == Role::Leader ||
                        heard_leader_or_restarted(claim.context.moment.past(), voter);
             }},
        });
}

void add_leader_reasons(Registry& registry) {
    add_step_statements(
        registry,
        {
            {{"why.heartbeat_when_due.held", "why.lead_on_without_successor.held"},
             [](const StepClaim& claim) {
                 return claim.step.timer_fired && claim.before.role == Role::Leader &&
                        claim.is("current_term", claim.after.current_term);
             }},
            {{"why.heartbeat_when_due.failed"},
             [](const StepClaim& claim) {
                 return !claim.leads() && claim.is("current_term", claim.after.current_term);
             }},
            {{"why.step_down_unheard.held", "why.step_down_unheard.held.members"},
             [](const StepClaim& claim) {
                 return claim.is_tally("answered", claim.before.recently_active.union_with({claim.step.node}),
                                       Majority::Missed);
             }},
            {{"why.step_down_unheard.failed", "why.step_down_unheard.failed.members"},
             [](const StepClaim& claim) {
                 return claim.is_tally("answered", claim.before.recently_active.union_with({claim.step.node}),
                                       Majority::Reached);
             }},
            {{"why.refuse_while_handing_over.held"},
             [](const StepClaim& claim) {
                 return is_transferring(claim.before) && claim.names("server", claim.before.transfer.transferee);
             }},
            {{"why.tell_only_when_up_to_date.held"},
             [](const StepClaim& claim) {
                 const raft::Index last = claim.number("last_index");
                 const raft::NodeId server = claim.said.node("server");
                 const raft::Disk& disk = claim.step.world.servers[server].disk;
                 const bool may_have_lost_it =
                     may_count_missing_copy(claim.after.options) || disk.current_term > claim.after.current_term;
                 return last > 0 && last == claim.after.log.last_index() &&
                        claim.copies_counted(last).contains(server) &&
                        (may_have_lost_it || term_at(disk.log, last) == claim.after.log.last_term());
             }},
            {{"why.tell_only_when_up_to_date.held.none"},
             [](const StepClaim& claim) {
                 return claim.after.log.last_index() == 0 && claim.names("server", claim.after.transfer.transferee);
             }},
            {{"why.stand_when_told.held"},
             [](const StepClaim& claim) {
                 return claim.received<raft::TimeoutNow>() && claim.is("term", claim.message().term) &&
                        claim.names("leader", claim.message().from) && begins_next_term(claim);
             }},
            {{"why.stand_when_told.failed"},
             [](const StepClaim& claim) {
                 return names_terms(claim, claim.after.current_term) && claim.message().term < claim.after.current_term;
             }},
            {{"why.stand_when_told.failed.no_member"},
             [](const StepClaim& claim) { return !claim.before.configuration.contains(claim.step.node); }},
        });
}

const Registration kElectionReasons([](Registry& registry) {
    add_term_reasons(registry);
    add_candidate_reasons(registry);
    add_voter_reasons(registry);
    add_leader_reasons(registry);
    // The engine gives none of these as the reason of an event, but an imported trace may.
    registry.rare(
        {"why.append_only_from_current_term.held", "why.count_only_current_replies.held",
         "why.disregard_candidates.failed", "why.follow_leader_of_this_term.failed", "why.heartbeat_when_due.failed",
         "why.install_only_from_current_term.held", "why.lead_with_majority.failed",
         "why.start_election_on_timeout.failed", "why.step_down_on_higher_term.failed", "why.step_down_unheard.failed",
         "why.step_down_unheard.failed.members", "why.vote_once_per_term.held", "why.vote_once_per_term.held.again",
         "why.vote_once_per_term.held.any_term", "why.vote_only_in_current_term.held"});
    // The usual runs are too few for these.
    registry.rare({"why.lead_with_majority.failed.one", "why.stand_when_told.failed.leads",
                   "why.stand_when_told.failed.no_member", "why.step_down_unheard.held.members"});
});

} // namespace
} // namespace app_tests::statements
