# Three libraries that know no window, so that tests can press the program's buttons, and app/platform/, which owns it:
#   app_model     what the program knows and does: folders from actions/ to files/; no Dear ImGui
#   app_cli       the command line; it links no panel
#   app_ui        the panels, and the program that owns all parts
file(GLOB_RECURSE model CONFIGURE_DEPENDS actions/*.cpp io/*.cpp text/*.cpp session/*.cpp panel_data/*.cpp
  lesson/*.cpp practice/*.cpp commands/*.cpp files/*.cpp)
file(GLOB_RECURSE ui CONFIGURE_DEPENDS ui/*.cpp program/*.cpp)
file(GLOB platform CONFIGURE_DEPENDS platform/*.cpp)
if(EMSCRIPTEN)
  list(FILTER model EXCLUDE REGEX "/io/base64_zlib\\.cpp$") # the browser's own: platform/web/packed.cpp
endif()

raftarium_library(app_model SOURCES ${model}
  LINKS render_scene raft_practice nlohmann_json::nlohmann_json ${RAFTARIUM_FMT_TARGET})
raftarium_library(app_ui SOURCES ${ui} LINKS app_model render_paint
  PRECOMPILE <app/ui/shared/style.h> <app/ui/shared/panel_context.h>)
raftarium_keep_small(app_model app_ui)
target_compile_definitions(app_model PUBLIC RAFTARIUM_VERSION="${PROJECT_VERSION}")

if(EMSCRIPTEN)
  include(platform/web/page.cmake)
  return()
endif()

target_link_libraries(app_model PUBLIC ZLIB::ZLIB)
# Where the data lie: beside the source when run from a build folder, in share/ once installed.
set_source_files_properties(io/assets.cpp PROPERTIES
  COMPILE_DEFINITIONS RAFTARIUM_ASSETS_DIR="${PROJECT_SOURCE_DIR}/assets")

find_package(Threads REQUIRED) # for the progress line
file(GLOB cli CONFIGURE_DEPENDS cli/*.cpp)
raftarium_library(app_cli SOURCES ${cli} LINKS app_model render_paint CLI11::CLI11 Threads::Threads)

file(GLOB desktop CONFIGURE_DEPENDS platform/desktop/*.cpp)
raftarium_library(app_platform SOURCES ${platform} ${desktop} LINKS app_ui imgui_glfw imgui_opengl3 glfw)
if(TARGET sd_bus)
  target_link_libraries(app_platform PUBLIC sd_bus)
  set_source_files_properties(platform/desktop/file_portal.cpp PROPERTIES COMPILE_DEFINITIONS RAFTARIUM_SD_BUS)
endif()

add_executable(raftarium main.cpp)
target_link_libraries(raftarium PRIVATE app_platform app_cli)
set_target_properties(raftarium PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
