# The engine, from the lowest folder to the highest: each library may link only those listed before it.
foreach(folder core step_check sim check history why file lesson lab explore practice raftarium)
  file(GLOB_RECURSE ${folder} CONFIGURE_DEPENDS ${folder}/*.cpp)
endforeach()
file(GLOB file_text RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS file/text/*.cpp)
file(GLOB trace_reader RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS file/import/trace_*.cpp)

raftarium_library(raft_core SOURCES ${core} LINKS utfcpp)
raftarium_library(raft_step_check SOURCES ${step_check} LINKS raft_core)
raftarium_library(raft_sim SOURCES ${sim} LINKS raft_step_check)
raftarium_library(raft_check SOURCES ${check} LINKS raft_sim)
raftarium_library(raft_history SOURCES ${history} LINKS raft_check)
raftarium_library(raft_why SOURCES ${why} LINKS raft_history)
raftarium_library(raft_file SOURCES ${file} LINKS raft_sim nlohmann_json::nlohmann_json
  FAST ${file_text} ${trace_reader} file/import/inferred_events.cpp
       file/scenario/fingerprint.cpp) # each autosave hashes all logs
raftarium_library(raft_lesson SOURCES ${lesson} LINKS raft_file raft_why
  FAST lesson/lesson_json.cpp lesson/task_json.cpp lesson/field_readers.cpp lesson/texts.cpp) # each start reads the challenges
raftarium_library(raft_lab SOURCES ${lab} LINKS raft_lesson)
raftarium_library(raft_explore SOURCES ${explore} LINKS raft_lesson)
raftarium_library(raft_practice SOURCES ${practice} LINKS raft_explore FAST practice/logs.cpp practice/search/leader_search.cpp)
raftarium_library(raft_raftarium SOURCES ${raftarium} LINKS raft_explore)
target_include_directories(raft_raftarium PUBLIC ${PROJECT_SOURCE_DIR}/include)

# For the examples. Other projects get the targets of these names from cmake/library.cmake.
add_library(raft_all INTERFACE)
target_link_libraries(raft_all INTERFACE raft_practice raft_lab raft_raftarium)
add_library(raftarium::raft ALIAS raft_all)
add_library(raftarium::raftarium ALIAS raft_raftarium)

if(RAFTARIUM_LTO)
  foreach(library raft_core raft_sim raft_check raft_history raft_explore)
    set_target_properties(${library} PROPERTIES INTERPROCEDURAL_OPTIMIZATION_RELEASE ON)
  endforeach()
  # A message passes through dozens of short functions, most of them a little too long for clang to inline by default.
  if(LLD)
    target_link_options(raft_core INTERFACE
      "$<$<CONFIG:Release>:-Wl,-mllvm=-import-instr-limit=500;-Wl,-mllvm=-inline-threshold=500>")
  endif()
endif()
raftarium_keep_fast(raft_core raft_step_check raft_sim raft_check raft_history raft_lab raft_explore)
raftarium_keep_small(raft_why raft_file raft_lesson raft_lab)
