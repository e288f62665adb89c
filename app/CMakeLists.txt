# Three libraries that know no window, so that tests can press the program's buttons, and app/platform/, which owns it:
#   app_model     what the program knows and does, without Dear ImGui: all that no other library takes
#   app_cli       the command line; it links no panel
#   app_ui        each folder ui/, pages/, and the program that owns all parts
file(GLOB_RECURSE model CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp)
set(ui ${model})
set(ui_folders "/ui/|^pages/|^program/")
list(FILTER ui INCLUDE REGEX ${ui_folders})
list(FILTER model EXCLUDE REGEX "${ui_folders}|^system/os/|^platform/|^cli/|^main\\.cpp$")
file(GLOB platform CONFIGURE_DEPENDS platform/*.cpp)
# The sources in the folders os/ begin with the name of their system.
if(WIN32)
  file(GLOB os CONFIGURE_DEPENDS system/os/windows*.cpp)
  set(desktop_os windows_desktop)
else()
  file(GLOB os CONFIGURE_DEPENDS system/os/posix*.cpp)
  list(FILTER os EXCLUDE REGEX "/posix_code_pages\\.cpp$")
  if(APPLE)
    set(desktop_os posix_process macos_graphics no_portal)
  elseif(SD_BUS_INCLUDE)
    set(desktop_os posix_process linux_graphics linux_portal)
  else()
    set(desktop_os posix_process linux_graphics no_portal)
  endif()
endif()
list(TRANSFORM desktop_os REPLACE ".+" "platform/desktop/os/\\0.cpp")
if(EMSCRIPTEN)
  list(FILTER model EXCLUDE REGEX "^system/base64_zlib\\.cpp$") # the browser's own: platform/web/packed.cpp
endif()
list(TRANSFORM model PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)
list(TRANSFORM ui PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/)

# These are not part of the unity build, because the macros of a system's headers would reach the other sources.
add_library(app_os STATIC system/os/atomic_file.cpp ${os})
target_link_libraries(app_os PUBLIC raftarium_options ${RAFTARIUM_FMT_TARGET})
if(WIN32)
  target_link_libraries(app_os PRIVATE raft_core)
  target_link_options(app_os INTERFACE -Wl,--wrap=mbrtowc,--undefined=__wrap_mbrtowc) # system/os/windows_paths.cpp
elseif(NOT EMSCRIPTEN) # the browser has its own code pages: platform/web/script.cpp
  # This source must not see the include folder of any package, because conda's would hide the system's iconv.h.
  add_library(app_code_pages STATIC system/os/posix_code_pages.cpp)
  target_link_libraries(app_code_pages PRIVATE raftarium_options $<$<PLATFORM_ID:Darwin>:iconv>)
  target_link_libraries(app_os PRIVATE app_code_pages)
endif()
list(APPEND RAFTARIUM_PRECOMPILED_HEADERS <filesystem> <raft/history/run.h> <render/scene/view.h>)
raftarium_library(app_model SOURCES ${model}
  LINKS app_os render_scene raft_practice raft_lab raft_raftarium libyaml minizip pugixml nlohmann_json::nlohmann_json
    ${RAFTARIUM_FMT_TARGET}
  FAST framework/text/languages.cpp framework/course.cpp # every start reads all texts and the course
    framework/find/vocabulary.cpp framework/find/search_index.cpp # Find reads all lessons at a key press
    # These handle each byte of a download, or each of its 30,000 rows.
    homework/accounts.cpp homework/assignment/class_marks.cpp homework/assignment/hand_in.cpp
    homework/assignment/student_names.cpp homework/download_reader.cpp homework/gradebook.cpp homework/gradescope.cpp
    homework/hand_in_search.cpp homework/legacy_table.cpp homework/marking.cpp homework/moodle_worksheet.cpp
    system/legacy_encoding.cpp system/long_text.cpp system/office_xml.cpp system/spreadsheet.cpp system/xml_walk.cpp
    # These read all events of a moment, and a resumed node may have 100,000.
    play/panel_data/event_stories.cpp play/text/action_caption.cpp play/text/event_list_text.cpp play/text/stop_caption.cpp)
raftarium_library(app_ui SOURCES ${ui} LINKS app_model render_paint)
raftarium_unity_group(framework system framework) # so that an edit of a feature compiles none of them
raftarium_unity_group(play play)
raftarium_keep_small(app_model app_ui)
raftarium_allow_coroutines(app_model app_model_fast)
target_compile_definitions(app_model PUBLIC RAFTARIUM_VERSION="${PROJECT_VERSION}")

if(EMSCRIPTEN)
  include(platform/web/page.cmake)
  return()
endif()

target_link_libraries(app_model PUBLIC ZLIB::ZLIB)
# Where the data lie: beside the source when run from a build folder, in share/ once installed.
if(NOT WIN32)
  set_source_files_properties(system/assets.cpp PROPERTIES
    COMPILE_DEFINITIONS RAFTARIUM_ASSETS_DIR="${PROJECT_SOURCE_DIR}/assets")
endif()

find_package(Threads REQUIRED) # for the progress line and for trials
file(GLOB cli CONFIGURE_DEPENDS cli/*.cpp)
raftarium_library(app_cli SOURCES ${cli} LINKS app_model render_paint CLI11::CLI11 Threads::Threads)
set(version ${CMAKE_CURRENT_BINARY_DIR}/version.cpp)
add_custom_target(version BYPRODUCTS ${version} COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR} -DOUT=${version}
  -DVERSION=${PROJECT_VERSION} -P ${PROJECT_SOURCE_DIR}/cmake/write_version.cmake VERBATIM)
add_library(app_version STATIC ${version})
target_link_libraries(app_version PRIVATE raftarium_options)
target_link_libraries(app_cli PRIVATE app_version)

file(GLOB desktop CONFIGURE_DEPENDS platform/desktop/*.cpp)
add_library(app_desktop_os STATIC ${desktop_os})
target_link_libraries(app_desktop_os PUBLIC app_os glad glfw ${CMAKE_DL_LIBS})
raftarium_library(app_platform SOURCES ${platform} ${desktop} LINKS app_ui app_desktop_os imgui_glfw imgui_opengl3 glfw)

add_library(app_main OBJECT main.cpp)
target_link_libraries(app_main PUBLIC app_platform app_cli)
raftarium_executable(raftarium app_main)
set_target_properties(raftarium PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
