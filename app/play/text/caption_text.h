// The caption under the ring: one sentence that says what has just happened, and a smaller line that says why.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "raft/history/history.h"
#include "raft/why/answers/claim.h"
#include "render/figures/picture.h"

namespace app {

// Its texts may contain **bold** words.
struct Caption {
    enum class Tone : std::uint8_t {
        Plain,
        Past,    // something newer is about to happen
        Prompt,  // it asks or advises the user
        Trouble, // a flaw has acted
    };

    std::string text;
    std::string note = {}; // smaller; may be empty
    Tone tone = Tone::Plain;
    std::string warning = {};    // above the text, in place of the note
    raft::NodeSet subjects = {}; // the stage marks them
    // The button "Why?" asks why the claim is false, or else explains the event. Without either there is no button.
    std::optional<why::Claim> question = {};
    std::uint64_t event = 0;

    friend bool operator==(const Caption&, const Caption&) = default;
};

// Gives the caption's subjects a halo.
void mark_subjects(render::View& view, const Caption& caption);

// Puts the caption below a picture, and marks its subjects. `texts` then refers to the caption.
void add_to_picture(const Caption& caption, render::PictureTexts& texts, render::View& view);

// The values for the placeholders of the texts "caption.*", which mostly have the same names.
struct CaptionFacts {
    raft::NodeId node = raft::kNobody;
    raft::NodeId peer = raft::kNobody;
    raft::NodeSet nodes = {}; // their number chooses the plural; if there are none, {agreeing} does
    raft::Term term = 0;
    raft::Term other_term = 0;
    raft::Index first = 0; // {entries} names the entries from `first` to `index`
    raft::Index index = 0;
    std::string op = {};
    std::string old_op = {};
    raft::Quorum quorum = {}; // {agreeing}, {needed} and {members}
};
std::string fill_caption(std::string_view key, const CaptionFacts& facts, const render::Catalog& catalog);

// These turn the title and the detail of a Sentence into the two lines of a caption.
std::string full_sentence(std::string_view clause, const render::Catalog& catalog);
std::string note_of_reason(const std::string& reason, const render::Catalog& catalog);

// Removes the full stop, so that the sentence can become a part of another.
std::string clause_of(std::string sentence, const render::Catalog& catalog);
// Joins clauses with commas and a last "and". There must be at least one.
std::string joined_clauses(std::span<const std::string> clauses, const render::Catalog& catalog);

// Describes one event in the words of the event list, with only the condition that decided it.
Caption caption_of_event(const history::History& history, const history::RecordedEvent& event,
                         const render::Catalog& catalog);

// Describes the most important event at exactly this time, however minor it is. Empty if there are only inputs.
Caption caption_of_moment(const history::History& history, sim::Time at, const render::Catalog& catalog);

} // namespace app
