#include "app/io/media_writer.h"

#include "raft/file/text/typed_text.h"

namespace app {

std::optional<FilmKind> film_kind(std::string_view path) {
    const std::string name = file::normalize_name(path);
    if (name.ends_with(".mp4")) return FilmKind::Mp4;
    if (name.ends_with(".webm")) return FilmKind::WebM;
    return name.ends_with(".gif") ? std::optional(FilmKind::Gif) : std::nullopt;
}

} // namespace app
