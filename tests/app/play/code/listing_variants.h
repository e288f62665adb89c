// The clusters over which the tests of the listing range.
#pragma once

#include <vector>

#include "app/play/code/listing.h"

namespace app_tests {

// Returns clusters whose listings together have every line.
inline std::vector<sim::Config> all_listing_variants(const app::CodeLibrary& library) {
    std::vector<sim::Config> configs(4);
    configs[1].timing.back_up = raft::BackUp::Decrement;
    configs[2].timing.back_up = raft::BackUp::ByTerm;
    configs[3].timing.max_entries = 1;
    configs[3].options.replicate = raft::Replicate::AtOnce;
    configs[3].options.extensions = {raft::Rule::BeginTermWithNoOp};
    for (const explore::Flaw& flaw : library.expressible_flaws())
        configs.push_back(explore::with_flaws({}, {flaw}));
    return configs;
}

} // namespace app_tests
