// The frequently asked questions: their form, what "Show me" shows, and their page for reading.
#include "app/framework/faq.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <regex>

#include "app/play/files/link_moment.h"
#include "app/play/lesson/lesson_page.h"
#include "app/system/file_system.h"
#include "tests/app/interface.h"

namespace app_tests {
namespace {

using testing::HasSubstr;

std::ptrdiff_t count_matches(const std::string& text, const char* pattern) {
    const std::regex expression(pattern);
    return std::distance(std::sregex_iterator(text.begin(), text.end(), expression), std::sregex_iterator());
}

TEST(Faq, has_each_question_in_both_languages_with_an_answer_of_at_most_three_sentences) {
    const app::Faq faq = app::load_faq(assets());
    EXPECT_THAT(faq.problems, testing::IsEmpty());
    EXPECT_GE(faq.entries.size(), 80U);
    for (const app::FaqEntry& entry : faq.entries) {
        SCOPED_TRACE(entry.id);
        EXPECT_TRUE(entry.question.has("en") && entry.question.has("zh") && entry.answer.has("zh"));
        EXPECT_GE(entry.other_wordings.size(), 4U);
        EXPECT_LE(count_matches(std::string(entry.answer.in("en")), "[.?!]( |$)"), 3);
        EXPECT_LE(count_matches(std::string(entry.answer.in("zh")), "。|？|！"), 3);
        const bool is_beyond_raft = entry.topic.empty();
        EXPECT_TRUE(is_beyond_raft || !entry.link.empty());
        EXPECT_EQ(entry.expect.empty(), entry.link.empty());
        EXPECT_TRUE(is_beyond_raft || !entry.section.empty());
    }
}

TEST(Faq, shows_a_moment_at_which_the_conditions_of_the_answer_hold) {
    const std::filesystem::path folder = assets();
    const app::CodeLibrary code(folder);
    const app::LinkMoments moments(folder, languages(), code);
    for (const app::FaqEntry& entry : app::load_faq(folder).entries) {
        for (const file::Problem& problem : moments.check(entry))
            ADD_FAILURE() << problem.location << ": " << problem.message;
        EXPECT_EQ(moments.world_of(entry.link).has_value(), !entry.link.empty()) << entry.id;
    }
}

TEST(Faq, leaves_out_only_a_broken_file_or_a_repeated_id) {
    const TempFolder folder;
    std::filesystem::copy(assets() / "words.json", folder.path());
    const auto write = [&](const char* name, const std::string& questions) {
        app::write_user_file(folder.path() / "faq" / name, R"({"raftarium": 1, "questions": [)" + questions + "]}");
    };
    write("a.json", R"({"id": "Office Hours", "question": "When?", "also": ["Which day?"], "answer": "Mondays."})");
    write("b.json", R"({"id": "lost", "question": "Why?"})");
    write("c.json", R"({"id": "office-hours", "question": "Where?", "answer": "Here."},
                       {"id": "exam", "question": {"de": "Wann?"}, "answer": {"de": "Im Mai."}})");
    const app::Faq faq = app::load_faq(folder.path());
    ASSERT_EQ(faq.entries.size(), 2U);
    EXPECT_EQ(faq.find("office-hours")->answer.in("zh"), "Mondays.");
    EXPECT_EQ(faq.find("exam")->answer.in("en"), "Im Mai.");
    EXPECT_THAT(faq.problems, testing::ElementsAre(HasSubstr("b.json: questions[0].answer: is missing"),
                                                   HasSubstr("c.json: question 'office-hours': ")));
}

TEST(FaqPage, has_every_question_and_keeps_the_text_of_a_teacher_as_text) {
    app::Faq faq = app::load_faq(assets());
    app::FaqEntry own{.id = "own", .topic = "log", .link = "scenario=story&at=\"1"};
    own.question.add("en", "Is <b> bold?");
    own.answer.add("en", "<script>");
    faq.entries.push_back(own);
    const std::string page = app::faq_page(faq, languages().get("zh"), "../index.html");
    for (const app::FaqEntry& entry : faq.entries)
        EXPECT_THAT(page, HasSubstr("<h3 id=\"" + entry.id + "\">"));
    EXPECT_THAT(page, HasSubstr("会同时存在两个领导者吗？"));
    EXPECT_THAT(page, HasSubstr("../index.html#lesson=walkthrough&amp;beat=two-leaders&amp;lang=zh"));
    for (const char* markup : {"<b>", "<script>", "at=\"1"})
        EXPECT_THAT(page, testing::Not(HasSubstr(markup)));
}

} // namespace
} // namespace app_tests
