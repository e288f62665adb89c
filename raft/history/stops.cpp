// The parts of Stops that decide which events are worth a stop, and group them. stop_queries.cpp reads the result.
#include "raft/history/stops.h"

#include <algorithm>
#include <utility>

#include "raft/history/futile_election.h"
#include "raft/history/highlights.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/input_group.h"
#include "raft/sim/logs.h"

namespace history::inline abi {
namespace {

using raft::NodeEventKind;

// --- Phases and topics ---

enum class Phase : std::uint8_t { Sent, Received, Answered, Decided };

Phase phase_of(StopKind kind) {
    switch (kind) {
        case StopKind::Action:
        case StopKind::Campaigns:
        case StopKind::AppendsRequest:
        case StopKind::SendsEntries: return Phase::Sent;
        case StopKind::CountsVotes:
        case StopKind::CannotCommit:
        case StopKind::BacksUp: return Phase::Answered;
        case StopKind::Commits:
        case StopKind::Elected: return Phase::Decided;
        default: return Phase::Received;
    }
}

// Returns whether several events of this kind can share a sentence.
bool can_share_stop(StopKind kind, const Record& record) {
    if (record.kind != Record::Kind::NodeEvent) return false;
    if (kind == StopKind::Other || kind == StopKind::Flawed)
        return similar_step_of(static_cast<NodeEventKind>(record.subkind)) != SimilarStep::Nothing;
    return kind != StopKind::Deposed && phase_of(kind) != Phase::Decided;
}

StopEvent::Topic topic_of(StopKind kind, const Record& record) {
    StopEvent::Topic topic{.kind = kind, .term = record.term};
    switch (kind) {
        // These stops cover all candidates of the term.
        case StopKind::AdoptsTerm:
        case StopKind::Votes:
        case StopKind::CountsVotes: break;
        case StopKind::Campaigns: topic.rule = record.rule; break;
        case StopKind::AppendsRequest: topic.common_node = record.node; break;
        case StopKind::Follows: topic.common_node = record.peer; break;
        default:
            const bool is_by_peer = record.kind == Record::Kind::NodeEvent &&
                                    is_grouped_by_peer(similar_step_of(static_cast<NodeEventKind>(record.subkind)));
            topic.common_node = is_by_peer ? record.node : record.peer;
            topic.subkind = record.subkind;
            topic.rule = record.rule;
            topic.first = kind == StopKind::LearnsCommit ? record.last : record.first;
            topic.last = record.last;
    }
    return topic;
}

constexpr StopEvent::Topic kCatchingUpWithLoad{.kind = StopKind::StoresEntries};

// Returns whether the same event may happen again with every heartbeat or timeout, and change nothing.
bool may_repeat_endlessly(StopKind kind, const Record& record) {
    const bool is_for_client = record.kind == Record::Kind::Client || record.is(NodeEventKind::RedirectsClient) ||
                               record.is(NodeEventKind::QueuesRead) || record.is(NodeEventKind::AnswersRead) ||
                               record.is(NodeEventKind::RecognizesRetry);
    return !is_for_client && (kind == StopKind::SendsEntries || kind == StopKind::RejectsEntries ||
                              kind == StopKind::Other || kind == StopKind::Flawed);
}

// --- Facts about the world ---

bool has_role(const sim::World& world, raft::NodeId node, raft::Role role) {
    return node < world.node_count() && world.servers[node].up && world.servers[node].node.role == role;
}

std::ptrdiff_t count_in_term(const sim::World& world, raft::Term term, raft::Role role) {
    return std::ranges::count_if(world.servers, [&](const sim::Server& server) {
        return server.node.current_term == term && has_role(world, server.node.id, role);
    });
}

bool is_client_of_load(const sim::World& world, raft::ClientId id) {
    const sim::Client* client = sim::find_client(world, id);
    return client != nullptr && client->recent.from_load;
}

// Returns the last of these entries that does not come from a steady load, or 0. Of a long range, only the end counts.
raft::Index last_entry_besides_load(const sim::World& world, const raft::Log& log, raft::Index first,
                                    raft::Index last) {
    constexpr raft::Index kMaxEntries = 32; // bounds the work for a follower that is far behind
    for (raft::Index index = last; index > 0 && index >= first && last - index < kMaxEntries; --index) {
        if (!is_client_of_load(world, log.at(index).client)) return index;
    }
    return 0;
}

// Returns whether a follower stores an entry that the same message says is committed.
bool catches_up(const sim::World& world, const Record& record) {
    return record.is(NodeEventKind::AppendsEntries) && record.first <= world.servers[record.node].node.commit_index;
}

// Returns whether the node event concerns only requests of a steady load.
bool handles_load(const sim::World& world, const Page& page, const Record& record) {
    const auto is_load_from = [&](raft::Index first) {
        const raft::Log& log = world.servers[record.node].node.log;
        return record.last != 0 && record.last <= log.last_index() &&
               last_entry_besides_load(world, log, first, record.last) == 0;
    };
    switch (static_cast<NodeEventKind>(record.subkind)) {
        case NodeEventKind::AppendsEntries:
        case NodeEventKind::Commits:
        case NodeEventKind::LearnsCommit: return is_load_from(record.first);
        case NodeEventKind::AppendsRequest:
        case NodeEventKind::KeepsUncommitted:
        case NodeEventKind::TakesSnapshot: return is_load_from(record.last);
        case NodeEventKind::QueuesRead:
        case NodeEventKind::AnswersRead: return is_client_of_load(world, page.node_event_of(record).entry.client);
        default: return false;
    }
}

// Returns whether AppendEntries will bring its receiver an entry that it lacks. Entries of a steady load do not count.
bool brings_new_entries(const sim::World& world, const Record& sent) {
    const raft::Log& log = world.servers[sent.node].node.log;
    const sim::Server& receiver = world.servers[sent.peer];
    // While a message waits for the disk, its sender may be deposed and lose the entry.
    if (sent.last > log.last_index()) return false;
    if (sent.is(Record::kLost) || !receiver.up || receiver.paused || receiver.node.current_term > sent.term)
        return false;
    const raft::Index index = last_entry_besides_load(world, log, sent.first, sent.last);
    return index != 0 && !sim::has_same_entry(receiver.node.log, log, index);
}

// Returns whether the log of each follower that is up ends with the leader's last entry.
bool logs_end_alike(const sim::World& world, const raft::Node& leader) {
    return std::ranges::all_of(world.servers, [&](const sim::Server& server) {
        return !server.up || !raft::replicates_to(leader, server.node.id) ||
               server.node.log.last_position() == leader.log.last_position();
    });
}

// A leader that probes further back than a few entries only repeats what the first probes have shown.
bool is_late_probe(const sim::World& world, StopKind kind, const Record& record) {
    constexpr raft::Index kEarlyProbes = 3;
    if (kind != StopKind::RejectsEntries && kind != StopKind::BacksUp) return false;
    const bool is_rejection = kind == StopKind::RejectsEntries;
    const raft::Log& leaders_log = world.servers[is_rejection ? record.peer : record.node].node.log;
    const raft::Log& followers_log = world.servers[is_rejection ? record.node : record.peer].node.log;
    return record.last + kEarlyProbes <= std::min(leaders_log.last_index(), followers_log.last_index());
}

std::optional<StopKind> classify_election_event(const sim::World& world, const Record& record) {
    if (record.is(NodeEventKind::StartsElection)) return StopKind::Campaigns;
    if (record.is(NodeEventKind::AdoptsTerm)) return StopKind::AdoptsTerm;
    const bool is_decided = count_in_term(world, record.term, raft::Role::Leader) > 0;
    if (record.is(NodeEventKind::GrantsVote)) {
        if ((record.state & Record::kRepeated) == 0) return StopKind::Votes;
    } else if (record.is(NodeEventKind::RefusesVote)) {
        // The refusal "already voted" needs a stop only if the term has no other candidate or leader to explain it.
        const bool is_only_candidate = !is_decided && count_in_term(world, record.term, raft::Role::Candidate) == 1;
        if (record.rule != raft::Rule::VoteOncePerTerm || is_only_candidate) return StopKind::RefusesVote;
    } else if (!is_decided) {
        return StopKind::CountsVotes;
    }
    return std::nullopt;
}

bool is_election_event(const Record& record) {
    return record.is(NodeEventKind::StartsElection) || record.is(NodeEventKind::AdoptsTerm) ||
           record.is(NodeEventKind::GrantsVote) || record.is(NodeEventKind::RefusesVote) ||
           record.is(NodeEventKind::CountsVote) || record.is(NodeEventKind::CountsRefusal);
}

bool is_reply_to_leader(const Record& message, raft::NodeId leader) {
    return !message.is(sim::MessageEvent::Kind::Sent) && !message.is(Record::kFromClient) && message.node == leader &&
           message.has_body<raft::AppendEntriesReply>();
}

std::optional<StopKind> classify_client_event(const Page& page, const Record& record) {
    using Kind = sim::ClientEvent::Kind;
    if (record.is(Record::kFromLoad)) return std::nullopt;
    const sim::ClientEvent event = page.client_event_of(record);
    // The answer to a write says no more than its commit has said.
    const bool gets_value = event.kind == Kind::Done && event.command.op == raft::Op::Get;
    if (event.kind == Kind::Asks || event.kind == Kind::Failed || gets_value) return StopKind::Other;
    return std::nullopt;
}

// Settings at time 0 only set the scene, unless an action has come before them.
bool is_initial_setting(const Record& record, const sim::InputTraits& traits) {
    using sim::ActsOn;
    return record.at == 0 && traits.acts_on != ActsOn::Process && traits.acts_on != ActsOn::Links &&
           traits.acts_on != ActsOn::Timer && traits.acts_on != ActsOn::Client;
}

} // namespace

sim::Time max_gap_in_stop(const sim::Config& config) {
    if (config.time_mode == sim::TimeMode::Manual) return 0;
    // On a very slow network, a round trip would merge timeouts that have nothing to do with each other.
    const sim::Time round_trip = 2 * config.timing.latency.max + config.timing.disk;
    return std::min(round_trip, config.timing.election.min / 3);
}

// --- Adding records ---

void Stops::add(const sim::World& world, const Page& page, const Record& record, bool is_wrong_answer) {
    if (record.kind == Record::Kind::Input) return add_input(world, page, record);
    newest_event_at_ = record.at;
    if (!sim::Capabilities(world).knows_all_events()) {
        if (!is_minor(page, record)) add_event(world, page, record, StopKind::Other);
        return;
    }
    const std::optional<StopKind> kind = classify(world, page, record, is_wrong_answer);
    const bool is_repetition =
        kind && may_repeat_endlessly(*kind, record) && repeats_topic(record, topic_of(*kind, record));
    remember(world, page, record, kind);
    if (kind && !is_repetition) add_event(world, page, record, *kind);
}

void Stops::add_violation(sim::Time at, std::uint64_t number) {
    events_.push_back({.at = at, .number = number, .actions = actions_at(at), .topic = {.kind = StopKind::Violation}});
    newest_cause_ = 0;
    first_open_ = events_.size();
}

void Stops::add_input(const sim::World& world, const Page& page, const Record& record) {
    const sim::InputTraits traits = sim::traits_of(page.input_of(record));
    if (record.is_input<sim::Kill>()) {
        context_.followed_terms[record.node] = 0;
        context_.leaders.remove(record.node);
    }
    if (traits.meaning != sim::InputMeaning::ClientRequest) {
        context_.recent_topics.clear();
        context_.futile_term = 0;
    }
    // In manual mode every event has a trigger, so the caption is about the event.
    const bool is_trigger = traits.meaning == sim::InputMeaning::Trigger;
    if (is_trigger && world.config.time_mode == sim::TimeMode::Manual) {
        minor_stops_.push_back({record.at, actions_at(record.at)});
        return;
    }
    // A timeout of a single node or a latency of a single link makes a set-up of all that has happened at time 0, even
    // if a hand-written file does not group the inputs.
    if (!record.is(Record::kSameAction)) is_in_set_up_ = false;
    if (record.at == 0 && traits.group_kind == sim::InputGroup::Kind::SetUp) {
        is_in_set_up_ = true;
        for (std::size_t i = first_after(sim::kStartOfRun); i < events_.size(); ++i)
            events_.mutable_at(i).actions = 0;
    }
    const bool continues_action = record.is(Record::kSameAction) && contents_at(record.at).action != 0;
    if (continues_action || (is_initial_setting(record, traits) && actions_at(0) == 0)) return;
    // A trace only reports its inputs, and cannot be played up to one of them.
    const bool is_counted = !is_in_set_up_ && sim::Capabilities(world).accepts_inputs();
    if (is_counted && newest_event_at_ == record.at && actions_at(record.at) == 0)
        minor_stops_.push_back({record.at, 0});
    events_.push_back({.at = record.at,
                       .number = page.number_of(record),
                       .actions = is_counted ? actions_at(record.at) + 1 : 0,
                       .topic = {.kind = StopKind::Action}});
    newest_cause_ = 0;
    if (!is_trigger) first_open_ = events_.size();
}

// --- Classifying a record ---

std::optional<StopKind> Stops::classify(const sim::World& world, const Page& page, const Record& record,
                                        bool is_wrong_answer) const {
    if (record.kind == Record::Kind::Message) return classify_message(world, record);
    if (record.kind == Record::Kind::NodeEvent) return classify_node_event(world, page, record);
    if (record.kind != Record::Kind::Client) return std::nullopt;
    return is_wrong_answer ? StopKind::Flawed : classify_client_event(page, record);
}

std::optional<StopKind> Stops::classify_message(const sim::World& world, const Record& record) const {
    const bool sends_entries =
        record.is(sim::MessageEvent::Kind::Sent) && record.last != 0 && record.has_body<raft::AppendEntries>();
    if (sends_entries && brings_new_entries(world, record)) return StopKind::SendsEntries;
    if (is_reply_to_leader(record, context_.new_leader) && context_.leaders.size() > 1) return StopKind::TwoLeaders;
    return std::nullopt;
}

std::optional<StopKind> Stops::classify_node_event(const sim::World& world, const Page& page,
                                                   const Record& record) const {
    if (handles_load(world, page, record)) {
        // A slow follower catches up with a load all the time, so only the first time after an action is a stop.
        if (!catches_up(world, record) || repeats_topic(record, kCatchingUpWithLoad)) return std::nullopt;
    }

    const bool is_after_futile_election = context_.futile_term != 0 && record.term != context_.futile_term;
    if (is_after_futile_election && is_election_event(record) && is_of_futile_election(ClusterSummary(world), record))
        return std::nullopt;

    std::optional<StopKind> kind;
    switch (static_cast<NodeEventKind>(record.subkind)) {
        case NodeEventKind::AcceptsHeartbeat:
            if (context_.followed_terms[record.node] != record.term) kind = StopKind::Follows;
            break;
        case NodeEventKind::BecomesLeader: kind = StopKind::Elected; break;
        case NodeEventKind::StepsDown:
            if (record.rule == raft::Rule::FollowLeaderOfThisTerm) kind = StopKind::Concedes;
            if (context_.leaders.contains(record.node)) kind = StopKind::Deposed;
            break;
        case NodeEventKind::AppendsRequest:
        case NodeEventKind::AppendsEntries:
        case NodeEventKind::RejectsEntries:
        case NodeEventKind::RemovesConflict:
        case NodeEventKind::BacksUp:
        case NodeEventKind::MatchAdvances:
        case NodeEventKind::KeepsUncommitted:
        case NodeEventKind::Commits:
        case NodeEventKind::LearnsCommit: kind = classify_log_event(world, record); break;
        case NodeEventKind::RedirectsClient:
        case NodeEventKind::RefusesRequest:
            if (context_.is_first_attempt) kind = StopKind::Other;
            break;
        case NodeEventKind::QueuesRead: // a leader without a majority queues each retry again
            if (context_.is_first_attempt || ClusterSummary(world).reaches_majority(record.node))
                kind = StopKind::Other;
            break;
        case NodeEventKind::RecognizesRetry: // without an entry to wait for, the leader answers it
            if (record.last == 0) kind = StopKind::Other;
            break;
        case NodeEventKind::SendsWhileWriting: // the stop is that of the messages
        case NodeEventKind::CountsPreVote:     // and here that of the voters
        case NodeEventKind::CountsPreVoteRefusal: break;
        default:
            if (is_election_event(record)) {
                kind = classify_election_event(world, record);
            } else if (!is_minor(page, record)) {
                kind = StopKind::Other;
            }
    }
    if (record.is(Record::kIgnored) && (kind || !is_minor(page, record))) return StopKind::Flawed;
    return kind;
}

std::optional<StopKind> Stops::classify_log_event(const sim::World& world, const Record& record) const {
    switch (static_cast<NodeEventKind>(record.subkind)) {
        case NodeEventKind::AppendsRequest: return StopKind::AppendsRequest;
        case NodeEventKind::Commits: return StopKind::Commits;
        case NodeEventKind::LearnsCommit: return StopKind::LearnsCommit;
        case NodeEventKind::AppendsEntries: return StopKind::StoresEntries;
        case NodeEventKind::RemovesConflict: return StopKind::ReplacesEntries;
        case NodeEventKind::BacksUp: return StopKind::BacksUp;
        case NodeEventKind::RejectsEntries:
            if (has_role(world, record.peer, raft::Role::Leader)) return StopKind::RejectsEntries;
            break;
        case NodeEventKind::KeepsUncommitted:
            if (record.rule != raft::Rule::CommitOnlyOnMajority || !ClusterSummary(world).reaches_majority(record.node))
                return StopKind::CannotCommit;
            break;
        case NodeEventKind::MatchAdvances: {
            const raft::Node& leader = world.servers[record.node].node;
            if (!context_.is_repairing || !logs_end_alike(world, leader)) break;
            const bool is_about_to_commit =
                leader.commit_index < leader.log.last_index() && leader.log.last_term() == leader.current_term;
            // Logs that end alike are equal only by the Log Matching Property.
            if (world.config.options.is_correct_raft() && !is_about_to_commit) return StopKind::LogsAgree;
            break;
        }
        default: break;
    }
    return std::nullopt;
}

bool Stops::repeats_topic(const Record& record, const Topic& topic) const {
    return std::ranges::any_of(context_.recent_topics, [&](const RecentTopic& recent) {
        return recent.is_replaced_by(record, topic) && recent.topic == topic;
    });
}

// --- Remembering a record ---

void Stops::remember(const sim::World& world, const Page& page, const Record& record, std::optional<StopKind> kind) {
    if (record.kind == Record::Kind::NodeEvent) {
        remember_node_event(world, page, record, kind.has_value());
    } else if (record.kind == Record::Kind::Message) {
        if (record.is(Record::kFromClient) && !record.is(sim::MessageEvent::Kind::Sent))
            context_.is_first_attempt = std::erase(context_.first_attempts, record.client) > 0;
        if (is_reply_to_leader(record, context_.new_leader)) context_.new_leader = raft::kNobody;
    } else if (record.kind == Record::Kind::Client && kind == StopKind::Other) {
        const sim::ClientEvent event = page.client_event_of(record);
        if (event.kind == sim::ClientEvent::Kind::Asks) context_.first_attempts.push_back(event.client);
    }
    if (kind && may_repeat_endlessly(*kind, record)) remember_topic(record, topic_of(*kind, record));
}

void Stops::remember_node_event(const sim::World& world, const Page& page, const Record& record, bool is_stop) {
    switch (static_cast<NodeEventKind>(record.subkind)) {
        case NodeEventKind::AcceptsHeartbeat:
        case NodeEventKind::InstallsSnapshot: context_.followed_terms[record.node] = record.term; break;
        case NodeEventKind::AppendsEntries:
            context_.followed_terms[record.node] = record.term;
            if (!is_stop || !catches_up(world, record)) break;
            context_.is_repairing = true;
            if (handles_load(world, page, record)) remember_topic(record, kCatchingUpWithLoad);
            break;
        case NodeEventKind::RemovesConflict:
        case NodeEventKind::BacksUp: context_.is_repairing = true; break;
        case NodeEventKind::MatchAdvances:
            if (context_.is_repairing) context_.is_repairing = !logs_end_alike(world, world.servers[record.node].node);
            break;
        case NodeEventKind::BecomesLeader:
            context_.leaders.insert(record.node);
            context_.new_leader = record.node;
            break;
        case NodeEventKind::StepsDown: context_.leaders.remove(record.node); break;
        default:
            if (context_.futile_term == 0 && is_election_event(record) &&
                is_of_futile_election(ClusterSummary(world), record))
                context_.futile_term = record.term;
    }
}

void Stops::remember_topic(const Record& record, const Topic& topic) {
    std::vector<RecentTopic>& topics = context_.recent_topics;
    const auto recent =
        std::ranges::find_if(topics, [&](const RecentTopic& other) { return other.is_replaced_by(record, topic); });
    if (recent == topics.end()) {
        topics.push_back({record.node, record.peer, topic});
    } else {
        recent->topic = topic;
    }
}

// --- Grouping the events ---

void Stops::add_event(const sim::World& world, const Page& page, const Record& record, StopKind kind) {
    StopEvent event{.at = record.at,
                    .number = page.number_of(record),
                    .actions = actions_at(record.at),
                    .topic = topic_of(kind, record),
                    .is_repetitive = is_late_probe(world, kind, record)};
    // A trace need not report causes, so all that a node does at one time counts as a step.
    const std::uint64_t cause = sim::Capabilities(world).knows_all_events() ? page.cause_of(record) : 1;
    const int weight = weight_of(page, record);
    const bool is_same_step =
        newest_cause_ != 0 && cause == newest_cause_ && record.node == newest_node_ && record.at == events_.back().at;
    if (is_same_step) {
        if (std::pair(kind, weight) < std::pair(events_.back().topic.kind, newest_weight_)) return;
        remove_newest_event();
    }
    newest_cause_ = cause;
    newest_node_ = record.node;
    newest_weight_ = weight;

    if (can_share_stop(kind, record)) continue_stop(event, max_gap_in_stop(world.config));
    if (kind == StopKind::Elected && !events_.empty() && events_.back().topic.kind == StopKind::CountsVotes)
        events_.mutable_back().is_passed_in_playback = record.at - events_.back().at <= max_gap_in_stop(world.config);
    events_.push_back(event);
}

void Stops::remove_newest_event() {
    const std::uint32_t distance = events_.back().distance_to_previous;
    events_.pop_back();
    if (distance != 0) events_.mutable_at(events_.size() - distance).is_continued = false;
}

// Links the event to the last one with its topic, unless a later phase has begun in the same term. The stop would then
// come after that of its own effects. If a trigger has come between, the events share a caption, but the earlier one
// keeps its stop, at which the user may have acted.
void Stops::continue_stop(StopEvent& event, sim::Time max_gap) {
    constexpr std::uint32_t kMaxDistance = 64; // bounds the work if a trace has thousands of events at one time
    bool is_after_action = false;
    for (std::uint32_t distance = 1; distance <= kMaxDistance && first_open_ + distance <= events_.size(); ++distance) {
        const StopEvent& earlier = events_[events_.size() - distance];
        if (event.at - earlier.at > max_gap) return;
        if (earlier.topic == event.topic) {
            event.distance_to_previous = distance;
            if (!is_after_action) events_.mutable_at(events_.size() - distance).is_continued = true;
            return;
        }
        is_after_action |= earlier.topic.kind == StopKind::Action;
        const bool is_of_same_term = earlier.topic.term == event.topic.term;
        const bool is_later_phase = phase_of(earlier.topic.kind) > phase_of(event.topic.kind);
        // The phase of other events is not known.
        const bool may_be_later_phase = earlier.topic.kind == StopKind::Other || earlier.topic.kind == StopKind::Flawed;
        if (is_of_same_term && (is_later_phase || may_be_later_phase)) return;
    }
}

} // namespace history::inline abi
