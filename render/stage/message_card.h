// The card of an open message: its entries in the columns of the table of logs, its fields beside the receiver's state,
// and the receiver's verdicts.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/core/message.h"
#include "render/logs/log_table.h"
#include "render/stage/canvas.h"

namespace render {

enum class Verdict : std::uint8_t {
    None,       // the message has not landed, or no rule is about this row
    Passed,     // a condition holds
    Failed,     // a condition does not hold
    Acted,      // a rule made the receiver act
    NoAction,   // a rule found nothing to do
    NotChecked, // the receiver stopped before this row
    Flawed,     // a disabled rule or a mistake changed the result
};

// It holds only what may be shown at one moment, so drawing cannot give an answer away.
struct MessageCard {
    struct Row {
        std::vector<std::string> fields;     // such as "prevLogIndex 3"
        std::vector<std::string> state = {}; // of the receiver, such as "commitIndex 2 → 4"
        Verdict verdict = Verdict::None;
    };

    sim::MessageId id = 0;
    raft::Message message;
    std::string title = {};        // "AppendEntries  A → B"
    std::string state_header = {}; // empty if the receiver's state is not shown
    std::vector<Row> rows = {};    // in the order in which the receiver checks them
    std::vector<std::string> flaws = {};
    std::string outcome = {}; // where the message is, or what became of it
    bool has_ended = false;

    // The entry that the message names, and the one in the receiver's log that it is compared with.
    struct Comparison {
        NamedEntry named;
        raft::Term term = 0;            // of the named entry
        raft::Index receiver_index = 0; // 0: there is none, or it has changed since
        Verdict verdict = Verdict::None;
    };
    std::optional<Comparison> comparison = {};
};

// Returns the height in pixels for View::message_card. It is the same for all messages, so that nothing moves while the
// user follows an exchange. A card with more text than usual makes its text smaller.
float message_card_height(const View& view, float width);

// Returns the message's entries as a row of the table. It refers to the card, which must have a comparison.
LogRow message_row_of(const MessageCard& card, const Theme& theme, const sim::NodeNames& names);

// Draws View::message_card, and sets Scene::card. `grid` is that of the table of logs.
void draw_message_card(const StageCanvas& canvas, Rect area, LogGrid grid);

} // namespace render
