// The test of all statements. Each key of the catalog has a kind: a label claims nothing, a general text describes Raft
// or the program but not this run, and a statement has a predicate. Sources compute texts on random runs, and the test
// evaluates the predicate of each statement in them. A file registers its keys and sources like this:
//
//     const Registration kRegistration([](Registry& registry) {
//         registry.labels({"node.title", "menu.*"});
//         registry.statement("node.stopped", [](const Phrase& said, const Context& context) {
//             return !context.world.servers[said.node("node")].up;
//         });
//         registry.source("Node tab", [](Moment& moment) {
//             moment.check(node_text(moment.world(), 0, moment.catalog()), {.node = 0});
//         });
//     });
#pragma once

#include <any>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/play/session/session.h"
#include "tests/app/statements/phrase.h"
#include "tests/app/statements/recording.h"
#include "tests/sim/varied_run.h"

namespace app_tests::statements {

class Moment;

// What a text is about. The user sees this from where the text appears, so its words may not say it.
struct Subject {
    raft::NodeId node = raft::kNobody;
    const Event* event = nullptr;      // of Moment::past()
    const sim::World* world = nullptr; // the world that the text describes, if not that of the moment
    std::any detail = {};              // anything else that a source hands to its predicates
};

// The detail of a text that is not about the random run, but about a counterexample, a challenge or typed logs.
struct Example {
    const Recording* run = nullptr;
    sim::Range period = {};             // the part of the run that the text describes
    const Phrase* antecedent = nullptr; // the last earlier sentence that names a term, to which "it" refers
    std::any detail = {};

    std::span<const Event> events() const { return run->between(period.min, period.max); }
    // Returns whether the period has a node event of this kind, in a step that `matches` accepts.
    bool acts(raft::NodeEventKind kind, const std::function<bool(const Step&)>& matches) const;
};

// What a predicate knows. It must not ask raft/why, which is being tested.
struct Context {
    Moment& moment; // has the past and the future
    const sim::World& world;
    const Subject& subject;
    const Phrase* parent = nullptr; // the phrase that has this one in a placeholder

    // Throws if the source gave no detail of this type.
    template <class Detail>
    const Detail& detail() const {
        return std::any_cast<const Detail&>(subject.detail);
    }
};

// Returns whether the phrase is true. An exception counts as false.
using Predicate = std::function<bool(const Phrase& said, const Context& context)>;

// Computes texts with Moment::catalog() and passes them to Moment::check().
using Source = std::function<void(Moment& moment)>;

using Keys = std::initializer_list<std::string_view>;

enum class Kind : std::uint8_t { Label, GeneralText, Statement };

// A key that ends in "*" stands for all keys that begin like it. An exact key wins over these, and a longer beginning
// over a shorter one. A text with a placeholder may state a fact, so only its exact key can make it a label or a
// general text. The test fails for a key that is registered twice or is not in the catalog.
class Registry {
  public:
    struct Entry {
        Kind kind = Kind::Label;
        Predicate predicate;
        bool is_wildcard = false;
    };

    void labels(Keys keys);
    void general_texts(Keys keys);
    void statement(std::string_view key, const Predicate& predicate);
    void statements(Keys keys, const Predicate& predicate);
    // Names statements that the usual number of runs need not produce. All others must occur.
    void rare(Keys keys);
    // Names statements that need not occur both in the singular and in the plural.
    void rare_in_one_form(Keys keys);
    void source(std::string name, Source source);

    // Returns nullptr if the key has no kind.
    const Entry* find(std::string_view key) const;
    bool is_rare(std::string_view key) const;
    bool is_rare_in_one_form(std::string_view key) const;
    const std::vector<std::pair<std::string, Source>>& sources() const { return sources_; }
    // Describes each key that has no kind or no predicate, is registered twice, or is not in the catalog.
    std::vector<std::string> mistakes(const render::Catalog& catalog) const;

  private:
    void add(std::string_view key, Entry entry);

    std::map<std::string, Entry, std::less<>> entries_;
    std::set<std::string, std::less<>> rare_;
    std::set<std::string, std::less<>> rare_in_one_form_;
    std::vector<std::string> repeated_;
    std::vector<std::pair<std::string, Source>> sources_;
};

// Define one of these at namespace scope to add keys and sources to registry().
struct Registration {
    explicit Registration(void (*add)(Registry&)) noexcept;
};

const Registry& registry();

// What the test has seen of one key.
struct Findings {
    std::uint64_t count = 0;
    std::uint64_t singular_count = 0;
    std::uint64_t false_count = 0;
    std::string first_false; // the seed, the source, the time and the English text
};
using FindingsByKey = std::map<std::string, Findings, std::less<>>;

// One random run, paused at its moment.
class Moment {
  public:
    Moment(std::uint64_t seed, FindingsByKey& findings) : Moment(seed, sim::testing::varied_run(seed), findings) {}
    Moment(std::uint64_t seed, sim::testing::VariedRun run, FindingsByKey& findings);

    std::uint64_t seed() const { return seed_; }
    const sim::testing::VariedRun& run() const { return run_; }
    sim::Time now() const { return run_.moment; }
    const sim::World& world() const { return past_.end; }
    const Recording& past() const { return past_; }
    // The five seconds after now(), without further inputs.
    const Recording& future();
    // All sources share the session, so a source that moves it in time must move it back.
    app::Session& session() { return session_; }
    static const render::Catalog& catalog() { return marker_catalog(); }

    // Evaluates the predicate of each statement in the text.
    void check(std::string_view text, const Subject& subject = {});
    // Checks one phrase of the text, and the phrases in its placeholders.
    void check_part(const Phrase& phrase, std::string_view text, const Subject& subject);
    // Checks one phrase, but not the phrases in its placeholders, whose predicates need another subject.
    void check_frame(const Phrase& phrase, std::string_view text, const Subject& subject);

    // Checks a text about another run. It skips the sentences of events, which are checked on the random run.
    void check_example(std::string_view text, Example example);

    // Runs all sources.
    void check_all();

  private:
    void check(const Phrase& phrase, const Context& context, std::string_view text);
    void evaluate(const Phrase& phrase, const Context& context, std::string_view text);

    std::uint64_t seed_;
    FindingsByKey& findings_;
    sim::testing::VariedRun run_;
    Recording past_;
    std::optional<Recording> future_;
    app::Session session_;
    std::string_view source_;
};

} // namespace app_tests::statements
