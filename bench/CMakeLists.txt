raftarium_find_package(benchmark 1.7)
if(NOT benchmark_FOUND)
  message(STATUS "Google Benchmark 1.7 was not found: the benchmarks are left out")
  return()
endif()

file(GLOB sources CONFIGURE_DEPENDS *.cpp)
list(APPEND sources ${PROJECT_SOURCE_DIR}/tests/heap_size.cpp)

# Canonical libraft, to measure beside ours where it is present.
find_path(LIBRAFT_INCLUDE raft.h)
find_library(LIBRAFT_LIBRARY raft)
if(LIBRAFT_INCLUDE AND LIBRAFT_LIBRARY)
  add_library(libraft_cluster STATIC EXCLUDE_FROM_ALL libraft/libraft_cluster.cpp)
  target_include_directories(libraft_cluster SYSTEM PRIVATE ${LIBRAFT_INCLUDE})
  target_link_libraries(libraft_cluster PUBLIC raftarium_options PRIVATE ${LIBRAFT_LIBRARY})
  set(peers libraft_cluster)
else()
  list(FILTER sources EXCLUDE REGEX against_libraft)
  set(peers)
endif()

add_library(bench_objects OBJECT EXCLUDE_FROM_ALL ${sources})
target_link_libraries(bench_objects PUBLIC app_platform ${peers} benchmark::benchmark)
target_compile_definitions(bench_objects PRIVATE RAFTARIUM_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
raftarium_executable(raftarium_bench bench_objects)
set_target_properties(raftarium_bench PROPERTIES EXCLUDE_FROM_ALL ON)

# The engine alone, so that nothing of the window need be built.
list(FILTER sources EXCLUDE REGEX "/(picture_bench|find_bench|setup_bench|frame_bench|window_bench|hour_bench|load_bench|lab_bench|homework_bench|demo_window)\\.cpp$")
add_executable(engine_bench EXCLUDE_FROM_ALL ${sources})
target_link_libraries(engine_bench PRIVATE raft_raftarium ${peers} benchmark::benchmark)
