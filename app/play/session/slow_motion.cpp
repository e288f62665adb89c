#include "app/play/session/slow_motion.h"

#include <algorithm>
#include <variant>

#include "raft/sim/capabilities.h"
#include "raft/why/safety/voters.h"

namespace app {
namespace {

constexpr double kMaxSlowedSpeed = 0.1;
constexpr double kVotingSpeed = 0.01;
// The speed while a message brings its receiver something new. With the default latency, the four messages of a write
// then take about four seconds.
constexpr double kNewsSpeed = 1.0 / 75;
// On a slow network, a message does not take longer than this because of slow motion.
constexpr double kMaxNewsSeconds = 1.2;

// After a heal, a leader is deposed and entries are overwritten within a few milliseconds. Time almost stands still
// for a second and a half after each of these, so that they can be seen one by one.
constexpr sim::Time kLingerTime = 3 * sim::kMillisecond;
constexpr double kLingerSpeed = 0.002;

// A leader that probes further back than this only repeats what the first probes have shown.
constexpr raft::Index kMaxSlowProbes = 3;

// Returns whether a vote request or reply is in flight for a candidate that can win. Candidates that cannot reach a
// majority do not count, because they would slow down the run repeatedly.
bool is_voting(const sim::World& world) {
    const auto is_useful_vote = [&](const sim::InFlight* in_flight) {
        const raft::Message& message = in_flight->message;
        const bool is_request = std::holds_alternative<raft::RequestVote>(message.body);
        if (in_flight->lost || (!is_request && !std::holds_alternative<raft::RequestVoteReply>(message.body)))
            return false;
        const raft::NodeId candidate = is_request ? message.from : message.to;
        const sim::Server& server = world.servers[candidate];
        return server.up && server.node.role == raft::Role::Candidate && server.node.current_term == message.term &&
               server.node.configuration.quorum(why::reachable_from(world, candidate)).is_reached();
    };
    const sim::MessagesInFlight& messages = world.network.in_flight();
    return std::any_of(messages.begin(), messages.end(), is_useful_vote);
}

// Decides whether a message in flight brings its receiver something new. This only chooses the speed, so it need not
// predict exactly what the receiver will do. Whatever repeats itself is not new, or the run would crawl.
class IsNews {
  public:
    IsNews(const sim::World& world, const raft::Message& message) : world_(world), message_(message) {}

    bool operator()(const raft::ClientRequest& request) const { return is_first_attempt(request.client); }
    bool operator()(const raft::ClientReply& reply) const {
        if (reply.outcome != raft::Outcome::Done) return is_first_attempt(reply.client);
        return !sim::find_client(world_, reply.client)->recent.from_load;
    }
    bool operator()(const raft::AppendEntries& request) const {
        // The reply will depose the sender.
        if (message_.term < receiver().current_term) return reply_can_arrive();
        if (deposes_receiver()) return true;
        const raft::Log& log = receiver().log;
        const auto has_entry = [&](raft::Index index, raft::Term term) {
            return index <= log.last_index() && log.term_at(index) == term;
        };
        if (!has_entry(request.prev_log_index, request.prev_log_term))
            return is_early_probe(message_.from, request.prev_log_index) && reply_can_arrive();
        const raft::EntryRange entries = request.entries.entries();
        if (entries.size() == 0) return false;
        const bool has_all_entries =
            has_entry(request.prev_log_index + entries.size(), entries[entries.size() - 1].term);
        if (has_all_entries) return false;
        const bool overwrites =
            log.last_index() > request.prev_log_index && !has_entry(request.prev_log_index + 1, entries[0].term);
        return overwrites || !is_under_load();
    }
    bool operator()(const raft::AppendEntriesReply& reply) const {
        if (deposes_receiver()) return true;
        if (receiver().role != raft::Role::Leader || message_.term < receiver().current_term) return false;
        if (!reply.success) return is_early_probe(message_.to, reply.prev_log_index);
        const bool may_commit =
            reply.match_index > receiver().commit_index && reply.match_index > receiver().match_index[message_.from];
        return may_commit && !is_under_load();
    }
    bool operator()(const raft::InstallSnapshot& request) const {
        return request.snapshot.last_index() > receiver().commit_index && !is_under_load() && reply_can_arrive();
    }
    bool operator()(const raft::TimeoutNow&) const { return true; }
    bool operator()(const raft::RequestVote&) const { return deposes_receiver(); }
    bool operator()(const auto&) const { return false; }

  private:
    const raft::Node& receiver() const { return world_.servers[message_.to].node; }
    bool deposes_receiver() const {
        return receiver().role == raft::Role::Leader && message_.term > receiver().current_term;
    }
    bool reply_can_arrive() const {
        const sim::Link& link = world_.network.link(message_.to, message_.from);
        return !link.cut && link.loss_percent < 100;
    }
    bool is_under_load() const {
        return std::ranges::any_of(world_.clients, [](const sim::Client& client) { return client.load.is_active(); });
    }
    // Returns whether the leader has only begun to search for the last entry that it shares with a follower.
    bool is_early_probe(raft::NodeId leader, raft::Index index) const {
        return index + kMaxSlowProbes > world_.servers[leader].node.log.last_index() && !is_under_load();
    }
    // A client that finds no leader keeps trying, and only its first attempt is news.
    bool is_first_attempt(raft::ClientId id) const {
        const sim::Client* client = sim::find_client(world_, id);
        constexpr int kMessagesOfAttempt = 3; // the request, a redirect, and the request to the leader
        const sim::Time attempt_duration = kMessagesOfAttempt * world_.config.timing.latency.max;
        return !client->recent.from_load && world_.now - client->since <= attempt_duration;
    }

    const sim::World& world_;
    const raft::Message& message_;
};

bool was_just_deposed_or_overwritten(const sim::World& world, const sim::Server& server) {
    const auto is_recent = [&](sim::Time at) { return at > server.up_since && world.now - at < kLingerTime; };
    const auto leads_its_term = [&](const sim::Server& other) {
        return other.node.role == raft::Role::Leader && other.node.current_term == server.node.current_term;
    };
    const bool has_led = !server.recent.election.granted.empty();
    const bool is_deposed = has_led && server.node.role == raft::Role::Follower && is_recent(server.role_since) &&
                            std::ranges::any_of(world.servers, leads_its_term);
    return server.up && (is_deposed || is_recent(server.recent.removal.at));
}

bool will_be_read(const sim::World& world, const sim::InFlight& in_flight) {
    const raft::NodeId to = in_flight.message.to;
    if (in_flight.lost || in_flight.due == sim::kNever) return false;
    return to == raft::kClientSide || (world.servers[to].up && !world.servers[to].paused);
}

} // namespace

bool has_slow_motion(double speed) {
    return speed > kVotingSpeed && speed <= kMaxSlowedSpeed;
}

double slowed_speed(double speed, SlowMotion slow_motion, const sim::World& world, double speed_factor) {
    if (slow_motion == SlowMotion::Off || !has_slow_motion(speed / speed_factor)) return speed;
    if (is_voting(world)) return std::min(speed, kVotingSpeed);
    if (slow_motion == SlowMotion::Elections || !sim::Capabilities(world).can_simulate()) return speed;
    for (const sim::Server& server : world.servers) {
        if (was_just_deposed_or_overwritten(world, server)) return kLingerSpeed;
    }
    for (const sim::InFlight* in_flight : world.network.in_flight()) {
        const raft::Message& message = in_flight->message;
        if (!will_be_read(world, *in_flight) || !std::visit(IsNews(world, message), message.body)) continue;
        const double latency = static_cast<double>(in_flight->due - in_flight->sent) / sim::kSecond;
        speed = std::min(speed, std::max(kNewsSpeed, latency / kMaxNewsSeconds));
    }
    return speed;
}

} // namespace app
