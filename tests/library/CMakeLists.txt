# Programs that use the library. They are part of the main build, and also a project of their own, which finds or fetches
# the library as the examples do.
cmake_minimum_required(VERSION 3.25)
project(raftarium_library_tests CXX)
enable_testing()
set(CMAKE_FIND_PACKAGE_TARGETS_GLOBAL ON)
add_subdirectory(../../docs/examples/library examples)

# expect(NAME PROGRAM INPUT_FILE EXIT_CODE OUTPUT_PATTERN)
function(expect name program input code pattern)
  add_test(NAME library.${name} COMMAND ${CMAKE_COMMAND} -DPROGRAM=$<TARGET_FILE:${program}> -DINPUT=${input}
    -DCODE=${code} -DPATTERN=${pattern} -P ${PROJECT_SOURCE_DIR}/expect.cmake)
endfunction()
set(empty ${PROJECT_BINARY_DIR}/empty.txt)
file(TOUCH ${empty})
set(etcd ${PROJECT_SOURCE_DIR}/../compatibility/1/told-etcd.jsonl)
set(two_leaders ${PROJECT_SOURCE_DIR}/../compatibility/1/told-two-leaders.jsonl)

expect(passes_etcd judge_trace ${etcd} 0 "properties held")
expect(finds_two_leaders judge_trace ${two_leaders} 1 "violated: election_safety")
expect(refuses_an_empty_trace judge_trace ${empty} 2 "expected a trace")
expect(finds_a_counterexample find_counterexample ${empty} 0 "leader in term 1.*leader in term 1")
expect(runs_a_cluster run_cluster ${empty} 0 "commit index 1")

add_executable(own_raft own_raft.cpp)
target_link_libraries(own_raft PRIVATE raftarium::raftarium)
expect(does_not_collide_with_another_raft own_raft ${empty} 0 "all 11 properties held")

# These only have to compile.
add_library(compiled_only OBJECT extended_namespaces.cpp documented_names.cpp)
target_link_libraries(compiled_only PRIVATE raftarium::raft)

if(PROJECT_IS_TOP_LEVEL)
  add_compile_definitions(IS_OTHER_PROJECT)
endif()
