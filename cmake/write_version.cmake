# Writes OUT from app/cli/version.cpp.in. It runs in every build, and leaves the file alone if nothing has changed.
execute_process(COMMAND git -c safe.directory=${SOURCE} --git-dir=${SOURCE}/.git rev-parse --short=8 HEAD
  OUTPUT_VARIABLE COMMIT OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(NOT COMMIT)
  set(COMMIT unknown)
endif()
configure_file(${SOURCE}/app/cli/version.cpp.in ${OUT} @ONLY)
