#include "app/play/code/line_search.h"

#include <algorithm>

#include "app/play/code/coverage.h"
#include "app/play/code/execution.h"

namespace app {

bool executes_line(const CodeLibrary& library, const NodeStep& step, std::string_view id) {
    const Listing& listing = library.listing_for(step.after.options);
    const std::optional<std::size_t> line = listing.find(id);
    return line && !outside_of(listing, step) && find_executed(execution_of(listing, step, {}), *line) != nullptr;
}

std::optional<sim::Time> first_execution(const CodeLibrary& library, const file::Scenario& scenario, sim::Time until,
                                         std::string_view id) {
    sim::Cursor cursor(scenario.config);
    const sim::InputSequence inputs(scenario.inputs);
    std::optional<sim::Time> found;
    StepRecorder recorder(cursor.world(), [&](NodeStep&& step) {
        if (!found && executes_line(library, step, id)) found = step.at;
    });
    for (sim::Time next = cursor.next_time(inputs); !found && next <= until; next = cursor.next_time(inputs))
        cursor.play(inputs, next, recorder.listener());
    return found;
}

} // namespace app
