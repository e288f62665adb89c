#include "app/system/zip.h"

#include <minizip/unzip.h>
#include <minizip/zip.h>

#include <algorithm>
#include <array>

#include "raft/core/utf8.h"
#include "raft/file/text/problem.h"

namespace app {
namespace {

ZipStream& stream_at(void* pointer) {
    return *static_cast<ZipStream*>(pointer);
}

uLong read_stream(void* /*opaque*/, void* pointer, void* buffer, uLong size) {
    auto& [bytes, file, position] = stream_at(pointer);
    std::size_t count = 0;
    if (file.is_open()) {
        count = file.read({static_cast<char*>(buffer), size}).value_or(0);
    } else if (position < bytes.size()) {
        count = bytes.copy(static_cast<char*>(buffer), size, static_cast<std::size_t>(position));
    }
    position += count;
    return static_cast<uLong>(count);
}

uLong write_stream(void* /*opaque*/, void* pointer, const void* buffer, uLong size) {
    ZipStream& stream = stream_at(pointer);
    stream.bytes.replace(static_cast<std::size_t>(stream.position), size, static_cast<const char*>(buffer), size);
    stream.position += size;
    return size;
}

long seek_stream(void* /*opaque*/, void* pointer, ZPOS64_T offset, int origin) {
    auto& [bytes, file, position] = stream_at(pointer);
    if (origin == ZLIB_FILEFUNC_SEEK_SET) position = 0;
    if (origin == ZLIB_FILEFUNC_SEEK_END)
        position = file.is_open() ? file.status().value_or(os::FileStatus{}).size : bytes.size();
    position += offset;
    if (file.is_open() && !file.seek(position)) return -1;
    return 0;
}

zlib_filefunc64_def callbacks_for(ZipStream& stream) {
    const auto succeed = [](void*, void*) { return 0; };
    return {.zopen64_file = [](void* opaque, const void*, int) { return opaque; },
            .zread_file = read_stream,
            .zwrite_file = write_stream,
            .ztell64_file = [](void*, void* pointer) -> ZPOS64_T { return stream_at(pointer).position; },
            .zseek64_file = seek_stream,
            .zclose_file = succeed,
            .zerror_file = succeed,
            .opaque = &stream};
}

// Converts an entry's name to UTF-8. Archives do not reliably name their encoding, so it is guessed: a Chinese
// character takes two high bytes, while accented Latin letters rarely stand side by side.
std::string decoded_name(std::string name) {
    constexpr int kGbk = 936;
    constexpr int kWesternDos = 850;
    if (raft::valid_utf8_length(name) < name.size()) {
        const auto are_high = [](unsigned char a, unsigned char b) { return a > 0xA0 && b > 0xA0; };
        const bool is_chinese = std::ranges::adjacent_find(name, are_high) != name.end();
        std::optional<std::string> converted = os::from_code_page(name, is_chinese ? kGbk : kWesternDos);
        if (!converted && is_chinese) converted = os::from_code_page(name, os::kGb18030);
        name = converted.value_or(file::printable(name, 3 * name.size()));
    }
    std::ranges::replace(name, '\\', '/'); // Windows PowerShell writes backslashes
    return name;
}

} // namespace

bool has_zip_signature(std::string_view bytes) {
    return bytes.starts_with("PK\3\4");
}

ZipReader::ZipReader(ZipStream stream) : stream_(std::move(stream)) {
    zlib_filefunc64_def callbacks = callbacks_for(stream_);
    archive_ = unzOpen2_64("", &callbacks);
}

Resumable<> ZipReader::list_entries(std::size_t max_entries) {
    int status = unzGoToFirstFile(archive_);
    for (; status == UNZ_OK && entries_.size() <= max_entries; status = unzGoToNextFile(archive_)) {
        unz_file_info64 info{};
        unz64_file_pos position{};
        std::array<char, 2048> name{};
        if (unzGetCurrentFileInfo64(archive_, &info, name.data(), name.size() - 1, nullptr, 0, nullptr, 0) != UNZ_OK)
            co_return;
        unzGetFilePos64(archive_, &position);
        entries_.push_back({decoded_name(name.data()), info.uncompressed_size, position.pos_in_zip_directory,
                            position.num_of_file, static_cast<std::uint32_t>(info.dosDate)});
        co_await kRowEffort;
    }
    is_damaged_ = status != UNZ_OK && status != UNZ_END_OF_LIST_OF_FILE;
}

ZipReader::~ZipReader() {
    unzClose(archive_);
}

const ZipReader::Entry* ZipReader::find(std::string_view name) const {
    const auto found = std::ranges::find(entries_, name, &Entry::name);
    return found == entries_.end() ? nullptr : &*found;
}

Resumable<std::optional<std::string>> ZipReader::read(const Entry& entry) {
    unz64_file_pos position{};
    position.pos_in_zip_directory = entry.directory_offset;
    position.num_of_file = entry.number;
    if (unzGoToFilePos64(archive_, &position) != UNZ_OK || unzOpenCurrentFile(archive_) != UNZ_OK)
        co_return std::nullopt;
    const auto size = static_cast<std::size_t>(entry.size);
    std::string bytes;
    bytes.reserve(size);
    bool is_whole = true;
    while (is_whole && bytes.size() < size) {
        const std::size_t begin = bytes.size();
        const std::size_t count = std::min(size - begin, kStepEffort.amount);
        bytes.resize(begin + count);
        is_whole = std::cmp_equal(unzReadCurrentFile(archive_, &bytes[begin], static_cast<unsigned>(count)), count);
        co_await Effort{count};
    }
    // Closing compares the CRC.
    if (unzCloseCurrentFile(archive_) != UNZ_OK || !is_whole) co_return std::nullopt;
    co_return bytes;
}

ZipWriter::ZipWriter() {
    zlib_filefunc64_def callbacks = callbacks_for(stream_);
    archive_ = zipOpen2_64("", APPEND_STATUS_CREATE, nullptr, &callbacks);
}

// Writing to memory cannot fail.
void ZipWriter::add(const std::string& name, std::string_view bytes) {
    constexpr uLong kUtf8Name = 1U << 11U;
    constexpr uLong kMadeOnUnix = 3U << 8U;             // otherwise Info-ZIP converts the name from a DOS code page
    constexpr uLong kRegularFileMode = 0100644U << 16U; // rw-r--r--
    zip_fileinfo info{};
    info.tmz_date.tm_mday = 1; // the earliest valid date
    info.external_fa = kRegularFileMode;
    zipOpenNewFileInZip4(archive_, name.c_str(), &info, nullptr, 0, nullptr, 0, nullptr, Z_DEFLATED, Z_BEST_SPEED, 0,
                         -MAX_WBITS, DEF_MEM_LEVEL, Z_DEFAULT_STRATEGY, nullptr, 0, kMadeOnUnix, kUtf8Name);
    zipWriteInFileInZip(archive_, bytes.data(), static_cast<unsigned>(bytes.size()));
    zipCloseFileInZip(archive_);
}

std::string ZipWriter::finish() {
    zipClose(std::exchange(archive_, nullptr), nullptr);
    return std::exchange(stream_.bytes, {});
}

} // namespace app
