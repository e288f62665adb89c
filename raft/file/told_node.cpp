#include "raft/file/told_node.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "raft/core/letters.h"
#include "raft/file/told_difference.h"
#include "raft/file/told_reason.h"
#include "raft/file/told_snapshot.h"
#include "raft/sim/disk_check.h"

namespace file {
namespace {

using raft::NodeEventKind;
using enum raft::NodeEventKind;
using Info = raft::NodeEventInfo;

raft::Role read_role(const Field& field) {
    constexpr std::string_view kExpected = "\"follower\", \"candidate\" or \"leader\"";
    const std::string name = field.name(kExpected);
    if (name == "leader") return raft::Role::Leader;
    if (name == "candidate") return raft::Role::Candidate;
    if (name != "follower") field.refuse(kExpected);
    return raft::Role::Follower;
}

raft::Index read_index(const Field& field) {
    return field.natural(0, sim::kLargestTerm);
}

} // namespace

void ToldNode::forget() {
    const raft::Configuration configuration = node_.configuration;
    node_ = raft::start_from({node_.current_term, node_.voted_for, node_.log, node_.snapshot}, node_.id, node_.options);
    node_.configuration = configuration;
}

void ToldNode::become(raft::Role role) {
    if (role == node_.role) return;
    node_.role = role;
    node_.votes_granted = {};
    node_.votes_refused = {};
    node_.pre_votes = {};
    node_.next_index = {};
    node_.match_index = {};
    if (role == raft::Role::Candidate) node_.votes_granted.insert(node_.id);
    if (role != raft::Role::Leader) return;
    node_.leader = node_.id;
    const raft::Index last = node_.log.last_index();
    std::fill_n(node_.next_index.begin(), node_.options.nodes, last + 1);
    node_.match_index[node_.id] = last;
}

// A node that comes to another term is a follower, has not voted and knows no leader, unless the line says more (§5.1).
void ToldNode::see_term(const Fields& line, std::optional<NodeEventKind> kind) {
    const Field field = line["term"];
    if (!field.present() && !(kind && info(*kind).is(Info::NewTerm))) return;
    const raft::Term term = field.natural(0, sim::kLargestTerm);
    if (term == node_.current_term) return;
    vote_missing_ = vote_missing_ || (!line["voted_for"].present() && kind != StartsElection && kind != GrantsVote);
    enter(term);
}

void ToldNode::enter(raft::Term term) {
    node_.current_term = term;
    node_.voted_for = raft::kNobody;
    node_.leader = raft::kNobody;
    become(raft::Role::Follower);
}

std::vector<sim::ToldStep::Deed> ToldNode::infer_from(const raft::Message& sent) {
    if (sent.term < node_.current_term) return {};
    const raft::Node before = node_;
    if (sent.term > node_.current_term) enter(sent.term);
    if (std::holds_alternative<raft::RequestVote>(sent.body)) {
        become(raft::Role::Candidate);
        node_.voted_for = node_.id;
    } else if (std::holds_alternative<raft::AppendEntries>(sent.body)) {
        become(raft::Role::Leader);
    } else if (const auto* reply = std::get_if<raft::RequestVoteReply>(&sent.body)) {
        if (reply->vote_granted) node_.voted_for = sent.to;
    }
    std::vector<sim::ToldStep::Deed> deeds;
    add_differences(before, node_, deeds);
    return deeds;
}

std::vector<sim::ToldStep::Deed> ToldNode::take(const Fields& line, std::optional<NodeEventKind> kind,
                                                const std::vector<ToldNode>& all, ToldCluster& cluster) {
    std::vector<sim::ToldStep::Deed> deeds;
    raft::Node before = node_;
    see_term(line, kind);
    if (kind) {
        if (!info(*kind).is(Info::NewTerm)) add_differences(before, node_, deeds);
        sim::ToldStep::Deed& told =
            deeds.emplace_back(sim::ToldStep::Deed{raft::NodeEvent(*kind, node_.current_term, {}), false});
        told.says_why = read_reason(line, cluster.names, told.event);
        see_deed(line, told.event, all, cluster);
        before = node_;
    }
    const raft::Index covered = covered_;
    if (line["snapshot"].present()) cover_up_to(read_index(line["snapshot"]), line["snapshot"], cluster);
    see_state(line, cluster);
    if (line.whole().problem().found()) return {};
    const raft::Index members = node_.log.newest_members(node_.snapshot.last_index(), node_.log.last_index());
    if (members != 0 && members != node_.configuration_index) {
        before.configuration = node_.configuration = configuration_of(node_.log.at(members).command); // told by the log
        node_.configuration_index = members;
    }
    const bool told_log = kind == AppendsEntries || kind == AppendsRequest || kind == RemovesConflict;
    if (told_log) before.log = node_.log;
    if (covered_ > covered) {
        cover(covered_, before.commit_index, before.log, line.whole(), cluster.cost);
        deeds.emplace_back(sim::ToldStep::Deed{raft::NodeEvent(TakesSnapshot, node_.current_term, {}), false})
            .event.index = covered_;
    }
    add_differences(before, node_, deeds);
    // What a long log began with was there before anything was told.
    const bool is_new = before.log.last_index() == 0;
    const raft::Index untold = is_new ? sim::untold_at_start(node_.log) : 0;
    std::erase_if(deeds, [&](const sim::ToldStep::Deed& deed) {
        return is_new && deed.event.first > 0 && deed.event.first <= untold;
    });
    return deeds;
}

// What a deed makes of a node, as our own engine tells it: see replication.cpp and election.cpp.
void ToldNode::see_deed(const Fields& line, raft::NodeEvent& deed, const std::vector<ToldNode>& all,
                        ToldCluster& cluster) {
    const NodeEventKind kind = deed.kind;
    const bool of_peer = info(kind).is(Info::OfPeer);
    if (line["peer"].present() || of_peer) deed.peer = cluster.names.node_or_nobody(line["peer"]);
    if (of_peer && deed.peer == raft::kNobody) line["peer"].refuse(cluster.names.expected());
    if (line["index"].present() || info(kind).is(Info::OfIndex)) deed.index = read_index(line["index"]);
    if (line["first"].present()) deed.first = read_index(line["first"]);
    if (line.whole().problem().found()) return;
    switch (kind) {
        case StartsElection:
            become(raft::Role::Candidate);
            node_.leader = raft::kNobody;
            node_.voted_for = node_.id;
            node_.pre_votes = {};
            break;
        case BecomesLeader: become(raft::Role::Leader); break;
        case AdoptsTerm:
        case StepsDown: become(raft::Role::Follower); break;
        case GrantsVote:
            deed.again = node_.voted_for == deed.peer;
            node_.voted_for = deed.peer;
            votes_told_ = true;
            tells(sim::Detail::VotedFor, cluster);
            break;
        case CountsVote:
            tells(sim::Detail::Votes, cluster);
            node_.votes_granted.insert(deed.peer);
            break;
        case ErasesVote: deed.peer = std::exchange(node_.voted_for, raft::kNobody); break;
        case CountsRefusal: node_.votes_refused.insert(deed.peer); break;
        case AsksForPreVotes:
            node_.pre_votes = {};
            node_.pre_votes.granted.insert(node_.id);
            break;
        case CountsPreVote: node_.pre_votes.granted.insert(deed.peer); break;
        case CountsPreRefusal: node_.pre_votes.refused.insert(deed.peer); break;
        case AcceptsHeartbeat:
            tells(sim::Detail::Leader, cluster);
            node_.leader = deed.peer;
            node_.pre_votes = {};
            break;
        case AppendsRequest:
        case AppendsEntries:
        case RemovesConflict: see_entries(line, deed, all, cluster); break;
        case TakesSnapshot: cover_up_to(deed.index, line["index"], cluster); break;
        case InstallsSnapshot: install(deed, line["index"], all, cluster); break;
        case MatchAdvances:
            tells(sim::Detail::Match, cluster);
            node_.match_index[deed.peer] = deed.index;
            node_.next_index[deed.peer] = deed.index + 1;
            break;
        case BacksUp:
            tells(sim::Detail::Next, cluster);
            node_.next_index[deed.peer] = deed.index;
            break;
        case Commits:
        case LearnsCommit:
            if (deed.first == 0) deed.first = std::min(node_.commit_index + 1, deed.index);
            commit(deed.index, line["index"], cluster);
            break;
        case Applies:
            apply_up_to(deed.index, line["index"], cluster);
            if (deed.index >= 1 && deed.index <= node_.log.last_index()) deed.entry = node_.log.at(deed.index);
            deed.result = node_.machine.value;
            break;
        case AppliesWithoutEffect: node_.last_applied = std::max(node_.last_applied, deed.index); break;
        case UsesMembers:
            see_members(line, cluster.names);
            deed.entry = {node_.current_term, command_of(node_.configuration)};
            break;
        default: break;
    }
}

void ToldNode::see_entries(const Fields& line, raft::NodeEvent& deed, const std::vector<ToldNode>& all,
                           ToldCluster& cluster) {
    cluster.logs.insert(node_.id);
    const Field index = line["index"];
    raft::Log& log = node_.log;
    if (deed.index == 0) return index.refuse("the index of an entry, from 1");
    if (deed.kind == RemovesConflict) {
        if (deed.index <= log.last_index()) log.remove_from(deed.index);
        return;
    }
    if (deed.kind == AppendsRequest) {
        raft::Entry entry{.term = node_.current_term};
        if (line["entry_term"].present()) entry.term = line["entry_term"].natural(0, sim::kLargestTerm);
        entry.command = read_told_command(line["op"], entry.request);
        fill_up_to(deed.index - 1, log, index, cluster.cost);
        if (line.whole().problem().found()) return;
        put_at(deed.index, entry, log);
        deed.entry = entry;
        if (node_.role == raft::Role::Leader) node_.match_index[node_.id] = log.last_index();
        return;
    }
    if (deed.first == 0) deed.first = std::min(log.last_index() + 1, deed.index);
    if (line["log"].present()) return; // it says what they are
    // What it does not say is what it was sent, or what that node has there.
    const raft::Log* const theirs = deed.peer < all.size() ? &all[deed.peer].node().log : nullptr;
    const raft::LogSlice& sent = received_.entries;
    const raft::Index behind_sent = received_.from == deed.peer ? received_.first + sent.size() : 0;
    fill_up_to(deed.first - 1, log, index, cluster.cost);
    if (deed.index >= deed.first && !cluster.cost.make(deed.index - deed.first + 1, index)) return;
    for (raft::Index i = deed.first; i <= deed.index; ++i) {
        const bool was_sent = received_.first <= i && i < behind_sent;
        const bool is_there = theirs != nullptr && i <= theirs->last_index();
        put_at(i, was_sent ? sent.entries()[i - received_.first] : is_there ? theirs->at(i) : raft::kUntoldEntry, log);
    }
}

// What a line says that the node is.
void ToldNode::see_state(const Fields& line, ToldCluster& cluster) {
    const ToldNames& names = cluster.names;
    if (line["role"].present()) become(read_role(line["role"]));
    if (line["voted_for"].present()) {
        node_.voted_for = names.node_or_nobody(line["voted_for"]);
        votes_told_ = true;
        tells(sim::Detail::VotedFor, cluster);
    }
    if (line["leader"].present()) {
        node_.leader = names.node_or_nobody(line["leader"]);
        tells(sim::Detail::Leader, cluster);
    }
    see_members(line, cluster.names);
    if (line["log"].present()) see_log(line, cluster);
    see_others(line, cluster);
    if (line["commit"].present()) commit(read_index(line["commit"]), line["commit"], cluster);
    if (line["applied"].present()) apply_up_to(read_index(line["applied"]), line["applied"], cluster);
    if (!line["value"].present()) return;
    node_.machine.value = read_value(line["value"]);
    tells(sim::Detail::Value, cluster);
}

// Whose votes and copies count for this node, and who only gets the log (§6).
void ToldNode::see_members(const Fields& line, const ToldNames& names) {
    raft::Configuration& configuration = node_.configuration;
    if (line["members"].present()) configuration = {names.members(line["members"]), {}};
    if (line["old_members"].present()) configuration.old_members = names.nodes(line["old_members"]);
    if (!line["learners"].present()) return;
    const raft::NodeSet learners = names.nodes(line["learners"]);
    node_.wanted = learners.empty() ? learners : learners.and_also(configuration.members);
}

void ToldNode::see_log(const Fields& line, ToldCluster& cluster) {
    cluster.logs.insert(node_.id);
    const Field list = line["log"];
    raft::Index first = line["first"].present() ? read_index(line["first"]) : covered_ + 1;
    const bool is_number = number_in(*list.value()).has_value();
    if (first == 0 && !is_number) {
        if (!line["snapshot"].present()) {
            const raft::Index commit = line["commit"].present() ? read_index(line["commit"]) : 0;
            const raft::Index found = find_covered(list, node_.log, covered_, commit, cluster.cost);
            if (found > covered_) cover_up_to(found, list, cluster);
        }
        first = covered_;
    }
    // Only a snapshot lets a log go on behind a gap.
    if (node_.log.last_index() > 0 && first > node_.log.last_index() + 1) cover_up_to(first - 1, list, cluster);
    read_told_log(list, first, covered_, node_.log, cluster.cost);
    node_.commit_index = std::min(node_.commit_index, node_.log.last_index());
    node_.last_applied = std::min(node_.last_applied, node_.log.last_index());
}

void ToldNode::cover_up_to(raft::Index index, const Field& field, ToldCluster& cluster) {
    if (index <= covered_) return;
    cover(index, node_.commit_index, node_.log, field, cluster.cost);
    cluster.logs.insert(node_.id);
    covered_ = index;
    if (!field.problem().found()) node_.snapshot = raft::Snapshot(node_.log, index, node_.machine);
}

// Its log is the leader's then, as far as the snapshot goes.
void ToldNode::install(const raft::NodeEvent& deed, const Field& index, const std::vector<ToldNode>& all,
                       ToldCluster& cluster) {
    const raft::Log* const theirs = deed.peer < all.size() ? &all[deed.peer].node().log : nullptr;
    if (deed.index > node_.commit_index && theirs != nullptr && deed.index <= theirs->last_index()) node_.log = *theirs;
    if (deed.index < node_.log.last_index()) node_.log.remove_from(deed.index + 1);
    commit(deed.index, index, cluster);
    apply_up_to(deed.index, index, cluster);
    cover_up_to(deed.index, index, cluster);
}

// What a candidate or leader knows of the others.
void ToldNode::see_others(const Fields& line, ToldCluster& cluster) {
    if (line["votes"].present()) {
        const Fields votes(line["votes"]);
        if (votes["granted"].present()) node_.votes_granted = cluster.names.nodes(votes["granted"]);
        if (votes["refused"].present()) node_.votes_refused = cluster.names.nodes(votes["refused"]);
        tells(sim::Detail::Votes, cluster);
    }
    if (line["pre_votes"].present()) {
        const Fields votes(line["pre_votes"]);
        if (votes["granted"].present()) node_.pre_votes.granted = cluster.names.nodes(votes["granted"]);
        if (votes["refused"].present()) node_.pre_votes.refused = cluster.names.nodes(votes["refused"]);
    }
    for (const auto& [key, indexes] : {std::pair(std::string_view("match"), &node_.match_index),
                                       std::pair(std::string_view("next"), &node_.next_index)}) {
        if (!line[key].present()) continue;
        const Fields by_node(line[key]);
        for (std::size_t peer = 0; peer < cluster.names.all().size(); ++peer) {
            const Field index = by_node[cluster.names.all()[peer]];
            if (index.present()) (*indexes)[peer] = read_index(index);
        }
        tells(key == "match" ? sim::Detail::Match : sim::Detail::Next, cluster);
    }
}

void ToldNode::commit(raft::Index index, const Field& field, ToldCluster& cluster) {
    fill_up_to(index, node_.log, field, cluster.cost);
    if (field.problem().found()) return;
    tells(sim::Detail::Commit, cluster);
    node_.commit_index = index;
    if (!cluster.tells_applied) apply_up_to(index, field, cluster);
}

void ToldNode::apply_up_to(raft::Index index, const Field& field, ToldCluster& cluster) {
    fill_up_to(index, node_.log, field, cluster.cost);
    // Of what was never told the machine cannot know anything.
    node_.last_applied =
        std::max<raft::Index>(node_.last_applied, std::min<raft::Index>(index, node_.log.equal_at_start()));
    if (index > node_.last_applied && !cluster.cost.go_through(index - node_.last_applied, field)) return;
    if (field.problem().found()) return;
    while (node_.last_applied < index)
        raft::apply(node_.machine, node_.log.at(++node_.last_applied));
    node_.last_applied = index;
}

} // namespace file
