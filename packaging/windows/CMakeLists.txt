# The program for Windows: one folder that runs wherever it is unpacked, in a zip file.
enable_language(RC)
configure_file(raftarium.rc.in raftarium.rc @ONLY)
add_library(resources OBJECT ${CMAKE_CURRENT_BINARY_DIR}/raftarium.rc)
target_link_libraries(raftarium PRIVATE resources)
target_link_libraries(app_os PRIVATE shell32)
target_link_libraries(app_desktop_os PRIVATE comdlg32 imm32 ole32 shell32)
set_target_properties(raftarium PROPERTIES WIN32_EXECUTABLE ON)

add_executable(launcher ${PROJECT_SOURCE_DIR}/app/system/os/launcher/windows_launcher.cpp)
target_link_libraries(launcher PRIVATE raftarium_options)
set_target_properties(launcher PROPERTIES OUTPUT_NAME raftarium SUFFIX .com)

include(${PROJECT_SOURCE_DIR}/third_party/licences.cmake)
raftarium_licences(${CMAKE_CURRENT_BINARY_DIR}/licences.txt
  "Dear ImGui" GLFW nlohmann-json utfcpp CLI11 fmt glad stb zlib minizip pugixml libyaml
  mingw-w64 libstdc++ Inter Noto DejaVu)

install(TARGETS raftarium launcher DESTINATION .)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/assets DESTINATION .)
install(FILES ${PROJECT_SOURCE_DIR}/build-web/raftarium.html DESTINATION assets OPTIONAL) # see ../CMakeLists.txt
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION . RENAME LICENSE.txt)
install(FILES README.txt ${CMAKE_CURRENT_BINARY_DIR}/licences.txt DESTINATION .)

set(CPACK_GENERATOR ZIP)
set(CPACK_STRIP_FILES ON)
set(CPACK_PACKAGE_FILE_NAME raftarium-${PROJECT_VERSION}-windows-x86_64)
include(CPack)
