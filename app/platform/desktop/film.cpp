#include "app/platform/desktop/film.h"

#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstring>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <spawn.h>
#include <sys/types.h>
#include <sys/wait.h>
#include <unistd.h>

#include "app/io/atomic_file.h"
#include "app/platform/desktop/offscreen.h"
#include "app/platform/pixels.h"

namespace app {
namespace {

using Arguments = std::vector<std::string>;

// PowerPoint, Keynote and LibreOffice play H.264 with these colours.
Arguments options_for(FilmKind kind) {
    if (kind == FilmKind::Gif) {
        // Half the frame rate and a smaller size, with one palette; each frame holds only what changes.
        return {"-filter_complex",
                "vflip,fps=15,scale='min(960,iw)':-2:flags=area,split[a][b];[a]palettegen[p];"
                "[b][p]paletteuse=dither=none:diff_mode=rectangle",
                "-f", "gif"};
    }
    Arguments args{"-vf", "vflip,scale=out_color_matrix=bt709", "-pix_fmt", "yuv420p", "-colorspace", "bt709"};
    const Arguments codec = kind == FilmKind::WebM
                                ? Arguments{"-c:v", "libvpx-vp9", "-deadline", "realtime", "-cpu-used", "8",  "-row-mt",
                                            "1",    "-crf",       "24",        "-b:v",     "0",         "-f", "webm"}
                                : Arguments{"-c:v", "libx264", "-preset", "ultrafast", "-tune",     "animation",
                                            "-crf", "18",      "-f",      "mp4",       "-movflags", "+faststart"};
    args.insert(args.end(), codec.begin(), codec.end());
    return args;
}

// ffmpeg's file descriptor for the output file, which has no name yet.
constexpr int kOutputDescriptor = 3;

Arguments command(const FilmFormat& format, FilmKind kind) {
    Arguments args{"ffmpeg",
                   "-hide_banner",
                   "-loglevel",
                   "error",
                   "-y",
                   "-f",
                   "rawvideo",
                   "-pix_fmt",
                   "rgb0",
                   "-s",
                   std::to_string(format.width) + "x" + std::to_string(format.height),
                   "-r",
                   std::to_string(kFilmFrameRate),
                   "-i",
                   "pipe:0",
                   "-an"};
    const Arguments options = options_for(kind);
    args.insert(args.end(), options.begin(), options.end());
    args.push_back("file:/dev/fd/" + std::to_string(kOutputDescriptor));
    return args;
}

struct Pipe {
    int read = -1;
    int write = -1;
};

std::optional<Pipe> open_pipe() {
    int ends[2];
    if (::pipe2(ends, O_CLOEXEC) != 0) return std::nullopt;
    return Pipe{ends[0], ends[1]};
}

// Restores the default signal handlers for ffmpeg, because this program ignores SIGPIPE and SIGXFSZ.
int spawn(const Arguments& args, int input, int errors, int file, pid_t& process) {
    std::vector<char*> argv;
    for (const std::string& arg : args)
        argv.push_back(const_cast<char*>(arg.c_str()));
    argv.push_back(nullptr);
    posix_spawn_file_actions_t files;
    posix_spawnattr_t attributes;
    ::posix_spawn_file_actions_init(&files);
    ::posix_spawnattr_init(&attributes);
    ::posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO);
    ::posix_spawn_file_actions_adddup2(&files, errors, STDERR_FILENO);
    ::posix_spawn_file_actions_adddup2(&files, file, kOutputDescriptor);
    sigset_t default_signals;
    ::sigemptyset(&default_signals);
    ::sigaddset(&default_signals, SIGPIPE);
    ::sigaddset(&default_signals, SIGXFSZ);
    ::posix_spawnattr_setsigdefault(&attributes, &default_signals);
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGDEF);
    const int error = ::posix_spawnp(&process, argv[0], &files, &attributes, argv.data(), environ);
    ::posix_spawnattr_destroy(&attributes);
    ::posix_spawn_file_actions_destroy(&files);
    return error;
}

// Encodes pictures as a film by piping them to ffmpeg.
class FilmEncoder {
  public:
    // Starts ffmpeg. On failure, returns an error message fragment that says what is missing and what was expected.
    static std::variant<std::unique_ptr<FilmEncoder>, std::string> start(const FilmFormat& format);
    FilmEncoder(const FilmEncoder&) = delete;
    FilmEncoder& operator=(const FilmEncoder&) = delete;
    ~FilmEncoder(); // deletes the file unless finish() was called

    // Adds a picture: four bytes per pixel, red first; the fourth is ignored. Rows are from bottom to top, as in
    // OpenGL. Returns an error message on failure.
    std::optional<std::string> add(std::span<const std::uint8_t> pixels);
    // Signals that no more pictures follow.
    void end();
    // True if ffmpeg has written the film, or has failed.
    bool has_ended() const;
    // Waits for ffmpeg to exit and moves the file to its final name.
    std::optional<std::string> finish();

  private:
    explicit FilmEncoder(AtomicFile file) : file_(std::move(file)) {}
    std::string wait();

    AtomicFile file_;
    pid_t ffmpeg_ = -1;
    int input_pipe_ = -1; // ffmpeg's standard input
    int error_pipe_ = -1; // ffmpeg's error messages
};

std::variant<std::unique_ptr<FilmEncoder>, std::string> FilmEncoder::start(const FilmFormat& format) {
    const auto kind = film_kind(format.path);
    if (!kind) return std::string("is no film, expected a name that ends in .mp4, .webm or .gif");
    auto file = AtomicFile::open(format.path);
    if (auto* error = std::get_if<std::string>(&file)) return std::move(*error);
    std::unique_ptr<FilmEncoder> encoder(new FilmEncoder(std::get<AtomicFile>(std::move(file))));
    const auto pictures = open_pipe();
    const auto errors = open_pipe();
    if (!pictures || !errors) return std::string("no pipe to ffmpeg, expected a free file descriptor");
    encoder->input_pipe_ = pictures->write;
    encoder->error_pipe_ = errors->read;
    const int error =
        spawn(command(format, *kind), pictures->read, errors->write, encoder->file_.descriptor(), encoder->ffmpeg_);
    ::close(pictures->read);
    ::close(errors->write);
    if (error == 0) return encoder;
    encoder->ffmpeg_ = -1;
    if (error == ENOENT) return std::string("ffmpeg is missing, expected it for films: install the package ffmpeg");
    return std::string("ffmpeg does not start: ") + std::strerror(error);
}

// Waits for ffmpeg to exit. Returns its first error line, or an empty string if the film is complete.
std::string FilmEncoder::wait() {
    end();
    std::string error_output;
    char bytes[512];
    for (ssize_t count = ::read(error_pipe_, bytes, sizeof bytes); count > 0;
         count = ::read(error_pipe_, bytes, sizeof bytes))
        error_output.append(bytes, static_cast<std::size_t>(count));
    int status = 0;
    while (::waitpid(ffmpeg_, &status, 0) < 0 && errno == EINTR) {
    }
    ffmpeg_ = -1;
    if (WIFEXITED(status) && WEXITSTATUS(status) == 0) return {};
    const std::string first_line = error_output.substr(0, error_output.find('\n'));
    return first_line.empty() ? "ffmpeg ended early" : "ffmpeg: " + first_line;
}

std::optional<std::string> FilmEncoder::add(std::span<const std::uint8_t> pixels) {
    while (!pixels.empty()) {
        const ssize_t count = ::write(input_pipe_, pixels.data(), pixels.size());
        if (count < 0 && errno == EINTR) continue;
        if (count <= 0) return wait();
        pixels = pixels.subspan(static_cast<std::size_t>(count));
    }
    return std::nullopt;
}

void FilmEncoder::end() {
    if (input_pipe_ >= 0) ::close(std::exchange(input_pipe_, -1));
}

bool FilmEncoder::has_ended() const {
    siginfo_t ended{};
    return ::waitid(P_PID, static_cast<id_t>(ffmpeg_), &ended, WEXITED | WNOHANG | WNOWAIT) != 0 || ended.si_pid != 0;
}

std::optional<std::string> FilmEncoder::finish() {
    if (std::string error = wait(); !error.empty()) return error;
    return file_.commit();
}

FilmEncoder::~FilmEncoder() {
    if (ffmpeg_ > 0) {
        ::kill(ffmpeg_, SIGKILL);
        wait();
    }
    end();
    if (error_pipe_ >= 0) ::close(error_pipe_);
}

class EncodedFilm : public FilmWriter {
  public:
    EncodedFilm(std::unique_ptr<OffscreenContext> context, std::unique_ptr<PixelPainter> painter,
                std::unique_ptr<FilmEncoder> encoder)
        : context_(std::move(context)), painter_(std::move(painter)), encoder_(std::move(encoder)) {}

    std::optional<std::string> add(std::span<const render::Scene> scenes) override {
        painter_->paint(scenes);
        painter_->read(pixels_);
        return encoder_->add(pixels_);
    }
    void end() override {
        encoder_->end();
        ended_ = true;
    }
    bool is_ready() override { return !ended_ || encoder_->has_ended(); }
    std::optional<std::string> finish() override { return encoder_->finish(); }

  private:
    std::unique_ptr<OffscreenContext> context_; // null if the window's context is used
    std::unique_ptr<PixelPainter> painter_;
    std::unique_ptr<FilmEncoder> encoder_;
    std::vector<std::uint8_t> pixels_;
    bool ended_ = false;
};

std::variant<std::unique_ptr<FilmWriter>, std::string> start(std::unique_ptr<OffscreenContext> context,
                                                             const FilmFormat& format) {
    auto painter = PixelPainter::start(format.width, format.height, format.background);
    if (auto* error = std::get_if<std::string>(&painter)) return std::move(*error);
    auto encoder = FilmEncoder::start(format);
    if (auto* error = std::get_if<std::string>(&encoder)) return std::move(*error);
    return std::make_unique<EncodedFilm>(std::move(context),
                                         std::move(std::get<std::unique_ptr<PixelPainter>>(painter)),
                                         std::move(std::get<std::unique_ptr<FilmEncoder>>(encoder)));
}

} // namespace

std::variant<std::unique_ptr<FilmWriter>, std::string> film_in_window(const FilmFormat& format) {
    return start(nullptr, format);
}

std::variant<std::unique_ptr<FilmWriter>, std::string> film_offscreen(const FilmFormat& format) {
    auto context = std::make_unique<OffscreenContext>();
    if (!context->current()) return "no OpenGL 3.3 without a display, expected EGL with a driver";
    return start(std::move(context), format);
}

} // namespace app
