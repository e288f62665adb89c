#include "app/framework/user_json.h"

#include <gmock/gmock.h>

#include <nlohmann/json.hpp>

#include "tests/app/interface.h"

namespace app_tests {
namespace {

std::vector<std::string> list_in_user_file(std::string_view bytes) {
    const TempFolder folder;
    app::write_user_file(folder.path() / "a.json", bytes);
    return app::strings_in(app::member_of(app::read_user_json(folder.path() / "a.json"), "list"));
}

TEST(UserJson, a_file_that_was_edited_means_what_a_clean_one_means) {
    const std::string edited = "{\r\n // mine\r\n \"list\": [\"a\", 2, \"b\",],\r\n}";
    std::string utf16 = "\xFF\xFE"; // the byte order mark of little-endian UTF-16
    for (const char c : edited)
        utf16 += {c, '\0'};
    EXPECT_THAT(list_in_user_file(edited), testing::ElementsAre("a", "b"));
    EXPECT_THAT(list_in_user_file(utf16), testing::ElementsAre("a", "b"));
}

// The progress file holds whole assignments, with whatever a teacher has typed.
TEST(UserJson, keeps_every_stored_text_as_it_is) {
    const std::vector<std::string> texts{"“a”，：｛", "\n```json\n{\"a\": [1,]}\n```\n", "# b // c \\", "”, ”: \uFFFD"};
    EXPECT_EQ(list_in_user_file(nlohmann::json{{"list", texts}}.dump()), texts);
}

TEST(UserJson, a_damaged_file_is_empty) {
    for (const char* bytes : {"", "[\"a\"]", R"({"list": ["a")", "\xFF"})
        EXPECT_THAT(list_in_user_file(bytes), testing::IsEmpty()) << bytes;
}

} // namespace
} // namespace app_tests
