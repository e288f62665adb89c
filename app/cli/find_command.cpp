// `raftarium find`: answers a question in ordinary words, and checks files of questions.
#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <set>

#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/framework/find/search_index.h"
#include "app/framework/share_link.h"
#include "app/play/files/link_moment.h"
#include "app/system/assets.h"
#include "raft/core/join.h"

namespace app {
namespace {

struct FindOptions {
    std::vector<std::string> words;
    std::string language = "en";
    bool json = false;
    std::string file_to_check;
};

// Returns the ids in the program's files. A file with the same name as `path` is left out, because that will replace
// it.
std::set<std::string> ids_in_other_files(const std::filesystem::path& assets, const std::filesystem::path& path) {
    std::set<std::string> ids;
    for (const std::filesystem::path& other : faq_files(assets)) {
        const auto read = read_faq_file(other.string());
        if (other.filename() == path.filename() || std::holds_alternative<file::Problem>(read)) continue;
        for (const FaqEntry& entry : std::get<std::vector<FaqEntry>>(read))
            ids.insert(entry.id);
    }
    return ids;
}

int check_faq_file(const std::string& path) {
    const auto languages = load_languages_requiring("en");
    if (const int* code = std::get_if<int>(&languages)) return *code;
    const auto read = read_faq_file(path);
    if (const auto* problem = std::get_if<file::Problem>(&read)) return report_bad_input(path, *problem);
    const auto& entries = std::get<std::vector<FaqEntry>>(read);

    const std::filesystem::path assets = find_assets().value_or("");
    const CodeLibrary code(assets);
    const LinkMoments moments(assets, std::get<Languages>(languages), code);
    const std::set<std::string> taken_ids = ids_in_other_files(assets, path);
    int exit_code = kExitSuccess;
    for (const FaqEntry& entry : entries) {
        std::vector<file::Problem> problems = moments.check(entry);
        if (taken_ids.contains(entry.id)) problems.push_back(repeated_id_problem(entry));
        for (const file::Problem& problem : problems) {
            report_bad_input(path, problem);
            exit_code = kExitCheckFailed;
        }
    }
    if (exit_code != kExitSuccess) return exit_code;
    return print(fmt::format("{}: valid, questions: {}\n", path, entries.size()), kExitSuccess);
}

// An entry without a link of its own is opened in Find.
std::string link_of(const FindEntry& entry) {
    return '#' + (entry.link.empty() ? std::string(kFindPrefix) + entry.id : entry.link);
}

std::string results_json(std::span<const FindEntry> entries, const SearchResult& result) {
    constexpr std::array kKindNames{"question", "glossary", "lesson",         "command",
                                    "item",     "step",     "counterexample", "code"};
    auto list = nlohmann::ordered_json::array();
    for (const std::size_t index : result.entries) {
        const FindEntry& entry = entries[index];
        list.push_back({{"title", entry.title},
                        {"text", entry.text},
                        {"link", link_of(entry)},
                        {"kind", kKindNames[static_cast<std::size_t>(entry.kind)]},
                        {"close_match", list.empty() && result.is_close_match}});
    }
    return list.dump(2) + '\n';
}

std::string results_text(std::span<const FindEntry> entries, const SearchResult& result,
                         const render::Catalog& catalog) {
    if (result.entries.empty()) return std::string(catalog.get("find.nothing")) + '\n';
    std::vector<std::string> paragraphs;
    if (!result.is_close_match) paragraphs.push_back(std::string(catalog.get("find.only_related")) + '\n');
    for (const std::size_t index : result.entries) {
        const FindEntry& entry = entries[index];
        std::string paragraph = entry.title + (entry.remark.empty() ? "" : " (" + entry.remark + ')') + '\n';
        if (!entry.text.empty()) paragraph += "  " + entry.text + '\n';
        paragraphs.push_back(paragraph + "  raftarium '" + link_of(entry) + "'\n");
    }
    return raft::join(paragraphs, "\n");
}

int find_words(const FindOptions& options, FindEntryLister list_entries) {
    constexpr std::size_t kResultCount = 5;
    const auto loaded = load_languages_requiring(options.language);
    if (const int* code = std::get_if<int>(&loaded)) return *code;
    const auto& languages = std::get<Languages>(loaded);
    const std::filesystem::path assets = find_assets().value_or("");
    const Faq faq = load_faq(assets);
    report_notes("assets", faq.problems);

    const std::vector<FindEntry> entries = list_entries(assets, languages, options.language);
    const SearchResult result = SearchIndex(faq.words, entries).search(raft::join(options.words, " "), kResultCount);
    const render::Catalog& catalog = languages.get(options.language).catalog;
    return print(options.json ? results_json(entries, result) : results_text(entries, result, catalog), kExitSuccess);
}

} // namespace

void add_find(Subcommand& program) {
    Subcommand& command =
        program.add_subcommand("find", "Answer a question about Raft, or find a lesson",
                               {{kExitSuccess, "the search ran, even without a result; the file is valid"},
                                {kExitCheckFailed, "with --check, a question has a wrong link or condition"}});
    auto& options = command.make_options<FindOptions>();
    command.parser().add_option("WORDS", options.words, "A question or a name, in English or Chinese");
    command.option("--lang", "LANG", "The language of the answers: en, zh … (default: en)", options.language);
    command.parser().add_flag("--json", options.json,
                              "Print a JSON list, with the title, text and link of each result");
    command.option("--check", "FILE", "Check a file of questions instead, and play what each one shows",
                   options.file_to_check);
    command.set_handler([&](const MediaBackend& backend) {
        if (!command.has("--check") && options.words.empty())
            throw OptionError{"find", "has no WORDS, expected a question or a name"};
        if (!command.has("--check")) return find_words(options, backend.list_find_entries);
        if (!options.words.empty() || options.json)
            throw OptionError{"--check", "has WORDS or --json, expected only FILE"};
        return check_faq_file(options.file_to_check);
    });
}

} // namespace app
