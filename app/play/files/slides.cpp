#include "app/play/files/slides.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/framework/text/languages.h"
#include "app/framework/text/short_text.h"
#include "app/play/panel_data/caption_track.h"
#include "app/play/text/safety_text.h"
#include "app/system/file_system.h"

namespace app {

Slides::Slides(std::string title, history::Run run, sim::Range range, sim::Time end_of_run)
    : subject_(PictureSubject{.name = std::move(title), .run = std::move(run), .focus = {}, .narration = {}}),
      range_(range),
      has_conclusion_(range.max == end_of_run) {
    subject_->focus.timeline = false; // as in a lecture
    constexpr sim::Time kHalf = sim::kMillisecond / 2;
    if (range.min % sim::kMillisecond == 0 && range.min > 0) range_.min -= kHalf;
    if (range.max % sim::kMillisecond == 0 && !has_conclusion_)
        range_.max = std::min(range.max + kHalf - 1, sim::kLatest);
}

Slides::Slides(lesson::CompiledLesson lesson, std::size_t first, std::size_t end)
    : lesson_(std::move(lesson)), first_step_(first) {
    for (std::size_t step = first; step < end; ++step)
        positions_.emplace_back(lesson_->steps[step].end);
}

Slides::Status Slides::prepare(std::uint64_t max_events) {
    if (lesson_) return size() > kMaxSlides ? Status::TooMany : Status::Ready;
    history::Run& run = subject_->run;
    // A stop is final only when a little more than its time is known.
    const sim::Time gap = history::max_gap_in_stop(run.history(0).newest_world().config);
    const bool is_known = run.play_towards({0, std::min(range_.max + gap, sim::kLatest)}, max_events);
    const sim::Time final_until = is_known ? range_.max : std::min(range_.max, run.known_until(0) - gap);

    const history::Stops& stops = run.history(0).stops();
    positions_.clear();
    std::optional<sim::Position> next = range_.min == 0 ? sim::kStartOfRun : stops.after(range_.min - 1);
    for (; next && next->at <= final_until; next = stops.after(*next)) {
        if (size() == kMaxSlides) return Status::TooMany;
        positions_.push_back(stops.action_after(*next) != 0 ? *next : next->at);
    }
    if (!is_known) return run.full() ? Status::RunIsFull : Status::Playing;
    const bool is_timed = run.history(0).newest_world().config.time_mode == sim::TimeMode::Timed;
    if (has_conclusion_ && is_timed && (positions_.empty() || positions_.back().at < range_.max))
        positions_.emplace_back(range_.max);
    return size() > kMaxSlides ? Status::TooMany : Status::Ready;
}

PictureSubject& Slides::subject_of(std::size_t index, const std::string& language) {
    if (lesson_) return current_.emplace(step_subject(*lesson_, first_step_ + index, language));
    const sim::Position position = positions_[index];
    subject_->at = position.at;
    if (position.actions == sim::kAllActions) return *subject_;
    return current_.emplace(PictureSubject{.name = subject_->name,
                                           .run = subject_->run.until(0, position),
                                           .at = position.at,
                                           .focus = subject_->focus,
                                           .narration = {}});
}

Caption Slides::caption_of(PictureSubject& subject, const render::Catalog& named_catalog) const {
    if (lesson_) return {.text = subject.narration};
    const sim::World& world = subject.run.at(subject.at);
    return CaptionTrack().update({.run = subject.run, .world = world, .playback = CaptionTrack::Playback::Paused},
                                 named_catalog);
}

// A violation and a wrong answer are stops, so each has a slide at its time. If actions give that time several slides,
// it belongs to the first one that shows its event.
std::string Slides::violation_of(std::size_t index, const render::Catalog& catalog) {
    const sim::Time at = positions_[index].at;
    const auto names_until = [&](std::size_t slide) {
        const history::History& history = subject_of(slide, {}).run.history(0);
        std::vector<std::string> names;
        for (std::size_t property = 0; property < check::kPropertyIds.size(); ++property) {
            const check::Violation* first = history.first_violation(static_cast<check::Property>(property), at);
            if (first != nullptr && first->at == at)
                names.emplace_back(catalog.get("safety." + std::string(check::id_of(*first))));
        }
        const std::optional<why::WrongAnswer> wrong = why::first_wrong_answer(history, at);
        if (wrong && wrong->answer.at == at) names.push_back(name_of(*wrong, catalog));
        return names;
    };
    const bool has_same_time = index > 0 && positions_[index - 1].at == at;
    const std::vector<std::string> named_before = has_same_time ? names_until(index - 1) : std::vector<std::string>();
    std::string text;
    for (const std::string& name : names_until(index)) {
        if (std::ranges::count(named_before, name) > 0) continue;
        append_sentence(text, catalog.fill("trace.violated", {{"name", name}, {"time", seconds_text(at)}}), catalog);
    }
    return text;
}

Slide Slides::slide(std::size_t index, const render::Catalog& catalog, const std::string& language) {
    std::string violation = lesson_ ? "" : violation_of(index, catalog);
    PictureSubject& subject = subject_of(index, language);
    return {positions_[index], caption_of(subject, catalog.with_names(subject.run.config().names)),
            std::move(violation)};
}

std::vector<render::Scene> Slides::picture(std::size_t index, const render::Catalog& catalog,
                                           const PictureStyle& style) {
    PictureSubject& subject = subject_of(index, style.language);
    const render::Catalog named = catalog.with_names(subject.run.config().names);
    const Caption caption = caption_of(subject, named);
    render::View view = view_of(style, named, subject.speed);
    view.motion = render::Motion{render::Pause::settled_at(subject.at)};
    return picture_of(subject, subject.run.at(subject.at), view, style, lesson_ ? nullptr : &caption);
}

PlannedOutput planned_slides(const std::string& path, const std::string& extension) {
    const auto is_picture = [](std::string_view bytes) {
        return png_format().matches(bytes) || svg_format().matches(bytes);
    };
    const auto is_slide_name = [](const std::string& name) {
        constexpr std::size_t kDigits = 3;
        if (name.find_first_not_of("0123456789") != kDigits) return false;
        return name.substr(kDigits) == ".png" || name.substr(kDigits) == ".svg";
    };
    return {"--out", path, {"slides", is_picture}, OutputMembers{is_slide_name, extension}};
}

SlideFiles::SlideFiles(std::string folder, std::string extension)
    : folder_(std::move(folder)),
      extension_(std::move(extension)),
      archive_(folder_.empty() ? std::make_unique<ZipWriter>() : nullptr) {}

std::string SlideFiles::name_of(std::size_t index) const {
    return fmt::format("{:03}{}", index + 1, extension_);
}

std::optional<file::Problem> SlideFiles::add(std::size_t index, std::string_view bytes) {
    if (archive_) {
        archive_->add(name_of(index), bytes);
        return std::nullopt;
    }
    std::error_code error;
    std::filesystem::create_directories(folder_, error);
    if (error) return file::Problem{folder_, error.message() + ", expected a folder that can be created"};
    const std::string path = (std::filesystem::path(folder_) / name_of(index)).string();
    if (const auto problem = write_whole_file(path, bytes)) return file::Problem{path, problem->message};
    return std::nullopt;
}

bool SlideFiles::has_file_after(std::size_t count) const {
    std::error_code error;
    return !archive_ && std::filesystem::exists(std::filesystem::path(folder_) / name_of(count), error);
}

} // namespace app
