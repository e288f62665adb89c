# Without OpenGL, the program shows its error in a dialog, and a script that reads its output does not wait for that.
command -v xvfb-run >/dev/null || exit 77
# shellcheck source=tests/program/expectations.bash
source "$(dirname "$0")/expectations.bash"

# This dialog stays open until the test reads its text.
mkfifo dialog
cat >zenity <<'END'
#!/bin/sh
echo "$@" | timeout 60 tee dialog
END
chmod +x zenity

export PATH=$PWD:$PATH XDG_CONFIG_HOME=$PWD XDG_STATE_HOME=$PWD
xvfb-run -a -s '-extension GLX -noreset' timeout 60 "$program" 2>&1 | cat >output
[ "${PIPESTATUS[0]}" = 2 ] || fail "the exit code is not 2"
has output "raftarium: no OpenGL 3.1"
timeout 60 cat dialog >text
has text "no OpenGL 3.1"
finish
