// Uses shared libraries that a system may lack, so that the program starts without them.
#pragma once

#include <dlfcn.h>

// Defines a pointer that hides the library's function of the same name. It is null if the library is missing.
#define RAFTARIUM_LOAD(library, name) const auto name = ::app::os::find_function<decltype(::name)>(library, #name)

namespace app::os {

template <class Function>
Function* find_function(const char* library, const char* name) noexcept {
    void* const loaded = ::dlopen(library, RTLD_LAZY);
    return loaded == nullptr ? nullptr : reinterpret_cast<Function*>(::dlsym(loaded, name));
}

} // namespace app::os
