#include "raft/file/import/etcd_members.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <span>
#include <tuple>
#include <utility>

#include "raft/file/text/splitter.h"

namespace file::inline abi::detail {
namespace {

using Kind = EtcdServerLine::Kind;
using RaftLines = std::vector<RaftLine>;

// --- The order of one member's lines ---

// Returns the line's term and its rank in that term: a member is a candidate before it leads, and names the leader
// last.
std::pair<raft::Term, int> position_in_terms(const EtcdServerLine& line) {
    switch (line.kind) {
        case Kind::BecomesCandidate: return {line.term, 0};
        case Kind::BecomesLeader: return {line.term, 2};
        case Kind::KnowsLeader: return {line.term, 3};
        default: return {line.term, 1};
    }
}

// Sorts a group of lines that have the same time, which the command `sort` leaves in any order. Their terms show the
// right order, unless a restart has undone a term.
void sort_by_terms(std::span<RaftLine> group) {
    const auto has_term = [](const RaftLine& current) {
        return current.line.kind != Kind::UsesMembers && current.line.kind != Kind::LosesQuorum &&
               current.line.kind != Kind::HasLostEntries;
    };
    std::vector<raft::Term> terms; // since the last restart in the group
    for (const RaftLine& current : group) {
        // A new process logs its term just before it says that it starts.
        const bool starts_in_order =
            current.line.kind == Kind::Starts && !terms.empty() && terms.back() == current.line.term;
        if (!current.line.time) return;
        if (starts_in_order && current.line.term > 0) terms.clear();
        if (has_term(current)) terms.push_back(current.line.term);
    }
    if (std::ranges::is_sorted(terms)) return;
    std::ranges::stable_sort(group, {}, [&](const RaftLine& current) {
        // Lines without a term come last. Among lines of the same position, "became follower" comes first.
        const bool lacks_term = !has_term(current);
        const bool sorts_later = current.line.kind != Kind::BecomesFollower;
        return std::tuple(lacks_term, position_in_terms(current.line), sorts_later);
    });
}

// Log viewers export the newest line first. Some of them keep the order of lines that have the same time.
// Returns whether the newest line came first.
bool put_oldest_first(RaftLines& lines) {
    const auto direction = [](auto from, auto to) {
        if (from == to) return 0;
        return from < to ? 1 : -1;
    };
    int time_trend = 0; // negative if the time goes back more often than forward
    for (std::size_t i = 1; i < lines.size(); ++i)
        time_trend += direction(lines[i - 1].time, lines[i].time);
    if (time_trend < 0) std::ranges::reverse(lines);
    int term_trend = 0; // negative if the terms mostly go back among lines of the same time
    const RaftLine* previous = nullptr;
    for (const RaftLine& current : lines) {
        if (current.line.term == 0) continue;
        if (previous != nullptr && previous->time == current.time)
            term_trend += direction(position_in_terms(previous->line), position_in_terms(current.line));
        previous = &current;
    }
    for (auto group = lines.begin(); group != lines.end();) {
        const auto end =
            std::find_if(group, lines.end(), [&](const RaftLine& line) { return line.time != group->time; });
        if (term_trend < 0) std::reverse(group, end);
        sort_by_terms({group, end});
        group = end;
    }
    return time_trend < 0 || (time_trend == 0 && term_trend < 0);
}

// Lines are repeated if files overlap, or if a journal has each line twice. Returns whether there is proof of such
// copying: a repeat of a line that a member writes only once.
bool remove_repeats(RaftLines& lines) {
    std::set<std::tuple<sim::Time, Kind, raft::Term, bool, std::string>> seen;
    bool is_copied = false;
    std::erase_if(lines, [&](const RaftLine& current) {
        const EtcdServerLine& line = current.line;
        // The key in `seen` lacks the voters, and the same voters may rightly occur twice in one second.
        if (line.kind == Kind::UsesMembers) return false;
        const bool is_new = seen.emplace(current.time, line.kind, line.term, line.is_pre_vote, line.peer).second;
        if (is_new) return false;
        is_copied = is_copied || line.kind == Kind::BecomesCandidate || line.kind == Kind::BecomesLeader ||
                    line.kind == Kind::HearsHigherTerm;
        return true;
    });
    return is_copied;
}

// If the time steps back a little but the term does not, the clock was set back, so the line gets the time of the line
// before it. After any other step back, the line really is older, and is moved.
void sort_by_time(RaftLines& lines) {
    constexpr sim::Time kMaxStepBack = 10 * sim::kSecond;
    const RaftLine* previous = nullptr;
    for (RaftLine& current : lines) {
        if (current.line.term == 0) continue;
        if (previous != nullptr && previous->time - current.time < kMaxStepBack &&
            current.line.term >= previous->line.term)
            current.time = std::max(current.time, previous->time);
        previous = &current;
    }
    std::ranges::stable_sort(lines, {}, &RaftLine::time);
}

// --- Restarts ---

// Removes the last line if it has this kind and was written just before the process reported its start.
void remove_last(RaftLines& lines, Kind kind, sim::Time start) {
    if (!lines.empty() && lines.back().line.kind == kind && start - lines.back().time <= sim::kSecond) lines.pop_back();
}

// Removes the final lines whose terms a restart has undone, and returns their number.
// A member logs a new term before it is on its disk, so a crash can undo the term. The lines stay if they show that the
// term was stored: the member started in it, or got another's vote, which it requests after storing the term.
std::size_t remove_unstored_terms(RaftLines& lines, raft::Term stored) {
    auto first = lines.end();
    while (first != lines.begin() && std::prev(first)->line.term > stored)
        --first;
    const auto shows_stored_term = [](const RaftLine& current) {
        const EtcdServerLine& line = current.line;
        return line.kind == Kind::Starts ||
               (line.kind == Kind::CountsVote && !line.is_pre_vote && line.peer != line.node);
    };
    if (std::any_of(first, lines.end(), shows_stored_term)) return 0;
    const auto count = static_cast<std::size_t>(lines.end() - first);
    lines.erase(first, lines.end());
    return count;
}

// Returns whether the process whose start is the first of these lines has lost data that its member had stored.
bool starts_without_its_data(std::span<const RaftLine> lines) {
    if (lines.front().line.term == 0 || starts_from_backup(lines.front().line)) return true;
    for (const RaftLine& later : lines.subspan(1)) {
        if (later.line.kind == Kind::Starts) break;
        if (later.line.kind == Kind::HasLostEntries) return true;
    }
    return false;
}

bool lists_its_author(const EtcdServerLine& line) {
    const auto has_author = [&](const std::vector<std::string>& ids) { return std::ranges::count(ids, line.node) > 0; };
    return has_author(line.voters) || has_author(line.old_voters) || has_author(line.learners);
}

// Returns the lines that show a lasting state, and counts in `undone` those that restarts undid.
RaftLines lasting_lines(RaftLines lines, std::size_t& undone) {
    // A member that starts replays all earlier configurations in quick succession. Only the last one is kept.
    constexpr sim::Time kMaxReplayDelay = 5 * sim::kSecond;
    RaftLines kept;
    std::optional<sim::Time> started;       // the time of a start that no configuration has followed yet
    std::optional<std::ptrdiff_t> replayed; // the position in `kept` of the latest configuration of that replay
    for (std::size_t i = 0; i < lines.size(); ++i) {
        RaftLine& current = lines[i];
        if (current.line.kind == Kind::Starts) {
            // These two lines are written by the new process.
            remove_last(kept, Kind::BecomesFollower, current.time);
            remove_last(kept, Kind::UsesMembers, current.time);
            if (!starts_without_its_data(std::span(lines).subspan(i)))
                undone += remove_unstored_terms(kept, current.line.term);
            current.restarts = !kept.empty();
            started = current.time;
            replayed.reset();
        } else if (current.line.kind == Kind::UsesMembers) {
            if (current.line.voters.empty() || (!kept.empty() && kept.back().line == current.line)) continue;
            const bool continues_replay =
                replayed && current.time - kept[static_cast<std::size_t>(*replayed)].time <= sim::kSecond;
            if (continues_replay) kept.erase(kept.begin() + *replayed);
            // A member that joins gets the configurations only once it hears from the leader.
            const bool begins_replay =
                started && (current.time - *started <= kMaxReplayDelay || current.line.voters.size() == 1);
            const bool excerpt_begins_in_replay = kept.empty() && !lists_its_author(current.line);
            replayed = continues_replay || begins_replay || excerpt_begins_in_replay ? std::optional(std::ssize(kept))
                                                                                     : std::nullopt;
            started.reset();
            // A configuration from before the member joined is out of date, even if the log ends with it.
            if (replayed && !lists_its_author(current.line)) current.line.voters.clear();
        }
        kept.push_back(std::move(current));
    }
    return kept;
}

// --- Lines that do not name their author ---

// A line that does name its author.
struct AuthoredLine {
    std::string author;
    sim::Time time = 0;
    std::size_t position = 0; // the number of process lines before it
    std::size_t file = 0;
};

// Returns whether the members' lines alternate, instead of one log following the other.
bool are_logs_mixed(const std::vector<AuthoredLine>& lines) {
    std::set<std::string> earlier_authors;
    for (std::size_t i = 1; i < lines.size(); ++i) {
        const AuthoredLine& previous = lines[i - 1];
        earlier_authors.insert(previous.author);
        if (lines[i].author == previous.author || std::abs(lines[i].time - previous.time) > sim::kSecond) continue;
        const bool follows_single_line = i == 1;
        if (follows_single_line || earlier_authors.contains(lines[i].author)) return true;
    }
    return false;
}

// One file may hold several logs. If they follow each other, a line without an author belongs to the member that wrote
// the line before, unless the time steps back. If they are mixed, its position says nothing.
void infer_authors(std::vector<EtcdProcessLine>& lines, const std::vector<AuthoredLine>& authored) {
    std::map<std::size_t, std::vector<AuthoredLine>> by_file;
    for (const AuthoredLine& line : authored)
        by_file[line.file].push_back(line);
    std::set<std::size_t> mixed;
    for (const auto& [file, neighbors] : by_file) {
        if (are_logs_mixed(neighbors)) mixed.insert(file);
    }
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (!lines[i].author.empty() || mixed.contains(lines[i].file)) continue;
        const std::vector<AuthoredLine>& neighbors = by_file[lines[i].file];
        if (neighbors.empty()) {
            lines[i].author = "file " + std::to_string(lines[i].file);
            continue;
        }
        const auto next = std::ranges::upper_bound(neighbors, i, {}, &AuthoredLine::position);
        const AuthoredLine& before = next == neighbors.begin() ? *next : *std::prev(next);
        const AuthoredLine& after = next == neighbors.end() ? before : *next;
        const bool begins_next_log = *lines[i].time + sim::kSecond < before.time;
        const std::string& author = (begins_next_log ? after : before).author;
        if (author != lines[i].subject) lines[i].author = author;
    }
}

// --- Panics ---

// A panic is logged, and then printed once more by Go. Returns whether the line is such a copy. If so, `previous` gets
// its time in case it has none, because the copy comes first if the newest line does.
bool merge_repeated_panic(RaftLine& previous, const EtcdServerLine& line) {
    const auto key = [](const EtcdServerLine& panic) {
        return std::tuple(panic.kind, panic.last_log_index, panic.own_last_index);
    };
    if (line.kind != Kind::HasLostEntries || key(previous.line) != key(line)) return false;
    if (!previous.line.time && line.time) previous = {line, *line.time};
    return true;
}

// Finds the authors of panics. An operator may wipe the member that is blamed, so in doubt it names none.
class PanicAuthors {
  public:
    PanicAuthors(const std::vector<AuthoredLine>& authored, const RaftLines& raft_lines,
                 const std::vector<EtcdProcessLine>& process_lines)
        : authored_(authored), are_mixed_(are_logs_mixed(authored)) {
        for (const AuthoredLine& line : authored)
            members_[line.author].lines.insert(line.time);
        for (const EtcdProcessLine& line : process_lines) {
            if (line.kind == EtcdProcessLine::Kind::Starts) members_[line.author].starts[*line.time] = std::nullopt;
        }
        for (const auto& [line, time, restarts] : raft_lines) {
            if (line.kind == Kind::Starts) members_[line.node].starts[time] = line.own_last_index;
        }
    }

    struct Place {
        std::size_t position = 0; // the number of authored lines before the panic
        std::size_t file = 0;
    };

    std::string author_of(const RaftLine& panic, Place place) const {
        std::set<std::string> suspects = are_mixed_ ? std::set<std::string>() : neighbors_of(panic, place);
        std::erase_if(suspects, [&](const std::string& id) { return runs_on(members_.at(id), panic.time); });
        if (suspects.size() != 1) suspects = started_with_its_index(panic);
        return suspects.size() == 1 ? *suspects.begin() : "unnamed";
    }

  private:
    struct Activity {
        std::set<sim::Time> lines;
        std::map<sim::Time, std::optional<raft::Index>> starts; // with the last index of its log
    };

    // A member panics at the first heartbeat after it connects, which it logs too.
    static constexpr sim::Time kMaxQuiet = 60 * sim::kSecond;
    static constexpr sim::Time kMaxStartup = 10 * sim::kSecond;

    // Returns whether the member's next line after the panic is not that of a new process.
    static bool runs_on(const Activity& member, sim::Time panic) {
        const auto later = member.lines.upper_bound(panic + sim::kSecond);
        const auto start = member.starts.lower_bound(panic);
        return later != member.lines.end() && (start == member.starts.end() || start->first > *later + kMaxStartup);
    }

    // The author's lines follow the panic if the newest line comes first, or if the excerpt begins with it.
    std::set<std::string> neighbors_of(const RaftLine& panic, Place place) const {
        const auto [position, file] = place;
        std::set<std::string> ids;
        for (std::size_t i = std::max<std::size_t>(position, 1) - 1; i <= position && i < authored_.size(); ++i) {
            const AuthoredLine& neighbor = authored_[i];
            // If its member wrote more before the panic, the neighbor is only the edge of another log.
            const std::set<sim::Time>& lines = members_.at(neighbor.author).lines;
            const auto next = lines.upper_bound(neighbor.time + sim::kSecond);
            const bool is_last_before = next == lines.end() || *next > panic.time;
            const bool is_recent = std::abs(neighbor.time - panic.time) <= kMaxQuiet || members_.size() == 1;
            if (neighbor.file == file && is_last_before && is_recent) ids.insert(neighbor.author);
        }
        return ids;
    }

    std::set<std::string> started_with_its_index(const RaftLine& panic) const {
        std::set<std::string> ids;
        for (const auto& [id, member] : members_) {
            const auto next = member.starts.upper_bound(panic.time);
            if (next != member.starts.begin() && std::prev(next)->second == panic.line.own_last_index &&
                !runs_on(member, panic.time))
                ids.insert(id);
        }
        return ids;
    }

    const std::vector<AuthoredLine>& authored_;
    bool are_mixed_;
    std::map<std::string, Activity> members_;
};

} // namespace

bool starts_from_backup(const EtcdServerLine& line) {
    return line.kind == Kind::Starts && line.term == 1 && !line.voters.empty();
}

MemberLogs read_member_logs(std::string_view text, std::span<const std::size_t> first_lines, Conversion& conversion) {
    MemberLogs logs;
    std::vector<AuthoredLine> authored_lines;
    RaftLines raft_lines;
    std::map<std::size_t, PanicAuthors::Place> panics; // by the position in raft_lines
    std::size_t skipped = 0;
    sim::Time time = 0; // a line without a time has that of the line before
    bool has_fractions = false;
    for_each_line(text, [&](std::string_view text_line, std::size_t number) {
        const auto file = static_cast<std::size_t>(std::ranges::upper_bound(first_lines, number) - first_lines.begin());
        if (auto line = read_etcd_server_line(text_line)) {
            time = line->time.value_or(time);
            has_fractions = has_fractions || time % sim::kSecond != 0;
            if (!line->node.empty()) authored_lines.push_back({line->node, time, logs.process_lines.size(), file});
            if (!raft_lines.empty() && merge_repeated_panic(raft_lines.back(), *line)) return;
            if (line->node.empty()) panics[raft_lines.size()] = {authored_lines.size(), file};
            raft_lines.push_back({std::move(*line), time});
            return;
        }
        if (text_line.find("forcing restart") != std::string_view::npos) {
            conversion.add_note(
                {"forced_cluster",
                 "a member was started with --force-new-cluster, which removes all others without a majority"});
        }
        auto line = read_etcd_process_line(text_line);
        if (!text_line.empty() && (!line || line->kind == EtcdProcessLine::Kind::Other)) ++skipped;
        if (!line) return;
        line->time = line->time.value_or(time);
        line->file = file;
        if (!line->author.empty())
            authored_lines.push_back({line->author, *line->time, logs.process_lines.size(), file});
        logs.process_lines.push_back(std::move(*line));
    });

    // Lines before the first time, such as a panic at the top of an excerpt, get that time.
    const auto first_timed =
        std::ranges::find_if(raft_lines, [](const RaftLine& line) { return line.line.time.has_value(); });
    if (first_timed != raft_lines.end())
        std::for_each(raft_lines.begin(), first_timed, [&](RaftLine& line) { line.time = first_timed->time; });
    if (!panics.empty()) {
        const PanicAuthors authors(authored_lines, raft_lines, logs.process_lines);
        for (const auto& [panic, place] : panics)
            raft_lines[panic].line.node = authors.author_of(raft_lines[panic], place);
    }
    for (RaftLine& current : raft_lines) {
        if (current.line.kind == Kind::Redundant) continue;
        RaftLines& own_lines = logs.raft_lines[current.line.node];
        own_lines.push_back(std::move(current));
    }

    std::size_t undone = 0;
    std::size_t reversed = 0;
    bool is_copied = false;
    for (auto& [id, lines] : logs.raft_lines) {
        if (remove_repeats(lines)) is_copied = true;
        if (put_oldest_first(lines)) ++reversed;
        sort_by_time(lines);
        lines = lasting_lines(std::move(lines), undone);
    }
    std::erase_if(logs.raft_lines, [](const auto& member) { return member.second.empty(); });
    const bool is_mostly_reversed = 2 * reversed > logs.raft_lines.size();
    if (is_mostly_reversed) {
        std::ranges::reverse(logs.process_lines);
        std::ranges::reverse(authored_lines);
        for (AuthoredLine& line : authored_lines)
            line.position = logs.process_lines.size() - line.position;
    }
    infer_authors(logs.process_lines, authored_lines);
    // In the text format of etcd 3.4, Raft lines have only whole seconds. Process lines are rounded down to match.
    if (!has_fractions) {
        for (EtcdProcessLine& line : logs.process_lines)
            *line.time -= *line.time % sim::kSecond;
    }
    std::ranges::stable_sort(logs.process_lines, {}, &EtcdProcessLine::time);

    if (reversed > 0) conversion.add_note({"newest_first", "the newest lines came first, and were put in order"});
    if (is_copied) conversion.add_note({"repeated", "some lines came twice, and are used once"});
    conversion.note_skipped_lines(skipped);
    conversion.note_undone_events(undone);
    return logs;
}

} // namespace file::inline abi::detail
