#include "app/play/panel_data/caption_track.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace app {
namespace {

// During playback, an important event may replace a caption that has been visible for kMinCaptionSeconds. Any other
// event has to wait for kUsualCaptionSeconds.
constexpr double kMinCaptionSeconds = 1.5;
constexpr double kUsualCaptionSeconds = 2.2;
// A caption that has been visible for this long gets the tone Past.
constexpr double kSecondsUntilPast = 6;

// Of the highlights since the last caption, only this many of the newest are considered.
constexpr std::size_t kMaxPendingHighlights = 100;

enum class Relevance : std::uint8_t { None, Normal, High };

// Rates how much a highlight, which is a notable moment of the history, deserves a caption during playback.
Relevance relevance_of(const history::History& history, const history::Highlight& highlight) {
    using enum raft::NodeEventKind;
    if (highlight.similar_step == history::SimilarStep::LoadReplication) return Relevance::None;
    if (highlight.starts_election || highlight.starts_pre_vote) return Relevance::Normal;
    if (highlight.similar_step == history::SimilarStep::ElectionWithoutMajority) return Relevance::None;
    // A vote gets no caption. A leader that steps down to vote still gets one, as it is not marked as GrantsVote.
    if (highlight.similar_step == history::SimilarStep::GrantsVote) return Relevance::None;
    if (highlight.is(history::EventKind::Fault) || highlight.is(history::EventKind::Commit) ||
        highlight.is(history::EventKind::RoleChange))
        return Relevance::High;
    const history::Record& record = history.event(highlight.number).record;
    if (record.is(RemovesConflict) || history::is_wrong_answer(record, history.operations())) return Relevance::High;
    // These follow from what was announced before, and the stage shows them well enough.
    for (const raft::NodeEventKind routine : {GrantsVote, CountsVote, GrantsPreVote, CountsPreVote,
                                              CountsPreVoteRefusal, AdoptsTerm, BacksUp, LearnsCommit}) {
        if (record.is(routine)) return Relevance::None;
    }
    return Relevance::Normal;
}

// Returns the time of the event that gets the next caption, among those after `announced_until` that have at least
// this relevance.
std::optional<sim::Time> next_caption_time(const history::History& history, sim::Time announced_until, sim::Time now,
                                           Relevance min_relevance) {
    const history::Highlights& highlights = history.highlights();
    const std::size_t first_pending = highlights.first_after(announced_until);
    const std::size_t end = highlights.first_after(now);
    std::vector<const history::Highlight*> important;
    const history::Highlight* newest = nullptr;
    const std::size_t oldest_considered = end - std::min(end, kMaxPendingHighlights);
    for (std::size_t i = std::max(first_pending, oldest_considered); i < end; ++i) {
        const history::Highlight& highlight = highlights.all()[i];
        const Relevance relevance = relevance_of(history, highlight);
        // `row` is the index of the first highlight in the same row of the event list.
        const bool continues_announced_row = highlight.row < first_pending;
        const bool repeats_caption = continues_announced_row && !highlight.starts_election;
        if (relevance < min_relevance || repeats_caption) continue;
        newest = &highlight;
        if (relevance == Relevance::Normal) continue;
        // A row is represented by its newest highlight.
        if (!important.empty() && important.back()->row == highlight.row) important.pop_back();
        important.push_back(&highlight);
    }
    // If up to two important events are waiting, they get their captions in order. If there are more, only the newest
    // gets one, because the captions would otherwise fall far behind the picture.
    if (important.size() > 2) return important.back()->at;
    if (!important.empty()) return important.front()->at;
    if (newest != nullptr) return newest->at;
    return std::nullopt;
}

} // namespace

const Caption& CaptionTrack::update(const Frame& frame, const render::Catalog& catalog) {
    seconds_visible_ += frame.seconds;
    if (frame.playback == Playback::Stepping) {
        mark_as_past();
        return caption_;
    }
    const sim::Time now = frame.world.now;
    const Source source{.identity = frame.history.identity(),
                        .version = frame.version,
                        .language = std::string(frame.language),
                        .every_message = frame.every_message};
    const bool has_changed = source != source_ || now < announced_until_;
    source_ = source;
    const bool is_new_pause = frame.playback == Playback::Paused && (now != announced_until_ || !is_latest_event_);
    if (has_changed || is_new_pause) {
        show_latest_event(frame, catalog);
    } else if (frame.playback == Playback::Playing) {
        show_news(frame, catalog);
    }
    // A caption that was visible during a pause counts as read, so the next event may replace it at once.
    if (frame.playback == Playback::Paused) seconds_visible_ = kUsualCaptionSeconds;
    return caption_;
}

void CaptionTrack::show_latest_event(const Frame& frame, const render::Catalog& catalog) {
    const sim::World& world = frame.world;
    const bool shows_minor = frame.every_message || world.config.time_mode == sim::TimeMode::Manual;
    Caption caption;
    if (shows_minor) caption = caption_of_moment(frame.history, frame.history.event_before(world.now + 1), catalog);
    if (caption.text.empty()) {
        caption = caption_of_last_row(frame.history, world.now,
                                      frame.expanded != nullptr ? *frame.expanded : history::ExpandedRows{}, catalog);
    }
    split_term_ = split_term(world).value_or(0);
    if (split_term_ != 0) {
        const Caption split = caption_of_split_vote(world, split_term_, catalog);
        caption.text.append(catalog.get("language.sentence_separator")).append(split.text);
        caption.note = split.note;
    }
    show(std::move(caption), world.now);
    is_latest_event_ = true;
}

// During playback, moves on to the next caption once the current one has been visible for long enough.
void CaptionTrack::show_news(const Frame& frame, const render::Catalog& catalog) {
    if (seconds_visible_ < kMinCaptionSeconds) return;
    const std::optional<raft::Term> term = split_term(frame.world);
    // During a split vote, only important events get a caption: the votes still in flight cannot elect anyone.
    const bool is_vote_split = term.has_value();
    const bool wants_any_news = seconds_visible_ >= kUsualCaptionSeconds && !is_vote_split;
    const Relevance min_relevance = wants_any_news ? Relevance::Normal : Relevance::High;
    if (is_vote_split && term != split_term_) {
        split_term_ = *term;
        show(caption_of_split_vote(frame.world, *term, catalog), frame.world.now);
    } else if (const auto at = next_caption_time(frame.history, announced_until_, frame.world.now, min_relevance)) {
        show(caption_of_last_row(frame.history, *at, {}, catalog), *at);
    } else if (seconds_visible_ >= kSecondsUntilPast) {
        mark_as_past();
    }
}

void CaptionTrack::show(Caption caption, sim::Time at) {
    caption_ = std::move(caption);
    announced_until_ = at;
    seconds_visible_ = 0;
    is_latest_event_ = false;
}

void CaptionTrack::mark_as_past() {
    caption_.tone = Caption::Tone::Past;
    caption_.subjects = {};
    is_latest_event_ = false;
}

} // namespace app
