# raftarium_sources(TARGET FILES…): sources of a target in this repository. They are compiled in groups (group_sources.py).
set(RAFTARIUM_GROUP_LINES 12000 CACHE STRING "Lines that are compiled together; 0 compiles each source alone, which is far slower")

function(raftarium_sources target)
  if(RAFTARIUM_GROUP_LINES EQUAL 0)
    target_sources(${target} PRIVATE ${ARGN})
    return()
  endif()
  list(TRANSFORM ARGN REPLACE "^([^/])" "${CMAKE_CURRENT_SOURCE_DIR}/\\1" OUTPUT_VARIABLE files)
  set_property(GLOBAL APPEND_STRING PROPERTY RAFTARIUM_SOURCES "${target};${files}\n")
  set_property(GLOBAL APPEND PROPERTY RAFTARIUM_GROUPED_TARGETS ${target})
endfunction()

# Sets `result` to the sources with uncommitted changes, which are likely to change again: at most the ten newest.
function(raftarium_edited_sources result)
  execute_process(COMMAND git -c safe.directory=${PROJECT_SOURCE_DIR} --no-optional-locks
    status --porcelain --untracked-files=all --no-renames *.cpp
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} OUTPUT_VARIABLE listing ERROR_QUIET)
  string(REGEX MATCHALL "[^\n]+" files "${listing}")
  list(TRANSFORM files REPLACE "^.. (.*)" "\\1") # two letters of status precede each path
  set(edited)
  foreach(file ${files})
    file(TIMESTAMP ${PROJECT_SOURCE_DIR}/${file} time "%s" UTC)
    list(APPEND edited "${time}:${PROJECT_SOURCE_DIR}/${file}")
  endforeach()
  list(SORT edited COMPARE NATURAL ORDER DESCENDING)
  list(SUBLIST edited 0 10 edited)
  list(TRANSFORM edited REPLACE "^[0-9]*:" "")
  set(${result} ${edited} PARENT_SCOPE)
endfunction()

# Parsing its headers takes most of the time of one source. So the first of the `edited` sources in this target gets them
# precompiled. Groups do not, because ccache cannot share a precompiled header between folders.
function(raftarium_precompile_edited target edited)
  get_target_property(sources ${target} SOURCES)
  foreach(file ${edited})
    if(file IN_LIST sources)
      file(READ ${file} text)
      string(REGEX REPLACE "\n#(if|define).*" "" unconditional "\n${text}")
      string(REGEX MATCHALL "\n#include [<\"][^>\"]+" headers "${unconditional}")
      list(TRANSFORM headers REPLACE "^\n#include .(.*)" "<\\1>")
      target_precompile_headers(${target} PRIVATE ${headers})
      list(REMOVE_ITEM sources ${file})
      set_source_files_properties(${sources} TARGET_DIRECTORY ${target} PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
      return()
    endif()
  endforeach()
endfunction()

# Call it once, after all folders.
function(raftarium_group_sources)
  get_property(sources GLOBAL PROPERTY RAFTARIUM_SOURCES)
  if(NOT sources)
    return()
  endif()
  if(CMAKE_BUILD_TYPE STREQUAL Develop)
    raftarium_edited_sources(edited)
  endif()
  set(folder ${PROJECT_BINARY_DIR}/groups)
  file(WRITE ${PROJECT_BINARY_DIR}/sources.txt "${sources}")
  execute_process(COMMAND ${RAFTARIUM_PYTHON} -B ${PROJECT_SOURCE_DIR}/cmake/group_sources.py
    ${PROJECT_SOURCE_DIR} ${folder} ${RAFTARIUM_GROUP_LINES} ${edited}
    INPUT_FILE ${PROJECT_BINARY_DIR}/sources.txt OUTPUT_VARIABLE commands COMMAND_ERROR_IS_FATAL ANY)
  cmake_language(EVAL CODE "${commands}")
  get_property(targets GLOBAL PROPERTY RAFTARIUM_GROUPED_TARGETS)
  foreach(target ${targets})
    raftarium_precompile_edited(${target} "${edited}")
  endforeach()
  # CMake must run again when a source in a group changes, and when a header does, since a new name may need other groups.
  file(GLOB_RECURSE read raft/*.h raft/*.cpp render/*.h render/*.cpp app/*.h app/*.cpp tests/*.h tests/*.cpp)
  list(REMOVE_ITEM read ${edited})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${read} cmake/group_sources.py)
endfunction()
