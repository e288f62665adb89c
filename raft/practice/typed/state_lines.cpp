#include "raft/practice/typed/state_lines.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "raft/file/text/typed_text.h"
#include "raft/practice/typed/label_shape.h"
#include "raft/practice/typed/words.h"

namespace practice::inline abi::detail {
namespace {

using enum Token::Kind;

// A statement means the same without these words.
constexpr std::string_view kFillerWords =
    "and is are has have the a an its of in for at with now currently new current both all suppose assume that "
    "和 与 及 是 为 的 都 已 了 当前 现在 假设 假定";
constexpr std::string_view kChineseKeys = "当前任期 任期 已提交索引 提交索引 已提交";

using LogRows = std::vector<TypedRow*>;

// A log that a statement can name.
struct NamedLog {
    TypedRow* row;
    LabelShape label;
};

using NamedLogs = std::vector<NamedLog>;

NamedLogs logs_in(TypedRows& rows) {
    NamedLogs logs;
    for (TypedRow& row : rows) {
        if (may_be_log(row) && !row.other_role) logs.push_back({&row, shape_of(row)});
    }
    return logs;
}

bool is_ascii(char c) {
    return static_cast<unsigned char>(c) < 0x80;
}

// Chinese has no spaces, so "S1是领导者" is one token. Divides such a token at the words that a statement can have.
void append_words(const Token& token, std::vector<Token>& words) {
    std::string_view rest = token.text;
    std::vector<Token> parts;
    while (!rest.empty()) {
        auto size = static_cast<std::size_t>(std::ranges::find_if_not(rest, is_ascii) - rest.begin());
        for (const std::string_view list : {kFillerWords, kChineseKeys, kLeaderWords, kDownWords, kNodeWords}) {
            for (const std::string_view word : file::split_at(list, ' ')) {
                if (!is_ascii(rest[0]) && rest.starts_with(word)) size = std::max(size, word.size());
            }
        }
        if (size == 0) return words.push_back(token);
        const std::string_view part = rest.substr(0, size);
        const bool is_number = part.find_first_not_of("0123456789") == std::string_view::npos;
        parts.push_back(
            {is_number ? Number : Word, parts.empty() ? token.gap : Token::Gap::None, token.column, std::string(part)});
        rest.remove_prefix(size);
    }
    words.insert(words.end(), parts.begin(), parts.end());
}

// A node that a statement names.
struct Mention {
    TypedRow* log = nullptr;
    std::size_t size = 0; // in tokens
};

Mention mention_at(Tokens tokens, const NamedLogs& logs, bool allows_number) {
    for (const std::size_t size : {2U, 1U}) {
        if (tokens.size() < size || !(tokens[size - 1].is(Word) || tokens[size - 1].is(Number))) continue;
        std::string name = file::normalize_name(text_of(tokens.first(size)));
        if (name.ends_with("'s")) name.resize(name.size() - 2);
        for (const auto& [log, label] : logs) {
            // The article "a" does not name the node A.
            if (name == "a" && tokens[0].text == "a" && text_of(log->label) != "a") continue;
            if (label.name == name || (allows_number && label.has_number(name))) return {log, size};
        }
    }
    return {};
}

// What a line says about some nodes. If it names none, it is about the leader or the whole cluster.
struct Clause {
    LogRows subjects;
    std::vector<Fact> facts;
    bool begins_with_subject = false;
    bool begins_with_term = false; // it says "term 3" before it names a node
};

Fact role_fact(const Token& word) {
    return {StateKey::Role, word, false, 1, word.text};
}

// Returns the words from "was" up to "and" or "but". They are about the past, so they are reported as unused.
std::optional<Fact> past_fact_at(Tokens tokens) {
    if (!tokens[0].is("was were")) return std::nullopt;
    const auto end = std::ranges::find_if(tokens, [](const Token& token) { return token.is("and but"); });
    const Tokens past(tokens.begin(), end);
    return Fact{.key = StateKey::Other, .size = past.size() + (end == tokens.end() ? 0 : 1), .text = text_of(past)};
}

// Reads "commitIndex: 2 2 1", which has one value for each log, and "commitIndex: S1=2, S2=1".
std::optional<std::vector<Clause>> clauses_of_list(Tokens tokens, const NamedLogs& logs, bool is_marked) {
    const StateKey key = key_of(tokens[0]);
    if (key != StateKey::CommitIndex && key != StateKey::CurrentTerm && !(key == StateKey::Term && is_marked) &&
        !tokens[0].is("commit"))
        return std::nullopt;
    std::vector<Clause> clauses;
    Mention named;
    for (std::size_t at = 1; at < tokens.size(); ++at) {
        const Token& token = tokens[at];
        const bool is_negative =
            token.is(Symbol) && token.is("-") && key != StateKey::CurrentTerm && key != StateKey::Term;
        if (token.is(Word)) {
            named = mention_at(tokens.subspan(at), logs, false);
            if (named.log == nullptr) return std::nullopt;
            at += named.size - 1;
        } else if (token.is(Number) || is_negative) {
            if (named.log == nullptr && clauses.size() == logs.size()) return std::nullopt;
            const Token& value = is_negative ? peek(tokens, ++at) : token;
            const std::string text = tokens[0].text + (is_negative ? "=-" : "=") + value.text;
            clauses.push_back(
                {{named.log != nullptr ? named.log : logs[clauses.size()].row}, {{key, value, is_negative, 1, text}}});
            if (named.log == nullptr && count_of(tokens, Word) > 1) return std::nullopt;
            named = {};
        } else if (!token.is(": =") && !token.is(Open) && !token.is(Close)) {
            return std::nullopt;
        }
    }
    const bool is_complete = count_of(tokens, Word) > 1 ? named.log == nullptr : clauses.size() == logs.size();
    return is_complete && !clauses.empty() ? std::optional(clauses) : std::nullopt;
}

// Returns whether the clause is "The leader is down".
bool says_leader_is_down(const Clause& clause) {
    return clause.subjects.empty() && clause.facts.size() == 2 && clause.facts[0].value.is(kLeaderWords) &&
           clause.facts[1].value.is(kDownWords);
}

// Returns nothing unless every word and number is understood.
std::vector<Clause> clauses_of(const TypedRow& row, const NamedLogs& logs) {
    std::vector<Token> words;
    for (const Token& token : row.tokens) {
        // A name such as "节点1" stays whole.
        if (std::ranges::all_of(token.text, is_ascii) || mention_at(std::span(&token, 1), logs, false).log != nullptr) {
            words.push_back(token);
        } else {
            append_words(token, words);
        }
    }
    const bool is_marked = row.marked == LineRole::State;
    if (const auto clauses = clauses_of_list(words, logs, is_marked)) return *clauses;
    std::vector<Clause> clauses(1);
    for (Tokens rest = words; !rest.empty();) {
        const Token& token = rest[0];
        std::optional<Fact> fact = fact_at(rest);
        const bool is_role = token.is(kRoleWords) || token.is(kLeaderWords) || token.is(kDownWords);
        if (is_role) fact = role_fact(token);
        if (!fact && !clauses.back().subjects.empty()) fact = past_fact_at(rest);
        const Mention mention = fact ? Mention{} : mention_at(rest, logs, is_marked);
        const bool is_complete = !clauses.back().subjects.empty() && !clauses.back().facts.empty();
        if (is_complete && (clauses.back().begins_with_subject ? mention.log != nullptr : is_role))
            clauses.emplace_back();
        Clause& clause = clauses.back();
        if (fact) {
            clause.facts.push_back(*fact);
            if (fact->key == StateKey::Term && clause.subjects.empty()) clause.begins_with_term = true;
        } else if (mention.log != nullptr) {
            if (clause.facts.empty()) clause.begins_with_subject = true;
            clause.subjects.push_back(mention.log);
        } else if (!token.is(kFillerWords) && !token.is(kNodeWords) && !token.is("servers nodes : = ( ) . -")) {
            return {};
        }
        rest = rest.subspan(fact ? fact->size : std::max<std::size_t>(mention.size, 1));
    }
    const auto is_clear = [&](const Clause& clause) {
        const auto says_leader = [](const Fact& fact) { return fact.value.is(kLeaderWords); };
        if (clause.subjects.size() > 1 && std::ranges::any_of(clause.facts, says_leader)) return false;
        if (!clause.subjects.empty()) return !clause.facts.empty();
        if (says_leader_is_down(clause)) return clauses.size() == 1;
        const auto is_role = [](const Fact& fact) { return fact.key == StateKey::Role; };
        const auto is_other_role = [&](const Fact& fact) { return is_role(fact) && !says_leader(fact); };
        return clauses.size() == 1 && !std::ranges::all_of(clause.facts, is_role) &&
               std::ranges::none_of(clause.facts, is_other_role);
    };
    return std::ranges::all_of(clauses, is_clear) ? clauses : std::vector<Clause>();
}

bool is_term_fact(const Fact& fact) {
    return fact.key == StateKey::Term || fact.key == StateKey::CurrentTerm;
}

// Returns the one node that is up and is called the leader, or nullptr.
TypedRow* only_leader(const NamedLogs& logs) {
    const auto leads = [](const NamedLog& log) { return log.row->facts.is_leader && !log.row->facts.is_down; };
    return std::ranges::count_if(logs, leads) == 1 ? std::ranges::find_if(logs, leads)->row : nullptr;
}

// A line may be a title or speak of the past although all its words are understood: "Term 1: leader S3", "A new
// leader".
bool may_be_heading(const TypedRow& row, const std::vector<Clause>& clauses) {
    const Tokens tokens = row.tokens;
    const bool ends_with_noun = tokens.back().is(kNodeWords) || tokens.back().is(kRoleWords);
    const bool begins_with_article =
        tokens[0].is("a") && peek(tokens, 1).is(Word) && !tokens[1].is("is has and") && ends_with_noun;
    return begins_with_article || std::ranges::any_of(clauses, &Clause::begins_with_term);
}

// Applies the clauses that name nodes, or else those that name none.
void apply_clauses(TypedRow& line, const NamedLogs& logs, bool with_subjects) {
    const std::vector<Clause> clauses = clauses_of(line, logs);
    if (clauses.empty() || clauses[0].subjects.empty() == with_subjects) return;
    std::vector<std::string> unused;
    bool is_used = false;
    for (const Clause& clause : clauses) {
        for (const Fact& fact : clause.facts) {
            LogRows subjects = clause.subjects;
            if (TypedRow* leader = only_leader(logs); !with_subjects && leader != nullptr) subjects = {leader};
            if (subjects.empty() && is_term_fact(fact) && line.marked)
                std::ranges::transform(logs, std::back_inserter(subjects), &NamedLog::row);
            if (!with_subjects && fact.value.is(kLeaderWords)) continue; // here "leader" says who is meant
            bool is_added = !subjects.empty();
            for (TypedRow* log : subjects)
                is_added = log->facts.add(fact) && is_added;
            is_used = is_used || is_added;
            if (!is_added) unused.push_back(fact.text);
        }
    }
    if (is_used) line.remarks = std::move(unused);
}

} // namespace

void find_state_lines(TypedRows& rows) {
    const NamedLogs logs = logs_in(rows);
    if (logs.empty()) return;
    for (TypedRow& row : rows) {
        if (row.role != LineRole::Remark || row.marked || row.other_role) continue;
        if (!clauses_of(row, logs).empty()) row.role = LineRole::State;
    }
    TypedRows applied = rows;
    apply_state_lines(applied);
    const bool has_one_leader = only_leader(logs_in(applied)) != nullptr;
    for (TypedRow& row : rows) {
        if (row.role != LineRole::State || row.marked || row.is_merged) continue;
        const std::vector<Clause> clauses = clauses_of(row, logs);
        if (clauses.empty()) continue;
        const bool is_term_of_nobody =
            !has_one_leader && clauses[0].subjects.empty() && std::ranges::any_of(clauses[0].facts, is_term_fact);
        if (is_term_of_nobody || may_be_heading(row, clauses)) row.other_role = LineRole::Remark;
    }
}

void apply_state_lines(TypedRows& rows) {
    const NamedLogs logs = logs_in(rows);
    // The lines that name nodes come first, because one of them may say who leads.
    for (const bool with_subjects : {true, false}) {
        for (TypedRow& row : rows) {
            if (row.role != LineRole::State || row.is_merged) continue;
            if (with_subjects) row.remarks = {text_of(row.tokens)};
            apply_clauses(row, logs, with_subjects);
        }
    }
}

} // namespace practice::inline abi::detail
