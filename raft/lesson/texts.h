// The texts of a lesson, in all its languages.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lesson::inline abi {

// A text in all languages of a lesson, in the order of Lesson::languages. Bold words are marked with **double
// asterisks**.
class Texts {
  public:
    void add(std::string language, std::string text) { texts_.emplace_back(std::move(language), std::move(text)); }

    bool empty() const { return texts_.empty(); }
    bool has(std::string_view language) const { return find(language) != nullptr; }

    // The text in that language, otherwise in the first available language; "" if there is none.
    std::string_view in(std::string_view language) const {
        if (const std::string* text = find(language)) return *text;
        return texts_.empty() ? std::string_view{} : std::string_view(texts_.front().second);
    }

    const std::vector<std::pair<std::string, std::string>>& all() const { return texts_; }

    friend bool operator==(const Texts&, const Texts&) = default;

  private:
    const std::string* find(std::string_view language) const {
        for (const auto& [name, text] : texts_) {
            if (name == language) return &text;
        }
        return nullptr;
    }

    std::vector<std::pair<std::string, std::string>> texts_;
};

// A part of a text in one font weight.
struct Span {
    std::string_view text;
    bool bold = false;
    friend bool operator==(const Span&, const Span&) = default;
};

// Splits a text at its ** markers.
std::vector<Span> spans(std::string_view text);

// Removes the ** markers from a text.
std::string strip_markup(std::string_view text);

// Returns the number of code points in a UTF-8 text.
std::size_t count_characters(std::string_view text);

} // namespace lesson::inline abi
