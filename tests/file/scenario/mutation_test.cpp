// However a scenario file is corrupted, it is either read or rejected with a location.
#include <algorithm>
#include <iterator>

#include "raft/sim/random.h"
#include "raft/sim/world.h"
#include "tests/file/scenario_helpers.h"

namespace file {
namespace {

constexpr int kRounds = 4000;
constexpr std::string_view kTokens[] = {"{",
                                        "}",
                                        "[",
                                        "]",
                                        ",",
                                        ":",
                                        "\"",
                                        "-1",
                                        "1e999",
                                        "0.0001",
                                        "null",
                                        "true",
                                        "\\u",
                                        "\xC3",
                                        std::string_view("\0", 1),
                                        "99999999999999999999",
                                        "\"A\"",
                                        "\"do\"",
                                        "\"at\":",
                                        "\n",
                                        "leader"};

class Mutator {
  public:
    explicit Mutator(std::uint64_t seed) : random_(seed) {}

    void mutate(std::string& text) {
        const auto edits = random_.between(1, 4);
        for (int i = 0; i < edits; ++i)
            edit(text);
    }

  private:
    std::size_t random_below(std::size_t size) {
        return static_cast<std::size_t>(random_.between(0, static_cast<std::int64_t>(size) - 1));
    }

    void edit(std::string& text) {
        const std::size_t at = random_below(text.size() + 1);
        const std::size_t length = std::min(text.size() - at, random_below(20));
        switch (random_below(6)) {
            case 0: text.erase(at, length); break;
            case 1: text.insert(at, kTokens[random_below(std::size(kTokens))]); break;
            case 2: text.insert(random_below(text.size() + 1), text.substr(at, length)); break;
            case 3:
                if (at < text.size()) text[at] = static_cast<char>(random_below(256));
                break;
            case 4:
                if (at < text.size() && text[at] >= '0' && text[at] <= '9')
                    text[at] = static_cast<char>('0' + random_below(10));
                break;
            default:
                if (random_below(20) == 0) text.resize(at);
        }
    }

    sim::Random random_;
};

TEST(DamagedScenario, is_read_or_rejected_with_a_location) {
    const std::string originals[] = {shipped_scenario("partition-and-heal"), shipped_scenario("split-vote"),
                                     shipped_scenario("story"), shipped_scenario("first-election")};
    Mutator mutator(20260);
    int read_count = 0;
    for (int round = 0; round < kRounds; ++round) {
        std::string text = originals[static_cast<std::size_t>(round) % std::size(originals)];
        mutator.mutate(text);
        const auto scenario = read_scenario(text);
        if (const auto* problem = std::get_if<Problem>(&scenario)) {
            ASSERT_FALSE(problem->location.empty()) << text;
            ASSERT_NE(problem->message.find(", expected "), std::string::npos) << problem->message << '\n' << text;
            ASSERT_EQ((problem->location + problem->message).find('\n'), std::string::npos) << text;
            continue;
        }
        // A scenario that was accepted must be playable and survive a round trip.
        ++read_count;
        const auto& loaded = std::get<Scenario>(scenario);
        const sim::World world = sim::make_world(loaded.config);
        ASSERT_TRUE(sim::valid(loaded.config.timing)) << text;
        for (const sim::TimedInput& input : loaded.inputs)
            ASSERT_TRUE(sim::valid(world, input.input)) << text;
        ASSERT_EQ(read(write_scenario(loaded)), loaded) << text;
    }
    EXPECT_GT(read_count, kRounds / 50);
    EXPECT_LT(read_count, kRounds);
}

} // namespace
} // namespace file
