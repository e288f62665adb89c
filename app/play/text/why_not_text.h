// Words a "why not?" question, its answer, and the changes that would have helped.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "app/play/text/answer_text.h"
#include "raft/sim/input.h"
#include "raft/sim/world.h"
#include "raft/why/answers/answer.h"
#include "raft/why/answers/claim.h"
#include "raft/why/what_if/what_if.h"
#include "render/scene/catalog.h"

namespace app {

// An answer is short enough for a lecturer to read aloud. The limit includes its title and details.
inline constexpr std::size_t kMaxAnswerLines = 8;

struct AnswerText {
    // The first count of votes or copies among the reasons.
    struct Tally {
        raft::NodeSet counted;
        raft::NodeSet members;
        std::string label; // such as "majority of the new members"
    };

    std::string title;        // the question, or the statement that the claim is true
    std::string details = {}; // about the subject; may be empty
    bool is_true = false;
    std::string because = {}; // the main reason; empty if why::present_reasons() has none
    std::vector<ReasonText> reasons = {};
    std::string outcome = {}; // the forecast; empty if it adds nothing
    std::optional<Tally> tally = {};
};

// "Why is SET 3 not committed?" All functions require that the claim is applicable in `world`.
std::string question_text(const why::Claim& claim, const sim::World& world, const render::Catalog& catalog);

// "SET 3 is committed".
AnswerText true_claim_text(const why::Claim& claim, const sim::World& world, const render::Catalog& catalog);

// `present` is the result of why::present_reasons().
// `omits_inputs`: the forecast ignores later inputs of the branch, so the text must not say that waiting leads to it.
AnswerText answer_text(const why::Claim& claim, std::span<const why::Statement> present, const why::Answer& answer,
                       const sim::World& world, bool omits_inputs, const render::Catalog& catalog);

// "Heal at 1.022 s: SET 3 is committed at 1.045 s". `sequence` holds the inputs of the original branch.
std::string finding_text(const why::Finding& finding, const why::Claim& claim, const sim::InputSequence& sequence,
                         const sim::World& world, const render::Catalog& catalog);

} // namespace app
