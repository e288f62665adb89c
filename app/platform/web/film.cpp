#include "app/platform/web/film.h"

#include <emscripten.h>

#include <cstdint>
#include <utility>

#include "app/platform/pixels.h"

#pragma clang diagnostic ignored "-Wextra-semi" // the macro EM_JS ends with a semicolon of its own

// The macros contain JavaScript.
// NOLINTBEGIN
// clang-format off
EM_JS(bool, raftarium_records, (const char* kind),
      { return Boolean(self.MediaRecorder && MediaRecorder.isTypeSupported(UTF8ToString(kind))); });
EM_JS(void, raftarium_begin_film, (const char* name, const char* type, int width, int height), {
    const path = UTF8ToString(name);
    const kind = UTF8ToString(type);
    const canvas = Object.assign(document.createElement("canvas"), {width, height});
    const context = canvas.getContext("2d");
    const stream = canvas.captureStream(0);
    const recorder = new MediaRecorder(stream, {mimeType : kind, videoBitsPerSecond : 8e6});
    const parts = [];
    recorder.ondataavailable = (event) => parts.push(event.data);
    recorder.onstop = () => {
        if (!Module.film.complete) return;
        const address = URL.createObjectURL(new Blob(parts, {type : kind}));
        Object.assign(document.createElement("a"), {href : address, download : path.split("/").pop()}).click();
        setTimeout(() => URL.revokeObjectURL(address), 60000);
    };
    recorder.start();
    Module.film = {context, stream, recorder, complete : false};
});
EM_JS(void, raftarium_add_picture, (const std::uint8_t* pixels, int width, int height), {
    const bytes = new Uint8ClampedArray(HEAPU8.slice(pixels, pixels + width * height * 4));
    Module.film.context.putImageData(new ImageData(bytes, width, height), 0, 0);
    const track = Module.film.stream.getVideoTracks()[0];
    (track.requestFrame ? track : Module.film.stream).requestFrame();
});
EM_JS(void, raftarium_end_film, (bool complete), {
    Module.film.complete = complete;
    if (Module.film.recorder.state !== "inactive") Module.film.recorder.stop();
});
// clang-format on
// NOLINTEND

namespace app {
namespace {

constexpr const char* kMp4 = "video/mp4";
constexpr const char* kWebM = "video/webm";

class PageFilm : public FilmWriter {
  public:
    explicit PageFilm(std::unique_ptr<PixelPainter> painter)
        : painter_(std::move(painter)), begin_(emscripten_get_now()) {}
    ~PageFilm() override {
        if (!ended_) raftarium_end_film(false);
    }

    bool is_ready() override { return emscripten_get_now() >= begin_ + count_ * 1000.0 / kFilmFrameRate; }
    std::optional<std::string> add(std::span<const render::Scene> scenes) override {
        painter_->paint(scenes);
        const render::Image image = painter_->image();
        raftarium_add_picture(image.pixels.data(), image.width, image.height);
        ++count_;
        return std::nullopt;
    }
    std::optional<std::string> finish() override {
        raftarium_end_film(ended_ = true);
        return std::nullopt;
    }

  private:
    std::unique_ptr<PixelPainter> painter_;
    double begin_; // ms
    int count_ = 0;
    bool ended_ = false;
};

} // namespace

std::string film_extension_in_page() {
    return raftarium_records(kMp4) ? ".mp4" : ".webm";
}

std::variant<std::unique_ptr<FilmWriter>, std::string> film_in_page(const FilmFormat& format) {
    const char* const kind = film_kind(format.path) == FilmKind::Mp4 ? kMp4 : kWebM;
    if (film_kind(format.path) == FilmKind::Gif || !raftarium_records(kind)) {
        return "this browser does not record this kind of film, expected " + film_extension_in_page();
    }
    auto painter = PixelPainter::start(format.width, format.height, format.background);
    if (auto* error = std::get_if<std::string>(&painter)) return std::move(*error);
    raftarium_begin_film(format.path.c_str(), kind, format.width, format.height);
    return std::make_unique<PageFilm>(std::get<std::unique_ptr<PixelPainter>>(std::move(painter)));
}

} // namespace app
