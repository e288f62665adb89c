// The translated texts of the user interface in one language. The program loads them from assets/i18n.
#pragma once

#include <functional>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace render {

class Catalog {
  public:
    Catalog() = default;
    explicit Catalog(std::map<std::string, std::string, std::less<>> texts) : texts_(std::move(texts)) {}

    // The text of a key, or the key itself if it is missing, so that the omission is visible and tests find it.
    std::string_view get(std::string_view key) const;

    // The text of a key with each {name} replaced by its value.
    std::string fill(std::string_view key,
                     std::initializer_list<std::pair<std::string_view, std::string_view>> values) const;

    bool contains(std::string_view key) const { return texts_.find(key) != texts_.end(); }
    const std::map<std::string, std::string, std::less<>>& all() const { return texts_; }

  private:
    std::map<std::string, std::string, std::less<>> texts_;
};

} // namespace render
