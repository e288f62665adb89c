# How the sources of this repository are compiled: as a unity build, or one by one with precompiled headers. A first build
# spends most of its time on templates that every source instantiates again, so a unity build is several times faster.
option(RAFTARIUM_UNITY_BUILD "Compile the sources of each library as one unit" ON)

# A folder appends the headers that most of its sources include and that an edit there does not change.
set(RAFTARIUM_PRECOMPILED_HEADERS <algorithm> <functional> <map> <memory> <optional> <set> <span> <string> <variant> <vector>)
set(CMAKE_PCH_PROLOGUE "") # CMake's own would make them system headers, which get no warnings

# raftarium_sources(TARGET FILES…): adds the sources. In a unity build they form one unit, so their private names must differ.
function(raftarium_sources target)
  target_sources(${target} PRIVATE ${ARGN})
  if(RAFTARIUM_UNITY_BUILD)
    set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
    set_source_files_properties(${ARGN} PROPERTIES UNITY_GROUP ${target})
    set_property(GLOBAL APPEND PROPERTY RAFTARIUM_UNITY_TARGETS ${target}) # for shared_headers.cmake
  else()
    target_precompile_headers(${target} PRIVATE ${RAFTARIUM_PRECOMPILED_HEADERS})
  endif()
endfunction()

# raftarium_unity_group(NAME FOLDERS…): moves the sources in these folders to a unit of their own, in each target that has some.
# That limits the compiler's memory. Call it after raftarium_sources.
function(raftarium_unity_group name)
  list(TRANSFORM ARGN APPEND /*.cpp OUTPUT_VARIABLE patterns)
  file(GLOB_RECURSE sources ${patterns})
  set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${name})
endfunction()
