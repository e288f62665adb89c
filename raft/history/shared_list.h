// A list that grows at its end and is cheap to copy: copies share the chunks that neither of them changes. So each
// keyframe of a history can hold all data derived up to its time, and a new branch can start from it.
//
// The pointers to the chunks are shared in the same way, in blocks. Otherwise every keyframe would copy all of them,
// and a long run would need time and memory quadratic in its length.
#pragma once

#include <algorithm>
#include <bit>
#include <cassert>
#include <compare>
#include <cstddef>
#include <iterator>
#include <memory>
#include <utility>
#include <vector>

namespace history::inline abi {

template <class T>
class SharedList {
  public:
    // Random access. Valid until the list changes.
    class Iterator {
      public:
        using iterator_category = std::random_access_iterator_tag;
        using value_type = T;
        using difference_type = std::ptrdiff_t;
        using pointer = const T*;
        using reference = const T&;

        Iterator() = default;
        Iterator(const SharedList* list, std::size_t index) : list_(list), index_(index) {}

        reference operator*() const { return (*list_)[index_]; }
        pointer operator->() const { return &(*list_)[index_]; }
        reference operator[](difference_type offset) const { return *(*this + offset); }

        Iterator& operator+=(difference_type offset) {
            index_ = static_cast<std::size_t>(static_cast<difference_type>(index_) + offset);
            return *this;
        }
        Iterator& operator-=(difference_type offset) { return *this += -offset; }
        Iterator& operator++() { return *this += 1; }
        Iterator& operator--() { return *this += -1; }
        Iterator operator++(int) { return std::exchange(*this, *this + 1); }
        Iterator operator--(int) { return std::exchange(*this, *this - 1); }

        friend Iterator operator+(Iterator it, difference_type offset) { return it += offset; }
        friend Iterator operator+(difference_type offset, Iterator it) { return it += offset; }
        friend Iterator operator-(Iterator it, difference_type offset) { return it -= offset; }
        friend difference_type operator-(const Iterator& a, const Iterator& b) {
            return static_cast<difference_type>(a.index_) - static_cast<difference_type>(b.index_);
        }
        friend bool operator==(const Iterator& a, const Iterator& b) { return a.index_ == b.index_; }
        friend auto operator<=>(const Iterator& a, const Iterator& b) { return a.index_ <=> b.index_; }

      private:
        const SharedList* list_ = nullptr;
        std::size_t index_ = 0;
    };

    // Consecutive elements. Valid until the list changes.
    class Slice {
      public:
        Slice(Iterator begin, Iterator end) : begin_(begin), end_(end) {}

        Iterator begin() const { return begin_; }
        Iterator end() const { return end_; }
        std::size_t size() const { return static_cast<std::size_t>(end_ - begin_); }
        const T& operator[](std::size_t i) const { return begin_[static_cast<std::ptrdiff_t>(i)]; }
        const T& front() const { return *begin_; }
        const T& back() const { return end_[-1]; }

      private:
        Iterator begin_;
        Iterator end_;
    };

    std::size_t size() const { return size_; }
    bool empty() const { return size_ == 0; }
    const T& operator[](std::size_t i) const {
        assert(i < size_);
        return (*(*blocks_[i / kBlockSize])[i % kBlockSize / kChunkSize])[i % kChunkSize];
    }
    const T& front() const { return (*this)[0]; }
    const T& back() const { return (*this)[size_ - 1]; }
    Iterator begin() const { return {this, 0}; }
    Iterator end() const { return {this, size_}; }
    Slice slice(std::size_t first, std::size_t size) const { return {{this, first}, {this, first + size}}; }

    // A reference through which the element can be changed. Copies of the list keep the old value.
    T& mutable_at(std::size_t i) {
        assert(i < size_);
        return own_chunk_with(i)[i % kChunkSize];
    }
    T& mutable_back() { return mutable_at(size_ - 1); }

    void push_back(T value) {
        if (size_ % kBlockSize == 0) blocks_.push_back(std::make_shared<Block>());
        if (size_ % kChunkSize == 0) own(blocks_.back()).push_back(std::make_shared<Chunk>());
        own_chunk_with(size_).push_back(std::move(value));
        ++size_;
    }
    void pop_back() {
        assert(size_ > 0);
        --size_;
        if (size_ % kBlockSize == 0) {
            blocks_.pop_back();
        } else if (size_ % kChunkSize == 0) {
            own(blocks_.back()).pop_back();
        } else {
            own_chunk_with(size_).pop_back();
        }
    }

  private:
    using Chunk = std::vector<T>;
    using Block = std::vector<std::shared_ptr<Chunk>>;
    static constexpr std::size_t kChunkBytes = 4096;
    static constexpr std::size_t kChunkSize = std::bit_floor(std::max<std::size_t>(kChunkBytes / sizeof(T), 8));
    static constexpr std::size_t kBlockSize = 128 * kChunkSize; // in elements

    // Copies a chunk or a block if another list shares it.
    template <class Part>
    static Part& own(std::shared_ptr<Part>& part) {
        if (part.use_count() > 1) part = std::make_shared<Part>(*part);
        return *part;
    }
    Chunk& own_chunk_with(std::size_t i) { return own(own(blocks_[i / kBlockSize])[i % kBlockSize / kChunkSize]); }

    std::vector<std::shared_ptr<Block>> blocks_;
    std::size_t size_ = 0;
};

} // namespace history::inline abi
