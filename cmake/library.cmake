# The library for other projects (docs/library.md). Its two targets link the same archive:
#   raftarium::raftarium   offers only <raftarium/raftarium.h>
#   raftarium::raft        also offers all headers of raft/
if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
endif()
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

# A copy of the headers, so that folders such as app/ and tests/ stay off the user's include path.
set(header_copies ${PROJECT_BINARY_DIR}/raftarium-headers)
file(GLOB_RECURSE headers RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/raft/*.h)
foreach(header ${headers})
  configure_file(${header} ${header_copies}/${header} COPYONLY)
endforeach()

file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/raft/*.cpp)
add_library(raftarium_raft STATIC ${sources})
add_library(raftarium::raft ALIAS raftarium_raft)
set_target_properties(raftarium_raft PROPERTIES EXPORT_NAME raft POSITION_INDEPENDENT_CODE ON
  UNITY_BUILD OFF) # private names recur in several sources
target_compile_features(raftarium_raft PUBLIC cxx_std_20)
if(MSVC)
  # Without /utf-8, it reads sources in the system's code page. C5030 is about the attributes for g++ and clang.
  target_compile_options(raftarium_raft PUBLIC /utf-8 /wd5030 PRIVATE /bigobj)
else()
  # Without fused multiply-add, floating-point results are the same on every machine. -w undoes the warnings that the
  # user's project may have turned into errors.
  target_compile_options(raftarium_raft PRIVATE -ffp-contract=off -w)
endif()
# These come first, because the user's project may have passed down a folder with its own raft/core/log.h.
target_include_directories(raftarium_raft BEFORE PRIVATE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/include)
set(small_header $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include> $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
target_include_directories(raftarium_raft SYSTEM INTERFACE ${small_header}
  $<BUILD_INTERFACE:${header_copies}> $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}/raftarium>)
target_precompile_headers(raftarium_raft PRIVATE <algorithm> <optional> <string> <variant> <vector> <raft/history/run.h>)

add_library(raftarium_api INTERFACE)
add_library(raftarium::raftarium ALIAS raftarium_api)
set_target_properties(raftarium_api PROPERTIES EXPORT_NAME raftarium)
target_compile_features(raftarium_api INTERFACE cxx_std_17)
target_include_directories(raftarium_api SYSTEM INTERFACE ${small_header})
target_link_libraries(raftarium_api INTERFACE $<LINK_ONLY:raftarium_raft>)

if(NOT TARGET nlohmann_json::nlohmann_json)
  find_package(nlohmann_json 3.11 QUIET)
endif()
if(TARGET nlohmann_json::nlohmann_json)
  set(RAFTARIUM_NEEDS_JSON ON)
  target_link_libraries(raftarium_raft PUBLIC nlohmann_json::nlohmann_json)
else()
  set(RAFTARIUM_NEEDS_JSON OFF)
  message(STATUS "Raftarium: nlohmann-json 3.11 is not installed; fetching it")
  include(FetchContent)
  # That folder has no CMakeLists.txt, so no target is defined that the user's project may define later.
  FetchContent_Declare(raftarium_json SOURCE_SUBDIR include
    URL https://github.com/nlohmann/json/releases/download/v3.11.3/json.tar.xz
    URL_HASH SHA256=d6c65aca6b1ed68e7a182f4757257b107ae403032760ed6ef121c9d55e81757d)
  FetchContent_MakeAvailable(raftarium_json)
  target_include_directories(raftarium_raft SYSTEM PUBLIC $<BUILD_INTERFACE:${raftarium_json_SOURCE_DIR}/include>)
endif()

# Only one source includes utfcpp, so an installed library does not need it.
find_path(RAFTARIUM_UTFCPP_DIR utf8/unchecked.h PATH_SUFFIXES utf8cpp DOC "The folder that holds utf8.h of utfcpp")
if(RAFTARIUM_UTFCPP_DIR)
  target_include_directories(raftarium_raft SYSTEM PRIVATE ${RAFTARIUM_UTFCPP_DIR})
else()
  message(STATUS "Raftarium: utfcpp is not installed; fetching it")
  include(FetchContent)
  FetchContent_Declare(raftarium_utfcpp SOURCE_SUBDIR source
    URL https://github.com/nemtrif/utfcpp/archive/refs/tags/v4.0.5.tar.gz
    URL_HASH SHA256=ffc668a310e77607d393f3c18b32715f223da1eac4c4d6e0579a11df8e6b59cf)
  FetchContent_MakeAvailable(raftarium_utfcpp)
  target_include_directories(raftarium_raft SYSTEM PRIVATE ${raftarium_utfcpp_SOURCE_DIR}/source)
endif()

if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()
set(package ${CMAKE_INSTALL_LIBDIR}/cmake/raftarium)
install(TARGETS raftarium_raft raftarium_api EXPORT raftarium-targets)
install(EXPORT raftarium-targets NAMESPACE raftarium:: DESTINATION ${package})
install(DIRECTORY raft include/raftarium/ DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/raftarium FILES_MATCHING PATTERN *.h)
if(NOT RAFTARIUM_NEEDS_JSON)
  install(DIRECTORY ${raftarium_json_SOURCE_DIR}/include/nlohmann DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/raftarium)
endif()
configure_file(cmake/raftarium-config.cmake.in raftarium-config.cmake @ONLY)
write_basic_package_version_file(raftarium-config-version.cmake COMPATIBILITY SameMinorVersion)
install(FILES ${PROJECT_BINARY_DIR}/raftarium-config.cmake ${PROJECT_BINARY_DIR}/raftarium-config-version.cmake
  DESTINATION ${package})
install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/raftarium)
