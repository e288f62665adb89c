# Profile-guided optimisation of the engine: an instrumented copy runs main.cpp, and the engine is compiled with the profile.
option(RAFTARIUM_PGO "Optimise the engine with a profile, if clang's tools for that are installed" OFF)

# Every build compiles it, so that it keeps up with the engine.
add_library(training_main OBJECT main.cpp)
target_link_libraries(training_main PRIVATE raftarium_options)

if(NOT RAFTARIUM_PGO OR NOT CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  return()
endif()

# The format of a profile differs between versions, so the tool must be the one beside the compiler.
execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-prog-name=llvm-profdata
  OUTPUT_VARIABLE profdata OUTPUT_STRIP_TRAILING_WHITESPACE)
include(CheckLinkerFlag)
check_linker_flag(CXX -fprofile-generate RAFTARIUM_HAS_PROFILE_RUNTIME)
if(NOT EXISTS "${profdata}" OR NOT RAFTARIUM_HAS_PROFILE_RUNTIME)
  message(STATUS "llvm-profdata or clang's profile runtime is missing: the engine is optimised without a profile")
  return()
endif()

add_executable(engine_training EXCLUDE_FROM_ALL main.cpp)
target_link_libraries(engine_training PRIVATE raftarium_options)
target_compile_options(engine_training PRIVATE -fprofile-generate)
target_link_options(engine_training PRIVATE -fprofile-generate)

set(profile ${CMAKE_CURRENT_BINARY_DIR}/engine.profdata)
add_custom_command(OUTPUT ${profile} DEPENDS engine_training
  COMMAND ${CMAKE_COMMAND} -E env LLVM_PROFILE_FILE=engine.profraw $<TARGET_FILE:engine_training>
  COMMAND ${profdata} merge engine.profraw -o ${profile}
  VERBATIM)
add_custom_target(engine_profile DEPENDS ${profile})

# A profile names a local function by its file. So both copies have units of the same names, and their folders are left out.
set(without_folders "SHELL:-mllvm -static-func-full-module-prefix=false")
target_compile_options(engine_training PRIVATE ${without_folders})
set_target_properties(engine_training PROPERTIES UNITY_BUILD ${RAFTARIUM_UNITY_BUILD} UNITY_BUILD_MODE GROUP)
foreach(library raft_core raft_step_check raft_sim raft_check)
  get_target_property(sources ${library} SOURCES)
  target_sources(engine_training PRIVATE ${sources})
  set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${library})
  set(unit ${PROJECT_BINARY_DIR}/raft/CMakeFiles/${library}.dir/Unity/unity_${library}_cxx.cxx)
  set_source_files_properties(${sources} ${unit} TARGET_DIRECTORY ${library} PROPERTIES OBJECT_DEPENDS ${profile})
  target_compile_options(${library} PRIVATE -fprofile-use=${profile} ${without_folders})
  add_dependencies(${library} engine_profile)
endforeach()
