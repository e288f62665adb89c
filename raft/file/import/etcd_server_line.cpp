#include "raft/file/import/etcd_server_line.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <system_error>

#include "raft/file/import/date_time.h"
#include "raft/file/text/splitter.h"

namespace file::inline abi {
namespace {

using Kind = EtcdServerLine::Kind;
constexpr std::size_t kNowhere = std::string_view::npos;

// --- The message ---

// The messages of raft.go and node.go from version 3.0 on. Placeholders: %n the node, %p its peer, %t its term, %v
// "Vote" or "PreVote", %i and %l the index and term of the candidate's last entry, %I and %L those of the voter's, %V
// its vote, %f its former leader, %x any id or number, %w a type of message.
struct Phrase {
    std::string_view text;
    Kind kind;
};

constexpr std::array kPhrases{
    Phrase{"%n became follower at term %t", Kind::BecomesFollower},
    Phrase{"%n became pre-candidate at term %t", Kind::BecomesPreCandidate},
    Phrase{"%n became candidate at term %t", Kind::BecomesCandidate},
    Phrase{"%n became leader at term %t", Kind::BecomesLeader},
    Phrase{"%n is starting a new election at term %t", Kind::TimesOut},
    Phrase{"%n no leader at term %t", Kind::IsInTerm},
    Phrase{"%n [term: %t] received a %w message with higher term from %p", Kind::HearsHigherTerm},
    Phrase{"%n [term: %t] received a Msg", Kind::IsInTerm},
    Phrase{"%n [term: %t] ignored a Msg", Kind::IsInTerm},
    Phrase{"%n [term %t] starts to transfer leadership to %p", Kind::TransfersLeadership},
    Phrase{"%n [term %t] received MsgTimeoutNow from %p and starts", Kind::GetsTimeoutNow},
    Phrase{"%n [term %t] ", Kind::IsInTerm},
    Phrase{"%n [logterm: %l, index: %i] sent Msg%v request to %p at term %t", Kind::RequestsVote},
    Phrase{"%n [logterm: %L, index: %I, vote: %V] cast Msg%v for %p [logterm: %l, index: %i] at term %t",
           Kind::GrantsVote},
    Phrase{"%n [logterm: %L, index: %I, vote: %V] rejected Msg%v from %p [logterm: %l, index: %i] at term %t",
           Kind::RefusesVote},
    Phrase{"%n [logterm: %L, index: %I, vote: %V] ignored Msg%v from %p [logterm: %l, index: %i] at term %t: lease",
           Kind::IgnoresVote},
    Phrase{"%n [logterm: %x, index: %x, vote: %x] ignored Msg%v from %x [logterm: %x, index: %x] at term %t",
           Kind::IsInTerm},
    Phrase{"%n received Msg%vResp from %p at term %t", Kind::CountsVote},
    Phrase{"%n received Msg%vResp rejection from %p at term %t", Kind::CountsRefusal},
    Phrase{"%n has received %x Msg%vResp votes", Kind::Redundant},
    Phrase{"%n [quorum:%x] has received %x Msg%vResp votes", Kind::Redundant},
    Phrase{"%n stepped down to follower since quorum is not active", Kind::LosesQuorum},
    Phrase{"%n switched to configuration voters=", Kind::UsesMembers},
    Phrase{"raft.node: %n elected leader %p at term %t", Kind::KnowsLeader},
    Phrase{"raft.node: %n changed leader from %f to %p at term %t", Kind::KnowsLeader},
    Phrase{"raft.node: %n lost leader %p at term %t", Kind::LosesLeader},
    Phrase{"newRaft %n [peers: [", Kind::Starts},
    Phrase{"tocommit(%i) is out of range [lastIndex(%I)]", Kind::HasLostEntries},
    Phrase{"%n state.commit %i is out of range [%x, %I]", Kind::HasLostEntries},
    // Before version 3.1.
    Phrase{"%n [logterm: %l, index: %i] sent vote request to %p at term %t", Kind::RequestsVote},
    Phrase{"%n [logterm: %L, index: %I, vote: %V] voted for %p [logterm: %l, index: %i] at term %t", Kind::GrantsVote},
    Phrase{"%n [logterm: %L, index: %I, vote: %V] rejected vote from %p [logterm: %l, index: %i] at term %t",
           Kind::RefusesVote},
    Phrase{"%n received vote from %p at term %t", Kind::CountsVote},
    Phrase{"%n received vote rejection from %p at term %t", Kind::CountsRefusal},
};

bool consume_prefix(std::string_view& text, std::string_view prefix) {
    if (!text.starts_with(prefix)) return false;
    text.remove_prefix(prefix.size());
    return true;
}

bool consume_number(std::string_view& text, std::uint64_t& number, int base = 10) {
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number, base);
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    return error == std::errc{};
}

// Reads an id that is written in `base`, and stores it in hexadecimal.
bool consume_id(std::string_view& text, std::string& id, int base = 16) {
    std::uint64_t number = 0;
    if (!consume_number(text, number, base)) return false;
    std::array<char, 16> digits{};
    id.assign(digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), number, 16).ptr);
    return true;
}

// Reads ids up to a closing bracket.
bool consume_ids(std::string_view& text, std::vector<std::string>& ids, int base) {
    while (!consume_prefix(text, ")") && !consume_prefix(text, "]")) {
        if (!ids.empty() && !consume_prefix(text, " ") && !consume_prefix(text, ",")) return false;
        if (!consume_id(text, ids.emplace_back(), base)) return false;
    }
    return true;
}

bool consume_placeholder(std::string_view& text, char placeholder, EtcdServerLine& line) {
    std::uint64_t ignored = 0;
    switch (placeholder) {
        case 'n': return consume_id(text, line.node);
        case 'p': return consume_id(text, line.peer);
        case 'f': return consume_id(text, line.former_leader);
        case 't': return consume_number(text, line.term);
        case 'i': return consume_number(text, line.last_log_index);
        case 'l': return consume_number(text, line.last_log_term);
        case 'I': return consume_number(text, line.own_last_index);
        case 'L': return consume_number(text, line.own_last_term);
        case 'V': return consume_id(text, line.vote);
        case 'w':
            line.is_from_leader =
                text.starts_with("MsgHeartbeat ") || text.starts_with("MsgApp ") || text.starts_with("MsgSnap ");
            line.is_reply = text.substr(0, text.find(' ')).ends_with("Resp");
            return consume_prefix(text, text.substr(0, text.find(' ')));
        case 'v': line.is_pre_vote = consume_prefix(text, "Pre"); return consume_prefix(text, "Vote");
        default: return consume_number(text, ignored, 16); // %x
    }
}

// Reads a configuration such as "(1 2 3)&&(1 2) learners=(4)", whose ids are decimal.
bool consume_configuration(std::string_view text, EtcdServerLine& line) {
    if (!consume_prefix(text, "(") || !consume_ids(text, line.voters, 10)) return false;
    if (consume_prefix(text, "&&(") && !consume_ids(text, line.old_voters, 10)) return false;
    return !consume_prefix(text, " learners=(") || consume_ids(text, line.learners, 10);
}

// Matches the phrase at the start of the text. Two phrases are followed by lists of ids, which are read too.
std::optional<EtcdServerLine> match(std::string_view text, const Phrase& phrase) {
    EtcdServerLine line{.kind = phrase.kind};
    for (std::string_view rest = phrase.text; !rest.empty();) {
        const bool is_placeholder = rest.front() == '%';
        const std::string_view part = rest.substr(0, is_placeholder ? 2 : rest.find('%'));
        const bool matches = is_placeholder ? consume_placeholder(text, part[1], line) : consume_prefix(text, part);
        if (!matches) return std::nullopt;
        rest.remove_prefix(part.size());
    }
    if (line.kind == Kind::UsesMembers && !consume_configuration(text, line)) return std::nullopt;
    if (line.kind == Kind::HasLostEntries && line.last_log_index <= line.own_last_index) return std::nullopt;
    if (line.kind == Kind::Starts) {
        const bool has_voters_and_term =
            consume_ids(text, line.voters, 16) && consume_prefix(text, ", term: ") && consume_number(text, line.term);
        if (!has_voters_and_term) return std::nullopt;
        text.remove_prefix(std::min(text.find("lastindex: "), text.size()));
        if (consume_prefix(text, "lastindex: ")) consume_number(text, line.own_last_index);
        if (consume_prefix(text, ", lastterm: ")) consume_number(text, line.own_last_term);
    }
    return line;
}

// --- The time ---

std::optional<DateTime> time_after(std::string_view line, std::string_view key) {
    const std::size_t at = line.find(key);
    if (at == kNowhere) return std::nullopt;
    const std::string_view value = line.substr(at + key.size());
    if (value.starts_with('"')) return read_date_time(value.substr(1));
    if (const auto date = read_date_time(value)) return date;
    if (const auto seconds = time_of_seconds(value)) return DateTime{*seconds, {}};
    return std::nullopt;
}

// A journal or a container runtime may add its time to etcd's own. Prefers the first that has a fraction of a second.
std::optional<DateTime> time_in(std::string_view line) {
    if (const auto time = time_after(line, "\"ts\":")) return time;
    std::optional<DateTime> first_without_fraction;
    for (std::size_t at = 0; at < line.size(); ++at) {
        auto date = read_date_time(line.substr(at));
        if (!date && !first_without_fraction) date = read_syslog_time(line.substr(at));
        if (!date) continue;
        const std::string_view date_text = line.substr(at, line.size() - date->rest.size() - at);
        if (date_text.find_first_of(".,") != kNowhere) return date;
        if (!first_without_fraction) first_without_fraction = date;
    }
    constexpr std::string_view kJournalKey = "__REALTIME_TIMESTAMP"; // of journalctl -o json, in microseconds
    std::string_view rest = line.substr(std::min(line.find(kJournalKey), line.size()));
    rest.remove_prefix(std::min(rest.find_first_of("0123456789"), rest.size()));
    std::uint64_t microseconds = 0;
    constexpr std::uint64_t kMaxMicroseconds = 1'000'000'000'000'000'000;
    if (!consume_number(rest, microseconds) || microseconds > kMaxMicroseconds) return first_without_fraction;
    return DateTime{static_cast<sim::Time>(microseconds), {}};
}

// --- Lines of the server ---

// Returns the word that follows the key, in JSON that may be escaped, or in plain text.
std::string value_after(std::string_view line, std::string_view key) {
    const std::size_t at = line.find(key);
    if (at == kNowhere) return {};
    line.remove_prefix(std::min(line.find_first_not_of("\\\": ", at + key.size()), line.size()));
    constexpr std::size_t kMaxSize = 64;
    return std::string(line.substr(0, std::min(line.find_first_of("\\\" "), kMaxSize)));
}

std::string id_after(std::string_view line, std::string_view key) {
    const std::string value = value_after(line, key);
    std::string_view rest = value;
    std::string id;
    return consume_id(rest, id) && rest.empty() ? id : "";
}

} // namespace

std::optional<EtcdServerLine> read_etcd_server_line(std::string_view line) {
    const auto has = [line](std::string_view word) { return line.find(word) != kNowhere; };
    // Every line that can match has one of these words, so most lines are spared the slow search below.
    if (!has("term") && !has(" votes") && !has("voters=") && !has("stepped down") && !has("out of range"))
        return std::nullopt;
    for (std::size_t at = 0; at < line.size(); ++at) {
        const std::string_view before = line.substr(0, at);
        const bool starts_word = at == 0 || before.ends_with(' ') || before.ends_with('\t') || before.ends_with('"') ||
                                 before.ends_with("\\t"); // a tab that is escaped in JSON
        if (!starts_word) continue;
        for (const Phrase& phrase : kPhrases) {
            auto found = match(line.substr(at), phrase);
            if (!found) continue;
            if (const auto date = time_in(line)) {
                found->time = date->time;
                found->zone = date->zone;
            }
            return found;
        }
    }
    return std::nullopt;
}

bool is_etcd_server_log(std::string_view text) {
    bool found = false;
    for_each_line(text, [&](std::string_view line, std::size_t) { found = found || read_etcd_server_line(line); });
    return found;
}

} // namespace file::inline abi

namespace file::inline abi::detail {

std::optional<EtcdProcessLine> read_etcd_process_line(std::string_view line) {
    using enum EtcdProcessLine::Kind;
    const auto has = [line](std::string_view words) { return line.find(words) != kNowhere; };
    EtcdProcessLine found{.author = id_after(line, "local-member-id")};
    if (has("became inactive") || has("became active")) {
        found.kind = has("became active") ? ReachesPeer : LosesPeer;
        if (has("peer-id")) {
            found.subject = id_after(line, "peer-id");
        } else if (has("connection with ")) {
            found.subject = id_after(line, "connection with ");
        } else {
            found.subject = id_after(line, "peer ");
        }
        if (found.subject.empty()) return std::nullopt;
    } else if (has("signal; shutting down") || has("signal, shutting down") || has("closed etcd server") ||
               has("data-dir used by this member must be removed")) {
        found.kind = Stops;
        found.subject = value_after(line, "\"name");
    } else if (has("publish") && has("{Name:")) {
        found.kind = PublishesName;
        found.subject = value_after(line, "{Name:");
    } else if (has("starting local member") || has("forcing restart")) {
        found.kind = Starts;
    } else if (found.author.empty()) {
        return std::nullopt;
    }
    if (const auto date = time_in(line)) found.time = date->time;
    return found;
}

} // namespace file::inline abi::detail
