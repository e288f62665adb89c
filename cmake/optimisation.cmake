# Which libraries are optimised, and for what.

set(RAFTARIUM_FAST_OPTIONS -O2 CACHE STRING "How the build type Develop optimises the libraries that need speed")

# raftarium_keep_fast(LIBRARIES…): the program spends its time in these, so the build type Develop optimises them too.
function(raftarium_keep_fast)
  if(CMAKE_BUILD_TYPE STREQUAL Develop)
    foreach(library ${ARGN})
      target_compile_options(${library} PRIVATE ${RAFTARIUM_FAST_OPTIONS})
      set_target_properties(${library} PROPERTIES RAFTARIUM_IS_FAST ON)
    endforeach()
  endif()
endfunction()

# raftarium_keep_small(LIBRARIES…): in a browser, code that takes little of the time is better small than fast, because the
# reader waits for it to arrive. The thresholds let short functions be inlined all the same.
function(raftarium_keep_small)
  if(EMSCRIPTEN)
    foreach(library ${ARGN})
      target_compile_options(${library} PRIVATE -Oz "SHELL:-mllvm -inline-threshold=20 -mllvm -inlinehint-threshold=20")
    endforeach()
  endif()
endfunction()

# Appends to the list `result` the targets that `target` links, directly or not.
function(raftarium_append_linked target result)
  get_target_property(libraries ${target} LINK_LIBRARIES)
  foreach(library IN LISTS libraries)
    if(TARGET ${library} AND NOT library IN_LIST ${result})
      list(APPEND ${result} ${library})
      raftarium_append_linked(${library} ${result})
    endif()
  endforeach()
  set(${result} ${${result}} PARENT_SCOPE)
endfunction()

if(CMAKE_BUILD_TYPE STREQUAL Develop)
  add_library(optimised_templates OBJECT ${CMAKE_CURRENT_LIST_DIR}/optimised_templates.cpp)
  target_link_libraries(optimised_templates PRIVATE raftarium_options)
  raftarium_keep_fast(optimised_templates)
endif()

# raftarium_executable(NAME OBJECT_LIBRARY): a program of these objects and of the libraries that they link so far.
# The linker keeps the first copy of an inline function or a template, so the optimised objects come first.
function(raftarium_executable name objects)
  raftarium_append_linked(${objects} linked)
  add_executable(${name})
  if(TARGET optimised_templates)
    target_sources(${name} PRIVATE $<TARGET_OBJECTS:optimised_templates>)
  endif()
  foreach(library ${linked})
    get_target_property(is_fast ${library} RAFTARIUM_IS_FAST)
    if(is_fast)
      target_sources(${name} PRIVATE $<TARGET_OBJECTS:${library}>)
    endif()
  endforeach()
  target_sources(${name} PRIVATE $<TARGET_OBJECTS:${objects}>)
  target_link_libraries(${name} PRIVATE ${objects})
endfunction()
