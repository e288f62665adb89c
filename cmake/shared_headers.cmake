# Most units of a unity build read the same large headers, so raft_history and the targets that link it share precompiled ones.
# ccache cannot reuse these units in another checkout, so the sanitizers' presets do without them.
if(NOT RAFTARIUM_UNITY_BUILD OR NOT CMAKE_BUILD_TYPE STREQUAL Develop OR CMAKE_DISABLE_PRECOMPILE_HEADERS)
  return()
endif()
# By default a cache keeps no unit that uses a precompiled header, and we can change that only for a launcher that we chose.
if(RAFTARIUM_USER_HAS_LAUNCHER)
  return()
endif()

# raftarium_headers(NAME HEADERS…): a target that only precompiles these headers. g++ rejects the result if one of them
# mentions a macro that only its user defines, such as FMT_SHARED.
function(raftarium_headers name)
  file(CONFIGURE OUTPUT empty.cpp CONTENT "")
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/empty.cpp)
  target_link_libraries(${name} PRIVATE raftarium_options)
  target_precompile_headers(${name} PRIVATE ${ARGN})
  # Without file times in the result, ccache still finds clang's units after git has restored a header.
  target_compile_options(${name} PRIVATE "$<$<CXX_COMPILER_ID:Clang,AppleClang>:SHELL:-Xclang -fno-pch-timestamp>")
  # The result contains the paths of this checkout, so ccache must not give it to another.
  set_target_properties(${name} PROPERTIES CXX_COMPILER_LAUNCHER "")
endfunction()

set(common ${RAFTARIUM_PRECOMPILED_HEADERS} <cmath> <filesystem> <sstream> <raft/history/run.h>)
raftarium_headers(engine_headers ${common})
raftarium_headers(fast_engine_headers ${common})
raftarium_keep_fast(fast_engine_headers)
raftarium_headers(app_headers ${common} <nlohmann/json.hpp> <raft/lesson/compile.h> <render/figures/picture.h>
  <app/framework/feature.h> <app/framework/workspace.h>)
target_link_libraries(app_headers PRIVATE nlohmann_json::nlohmann_json)

get_property(targets GLOBAL PROPERTY RAFTARIUM_UNITY_TARGETS)
foreach(target ${targets})
  set(layers ${target})
  raftarium_append_linked(${target} layers)
  get_target_property(is_fast ${target} RAFTARIUM_IS_FAST)
  if(NOT raft_history IN_LIST layers)
    continue()
  elseif(is_fast)
    target_precompile_headers(${target} REUSE_FROM fast_engine_headers)
  elseif(app_model IN_LIST layers)
    target_precompile_headers(${target} REUSE_FROM app_headers)
  else()
    target_precompile_headers(${target} REUSE_FROM engine_headers)
  endif()
endforeach()
