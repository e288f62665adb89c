// A single-entry cache: keeps a computed value for as long as its key stays the same.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

namespace app {

template <class Key, class Value>
class Cached {
  public:
    // Returns the cached value, calling `compute()` first if the key has changed.
    template <class Compute>
    const Value& get(Key key, Compute compute) {
        if (key_ != key) {
            value_ = compute();
            key_ = std::move(key);
            ++version_;
        }
        return value_;
    }

    const Value& value() const { return value_; }
    Value& value() { return value_; }
    // Increases whenever the value is recomputed.
    std::uint64_t version() const { return version_; }

  private:
    std::optional<Key> key_;
    Value value_{};
    std::uint64_t version_ = 0;
};

} // namespace app
