// Includes OpenGL for this platform: OpenGL 3.1 or newer through glad, or WebGL 2 in a browser.
#pragma once

#ifdef __EMSCRIPTEN__
#include <GLES3/gl3.h>
#else
#include <glad/gl.h>
#endif

namespace app {

// Returns the first line of a shader for the current context.
inline const char* shader_version() {
#ifdef __EMSCRIPTEN__
    return "#version 300 es";
#else
    return GLAD_GL_VERSION_3_3 != 0 ? "#version 330" : "#version 140";
#endif
}

} // namespace app
