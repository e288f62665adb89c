# The program as a page: index.html, raftarium.js, raftarium.wasm and raftarium.data. It has no command line.
file(GLOB web CONFIGURE_DEPENDS platform/web/*.cpp)
file(GLOB_RECURSE assets CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/*.json* ${PROJECT_SOURCE_DIR}/assets/code/*)
add_executable(raftarium ${platform} ${web})
target_link_libraries(raftarium PRIVATE app_ui imgui_opengl3)
raftarium_keep_small(raftarium)
set_source_files_properties(platform/web/memory.cpp PROPERTIES COMPILE_OPTIONS "-mbulk-memory;-fno-builtin")
set_target_properties(raftarium PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_SOURCE_DIR}/build-web
  LINK_DEPENDS "${assets}")
target_link_options(raftarium PRIVATE
  -Oz --no-entry -sMODULARIZE -sEXPORT_NAME=makeRaftarium -sENVIRONMENT=web,node -sALLOW_MEMORY_GROWTH -sINITIAL_MEMORY=64MB
  -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2 -sEXPORTED_RUNTIME_METHODS=UTF8ToString,stringToUTF8,lengthBytesUTF8,FS,GL,ENV
  -sEXPORTED_FUNCTIONS=_malloc,_free
  -sBINARYEN_EXTRA_PASSES=-Oz # a second round of Binaryen saves another 1 % of the download
  --preload-file ${CMAKE_CURRENT_BINARY_DIR}/assets@/assets)
add_custom_command(TARGET raftarium PRE_LINK
  COMMAND ${RAFTARIUM_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/platform/web/minify_assets.py ${PROJECT_SOURCE_DIR}/assets
          ${CMAKE_CURRENT_BINARY_DIR}/assets
  VERBATIM)
find_file(RAFTARIUM_QRCODE qrcode.js PATHS /usr/share/nodejs/qrcode-generator NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH REQUIRED
  DOC "Draws links (Debian: node-qrcode-generator)")

# Copies the files that need no compiler, and then packs the whole page into one file.
set(web ${CMAKE_CURRENT_SOURCE_DIR}/platform/web)
set(page ${PROJECT_SOURCE_DIR}/build-web)
file(GLOB scripts CONFIGURE_DEPENDS ${web}/*.js)
list(FILTER scripts EXCLUDE REGEX "/write_pages\\.js$")
find_program(RAFTARIUM_NODE NAMES node nodejs REQUIRED DOC "Writes pages with the compiled program; Emscripten needs it, too")
set(faces ${PROJECT_BINARY_DIR}/third_party/fonts)
include(${PROJECT_SOURCE_DIR}/third_party/licences.cmake)
set(licences ${CMAKE_CURRENT_BINARY_DIR}/licences.txt)
raftarium_licences(${licences} "Dear ImGui" nlohmann-json utfcpp fmt stb minizip pugixml libyaml
  qrcode-generator Emscripten Inter Noto DejaVu)
add_custom_target(page ALL
  COMMAND ${RAFTARIUM_PYTHON} -B ${web}/copy_scripts.py ${page} ${scripts}
  COMMAND ${CMAKE_COMMAND} -E copy_if_different ${web}/preview.png ${licences} ${RAFTARIUM_QRCODE} ${page}
  COMMAND ${CMAKE_COMMAND} -E copy_if_different ${faces}/face3.otf ${page}/chinese.otf
  COMMAND ${CMAKE_COMMAND} -E copy_if_different ${faces}/face4.otf ${page}/chinese-bold.otf
  COMMAND ${RAFTARIUM_NODE} ${web}/write_pages.js ${web}/index.html ${page}
  COMMAND ${RAFTARIUM_PYTHON} -B ${web}/one_file.py ${page} ${page}/raftarium.html
  COMMAND ${RAFTARIUM_PYTHON} -B ${web}/pack.py ${page}
  VERBATIM)
add_dependencies(page raftarium)
