#include "raft/file/import/etcd_server_log.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "raft/core/join.h"
#include "raft/core/log.h"
#include "raft/core/rules.h"
#include "raft/file/import/etcd_absences.h"
#include "raft/file/import/etcd_clocks.h"
#include "raft/file/import/etcd_earlier_leaders.h"
#include "raft/file/import/etcd_reported_leaders.h"
#include "raft/file/text/json_writer.h"

namespace file::inline abi {
namespace {

using Kind = EtcdServerLine::Kind;
using detail::EarlierLeader;
using detail::PresenceChange;
using raft::Rule;

// --- Merging the members' lines ---

// A term, and a stage within it as stage_of() returns it. This orders the lines of different members that have the
// same time, which is common because the text format has only whole seconds.
using TermProgress = std::pair<raft::Term, int>;

struct Record : detail::RaftLine {
    TermProgress progress{};
};

bool is_answer(const EtcdServerLine& line) {
    return line.kind == Kind::GrantsVote || line.kind == Kind::RefusesVote || line.kind == Kind::IgnoresVote;
}

// Returns the line's rank within its term. A pre-vote has the same stages as an election, counted from NextElection.
int stage_of(const EtcdServerLine& line) {
    enum Stage { Requesting, Answering, Counting, Announcing, NextElection };
    const int first = line.is_pre_vote ? NextElection : Requesting;
    switch (line.kind) {
        case Kind::BecomesCandidate:
        case Kind::RequestsVote: return first;
        case Kind::CountsVote:
        case Kind::CountsRefusal: return line.peer == line.node ? first : first + Counting;
        case Kind::BecomesLeader: return Counting;
        case Kind::KnowsLeader: return Announcing;
        case Kind::BecomesPreCandidate: return NextElection;
        default: return first + Answering;
    }
}

// Returns the lines of all members, sorted by time and then by TermProgress.
std::vector<Record> merged_lines(const detail::MemberLogs& logs) {
    // The key is the request's time, its candidate, and whether it is for a pre-vote.
    std::map<std::tuple<sim::Time, std::string, bool>, raft::Term> request_terms;
    for (const auto& [id, lines] : logs.raft_lines) {
        for (const auto& [line, time, restarts] : lines) {
            if (line.kind == Kind::RequestsVote) request_terms.try_emplace({time, id, line.is_pre_vote}, line.term);
        }
    }
    std::vector<Record> records;
    for (const auto& [id, lines] : logs.raft_lines) {
        TermProgress progress;
        sim::Time time = 0;
        for (const detail::RaftLine& next : lines) {
            const EtcdServerLine& line = next.line;
            if (next.time != time) progress.second = 0; // the stage starts over, but the term is kept
            time = next.time;
            raft::Term term = line.term;
            if (is_answer(line)) {
                // A voter may stay in an earlier term than that of the request.
                const auto request = request_terms.find({time, line.peer, line.is_pre_vote});
                if (request != request_terms.end()) term = std::max(term, request->second);
            }
            progress = std::max(progress, {term, stage_of(line)}); // keeps a member's own lines in order
            records.push_back({next, progress});
        }
    }
    std::ranges::stable_sort(records, {}, [](const Record& record) { return std::pair(record.time, record.progress); });
    return records;
}

// In old versions of etcd, a member that gets a response with a higher term takes its sender for the leader. If some
// line names another leader for that term, the guess was wrong, and its line reports only the term.
void discard_guessed_leaders(std::vector<Record>& records) {
    std::map<raft::Term, std::set<std::string>> leaders;
    std::map<std::string, std::string> responders; // by member: whose response has just raised its term
    std::vector<EtcdServerLine*> guesses;
    for (Record& record : records) {
        EtcdServerLine& line = record.line;
        if (line.kind == Kind::BecomesLeader) leaders[line.term].insert(line.node);
        if (line.kind == Kind::KnowsLeader) {
            leaders[line.term].insert(line.peer);
            if (responders[line.node] == line.peer) guesses.push_back(&line);
        }
        if (line.kind != Kind::BecomesFollower) responders[line.node] = line.is_reply ? line.peer : "";
    }
    for (EtcdServerLine* guess : guesses) {
        if (leaders[guess->term].size() > 1) guess->kind = Kind::IsInTerm;
    }
}

// A leader that is shown comes back to life, so an absence that has begun before must be written after it.
void postpone_absence(const EarlierLeader& leader, std::vector<PresenceChange>& changes) {
    const auto is_before = [&](const PresenceChange& change) {
        return change.member == leader.id && change.time < leader.since;
    };
    const auto last = std::find_if(changes.rbegin(), changes.rend(), is_before);
    if (last != changes.rend() && last->kind != PresenceChange::Kind::IsHeardAgain) last->time = leader.since;
    std::erase_if(changes, is_before);
    std::ranges::stable_sort(changes, {}, &PresenceChange::time);
}

// --- Events ---

std::string label_of(const std::string& id, const std::vector<detail::EtcdProcessLine>& lines) {
    std::string label = id;
    for (const detail::EtcdProcessLine& line : lines) {
        if (line.kind == detail::EtcdProcessLine::Kind::PublishesName && line.author == id)
            label = printable(line.subject, 64);
    }
    return label;
}

Json reason(Rule rule, bool held, const Json& facts = Json::object()) {
    return {{"rule", raft::info(rule).id}, {"held", held}, {"why", facts}};
}

Json comparison_of_logs(const EtcdServerLine& line) {
    return reason(Rule::VoteOnlyIfUpToDate, line.kind == Kind::GrantsVote,
                  {{"candidate_term", line.last_log_term},
                   {"candidate_index", line.last_log_index},
                   {"last_term", line.own_last_term},
                   {"last_index", line.own_last_index}});
}

class ServerLogConverter {
  public:
    ConversionResult run(std::string_view text, std::span<const std::size_t> first_lines) {
        const detail::MemberLogs logs = detail::read_member_logs(text, first_lines, result_);
        std::vector<Record> records = merged_lines(logs);
        if (records.empty()) {
            return Problem{"line 1",
                           "no line gives a member's term, expected lines such as "
                           "\"8e9e05c52164694d became leader at term 2\""};
        }
        const sim::Time earliest = records.back().time - sim::kLatest;
        const std::size_t too_old =
            std::erase_if(records, [&](const Record& record) { return record.time < earliest; });
        if (too_old > 0) {
            const std::string seconds = std::to_string(sim::kLatest / sim::kSecond);
            const std::string count = std::to_string(too_old);
            result_.add_note({"too_old",
                              "a run lasts at most " + seconds + " s, so the older lines are left out: " + count,
                              {seconds, count}});
        }
        discard_guessed_leaders(records);
        choose_names(records, logs.process_lines);
        Json head{{"event", "cluster"}, {"nodes", names_}, {"at", 0}};
        if (const std::vector<std::string> voters = initial_voters(records); !voters.empty()) {
            head["members"] = voters;
        } else {
            result_.add_note(
                {"unlisted_members", "no line lists the members, so the cluster may have more than are shown"});
        }
        result_.events = one_line(head) + '\n';
        const auto clocks = detail::find_clock_difference(logs);
        std::vector<EarlierLeader> earlier_leaders;
        if (!clocks) earlier_leaders = find_earlier_leaders(records, logs, earliest);
        start_ = records.front().time;
        if (!earlier_leaders.empty()) start_ = std::min(start_, earlier_leaders.front().since);
        const auto first_timed =
            std::ranges::find_if(records, [](const Record& record) { return record.line.time.has_value(); });
        if (first_timed != records.end())
            result_.source.clock_start = std::max<sim::Time>(start_ + first_timed->line.zone, 0);
        for (const std::string& id : names_)
            result_.source.labels.push_back(label_of(id, logs.process_lines));
        auto [changes, unseen_crashes] = detail::find_absences(logs, earlier_leaders);
        note_unseen_crashes(unseen_crashes, logs.process_lines);
        for (const EarlierLeader& leader : earlier_leaders)
            postpone_absence(leader, changes);
        if (clocks) {
            doubt_order(*clocks, logs.process_lines);
            // A silence is found by comparing the times of different logs.
            std::erase_if(changes,
                          [](const PresenceChange& change) { return change.kind != PresenceChange::Kind::Stops; });
        }
        convert_all(records, changes, earlier_leaders);
        return std::move(result_);
    }

  private:
    // What the lines so far say about a member.
    struct Member {
        bool is_follower = true;
        bool is_earlier_leader = false;             // in the present process
        std::string leader;                         // the last one that it knew
        std::size_t absence = 0;                    // the number of the event that began its present absence; 0: none
        std::optional<EtcdServerLine> announcement; // the line that explains its next change of role
        std::vector<std::string> learners;
    };

    // The first list of voters may follow a removal, so those who took part in elections before it count too. Returns
    // nothing if there is no such list.
    std::vector<std::string> initial_voters(const std::vector<Record>& records) const {
        std::set<std::string> earlier;
        for (const Record& record : records) {
            const EtcdServerLine& line = record.line;
            if (line.kind == Kind::RequestsVote) earlier.insert({line.node, line.peer});
            if (line.kind == Kind::KnowsLeader || line.kind == Kind::LosesLeader) earlier.insert(line.peer);
            if (!line.former_leader.empty()) earlier.insert(line.former_leader);
            std::vector<std::string> voters = without_omitted(line.voters);
            if (voters.empty()) continue;
            for (const std::string& id : earlier) {
                if (std::ranges::count(voters, id) == 0) voters.push_back(id);
            }
            return without_omitted(voters);
        }
        return {};
    }

    void note_unseen_crashes(const std::map<std::string, sim::Time>& gaps,
                             const std::vector<detail::EtcdProcessLine>& lines) {
        std::vector<std::string> labels;
        for (const auto& [id, begin] : gaps) {
            if (names_.contains(id) && begin >= start_) labels.push_back(label_of(id, lines));
        }
        if (labels.empty()) return;
        const std::string members = raft::join(labels, ", ");
        result_.add_note({"unseen_crash",
                          "no line shows when these members had stopped before a restart, so their last state is shown "
                          "until then: " +
                              members,
                          {members}});
    }

    // Of the properties that server logs can show, only those about leaders need the logs of several members.
    void doubt_order(const detail::ClockDifference& clocks, const std::vector<detail::EtcdProcessLine>& lines) {
        result_.source.doubts_leaders = true;
        const std::string members = label_of(clocks.behind, lines) + ", " + label_of(clocks.ahead, lines);
        const std::string amount = detail::hours_and_minutes(clocks.amount);
        result_.add_note(
            {"clocks_differ",
             "the clocks of two logs (" + members + ") differ by about " + amount +
                 ", so events are out of order and nothing is judged across the logs; check their time zones",
             {members, amount}});
        // The most important note comes first.
        std::rotate(result_.notes.begin(), result_.notes.end() - 1, result_.notes.end());
        std::rotate(result_.source.notes.begin(), result_.source.notes.end() - 1, result_.source.notes.end());
    }

    // Returns those that the trace can show, which begins no sooner than `earliest`.
    std::vector<EarlierLeader> find_earlier_leaders(const std::vector<Record>& records, const detail::MemberLogs& logs,
                                                    sim::Time earliest) const {
        std::vector<detail::EtcdProcessLine> process_lines = logs.process_lines;
        std::erase_if(process_lines, [&](const detail::EtcdProcessLine& line) { return line.time < earliest; });
        auto leaders = detail::find_earlier_leaders({records.begin(), records.end()}, process_lines);
        std::erase_if(leaders, [this](const EarlierLeader& leader) {
            return !names_.contains(leader.id) || (!leader.reporter.empty() && !names_.contains(leader.reporter));
        });
        return leaders;
    }

    void write_earlier_leader(const EarlierLeader& leader) {
        now_ = leader.since;
        if (leader.reporter.empty()) {
            // A reader of the trace takes this line for an election.
            write({{"node", leader.id}, {"term", leader.term}, {"role", "leader"}});
            const std::string term = std::to_string(leader.term);
            result_.add_note(
                {"earlier_leader", "the leader of term " + term + " was elected before its log begins", {term}});
        } else {
            write(
                {{"event", "is_named_leader"}, {"node", leader.id}, {"peer", leader.reporter}, {"term", leader.term}});
        }
        members_[leader.id].is_follower = false;
        members_[leader.id].is_earlier_leader = true;
        for (const auto& [follower, since] : leader.followers)
            members_[follower].leader = leader.id;
    }

    // Writes the events of the records, with the changes of presence between them.
    // Among the lines of the same time, an absence begins right after its member's last one.
    void convert_all(const std::vector<Record>& records, const std::vector<PresenceChange>& changes,
                     const std::vector<EarlierLeader>& earlier_leaders) {
        std::set<std::string> without_log = names_;
        std::map<std::string, raft::Term> first_terms;
        for (const Record& record : records) {
            without_log.erase(record.line.node);
            if (record.line.term > 0 && names_.contains(record.line.node))
                first_terms.try_emplace(record.line.node, record.line.term);
        }
        std::multimap<const Record*, PresenceChange> before; // the key is the record that follows the change
        for (PresenceChange change : changes) {
            // A peer is often reported unreachable before the first line about Raft.
            if (without_log.contains(change.member)) change.time = std::max(change.time, start_);
            if (!names_.contains(change.member) || change.time < start_ || change.time - start_ > sim::kLatest)
                continue;
            auto position = std::ranges::lower_bound(records, change.time, {}, &Record::time);
            for (auto record = position; record != records.end() && record->time == change.time; ++record) {
                if (record->line.node == change.member && change.kind != PresenceChange::Kind::IsHeardAgain)
                    position = record + 1;
            }
            before.emplace(std::to_address(position), change);
        }
        detail::ReportedLeaders leaders(without_log, std::move(first_terms));
        auto earlier = earlier_leaders.begin();
        const auto advance_to = [&](sim::Time time) {
            for (; earlier != earlier_leaders.end() && earlier->since <= time; ++earlier) {
                write_earlier_leader(*earlier);
                leaders.add(*earlier);
            }
            // A leader at the start gets a moment of its own, or the events that follow would hide it. That moment is
            // the first microsecond, because no event of a trace is at time 0.
            const bool begins_with_leader = !earlier_leaders.empty() && earlier_leaders.front().since == start_;
            now_ = begins_with_leader ? std::max(time, start_ + 2) : time;
        };
        auto next = before.begin();
        const auto write_changes_before = [&](const Record* record) {
            // In the order of PresenceChange::Kind.
            constexpr std::array kEvents{"kill", "falls_silent", "is_heard_again"};
            for (; next != before.end() && next->first == record; ++next) {
                advance_to(next->second.time);
                const PresenceChange& change = next->second;
                write({{"event", kEvents.at(static_cast<std::size_t>(change.kind))},
                       {"node", change.member},
                       {"n", ++last_event_number_}});
                members_[change.member].absence =
                    change.kind == PresenceChange::Kind::IsHeardAgain ? 0 : last_event_number_;
                if (change.kind != PresenceChange::Kind::IsHeardAgain) leaders.mark_absent(change.member);
            }
        };
        for (const Record& record : records) {
            write_changes_before(&record);
            advance_to(record.time);
            if (!names_.contains(record.line.node)) continue;
            Member& member = members_[record.line.node];
            if (record.restarts || (record.line.kind == Kind::Starts && member.is_earlier_leader))
                write({{"event", "restart"}, {"node", record.line.node}});
            convert(record.line, member);
            for (const auto& [leader, reporter, term] : leaders.observe(record.line)) {
                Json report{
                    {"event", term ? "is_named_leader" : "is_lost_as_leader"}, {"node", leader}, {"peer", reporter}};
                if (term) report["term"] = *term;
                write(report);
            }
            if (record.line.kind == Kind::HasLostEntries) leaders.mark_absent(record.line.node);
        }
        write_changes_before(std::to_address(records.end()));
    }

    // Prefers the members whose logs are given, and then those that were mentioned last.
    void choose_names(const std::vector<Record>& records, const std::vector<detail::EtcdProcessLine>& process_lines) {
        std::set<std::string> omitted;
        const auto add = [&](const std::string& name) {
            if (name.empty() || names_.contains(name)) return;
            if (names_.size() < raft::kMaxNodes) {
                names_.insert(name);
            } else {
                omitted.insert(name);
            }
        };
        std::for_each(records.rbegin(), records.rend(), [&](const Record& record) { add(record.line.node); });
        std::for_each(records.rbegin(), records.rend(), [&](const Record& record) {
            add(record.line.peer);
            add(record.line.former_leader);
            if (record.line.kind == Kind::RefusesVote && record.line.vote != "0") add(record.line.vote);
            for (const auto* list : {&record.line.voters, &record.line.old_voters, &record.line.learners})
                std::ranges::for_each(*list, add);
        });
        // Without a list of the members, the connections show who else there is.
        const bool lists_members =
            std::ranges::any_of(records, [](const Record& record) { return !record.line.voters.empty(); });
        for (const detail::EtcdProcessLine& line : process_lines) {
            using enum detail::EtcdProcessLine::Kind;
            if (!lists_members && (line.kind == LosesPeer || line.kind == ReachesPeer)) add(line.subject);
        }
        if (!omitted.empty()) result_.note_omitted_nodes(raft::join(omitted, ", "));
    }

    // Returns the ids without those of the members that are left out of the trace.
    std::vector<std::string> without_omitted(std::vector<std::string> ids) const {
        std::erase_if(ids, [this](const std::string& id) { return !names_.contains(id); });
        return ids;
    }

    void write(const Json& fields) {
        Json line{{"at", static_cast<double>(now_ - start_) / 1e3}};
        line.update(fields);
        result_.events += one_line(line) + '\n';
    }

    bool has_peer(const EtcdServerLine& line) const { return line.peer != line.node && names_.contains(line.peer); }

    void write_state(const EtcdServerLine& line, const Json& fields = Json::object(),
                     const Json& why = Json::object()) {
        Json state{{"node", line.node}, {"term", line.term}};
        state.update(fields);
        state.update(why);
        write(state);
    }

    // If the peer is the member itself or is not in the trace, only the member's term is written.
    void write_event(const EtcdServerLine& line, const char* event, const Json& why = Json::object()) {
        if (has_peer(line)) {
            write_state(line, {{"event", event}, {"peer", line.peer}}, why);
        } else {
            write_state(line);
        }
    }

    void write_request(const EtcdServerLine& line, const char* event, const std::string& from, const std::string& to) {
        if (!has_peer(line)) return;
        Json message{{"event", event}, {"type", line.is_pre_vote ? "RequestPreVote" : "RequestVote"}};
        message.update({{"from", from}, {"to", to}, {"term", line.term}});
        message.update({{"last_log_index", line.last_log_index}, {"last_log_term", line.last_log_term}});
        write(message);
    }

    // The output never says that a member has not voted, because etcd does not log every vote, for example after a
    // restart. It has no Raft logs either, because etcd prints a last index only with a RequestVote and its answer.
    void convert(const EtcdServerLine& line, Member& member) {
        const bool is_pre_vote = line.is_pre_vote;
        switch (line.kind) {
            case Kind::Starts:
                member = {.learners = member.learners};
                if (detail::starts_from_backup(line)) write_state(line, {{"event", "starts_from_backup"}});
                write_state(line, {{"role", "follower"}});
                write_members(line, member);
                break;
            case Kind::UsesMembers: write_members(line, member); break;
            case Kind::IsInTerm: write_state(line); break;
            case Kind::TimesOut:
            case Kind::HearsHigherTerm:
            case Kind::GetsTimeoutNow:
                write_state(line);
                // After a TimeoutNow, newer versions also log a TimesOut line, which must not replace the true reason.
                if (line.kind != Kind::TimesOut || !member.announcement ||
                    member.announcement->kind != Kind::GetsTimeoutNow)
                    member.announcement = line;
                break;
            case Kind::LosesQuorum: member.announcement = line; break;
            case Kind::TransfersLeadership: write_event(line, "hands_over"); break;
            case Kind::BecomesFollower: write_follower(line, member); break;
            case Kind::BecomesPreCandidate:
                write_state(line, {{"event", "asks_for_pre_votes"}, {"role", "follower"}},
                            with_cause(reason(Rule::PreVote, false), member));
                member.announcement = line;
                member.is_follower = true;
                break;
            case Kind::BecomesCandidate:
                write_state(line,
                            {{"event", "starts_election"},
                             {"role", "candidate"},
                             {"voted_for", line.node},
                             {"votes", {{"granted", Json::array({line.node})}, {"refused", Json::array()}}}},
                            with_cause(reason_to_campaign(member.announcement, line.term), member));
                member.announcement.reset();
                member.is_follower = false;
                break;
            case Kind::BecomesLeader:
                write_state(line, {{"event", "becomes_leader"}, {"role", "leader"}},
                            reason(Rule::LeadWithMajority, true));
                member.is_follower = false;
                break;
            case Kind::RequestsVote:
                write_state(line, is_pre_vote ? Json::object() : Json{{"role", "candidate"}, {"voted_for", line.node}});
                write_request(line, "message_sent", line.node, line.peer);
                break;
            case Kind::GrantsVote:
                // The request of a pre-vote is not written, because its term is unknown: the line has the voter's.
                if (!is_pre_vote) write_request(line, "message_delivered", line.peer, line.node);
                write_event(line, is_pre_vote ? "grants_pre_vote" : "grants_vote", comparison_of_logs(line));
                break;
            case Kind::RefusesVote:
                if (!is_pre_vote) write_request(line, "message_delivered", line.peer, line.node);
                write_event(line, is_pre_vote ? "refuses_pre_vote" : "refuses_vote", reason_to_refuse(line));
                break;
            case Kind::IgnoresVote:
                write_event(line, "disregards_candidate", reason(Rule::DisregardCandidates, true));
                break;
            case Kind::CountsVote: write_event(line, is_pre_vote ? "counts_pre_vote" : "counts_vote"); break;
            case Kind::CountsRefusal: write_event(line, is_pre_vote ? "counts_pre_refusal" : "counts_refusal"); break;
            case Kind::KnowsLeader:
                member.leader = line.peer;
                if (line.peer == line.node) write_state(line, {{"role", "leader"}});
                if (has_peer(line)) write_state(line, {{"leader", line.peer}});
                break;
            case Kind::LosesLeader: write_state(line, {{"leader", nullptr}}); break;
            case Kind::HasLostEntries:
                write({{"event", "has_lost_entries"},
                       {"node", line.node},
                       {"index", line.last_log_index},
                       {"n", ++last_event_number_}});
                write({{"event", "kill"}, {"node", line.node}, {"cause", last_event_number_}});
                break;
            case Kind::Redundant: break;
        }
    }

    // If the member's leader is absent, this adds the absence as the cause of its campaign.
    Json with_cause(Json why, const Member& member) const {
        const auto leader = members_.find(member.leader);
        if (leader != members_.end() && leader->second.absence != 0) why["cause"] = leader->second.absence;
        return why;
    }

    Json reason_to_campaign(const std::optional<EtcdServerLine>& cause, raft::Term term) const {
        if (!cause || cause->term + 1 != term) return Json::object();
        if (cause->kind == Kind::BecomesPreCandidate) return reason(Rule::PreVote, true);
        if (cause->kind == Kind::TimesOut)
            return reason(Rule::StartElectionOnTimeout, true, {{"current_term", cause->term}});
        if (cause->kind != Kind::GetsTimeoutNow || !has_peer(*cause)) return Json::object();
        return reason(Rule::CampaignOnTimeoutNow, true,
                      {{"leader", cause->peer}, {"term", cause->term}, {"current_term", cause->term}});
    }

    // etcd prints no reason, only the member's vote and the ends of both logs. If neither explains the refusal, one
    // reason remains: for a vote, the member already follows a leader; for a pre-vote, the candidate's term is behind.
    Json reason_to_refuse(const EtcdServerLine& line) const {
        if (!line.is_pre_vote && line.vote != "0" && line.vote != line.peer) {
            Json facts{{"candidate", line.peer}, {"current_term", line.term}};
            if (names_.contains(line.vote)) facts["voted_for"] = line.vote;
            return reason(Rule::VoteOncePerTerm, false, facts);
        }
        if (raft::LogPosition{line.last_log_term, line.last_log_index} <
            raft::LogPosition{line.own_last_term, line.own_last_index})
            return comparison_of_logs(line);
        return line.is_pre_vote ? reason(Rule::VoteOnlyInCurrentTerm, false, {{"current_term", line.term}})
                                : reason(Rule::DisregardCandidates, true);
    }

    void write_follower(const EtcdServerLine& line, Member& member) {
        const std::optional<EtcdServerLine> cause = std::exchange(member.announcement, std::nullopt);
        const bool was_follower = std::exchange(member.is_follower, true);
        if (cause && cause->kind == Kind::LosesQuorum)
            write_state(line, {{"event", "steps_down"}}, reason(Rule::CheckQuorum, true));
        if (cause && cause->kind == Kind::HearsHigherTerm && cause->term < line.term && has_peer(*cause)) {
            const Json why =
                reason(Rule::StepDownOnHigherTerm, true, {{"term", line.term}, {"current_term", cause->term}});
            write_state(line, {{"event", "adopts_term"}, {"peer", cause->peer}}, why);
            if (!was_follower) write_state(line, {{"event", "steps_down"}}, why);
        }
        write_state(line,
                    {{"role", "follower"}, {"pre_votes", {{"granted", Json::array()}, {"refused", Json::array()}}}});
    }

    void write_members(const EtcdServerLine& line, Member& member) {
        if (without_omitted(line.voters).empty()) return;
        const std::vector<std::string> before = std::exchange(member.learners, line.learners);
        Json fields{{"node", line.node},
                    {"members", without_omitted(line.voters)},
                    {"old_members", without_omitted(line.old_voters)},
                    {"learners", without_omitted(line.learners)}};
        // The trace reader infers an event from a change of the voters, but a new learner needs an explicit one.
        for (const std::string& learner : without_omitted(line.learners)) {
            if (std::ranges::count(before, learner) == 0) fields.update({{"event", "uses_members"}, {"peer", learner}});
        }
        write(fields);
    }

    std::set<std::string> names_;
    std::map<std::string, Member> members_;
    std::size_t last_event_number_ = 0; // only events that may be causes get a number
    sim::Time start_ = 0;
    sim::Time now_ = 0;
    Conversion result_;
};

} // namespace

ConversionResult convert_etcd_server_log(std::string_view text, std::span<const std::size_t> first_lines) {
    return ServerLogConverter().run(text, first_lines);
}

} // namespace file::inline abi
