// What the pictures show of a violated property: its two contradicting facts, and the clients' wrong answers.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "raft/core/types.h"
#include "raft/sim/target.h"
#include "raft/sim/time.h"

namespace render {

struct ViolationMarks {
    struct Fact {
        std::string text;
        std::vector<sim::Target> targets; // the first one that is visible gets the fact's number
    };
    struct Answer {
        raft::ClientId client = 0;
        sim::Time at = 0;

        friend bool operator==(const Answer&, const Answer&) = default;
    };

    std::string title;
    sim::Time at = 0;        // when the property was violated
    std::vector<Fact> facts; // numbered from 1; empty if the stage shows no violation
    std::vector<Answer> wrong_answers;

    bool is_wrong(const Answer& answer) const { return std::ranges::count(wrong_answers, answer) > 0; }
};

} // namespace render
