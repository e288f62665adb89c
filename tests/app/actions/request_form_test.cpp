// What the user types for a client is read as it stands, or refused with the reason.
#include "app/actions/request_form.h"

#include <gtest/gtest.h>

#include <limits>

namespace {

using app::NumberProblem;
using app::read_number;
using app::RequestForm;

TEST(TypedNumber, accepts_every_integer_of_64_bits) {
    EXPECT_EQ(read_number("5").value, 5);
    EXPECT_EQ(read_number(" +12 ").value, 12);
    EXPECT_EQ(read_number("-2").value, -2);
    EXPECT_EQ(read_number("−2").value, -2) << "as numbers are shown";
    EXPECT_EQ(read_number("\u3000\uFF15").value, 5) << "as Chinese keyboards type it";
    EXPECT_EQ(read_number("9223372036854775807").value, std::numeric_limits<std::int64_t>::max());
    EXPECT_EQ(read_number("-9223372036854775808").value, std::numeric_limits<std::int64_t>::min());
}

TEST(TypedNumber, is_refused_instead_of_corrected) {
    for (const char* typed : {"9223372036854775808", "-9223372036854775809", "99999999999999999999999999"})
        EXPECT_EQ(read_number(typed).problem, NumberProblem::TooLarge) << typed;
    EXPECT_EQ(read_number("-7.0").value, -7);
    for (const char* typed : {".0", "1.000", "abc", "5x", "1.5", "1e3", "--5", "+-5", "5 6", "0x10"})
        EXPECT_EQ(read_number(typed).problem, NumberProblem::NotANumber) << typed;
    for (const char* typed : {"", "  ", "-", "+"})
        EXPECT_EQ(read_number(typed).problem, NumberProblem::Missing) << typed;
}

TEST(RequestForm, offers_another_value_after_a_request_that_sets_one) {
    RequestForm set{.number = "5"};
    app::offer_next_value(set);
    EXPECT_EQ(set.number, "6");
    RequestForm add{.op = raft::Op::Add, .number = "2"};
    app::offer_next_value(add);
    EXPECT_EQ(add.number, "2");
    RequestForm largest{.number = "9223372036854775807"};
    app::offer_next_value(largest);
    EXPECT_EQ(read_number(largest.number).problem, NumberProblem::None);
}

TEST(RequestForm, takes_the_operation_out_of_what_is_typed) {
    for (const char* typed : {"ADD 2", " add  2", "\uFF41\uFF44\uFF44\u3000\uFF12"}) {
        RequestForm draft{.number = typed};
        app::take_typed_op(draft);
        EXPECT_EQ(draft.op, raft::Op::Add) << typed;
        EXPECT_EQ(draft.number, "2") << typed;
    }
}

TEST(RequestForm, is_incomplete_while_its_number_is_wrong_unless_it_needs_none) {
    const sim::World world = sim::make_world({});
    RequestForm draft{.number = "five"};
    EXPECT_EQ(app::problem_of(draft, world), "request.not_a_number");
    EXPECT_TRUE(app::inputs_of(draft, world).empty());
    draft.op = raft::Op::Get;
    EXPECT_EQ(app::problem_of(draft, world), "");
    EXPECT_EQ(app::inputs_of(draft, world), (std::vector<sim::Input>{sim::Request{1, {}, {raft::Op::Get, 0}}}));
}

TEST(RequestForm, uses_free_clients_unless_one_is_named) {
    sim::World world = sim::make_world({});
    sim::apply(world, sim::Request{2, {}, {raft::Op::Get, 0}});
    const raft::Command five{raft::Op::Set, 5};
    EXPECT_EQ(
        app::inputs_of({.clients = 3}, world),
        (std::vector<sim::Input>{sim::Request{1, {}, five}, sim::Request{3, {}, five}, sim::Request{4, {}, five}}));
    EXPECT_EQ(app::inputs_of({.to = 1, .client = 2, .clients = 3, .per_second = 20}, world),
              (std::vector<sim::Input>{sim::Load{2, 20, 1, five}}));
    for (raft::ClientId client = 1; client <= sim::kLargestClient; ++client)
        sim::apply(world, sim::Request{client, {}, five});
    EXPECT_EQ(app::problem_of({}, world), "request.no_client");
}

} // namespace
