// The interfaces through which the platform layer encodes pictures and films.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "render/scene/scene.h"

namespace app {

struct PictureBytes {
    std::string bytes;
};
// The function that renders scenes without a window and encodes them as PNG. The platform layer provides it. It returns
// the bytes of the file, or a message fragment that says what is missing (such as OpenGL 3.1) and what was expected.
using PngPainter = std::function<std::variant<PictureBytes, std::string>(
    std::span<const render::Scene> scenes, int width, int height, render::Color background)>;

inline constexpr int kFilmFrameRate = 30; // frames per second
// A GIF is written only once all its frames are known, and until then needs about 30 MB of memory per second.
inline constexpr double kMaxGifSeconds = 30;

enum class FilmKind : std::uint8_t { Mp4, WebM, Gif };
using FilmKinds = std::vector<FilmKind>; // the preferred one first

FilmKinds all_film_kinds();
// Returns the file extension, with its dot.
std::string_view extension_of(FilmKind kind);
// Determines the format from the file extension. Returns nullopt if it is not a film format.
std::optional<FilmKind> film_kind(std::string_view path);

struct FilmFormat {
    std::string path; // .mp4, .webm or .gif
    int width = 0;    // width and height must be even, as MP4 requires
    int height = 0;
    render::Color background;
};

// Writes the frames of a film to a file. The platform layer implements this, because it renders the frames.
// Functions that can fail return a message fragment that says what is missing and what was expected.
class FilmWriter {
  public:
    FilmWriter() = default;
    FilmWriter(const FilmWriter&) = delete;
    FilmWriter& operator=(const FilmWriter&) = delete;
    virtual ~FilmWriter() = default; // without finish(), no file is left

    // Returns false while add() would block or, after end(), while finish() would block.
    virtual bool is_ready() { return true; }
    virtual std::optional<std::string> add(std::span<const render::Scene> scenes) = 0;
    // Signals that no more frames follow.
    virtual void end() {}
    // Waits until the film is complete, and gives the file its name.
    virtual std::optional<std::string> finish() = 0;
};

using FilmWriterFactory = std::function<std::variant<std::unique_ptr<FilmWriter>, std::string>(const FilmFormat&)>;

} // namespace app
