// `raftarium code`: writes the listing of the Code tab as a Python program.
#include "app/cli/command_outputs.h"
#include "app/cli/flaw_options.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/play/code/program_text.h"
#include "app/system/assets.h"
#include "app/system/exit_code.h"

namespace app {
namespace {

struct CodeOptions {
    std::vector<std::string> disabled_rules; // ids, as are the mistakes
    std::vector<std::string> mistakes;
    std::string out = "-";
    bool force = false;
    std::string language = "en";
};

int write_code(const CodeOptions& options) {
    const auto languages = load_languages_requiring(options.language);
    if (const int* code = std::get_if<int>(&languages)) return *code;
    const CodeLibrary library(find_assets().value_or(""));
    if (library.problem()) return report_bad_input("assets", "reading", *library.problem());

    explore::Flaws flaws;
    add_flaws<raft::Rule>(flaws, "--off", options.disabled_rules, library.expressible_flaws());
    add_flaws<raft::Mistake>(flaws, "--mistake", options.mistakes, library.expressible_flaws());
    const Listing& listing = library.listing_for(figure_2_options(flaws));
    if (listing.conflict) {
        const auto& [first, second] = *listing.conflict;
        throw OptionError{std::holds_alternative<raft::Rule>(second) ? "--off" : "--mistake",
                          std::string(explore::id_of(second)) + " changes the same lines as " +
                              std::string(explore::id_of(first)) + ", expected one of the two"};
    }
    const render::Catalog& catalog = std::get<Languages>(languages).get(options.language).catalog;
    const std::string text = program_text(listing, catalog);
    guard_outputs(
        {.outputs = {{"--out", options.out, unchanged_format("this program", text)}}, .force = options.force});
    return write_output(options.out, text, kExitSuccess);
}

} // namespace

void add_code(Subcommand& program) {
    Subcommand& command = program.add_subcommand("code", "Write Figure 2 as a Python program that plays a cluster",
                                                 {{kExitSuccess, "the program was written"}});
    auto& options = command.make_options<CodeOptions>();
    command.option("--out", "OUT", "The file to write, such as raft.py (default: standard output)", options.out);
    add_force_option(command, options.force);
    add_flaw_option(command, "--off", "RULE", "Leave out this rule", options.disabled_rules);
    add_flaw_option(command, "--mistake", "ID", "Write the code with this mistake", options.mistakes);
    command.option("--lang", "LANG", "The language of the class's comments: en, zh … (default: en)", options.language);
    command.set_handler([&](const MediaBackend&) { return write_code(options); });
}

} // namespace app
