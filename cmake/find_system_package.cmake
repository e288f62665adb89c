# raftarium_find_package(NAME VERSION [REQUIRED]): like find_package, but a package of the system comes before one that is found
# only through PATH. conda puts its folder first in PATH, and its libraries do not fit those of the system. CMAKE_PREFIX_PATH,
# NAME_ROOT and NAME_DIR come first, as usual.
macro(raftarium_find_package name version)
  # CMake remembers what it has found. Repeat the search, unless the user named the folder or it was found without PATH.
  get_property(package_origin CACHE ${name}_DIR PROPERTY HELPSTRING)
  set(previous_package "")
  if(package_origin MATCHES "^The directory containing" AND NOT RAFTARIUM_${name}_FOUND_WITHOUT_PATH)
    set(previous_package ${${name}_DIR})
    unset(${name}_DIR CACHE)
  endif()

  set(CMAKE_FIND_USE_SYSTEM_ENVIRONMENT_PATH OFF)
  find_package(${name} ${version} QUIET)
  unset(CMAKE_FIND_USE_SYSTEM_ENVIRONMENT_PATH)
  set(RAFTARIUM_${name}_FOUND_WITHOUT_PATH ${${name}_FOUND} CACHE INTERNAL "")

  if(NOT ${name}_FOUND)
    if(previous_package)
      set_property(CACHE ${name}_DIR PROPERTY VALUE ${previous_package})
    endif()
    find_package(${name} ${version} QUIET ${ARGN})
  endif()
endmacro()
