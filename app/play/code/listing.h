// Figure 2 as a Python program, in the variant that a cluster's options and flaws give it. The program and its changes
// are assets, whose format assets/code/README.md describes. Nothing here runs Python.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/core/node.h"
#include "raft/explore/flaws.h"

namespace app {

// One Python statement, without the body that may follow it. The user knows it as a line.
struct CodeLine {
    enum class Change : std::uint8_t { None, Added, Removed };

    std::string id;                      // empty outside the class Node, unless a change refers to the line
    std::vector<std::string> rows;       // as in the file, without the tag; several if the statement is long
    std::optional<raft::Rule> rule = {}; // that the line, or the condition around it, implements
    Change change = Change::None;        // by a flaw; an option leaves no mark
    explore::Flaw flaw = {};             // that has made the change

    bool is_removed() const { return change == Change::Removed; }
    // Returns the number of spaces before the statement.
    std::size_t indent() const { return rows.front().find_first_not_of(' '); }
    bool begins_method() const { return rows.front().starts_with("    def "); }
};

class Listing {
  public:
    Listing() = default;
    explicit Listing(std::vector<CodeLine> file);

    // The whole file.
    std::span<const CodeLine> file() const { return file_; }
    // The methods of the class Node, with the lines that a flaw has removed. All line numbers are indexes of these.
    std::span<const CodeLine> lines() const { return std::span(file_).subspan(first_, count_); }

    // Returns the line that has this id and is not removed.
    std::optional<std::size_t> find(std::string_view id) const;
    // Also finds a removed line.
    std::optional<std::size_t> find_even_if_removed(std::string_view id) const;
    // A lesson names a line by its id, or by the id of a flaw for the main line that the flaw changes.
    std::optional<std::size_t> find_line_or_flaw(std::string_view name) const;
    // Returns the name by which find_line_or_flaw() finds the line. A removed line may share its id with an added one,
    // so its name begins with a minus sign.
    std::string name_of(std::size_t line) const;
    // Return the line that begins the method of `line`, and the line after that method's last one.
    std::size_t method_of(std::size_t line) const;
    std::size_t end_of_method(std::size_t line) const;

    // Two flaws of the cluster whose changes cannot be combined. The listing then lacks the second one, so it is not
    // the code of the cluster.
    std::optional<std::pair<explore::Flaw, explore::Flaw>> conflict;

  private:
    std::vector<CodeLine> file_;
    std::size_t first_ = 0;
    std::size_t count_ = 0;
    std::map<std::string, std::size_t, std::less<>> by_id_;
};

// Reads the assets when they are first needed, and keeps the listings that it has made.
class CodeLibrary {
  public:
    explicit CodeLibrary(const std::filesystem::path& assets) : folder_(assets / "code") {}

    // Returns "FILE: PLACE: what is wrong" if the assets cannot be used. Every listing is then empty.
    const std::optional<std::string>& problem() const;

    // The result is valid as long as the library.
    const Listing& listing_for(const raft::Options& options) const;

    // Returns the flaws that are changes of the listing. The others concern what is outside it, such as reads.
    explore::Flaws expressible_flaws() const;
    // Returns the flaws that change this line of a listing, or that get its rule wrong.
    explore::Flaws flaws_of(const CodeLine& line) const;

    struct Edit {
        enum class Kind : std::uint8_t { Remove, Replace, Before, After };
        Kind kind = Kind::Remove;
        std::string target; // the id of a line
        std::vector<CodeLine> lines = {};
    };
    struct Change {
        std::vector<Edit> edits;
        std::vector<std::string> excluded_flaws; // ids
    };

  private:
    void load() const;
    Listing make_listing(const std::vector<std::string>& change_ids, std::uint32_t max_entries) const;

    std::filesystem::path folder_;
    mutable bool is_loaded_ = false;
    mutable std::optional<std::string> problem_;
    mutable std::vector<CodeLine> original_;
    mutable std::map<std::string, Change, std::less<>> changes_;
    mutable std::pair<raft::Options, const Listing*> latest_; // a search asks for the same one in every step
    mutable std::map<std::pair<std::vector<std::string>, std::uint32_t>, Listing> listings_;
};

// Returns the options with which the listing is Figure 2 as in the paper, apart from these flaws.
raft::Options figure_2_options(const explore::Flaws& flaws = {});

// Returns the rule that the flaw disables or gets wrong. A storage fault has none.
std::optional<raft::Rule> rule_of(const explore::Flaw& flaw);

// Returns a row of a line of the class as the window shows it: without type annotations and without indentation.
std::string without_annotations(std::string_view row);

} // namespace app
