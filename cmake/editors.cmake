# For a unity build, compile_commands.json names only the units. This target is never built: it adds a command for every source,
# so that clangd and other editors need not guess. It has the tests and benchmarks even if this build leaves them out.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS raft/*.cpp render/*.cpp app/*.cpp tests/*.cpp bench/*.cpp docs/*.cpp)
add_library(sources_for_editors OBJECT EXCLUDE_FROM_ALL ${sources})
target_link_libraries(sources_for_editors PRIVATE app_platform app_cli)
target_compile_definitions(sources_for_editors PRIVATE RAFTARIUM_SOURCE_DIR="" RAFTARIUM_PROGRAM="")
