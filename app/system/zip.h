// Reads and writes zip archives with minizip. Nothing is unpacked to disk.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/system/os/system.h"
#include "app/system/resumable.h"

namespace app {

// What minizip reads and writes: `file` if it is open, otherwise `bytes`.
struct ZipStream {
    std::string bytes = {};
    os::File file = {};
    std::uint64_t position = 0;
};

bool has_zip_signature(std::string_view bytes);

class ZipReader {
  public:
    struct Entry {
        std::string name;       // UTF-8, with forward slashes; that of a folder ends in one
        std::uint64_t size = 0; // unpacked, as the archive declares it
        std::uint64_t directory_offset = 0;
        std::uint64_t number = 0;
        std::uint32_t modified = 0; // the date and time in the format of MS-DOS, in which a later one is higher
    };

    explicit ZipReader(ZipStream stream);
    ZipReader(const ZipReader&) = delete;
    ZipReader& operator=(const ZipReader&) = delete;
    ~ZipReader();

    // Call this first. It lists at most `max_entries` + 1 entries, so that the caller can see that there are too many.
    Resumable<> list_entries(std::size_t max_entries);
    // If the archive is damaged, entries() has only the entries that could be listed.
    bool is_damaged() const { return is_damaged_; }
    const std::vector<Entry>& entries() const { return entries_; }
    // Returns nullptr if there is no such entry.
    const Entry* find(std::string_view name) const;
    // Returns nullopt if the entry is damaged or encrypted. It allocates the declared size, which the caller must
    // check. Only one entry can be read at a time.
    Resumable<std::optional<std::string>> read(const Entry& entry);

  private:
    ZipStream stream_;
    void* archive_ = nullptr;
    std::vector<Entry> entries_;
    bool is_damaged_ = true;
};

class ZipWriter {
  public:
    ZipWriter();
    ZipWriter(const ZipWriter&) = delete;
    ZipWriter& operator=(const ZipWriter&) = delete;
    ~ZipWriter() { finish(); }

    void add(const std::string& name, std::string_view bytes);
    // Returns the archive. Nothing may be added afterwards.
    std::string finish();

  private:
    ZipStream stream_;
    void* archive_ = nullptr;
};

} // namespace app
