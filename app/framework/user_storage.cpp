#include "app/framework/user_storage.h"

#include <algorithm>
#include <limits>

namespace app {
namespace {

constexpr double kSecondsBetweenWriteRetries = 2;

} // namespace

void UserStorage::add(SharedFile& file) {
    files_.push_back(&file);
    work_files_.push_back(&file);
}

const SharedFile* UserStorage::find(const std::filesystem::path& path) const {
    const auto found = std::ranges::find(files_, path, &SharedFile::path);
    return found == files_.end() ? nullptr : *found;
}

bool UserStorage::refresh(double seconds) {
    seconds_since_retry_ += seconds;
    const bool retries = seconds_since_retry_ >= kSecondsBetweenWriteRetries;
    if (retries) seconds_since_retry_ = 0;
    bool has_changed = false;
    for (SharedFile* file : work_files_) {
        const bool is_due = file->has_changed_on_disk() || (retries && file->problem());
        if (is_due && !file->has_pending_write()) file->sync();
        has_changed |= file->take_was_reloaded();
    }
    return has_changed;
}

double UserStorage::seconds_until_retry() const {
    if (write_error().empty()) return std::numeric_limits<double>::infinity();
    return kSecondsBetweenWriteRetries - seconds_since_retry_;
}

bool UserStorage::has_pending_writes() const {
    return std::ranges::any_of(files_, &SharedFile::has_pending_write);
}

void UserStorage::flush() {
    for (SharedFile* file : files_) {
        if (file->has_pending_write()) file->sync();
    }
}

std::string UserStorage::write_error() const {
    for (const SharedFile* file : work_files_) {
        if (file->problem()) return file->path().string() + ": " + file->problem()->message;
    }
    return {};
}

std::optional<std::filesystem::path> UserStorage::take_set_aside() {
    for (SharedFile* file : files_) {
        if (auto copy = file->take_set_aside()) return copy;
    }
    return std::nullopt;
}

} // namespace app
