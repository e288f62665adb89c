# The tests whose names begin with "core." are built by the target core_tests, and so on (select_programs.py).
raftarium_find_package(GTest 1.12 REQUIRED)
include(GoogleTest)

# One file alone knows where the source lies: the others are compiled alike wherever it is checked out.
add_library(source_folder STATIC source_folder.cpp)
target_link_libraries(source_folder PUBLIC raftarium_options)
target_compile_definitions(source_folder PRIVATE RAFTARIUM_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
  RAFTARIUM_PROGRAM="$<TARGET_FILE:raftarium>" RAFTARIUM_PYTHON="${RAFTARIUM_PYTHON}")

add_library(heap_size STATIC heap_size.cpp)
target_link_libraries(heap_size PUBLIC raftarium_options)

# raftarium_tests(FOLDER targets…): the test program of a folder, and the libraries that it links.
function(raftarium_tests folder)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cpp)
  if(NOT SD_BUS_INCLUDE)
    list(FILTER sources EXCLUDE REGEX "/linux_portal_test")
  endif()
  add_library(${folder}_test_objects OBJECT)
  raftarium_sources(${folder}_test_objects ${sources})
  target_link_libraries(${folder}_test_objects PUBLIC ${ARGN} source_folder GTest::gmock GTest::gtest_main)
  # ccache names a single source relative to the build folder. A failure names it relative to the repository.
  target_compile_options(${folder}_test_objects PRIVATE -fmacro-prefix-map=../tests/=tests/)
  raftarium_executable(${folder}_tests ${folder}_test_objects)
  if(APPLE)
    set(filter -RunWindow.*:OpenAddress.*) # they need an X display, xdg-open or /proc
  else()
    set(filter *)
  endif()
  # Each test is a ctest of its own, so that -R can select it. Programs with sanitizers are slow to list their tests.
  gtest_discover_tests(${folder}_tests TEST_PREFIX ${folder}. DISCOVERY_MODE PRE_TEST DISCOVERY_TIMEOUT 60
    TEST_FILTER ${filter} NO_PRETTY_VALUES PROPERTIES LABELS single)
  # Most tests take less time than it takes to start their program and to load its fonts and texts. `./dev test`
  # therefore runs whole programs in shards, which ctest knows only with `-C shards`.
  foreach(shard RANGE 7)
    add_test(NAME ${folder}.${shard} CONFIGURATIONS shards COMMAND ${folder}_tests --gtest_brief=1 --gtest_filter=${filter})
    set_tests_properties(${folder}.${shard} PROPERTIES LABELS shard
      ENVIRONMENT "GTEST_TOTAL_SHARDS=8;GTEST_SHARD_INDEX=${shard}")
  endforeach()
endfunction()

# What holds for every picture, for the tests of pictures with letters that no font has and with those installed.
file(GLOB picture CONFIGURE_DEPENDS picture/*.cpp)
add_library(picture_checks STATIC)
raftarium_sources(picture_checks ${picture})
target_link_libraries(picture_checks PUBLIC render_scene GTest::gtest)
raftarium_keep_fast(picture_checks)

list(APPEND RAFTARIUM_PRECOMPILED_HEADERS <gmock/gmock.h>)
raftarium_tests(fonts fonts imgui)
raftarium_tests(core raft_step_check)
raftarium_tests(sim raft_history)
raftarium_tests(check raft_history)
raftarium_tests(history raft_history)
raftarium_tests(why raft_why raft_file)
raftarium_tests(file raft_file raft_history)
raftarium_tests(lesson raft_lesson)
raftarium_tests(lab raft_lab)
raftarium_tests(explore raft_explore)
raftarium_tests(practice raft_practice)
raftarium_tests(raftarium raft_raftarium)
raftarium_tests(render picture_checks render_paint)
if(SD_BUS_INCLUDE)
  set(desktop_stand_in systemd)
endif()
raftarium_tests(app picture_checks heap_size app_platform app_cli ${desktop_stand_in})
raftarium_allow_coroutines(app_test_objects)
raftarium_unity_group(play app/play)
raftarium_unity_group(statements app/statements)
add_dependencies(app_tests raftarium) # which one of them starts
raftarium_tests(compatibility app_ui)

add_custom_target(program_tests)
add_dependencies(program_tests raftarium)
# Each script gets the program's path as its only argument. It ends with 77 where what it needs is not installed.
file(GLOB programs CONFIGURE_DEPENDS program/*.sh program/*.py)
if(APPLE)
  list(FILTER programs EXCLUDE REGEX "/flags\\.py$") # it needs an X display
endif()
foreach(script ${programs})
  get_filename_component(name ${script} NAME_WE)
  set(runner bash)
  if(script MATCHES "\\.py$")
    set(runner ${RAFTARIUM_PYTHON})
  endif()
  add_test(NAME program.${name} COMMAND ${runner} ${script} $<TARGET_FILE:raftarium>
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(program.${name} PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77
    ENVIRONMENT_MODIFICATION ASAN_OPTIONS=string_append::detect_leaks=0) # graphics drivers keep what they allocate
endforeach()

add_subdirectory(library)
get_directory_property(library_programs DIRECTORY library BUILDSYSTEM_TARGETS)
get_directory_property(examples DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/library/examples BUILDSYSTEM_TARGETS)
add_custom_target(library_tests)
add_dependencies(library_tests ${library_programs} ${examples})

find_program(CLANG_TIDY clang-tidy)
if(CLANG_TIDY)
  file(REAL_PATH ${CLANG_TIDY} tidy)
  cmake_path(SET tidy_headers NORMALIZE ${tidy}/../../include)
  add_library(tidy_plugin MODULE EXCLUDE_FROM_ALL source_checks/tidy_plugin.cpp)
  target_include_directories(tidy_plugin SYSTEM PRIVATE ${tidy_headers})
  target_link_libraries(tidy_plugin PRIVATE raftarium_options)
endif()

add_custom_target(source_tests)
foreach(check includes length packages selection setup texts)
  add_test(NAME source.${check} COMMAND ${RAFTARIUM_PYTHON} source_checks/check_${check}.py ${PROJECT_SOURCE_DIR}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
endforeach()
add_test(NAME source.launcher COMMAND ${RAFTARIUM_PYTHON} source_checks/check_launcher.py ${PROJECT_BINARY_DIR}
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
