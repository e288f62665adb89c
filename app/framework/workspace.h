// What the program shares with its features and their screens.
#pragma once

#include <filesystem>
#include <memory>
#include <typeindex>
#include <unordered_map>

#include "app/framework/lesson_library.h"
#include "app/framework/overlays.h"
#include "app/framework/platform.h"
#include "app/framework/text/languages.h"
#include "app/framework/user_settings.h"
#include "app/framework/user_storage.h"

namespace app {

class Course;
struct Feature;

// Holds one object of each type. A feature keeps here what its screens share, so that the program need not know it.
class SharedState {
  public:
    template <class T, class... Arguments>
    T& emplace(Arguments&&... arguments) {
        objects_[typeid(T)] = std::make_shared<T>(std::forward<Arguments>(arguments)...);
        return get<T>();
    }

    // Requires an earlier call of emplace<T>().
    template <class T>
    T& get() {
        return *static_cast<T*>(objects_.at(typeid(T)).get());
    }

  private:
    // A std::map would lose objects, because MinGW 12 orders the types of unnamed namespaces inconsistently.
    std::unordered_map<std::type_index, std::shared_ptr<void>> objects_;
};

// The workspace and everything in it outlive all screens.
struct Workspace {
    std::filesystem::path assets;
    UserFolders folders;
    const Languages& languages;
    const Settings& settings;
    UserStorage& storage;
    LessonLibrary& lessons;
    Course& course;
    const std::vector<Feature>& features;
    SharedState& shared;
    Overlays& overlays;
    const Platform& platform;
    bool offers_last_run = true; // see Startup

    const Language& language() const { return languages.get(settings.language); }
};

} // namespace app
