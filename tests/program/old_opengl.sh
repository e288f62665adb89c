# The program draws the same with OpenGL 3.1, and uses Mesa's software renderer if the driver is older.
command -v xvfb-run >/dev/null || exit 77
[ -n "${HAS_OWN_DISPLAY:-}" ] || HAS_OWN_DISPLAY=1 exec xvfb-run -a -s '-screen 0 800x600x24 -noreset' bash "$0" "$@"
# shellcheck source=tests/program/expectations.bash
source "$(dirname "$0")/expectations.bash"
export XDG_CONFIG_HOME=$PWD XDG_STATE_HOME=$PWD
unset WAYLAND_DISPLAY

# window NAME and shot NAME save a picture, with and without a display. The scenario comes from a pipe, which can be read only once.
window() { "$program" <(cat "$scenarios/story.json") --at 900 --picture "window-$1.png" 2>"window-$1.err"; }
shot() { DISPLAY='' "$program" shot <(cat "$scenarios/story.json") --at 900 --size 640x360 --out "shot-$1.png" 2>"shot-$1.err"; }

window usual
shot usual
MESA_GL_VERSION_OVERRIDE=3.1 window old
MESA_GL_VERSION_OVERRIDE=3.1 shot old
MESA_GL_VERSION_OVERRIDE=2.1 window too-old
# Through EGL, Mesa 25 keeps an overridden version for its software renderer too. A missing driver stands in for an old one.
GALLIUM_DRIVER=none shot too-old
for kind in window shot; do
    same "$kind-usual.png" "$kind-old.png"
    same "$kind-usual.png" "$kind-too-old.png"
    ! grep raftarium "$kind-usual.err" "$kind-old.err" || fail "$kind: the program complains about a driver that suffices"
    [ "$(grep -c raftarium "$kind-too-old.err")" = 1 ] || fail "$kind: expected one line: $(cat "$kind-too-old.err")"
    has "$kind-too-old.err" "using Mesa's software renderer"
done
finish
