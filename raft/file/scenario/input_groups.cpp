#include "raft/file/scenario/input_groups.h"

#include <algorithm>
#include <span>

#include "raft/sim/input_group.h"

namespace file::inline abi {
namespace {

// Counts the leading FireTimer inputs up to the first node that repeats. An input that names "the leader" instead of a
// node forms its own group, because the leader may be a node that another input names.
std::size_t count_timers(std::span<const sim::Input> inputs) {
    raft::NodeSet fired;
    std::size_t count = 0;
    for (const sim::Input& input : inputs) {
        const auto* fire = std::get_if<sim::FireTimer>(&input);
        if (fire == nullptr || fire->node >= raft::kMaxNodes || fired.contains(fire->node)) break;
        fired.insert(fire->node);
        ++count;
    }
    return std::max<std::size_t>(count, 1);
}

// Returns the size of the first input group among these inputs, which all have the same time.
std::size_t first_group_size(std::span<const sim::Input> inputs) {
    if (const std::size_t size = sim::size_of_situation(inputs)) return size;
    const sim::InputGroup::Kind kind = sim::group_kind_of(inputs.front());
    if (kind == sim::InputGroup::Kind::Single) return 1;
    if (kind == sim::InputGroup::Kind::FireTimers) return count_timers(inputs);
    const auto other =
        std::ranges::find_if_not(inputs, [&](const sim::Input& input) { return sim::group_kind_of(input) == kind; });
    return static_cast<std::size_t>(other - inputs.begin());
}

} // namespace

void guess_input_groups(std::vector<sim::TimedInput>& inputs) {
    for (std::size_t first = 0; first < inputs.size();) {
        std::vector<sim::Input> simultaneous;
        for (std::size_t i = first; i < inputs.size() && inputs[i].at == inputs[first].at; ++i)
            simultaneous.push_back(inputs[i].input);
        for (std::span<const sim::Input> rest = simultaneous; !rest.empty();) {
            const std::size_t size = first_group_size(rest);
            for (std::size_t i = 0; i < size; ++i)
                inputs[first + i].same_action = i > 0;
            first += size;
            rest = rest.subspan(size);
        }
    }
}

} // namespace file::inline abi
