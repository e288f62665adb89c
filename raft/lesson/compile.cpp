#include "raft/lesson/compile.h"

#include <algorithm>
#include <array>
#include <cassert>

#include "raft/file/text/numbers.h"
#include "raft/lesson/condition.h"
#include "raft/lesson/lesson.h"
#include "raft/sim/cursor.h"
#include "raft/sim/logs.h"

namespace lesson::inline abi {
namespace {

// --- Playing ---

// Plays the world of one episode step by step, exactly as its run will be replayed later, and counts the events that
// the steps refer to.
class Player {
  public:
    explicit Player(const WorldSetup& setup);

    const sim::World& world() const { return cursor_.world(); }
    const std::vector<sim::TimedInput>& inputs() const { return inputs_; }
    StepProgress progress() const { return {cursor_.world(), event_counter_}; }

    // Must be called for each condition before it is used.
    void listen_for(const Condition& condition) { event_counter_.listen_for(condition); }
    void listen_for(const MessagePattern& pattern) { newest_messages_.push_back({pattern}); }

    // Returns the newest message that matched the pattern when it was sent, or 0. Requires listen_for(pattern).
    sim::MessageId newest_message(const MessagePattern& pattern) const {
        return std::ranges::find(newest_messages_, pattern, &NewestMessage::pattern)->id;
    }

    // Begins a step at the current time: resets the event counts and adds the step's inputs. They take effect 1 µs from
    // now at the earliest.
    void begin_step(const std::vector<sim::TimedInput>& inputs);

    // The time of the last input, if there is one that has not taken effect yet.
    std::optional<sim::Time> last_pending_input_time() const;

    // The inputs since the start of the step that had no effect.
    const std::vector<sim::TimedInput>& ineffective_inputs() const { return ineffective_inputs_; }

    // Plays up to and including this time, which must not be in the past.
    void play(sim::Time until);

    // Plays until the condition holds, but not beyond `latest`; returns false if it does not hold by then. Returns at
    // once if it holds already.
    bool play_until(const Condition& condition, sim::Time latest);

  private:
    struct NewestMessage {
        MessagePattern pattern;
        sim::MessageId id = 0;
    };

    sim::Cursor cursor_;
    std::vector<NewestMessage> newest_messages_;
    std::vector<sim::TimedInput> inputs_;
    EventCounter event_counter_; // since the step began
    std::vector<sim::TimedInput> ineffective_inputs_;
};

Player::Player(const WorldSetup& setup) : cursor_(setup.config), inputs_(setup.inputs) {}

void Player::begin_step(const std::vector<sim::TimedInput>& inputs) {
    event_counter_.reset_counts();
    ineffective_inputs_.clear();
    for (sim::TimedInput input : inputs) {
        input.at = cursor_.now() + std::max<sim::Time>(input.at, 1);
        inputs_.insert(std::ranges::upper_bound(inputs_, input.at, {}, &sim::TimedInput::at), input);
    }
}

std::optional<sim::Time> Player::last_pending_input_time() const {
    if (cursor_.inputs_applied() == inputs_.size()) return std::nullopt;
    return inputs_.back().at;
}

void Player::play(sim::Time until) {
    const auto on_event = [this](const sim::World& world, const sim::TraceEvent& event) {
        event_counter_(world, event);
        const auto* sent = std::get_if<sim::MessageEvent>(&event.payload);
        if (sent == nullptr || sent->kind != sim::MessageEvent::Kind::Sent) return;
        for (NewestMessage& newest : newest_messages_) {
            if (matches(newest.pattern, sent->in_flight.message, world)) newest.id = sent->in_flight.id;
        }
    };
    const sim::Listener listener(on_event, raft::TraceLevel::Events);
    const sim::InputSequence sequence(inputs_);
    // Stop just before each input, to test whether it will have an effect.
    for (std::size_t next = cursor_.inputs_applied(); next < inputs_.size() && inputs_[next].at <= until; ++next) {
        cursor_.play(sequence.first(next), inputs_[next].at, listener);
        if (!sim::has_effect(cursor_.world(), inputs_[next].input)) ineffective_inputs_.push_back(inputs_[next]);
        cursor_.apply_next(inputs_[next], listener);
    }
    cursor_.play(sequence, until, listener);
}

bool Player::play_until(const Condition& condition, sim::Time latest) {
    while (!holds(condition, progress())) {
        const sim::Time next = cursor_.next_time(sim::InputSequence(inputs_));
        if (next > latest) return false;
        play(next);
    }
    return true;
}

// --- What a step shows ---

// By default a step is about the nodes that stop, start, change their role or change their log in it, and about the
// commands that its clients send. `before` holds the servers at the start of the step, and `world` is at its end.
void set_subject(CompiledStep& compiled, const Step& step, const std::vector<sim::Server>& before,
                 const sim::World& world) {
    if (step.subject) {
        for (const Group& group : step.subject->groups)
            compiled.subject_nodes = compiled.subject_nodes.union_with(members(group, world));
        compiled.subject_commands = step.subject->commands;
        return;
    }
    for (const sim::Server& now : world.servers) {
        const sim::Server& then = before[now.node.id];
        const bool has_same_log = sim::log_of(now).last_index() == sim::log_of(then).last_index() &&
                                  sim::log_of(now).last_term() == sim::log_of(then).last_term();
        if (now.up != then.up || now.node.role != then.node.role || !has_same_log)
            compiled.subject_nodes.insert(now.node.id);
    }
    for (const sim::TimedInput& timed : step.inputs) {
        if (const auto* request = std::get_if<sim::Request>(&timed.input))
            compiled.subject_commands.push_back(request->command);
    }
}

// By default a step shows the votes if a node casts one, and the leader's indexes if it lowers a nextIndex (§5.3).
Marks default_marks(const std::vector<sim::Server>& before, const sim::World& world) {
    Marks marks;
    for (const sim::Server& server : world.servers) {
        const raft::Node& now = server.node;
        const raft::Node& then = before[now.id].node;
        const bool has_same_term = now.current_term == then.current_term;
        if (now.voted_for != raft::kNobody && (now.voted_for != then.voted_for || !has_same_term)) marks.votes = true;
        if (now.role != raft::Role::Leader || then.role != raft::Role::Leader || !has_same_term) continue;
        for (raft::NodeId follower = 0; follower < world.node_count(); ++follower) {
            if (now.next_index[follower] < then.next_index[follower]) marks.match_index = true;
        }
    }
    return marks;
}

// Returns the terms in each node's log at the last kMaxKeptEntries indexes of the longest log.
std::vector<std::vector<raft::Term>> newest_terms(const sim::World& world) {
    raft::Index newest = kMaxKeptEntries; // at least this, so that the first kept index is at least 1
    for (const sim::Server& server : world.servers)
        newest = std::max(newest, sim::log_of(server).last_index());
    std::vector<std::vector<raft::Term>> logs(world.servers.size());
    for (const sim::Server& server : world.servers) {
        const raft::Log& log = sim::log_of(server);
        for (raft::Index index = newest - kMaxKeptEntries + 1; index <= log.last_index(); ++index)
            logs[server.node.id].push_back(log.term_at(index));
    }
    return logs;
}

// --- Compiling ---

std::string format_ms(sim::Time time) {
    return file::write_milliseconds(time) + " ms";
}

std::string element_path(std::string_view list, std::size_t i) {
    return std::string(list) + '[' + std::to_string(i) + ']';
}

// A question whose correct answer is not known yet.
struct OpenQuestion {
    std::size_t index_in_lesson = 0;
    std::size_t index_in_chapter = 0;
};

// Compiles one chapter and appends it to the compiled lesson.
class ChapterCompiler {
  public:
    ChapterCompiler(CompiledLesson& out, std::size_t chapter)
        : out_(out), chapter_(out.lesson.chapters[chapter]), chapter_index_(chapter), hidden_(chapter_.hidden) {}

    void compile() {
        for (std::size_t s = 0; s < chapter_.episodes.size(); ++s) {
            const std::size_t end =
                s + 1 < chapter_.episodes.size() ? chapter_.episodes[s + 1].first_step : chapter_.steps.size();
            compile_episode(chapter_.episodes[s], end);
        }
    }

  private:
    // Reports a defect in a step. `step_index` is relative to this chapter, and `field_path` names the field that is
    // wrong.
    void report(std::size_t step_index, const std::string& field_path, std::string message) {
        const std::size_t first_step_index = out_.first_step(chapter_index_);
        out_.defects.push_back({first_step_index + step_index,
                                name_of_step(out_.lesson, chapter_index_, step_index) + ": " + field_path,
                                std::move(message)});
    }
    // Reports a defect in the world that begins with this step. In the file, the first world belongs to the chapter,
    // and each later one to a step.
    void report_world_defect(std::size_t step_index, const std::string& field_path, std::string message) {
        if (step_index > 0) return report(step_index, field_path, std::move(message));
        out_.defects.push_back({out_.first_step(chapter_index_),
                                element_path("chapters", chapter_index_) + '.' + field_path, std::move(message)});
    }

    void compile_episode(const Episode& episode, std::size_t end_step) {
        Player player(episode.setup);
        listen_for(player, episode.setup.begin);
        for (std::size_t step_index = episode.first_step; step_index < end_step; ++step_index)
            listen_for(player, chapter_.steps[step_index]);
        open_questions_.clear();
        stuck_ = false;
        const auto report_begin_defect = [&](std::string message) {
            report_world_defect(episode.first_step, "world.begin", std::move(message));
        };
        if (episode.setup.begin) play(player, *episode.setup.begin, report_begin_defect);
        if (const auto late = player.last_pending_input_time()) {
            report_world_defect(episode.first_step, "world.inputs",
                                "has an input at " + format_ms(*late) +
                                    ", expected none after the first step begins, at " + format_ms(player.world().now));
        }
        for (std::size_t step_index = episode.first_step; step_index < end_step; ++step_index)
            compile_step(player, step_index);
        // A question that is still open is a defect, unless the episode got stuck and its later steps were not played.
        if (!stuck_) {
            for (const OpenQuestion& question : open_questions_) {
                report(question.index_in_chapter, "ask.decided_at",
                       "is not a step of the same world at or after this one, expected one");
            }
        }
        out_.episodes.push_back({episode.setup.config, player.inputs()});
    }

    static void listen_for(Player& player, const std::optional<Until>& until) {
        if (until && until->condition) player.listen_for(*until->condition);
    }

    static void listen_for(Player& player, const Step& step) {
        listen_for(player, step.until);
        if (step.open) player.listen_for(*step.open);
        for (const Condition& claim : step.expect)
            player.listen_for(claim);
        if (!step.question) return;
        for (const Choice& choice : step.question->choices)
            player.listen_for(choice.correct_when);
    }

    static std::vector<std::optional<raft::Command>> choice_commands(const Question& question,
                                                                     const sim::World& world) {
        std::vector<std::optional<raft::Command>> commands(question.choices.size());
        for (std::size_t i = 0; i < commands.size(); ++i) {
            const Choice& choice = question.choices[i];
            if (choice.kind != Choice::Kind::Entry) continue;
            const sim::Server& server = world.servers[choice.node];
            const raft::Log& log = server.up ? server.node.log : server.disk.log;
            if (choice.index <= log.last_index()) commands[i] = log.at(choice.index).command;
        }
        return commands;
    }

    void compile_step(Player& player, std::size_t step_index) {
        const Step& step = chapter_.steps[step_index];
        for (const std::string& part : step.show)
            hidden_.erase(part);
        hidden_.insert(step.hide.begin(), step.hide.end());

        CompiledStep compiled{
            .chapter = chapter_index_, .index_in_chapter = step_index, .episode = out_.episodes.size(), .question = {}};
        compiled.hidden = hidden_;
        compiled.start = compiled.end = player.world().now;
        if (step.question) compiled.choice_commands = choice_commands(*step.question, player.world());
        if (stuck_) return out_.steps.push_back(compiled);
        const std::vector<sim::Server> before = player.world().servers;
        player.begin_step(step.inputs);
        play_step(player, step, step_index);
        compiled.end = player.world().now;
        compiled.condition_met_at = condition_met_at_.value_or(compiled.end);
        if (step.camera) compiled.camera = members(*step.camera, player.world());
        set_subject(compiled, step, before, player.world());
        const bool keeps_picture = step.has_same_number && compiled.start == compiled.end && !out_.steps.empty();
        compiled.marks =
            step.marks.value_or(keeps_picture ? out_.steps.back().marks : default_marks(before, player.world()));
        if (!step.keep_as.empty()) compiled.kept_logs = newest_terms(player.world());
        if (step.open) compiled.open_message = player.newest_message(*step.open);
        out_.steps.push_back(compiled);
        if (stuck_) return;

        if (step.open && compiled.open_message == 0)
            report(step_index, "open", "matches no message, expected one that is sent by the step's end");
        if (step.camera && compiled.camera.empty()) {
            report(step_index, "camera", "shows no node at the step's end, expected a node that exists");
        }
        check_inputs(player, step, compiled, step_index);
        check_claims(player, step, step_index);
        check_pointers(player, step, step_index);
        if (step.question) open_questions_.push_back({out_.steps.size() - 1, step_index});
        answer_questions(player, step);
    }

    void play_step(Player& player, const Step& step, std::size_t step_index) {
        condition_met_at_.reset();
        const auto report_until_defect = [&](std::string message) { report(step_index, "until", std::move(message)); };
        if (step.until) return play(player, *step.until, report_until_defect);
        if (const auto last = player.last_pending_input_time()) player.play(*last);
    }

    template <class ReportDefect>
    void play(Player& player, const Until& until, const ReportDefect& report_defect) {
        const sim::Time start = player.world().now;
        if (until.time) return player.play(start + *until.time);
        // A condition that holds from the start gives the step nothing to wait for, which is a defect.
        if (holds(*until.condition, player.progress())) {
            stuck_ = true;
            return report_defect("is true when the step begins, expected a condition to wait for");
        }
        if (!player.play_until(*until.condition, start + until.within)) {
            stuck_ = true;
            return report_defect(
                "is not met within " + format_ms(until.within) + " (" +
                describe_actual(*until.condition, player.progress()) +
                "), expected a condition that comes true; in the end: " + describe_nodes(player.world()));
        }
        condition_met_at_ = player.world().now;
        player.play(player.world().now + until.extra_time);
    }

    void check_inputs(const Player& player, const Step& step, const CompiledStep& compiled, std::size_t step_index) {
        for (std::size_t i = 0; i < step.inputs.size(); ++i) {
            if (compiled.start + step.inputs[i].at <= compiled.end) continue;
            report(step_index, "inputs",
                   "has one after " + format_ms(step.inputs[i].at) + ", expected none after the step's end, at " +
                       format_ms(compiled.end - compiled.start));
        }
        for (const sim::TimedInput& input : player.ineffective_inputs()) {
            report(step_index, "inputs",
                   "has a \"" + std::string(sim::name_of(input.input)) + "\" after " +
                       format_ms(input.at - compiled.start) +
                       " that changes nothing, expected an input with an effect");
        }
    }

    void check_claims(const Player& player, const Step& step, std::size_t step_index) {
        for (std::size_t i = 0; i < step.expect.size(); ++i) {
            if (holds(step.expect[i], player.progress())) continue;
            report(step_index, element_path("expect", i),
                   "is not true at the step's end, at " + format_ms(player.world().now) + " of its world (" +
                       describe_actual(step.expect[i], player.progress()) + "), expected a true claim");
        }
    }

    void check_pointers(const Player& player, const Step& step, std::size_t step_index) {
        for (std::size_t i = 0; i < step.pointers.size(); ++i) {
            const bool has_target = !resolve(std::span(&step.pointers[i], 1), player.world()).empty();
            if (has_target) continue;
            report(step_index, element_path("point", i),
                   "points at nothing at the step's end, at " + format_ms(player.world().now) +
                       " of its world, expected something that exists");
        }
    }

    // Finds the correct answers to the questions that this step decides.
    void answer_questions(const Player& player, const Step& step) {
        bool answered = false;
        for (const OpenQuestion& open : open_questions_) {
            const Question& question = *chapter_.steps[open.index_in_chapter].question;
            if (question.decided_at != step.id) continue;
            if (answered) {
                report(open.index_in_chapter, "ask.decided_at",
                       "is step \"" + step.id +
                           "\", which already answers another question, expected a step that answers one");
            }
            answer(player, open, question);
            answered = true;
        }
        std::erase_if(open_questions_, [&](const OpenQuestion& open) {
            return chapter_.steps[open.index_in_chapter].question->decided_at == step.id;
        });
    }

    void answer(const Player& player, const OpenQuestion& open, const Question& question) {
        std::size_t correct = 0;
        std::size_t true_choices = 0;
        for (std::size_t i = 0; i < question.choices.size(); ++i) {
            if (!holds(question.choices[i].correct_when, player.progress())) continue;
            correct = i;
            ++true_choices;
        }
        if (true_choices != 1) {
            return report(open.index_in_chapter, "ask.choices",
                          std::to_string(true_choices) + " of them come true at step \"" + question.decided_at +
                              "\", expected exactly one");
        }
        out_.steps[open.index_in_lesson].question = CompiledQuestion{correct, out_.steps.size() - 1};
    }

    CompiledLesson& out_;
    const Chapter& chapter_;
    const std::size_t chapter_index_;
    HiddenParts hidden_;
    std::vector<OpenQuestion> open_questions_;
    std::optional<sim::Time> condition_met_at_; // when the current step's condition became true
    bool stuck_ = false; // a step of the episode never ended, so later ones are not played or checked
};

} // namespace

std::size_t CompiledLesson::first_step(std::size_t chapter) const {
    const auto found = std::ranges::find(steps, chapter, &CompiledStep::chapter);
    return static_cast<std::size_t>(found - steps.begin());
}

std::optional<std::size_t> CompiledLesson::find_step(std::string_view id) const {
    for (std::size_t i = 0; i < steps.size(); ++i) {
        if (step(i).id == id) return i;
    }
    return std::nullopt;
}

std::size_t CompiledLesson::number_of(std::size_t i) const {
    std::size_t number = 0;
    for (std::size_t earlier = 0; earlier <= i; ++earlier) {
        if (!step(earlier).has_same_number) ++number;
    }
    return number;
}

std::size_t CompiledLesson::first_with_number(std::size_t number) const {
    std::size_t current = 0;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        if (!step(i).has_same_number && ++current == number) return i;
    }
    return steps.size();
}

CompiledLesson compile(Lesson lesson) {
    CompiledLesson out;
    out.lesson = std::move(lesson);
    for (std::size_t chapter = 0; chapter < out.lesson.chapters.size(); ++chapter)
        ChapterCompiler(out, chapter).compile();
    return out;
}

// --- Checking ---

namespace {

std::size_t count_bold_markers(std::string_view text) {
    std::size_t count = 0;
    for (std::size_t at = text.find("**"); at != std::string_view::npos; at = text.find("**", at + 2))
        ++count;
    return count;
}

void check_text(const TextLocation& location, const Texts& texts, const std::vector<std::string>& languages,
                std::vector<Defect>& defects) {
    for (const std::string& language : languages) {
        const std::string path = location.path + '.' + language;
        if (!texts.has(language)) {
            defects.push_back({location.step, path, "is missing, expected the text in every language of the lesson"});
            continue;
        }
        const std::string text = strip_markup(texts.in(language));
        if (text.empty()) defects.push_back({location.step, path, "is empty, expected a text"});
        if (const std::size_t length = count_characters(text); length > kMaxTextLength) {
            defects.push_back(
                {location.step, path,
                 "has " + std::to_string(length) + " characters, expected at most " + std::to_string(kMaxTextLength)});
        }
        if (count_bold_markers(texts.in(language)) % 2 != 0) {
            defects.push_back({location.step, path, "has an unmatched **, expected pairs"});
        }
    }
}

// Returns the name of the part that displays a pointer's target, or "" for nodes, which are always visible.
struct PartNameOfPointer {
    std::string_view operator()(const NodesPointer& pointer) const {
        switch (pointer.part) {
            case sim::NodePart::Node: break;
            case sim::NodePart::Timer: return "rings";
            case sim::NodePart::Value: return "values";
            case sim::NodePart::Term: return "terms";
            case sim::NodePart::Votes: return "roles";
            case sim::NodePart::Log: return "logs";
        }
        return {};
    }
    std::string_view operator()(const EntryPointer&) const { return "logs"; }
    std::string_view operator()(const MessagesPointer& pointer) const {
        const auto& type = pointer.message.type;
        const bool is_client_message = type == MessageType::ClientRequest || type == MessageType::ClientReply;
        return is_client_message ? "clients" : "messages";
    }
    std::string_view operator()(const LinkPointer&) const { return "links"; }
    std::string_view operator()(const ClientPointer&) const { return "clients"; }
    std::string_view operator()(const PartPointer& pointer) const { return pointer.name; }
};

void check_step(const Step& step, const HiddenParts& hidden, const TextLocation& location,
                std::vector<Defect>& defects) {
    if (step.until && step.until->condition && step.waits_for.empty()) {
        defects.push_back({location.step, location.path + "waits_for",
                           "is missing, expected a few words that say what the step waits for"});
    }
    for (std::size_t i = 0; i < step.pointers.size(); ++i) {
        const std::string_view part = std::visit(PartNameOfPointer{}, step.pointers[i]);
        if (!hidden.contains(part)) continue;
        defects.push_back({location.step, location.path + "point[" + std::to_string(i) + ']',
                           "points at something that is hidden here, expected something visible"});
    }
}

} // namespace

CompiledLesson check(Lesson lesson) {
    CompiledLesson out = compile(std::move(lesson));
    const Lesson& checked = out.lesson;
    for_each_text(checked, [&](const TextLocation& location, const Texts& texts) {
        check_text(location, texts, checked.languages, out.defects);
    });
    for (std::size_t i = 0; i < out.steps.size(); ++i) {
        const CompiledStep& compiled = out.steps[i];
        const std::string name = name_of_step(checked, compiled.chapter, compiled.index_in_chapter);
        check_step(out.step(i), compiled.hidden, {i, name + ": "}, out.defects);
    }
    std::ranges::stable_sort(out.defects, {}, &Defect::step);
    return out;
}

} // namespace lesson::inline abi
