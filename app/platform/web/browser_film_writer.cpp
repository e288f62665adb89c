#include "app/platform/web/browser_film_writer.h"

#include <emscripten.h>

#include <cstdint>
#include <optional>
#include <span>
#include <utility>

#include "app/platform/pixels.h"
#include "app/platform/web/script.h"

#pragma clang diagnostic ignored "-Wextra-semi" // the macro EM_JS ends with a semicolon of its own

// The macros contain JavaScript. Module.page.films is the object `films` of film.js.
// NOLINTBEGIN
// clang-format off
EM_JS(bool, raftarium_probe_encoders, (), { return Module.page.probeEncoders(); });
EM_JS(bool, raftarium_records, (const char* extension), { return Module.page.films.can_record(UTF8ToString(extension)); });
EM_JS(void, raftarium_begin_film, (const char* extension, int width, int height, int frame_rate),
      { Module.film = Module.page.films.begin(UTF8ToString(extension), width, height, frame_rate); });
EM_JS(void, raftarium_add_picture, (const std::uint8_t* pixels, int size),
      { Module.film.add(HEAPU8.subarray(pixels, pixels + size)); });
EM_JS(bool, raftarium_film_is_ready, (), { return Module.film.is_ready(); });
EM_JS(void, raftarium_film_error, (char* text, int size), { stringToUTF8(Module.film.error(), text, size); });
EM_JS(void, raftarium_end_film, (), { Module.film.end(); });
EM_JS(void, raftarium_save_film, (const char* path), { Module.page.save(Module.film.file(), UTF8ToString(path)); });
EM_JS(void, raftarium_close_film, (), { Module.film.close(); Module.film = null; });
// clang-format on
// NOLINTEND

namespace app {
namespace {

bool can_record(FilmKind kind) {
    return raftarium_records(std::string(extension_of(kind)).c_str());
}

std::optional<std::string> encoder_error() {
    char text[200];
    raftarium_film_error(text, sizeof text);
    if (text[0] == 0) return std::nullopt;
    return std::string("the browser's encoder failed: ") + text;
}

class PageFilm : public FilmWriter {
  public:
    PageFilm(std::unique_ptr<PixelPainter> painter, FilmKind kind, const FilmFormat& format)
        : painter_(std::move(painter)), path_(format.path) {
        raftarium_begin_film(std::string(extension_of(kind)).c_str(), format.width, format.height, kFilmFrameRate);
    }
    ~PageFilm() override { raftarium_close_film(); }

    bool is_ready() override { return raftarium_film_is_ready(); }
    std::optional<std::string> add(std::span<const render::Scene> scenes) override {
        painter_->paint(scenes);
        const render::Image image = painter_->image();
        if (auto error = context_.error()) return error;
        raftarium_add_picture(image.pixels.data(), static_cast<int>(image.pixels.size()));
        return encoder_error();
    }
    void end() override { raftarium_end_film(); }
    // A page cannot wait, so is_ready() must have returned true after end().
    std::optional<std::string> finish() override {
        if (auto error = encoder_error()) return error;
        raftarium_save_film(path_.c_str());
        return std::nullopt;
    }

  private:
    std::unique_ptr<PixelPainter> painter_;
    std::string path_;
    script::ContextWatch context_;
};

} // namespace

std::optional<FilmKinds> film_kinds_in_page() {
    if (!raftarium_probe_encoders()) return std::nullopt;
    FilmKinds kinds = all_film_kinds();
    std::erase_if(kinds, [](FilmKind kind) { return !can_record(kind); });
    return kinds;
}

std::variant<std::unique_ptr<FilmWriter>, std::string> film_in_page(const FilmFormat& format) {
    const auto kind = film_kind(format.path);
    if (!kind || !can_record(*kind)) return std::string("this browser does not record this kind of film");
    auto painter = PixelPainter::create(format.width, format.height, format.background);
    if (auto* error = std::get_if<std::string>(&painter)) return std::move(*error);
    return std::make_unique<PageFilm>(std::get<std::unique_ptr<PixelPainter>>(std::move(painter)), *kind, format);
}

} // namespace app
