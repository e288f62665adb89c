// The options that name flaws, such as --off and --mistake.
#pragma once

#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/cli/subcommand.h"
#include "raft/core/join.h"
#include "raft/explore/flaws.h"

namespace app {

// Declares an option that may be given several times, each with one id.
inline void add_flaw_option(Subcommand& command, const char* name, const char* value_name, const char* help,
                            std::vector<std::string>& ids) {
    command.parser()
        .add_option(name, ids, help)
        ->type_name(value_name)
        ->expected(1)
        ->allow_extra_args(false)
        ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
}

// Adds the flaws with these ids. Throws an OptionError if an id does not name one of the `offered` flaws of this Kind.
template <class Kind>
void add_flaws(explore::Flaws& flaws, std::string_view option, const std::vector<std::string>& ids,
               explore::Flaws offered = explore::all_flaws()) {
    std::erase_if(offered, [](const explore::Flaw& flaw) { return !std::holds_alternative<Kind>(flaw); });
    for (const std::string& id : ids) {
        const std::optional<explore::Flaw> flaw = explore::find_flaw(id);
        if (!flaw || !explore::contains(offered, *flaw)) {
            const auto id_text = [](const explore::Flaw& other) { return std::string(explore::id_of(other)); };
            Argument{option, id}.reject("one of " + raft::join(offered, ", ", id_text));
        }
        if (!explore::contains(flaws, *flaw)) explore::toggle(flaws, *flaw);
    }
}

} // namespace app
