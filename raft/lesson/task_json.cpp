#include "raft/lesson/task_json.h"

#include <algorithm>

#include "raft/lesson/condition_json.h"
#include "raft/lesson/field_readers.h"

namespace lesson::inline abi {
namespace {

using file::Field;
using file::Fields;

constexpr std::int64_t kMaxPar = 100;
constexpr std::int64_t kMaxNumberInMessage = 99;

void read_goals(const Field& list, int nodes, const std::vector<std::string>& languages, Challenge& challenge) {
    for_each_element(list, "a list of goals", [&](const Field& element) {
        const Fields goal(element);
        goal.allow_only({"when", "text"});
        const bool is_last = challenge.goals.size() + 1 == list.list("a list of goals").size();
        if (is_last && !goal["when"].present()) {
            // A last goal without a condition asks for a violation, and the goals before it are only milestones.
            challenge.violation = read_texts(goal["text"], languages);
            challenge.milestones.swap(challenge.goals);
        } else {
            challenge.goals.push_back({read_condition(goal["when"], nodes), read_texts(goal["text"], languages)});
        }
    });
}

Challenge::GoalNode read_goal_node(const Fields& fields, int nodes) {
    constexpr std::array<Keyword<raft::Role>, 3> kRoles{
        {{"follower", raft::Role::Follower}, {"candidate", raft::Role::Candidate}, {"leader", raft::Role::Leader}}};
    const auto term = [](const Field& value) { return value.unsigned_integer(1, kMaxNumberInMessage); };
    fields.allow_only({"node", "role", "term", "log", "lacks"});
    Challenge::GoalNode wanted;
    if (fields["node"].present()) wanted.node = fields["node"].node(nodes);
    if (fields["role"].present()) wanted.role = read_keyword(fields["role"], kRoles);
    if (fields["term"].present()) wanted.term = term(fields["term"]);
    for_each_element(fields["log"], "a list of terms", [&](const Field& entry) { wanted.log.push_back(term(entry)); });
    if (fields["lacks"].present()) wanted.lacks = term(fields["lacks"]);
    return wanted;
}

Challenge::Crux read_crux(const Fields& fields, int nodes) {
    fields.allow_only({"message", "when"});
    Challenge::Crux crux{read_message_pattern(fields["message"], nodes)};
    if (fields["when"].present()) crux.when = read_condition(fields["when"], nodes);
    return crux;
}

void read_code(const Fields& fields, Challenge& challenge) {
    constexpr std::size_t kMaxLines = 40;
    for_each_element(fields["code"], "a list of lines",
                     [&](const Field& line) { challenge.code.push_back(line.text("a line of pseudocode")); });
    if (challenge.code.size() < 2 || challenge.code.size() > kMaxLines)
        return fields["code"].reject("a list of 2 to " + std::to_string(kMaxLines) + " lines");
    const auto line_number = [&](const Field& number) {
        return static_cast<std::size_t>(number.unsigned_integer(1, challenge.code.size()));
    };
    // The students' copy has a digest instead of the faulty line. practice::assignment_of refuses that in other files.
    if (const Field digest = fields["digest"]; digest.present()) {
        if (digest.text("a digest").empty()) digest.reject("a digest");
        if (fields["wrong_line"].present()) digest.reject("no digest in a challenge with wrong_line");
    } else {
        challenge.wrong_line = line_number(fields["wrong_line"]);
    }
    for_each_element(fields["other_wrong_lines"], "a list of line numbers",
                     [&](const Field& number) { challenge.other_wrong_lines.push_back(line_number(number)); });
    if (fields["suspects"].present()) fields["suspects"].reject("no suspects in a challenge with code");
}

Challenge read_challenge(const Fields& fields, int nodes, const std::vector<std::string>& languages) {
    fields.allow_only({"title", "hint", "why", "section", "goals", "picture", "predict", "moves", "par", "suspects",
                       "code", "wrong_line", "other_wrong_lines", "digest"});
    Challenge challenge;
    read_goals(fields["goals"], nodes, languages, challenge);
    for_each_element(fields["picture"], "a list of nodes", [&](const Field& element) {
        challenge.picture.push_back(read_goal_node(Fields(element), nodes));
    });
    for_each_element(fields["predict"], "a list of messages",
                     [&](const Field& element) { challenge.cruxes.push_back(read_crux(Fields(element), nodes)); });
    constexpr std::array kCodeKeys{"code", "wrong_line", "other_wrong_lines", "digest"};
    if (std::ranges::any_of(kCodeKeys, [&](const char* key) { return fields[key].present(); }))
        read_code(fields, challenge);
    std::array<std::string_view, kMoveKeys.size()> keys;
    std::ranges::transform(kMoveKeys, keys.begin(), [](const auto& key) { return key.first; });
    for_each_element(fields["moves"], "a list of moves", [&](const Field& element) {
        const std::string name = read_name(element, keys);
        for (const auto& [key, allowed] : kMoveKeys) {
            if (key == name) challenge.moves.*allowed = true;
        }
    });
    challenge.par = static_cast<std::size_t>(fields["par"].integer(1, kMaxPar));
    for_each_element(fields["suspects"], "a list of mistakes", [&](const Field& element) {
        constexpr std::string_view kExpected = R"(a mistake's id such as "vote_not_persisted")";
        const auto mistake = raft::find_mistake(element.name(kExpected));
        if (mistake) {
            challenge.suspects.push_back(*mistake);
        } else {
            element.reject(kExpected);
        }
    });
    return challenge;
}

// Reads an AppendEntries if the object has "prev_log_index", and otherwise a RequestVote.
raft::Message read_request(const Field& field, raft::NodeId to, int nodes) {
    const Fields fields(field);
    const auto number = [](const Field& value, std::uint64_t min = 0) {
        return value.unsigned_integer(min, kMaxNumberInMessage);
    };
    // Only the empty log, at index 0, has the term 0.
    const auto term_of_entry = [](const Field& value, raft::Index index, raft::Term max) {
        return index == 0 ? value.unsigned_integer(0, 0) : value.unsigned_integer(1, std::max<raft::Term>(max, 1));
    };
    raft::Message message{.from = fields["from"].node(nodes), .to = to, .term = number(fields["term"], 1)};
    if (message.from == to) fields["from"].reject("another node than the one that decides");
    if (!fields["prev_log_index"].present()) {
        fields.allow_only({"from", "term", "last_log_index", "last_log_term"});
        const raft::Index last = number(fields["last_log_index"]);
        // A candidate has just begun its term, so its last entry is from an earlier one.
        message.body = raft::RequestVote{last, term_of_entry(fields["last_log_term"], last, message.term - 1)};
        return message;
    }
    fields.allow_only({"from", "term", "prev_log_index", "prev_log_term", "entries", "leader_commit"});
    const raft::Index previous = number(fields["prev_log_index"]);
    raft::AppendEntries request{
        previous, term_of_entry(fields["prev_log_term"], previous, message.term), number(fields["leader_commit"]), {}};
    // A message holds its entries as a slice of a log, so this builds a log with filler entries before them.
    raft::Log log;
    while (log.last_index() < request.prev_log_index)
        log.append(raft::entry_of_term(request.prev_log_term));
    for_each_element(fields["entries"], "a list of terms", [&](const Field& term) {
        const raft::Term min_term = std::max<raft::Term>(1, log.last_term()); // terms never decrease within a log
        log.append(raft::entry_of_term(term.unsigned_integer(min_term, message.term)));
    });
    request.entries = log.slice_from(request.prev_log_index + 1);
    message.body = request;
    return message;
}

Decisions read_decisions(const Fields& fields, int nodes) {
    fields.allow_only({"title", "hint", "why", "section", "node", "messages"});
    if (!fields.as_field().names().are_letters()) {
        fields.as_field().problem().add(
            fields.as_field().path(),
            "asks questions that call the nodes by their letters, expected a world without names");
    }
    Decisions decisions{.node = fields["node"].node(nodes)};
    for_each_element(fields["messages"], "a list of messages", [&](const Field& message) {
        decisions.messages.push_back(read_request(message, decisions.node, nodes));
    });
    if (decisions.messages.empty()) fields["messages"].reject("at least one message");
    return decisions;
}

// The ids of the cases are not checked here, but later by practice::assignment_of.
void read_generated_question(const Fields& fields, Task& task) {
    constexpr std::size_t kMaxCases = 20;
    fields.allow_only({"question", "cases", "title", "why", "section"});
    const auto kind = raft::value_named<QuestionKind>(kQuestionKinds, read_name(fields["question"], kQuestionKinds));
    task.what = kind.value_or(QuestionKind::Possible);
    for_each_element(fields["cases"], "a list of cases",
                     [&](const Field& element) { task.cases.push_back(element.name("the id of a case")); });
    if ((fields["cases"].present() && task.cases.empty()) || task.cases.size() > kMaxCases)
        fields["cases"].reject("a list of 1 to " + std::to_string(kMaxCases) + " cases");
}

} // namespace

Task read_task(const Field& field, int nodes, const std::vector<std::string>& languages) {
    const Fields fields(field);
    if (fields["challenge"].present()) {
        fields.allow_only({"challenge"});
        return {ShippedTask{fields["challenge"].name("the id of a challenge that comes with the program")}};
    }
    Task task;
    // Only a generated question may omit its title.
    if (fields["title"].present() || !fields["question"].present()) task.title = read_texts(fields["title"], languages);
    if (fields["question"].present()) {
        read_generated_question(fields, task);
    } else if (fields["node"].present()) {
        task.what = read_decisions(fields, nodes);
    } else {
        task.what = read_challenge(fields, nodes, languages);
    }
    if (fields["hint"].present()) task.hint = read_texts(fields["hint"], languages);
    if (fields["why"].present()) task.why = read_texts(fields["why"], languages);
    if (fields["section"].present()) task.section = fields["section"].text(R"(a section such as "§5.2")");
    return task;
}

} // namespace lesson::inline abi
