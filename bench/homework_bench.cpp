// Measures grading a class at two sizes: a Moodle zip file and its worksheet in, the filled worksheet and feedback out.
#include <benchmark/benchmark.h>
#include <unistd.h>

#include "app/homework/feedback.h"
#include "app/system/assets.h"
#include "bench/verify.h"
#include "tests/app/homework/sample_class.h"

namespace {

void grade_class(benchmark::State& state) {
    const std::filesystem::path assets = app::find_assets().value();
    const auto languages = std::get<app::Languages>(app::Languages::load(assets));
    const auto text = app::read_text_file(RAFTARIUM_SOURCE_DIR "/tests/compatibility/assignment-id/assignment.json");
    const auto assignment = std::get<app::Assignment>(
        app::read_assignment(std::get<std::string>(text), std::get<app::Assignment>(app::load_challenges(assets))));
    const auto folder = std::filesystem::temp_directory_path() / ("raftarium-class-" + std::to_string(getpid()));
    std::filesystem::create_directory(folder);
    const auto size = static_cast<int>(state.range(0));
    const std::vector<std::string> paths = app_tests::write_sample_class(assignment, size, folder);
    for (auto _ : state) {
        app::Marking marking;
        marking.set_assignment(assignment);
        marking.add(app::read_download(paths));
        while (marking.is_busy())
            marking.step();
        benchmark::DoNotOptimize(marking.filled_gradebook("en").finish());
        for (std::size_t student = 0; student < marking.results().students.size(); ++student)
            benchmark::DoNotOptimize(app::feedback_page(marking, student, languages.get("en")).finish());
        bench::verify(state, std::ssize(marking.results().grades) == size - size / 10, "a hand-in got no grade");
    }
    std::filesystem::remove_all(folder);
    state.SetItemsProcessed(state.iterations() * size);
}

BENCHMARK(grade_class)->Arg(300)->Arg(3000)->Unit(benchmark::kMillisecond);

} // namespace
