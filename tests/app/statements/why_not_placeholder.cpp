// The texts of the answers to "why not?" have no predicates yet.
#include "tests/app/statements/statement.h"

namespace app_tests::statements {
namespace {

const Registration kUncheckedAnswers([](Registry& registry) {
    registry.labels({"ask.*", "need.*", "hindrance.*", "elections.*", "tried.*"});
});

} // namespace
} // namespace app_tests::statements
