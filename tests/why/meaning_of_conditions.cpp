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

// The first of `nodes` for which that is not so is enough to object.
template <class Is>
std::string unless_all(const Moment& moment, raft::NodeSet nodes, const char* objection, Is is) {
    for (const sim::Server& server : moment.now().servers) {
        if (nodes.contains(server.node.id) && !is(server)) return objection;
    }
    return {};
}

bool stands(const Moment::EventRecord& node_event) {
    return node_event.kind == NodeEventKind::StartsElection || node_event.kind == NodeEventKind::RequestsPreVotes;
}

std::string objection_to_candidacy(const Condition& said, const Moment& moment) {
    if (said.status == Status::Met) {
        return unless(moment.server(said.node).node.role == raft::Role::Candidate, "it is no candidate");
    }
    if (said.status != Status::Waits || said.due == sim::kNever) return {};
    const auto then = [&](const Moment::EventRecord& one) {
        return stands(one) && one.node == said.node && one.at == said.due;
    };
    if (!moment.has_node_event(When::Later, then)) return "it does not stand then";
    const raft::Configuration members = sim::configuration_of(moment.now());
    const auto before = [&](const Moment::EventRecord& one) {
        return one.kind == NodeEventKind::StartsElection && one.at < said.due && members.contains(one.node);
    };
    return unless(said.need != Need::HasCandidate || !moment.has_node_event(When::Later, before),
                  "another node stands before");
}

std::string objection_to_leader(const Condition& said, const Moment& moment) {
    const auto leads_term = [&](NodeId node) { return moment.leads(node) && moment.term(node) == said.term; };
    if (said.node != raft::kNobody) {
        const bool has_it = said.index <= moment.server(said.node).node.log.last_index();
        return unless(leads_term(said.node) && has_it, "it does not lead that term, or lacks the entry");
    }
    if (said.peer != raft::kNobody) return unless(leads_term(said.peer), "it does not lead that term");
    const bool none = std::ranges::none_of(
        moment.now().servers, [&](const sim::Server& one) { return !one.paused && moment.leads(one.node.id); });
    return unless(none, "a running node leads");
}

std::string objection_to_entries(const Condition& said, const Moment& moment) {
    if (said.status != Status::Waits || moment.is_changing_members()) return {};
    const auto brings = [&](const Message& one) {
        const auto sent = raft::entries_sent_by(one.body);
        const bool by_snapshot = std::holds_alternative<raft::InstallSnapshot>(one.body);
        const bool by_entries = said.index == 0 && sent && !sent->entries.empty();
        return one.from == said.peer && one.to == said.node && (by_snapshot || by_entries);
    };
    const auto steps_down = [&](const Moment::EventRecord& one) {
        return one.node == said.peer && one.kind == NodeEventKind::StepsDown;
    };
    const bool comes = moment.is_in_flight(brings) || moment.has_arrived(brings) || moment.waits_for_disk(brings) ||
                       moment.has_message_event(When::Later, MessageEvent::Kind::Sent, brings);
    return unless(comes || moment.has_node_event(When::Later, steps_down), "it sends nothing");
}

std::string objection_to_silence(const Condition& said, const Moment& moment) {
    if (said.peer == raft::kNobody) return {};
    const raft::Node& leader = moment.server(said.peer).node;
    const auto brings_new = [&](const Message& one) {
        const auto sent = raft::entries_sent_by(one.body);
        return sent && one.from == said.peer && one.to == said.node && sent->last_index() > leader.log.last_index();
    };
    return unless(!moment.has_message_event(When::Later, MessageEvent::Kind::Sent, brings_new), "it sends new entries");
}

// What comes of an election that the node begins now.
std::string objection_to_election(const Condition& said, const Moment& moment) {
    sim::World world = moment.now();
    const bool asks_first = world.config.options.extensions.contains(raft::Rule::PreVote);
    bool over = false;
    bool wins = false;
    int asked = 0;
    int stood = 0;
    raft::NodeSet votes;
    const auto look = [&](const sim::World& then, const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        if (acted == nullptr || event.node != said.node || over) return;
        const NodeEventKind kind = acted->event.kind;
        asked += kind == NodeEventKind::RequestsPreVotes ? 1 : 0;
        stood += kind == NodeEventKind::StartsElection ? 1 : 0;
        wins = kind == NodeEventKind::BecomesLeader;
        if (wins) votes = then.servers[said.node].recent.election.granted;
        over = wins || kind == NodeEventKind::StepsDown || asked > 1 || stood > 1;
    };
    sim::apply(world, sim::FireTimer{said.node}, look);
    sim::advance(world, world.now + 2 * sim::kSecond, look);
    if (wins != (said.status == Status::Met)) return wins ? "it wins" : "it does not win";
    const raft::Configuration& configuration = moment.server(said.node).node.configuration;
    if (!wins || asks_first || configuration.is_joint()) return {};
    return unless(votes.intersection_with(configuration.members).without(said.have).empty(),
                  "it wins with other votes");
}

// Could the node lead with these votes if the others fail? They elect it without its rivals and old messages.
std::string objection_to_threat(const Condition& said, const Moment& moment) {
    const bool at_once = said.which == why::Case::Usual;
    const raft::RuleSet extensions = moment.now().config.options.extensions;
    const bool any_may_stand =
        !extensions.contains(raft::Rule::PreVote) && !extensions.contains(raft::Rule::DisregardCandidates);
    if (!at_once || !any_may_stand) return {};
    sim::World world = moment.now();
    const auto act = [&](const sim::Input& input) { sim::apply(world, input); };
    for (const sim::Server& server : moment.now().servers) {
        const NodeId node = server.node.id;
        // What has arrived at a paused node is lost if it stops.
        if (!said.have.contains(node) || server.paused) act(sim::Kill{node});
        if (said.have.contains(node)) act(sim::Restart{node});
    }
    for (const sim::InFlight* one : moment.now().network.in_flight())
        act(sim::Drop{one->id});
    act(sim::Heal{});
    act(sim::Loss{0, {}, {}});
    act(sim::Latency{{sim::kMillisecond, sim::kMillisecond}, {}, {}});
    const raft::Node& node = world.servers[said.node].node;
    for (int tries = 0; tries < 5 && node.role != raft::Role::Leader; ++tries) { // it first learns the latest term
        act(sim::FireTimer{said.node});
        sim::advance(world, world.now + 4 * sim::kMillisecond + 4 * world.config.timing.disk);
    }
    return unless(node.role == raft::Role::Leader, "it cannot lead");
}

std::string objection_to_request(const Condition& said, const Moment& moment) {
    if (said.status == Status::Met) {
        return unless(said.index <= moment.server(said.node).node.log.last_index(), "it does not have it");
    }
    const bool is_lost = !said.without.empty() && said.without.front().by == Hindrance::Lost;
    const auto of_client = [](const Message& one) { return raft::client_of(one) != 0; };
    const bool lost = moment.has_message_event(When::Before, MessageEvent::Kind::Lost, of_client) ||
                      moment.has_message_event(When::Later, MessageEvent::Kind::Lost, of_client) ||
                      moment.server(said.node).up_since > 0;
    if (is_lost && !lost) return "nothing was lost";
    return unless(said.due == sim::kNever || moment.concerns_client(said.due), "nothing happens then");
}

} // namespace

std::string objection_to(const Condition& stated, const Moment& moment) {
    const bool met = stated.status == Status::Met;
    const auto log = [&](NodeId node) -> const raft::Log& { return moment.server(node).node.log; };
    const auto has = [&](NodeId node, raft::Index index, raft::Term term) {
        return holds(log(node), sim::EntryId{index, term});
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
