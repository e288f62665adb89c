#include "raft/practice/typed/facts.h"

#include <utility>

#include "raft/practice/typed/words.h"

namespace practice::inline abi::detail {
namespace {

using enum Token::Kind;

constexpr std::pair<StateKey, std::string_view> kStateKeys[] = {
    {StateKey::Term, kTermWords},
    {StateKey::CurrentTerm, "@ currentterm curterm 当前任期"},
    {StateKey::CommitIndex, "commitindex commitidx committedindex 提交索引 已提交索引"},
    {StateKey::Committed, "commit committed 已提交"},
    {StateKey::LeaderCommit, "leadercommit"},
    {StateKey::Role, "role state status 角色 状态"},
    {StateKey::PerFollower, "nextindex matchindex nextidx matchidx"},
    {StateKey::Other,
     "lastapplied applied appliedindex votedfor vote lastindex lastterm lastlogindex lastlogterm "
     "prevlogindex prevlogterm lastincludedindex lastincludedterm snapshotindex 投票给 已应用"}};

// Returns the number of words at the start of the tokens that form one key, or 1 if there is no such key.
std::size_t key_size(Tokens tokens) {
    constexpr std::size_t kMaxWords = 3;
    Token key = tokens[0];
    if (!key.is("commit committed current next match last applied voted prev snapshot")) return 1;
    for (std::size_t size = 1;
         size < kMaxWords && peek(tokens, size).is(Word) && tokens[size].gap == Token::Gap::Space;) {
        key.text += tokens[size++].text;
        if (key_of(key) != StateKey::None) return size;
    }
    return 1;
}

} // namespace

StateKey key_of(const Token& word) {
    if (!word.is(Word) && word.text != "@") return StateKey::None;
    Token plain{.text = word.text};
    std::erase_if(plain.text, [](char c) { return c == ' ' || c == '_' || c == '-'; });
    for (const auto& [key, words] : kStateKeys) {
        if (plain.is(words)) return key;
    }
    return StateKey::None;
}

std::vector<Token> with_whole_keys(Tokens tokens) {
    std::vector<Token> joined;
    while (!tokens.empty()) {
        const std::size_t size = key_size(tokens);
        Token token = tokens[0];
        token.text = text_of(tokens.first(size));
        tokens = tokens.subspan(size);
        const std::size_t digits = without_trailing_digits(token.text).size();
        const Token stem{Word, token.gap, token.column, token.text.substr(0, digits), token.before};
        const StateKey key = token.is(Word) && digits < token.text.size() ? key_of(stem) : StateKey::None;
        // "任期3" is an entry, unless it continues a remark, as in "(领导者，任期3)".
        const bool follows_word = !joined.empty() && joined.back().is(Word) && !is_node_name(joined.back());
        if (key == StateKey::None || (key == StateKey::Term && !(follows_word && token.gap == Token::Gap::Comma))) {
            joined.push_back(std::move(token));
        } else {
            joined.push_back(stem);
            joined.push_back({Number, Token::Gap::None, token.column, token.text.substr(digits)});
        }
    }
    return joined;
}

std::optional<Fact> fact_at(Tokens tokens) {
    Fact fact;
    fact.key = key_of(peek(tokens, 0));
    if (fact.key == StateKey::None) return std::nullopt;
    const bool has_separator = peek(tokens, 1).is(": = is 为");
    std::size_t at = has_separator ? 2 : 1;
    const bool is_term = fact.key == StateKey::Term || fact.key == StateKey::CurrentTerm;
    fact.is_negative = !is_term && peek(tokens, at).is(Symbol) && peek(tokens, at).is("-");
    if (fact.is_negative) ++at;
    fact.value = peek(tokens, at);
    const std::size_t list =
        fact.key == StateKey::PerFollower && at < tokens.size() ? group_size(tokens.subspan(at)) : 0;
    const bool is_word = !is_term && has_separator && (fact.value.is(Word) || fact.value.is(Blank));
    if (!fact.value.is(Number) && !is_word && list == 0) return std::nullopt;
    fact.size = at + std::max<std::size_t>(list, 1);
    fact.text = text_of(tokens.first(fact.size));
    return fact;
}

bool NodeFacts::add(const Fact& fact) {
    switch (fact.key) {
        case StateKey::Term:
        case StateKey::CurrentTerm:
            if (!current_term) current_term = fact.value;
            return current_term->value() == fact.value.value();
        case StateKey::CommitIndex:
        case StateKey::Committed:
        case StateKey::LeaderCommit:
            if (!fact.value.is(Number) || (fact.is_negative && !fact.value.is("1"))) return false;
            if (!commit_index) commit_index = fact;
            return commit_index->value.value() == fact.value.value() && commit_index->is_negative == fact.is_negative;
        case StateKey::Role:
            is_leader = is_leader || fact.value.is(kLeaderWords);
            is_down = is_down || fact.value.is(kDownWords);
            return fact.value.is(kLeaderWords) || fact.value.is(kDownWords);
        default: return false;
    }
}

} // namespace practice::inline abi::detail
