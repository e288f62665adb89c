// Text typed into the request box is parsed exactly, or rejected with a reason.
#include "app/play/session/request_form.h"

#include <gtest/gtest.h>

#include <limits>

namespace {

using app::NumberError;
using app::parse_number;
using app::RequestForm;

TEST(ParseNumber, accepts_every_64_bit_integer) {
    EXPECT_EQ(parse_number("5").value, 5);
    EXPECT_EQ(parse_number(" +12 ").value, 12);
    EXPECT_EQ(parse_number("-2").value, -2);
    EXPECT_EQ(parse_number("−2").value, -2) << "as numbers are shown";
    EXPECT_EQ(parse_number("\u3000\uFF15").value, 5) << "as Chinese keyboards type it";
    EXPECT_EQ(parse_number("9223372036854775807").value, std::numeric_limits<std::int64_t>::max());
    EXPECT_EQ(parse_number("-9223372036854775808").value, std::numeric_limits<std::int64_t>::min());
}

TEST(ParseNumber, rejects_invalid_text_instead_of_correcting_it) {
    for (const char* typed : {"9223372036854775808", "-9223372036854775809", "99999999999999999999999999"})
        EXPECT_EQ(parse_number(typed).error, NumberError::TooLarge) << typed;
    EXPECT_EQ(parse_number("-7.0").value, -7);
    for (const char* typed : {".0", "1.000", "abc", "5x", "1.5", "1e3", "--5", "+-5", "5 6", "0x10"})
        EXPECT_EQ(parse_number(typed).error, NumberError::NotANumber) << typed;
    for (const char* typed : {"", "  ", "-", "+"})
        EXPECT_EQ(parse_number(typed).error, NumberError::Missing) << typed;
}

TEST(RequestForm, increments_the_value_only_after_a_set_request) {
    RequestForm set{.number = "5"};
    app::increment_value(set);
    EXPECT_EQ(set.number, "6");
    RequestForm add{.op = raft::Op::Add, .number = "2"};
    app::increment_value(add);
    EXPECT_EQ(add.number, "2");
    RequestForm largest{.number = "9223372036854775807"};
    app::increment_value(largest);
    EXPECT_EQ(parse_number(largest.number).error, NumberError::None);
}

TEST(RequestForm, extracts_the_operation_from_the_typed_text) {
    for (const char* typed : {"ADD 2", " add  2", "\uFF41\uFF44\uFF44\u3000\uFF12"}) {
        RequestForm form{.number = typed};
        app::extract_typed_op(form);
        EXPECT_EQ(form.op, raft::Op::Add) << typed;
        EXPECT_EQ(form.number, "2") << typed;
    }
}

TEST(RequestForm, invalid_number_is_an_error_except_for_get) {
    const sim::World world = sim::make_world({});
    RequestForm form{.number = "five"};
    EXPECT_EQ(app::validation_error(form, world), "request.not_a_number");
    EXPECT_TRUE(app::inputs_of(form, world).empty());
    form.op = raft::Op::Get;
    EXPECT_EQ(app::validation_error(form, world), "");
    EXPECT_EQ(app::inputs_of(form, world), (std::vector<sim::Input>{sim::Request{1, {}, {raft::Op::Get, 0}, false}}));
}

TEST(RequestForm, uses_free_clients_unless_one_is_named) {
    sim::World world = sim::make_world({});
    sim::apply(world, sim::Request{2, {}, {raft::Op::Get, 0}});
    const raft::Command five{raft::Op::Set, 5};
    EXPECT_EQ(
        app::inputs_of({.client_count = 3, .retries = true}, world),
        (std::vector<sim::Input>{sim::Request{1, {}, five}, sim::Request{3, {}, five}, sim::Request{4, {}, five}}));
    EXPECT_EQ(app::inputs_of({.to = 1, .client = 2, .client_count = 3, .per_second = 20}, world),
              (std::vector<sim::Input>{sim::Load{2, 20, 1, five}}));
    for (raft::ClientId client = 1; client <= sim::kMaxClientId; ++client)
        sim::apply(world, sim::Request{client, {}, five});
    EXPECT_EQ(app::validation_error({.to = 1}, world), "request.no_client");
}

// A cluster of five to which the user sends values.
class Sending : public testing::Test {
  protected:
    void wait(int milliseconds) { sim::advance(world, world.now + milliseconds * sim::kMillisecond); }

    // Starts over with A as the leader.
    void start_with_leader() {
        world = sim::make_world({});
        sim::apply(world, sim::FireTimer{0});
        wait(400);
    }

    // Returns the client that takes the request.
    raft::ClientId send(const RequestForm& form = {}) {
        const sim::Input input = app::inputs_of(form, world).at(0);
        sim::apply(world, input);
        return std::get<sim::Request>(input).client;
    }

    sim::World world;
};

TEST_F(Sending, ten_values_come_from_one_client_and_reach_the_log_in_order) {
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        SCOPED_TRACE(seed);
        sim::Config config;
        config.seed = seed;
        world = sim::make_world(config);
        if (seed % 2 == 0) wait(1000); // the others begin before there is a leader
        for (int value = 1; value <= 10; ++value) {
            ASSERT_EQ(send({.number = std::to_string(value)}), 1U);
            wait(static_cast<int>(seed % 5) * 11);
        }
        wait(3000);
        const raft::Log& log = world.servers[0].node.log;
        ASSERT_EQ(log.last_index(), 10U);
        for (raft::Index index = 1; index <= 10; ++index)
            EXPECT_EQ(log.at(index).command, (raft::Command{raft::Op::Set, static_cast<std::int64_t>(index)}));
    }
}

TEST_F(Sending, value_goes_at_once_if_it_is_dragged_or_has_another_receiver) {
    start_with_leader();
    EXPECT_EQ(send(), 1U);
    EXPECT_EQ(send({.to = 0}), 1U);
    EXPECT_EQ(send({.to = 1}), 2U);
    EXPECT_EQ(send(app::addressed_to(0, {}, world)), 3U);
    EXPECT_EQ(send(), 1U);
}

TEST_F(Sending, value_does_not_wait_behind_a_stuck_client) {
    const std::vector<std::vector<sim::Input>> faults{{sim::Kill{0}},
                                                      {sim::Pause{0}},
                                                      {sim::Isolate{0}},
                                                      {sim::Kill{1}, sim::Kill{2}, sim::Kill{3}},
                                                      {sim::SetTimeMode{sim::TimeMode::Manual}}};
    for (std::size_t i = 0; i < faults.size(); ++i) {
        for (const int delay : {0, 50, 400, 2000}) {
            start_with_leader();
            send();
            for (const sim::Input& input : faults[i])
                sim::apply(world, input);
            wait(delay);
            EXPECT_EQ(send(), 2U) << "fault " << i << " after " << delay << " ms";
        }
    }
}

TEST_F(Sending, values_after_a_lost_request_share_a_new_client) {
    start_with_leader();
    const sim::MessageId request = world.network.next_id();
    send();
    sim::apply(world, sim::Drop{request});
    EXPECT_EQ(send(), 2U);
    EXPECT_EQ(send(), 2U);
}

} // namespace
