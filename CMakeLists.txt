cmake_minimum_required(VERSION 3.25)
project(Raftarium VERSION 0.1.0 LANGUAGES C CXX
        DESCRIPTION "Teaches the Raft consensus algorithm")

option(RAFTARIUM_LIBRARY_ONLY "Build only the library, which needs no window, fonts or Python" OFF)
if(RAFTARIUM_LIBRARY_ONLY OR NOT PROJECT_IS_TOP_LEVEL)
  include(cmake/library.cmake)
  return()
endif()

if(MSVC)
  message(FATAL_ERROR "MSVC can build only the library: add -DRAFTARIUM_LIBRARY_ONLY=ON. For the program, see docs/build.md.")
endif()

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON) # clang-tidy and editors read it

# The build type Develop checks asserts, and optimises only what needs speed (cmake/optimisation.cmake).
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Develop CACHE STRING "" FORCE)
endif()

# -O3 makes the program no faster.
set(CMAKE_C_FLAGS_RELEASE "-O2 -DNDEBUG")
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG")

# lld links several times faster than the default linker.
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND NOT EMSCRIPTEN AND NOT APPLE)
  find_program(LLD ld.lld)
endif()
if(LLD)
  add_link_options(-fuse-ld=lld)
  set(CMAKE_REQUIRED_LINK_OPTIONS -fuse-ld=lld)
endif()

# Link-time optimisation lets the engine run a message with a fifth fewer instructions (raft/CMakeLists.txt).
include(CheckIPOSupported)
if(CMAKE_BUILD_TYPE STREQUAL Release AND NOT CMAKE_CROSSCOMPILING)
  check_ipo_supported(RESULT RAFTARIUM_LTO LANGUAGES CXX OUTPUT reason)
endif()

# ccache serves a checkout in another folder if no path of this one reaches an object. A debugger needs these paths.
find_program(CCACHE ccache)
if(CMAKE_CXX_COMPILER_LAUNCHER)
  set(RAFTARIUM_USER_HAS_LAUNCHER ON)
elseif(CCACHE)
  if(NOT CMAKE_BUILD_TYPE STREQUAL Debug)
    set(ccache_base CCACHE_BASEDIR=${PROJECT_SOURCE_DIR})
    add_compile_options(-ffile-prefix-map=${PROJECT_SOURCE_DIR}=. -fdebug-prefix-map=${PROJECT_SOURCE_DIR}=.)
  endif()
  # Without this "sloppiness", ccache keeps nothing that uses a precompiled header.
  set(launcher ${CMAKE_COMMAND} -E env ${ccache_base} CCACHE_SLOPPINESS=pch_defines,time_macros ${CCACHE})
  set(CMAKE_C_COMPILER_LAUNCHER ${launcher})
  set(CMAKE_CXX_COMPILER_LAUNCHER ${launcher})
endif()

option(RAFTARIUM_WERROR "Treat warnings as errors. Off by default, since other compilers may warn about more" OFF)

# The compiler options of all code in this repository. Headers of libraries are SYSTEM includes, without warnings.
add_library(raftarium_options INTERFACE)
target_include_directories(raftarium_options INTERFACE ${PROJECT_SOURCE_DIR})
target_compile_options(raftarium_options INTERFACE
  -Wall -Wextra -Wpedantic $<$<BOOL:${RAFTARIUM_WERROR}>:-Werror> -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -Wextra-semi
  -Wcast-qual -Wformat=2 -Wimplicit-fallthrough
  # Members have default values, so that an initializer names only some of them.
  -Wno-missing-field-initializers
  # Some variables are used only in asserts, which release builds leave out.
  "$<$<CONFIG:Release>:-Wno-unused-parameter;-Wno-unused-variable;-Wno-unused-but-set-variable;-Wno-unused-function>"
  # Without fused multiply-add, floating-point results are the same on every machine.
  -ffp-contract=off)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  # g++ 12 gives false warnings where std::variant, std::optional and std::string are inlined.
  target_compile_options(raftarium_options INTERFACE
    -Wno-maybe-uninitialized -Wno-restrict -Wno-stringop-overflow -Wno-array-bounds -Wno-dangling-pointer
    -Wno-subobject-linkage) # it takes the sources of a unity build for headers
endif()

# raftarium_library(NAME SOURCES files… LINKS targets… [FAST files…]): a static library.
# FAST: those of its sources that need speed, if the others do not (raftarium_keep_fast).
function(raftarium_library name)
  cmake_parse_arguments(PARSE_ARGV 1 LIBRARY "" "" "SOURCES;LINKS;FAST")
  add_library(${name} STATIC)
  target_link_libraries(${name} PUBLIC raftarium_options ${LIBRARY_LINKS})
  if(LIBRARY_FAST AND CMAKE_BUILD_TYPE STREQUAL Develop)
    list(TRANSFORM LIBRARY_FAST PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/ OUTPUT_VARIABLE fast_sources)
    list(REMOVE_ITEM LIBRARY_SOURCES ${fast_sources})
    add_library(${name}_fast OBJECT)
    raftarium_sources(${name}_fast ${fast_sources})
    raftarium_keep_fast(${name}_fast)
    target_link_libraries(${name}_fast PRIVATE raftarium_options ${LIBRARY_LINKS})
    target_link_libraries(${name} PRIVATE ${name}_fast)
  endif()
  raftarium_sources(${name} ${LIBRARY_SOURCES})
endfunction()

# raftarium_allow_coroutines(TARGETS…) lets them compile with the sanitizers. The path is relative for the sake of ccache.
function(raftarium_allow_coroutines)
  if(CMAKE_CXX_COMPILER_ID MATCHES Clang AND CMAKE_CXX_FLAGS MATCHES "-fsanitize=[^ ]*undefined")
    file(RELATIVE_PATH list ${CMAKE_BINARY_DIR} ${PROJECT_SOURCE_DIR}/cmake/coroutine_sources.txt)
    foreach(target ${ARGN})
      if(TARGET ${target})
        target_compile_options(${target} PRIVATE -fsanitize-ignorelist=${list})
      endif()
    endforeach()
  endif()
endfunction()

include(cmake/find_system_package.cmake)
include(cmake/optimisation.cmake)
include(cmake/sources.cmake)
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON) # installing needs no tests and no benchmarks
include(CTest)
add_subdirectory(third_party)
add_subdirectory(raft)
add_subdirectory(render)
add_subdirectory(app)
if(WIN32)
  add_subdirectory(packaging/windows)
elseif(NOT EMSCRIPTEN)
  if(BUILD_TESTING)
    add_subdirectory(tests)
  endif()
  add_subdirectory(bench)
  add_subdirectory(packaging)
endif()
if(NOT CMAKE_CROSSCOMPILING)
  add_subdirectory(bench/training)
  include(cmake/shared_headers.cmake)
  include(cmake/editors.cmake)
endif()
