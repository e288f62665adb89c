// Records films on the desktop: paints the pictures and encodes them with ffmpeg.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <variant>

#include <sys/types.h>

#include "app/io/atomic_file.h"
#include "app/io/media_writer.h"

namespace app {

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

// Records films with ffmpeg. Pictures are painted in the window's OpenGL context, or without a window.

// Records in the current OpenGL context.
std::variant<std::unique_ptr<FilmWriter>, std::string> film_in_window(const FilmFormat& format);

// Records in a separate offscreen context.
std::variant<std::unique_ptr<FilmWriter>, std::string> film_offscreen(const FilmFormat& format);

} // namespace app
