#include "app/system/media_writer.h"

#include "raft/file/text/typed_text.h"

namespace app {

FilmKinds all_film_kinds() {
    return {FilmKind::Mp4, FilmKind::WebM, FilmKind::Gif};
}

std::string_view extension_of(FilmKind kind) {
    switch (kind) {
        case FilmKind::Mp4: return ".mp4";
        case FilmKind::WebM: return ".webm";
        case FilmKind::Gif: return ".gif";
    }
    return {};
}

std::optional<FilmKind> film_kind(std::string_view path) {
    const std::string name = file::normalize_name(path);
    for (const FilmKind kind : all_film_kinds()) {
        if (name.ends_with(extension_of(kind))) return kind;
    }
    return std::nullopt;
}

} // namespace app
