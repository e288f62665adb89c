#include "app/play/text/stop_caption.h"

#include <algorithm>
#include <map>

#include "app/framework/text/short_text.h"
#include "app/play/text/action_caption.h"
#include "app/play/text/event_list_text.h"
#include "app/play/text/phase_caption.h"
#include "app/play/text/status_caption.h"
#include "raft/core/foreign_command.h"
#include "raft/core/membership.h"
#include "raft/history/replay.h"
#include "raft/sim/capabilities.h"
#include "raft/why/safety/voters.h"

namespace app {
namespace {

using history::Record;
using history::StopKind;
using raft::NodeEventKind;
using render::Catalog;

// Writes the caption of the events of one stop. It begins with the sentence and the reason that the event list has for
// them, which are always true, and replaces them with plainer ones where their conditions hold.
class StopWriter {
  public:
    // `before` and `world` are the worlds just before the time of the stop, and at its end.
    StopWriter(const history::History& history, const history::Stops::Contents& stop, const sim::World& before,
               const sim::World& world, const Catalog& catalog)
        : history_(history),
          stop_(stop),
          before_(before),
          world_(world),
          catalog_(catalog),
          last_(history.event(stop.events.back())) {}

    Caption write() {
        describe_as_in_event_list();
        switch (stop_.kind) {
            case StopKind::Campaigns: describe_campaigns(); break;
            case StopKind::Votes: describe_votes(); break;
            case StopKind::RefusesVote: describe_refusals(); break;
            case StopKind::CountsVotes: describe_tally(); break;
            case StopKind::Elected: describe_win(); break;
            case StopKind::Follows: describe_first_heartbeats(); break;
            case StopKind::Concedes: say("caption.concedes", "caption.concedes.note"); break;
            case StopKind::AdoptsTerm: say("caption.adopts_term", "caption.adopts_term.note"); break;
            case StopKind::Deposed: describe_step_down(); break;
            case StopKind::TwoLeaders: describe_status(why::status_of(world_)); break;
            case StopKind::AppendsRequest: describe_append(); break;
            case StopKind::SendsEntries: describe_messages(); break;
            case StopKind::StoresEntries: describe_copies(); break;
            case StopKind::Commits: describe_commit(); break;
            case StopKind::CannotCommit: describe_missing_commit(); break;
            case StopKind::LearnsCommit: describe_learning(); break;
            case StopKind::RejectsEntries: describe_rejections(); break;
            case StopKind::BacksUp: say("caption.backs_up", "caption.backs_up.note"); break;
            case StopKind::ReplacesEntries: describe_replacement(); break;
            case StopKind::LogsAgree: describe_agreement(); break;
            case StopKind::Other: describe_other(); break;
            case StopKind::Violation:
            case StopKind::Flawed:
            case StopKind::Action: break;
        }
        explain_slow_disk();
        explain_flaw();
        return caption_;
    }

  private:
    const Record& record() const { return last_.record; }
    raft::NodeEvent node_event() const { return last_.page.node_event_of(record()); }
    const raft::Node& node() const { return world_.servers[record().node].node; }
    bool is_correct_raft() const { return world_.config.options.is_correct_raft(); }
    // The node may have crashed, or taken further steps, later in the same moment.
    bool is_still(raft::Role role) const { return node().role == role && node().current_term == record().term; }

    std::string text(std::string_view key) const { return fill_caption(key, facts_, catalog_); }
    void say(std::string_view key, std::string_view note_key) {
        caption_.text = text(key);
        caption_.note = text(note_key);
    }

    // Returns the events of the step that includes the stop's last event.
    std::vector<history::RecordedEvent> last_step() const {
        std::vector<history::RecordedEvent> events;
        for (const history::RecordedEvent& event : history_.events(record().at, record().at)) {
            if (event.record.node == record().node && event.cause() == last_.cause()) events.push_back(event);
        }
        return events;
    }

    // Returns nullptr if that step has no such event.
    const Record* find_in_step(NodeEventKind kind) const {
        for (const history::RecordedEvent& event : last_step()) {
            if (event.record.is(kind)) return &event.record;
        }
        return nullptr;
    }

    template <class Body>
    std::vector<Record> sent_in_step() const {
        std::vector<Record> messages;
        for (const history::RecordedEvent& event : last_step()) {
            if (event.record.is(sim::MessageEvent::Kind::Sent) && event.record.has_body<Body>())
                messages.push_back(event.record);
        }
        return messages;
    }

    raft::NodeSet followers_of(raft::NodeId leader) const {
        raft::NodeSet followers;
        for (raft::NodeId other = 0; other < world_.node_count(); ++other) {
            if (other != leader && raft::replicates_to(world_.servers[leader].node, other)) followers.insert(other);
        }
        return followers;
    }

    bool names_all_followers_of(raft::NodeId leader) const {
        return facts_.nodes.size() > 1 && facts_.nodes == followers_of(leader);
    }

    // Also sets facts_.
    void describe_as_in_event_list() {
        caption_ = caption_of_event(history_, last_, catalog_);
        facts_ = {.node = record().node,
                  .peer = record().peer,
                  .term = record().term,
                  .first = record().first,
                  .index = record().last};
        if (record().kind != Record::Kind::NodeEvent) return;
        const history::SimilarStep step = history::similar_step_of(node_event().kind);
        for (const std::uint64_t number : stop_.events) {
            const Record& member = history_.event(number).record;
            const raft::NodeId named = history::is_grouped_by_peer(step) ? member.peer : member.node;
            if (named < raft::kMaxNodes) facts_.nodes.insert(named);
            caption_.subjects.insert(member.node);
        }
        facts_.op = command_or_term(node_event().entry, catalog_);
        const bool has_own_text = stop_.kind != StopKind::Other && stop_.kind != StopKind::Flawed;
        if (facts_.nodes.size() > 1 && !has_own_text)
            caption_.text = full_sentence(title_of_similar_steps(facts_.nodes, last_, catalog_), catalog_);
        // The reason is that of one node.
        if (caption_.subjects.size() > 1) caption_.note.clear();
    }

    void describe_status(const why::Status& status) {
        caption_ = caption_of_status(status, world_, catalog_);
        caption_.subjects = status.nodes;
    }

    // Sets the second line if facts_.quorum is a majority.
    void explain_majority(std::string_view key) {
        if (facts_.quorum.is_reached()) caption_.note = text(facts_.quorum.members == 1 ? "caption.one_member" : key);
    }

    // --- Elections ---

    void describe_campaigns() {
        if (record().rule != raft::Rule::StartElectionOnTimeout) {
            const bool has_pre_votes = record().rule == raft::Rule::PreVote;
            return say("caption.starts_election", has_pre_votes ? "caption.won_pre_vote" : "caption.got_timeout_now");
        }
        if (record().waits_for_disk()) return say("caption.starts_election", "caption.waits_for_disk");
        if (facts_.nodes.size() > 1) return say("caption.rivals", "caption.rivals.note");
        const sim::Range timeout = sim::election_timeout(world_, record().node);
        const bool has_random_timeouts = timeout.max - timeout.min > 4 * world_.config.timing.latency.max;
        if (has_random_timeouts && !why::candidates_of_split_vote(before_).empty())
            return say("caption.campaigns_again", "caption.campaigns_again.note");
        say("caption.campaigns", "caption.campaigns.note");
    }

    void describe_votes() {
        std::map<raft::NodeId, raft::NodeSet> voters; // by candidate
        for (const std::uint64_t number : stop_.events) {
            const Record& vote = history_.event(number).record;
            voters[vote.peer].insert(vote.node);
        }
        std::vector<std::string> clauses;
        clauses.reserve(voters.size());
        for (const auto& [candidate, nodes] : voters)
            clauses.push_back(fill_caption("caption.votes", {.peer = candidate, .nodes = nodes}, catalog_));
        caption_.text = full_sentence(joined_clauses(clauses, catalog_), catalog_);
        // With a flaw, a node may have forgotten a vote.
        if (is_correct_raft()) caption_.note = text(voters.size() > 1 ? "caption.one_vote" : "caption.votes.note");
    }

    void describe_refusals() { say("caption.refuses", key_of_refusal()); }

    // Returns the key of the reason for which a vote or a pre-vote is refused.
    std::string_view key_of_refusal() const {
        switch (record().rule) {
            case raft::Rule::VoteOnlyIfUpToDate: return "caption.refuses.log";
            case raft::Rule::VoteOncePerTerm: return "caption.refuses.voted";
            case raft::Rule::DisregardCandidates: return "caption.refuses.has_leader";
            default: return "caption.outdated_term";
        }
    }

    void describe_tally() {
        const why::Status status = why::status_of(world_);
        if (status.kind == why::Status::Kind::SplitVote && status.nodes.contains(node().id))
            return describe_status(status);
        // Of several candidates, the one with the most votes is of interest.
        const raft::Node* best = nullptr;
        for (const sim::Server& server : world_.servers) {
            const raft::Node& other = server.node;
            if (!caption_.subjects.contains(other.id) || other.role != raft::Role::Candidate) continue;
            if (best == nullptr || other.votes_granted.size() > best->votes_granted.size()) best = &other;
        }
        if (best == nullptr || best->configuration.is_joint()) return;
        facts_ = {
            .node = best->id, .nodes = best->votes_refused, .quorum = best->configuration.quorum(best->votes_granted)};
        say("caption.tally", best->votes_refused.empty() ? "caption.tally.note" : "caption.tally.refused");
        if (!why::reachable_quorum(world_, best->id).is_reached())
            caption_.note = reach_text(world_, best->id, catalog_);
        caption_.subjects = {best->id};
        caption_.question = why::Leads{best->id};
    }

    void describe_win() {
        const bool appends_no_op = world_.config.options.extensions.contains(raft::Rule::BeginTermWithNoOp);
        caption_.text = text(appends_no_op ? "caption.wins_with_no_op" : "caption.wins");
        if (!is_still(raft::Role::Leader) || node().configuration.is_joint()) return;
        facts_.quorum = node().configuration.quorum(world_.servers[node().id].recent.election.granted);
        explain_majority("caption.wins.note");
    }

    void describe_first_heartbeats() {
        if (names_all_followers_of(record().peer)) {
            say("caption.all_follow", "caption.heartbeats.note");
        } else {
            // This must not suggest that only these timers are reset: a follower that rejects resets its own too.
            say("caption.follow", is_correct_raft() ? "caption.follow.note" : "caption.heartbeats.note");
        }
        if (!world_.servers[record().peer].up) caption_.note = text("caption.sender_crashed");
    }

    void describe_step_down() {
        caption_.text = text("caption.steps_down");
        const Record* new_term = find_in_step(NodeEventKind::AdoptsTerm);
        if (new_term == nullptr) return;
        facts_.peer = new_term->peer;
        caption_.note = text("caption.steps_down.note");
        if (find_in_step(NodeEventKind::GrantsVote) != nullptr) caption_.text = text("caption.steps_down_and_votes");
        if (const Record* removal = find_in_step(NodeEventKind::RemovesConflict)) {
            facts_.index = removal->last;
            caption_.text =
                text(name_replaced_command() ? "caption.steps_down_and_replaces" : "caption.steps_down_and_removes");
        }
    }

    // --- Writes ---

    // Returns why the client sent the request that the node has just received. Its event precedes that of the message.
    sim::ClientEvent::Kind kind_of_attempt() const {
        const std::uint64_t sent = history_.event(last_.cause()).cause();
        if (history_.event(sent).record.is(sim::MessageEvent::Kind::Sent)) {
            const auto [page, previous] = history_.event(sent - 1);
            if (previous.kind == Record::Kind::Client) return page.client_event_of(previous).kind;
        }
        return sim::ClientEvent::Kind::Asks; // the network has copied the message
    }

    void describe_append() {
        facts_.first = history_.event(stop_.events.front()).record.last;
        if (facts_.first < facts_.index) return say("caption.appends_several", "caption.appends_several.note");
        const raft::Entry entry = node_event().entry;
        if (entry.command.op == raft::Op::Members) caption_.note = text("caption.appends.configuration");
        if (entry.client == 0) return;
        const std::vector<Record> sent = sent_in_step<raft::AppendEntries>();
        const bool sends_it = std::ranges::any_of(sent, [&](const Record& each) { return each.last == facts_.index; });
        if (sends_it) caption_.text = text("caption.appends_and_sends");
        if (const sim::ClientEvent::Kind attempt = kind_of_attempt(); attempt != sim::ClientEvent::Kind::Asks) {
            const bool is_redirected = attempt == sim::ClientEvent::Kind::Redirected;
            caption_.note = catalog_.fill(is_redirected ? "caption.appends.redirected" : "caption.appends.again",
                                          {{"client", std::to_string(entry.client)}});
        } else if (entry.command.op == raft::Op::Get) {
            caption_.note = text("caption.appends.read");
        } else if (is_still(raft::Role::Leader) && node().commit_index < facts_.index) {
            caption_.note = catalog_.fill("caption.appends.note", {{"value", std::to_string(node().machine.value)}});
        }
    }

    // Followers may need different entries. The caption names those that all reachable receivers get.
    void describe_messages() {
        const std::vector<Record> messages = sent_in_step<raft::AppendEntries>();
        raft::NodeSet down;
        raft::NodeSet cut_off;
        for (const Record& message : messages) {
            if (message.last == 0) continue;
            if (!world_.servers[message.peer].up) {
                down.insert(message.peer);
            } else if (!why::link_works(world_, message.node, message.peer)) {
                cut_off.insert(message.peer);
            } else if (message.last == facts_.index) {
                facts_.first = std::max(facts_.first, message.first);
            }
        }
        for (const Record& message : messages) {
            if (message.first <= facts_.first && message.last >= facts_.index) facts_.nodes.insert(message.peer);
        }
        say(names_all_followers_of(record().node) ? "caption.sends_to_all" : "caption.sends", "caption.sends.note");
        facts_.nodes = down.union_with(cut_off).intersection_with(facts_.nodes);
        if (!facts_.nodes.empty())
            caption_.note = text(cut_off.empty() ? "caption.sends.down" : "caption.sends.unreachable");
    }

    void describe_copies() {
        say("caption.stores", world_.servers[record().peer].up ? "caption.stores.note" : "caption.sender_crashed");
    }

    void describe_commit() {
        const std::size_t answers = sent_in_step<raft::ClientReply>().size();
        caption_.text = text("caption.commits");
        if (answers > 0)
            caption_.text = text(answers == 1 ? "caption.commits_and_answers" : "caption.commits_and_answers_all");
        describe_committed_configuration();
        // The step that commits a configuration may also append the next one.
        for (const history::RecordedEvent& event : last_step()) {
            if (event.record.is(NodeEventKind::AppendsRequest) && event.number() > last_.number())
                caption_.note = caption_of_event(history_, event, catalog_).text;
        }
        const raft::Configuration& configuration = before_.servers[record().node].node.configuration;
        if (configuration.is_joint() || configuration != node().configuration) return;
        facts_.quorum = configuration.quorum(last_.page.holders_of(record()));
        explain_majority(facts_.first < facts_.index ? "caption.commits.several" : "caption.commits.note");
    }

    // Says who has joined or left, if the entries include a configuration that was not committed before.
    void describe_committed_configuration() {
        const raft::Node& earlier = before_.servers[record().node].node;
        const raft::Index known = std::max(facts_.first - 1, before_.committed.index);
        if (known < earlier.snapshot.last_index() || known > earlier.log.last_index()) return;
        if (known >= facts_.index || facts_.index > node().log.last_index()) return;
        const raft::Index index = node().log.last_configuration_index(known, facts_.index);
        if (index == 0) return;
        const raft::Configuration next = raft::configuration_of(node().log.at(index).command);
        const raft::Configuration last = raft::configuration_at(earlier, known).configuration;
        raft::NodeSet old_members = last.is_joint() ? last.old_members : last.members;
        if (next.is_joint()) old_members = next.old_members;
        std::vector<std::string> clauses;
        const auto add = [&](std::string_view key, raft::NodeSet nodes) {
            if (!nodes.empty()) clauses.push_back(fill_caption(key, {.nodes = nodes, .index = index}, catalog_));
        };
        add(next.is_joint() ? "caption.members.joining" : "caption.members.joined", next.members.without(old_members));
        add(next.is_joint() ? "caption.members.leaving" : "caption.members.left", old_members.without(next.members));
        if (clauses.empty()) return;
        caption_.text = catalog_.fill(
            "caption.commits_change",
            {{"first", clause_of(text("caption.commits"), catalog_)}, {"second", joined_clauses(clauses, catalog_)}});
    }

    void describe_missing_commit() {
        if (!is_still(raft::Role::Leader)) return;
        const why::Status status = why::status_of_leader(world_, record().node);
        if (status.kind == why::Status::Kind::LacksCopies || status.kind == why::Status::Kind::HasOldEntries)
            describe_status(status);
        caption_.event = last_.number();
    }

    void describe_learning() {
        for (const std::uint64_t number : stop_.events)
            facts_.first = std::max(facts_.first, history_.event(number).record.first);
        const bool is_one_entry = facts_.first == facts_.index;
        const std::string_view for_all = is_one_entry ? "caption.all_learn" : "caption.all_learn_several";
        const std::string_view for_some = is_one_entry ? "caption.learn" : "caption.learn_several";
        say(names_all_followers_of(record().peer) ? for_all : for_some, "caption.learn.note");
    }

    // --- Repairs ---

    void describe_rejections() {
        const bool is_for_log = record().rule == raft::Rule::AppendOnlyIfPreviousMatches;
        facts_.other_term = value_of(node_event().reason, raft::Fact::PrevTerm).value_or(0);
        say("caption.rejects", is_for_log ? "caption.rejects.log" : "caption.outdated_term");
        const raft::NodeSet behind = followers_with_lost_entries(world_, record().peer);
        if (!is_for_log || !facts_.nodes.without(behind).empty()) return;
        caption_.note = fill_caption("caption.lost_acknowledged", {.node = record().peer, .nodes = behind}, catalog_);
    }

    // If each of facts_.nodes has replaced just the entry at facts_.index, with another command, adds both commands to
    // facts_ and returns true.
    bool name_replaced_command() {
        facts_.old_op.clear();
        for (const sim::Server& server : world_.servers) {
            if (!facts_.nodes.contains(server.node.id)) continue;
            const sim::RecentRemoval& removal = server.recent.removal;
            if (removal.first != facts_.index || removal.entries.size() != 1) return false;
            if (server.node.log.last_index() < facts_.index) return false;
            const raft::Command& old_command = removal.entries.entries()[0].command;
            const raft::Command& new_command = server.node.log.at(facts_.index).command;
            if (old_command == raft::kOmittedCommand || new_command == raft::kOmittedCommand) return false;
            const std::string removed = command_text(old_command, catalog_.names());
            if (!facts_.old_op.empty() && facts_.old_op != removed) return false;
            facts_.old_op = removed;
            facts_.op = command_text(new_command, catalog_.names());
        }
        return facts_.op != facts_.old_op;
    }

    void describe_replacement() {
        const bool names_commands = name_replaced_command();
        caption_.text = text(names_commands ? "caption.replaces" : "caption.removes");
        if (is_correct_raft()) caption_.note = text(names_commands ? "caption.replaces.note" : "caption.removes.note");
    }

    void describe_agreement() {
        facts_.nodes = {};
        for (const sim::Server& server : world_.servers) {
            if (server.node.log.last_position() == node().log.last_position()) facts_.nodes.insert(server.node.id);
        }
        if (facts_.nodes.size() == 1) return;
        say(facts_.nodes.size() == world_.node_count() ? "caption.all_logs_agree" : "caption.logs_agree",
            "caption.logs_agree.note");
        caption_.event = 0; // hides "Why?", which would only explain the new matchIndex
    }

    // --- Second lines for events of any kind ---

    void describe_other() {
        if (!sim::Capabilities(world_).knows_all_events()) return;
        if (record().kind == Record::Kind::Client) {
            const bool asks = last_.page.client_event_of(record()).kind == sim::ClientEvent::Kind::Asks;
            if (asks && !world_.servers[record().peer].up) caption_.note = text("caption.asks.down");
            return;
        }
        if (record().is(NodeEventKind::RefusesPreVote)) {
            caption_.note = text(key_of_refusal());
            return;
        }
        // The catalog has a plain note for each event whose full reason is too long for a caption. It may depend on the
        // rule.
        std::string key = "caption.about." + std::string(raft::name_of(node_event().kind));
        if (!catalog_.contains(key)) key.append(".").append(raft::info(record().rule).id);
        if (catalog_.contains(key)) caption_.note = catalog_.get(key);
    }

    void explain_slow_disk() {
        const bool replies = stop_.kind == StopKind::Votes || stop_.kind == StopKind::StoresEntries;
        if (replies && record().waits_for_disk()) caption_.note = text("caption.waits_for_disk");
    }

    void explain_flaw() {
        for (const auto& [page, acted] : last_step()) {
            if (acted.kind != Record::Kind::NodeEvent || !acted.is(Record::kIgnored)) continue;
            const raft::NodeEvent event = page.node_event_of(acted);
            if (const auto mistake = event.mistakes.first()) {
                caption_.note = catalog_.fill("caption.mistake", {{"name", mistake_name(*mistake, catalog_)}});
            } else if (const auto rule = history::decision_of(event, {}).broken_rule) {
                caption_.note = catalog_.fill("caption.disabled_rule", {{"name", catalog_.get(rule_key(*rule))}});
            }
        }
    }

    const history::History& history_;
    const history::Stops::Contents& stop_;
    const sim::World& before_;
    const sim::World& world_;
    const Catalog& catalog_;
    history::RecordedEvent last_; // of the stop
    CaptionFacts facts_;
    Caption caption_;
};

} // namespace

Caption caption_of_stop(const history::Run& run, history::BranchTime position, const Catalog& catalog) {
    const history::History& history = run.history(position.branch);
    const history::Stops::Contents stop = history.stops().contents_at(position.at);
    const sim::Cursor before = history::replay_before(run, position);
    const history::WorldAt world(run, position);
    const auto write = [&](const history::Stops::Contents& contents) {
        return StopWriter(history, contents, before.world(), *world, catalog).write();
    };
    Caption caption = stop.events.empty() ? Caption{} : caption_of_phase(stop, history, write, catalog);
    if (stop.action == 0) return caption;
    return caption_of_action(history, stop.action, caption, *world, catalog);
}

} // namespace app
