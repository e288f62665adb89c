#include "app/platform/desktop/desktop_film_writer.h"

#include <cstdint>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "app/platform/desktop/ffmpeg.h"
#include "app/platform/desktop/offscreen.h"
#include "app/platform/pixels.h"
#include "app/system/os/atomic_file.h"

namespace app {
namespace {

using EncoderArguments = Ffmpeg::Arguments;

EncoderArguments operator+(EncoderArguments first, const EncoderArguments& second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

// The pictures have four bytes per pixel, red first; the fourth is ignored. Rows are from bottom to top, as in OpenGL.
EncoderArguments input_options(const FilmFormat& format) {
    const std::string size = std::to_string(format.width) + "x" + std::to_string(format.height);
    return {"-f", "rawvideo", "-pix_fmt", "rgb0", "-s", size, "-r", std::to_string(kFilmFrameRate), "-i", "pipe:0"};
}

// Returns ffmpeg's output options. PowerPoint, Keynote and LibreOffice can play H.264 with this pixel format and colour
// space.
EncoderArguments video_options() {
    return {"-vf", "vflip,scale=out_color_matrix=bt709", "-pix_fmt", "yuv420p", "-colorspace", "bt709"};
}

// Returns the options of the first H.264 encoder that works. Some systems build ffmpeg without x264, and ffmpeg may
// list an OpenH264 whose library is only a stub, so each encoder is tried on one picture.
std::variant<EncoderArguments, std::string> h264_options(const FilmFormat& format) {
    const EncoderArguments x264{"-c:v", "libx264", "-preset", "ultrafast", "-tune", "animation", "-crf", "18"};
    // OpenH264 has no constant quality. At this bit rate, text stays sharp.
    const long bit_rate = static_cast<long>(format.width) * format.height * kFilmFrameRate / 8;
    const EncoderArguments openh264{"-c:v", "libopenh264", "-b:v", std::to_string(bit_rate)};
    for (const EncoderArguments& encoder : {x264, openh264}) {
        const EncoderArguments options = video_options() + encoder;
        const EncoderArguments one_picture{"-frames:v", "1", "-f", "null", "-"};
        auto trial = Ffmpeg::start(input_options(format) + options + one_picture, nullptr);
        if (auto* error = std::get_if<std::string>(&trial)) return std::move(*error);
        Ffmpeg& ffmpeg = *std::get<std::unique_ptr<Ffmpeg>>(trial);
        const std::vector<std::uint8_t> black(std::size_t{4} * static_cast<std::size_t>(format.width * format.height));
        // Both calls return an error message, or nullopt on success.
        if (!ffmpeg.write(black) && !ffmpeg.wait()) return options;
    }
    return std::string("ffmpeg cannot encode H.264, expected libx264 or libopenh264, or a name that ends in .webm");
}

std::variant<EncoderArguments, std::string> output_options(const FilmFormat& format) {
    const auto kind = film_kind(format.path);
    if (!kind) return std::string("is no film, expected a name that ends in .mp4, .webm or .gif");
    if (kind == FilmKind::Gif) {
        // Half the frame rate and a smaller size, with one palette; each frame holds only what changes.
        return EncoderArguments{"-filter_complex",
                                "vflip,fps=15,scale='min(960,iw)':-2:flags=area,split[a][b];[a]palettegen[p];"
                                "[b][p]paletteuse=dither=none:diff_mode=rectangle",
                                "-f", "gif"};
    }
    if (kind == FilmKind::WebM) {
        const EncoderArguments vp9{"-c:v", "libvpx-vp9", "-deadline", "realtime", "-cpu-used", "8", "-row-mt", "1"};
        return video_options() + vp9 + EncoderArguments{"-crf", "24", "-b:v", "0", "-f", "webm"};
    }
    const auto h264 = h264_options(format);
    if (const auto* error = std::get_if<std::string>(&h264)) return *error;
    return std::get<EncoderArguments>(h264) + EncoderArguments{"-f", "mp4", "-movflags", "+faststart"};
}

class EncodedFilm : public FilmWriter {
  public:
    EncodedFilm(std::unique_ptr<OffscreenContext> context, std::unique_ptr<PixelPainter> painter, os::AtomicFile file,
                std::unique_ptr<Ffmpeg> ffmpeg)
        : context_(std::move(context)),
          painter_(std::move(painter)),
          file_(std::move(file)),
          ffmpeg_(std::move(ffmpeg)) {}

    std::optional<std::string> add(std::span<const render::Scene> scenes) override {
        painter_->paint(scenes);
        painter_->read(pixels_);
        return ffmpeg_->write(pixels_);
    }
    void end() override {
        ffmpeg_->end_input();
        ended_ = true;
    }
    bool is_ready() override { return !ended_ || ffmpeg_->has_exited(); }
    std::optional<std::string> finish() override {
        if (auto error = ffmpeg_->wait()) return error;
        return file_.commit();
    }

  private:
    std::unique_ptr<OffscreenContext> context_; // null if the window's context is used
    std::unique_ptr<PixelPainter> painter_;
    os::AtomicFile file_;
    std::unique_ptr<Ffmpeg> ffmpeg_;
    std::vector<std::uint8_t> pixels_;
    bool ended_ = false;
};

std::variant<std::unique_ptr<FilmWriter>, std::string> start_film_writer(std::unique_ptr<OffscreenContext> context,
                                                                         const FilmFormat& format) {
    auto painter = PixelPainter::create(format.width, format.height, format.background);
    if (auto* error = std::get_if<std::string>(&painter)) return std::move(*error);
    auto file = os::AtomicFile::open(format.path);
    if (auto* error = std::get_if<std::string>(&file)) return std::move(*error);
    auto options = output_options(format);
    if (auto* error = std::get_if<std::string>(&options)) return std::move(*error);
    auto ffmpeg =
        Ffmpeg::start(input_options(format) + std::get<EncoderArguments>(options), &std::get<os::AtomicFile>(file));
    if (auto* error = std::get_if<std::string>(&ffmpeg)) return std::move(*error);
    return std::make_unique<EncodedFilm>(
        std::move(context), std::get<std::unique_ptr<PixelPainter>>(std::move(painter)),
        std::get<os::AtomicFile>(std::move(file)), std::get<std::unique_ptr<Ffmpeg>>(std::move(ffmpeg)));
}

} // namespace

std::variant<std::unique_ptr<FilmWriter>, std::string> film_in_window(const FilmFormat& format) {
    return start_film_writer(nullptr, format);
}

std::variant<std::unique_ptr<FilmWriter>, std::string> film_offscreen(const FilmFormat& format) {
    auto context = std::make_unique<OffscreenContext>();
    if (!context->is_current()) return std::string("no OpenGL 3.1, expected ") + os::advice().offscreen_opengl;
    return start_film_writer(std::move(context), format);
}

} // namespace app
