// The reasons in an answer to "why not?".
#include <algorithm>
#include <utility>

#include "app/framework/text/short_text.h"
#include "app/play/text/unusual_settings_text.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "tests/app/statements/flaw_effects.h"
#include "tests/app/statements/prepared_elections.h"
#include "tests/app/statements/reason.h"

namespace app_tests::statements::reasons {
namespace {

using raft::Role;

NodeSet nodes_where(auto matches) {
    NodeSet nodes;
    for (NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (matches(node)) nodes.insert(node);
    }
    return nodes;
}

// Returns a pair that is greater for the more up-to-date of two logs.
std::pair<raft::Term, raft::Index> end_of(const raft::Log& log) {
    return {log.last_term(), log.last_index()};
}

using Check = bool (*)(const Reason&);

// Registers the statement "answer.<name>". The check must hold for each node that the sentence lists.
void add(Registry& registry, std::string_view name, Check check) {
    registry.statement("answer." + std::string(name), [check](const Phrase& said, const Context& context) {
        if (!said.has("nodes")) return check({said, context, raft::kNobody});
        const NodeSet listed = said.nodes("nodes");
        const auto is_listed_and_passes = [&](NodeId one) {
            return listed.contains(one) && check({said, context, one});
        };
        return !listed.empty() && nodes_where(is_listed_and_passes) == listed;
    });
}

void add_facts(Registry& registry) {
    add(registry, "time_stopped", [](const Reason& r) { return r.world().config.time_mode == sim::TimeMode::Manual; });
    add(registry, "stopped", [](const Reason& r) { return !r.server(r.one).up; });
    add(registry, "paused", [](const Reason& r) { return r.server(r.one).paused; });
    add(registry, "disconnected",
        [](const Reason& r) { return r.link_fails(r.node(), r.one) && r.link_fails(r.one, r.node()); });
    add(registry, "disconnected.outgoing",
        [](const Reason& r) { return r.link_fails(r.node(), r.one) && !r.link_fails(r.one, r.node()); });
    add(registry, "disconnected.incoming",
        [](const Reason& r) { return !r.link_fails(r.node(), r.one) && r.link_fails(r.one, r.node()); });
    add(registry, "too_slow", [](const Reason& r) {
        const sim::Timing& timing = r.world().config.timing;
        const auto latency = [&](NodeId from, NodeId to) {
            const sim::Range* own = r.world().network.latency(from, to);
            return (own != nullptr ? *own : timing.latency).min + sim::disk_time(r.world(), from);
        };
        const sim::Range timeout = r.world().servers[r.node()].own_timeout.value_or(timing.election);
        const sim::Time fastest_round_trip =
            r.one == r.node() ? sim::disk_time(r.world(), r.one) : latency(r.node(), r.one) + latency(r.one, r.node());
        return sim::to_node_time(r.server(r.node()), fastest_round_trip) >= timeout.max;
    });
    add(registry, "not_member", [](const Reason& r) { return !r.state(r.node()).configuration.contains(r.one); });
    add(registry, "no_timer", [](const Reason& r) {
        return !r.state(r.one).configuration.contains(r.one) && r.server(r.one).timer_due == sim::kNever;
    });
    add(registry, "later_term", [](const Reason& r) { return r.state(r.one).current_term == r.term(); });
    add(registry, "voted_for_other", [](const Reason& r) {
        return r.state(r.one).current_term == r.term() && r.state(r.one).voted_for == r.peer();
    });
    add(registry, "newer_log",
        [](const Reason& r) { return end_of(r.state(r.one).log) > end_of(r.state(r.node()).log); });
    add(registry, "not_reported", [](const Reason& r) { return !sim::Capabilities(r.world()).knows_log(r.one); });
    add(registry, "rule_disabled", [](const Reason& r) {
        const raft::Rule rule = rule_named(r.said.phrase("rule"));
        return r.state(r.one).options.disabled_rules.contains(rule) && r.ever([&](const Event& event) {
            return event.node == r.one && event.as<Acted>() != nullptr &&
                   event.as<Acted>()->event.ignored.contains(rule);
        });
    });
    add(registry, "makes_mistake", [](const Reason& r) {
        return r.any_step([&](const Step& step) { return step.node == r.one && is_changed_by(step, r.mistake()); });
    });
    add(registry, "by_mistake",
        [](const Reason& r) { return r.mistake() == raft::Mistake::HalfIsMajority && makes(r.state(0), r.mistake()); });
    add(registry, "rejects_leader", [](const Reason& r) {
        const raft::Node& leader = r.state(r.peer());
        return r.state(r.node()).current_term == r.term() && leader.role == Role::Leader &&
               leader.current_term == r.said.number("peer_term") && leader.current_term < r.term() &&
               !leader.options.disabled_rules.contains(raft::Rule::AppendOnlyFromCurrentTerm);
    });
    add(registry, "no_leader", [](const Reason& r) { return !sim::current_leader(r.world()); });
    add(registry, "won_term", [](const Reason& r) {
        return r.server(r.node()).up && r.state(r.node()).role == Role::Leader &&
               r.state(r.node()).current_term == r.term();
    });
    add(registry, "leader_stopped", [](const Reason& r) {
        return !r.server(r.node()).up && r.any_step([&](const Step& step) {
            return step.node == r.node() && step.after().role == Role::Leader && step.after().current_term == r.term();
        });
    });
    add(registry, "leader_paused", [](const Reason& r) {
        return r.server(r.node()).paused && r.state(r.node()).role == Role::Leader &&
               r.state(r.node()).current_term == r.term();
    });
    add(registry, "no_candidate", [](const Reason& r) {
        return std::ranges::none_of(r.world().servers, [](const sim::Server& server) {
            return !server.paused && server.node.role == Role::Candidate;
        });
    });
    add(registry, "not_candidate", [](const Reason& r) { return r.state(r.node()).role != Role::Candidate; });
    add(registry, "transferring", [](const Reason& r) { return r.state(r.node()).transfer.transferee == r.peer(); });
}

void add_tallies(Registry& registry) {
    // These map a node to the nodes that it has counted. kCopies and kConfirmations return such a function.
    static constexpr auto kVotes = [](const raft::Node& node) { return node.votes_granted; };
    static constexpr auto kPreVotes = [](const raft::Node& node) { return node.pre_votes.granted; };
    static constexpr auto kCopies = [](const Reason& r) {
        return [&r](const raft::Node& leader) {
            return nodes_where([&](NodeId id) { return leader.match_index[id] >= r.index(); });
        };
    };
    static constexpr auto kConfirmations = [](const Reason& r) {
        return [&r](const raft::Node& leader) {
            const auto read = std::ranges::find(leader.reads.waiting, std::get<why::IsAnswered>(r.asked().claim).client,
                                                &raft::WaitingRead::client);
            return nodes_where([&](NodeId id) {
                return read != leader.reads.waiting.end() &&
                       (id == leader.id || leader.reads.confirmed[id] >= read->round);
            });
        };
    };
    add(registry, "votes", [](const Reason& r) { return r.is_present_tally(kVotes); });
    static constexpr Check kIsFinalTallyOfTerm = [](const Reason& r) {
        return r.is_final_tally([&](const raft::Node& candidate) {
            return candidate.current_term == r.term() ? kVotes(candidate) : raft::NodeSet();
        });
    };
    add(registry, "votes.final", kIsFinalTallyOfTerm);
    add(registry, "pre_votes", [](const Reason& r) { return r.is_present_tally(kPreVotes); });
    add(registry, "pre_votes.final", [](const Reason& r) { return r.is_final_tally(kPreVotes); });
    add(registry, "copies", [](const Reason& r) { return r.is_present_tally(kCopies(r)); });
    add(registry, "copies.final", [](const Reason& r) { return r.is_final_tally(kCopies(r)); });
    add(registry, "votes.alone", [](const Reason& r) { return r.is_present_tally(kVotes); });
    add(registry, "votes.alone.final", kIsFinalTallyOfTerm);
    add(registry, "votes.none.final", [](const Reason& r) { return r.is_final_tally(kVotes); });
    add(registry, "pre_votes.alone", [](const Reason& r) { return r.is_present_tally(kPreVotes); });
    add(registry, "pre_votes.alone.final", [](const Reason& r) { return r.is_final_tally(kPreVotes); });
    add(registry, "copies.alone", [](const Reason& r) { return r.is_present_tally(kCopies(r)); });
    add(registry, "copies.alone.final", [](const Reason& r) { return r.is_final_tally(kCopies(r)); });
    add(registry, "confirmations", [](const Reason& r) { return r.is_present_tally(kConfirmations(r)); });
    add(registry, "confirmations.final", [](const Reason& r) { return r.is_final_tally(kConfirmations(r)); });
    add(registry, "followers", [](const Reason& r) {
        return r.is_final_tally(
            [](const raft::Node& leader) { return leader.recently_active.union_with({leader.id}); });
    });
    // Only a node that does not count itself can count nobody.
    static constexpr Check kCountsNobody = [](const Reason& r) {
        return r.now_or_later(r.node(), [&](const raft::Node& node) {
            const bool is_left_out =
                !node.configuration.members.contains(node.id) ||
                (node.configuration.is_joint() && !node.configuration.old_members.contains(node.id));
            return r.is_tally_of(node, {}) && (node.options.slow_disk || is_left_out);
        });
    };
    for (const std::string_view name : {"counts_nobody", "votes.none", "copies.none"})
        add(registry, name, kCountsNobody);
    add(registry, "stores", [](const Reason& r) { return r.is_about_request() || r.has_entry(r.state(r.one)); });
    add(registry, "own_disk", [](const Reason& r) { return r.state(r.node()).options.slow_disk; });
}

void add_message_outcomes(Registry& registry) {
    add(registry, "request_later", [](const Reason& r) {
        return r.in_future([&](const Event& event) {
            const auto* message = event.as<Transmitted>();
            return message != nullptr && message->kind == MessageKind::Sent &&
                   r.is_request(message->in_flight.message) && r.is_at_time(event.at);
        });
    });
    add(registry, "request_held", [](const Reason& r) { return r.is_held(&Reason::is_request); });
    add(registry, "request_in_flight", [](const Reason& r) { return r.is_in_flight(&Reason::is_request); });
    add(registry, "request_cut", [](const Reason& r) { return r.is_cut(&Reason::is_request); });
    add(registry, "request_lost", [](const Reason& r) { return r.is_lost_by_chance(&Reason::is_request); });
    add(registry, "request_dropped", [](const Reason& r) { return r.is_dropped(&Reason::is_request); });
    add(registry, "reply_held", [](const Reason& r) { return r.is_held(&Reason::is_reply); });
    add(registry, "reply_in_flight", [](const Reason& r) { return r.is_in_flight(&Reason::is_reply); });
    add(registry, "reply_cut", [](const Reason& r) { return r.is_cut(&Reason::is_reply); });
    add(registry, "reply_lost", [](const Reason& r) { return r.is_lost_by_chance(&Reason::is_reply); });
    add(registry, "reply_dropped", [](const Reason& r) { return r.is_dropped(&Reason::is_reply); });
    // Returns whether the listed node was or will be killed in a state that `in_state` accepts.
    static constexpr auto kCrashes = [](const Reason& r, auto in_state) {
        return r.ever([&](const Event& event) {
            return event.node == r.one && event.as<Applied>() != nullptr &&
                   std::holds_alternative<sim::Kill>(event.as<Applied>()->input) &&
                   in_state(event.as<Applied>()->node_before);
        });
    };
    add(registry, "receiver_stopped",
        [](const Reason& r) { return kCrashes(r, [](const raft::Node&) { return true; }); });
    add(registry, "reply_undone",
        [](const Reason& r) { return kCrashes(r, [](const raft::Node& node) { return node.options.slow_disk; }); });
    add(registry, "reply_ignored", [](const Reason& r) {
        return r.any_step([&](const Step& step) {
            return step.node == r.node() && step.message && r.is_reply(*step.message) &&
                   step.before.votes_granted == step.after().votes_granted &&
                   step.before.pre_votes == step.after().pre_votes &&
                   step.before.match_index == step.after().match_index;
        });
    });
    add(registry, "nothing_sent", [](const Reason& r) {
        return !r.future_step([&](const Step& step) {
            return step.node == r.node() && std::ranges::any_of(step.sent, [&](const raft::Message& message) {
                       return message.to == r.one && raft::entries_sent_by(message.body);
                   });
        });
    });
    add(registry, "entry_not_sent", [](const Reason& r) {
        const auto& all = r.world().network.in_flight();
        return std::none_of(all.begin(), all.end(), [&](const sim::InFlight* message) {
            const auto sent = raft::entries_sent_by(message->message.body);
            return r.is_request(message->message) && message->message.term == r.state(r.node()).current_term && sent &&
                   sent->prev_index < r.index() && sent->last_index() >= r.index();
        });
    });
}

void add_refusals(Registry& registry) {
    static constexpr Check kIsAhead = [](const Reason& r) {
        return r.refuses([&](const Step& step, const raft::Message& request) {
            return step.before.current_term == r.term() && r.term() > request.term && request.from == r.node() &&
                   r.has_right_tense(step, r.state(r.one).current_term == r.term());
        });
    };
    add(registry, "refused",
        [](const Reason& r) { return r.refuses([](const Step&, const raft::Message&) { return true; }); });
    static constexpr Check kVotesForOther = [](const Reason& r) {
        const NodeId vote = r.said.has("peer") ? r.peer() : r.one;
        const auto has_voted = [&](const raft::Node& voter) {
            return voter.voted_for == vote && voter.current_term == r.term();
        };
        return vote != r.node() && r.refuses([&](const Step& step, const raft::Message&) {
            return has_voted(step.before) && r.has_right_tense(step, has_voted(r.state(r.one)));
        });
    };
    for (const std::string tense : {"", ".later"}) {
        add(registry, "refused.vote_only_in_current_term" + tense, kIsAhead);
        add(registry, "refused.append_only_from_current_term" + tense, kIsAhead);
        add(registry, "refused.vote_once_per_term" + tense, kVotesForOther);
        add(registry, "voted_for_itself" + tense, kVotesForOther);
    }
    add(registry, "holds_vote", [](const Reason& r) {
        const auto holds_it = [&](const raft::Node& node) { return node.id == r.one && node.voted_for == r.peer(); };
        const auto held_it = [&](const auto& step) { return holds_it(step->before); };
        const Recording& future = r.future();
        return r.mistake() == raft::Mistake::VoteNotCleared && makes(r.state(r.one), r.mistake()) &&
               (holds_it(r.state(r.one)) || std::ranges::any_of(r.context.moment.past().steps, held_it) ||
                std::ranges::any_of(future.steps, held_it));
    });
    add(registry, "refused_by_mistake", [](const Reason& r) {
        return r.refuses([&](const Step& step, const raft::Message&) { return is_changed_by(step, r.mistake()); }) ||
               r.is_refused_by_mistake();
    });
    add(registry, "refused.vote_only_if_up_to_date", [](const Reason& r) {
        return r.refuses([](const Step& step, const raft::Message& request) {
            const auto is_older = [&](const auto& body) {
                if constexpr (requires { body.last_log_term; })
                    return std::pair(body.last_log_term, body.last_log_index) < end_of(step.before.log);
                return false;
            };
            return std::visit(is_older, request.body);
        });
    });
    add(registry, "refused.disregard_candidates", [](const Reason& r) {
        return r.refuses([](const Step& step, const raft::Message&) {
            return step.before.leader != raft::kNobody ||
                   step.before.options.extensions.contains(raft::Rule::ReadByLease);
        });
    });
    add(registry, "refused.append_only_if_previous_matches", [](const Reason& r) {
        return r.refuses([&](const Step& step, const raft::Message& request) {
            const auto sent = raft::entries_sent_by(request.body);
            return sent && sent->prev_index == r.index() && sent->prev_term == r.term() &&
                   !sim::contains_entry(step.before.log, {r.index(), r.term()});
        });
    });
    add(registry, "refused.follow_leader_of_this_term", [](const Reason& r) {
        return r.refuses([](const Step& step, const raft::Message&) { return step.after().role == Role::Leader; });
    });
    add(registry, "refused.append_only_as_leader", [](const Reason& r) {
        return r.refuses([](const Step& step, const raft::Message& request) {
            return request.from == raft::kClientSide && step.before.role != Role::Leader;
        });
    });
    add(registry, "refused.refuse_while_handing_over", [](const Reason& r) {
        return r.refuses([&](const Step& step, const raft::Message& request) {
            return request.from == raft::kClientSide && step.before.transfer.transferee == r.peer();
        });
    });
}

// Returns the nodes that hear from a majority between two of their timeouts, in an election that begins in the future.
NodeSet heard_by_majority(const Reason& r) {
    NodeSet found;
    // For each node: who has replied since its last timeout (nullopt before the first), and its term after that
    // timeout.
    std::array<std::optional<NodeSet>, raft::kMaxNodes> heard;
    std::array<raft::Term, raft::kMaxNodes> terms{};
    for (const auto& step : r.future().steps) {
        if (step->timer_fired) {
            heard[step->node] = NodeSet{step->node};
            terms[step->node] = step->after().current_term;
        }
        const bool is_reply = step->message && name_of(step->message->body).ends_with("VoteReply") &&
                              step->message->term == terms[step->node];
        const bool is_within_first_timeout = step->world.now - r.world().now < r.world().config.timing.election.max;
        if (!heard[step->node] || !is_reply || is_within_first_timeout) continue;
        heard[step->node]->insert(step->message->from);
        if (step->after().configuration.quorum(*heard[step->node]).is_reached()) found.insert(step->node);
    }
    return found;
}

// Returns whether several nodes have votes in the term, and none wins it before, during or after the run so far.
bool is_split(const Reason& r, bool with_future_votes) {
    NodeSet candidates;
    const auto note_vote = [&](const auto& state) {
        if (state.current_term == r.term() && state.voted_for != raft::kNobody) candidates.insert(state.voted_for);
    };
    std::ranges::for_each(r.world().config.disks, note_vote);
    const bool is_won = r.any_step([&](const Step& step) {
        if (with_future_votes || step.world.now <= r.world().now) note_vote(step.after());
        return step.after().current_term == r.term() && step.after().role == Role::Leader;
    });
    return !is_won && !is_decided_before_run(r.context.moment, r.term()) && candidates.size() > 1;
}

void add_elections(Registry& registry) {
    add(registry, "election_starts", [](const Reason& r) { return r.acts_at_time(NodeEventKind::StartsElection); });
    add(registry, "pre_vote_starts", [](const Reason& r) { return r.acts_at_time(NodeEventKind::RequestsPreVotes); });
    add(registry, "elected", [](const Reason& r) { return r.acts_at_time(NodeEventKind::BecomesLeader); });
    add(registry, "steps_down", [](const Reason& r) { return r.acts_at_time(NodeEventKind::StepsDown); });
    add(registry, "follower_until", [](const Reason& r) {
        const auto change = std::ranges::find_if(r.future().steps, [&](const auto& step) {
            return step->node == r.node() &&
                   (step->after().role != Role::Follower || step->after().current_term != r.term());
        });
        return r.state(r.node()).role == Role::Follower && r.state(r.node()).current_term == r.term() &&
               change != r.future().steps.end() && r.is_at_time((*change)->world.now) &&
               r.acts(NodeEventKind::StartsElection,
                      [&](const Event& event, const raft::NodeEvent&) { return r.is_at_time(event.at); });
    });
    add(registry, "split_vote", [](const Reason& r) { return is_split(r, r.asked().branch != nullptr); });
    add(registry, "split_vote.later", [](const Reason& r) { return is_split(r, /*with_future_votes=*/true); });
    add(registry, "can_still_win", [](const Reason& r) {
        const Recording election = record_future(r.world(), 0, inputs_of_election(r.world(), r.node()));
        return std::ranges::any_of(election.steps, [&](const auto& step) {
            return step->node == r.node() && step->after().role == Role::Leader &&
                   step->after().current_term == r.term();
        });
    });
    add(registry, "only_one_heard", [](const Reason& r) { return heard_by_majority(r).without({r.node()}).empty(); });
    add(registry, "nobody_heard", [](const Reason& r) { return heard_by_majority(r).empty(); });
    add(registry, "timer_reset", [](const Reason& r) {
        const auto is_reset_by_peer = [&](const auto& step) {
            return step->node == r.node() && step->message && step->message->from == r.peer() &&
                   step->world.servers[step->node].timer_armed == step->world.now;
        };
        return std::ranges::count_if(r.future().steps, is_reset_by_peer) > 1;
    });
    add(registry, "learns_term", [](const Reason& r) {
        return r.future_step([&](const Step& step) {
            return step.node == r.node() && step.message && step.message->from == r.peer() &&
                   step.before.current_term < r.term() && step.after().current_term == r.term();
        });
    });
    add(registry, "no_quorum_check",
        [](const Reason& r) { return !r.world().config.options.extensions.contains(raft::Rule::CheckQuorum); });
}

void add_entries(Registry& registry) {
    static constexpr auto kCommitsOther = [](const Reason& r, const Step& step) {
        return step.after().commit_index >= r.index() && sim::contains_entry(step.after().log, {r.index(), r.term()}) &&
               !r.has_entry(step.after());
    };
    add(registry, "never_committed", [](const Reason& r) {
        const raft::Index index = r.asked().entry(r.world()).index;
        const auto has_committed_other = [&](const Step& step) {
            return step.world.now <= r.world().now && kCommitsOther(r, step);
        };
        const auto commits_asked_entry = [&](const Step& step) {
            return step.after().commit_index >= index && r.has_entry(step.after());
        };
        return r.index() <= index && r.any_step(has_committed_other) && !r.any_step(commits_asked_entry);
    });
    add(registry, "other_committed", [](const Reason& r) {
        // If followers may append, two different entries can have the same index and term.
        const auto holder = [](const auto& claim) {
            if constexpr (requires { claim.node; }) return claim.node;
            return raft::kNobody;
        };
        const raft::Entry& own = r.state(std::visit(holder, r.asked().claim)).log.at(r.index());
        return r.any_step([&](const Step& step) {
            const raft::Node& node = step.after();
            return node.commit_index >= r.index() && sim::contains_entry(node.log, {r.index(), r.term()}) &&
                   node.log.at(r.index()) != own;
        });
    });
    add(registry, "stale_match_index", [](const Reason& r) {
        return r.state(r.node()).match_index[r.peer()] == r.index() && r.state(r.peer()).log.last_index() < r.index();
    });
    add(registry, "request_committed", [](const Reason& r) {
        const sim::EntryId id = r.asked().entry(r.world());
        const auto holder = std::ranges::find_if(r.world().servers,
                                                 [&](const sim::Server& server) { return r.has_entry(server.node); });
        const raft::Entry& entry = holder->node.log.at(id.index);
        return r.any_step([&](const Step& step) {
            const raft::Node& node = step.after();
            return node.commit_index >= r.index() && node.log.at(r.index()).client == entry.client &&
                   node.log.at(r.index()).request == entry.request;
        });
    });
    // No node that is up has committed the entry. In correct Raft a commit is final, so none may have done so earlier.
    add(registry, "not_committed", [](const Reason& r) {
        const auto has_committed = [&](const raft::Node& node) {
            return node.commit_index >= r.asked().entry(r.world()).index && r.has_entry(node);
        };
        const auto did_commit = [&](const Step& step) {
            return step.world.now <= r.world().now && has_committed(step.after());
        };
        return std::ranges::none_of(
                   r.world().servers,
                   [&](const sim::Server& server) { return server.up && has_committed(server.node); }) &&
               (may_replace_committed(r.world().config.options) || !r.any_step(did_commit));
    });
    add(registry, "known_committed",
        [](const Reason& r) { return r.state(r.one).commit_index >= r.asked().entry(r.world()).index; });
    add(registry, "leader_unaware", [](const Reason& r) { return r.state(r.node()).commit_index < r.index(); });
    add(registry, "leader_lacks", [](const Reason& r) {
        return r.now_or_later(r.node(), [&](const raft::Node& node) {
            return node.role == Role::Leader && node.current_term == r.term() &&
                   (r.is_about_request() || !r.has_entry(node));
        });
    });
    add(registry, "leader_lacks_committed", [](const Reason& r) {
        return r.index() == r.asked().entry(r.world()).index && r.index() <= r.world().committed.index &&
               r.now_or_later(r.node(), [&](const raft::Node& node) {
                   return node.role == Role::Leader && node.current_term == r.term() && !r.has_entry(node);
               });
    });
    add(registry, "old_term_alone", [](const Reason& r) {
        return r.now_or_later(r.node(), [&](const raft::Node& node) {
            return node.role == Role::Leader && node.current_term > r.term() &&
                   node.log.last_term() < node.current_term;
        });
    });
    add(registry, "old_term_with", [](const Reason& r) {
        return r.now_or_later(r.node(), [&](const raft::Node& node) {
            return node.role == Role::Leader && node.current_term > r.term() &&
                   sim::contains_entry(node.log, {r.index(), node.current_term});
        });
    });
    add(registry, "lacks_entries", [](const Reason& r) {
        return r.common_and_last(r.node()) == std::pair(r.index() - 1, r.index() - 1) &&
               r.state(r.peer()).log.last_index() >= r.index();
    });
    add(registry, "extra_entries", [](const Reason& r) {
        return r.common_and_last(r.peer()) == std::pair(r.index() - 1, r.index() - 1) &&
               r.state(r.node()).log.last_index() >= r.index();
    });
    add(registry, "conflicting_entries",
        [](const Reason& r) { return r.state(r.node()).log.at(r.index()) != r.state(r.peer()).log.at(r.index()); });
}

void add_changes_and_clients(Registry& registry) {
    static constexpr Check kAwaitsCommit = [](const Reason& r) {
        return r.now_or_later(r.node(), [&](const raft::Node& node) {
            return node.configuration_index == r.index() && node.commit_index < r.index();
        });
    };
    add(registry, "change_waits", [](const Reason& r) { return !r.state(r.node()).target_members.empty(); });
    add(registry, "change_waits.change_one_at_a_time", kAwaitsCommit);
    add(registry, "change_waits.end_joint_consensus", kAwaitsCommit);
    add(registry, "change_waits.commit_before_change",
        [](const Reason& r) { return raft::committed_term(r.state(r.node())) != r.state(r.node()).current_term; });
    add(registry, "change_waits.catch_up_before_voting", [](const Reason& r) {
        return r.now_or_later(r.node(), [&](const raft::Node& node) {
            return node.target_members.contains(r.peer()) && node.match_index[r.peer()] < node.commit_index;
        });
    });
    add(registry, "change_waits.refuse_while_handing_over",
        [](const Reason& r) { return r.state(r.node()).transfer.transferee == r.peer(); });

    static constexpr auto kClient = [](const Reason& r) -> const sim::Client& {
        return *sim::find_client(r.world(), std::get<why::IsAnswered>(r.asked().claim).client);
    };
    static constexpr auto kQueuesRead = [](const Reason& r, auto in_state) {
        return r.any_step([&](const Step& step) {
            const auto& waiting = step.after().reads.waiting;
            return step.node == r.node() &&
                   std::ranges::count(waiting, kClient(r).id, &raft::WaitingRead::client) > 0 && in_state(step.after());
        });
    };
    add(registry, "gave_up", [](const Reason& r) {
        return kClient(r).state != sim::Client::State::Waiting && r.is_at_time(kClient(r).ended);
    });
    add(registry, "appends", [](const Reason& r) {
        return r.any_step([&](const Step& step) {
            const raft::Node& node = step.after();
            return step.node == r.node() && node.log.last_index() >= r.index() &&
                   node.log.at(r.index()).client == kClient(r).id &&
                   node.log.at(r.index()).request == kClient(r).request;
        });
    });
    add(registry, "entry_removed", [](const Reason& r) {
        return r.any_step([&](const Step& step) {
            return step.node == r.node() && std::ranges::any_of(step.sent, [&](const raft::Message& message) {
                       const auto* reply = std::get_if<raft::ClientReply>(&message.body);
                       return reply != nullptr && reply->client == kClient(r).id &&
                              reply->outcome == raft::Outcome::Lost;
                   });
        });
    });
    add(registry, "no_lease", [](const Reason& r) {
        return kQueuesRead(
            r, [](const raft::Node& node) { return node.options.extensions.contains(raft::Rule::ReadByLease); });
    });
    add(registry, "read_needs_own_term", [](const Reason& r) {
        return kQueuesRead(r, [](const raft::Node& node) { return raft::committed_term(node) != node.current_term; });
    });
}

// Registers the reasons why an entry can still be lost, or a failure can stop the cluster. They are checked for the
// facts that they name; tests/check and tests/practice check that no such threat is missed.
void add_all_futures(Registry& registry) {
    // Returns whether {nodes} is a quorum in some configuration of the run. Any set passes during joint consensus.
    static constexpr auto kIsMajority = [](const Reason& r) {
        return r.any_step([&](const Step& step) {
            return step.after().configuration.quorum(r.said.nodes("nodes")).is_reached();
        }) || r.state(r.node()).configuration.is_joint();
    };
    add(registry, "leads_without", [](const Reason& r) {
        return r.state(r.node()).role == Role::Leader && r.state(r.node()).current_term == r.term() &&
               !r.has_entry(r.state(r.node()));
    });
    add(registry, "can_lead", [](const Reason& r) {
        const raft::Node& node = r.state(r.node());
        const bool would_vote = end_of(r.state(r.one).log) <= end_of(node.log);
        return !r.has_entry(node) && would_vote && node.configuration.quorum(r.said.nodes("nodes")).is_reached();
    });
    add(registry, "can_lead_after_append", [](const Reason& r) {
        const raft::Node& node = r.state(r.node());
        return node.role != Role::Follower && node.current_term == r.term() && !r.has_entry(node) &&
               r.state(r.one).log.last_term() <= r.term() && kIsMajority(r);
    });
    add(registry, "can_lead_after_overwrite", [](const Reason& r) {
        return r.has_entry(r.state(r.peer())) && sim::first_conflict(r.world()) != 0 && kIsMajority(r);
    });
    add(registry, "loss_undecided",
        [](const Reason& r) { return r.state(r.node()).commit_index < r.asked().entry(r.world()).index; });
    add(registry, "can_lead_after_crash", [](const Reason& r) { return !r.world().writes.empty() && kIsMajority(r); });
    add(registry, "can_lead_after_update", [](const Reason& r) { return kIsMajority(r); });
    add(registry, "others_can_lead", [](const Reason& r) {
        return !sim::contains_entry(r.server(r.one).disk.log, r.asked().entry(r.world())) ||
               !r.world().writes.empty() || r.world().committed.term > r.asked().entry(r.world()).term ||
               r.state(r.one).commit_index < r.asked().entry(r.world()).index;
    });
    static constexpr auto kHasUnusualTiming = [](const Reason& r) {
        return r.any_step([](const Step& step) { return step.world.config.timing != sim::Timing{}; }) ||
               app::has_link_latencies(r.world());
    };
    add(registry, "no_spare_node", [](const Reason& r) {
        return elects_after_failures(r.world(), 0) && (!elects_after_failures(r.world(), 1) || kHasUnusualTiming(r));
    });
    add(registry, "no_majority",
        [](const Reason& r) { return !elects_after_failures(r.world(), 0) || kHasUnusualTiming(r); });
    add(registry, "logs_limit_votes", [](const Reason& r) {
        return std::ranges::any_of(r.world().servers, [&](const sim::Server& server) {
            return end_of(server.node.log) != end_of(r.state(0).log);
        });
    });
}

const Registration kReasons([](Registry& registry) {
    registry.labels({"answer.client", "answer.request", "answer.quorum", "answer.quorum_of", "answer.if_timer_fired"});
    for (const auto add_group : {add_facts, add_tallies, add_message_outcomes, add_refusals, add_elections, add_entries,
                                 add_changes_and_clients, add_all_futures})
        add_group(registry);
    registry.rare({"answer.change_waits", "answer.change_waits.refuse_while_handing_over", "answer.known_committed",
                   "answer.not_reported", "answer.refused", "answer.refused_by_mistake", "answer.nothing_sent"});
});

} // namespace
} // namespace app_tests::statements::reasons
