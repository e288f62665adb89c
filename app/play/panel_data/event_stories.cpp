#include "app/play/panel_data/event_stories.h"

#include <algorithm>
#include <tuple>

#include "app/play/text/event_list_text.h"
#include "app/play/text/event_story_text.h"

namespace app {
namespace {

using history::Record;
using raft::NodeEventKind;
using StoryKind = EventStory::Kind;

// Returns the number of the last event that the sentence of a row describes.
std::uint64_t last_event_of(const Sentence& sentence, const history::EventRow& row, const history::History& history) {
    if (row.count == 0) return history.first_event_at(row.to); // heartbeats
    return row.count == 1 ? sentence.number : history.highlights().all()[row.first + row.count - 1].number;
}

// Assigns each sentence of the rows to its story. The rows are the latest of the run, so a story may have begun before
// them; a sentence whose story is unknown stays on its own.
class StoryCollector {
  public:
    explicit StoryCollector(const history::History& history) : history_(history) {}

    void add_row(std::size_t index, const ListedEvent& row, const history::EventRow& range, bool is_newest) {
        range_ = range;
        const bool is_load = range.count > 0 && highlight(0).similar_step == history::SimilarStep::LoadReplication;
        // Heartbeats only show that time passes, which is of interest while nothing else happens.
        const bool is_listed = is_newest || !row.is_heartbeats;
        const bool may_belong_to_story = !row.is_heartbeats && !is_load;
        if (is_listed) {
            for (std::size_t i = 0; i < row.sentences.size(); ++i) {
                step_ = {index, i, last_event_of(row.sentences[i], range, history_)};
                const bool is_covered_by_story = may_belong_to_story && add_to_story(row.sentences[i]);
                if (!is_covered_by_story) add_to_other();
            }
        }
        if (range.count == 1 && !is_load) add_appends(range.from);
        const bool is_fault = range.count == 1 && highlight(0).is(history::EventKind::Fault);
        if (row.is_heartbeats || is_fault) first_recent_row_ = index;
    }

    const std::vector<EventStory>& stories() const { return stories_; }
    // The index of the story that has the newest sentence.
    std::size_t newest() const { return newest_; }

  private:
    static constexpr raft::RequestNumber kOpenRequest = 0; // stands for whichever request has not ended

    const history::Highlight& highlight(std::size_t i) const { return history_.highlights().all()[range_.first + i]; }

    // Returns `node`, or the nodes of all moments if the row has several. `member` selects their node or their peer.
    raft::NodeSet nodes_of_row(raft::NodeId node, raft::NodeId history::Highlight::*member) const {
        raft::NodeSet nodes{node};
        for (std::size_t i = 1; i < range_.count; ++i)
            nodes.insert(highlight(i).*member);
        return nodes;
    }

    // A story is recent if it has an event since the last fault, repair of a fault, or row of heartbeats.
    bool is_recent(const EventStory& story) const { return story.steps.back().row >= first_recent_row_; }

    // Adds the current sentence to the story, or to a new one if `story` is null.
    EventStory& add_step(EventStory* story, StoryKind kind) {
        if (story == nullptr) story = &stories_.emplace_back(EventStory{.kind = kind});
        story->steps.push_back(step_);
        newest_ = static_cast<std::size_t>(story - stories_.data());
        return *story;
    }

    // Returns the newest story of a kind if it is recent, or else nullptr.
    EventStory* recent(StoryKind kind) {
        for (auto story = stories_.rbegin(); story != stories_.rend(); ++story) {
            if (story->kind == kind) return is_recent(*story) ? &*story : nullptr;
            // What the winner of a later election repairs must not be listed before that election.
            if (kind == StoryKind::Repair && story->kind == StoryKind::Election) break;
        }
        return nullptr;
    }

    // The sentences of one row that belong to no story share a line, unless an action or a story comes between them.
    void add_to_other() {
        EventStory* other = recent(StoryKind::Other);
        const bool continues_line =
            other != nullptr && other == &stories_[newest_] && other->steps.back().row == step_.row &&
            history_.position_of(other->steps.back().event) == history_.position_of(step_.event);
        add_step(continues_line ? other : nullptr, StoryKind::Other);
    }

    // Returns false if the sentence needs a line of its own, because it belongs to no story or must not be overlooked.
    bool add_to_story(const Sentence& sentence) {
        const auto [page, record] = history_.event(sentence.number);
        if (record.kind == Record::Kind::Client) {
            add_client_event(page, record);
            return !history::is_wrong_answer(record, history_.operations());
        }
        if (record.kind != Record::Kind::NodeEvent) return false;
        // The sentence about an abandoned membership change borrows the number of another event, but has no node.
        const bool is_abandoned_change = range_.count == 1 && sentence.node != record.node;
        if (is_abandoned_change) return false;
        if (highlight(0).similar_step == history::SimilarStep::FutileElection) {
            add_futile_elections();
            return true;
        }
        const bool has_story = add_node_event(page, record);
        const bool breaks_rule = record.is(Record::kIgnored);
        return has_story && !breaks_rule;
    }

    // Adds the event to its story. Returns false if it belongs to none.
    bool add_node_event(const history::Page& page, const Record& record) {
        using enum NodeEventKind;
        const raft::NodeEvent event = page.node_event_of(record);
        switch (event.kind) {
            case RequestsPreVotes: add_campaign(nullptr, record.node, event.term + 1); return true;
            case StartsElection: add_candidacy(record.node, event.term); return true;
            case BecomesLeader: add_win(event.term, record.node); return true;
            case GrantsVote: return add_if_known(campaign_in(event.term, event.peer));
            case CountsVote:
            case CountsRefusal: return add_if_known(campaign_in(event.term, record.node));
            case RefusesVote:
            case GrantsPreVote:
            case RefusesPreVote:
            case DisregardsCandidate: return add_if_known(election_of(event.peer));
            case CountsPreVote:
            case CountsPreVoteRefusal: return add_if_known(election_of(record.node));
            case AdoptsTerm:
            case StepsDown: add_new_term(record); return true;
            case RedirectsClient:
            case RecognizesRetry:
            case RefusesRequest: {
                const std::uint64_t cause = page.cause_of(record); // the delivery of the client's message
                return cause != 0 && add_if_known(find_request(history_.event(cause).record.client, kOpenRequest));
            }
            case QueuesRead:
            case AnswersRead:
            case AppendsRequest:
            case SendsWhileWriting:
            case KeepsUncommitted:
            case Commits: return add_leader_event(event, record.node);
            case AppendsEntries:
            case LearnsCommit: return add_follower_event(event, record);
            case RejectsEntries: add_step(recent(StoryKind::Repair), StoryKind::Repair); return true;
            case BacksUp: {
                EventStory& repair = add_repair(record.node);
                repair.behind = repair.behind.union_with(nodes_of_row(event.peer, &history::Highlight::peer));
                return true;
            }
            case RemovesConflict:
                if (record.is(Record::kIgnored)) return false;
                add_removal(event, record);
                return true;
            default: return false;
        }
    }

    // Adds the current sentence to the story. Returns false if `story` is null.
    bool add_if_known(EventStory* story) {
        if (story != nullptr) add_step(story, story->kind);
        return story != nullptr;
    }

    // --- Elections ---

    // Each candidate of a term has a story of its own. Returns the newest of this candidate, or nullptr.
    EventStory* campaign_in(raft::Term term, raft::NodeId candidate) {
        for (auto story = stories_.rbegin(); story != stories_.rend(); ++story) {
            const bool is_of_term = story->kind == StoryKind::Election && story->term == term;
            if (is_of_term && story->candidates.contains(candidate)) return &*story;
        }
        return nullptr;
    }

    // Returns the story of the term's winner, or else the newest one of the term, or nullptr.
    EventStory* election_in(raft::Term term) {
        EventStory* newest = nullptr;
        for (auto story = stories_.rbegin(); story != stories_.rend(); ++story) {
            if (story->kind != StoryKind::Election || story->term != term) continue;
            if (story->leader != raft::kNobody) return &*story;
            if (newest == nullptr) newest = &*story;
        }
        return newest;
    }

    // Returns the newest story in which the node is a candidate, or nullptr. Futile elections, whose candidates cannot
    // reach a majority, count only while they are recent.
    EventStory* election_of(raft::NodeId candidate) {
        if (candidate == raft::kNobody) return nullptr;
        for (auto story = stories_.rbegin(); story != stories_.rend(); ++story) {
            if (!story->candidates.contains(candidate)) continue;
            const bool counts = story->kind == StoryKind::Election || is_recent(*story);
            return counts ? &*story : nullptr;
        }
        return nullptr;
    }

    // Adds the current sentence to the campaign, or to a new one if `campaign` is null.
    EventStory& add_campaign(EventStory* campaign, raft::NodeId candidate, raft::Term term) {
        EventStory& story = add_step(campaign, StoryKind::Election);
        story.term = term;
        story.candidates = {candidate};
        return story;
    }

    void add_candidacy(raft::NodeId candidate, raft::Term term) {
        // Only a round of Pre-Vote is continued. With a flaw, a node may be a candidate twice in one term.
        EventStory* earlier = campaign_in(term, candidate);
        const bool is_pre_vote = earlier != nullptr && earlier->outcome_event == 0;
        add_campaign(is_pre_vote ? earlier : nullptr, candidate, term).outcome_event = step_.event;
    }

    void add_win(raft::Term term, raft::NodeId winner) {
        EventStory* campaign = campaign_in(term, winner);
        const bool has_won_before = campaign != nullptr && campaign->leader != raft::kNobody;
        EventStory& story = add_campaign(has_won_before ? nullptr : campaign, winner, term);
        story.leader = winner;
        story.outcome_event = step_.event;
    }

    void add_futile_elections() {
        EventStory& story = add_step(recent(StoryKind::FutileElections), StoryKind::FutileElections);
        for (std::size_t i = 0; i < range_.count; ++i) {
            const history::Highlight& moment = highlight(i);
            const bool is_campaign = moment.starts_election || moment.starts_pre_vote;
            if (is_campaign || story.last_campaign_event == 0) story.last_campaign_event = moment.number;
            if (!is_campaign || story.candidates.contains(moment.node)) continue;
            story.candidates.insert(moment.node);
            story.outcome_event = moment.number;
        }
    }

    // A new term belongs to the story of its election while that is recent. If the node learns of the term only later,
    // the event belongs to a repair. A leader that steps down gets a line of its own.
    void add_new_term(const Record& record) {
        const auto& lane = history_.outline().lane(record.node);
        const auto span = std::ranges::lower_bound(lane, record.at, {}, &history::RoleSpan::from);
        const bool was_leader = span != lane.begin() && (span - 1)->role == raft::Role::Leader;
        EventStory* election = record.peer < raft::kMaxNodes ? campaign_in(record.term, record.peer) : nullptr;
        if (election == nullptr) election = election_in(record.term);
        if (was_leader && record.is(NodeEventKind::StepsDown)) {
            add_step(nullptr, StoryKind::StepDown).leader = record.node;
        } else if (election != nullptr && is_recent(*election)) {
            add_step(election, StoryKind::Election);
        } else {
            add_step(recent(StoryKind::Repair), StoryKind::Repair);
        }
    }

    // --- Requests ---

    // With kOpenRequest, returns the client's newest request that has not ended.
    EventStory* find_request(raft::ClientId client, raft::RequestNumber request) {
        for (auto story = stories_.rbegin(); story != stories_.rend(); ++story) {
            if (story->kind != StoryKind::Request || story->client.client != client) continue;
            const bool is_open = story->write.end_event == 0;
            const bool matches = request == kOpenRequest ? is_open : story->client.request == request;
            if (matches) return &*story;
        }
        return nullptr;
    }

    void add_client_event(const history::Page& page, const Record& record) {
        const sim::ClientEvent event = page.client_event_of(record);
        EventStory& request = add_step(find_request(event.client, event.request), StoryKind::Request);
        if (event.kind == sim::ClientEvent::Kind::Redirected && page.cause_of(record) != 0) {
            // A late reply may come from another node than the one that the client asked last.
            const raft::NodeId sender = history_.event(page.cause_of(record)).record.peer;
            const history::LeadershipPeriods& periods = history_.highlights().periods();
            const sim::Groups& groups = periods.all()[periods.index_at(record.at)].groups;
            if (sender < raft::kMaxNodes && groups.by_node[sender] != groups.by_node[event.node]) {
                request.redirect_event = step_.event;
                request.redirected_by = sender;
                request.redirected_to = event.node;
            }
        }
        if (event.kind == sim::ClientEvent::Kind::Asks) request.write.has_all_appends = true;
        // The kinds from Done on (Done, Failed and Unknown) end a request.
        if (event.kind >= sim::ClientEvent::Kind::Done) request.write.end_event = step_.event;
        request.client = event;
        request.write.retries = !record.is(Record::kNoRetries);
    }

    // An append has no sentence if the leader does more at the same moment, so it is taken from the history.
    void add_appends(sim::Time at) {
        for (const auto& [page, record] : history_.events(at, at)) {
            if (!record.is(NodeEventKind::AppendsRequest)) continue;
            const raft::Entry entry = page.node_event_of(record).entry;
            EventStory* request = story_of(entry);
            if (request != nullptr && request->kind == StoryKind::Request)
                request->write.appends.push_back({page.number_of(record), record.node, record.last, entry});
        }
    }

    // A no-op entry belongs to the election of its leader.
    EventStory* story_of(const raft::Entry& entry) {
        if (entry.command.op == raft::Op::NoOp) return election_in(entry.term);
        return entry.request == 0 ? nullptr : find_request(entry.client, entry.request);
    }

    // Adds the event to the story of its entry, and a commit to every request that it covers. Returns false if there is
    // no such story.
    bool add_leader_event(const raft::NodeEvent& event, raft::NodeId leader) {
        EventStory* story = story_of(event.entry);
        if (event.kind != NodeEventKind::Commits) return add_if_known(story);
        bool commits_other_request = false;
        for (EventStory& request : stories_) {
            if (&request == story || request.write.appends.empty()) continue;
            // An earlier entry of the same leader is committed together with this one.
            const why::WriteHistory::Append& append = request.write.appends.back();
            const bool is_in_range = append.index >= event.first && append.index <= event.index;
            if (append.leader != leader || append.entry.term != event.entry.term || !is_in_range) continue;
            add_step(&request, StoryKind::Request);
            request.write.commit_event = step_.event;
            commits_other_request = true;
        }
        if (story != nullptr) story->write.commit_event = step_.event;
        return add_if_known(story) || commits_other_request;
    }

    // --- Repairs ---

    EventStory& add_repair(raft::NodeId leader) {
        EventStory* repair = recent(StoryKind::Repair);
        if (repair != nullptr && repair->leader != raft::kNobody && repair->leader != leader) repair = nullptr;
        EventStory& story = add_step(repair, StoryKind::Repair);
        story.leader = leader;
        return story;
    }

    void add_removal(const raft::NodeEvent& event, const Record& record) {
        EventStory& repair = add_repair(event.peer);
        const raft::NodeSet nodes = nodes_of_row(record.node, &history::Highlight::node);
        if (!nodes.without(repair.overwritten).empty()) repair.outcome_event = step_.event;
        repair.overwritten = repair.overwritten.union_with(nodes);
    }

    // Adds the event to the story of its entry, or to a repair if the entry arrives late. Returns false if it belongs
    // to no story.
    bool add_follower_event(const raft::NodeEvent& event, const Record& record) {
        EventStory* story = story_of(event.entry);
        EventStory* repair = recent(StoryKind::Repair);
        const bool is_old = story == nullptr || !is_recent(*story);
        if (event.kind == NodeEventKind::LearnsCommit) {
            const bool is_repaired =
                repair != nullptr && repair->caught_up.union_with(repair->overwritten).contains(record.node);
            return add_if_known(is_old && is_repaired ? repair : story);
        }
        const bool is_late = is_old && event.first <= history_.highlights().committed_at(record.at - 1);
        const bool is_catching_up = repair != nullptr && repair->behind.contains(record.node);
        if (!is_late && !is_catching_up) return add_if_known(story);
        const raft::NodeSet nodes = nodes_of_row(record.node, &history::Highlight::node);
        repair = &add_repair(event.peer);
        if (repair->overwritten.empty() && !nodes.without(repair->caught_up).empty())
            repair->outcome_event = step_.event;
        repair->caught_up = repair->caught_up.union_with(nodes);
        repair->behind = repair->behind.without(nodes);
        return true;
    }

    const history::History& history_;
    std::vector<EventStory> stories_;
    std::size_t newest_ = 0;
    std::size_t first_recent_row_ = 0; // see is_recent()
    history::EventRow range_;          // of the current row
    EventStory::Step step_;            // the current sentence
};

// Returns a line with the sentences that the steps from `next` on have in one row, and advances `next` past them.
ListedEvent line_of_row(const EventListData& data, const EventStory& story, std::size_t& next) {
    const std::size_t row = story.steps[next].row;
    ListedEvent line = data.rows[row];
    line.sentences.clear();
    for (; next < story.steps.size() && story.steps[next].row == row; ++next)
        line.sentences.push_back(data.rows[row].sentences[story.steps[next].sentence]);
    line.details = other_titles_of(line.sentences);
    if (!line.is_heartbeats) line.event = story.steps[next - 1].event;
    if (line.weight == ListedEvent::Weight::Heavy) line.weight = ListedEvent::Weight::Normal;
    if (line.is_heartbeats) line.sentences.front().detail.clear(); // the caption explains them
    return line;
}

// Adds a line for each row of the story. `fold_key` is that of its summary line, or 0 if it has none.
void add_lines_of_rows(EventListData& data, const EventStory& story, std::uint64_t fold_key) {
    // A row may appear in several lines, and needs a different id in each.
    constexpr unsigned kSentenceShift = 56;
    const std::uint64_t id_offset =
        fold_key != 0 ? fold_key : std::uint64_t{story.steps.front().sentence} << kSentenceShift;
    std::size_t next = 0;
    while (next < story.steps.size()) {
        ListedEvent line = line_of_row(data, story, next);
        line.id += id_offset;
        line.is_in_story = fold_key != 0;
        data.lines.push_back(std::move(line));
    }
}

const Sentence& sentence_of_step(const EventListData& data, const EventStory::Step& step) {
    return data.rows[step.row].sentences[step.sentence];
}

// Returns 0 for the events that belong to no story, which cannot be folded.
std::uint64_t fold_key_of(const EventListData& data, const EventStory& story) {
    // The shift keeps the key apart from the numbers of events in ExpandedRows, and from the ids of rows.
    constexpr unsigned kFoldKeyShift = 38;
    if (story.kind == StoryKind::Other) return 0;
    return sentence_of_step(data, story.steps.front()).number << kFoldKeyShift;
}

// Returns the line that stands for a whole story.
ListedEvent story_summary_line(const EventListData& data, const EventStory& story, const StorySummary& summary,
                               const history::History& history) {
    const history::Record& record = history.event(summary.event).record;
    const std::uint64_t key = fold_key_of(data, story);
    ListedEvent line{.id = key,
                     .at = record.at,
                     .event = summary.event,
                     .details = summary.notes,
                     .always_shows_details = true,
                     .fold_key = key};
    line.sentences.push_back({.number = sentence_of_step(data, story.steps.front()).number,
                              .node = record.node,
                              .tone = summary.tone,
                              .title = summary.title});
    return line;
}

struct SummarizedStory {
    const EventStory* story = nullptr;
    StorySummary summary;
};

// If one event dates several lines, the line of the event itself comes first, and requests follow in the log's order.
std::tuple<std::uint64_t, bool, raft::Index> position_in_list(const SummarizedStory& line) {
    return {line.summary.event, line.story->kind != StoryKind::Other, line.summary.index};
}

} // namespace

void add_story_lines(EventListData& data, std::span<const history::EventRow> ranges, const history::History& history,
                     const sim::World& world, const history::ExpandedRows& expanded, const render::Catalog& catalog) {
    StoryCollector collector(history);
    for (std::size_t row = 0; row < ranges.size(); ++row)
        collector.add_row(row, data.rows[row], ranges[row], row + 1 == ranges.size());
    std::vector<SummarizedStory> stories;
    for (const EventStory& story : collector.stories()) {
        const Sentence& sentence = sentence_of_step(data, story.steps.back());
        const StorySummary newest{sentence.title, sentence.tone, story.steps.back().event};
        stories.push_back({&story, summary_of(story, newest, history, world, catalog)});
    }
    std::ranges::stable_sort(stories, {}, position_in_list);
    for (const auto& [story, summary] : stories) {
        const std::uint64_t fold_key = fold_key_of(data, *story);
        const bool has_summary = fold_key != 0;
        if (has_summary) data.lines.push_back(story_summary_line(data, *story, summary, history));
        if (!has_summary || expanded.contains(fold_key)) add_lines_of_rows(data, *story, fold_key);
        if (story == &collector.stories()[collector.newest()]) data.current_line = data.lines.size() - 1;
    }
}

} // namespace app
