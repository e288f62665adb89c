#include "tests/render/worlds.h"

#include <utility>

#include "tests/render/catalogs.h"

namespace render_tests {

sim::Config config(int nodes, sim::TimeMode time_mode) {
    sim::Config config;
    config.options.nodes = static_cast<std::uint8_t>(nodes);
    config.seed = 7;
    config.time_mode = time_mode;
    return config;
}

history::Run with_leader_c(std::vector<sim::TimedInput> inputs) {
    inputs.insert(inputs.begin(), {ms(100), sim::FireTimer{2}});
    return history::Run(config(5), std::move(inputs));
}

history::Run partitioned() {
    sim::Partition partition;
    partition.group = {0, 0, 1, 1, 1, 1, 1, 1, 1};
    return with_leader_c({{ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}}, {ms(300), partition}});
}

history::Run with_logs(const std::vector<std::vector<raft::Term>>& logs) {
    sim::Config initial_config = config(static_cast<int>(logs.size()));
    for (const std::vector<raft::Term>& terms : logs) {
        raft::Disk disk;
        for (const raft::Term term : terms) {
            const auto number = static_cast<std::int64_t>(disk.log.last_index() + 1);
            disk.log.append({.term = term, .command = {raft::Op::Set, number}});
            disk.current_term = term;
        }
        initial_config.disks.push_back(std::move(disk));
    }
    return history::Run(initial_config, {});
}

const std::vector<std::vector<raft::Term>>& figure_7() {
    static const std::vector<std::vector<raft::Term>> kLogs{
        {1, 1, 1, 4, 4, 5, 5, 6, 6, 6},    {1, 1, 1, 4, 4, 5, 5, 6, 6},          {1, 1, 1, 4},
        {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6}, {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7}, {1, 1, 1, 4, 4, 4, 4},
        {1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3},
    };
    return kLogs;
}

render::View view(const char* language, bool dark) {
    render::View view;
    view.theme = dark ? &render::dark_theme() : &render::light_theme();
    view.catalog = &catalog_for(language);
    return view;
}

render::Timeline timeline_of(history::Run& run, sim::Time from, sim::Time to) {
    run.at(to);
    return render::timeline_of(run.history(0), from, to);
}

} // namespace render_tests
