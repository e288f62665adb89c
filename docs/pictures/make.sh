#!/usr/bin/env bash
# make.sh PROGRAM [NAME…]: takes the screenshots of the README and the manual, or only the named ones, and saves them
# beside this script. `./dev pictures` builds the program and calls it.
#
# Each function picture_NAME below makes NAME.png or NAME.gif. Most open a paused run or lesson on a virtual display, with fresh
# settings, and press keys as a user would. Positions are pixels in a window of 1280×720, so look at the pictures after
# a change of the layout.
set -euo pipefail
export LC_ALL=C.UTF-8 # the program takes its language from the locale

fail() { echo "make.sh: $*" >&2; exit 1; }

[[ $# -ge 1 && -x $1 ]] || fail "usage: make.sh PROGRAM [NAME…]"
program=$(realpath "$1")
shift
pictures=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
export RAFTARIUM_ASSETS=$pictures/../../assets
story=$RAFTARIUM_ASSETS/scenarios/story.json
width=1280
height=720

# --- the display and the window ---------------------------------------------------------------------------------------

work=$(mktemp -d)
server_pid=
program_pid=

stop() { [[ -z $1 ]] || { kill "$1" && wait "$1"; } 2>/dev/null || true; }
trap 'stop "$program_pid"; stop "$server_pid"; rm -rf "$work"' EXIT

# Starts a virtual display, and keeps the program away from the user's desktop, settings and recorded runs.
start_display() {
    local number
    mkfifo "$work/display"
    Xvfb -screen 0 "${width}x${height}x24" -noreset -displayfd 3 3>"$work/display" 2>/dev/null &
    server_pid=$!
    read -r number <"$work/display" || fail "Xvfb did not start"
    unset WAYLAND_DISPLAY DBUS_SESSION_BUS_ADDRESS XDG_RUNTIME_DIR
    export DISPLAY=:$number LIBGL_ALWAYS_SOFTWARE=1 HOME=$work
    export XDG_CONFIG_HOME=$work/config XDG_STATE_HOME=$work/state XDG_CACHE_HOME=$work/cache
}

# grab FFMPEG_OUTPUT_OPTION…: reads one frame of the display.
grab() { ffmpeg -nostdin -v error -y -f x11grab -draw_mouse 0 -probesize 32 -i "$DISPLAY" -frames:v 1 "$@"; }

# Waits until three frames in a row are equal, so that no picture depends on the speed of the machine.
settle() {
    local frame previous='' equal=0
    for _ in {1..100}; do
        sleep 0.2
        kill -0 "$program_pid" 2>/dev/null || fail "$name: the program has exited"
        frame=$(grab -f md5 -)
        if [[ $frame == "$previous" ]]; then equal=$((equal + 1)); else equal=0; fi
        [[ $equal -lt 2 ]] || return 0
        previous=$frame
    done
    fail "$name: the window does not stop changing"
}

# open_window SETTINGS ARGUMENT…: starts the program. SETTINGS are members of settings.json; they may be empty.
# If the variable `practice` is set, it is the content of practice.json.
open_window() {
    local window
    rm -rf "$XDG_CONFIG_HOME" "$XDG_STATE_HOME"
    mkdir -p "$XDG_CONFIG_HOME/raftarium" "$XDG_STATE_HOME/raftarium"
    [[ -z ${practice:-} ]] || echo "$practice" >"$XDG_STATE_HOME/raftarium/practice.json"
    cat >"$XDG_CONFIG_HOME/raftarium/settings.json" <<END
{ "language": "en", "theme": "light", "reduced_motion": true, "timeline": false, "tabs": ["events", "why"],
  "window": { "at": [0, 0, $width, $height] }${1:+, $1} }
END
    xdotool mousemove 2 2
    "$program" "${@:2}" &
    program_pid=$!
    window=$(timeout 60 xdotool search --sync --onlyvisible --pid "$program_pid") || fail "$name: no window opened"
    xdotool windowmove "$window" 0 0 windowfocus "$window"
    sleep 1 # the window is blank, and thus unchanging, until the first frame
    settle
}

press() {
    local key
    for key in "$@"; do
        xdotool key "$key"
        settle
    done
}

click() {
    xdotool mousemove "$1" "$2" sleep 0.3 click 1
    settle
}

# click_and_leave X Y: clicks, and moves the pointer to a corner, where it opens no tooltip.
click_and_leave() {
    click "$1" "$2"
    xdotool mousemove 2 2
    settle
}

# Closes the line below the top bar that introduces a scenario.
close_introduction() { click_and_leave 1248 64; }

# compress FILE: saves FILE as the current picture, with a palette.
compress() { pngquant --force --strip --nofs --speed 1 --output "$pictures/$name.png" 64 "$1"; }

# save [X Y WIDTH HEIGHT]: saves the window, or that part of it, and closes the program.
save() {
    grab -vf "crop=${3:-$width}:${4:-$height}:${1:-0}:${2:-0}" -pix_fmt rgb24 "$work/screen.png"
    compress "$work/screen.png"
    stop "$program_pid"
    program_pid=
}

# --- the pictures -----------------------------------------------------------------------------------------------------

# The film of the README, without title and timeline. Few frames and colours keep it small.
picture_election() {
    local frames='fps=12.5,crop=iw:ih*0.72:0:ih*0.07,scale=840:-1:flags=area'
    "$program" film - --from 80 --to 1000 --speed 1/16 --slow-elections \
        --present --size "${width}x$height" --out "$work/film.gif" <<END
{ "raftarium": 1, "nodes": 5, "seed": 25, "inputs": [
  { "at": 100, "do": "timeout", "node": "B" },
  { "at": 230, "do": "request", "client": 1, "to": "B", "op": "SET 5" },
  { "at": 400, "do": "partition", "groups": ["AB", "CDE"] },
  { "at": 830, "do": "heal" } ] }
END
    ffmpeg -nostdin -v error -y -i "$work/film.gif" \
        -filter_complex "$frames,split[a][b];[a]palettegen=48[p];[b][p]paletteuse=dither=none" "$pictures/$name.gif"
    [[ $(wc -c <"$pictures/$name.gif") -lt 1000000 ]] || fail "$name: the film has 1 MB or more"
}

picture_home() {
    open_window ''
    save
}

picture_find() {
    open_window '' '#find=two-leaders'
    press End
    save
}

picture_topic() {
    open_window '' '#topic=safety'
    save
}

picture_lesson() {
    open_window '' walkthrough --beat 73
    save
}

picture_answer() {
    open_window '' "$story" --at 4100
    close_introduction
    press w
    save
}

picture_walkthrough() {
    open_window '' walkthrough --beat 32
    save
}

picture_story() {
    open_window '' "$story" --at 951
    save
}

picture_timeline() {
    open_window '"timeline": true' "$story" --at 4100
    close_introduction
    save 0 484 "$width" 236
}

picture_interfering() {
    open_window '' "$story" --at 1100
    close_introduction
    click 507 345 # the leader, C
    save
}

picture_futures() {
    open_window '"timeline": true' "$story" --at 3800
    close_introduction
    press h Right Right Right equal
    save
}

picture_manual_mode() {
    open_window '' "$story" --at 165
    close_introduction
    press m
    click_and_leave 678 88 # the notice about the new future
    press space
    save
}

picture_message() {
    open_window '' "$RAFTARIUM_ASSETS/scenarios/foreign-entries.json" --at 128
    close_introduction
    press 3 g shift+v Right
    save
}

picture_slides() {
    "$program" shot "$story" --at 1462 --present --size "${width}x$height" --out "$work/shot.png"
    compress "$work/shot.png"
}

picture_panel() {
    open_window '"tab": "safety", "tabs": ["events", "why", "node", "clients", "rules", "safety"]' \
        "$story" --at 1000
    close_introduction
    press v
    save
}

picture_code() {
    open_window '"tab": "code"' "$story" --at 1440
    close_introduction
    press v Right Right
    save
}

picture_causes() {
    open_window '' "$story" --at 1500
    close_introduction
    press v shift+w
    save
}

picture_challenge() {
    open_window '' '#challenge=vote-twice'
    click 1140 324 # A times out
    click 1000 440 # C gets its RequestVote
    click 948 324  # B
    click 1140 324
    click 1000 440
    click_and_leave 70 660 # the prediction
    save
}

picture_exam_logs() {
    open_window '' '#challenge=all'
    click 335 140
    click 1200 77
    xdotool type 'S1: 1 1 3 / S2: 1 1 / S3: 1 1 3 / S4: 1 1 2 / S5: 1 1 3 3 (down)'
    settle
    click 1200 77
    click_and_leave 650 418
    save
}

# The student gives the second answer to every question.
picture_exam_result() {
    practice='{ "exam": { "number": 1, "edition": 3 } }' open_window '' '#exam=practice'
    for _ in {1..35}; do press 2 Right; done
    press Return
    save
}

# The class is generated, with random mistakes.
picture_marks() {
    local file
    open_window '' "$pictures/../examples/homework/assignment.json"
    for file in submissions.zip worksheet.csv; do
        xdotool key ctrl+o sleep 1 key ctrl+a type "$pictures/../examples/homework/$file"
        press Return
    done
    save
}

picture_lab() {
    open_window '' '#lab=failover&logs=different&election=150-175&keep=election:150-155&keep=election:150-300'
    save
}

picture_break_it() {
    open_window '' "$story" --at 1000
    close_introduction
    press x
    save
}

picture_with_the_rule() {
    open_window '' '#breaks=vote_once_per_term&beat=6'
    save
}

picture_first_challenge() {
    open_window '' '#challenge=elect-a-leader'
    click_and_leave 1140 244 # A times out
    save
}

picture_teach() {
    open_window '' '#place=teach'
    save
}

picture_two_leaders() {
    open_window '' '#trace=two-leaders'
    save
}

picture_lecture_plan() {
    open_window '' '#topic=lecture-45'
    save 0 0 "$width" 470
}

picture_show_of_hands() {
    open_window '' '#topic=lecture-45&item=1&step=68.question'
    press shift+h
    xdotool key --delay 300 1 4 Tab 2 2
    click_and_leave 900 695 # leaves the field, whose cursor blinks
    save
}

picture_assignment() {
    open_window '' '#place=teach'
    xdotool mousemove 200 360 sleep 0.3 click 1 sleep 2 type --delay 100 'Week 3: elections'
    click 1000 222
    click 1000 322
    click_and_leave 1000 494
    save
}

picture_bug() {
    grep '^{' "$pictures/../guides/your-raft.md" >"$work/example.jsonl"
    open_window '' "$work/example.jsonl"
    save
}

picture_outage() {
    open_window '' "$pictures/../../tests/file/traces/etcd-3.5"
    click_and_leave 1050 190 # B asks for pre-votes
    press w
    save
}

picture_too_short() {
    open_window '' '#lab=timeouts&latency=20-40&uptime=never&heartbeat=100&sweep=election'
    save
}

picture_too_long() {
    open_window '' '#lab=failover&logs=different&latency=20-40&loss=2&heartbeat=100&election=1000-2000&keep=election:300-600&keep=election:500-1000'
    save
}

# --- main -------------------------------------------------------------------------------------------------------------

mapfile -t all < <(compgen -A function picture_ | sed 's/^picture_//; s/_/-/g')
[[ $# -gt 0 ]] || set -- "${all[@]}"
for name in "$@"; do
    declare -F "picture_${name//-/_}" >/dev/null || fail "there is no picture '$name', expected one of: ${all[*]}"
done
start_display
for name in "$@"; do
    "picture_${name//-/_}"
    echo "$name: $(($(cat "$pictures/$name".* | wc -c) / 1000)) KB"
done
