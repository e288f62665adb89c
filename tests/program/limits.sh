# Runs that are too long, and too little memory: the answer, or one line and exit code 2.
# shellcheck disable=SC1091,SC2154 # expectations.bash, which defines $program, is found only at run time
source "$(dirname "$0")/expectations.bash"

echo '{"raftarium": 1, "until": 1000000000}' >long.json
refused "--at: is about " explain long.json --at 1000000000
has .err "million events away, expected at most 100 million: an earlier moment, or a higher --max-events"
refused "--at: is about " shot long.json --at 1000000000 --out a.svg
refused "--to: is about " film long.json --from 999999990 --to 1000000000 --out a.mp4
refused "--to: makes a film of " film long.json --to 1000000000 --speed 1/1000 --out a.mp4
echo '{"raftarium": 1, "until": 1000000000, "inputs": [
  {"at": 0, "do": "load", "client": 1, "to": "leader", "op": "ADD 1", "per_second": 1000}]}' >load.json
refused "load.json: until: is about " run load.json --state state.json
has .err "expected at most 500 million"

# The limit is exact.
expect 0 run long.json --until 5000
events=$(sed -n '1s/.* \([0-9]*\) events$/\1/p' .out)
expect 0 run long.json --until 5000 --max-events "$events"
refused "--until: is too many events away" run long.json --until 5000 --max-events $((events - 1))
expect 0 explain long.json --at 5000 --max-events "$events"
refused "--at: is too many events away" explain long.json --at 5000 --max-events $((events - 1))

# A run that becomes quiet is not judged by its busy beginning.
echo '{"raftarium": 1, "nodes": 2, "until": 1000000000, "inputs": [
  {"at": 5000000, "do": "kill", "node": "A"}, {"at": 5000000, "do": "kill", "node": "B"}]}' >quiet.json
expect 0 run quiet.json --max-events 1000000

# limited KILOBYTES ARGS…: like expect, with so much memory for data.
limited() {
    (ulimit -d "$1" && "$program" "${@:2}") >.out 2>.err </dev/null
}
# A sanitizer needs more than that to start.
if limited 64000 --version; then
    limited 64000 explain load.json --at 1000000 || fail "a million events do not fit into 64 MB: $(cat .err)"
    { printf '{"raftarium": 1, "inputs": ['; yes '[],' | head -n 3000000; echo '[]]}'; } >large.json
    limited 64000 shot large.json --at 0 --out a.svg
    [ $? = 2 ] || fail "running out of memory does not end with 2"
    has .err "raftarium: shot: memory: is exhausted"
    [ ! -e a.svg ] || fail "a command without memory has left a file"
fi
finish
