#include "raft/file/import/etcd_server_log.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "raft/file/import/etcd_server_line.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/splitter.h"

namespace file {
namespace {

using Kind = EtcdServerLine::Kind;

struct Record {
    EtcdServerLine line;
    sim::Time time = 0;
    // How far the member has come: its highest term, and the stage of that term's election. This orders the lines of
    // different members within one second, which is all that the text format gives.
    std::pair<raft::Term, int> progress{};
    bool restarts = false;
};

int stage_of(const EtcdServerLine& line) {
    if (line.is_pre_vote || line.kind == Kind::BecomesPreCandidate) return 4;
    switch (line.kind) {
        case Kind::BecomesCandidate:
        case Kind::RequestsVote: return 0;
        case Kind::CountsVote:
        case Kind::CountsRefusal: return line.peer == line.node ? 0 : 2;
        case Kind::BecomesLeader: return 2;
        case Kind::KnowsLeader: return 3;
        default: return 1;
    }
}

// The lines of one member.
class MemberLog {
  public:
    void add(EtcdServerLine line, sim::Time time) {
        // A clock may be set back a little. After a larger step back, an older file follows.
        constexpr sim::Time kMaxStepBack = 10 * sim::kSecond;
        const sim::Time previous = records_.empty() ? time : records_.back().time;
        records_.push_back({std::move(line), previous - time < kMaxStepBack ? std::max(time, previous) : time});
    }

    // Returns the lines in order, without those that show no lasting state. Counts in `undone` what restarts undid.
    std::vector<Record> take(std::size_t& undone) {
        std::ranges::stable_sort(records_, {}, &Record::time);
        std::vector<Record> kept;
        for (Record& record : records_) {
            const Kind kind = record.line.kind;
            // A starting member adds the others one by one.
            if (kind == Kind::UsesMembers) remove_last(kept, Kind::UsesMembers);
            if (kind == Kind::Starts) {
                // These two lines are written by the new process.
                remove_last(kept, Kind::BecomesFollower);
                remove_last(kept, Kind::UsesMembers);
                undone += remove_unstored_terms(kept, record.line.term);
                record.restarts = !kept.empty();
            }
            kept.push_back(std::move(record));
        }
        std::pair<raft::Term, int> progress;
        for (Record& record : kept) {
            progress = std::max(progress, {record.line.term, stage_of(record.line)});
            record.progress = progress;
        }
        return kept;
    }

  private:
    static void remove_last(std::vector<Record>& records, Kind kind) {
        if (!records.empty() && records.back().line.kind == kind) records.pop_back();
    }

    // A member logs a new term before it is on its disk. But it has stored a term in which it got another's vote, and a
    // member that starts with term 0 has lost all its data.
    static std::size_t remove_unstored_terms(std::vector<Record>& records, raft::Term stored) {
        auto first = records.end();
        while (first != records.begin() && std::prev(first)->line.term > stored)
            --first;
        const bool must_be_stored =
            stored == 0 || std::any_of(first, records.end(), [](const Record& record) {
                const EtcdServerLine& line = record.line;
                return line.kind == Kind::CountsVote && !line.is_pre_vote && line.peer != line.node;
            });
        if (must_be_stored) return 0;
        const auto count = static_cast<std::size_t>(records.end() - first);
        records.erase(first, records.end());
        return count;
    }

    std::vector<Record> records_;
};

class ServerLogConverter {
  public:
    ConversionResult run(std::string_view text) {
        std::vector<Record> records = read(text);
        if (records.empty()) {
            return Problem{"line 1",
                           "no line gives a member's term, expected lines such as "
                           "\"8e9e05c52164694d became leader at term 2\""};
        }
        const sim::Time earliest = records.back().time - sim::kLatest;
        const std::size_t too_old =
            std::erase_if(records, [&](const Record& record) { return record.time < earliest; });
        if (too_old > 0) {
            result_.notes.push_back("a run lasts at most " + std::to_string(sim::kLatest / sim::kSecond) +
                                    " s, so the older lines are left out: " + std::to_string(too_old));
        }
        choose_names(records);
        Json head{{"event", "cluster"}, {"nodes", names_}, {"at", 0}};
        const auto configured =
            std::ranges::find_if(records, [this](const Record& record) { return !known(record.line.voters).empty(); });
        if (configured != records.end()) head["members"] = known(configured->line.voters);
        result_.events = one_line(head) + '\n';
        for (const Record& record : records) {
            at_ = static_cast<double>(record.time - records.front().time) / 1e3;
            if (names_.contains(record.line.node)) convert(record);
        }
        return std::move(result_);
    }

  private:
    // A line without a time has that of the line before.
    std::vector<Record> read(std::string_view text) {
        std::map<std::string, MemberLog> members;
        std::size_t skipped = 0;
        sim::Time time = 0;
        for_each_line(text, [&](std::string_view text_line, std::size_t) {
            auto line = read_etcd_server_line(text_line);
            if (!line && !text_line.empty()) ++skipped;
            if (!line || line->kind == Kind::Redundant) return;
            time = line->time.value_or(time);
            MemberLog& member = members[line->node];
            member.add(std::move(*line), time);
        });
        std::vector<Record> records;
        std::size_t undone = 0;
        for (auto& [name, member] : members)
            std::ranges::move(member.take(undone), std::back_inserter(records));
        std::ranges::stable_sort(records, {},
                                 [](const Record& record) { return std::pair(record.time, record.progress); });
        result_.note_skipped_lines(skipped);
        result_.note_undone_events(undone);
        return records;
    }

    // Prefers the members whose logs are given, and then those that were mentioned last.
    void choose_names(const std::vector<Record>& records) {
        std::set<std::string> omitted;
        const auto add = [&](const std::string& name) {
            if (!name.empty() && !names_.contains(name))
                (names_.size() < raft::kMaxNodes ? names_ : omitted).insert(name);
        };
        std::for_each(records.rbegin(), records.rend(), [&](const Record& record) { add(record.line.node); });
        std::for_each(records.rbegin(), records.rend(), [&](const Record& record) {
            add(record.line.peer);
            for (const auto* list : {&record.line.voters, &record.line.old_voters, &record.line.learners})
                std::ranges::for_each(*list, add);
        });
        std::string names;
        for (const std::string& name : omitted)
            names += (names.empty() ? "" : ", ") + name;
        if (!names.empty()) result_.notes.push_back("at most 9 nodes can be shown, so these are left out: " + names);
    }

    std::vector<std::string> known(std::vector<std::string> ids) const {
        std::erase_if(ids, [this](const std::string& id) { return !names_.contains(id); });
        return ids;
    }

    void write(const Json& fields) {
        Json line{{"at", at_}};
        line.update(fields);
        result_.events += one_line(line) + '\n';
    }

    // The log does not name every vote, for example after a restart, so no line says that a member has not voted. Nor
    // does it follow a member's entries: their last index appears only in a RequestVote.
    void convert(const Record& record) {
        const EtcdServerLine& line = record.line;
        if (record.restarts) write({{"event", "restart"}, {"node", line.node}});
        const bool has_peer = line.peer != line.node && names_.contains(line.peer);
        const auto write_state = [&](const Json& fields) {
            Json state{{"node", line.node}, {"term", line.term}};
            state.update(fields);
            write(state);
        };
        const auto write_event = [&](const char* vote_event, const char* pre_vote_event) {
            if (has_peer) write_state({{"event", line.is_pre_vote ? pre_vote_event : vote_event}, {"peer", line.peer}});
        };
        const auto write_request = [&](const char* event, const std::string& from, const std::string& to) {
            if (!has_peer) return;
            Json message{{"event", event}, {"type", line.is_pre_vote ? "RequestPreVote" : "RequestVote"}};
            message.update({{"from", from}, {"to", to}, {"term", line.term}});
            message.update({{"last_log_index", line.last_log_index}, {"last_log_term", line.last_log_term}});
            write(message);
        };
        switch (line.kind) {
            case Kind::Starts:
                write_state({{"role", "follower"}});
                started_.insert(line.node);
                write_members(line);
                break;
            case Kind::UsesMembers:
                if (started_.contains(line.node)) write_members(line);
                break;
            case Kind::IsInTerm: write_state(Json::object()); break;
            case Kind::BecomesFollower:
                write_state(
                    {{"role", "follower"}, {"pre_votes", {{"granted", Json::array()}, {"refused", Json::array()}}}});
                break;
            case Kind::BecomesPreCandidate: write_state({{"event", "asks_for_pre_votes"}, {"role", "follower"}}); break;
            case Kind::BecomesCandidate: write_state({{"role", "candidate"}, {"voted_for", line.node}}); break;
            case Kind::BecomesLeader: write_state({{"role", "leader"}}); break;
            case Kind::RequestsVote:
                write_state(line.is_pre_vote ? Json::object() : Json{{"role", "candidate"}, {"voted_for", line.node}});
                write_request("message_sent", line.node, line.peer);
                break;
            case Kind::GrantsVote:
                // The line has the term of the voter, which a pre-vote does not change to that of the request.
                if (!line.is_pre_vote) write_request("message_delivered", line.peer, line.node);
                write_event("grants_vote", "grants_pre_vote");
                break;
            case Kind::RefusesVote:
                if (!line.is_pre_vote) write_request("message_delivered", line.peer, line.node);
                write_event("refuses_vote", "refuses_pre_vote");
                break;
            case Kind::CountsVote: write_event("counts_vote", "counts_pre_vote"); break;
            case Kind::CountsRefusal: write_event("counts_refusal", "counts_pre_refusal"); break;
            case Kind::KnowsLeader:
                if (line.peer == line.node) write_state({{"role", "leader"}});
                if (has_peer) write_state({{"leader", line.peer}});
                break;
            case Kind::LosesLeader: write_state({{"leader", nullptr}}); break;
            case Kind::Redundant: break;
        }
        if (line.term > 0) started_.insert(line.node);
    }

    void write_members(const EtcdServerLine& line) {
        if (known(line.voters).empty()) return;
        write({{"node", line.node},
               {"members", known(line.voters)},
               {"old_members", known(line.old_voters)},
               {"learners", known(line.learners)}});
    }

    std::set<std::string> names_;
    std::set<std::string> started_; // the members whose term is known
    double at_ = 0;
    Conversion result_;
};

} // namespace

ConversionResult convert_etcd_server_log(std::string_view text) {
    return ServerLogConverter().run(text);
}

} // namespace file
