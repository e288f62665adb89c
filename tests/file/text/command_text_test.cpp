// Parsing and formatting commands.
#include "raft/file/text/command_text.h"

#include <gtest/gtest.h>

#include <limits>

namespace file {
namespace {

using raft::Command;
using raft::Op;

TEST(ParseCommand, reads_the_three_forms) {
    EXPECT_EQ(parse_command("SET 5"), (Command{Op::Set, 5}));
    EXPECT_EQ(parse_command("ADD -2"), (Command{Op::Add, -2}));
    EXPECT_EQ(parse_command("GET"), (Command{Op::Get, 0}));
}

TEST(ParseCommand, accepts_exactly_the_64_bit_range) {
    EXPECT_EQ(parse_command("SET 9223372036854775807"), (Command{Op::Set, std::numeric_limits<std::int64_t>::max()}));
    EXPECT_EQ(parse_command("SET -9223372036854775808"), (Command{Op::Set, std::numeric_limits<std::int64_t>::min()}));
    EXPECT_EQ(parse_command("SET 9223372036854775808"), std::nullopt);
    EXPECT_EQ(parse_command("ADD -9223372036854775809"), std::nullopt);
}

TEST(ParseCommand, rejects_everything_else) {
    for (const char* text : {"", "SET", "SET ", "set 5", "SET5", "SET 5 ", "SET  5", "SET 5.0", "SET five", "GET 1",
                             " GET", "DEL 1", "SET +5", "ADD 1e3"}) {
        EXPECT_EQ(parse_command(text), std::nullopt) << text;
    }
}

TEST(ParseTypedCommand, ignores_case_and_spaces_but_rejects_malformed_numbers) {
    EXPECT_EQ(parse_typed_command(" set  5 "), (Command{Op::Set, 5}));
    EXPECT_EQ(parse_typed_command("Get"), (Command{Op::Get, 0}));
    EXPECT_EQ(parse_typed_command("\uFF21\uFF24\uFF24\u3000\u22122"), (Command{Op::Add, -2})) << "full-width";
    for (const char* text : {"", "set", "SET5", "SET 5.0", "SET five", "GET 1", "SET 1 000"})
        EXPECT_EQ(parse_typed_command(text), std::nullopt) << text;
}

TEST(WriteCommand, survives_a_round_trip) {
    for (const Command command : {Command{Op::Set, -7}, Command{Op::Add, 0}, Command{Op::Get, 0},
                                  Command{Op::Set, std::numeric_limits<std::int64_t>::min()}}) {
        EXPECT_EQ(parse_command(write_command(command)), command);
    }
}

} // namespace
} // namespace file
