file(GLOB sources CONFIGURE_DEPENDS *.cpp)
if(sources)
  find_package(benchmark 1.7 REQUIRED)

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

  add_executable(raftarium_bench EXCLUDE_FROM_ALL ${sources})
  target_link_libraries(raftarium_bench PRIVATE app_ui ${peers} benchmark::benchmark)
  target_compile_definitions(raftarium_bench PRIVATE RAFTARIUM_SOURCE_DIR="${PROJECT_SOURCE_DIR}")

  # The engine alone, so that nothing of the window need be built.
  list(FILTER sources EXCLUDE REGEX "/(picture_bench|frame_bench|hour_bench|lab_bench|homework_bench|demo_window)\\.cpp$")
  add_executable(engine_bench EXCLUDE_FROM_ALL ${sources})
  target_link_libraries(engine_bench PRIVATE raft_explore ${peers} benchmark::benchmark)
endif()
