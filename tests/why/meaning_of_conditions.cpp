#include "raft/core/message.h"
#include "raft/sim/logs.h"
#include "tests/why/meaning.h"

namespace why_tests {
namespace {

using raft::Message;
using raft::NodeEventKind;
using sim::MessageEvent;
using why::Condition;
using why::Hindrance;
using why::Need;
using why::Status;

// Returns the objection unless `is` holds for all of `nodes`.
template <class Is>
std::string unless_all(const Moment& moment, raft::NodeSet nodes, const char* objection, Is is) {
    for (const sim::Server& server : moment.now().servers) {
        if (nodes.contains(server.node.id) && !is(server)) return objection;
    }
    return {};
}

bool campaigns(const Moment::EventRecord& node_event) {
    return node_event.kind == NodeEventKind::StartsElection || node_event.kind == NodeEventKind::RequestsPreVotes;
}

std::string objection_to_candidacy(const Condition& stated, const Moment& moment) {
    if (stated.status == Status::Met) {
        return unless(moment.server(stated.node).node.role == raft::Role::Candidate, "it is no candidate");
    }
    if (stated.status != Status::Waits || stated.due == sim::kNever) return {};
    const auto then = [&](const Moment::EventRecord& one) {
        return campaigns(one) && one.node == stated.node && one.at == stated.due;
    };
    if (!moment.has_node_event(When::Later, then)) return "it does not start an election then";
    const raft::Configuration members = sim::configuration_of(moment.now());
    const auto before = [&](const Moment::EventRecord& one) {
        return one.kind == NodeEventKind::StartsElection && one.at < stated.due && members.contains(one.node);
    };
    return unless(stated.need != Need::HasCandidate || !moment.has_node_event(When::Later, before),
                  "another node starts an election earlier");
}

std::string objection_to_leader(const Condition& stated, const Moment& moment) {
    const auto leads_term = [&](NodeId node) { return moment.leads(node) && moment.term(node) == stated.term; };
    if (stated.node != raft::kNobody) {
        const bool has_it = stated.index <= moment.server(stated.node).node.log.last_index();
        return unless(leads_term(stated.node) && has_it, "it does not lead that term, or lacks the entry");
    }
    if (stated.peer != raft::kNobody) return unless(leads_term(stated.peer), "it does not lead that term");
    const bool none = std::ranges::none_of(
        moment.now().servers, [&](const sim::Server& one) { return !one.paused && moment.leads(one.node.id); });
    return unless(none, "a running node leads");
}

std::string objection_to_entries(const Condition& stated, const Moment& moment) {
    if (stated.status != Status::Waits || moment.is_changing_members()) return {};
    const auto brings = [&](const Message& one) {
        const auto sent = raft::entries_sent_by(one.body);
        const bool by_snapshot = std::holds_alternative<raft::InstallSnapshot>(one.body);
        const bool by_entries = stated.index == 0 && sent && !sent->entries.empty();
        return one.from == stated.peer && one.to == stated.node && (by_snapshot || by_entries);
    };
    const auto steps_down = [&](const Moment::EventRecord& one) {
        return one.node == stated.peer && one.kind == NodeEventKind::StepsDown;
    };
    const bool comes = moment.is_in_flight(brings) || moment.has_arrived(brings) || moment.waits_for_disk(brings) ||
                       moment.has_message_event(When::Later, MessageEvent::Kind::Sent, brings);
    return unless(comes || moment.has_node_event(When::Later, steps_down), "it sends nothing");
}

std::string objection_to_silence(const Condition& stated, const Moment& moment) {
    if (stated.peer == raft::kNobody) return {};
    const raft::Node& leader = moment.server(stated.peer).node;
    const auto brings_new = [&](const Message& one) {
        const auto sent = raft::entries_sent_by(one.body);
        return sent && one.from == stated.peer && one.to == stated.node && sent->last_index() > leader.log.last_index();
    };
    return unless(!moment.has_message_event(When::Later, MessageEvent::Kind::Sent, brings_new), "it sends new entries");
}

// Checks the predicted result of an election that the node starts now.
std::string objection_to_election(const Condition& stated, const Moment& moment) {
    sim::World world = moment.now();
    const bool asks_first = world.config.options.extensions.contains(raft::Rule::PreVote);
    bool over = false;
    bool wins = false;
    int asked = 0;
    int elections = 0;
    raft::NodeSet votes;
    const auto on_event = [&](const sim::World& then, const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        if (acted == nullptr || event.node != stated.node || over) return;
        const NodeEventKind kind = acted->event.kind;
        asked += kind == NodeEventKind::RequestsPreVotes ? 1 : 0;
        elections += kind == NodeEventKind::StartsElection ? 1 : 0;
        wins = kind == NodeEventKind::BecomesLeader;
        if (wins) votes = then.servers[stated.node].recent.election.granted;
        over = wins || kind == NodeEventKind::StepsDown || asked > 1 || elections > 1;
    };
    sim::apply(world, sim::FireTimer{stated.node}, on_event);
    sim::advance(world, world.now + 2 * sim::kSecond, on_event);
    if (wins != (stated.status == Status::Met)) return wins ? "it wins" : "it does not win";
    const raft::Configuration& configuration = moment.server(stated.node).node.configuration;
    if (!wins || asks_first || configuration.is_joint()) return {};
    return unless(votes.intersection_with(configuration.members).without(stated.have).empty(),
                  "it wins with other votes");
}

// Could the node lead with these votes if the others fail? They elect it without its rivals and old messages.
std::string objection_to_threat(const Condition& stated, const Moment& moment) {
    const bool at_once = stated.which == why::Case::Usual;
    const raft::RuleSet extensions = moment.now().config.options.extensions;
    const bool any_may_campaign =
        !extensions.contains(raft::Rule::PreVote) && !extensions.contains(raft::Rule::DisregardCandidates);
    if (!at_once || !any_may_campaign) return {};
    sim::World world = moment.now();
    const auto apply_input = [&](const sim::Input& input) { sim::apply(world, input); };
    for (const sim::Server& server : moment.now().servers) {
        const NodeId node = server.node.id;
        // What has arrived at a paused node is lost if it stops.
        if (!stated.have.contains(node) || server.paused) apply_input(sim::Kill{node});
        if (stated.have.contains(node)) apply_input(sim::Restart{node});
    }
    for (const sim::InFlight* one : moment.now().network.in_flight())
        apply_input(sim::Drop{one->id});
    apply_input(sim::Heal{});
    apply_input(sim::Loss{0, {}, {}});
    apply_input(sim::Latency{{sim::kMillisecond, sim::kMillisecond}, {}, {}});
    const raft::Node& node = world.servers[stated.node].node;
    for (int tries = 0; tries < 5 && node.role != raft::Role::Leader; ++tries) { // it first learns the latest term
        apply_input(sim::FireTimer{stated.node});
        sim::advance(world, world.now + 4 * sim::kMillisecond + 4 * world.config.timing.disk);
    }
    return unless(node.role == raft::Role::Leader, "it cannot lead");
}

std::string objection_to_request(const Condition& stated, const Moment& moment) {
    if (stated.status == Status::Met) {
        return unless(stated.index <= moment.server(stated.node).node.log.last_index(), "it does not have it");
    }
    const bool is_lost = !stated.without.empty() && stated.without.front().by == Hindrance::Lost;
    const auto of_client = [](const Message& one) { return raft::client_of(one) != 0; };
    const bool lost = moment.has_message_event(When::Before, MessageEvent::Kind::Lost, of_client) ||
                      moment.has_message_event(When::Later, MessageEvent::Kind::Lost, of_client) ||
                      moment.server(stated.node).up_since > 0;
    if (is_lost && !lost) return "nothing was lost";
    return unless(stated.due == sim::kNever || moment.concerns_client(stated.due), "nothing happens then");
}

} // namespace

std::string objection_to(const Condition& stated, const Moment& moment) {
    const bool met = stated.status == Status::Met;
    const auto log = [&](NodeId node) -> const raft::Log& { return moment.server(node).node.log; };
    const auto has = [&](NodeId node, raft::Index index, raft::Term term) {
        return contains_entry(log(node), sim::EntryId{index, term});
    };
    switch (stated.need) {
        case Need::Runs: {
            const sim::Server& server = moment.server(stated.node);
            return unless(met == (server.up && !server.paused), met ? "it does not run" : "it runs");
        }
        case Need::LeaderHasIt: return objection_to_leader(stated, moment);
        case Need::HasLeader:
            return unless(!met || (moment.leads(stated.peer) && moment.term(stated.peer) == stated.term),
                          "it does not lead");
        case Need::StoredByMajority:
            return unless_all(moment, stated.have, "the leader does not count that copy", [&](const sim::Server& one) {
                return moment.server(stated.node).node.match_index[one.node.id] >= stated.index;
            });
        case Need::HeldByMajority:
            if (std::ranges::any_of(stated.without,
                                    [&](const why::Without& one) { return stated.have.contains(one.node); }))
                return "it names a node that has the entry as one of those without it";
            return unless_all(moment, stated.have, "a log lacks it",
                              [&](const sim::Server& one) { return stated.index <= sim::log_of(one).last_index(); });
        case Need::IsCommitted:
            return unless_all(moment, stated.have, "a node does not know it",
                              [&](const sim::Server& one) { return one.up && one.node.commit_index >= stated.index; });
        case Need::MajorityConnected:
            return unless_all(moment, stated.have, "a node is out of touch", [&](const sim::Server& one) {
                return one.node.id == stated.node ||
                       (one.up && !one.paused && !moment.is_cut(stated.node, one.node.id));
            });
        case Need::OfLeadersTerm:
            return unless(met == (log(stated.node).term_at(stated.index) == stated.term), "it is of another term");
        case Need::CarriedAlong:
            return unless(has(stated.node, stated.index, stated.term), "that entry is of another term");
        case Need::PreviousMatches:
            return unless(stated.index == 0 || met == has(stated.node, stated.index, stated.term),
                          "its log is otherwise");
        case Need::LeaderKnows:
            return unless(moment.leads(stated.node) && moment.server(stated.node).node.commit_index < stated.index,
                          "it knows it, or does not lead");
        case Need::HearsFromLeader:
            return unless(!met || !moment.now().network.link(stated.peer, stated.node).cut, "its link is cut");
        case Need::LeaderNotBehind:
        case Need::CandidateNotBehind:
            return unless(moment.term(stated.peer) == stated.term && moment.term(stated.node) == stated.other_term,
                          "the terms are others");
        case Need::VoteIsFree:
            return unless(met || moment.server(stated.node).node.voted_for == stated.peer,
                          "it has voted for another node");
        case Need::AsksLeader: return unless(!met || moment.leads(stated.node), "it does not lead");
        case Need::IsDue: {
            const auto arrives = [&](const Message& one) { return one.from == stated.node && one.to == stated.peer; };
            return unless(stated.due == sim::kNever ||
                              moment.has_message_event(When::Later, MessageEvent::Kind::Delivered, arrives),
                          "it does not arrive");
        }
        case Need::NobodyLeadsWithout: return objection_to_threat(stated, moment);
        case Need::Stands:
        case Need::HasCandidate: return objection_to_candidacy(stated, moment);
        case Need::EntriesCome: return objection_to_entries(stated, moment);
        case Need::IsSentLog: return objection_to_silence(stated, moment);
        case Need::WouldGetVotes: return objection_to_election(stated, moment);
        case Need::RequestIsTaken: return objection_to_request(stated, moment);
        default: return {};
    }
}

} // namespace why_tests
