# render_scene knows the world and how wide a letter is; render_paint also knows ImGui.
file(GLOB_RECURSE scene CONFIGURE_DEPENDS *.cpp)
list(FILTER scene EXCLUDE REGEX "/render/paint/")
file(GLOB_RECURSE paint CONFIGURE_DEPENDS paint/*.cpp)

raftarium_library(render_scene SOURCES ${scene} LINKS raft_history font_metrics)
if(TARGET stb)
  list(FILTER paint EXCLUDE REGEX "/paint/png\\.cpp$")
  set(png stb)
else()
  list(FILTER paint EXCLUDE REGEX "/paint/png_stb\\.cpp$")
  set(png PNG::PNG)
endif()
raftarium_library(render_paint SOURCES ${paint} LINKS render_scene fonts imgui ${png})
