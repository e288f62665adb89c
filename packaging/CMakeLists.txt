# What an installation holds beside the program, and the package for Debian and its kin. The icon and the manual page are
# written by the program itself, so that they say and show what it does.
include(GNUInstallDirs)
set(documents ${CMAKE_INSTALL_DATADIR}/doc/raftarium)
set(files ${PROJECT_BINARY_DIR}/packaging)
set(icon ${files}/raftarium.svg)
set(manual ${files}/raftarium.1)

include(${PROJECT_SOURCE_DIR}/third_party/licences.cmake)
raftarium_licences(${files}/licences.txt "Dear ImGui" nlohmann-json utfcpp CLI11 fmt glad minizip pugixml libyaml
  Inter Noto DejaVu)

add_custom_command(
  OUTPUT ${icon} ${manual}
  COMMAND raftarium --icon > ${icon}
  COMMAND raftarium --man > ${manual}
  DEPENDS raftarium
  COMMENT "Writing the icon and the manual page"
  VERBATIM)
add_custom_target(installable ALL DEPENDS ${icon} ${manual})
add_dependencies(installable raftarium)

# The Linux archive has GLFW and libpng in this folder (release.sh). An installation has no such folder, and uses the system's.
set_target_properties(raftarium PROPERTIES INSTALL_RPATH $ORIGIN/../lib/raftarium)
install(TARGETS raftarium)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/assets/ DESTINATION ${CMAKE_INSTALL_DATADIR}/raftarium)
# "Save as a web page" needs this file, which `./dev web` builds with another compiler.
install(FILES ${PROJECT_SOURCE_DIR}/build-web/raftarium.html DESTINATION ${CMAKE_INSTALL_DATADIR}/raftarium OPTIONAL)
install(FILES ${icon} DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)
install(FILES ${manual} DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
install(FILES org.raftarium.Raftarium.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications)
install(FILES org.raftarium.Raftarium.metainfo.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION ${documents} RENAME copyright)
install(FILES ${files}/licences.txt DESTINATION ${documents})
install(FILES ${PROJECT_SOURCE_DIR}/third_party/README.md DESTINATION ${documents} RENAME dependencies.md)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_PACKAGE_CONTACT "Raftarium <raftarium@localhost>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "teaches the Raft consensus algorithm, live")
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION "Nodes run a real Raft engine, slowed down until one can watch it: terms, votes,
timeouts, logs, messages on their way. Crash nodes, cut links, submit values,
stop time, step, rewind, and read why each thing happened. With lessons, in
English and Chinese.")
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
# What it links says dpkg-shlibdeps; OpenGL, EGL and sd-bus are loaded only when it runs.
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "libegl1, libgl1, libgl1-mesa-dri")
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "ffmpeg, libsystemd0, x11-utils | zenity | kdialog | libnotify-bin, xdg-utils")
include(CPack)
