// A long list of Gradescope is read over several frames. tests/program/homework_formats.py tests its syntax.
#include <gtest/gtest.h>

#include "app/homework/download_reader.h"
#include "app/system/file_system.h"
#include "tests/app/interface.h"

namespace app_tests {
namespace {

TEST(GradescopeList, a_long_one_is_read_in_parts_and_whole) {
    constexpr std::size_t kStudents = 500;
    std::string yaml;
    for (std::size_t i = 0; i < kStudents; ++i) {
        yaml += "submission_" + std::to_string(i) + ":\n  :submitters:\n  - :sid: '" + std::to_string(i) +
                "'\n  :results:\n    output: " + std::string(2000, 'x') + '\n';
    }
    const TempFolder folder;
    const std::string path = (folder.path() / "submission_metadata.yml").string();
    app::write_whole_file(path, yaml);

    app::Resumable<app::Download> reading = app::read_download({path});
    int steps = 1;
    while (!reading.step())
        ++steps;
    EXPECT_GE(steps, 4);
    const app::Submitters& submitters = reading.result().submitters;
    ASSERT_EQ(submitters.size(), kStudents);
    for (const auto& [submission, accounts] : submitters)
        EXPECT_TRUE(submission.ends_with("/submission_" + accounts.at(0).id)) << submission;
}

} // namespace
} // namespace app_tests
