// How the answers to "why not?" describe a run that they have tried. Its outcome is checked in answer_statements.cpp.
#include <algorithm>

#include "app/framework/text/short_text.h"
#include "app/play/text/input_group_text.h"
#include "tests/app/statements/answer_statements.h"

namespace app_tests::statements {
namespace {

using Inputs = std::vector<sim::TimedInput>;

// Returns the positions of the inputs that `other` lacks.
std::vector<std::size_t> only_in(const Inputs& inputs, Inputs other) {
    std::vector<std::size_t> positions;
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        const auto same = std::ranges::find_if(other, [&](const sim::TimedInput& timed) {
            return timed.at == inputs[i].at && timed.input == inputs[i].input;
        });
        if (same == other.end()) {
            positions.push_back(i);
        } else {
            other.erase(same);
        }
    }
    return positions;
}

// How the run that was tried differs from the user's.
struct Change {
    explicit Change(const Context& context)
        : original(sim::InputSequence(context.moment.run().inputs).until(context.moment.now()).to_vector()),
          tried(context.detail<Asked>().inputs),
          removed(only_in(original, tried)),
          added(only_in(tried, original)) {}

    Inputs original;
    Inputs tried;
    std::vector<std::size_t> removed; // positions in `original`
    std::vector<std::size_t> added;   // positions in `tried`
};

bool is_same(const Phrase& a, const Phrase& b) {
    return a.key == b.key && std::ranges::equal(a.facts, b.facts, [](const Phrase::Fact& x, const Phrase::Fact& y) {
               return x.text == y.text && std::ranges::equal(x.phrases, y.phrases, is_same);
           });
}

// Whether the sentence names the group of inputs that begins at `first`. The names have predicates of their own.
bool names(const Phrase& said, const Inputs& inputs, std::size_t first, const Context& context) {
    const std::vector<Phrase> name = phrases_in(
        app::input_group_name(sim::InputSequence(inputs), first, context.world.node_count(), Moment::catalog()));
    const std::vector<Phrase>& act = said.fact("act").phrases;
    return std::search(act.begin(), act.end(), name.begin(), name.end(), is_same) != act.end();
}

// Whether there are such inputs, and all have the time that the sentence gives.
bool are_at(const Phrase& said, const Inputs& inputs, const std::vector<std::size_t>& positions, sim::Time now) {
    return !positions.empty() && std::ranges::all_of(positions, [&](std::size_t i) {
        return said.has("at") ? said.text("at") == app::seconds_text(inputs[i].at) : inputs[i].at == now;
    });
}

const Registration kTried([](Registry& registry) {
    registry.statements({"tried.now", "tried.in_time"}, [](const Phrase& said, const Context& context) {
        const Change change(context);
        return change.removed.empty() && are_at(said, change.tried, change.added, context.world.now) &&
               std::ranges::all_of(change.added, [&](std::size_t i) {
                   return names(said, {{change.tried[i].at, change.tried[i].input}}, 0, context);
               });
    });
    registry.statement("tried.without", [](const Phrase& said, const Context& context) {
        const Change change(context);
        return change.added.empty() && are_at(said, change.original, change.removed, context.world.now) &&
               names(said, change.original, change.removed.front(), context);
    });
    // A postponed input names the node that was the leader at its original time, so only the types must be equal.
    registry.statement("tried.later", [](const Phrase& said, const Context& context) {
        const Change change(context);
        const auto is_postponed = [&](std::size_t from, std::size_t to) {
            return change.original[from].at < change.tried[to].at &&
                   change.original[from].input.index() == change.tried[to].input.index();
        };
        return std::ranges::equal(change.removed, change.added, is_postponed) &&
               are_at(said, change.tried, change.added, context.world.now) &&
               names(said, change.tried, change.added.front(), context);
    });
    registry.rare({"tried.in_time"});
});

} // namespace
} // namespace app_tests::statements
