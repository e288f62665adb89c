// Groups events into timeline marks: one for each input group and one for each term. Where marks are too dense to
// distinguish, the least important ones are merged into one with a count.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "render/timeline/canvas.h"

namespace render {

// The effect of an input on the cluster, which determines its colour.
enum class InputTone : std::uint8_t { Client, Timer, Harmless, Fault };
InputTone tone_of(const sim::Input& input);

struct MarkGroup {
    // In order of decreasing importance.
    enum class Kind : std::uint8_t { Input, Manual, Request, Leader, NewTerm };
    Kind kind = Kind::Input;
    sim::Time at = 0;
    // All inputs of an input group, or all simultaneous candidates of a term.
    std::span<const history::Mark* const> marks;
    std::uint32_t merged_count = 0; // number of other groups that its label counts
    raft::Term last_term = 0;       // Leader, NewTerm: the latest term, if it represents several
    bool unlabeled = false;         // counted in another group's label, but it has its own line or tick

    const history::Mark& mark() const { return *marks.back(); }
    bool is_term() const { return kind == Kind::Leader || kind == Kind::NewTerm; }
};

// The visible mark groups, in order of time.
class MarkGroups {
  public:
    explicit MarkGroups(const TimelineCanvas& canvas);

    std::span<const MarkGroup> all() const { return groups_; }

  private:
    void add_simultaneous_inputs(std::span<const history::Mark* const> inputs);
    bool try_join_last(const history::Mark& mark);
    void merge_crowded(const TimelineCanvas& canvas);

    std::vector<const history::Mark*> marks_; // storage for the spans in groups_
    std::vector<MarkGroup> groups_;
};

} // namespace render
