# raftarium lesson: check and print; and shot --beat.
source "$(dirname "$0")/expectations.bash"
lessons=$source/assets/lessons

expect 0 lesson check "$lessons"/*.json
[ "$(wc -l <.out)" = "$(ls "$lessons"/*.json | wc -l)" ] || fail "lesson check does not say a line for each lesson"
[ "$(grep -c ': valid, chapters: ' .out)" = "$(wc -l <.out)" ] || fail "a shipped lesson is not valid: $(cat .err)"
expect 0 lesson check walkthrough
has .out "walkthrough: valid, chapters: 5, steps: "

# What is wrong is said with its place: bad input where the file is no lesson, a failed check where the lesson is not valid.
refused "missing.json: reading: no such file" lesson check missing.json
refused "nowhere: reading: no such file" lesson print nowhere
echo '{"raftarium": 1, "languages": ["en"], "title": {"en": "T"}, "chapters": []}' >empty.json
refused "empty.json: chapters: is a list, expected at least one chapter" lesson check empty.json
cat >false.json <<'JSON'
{ "raftarium": 1, "languages": ["en"], "title": { "en": "T" }, "chapters": [ { "id": "c", "title": { "en": "C" },
  "world": {}, "beats": [ { "id": "b", "text": { "en": "A leads." }, "expect": [ { "leader": "A" } ] } ] } ] }
JSON
expect 1 lesson check false.json
has .err "raftarium: false.json: step 1 'b': expect[0]: is not true at the step's end, at 0 ms of its world (A: follower)"

# An unsound lesson can be read and looked at, to find out why; the exit code says that it is not valid.
expect 1 lesson print false.json
has .out "A leads."
has .err "step 1 'b': expect[0]: is not true"
expect 1 shot false.json --beat 1 --out unsound.svg
has unsound.svg "A leads."
has .err "step 1 'b': expect[0]: is not true"
refused "command line: " lesson
refused "command line: " lesson check

# What no font has is named, once for each text and with its place.
sed 's/A leads\./ก leads, ก and 𓀀./; s/, "expect": [^]]*\]//' false.json >odd.json
expect 1 lesson check odd.json
has .err "raftarium: odd.json: step 1 'b': text.en: contains ก (U+0E01), 𓀀 (U+13000), which no available font has"
sed 's/A leads\./阈值 лекция カナ 한국어 Ελληνικά/; s/, "expect": [^]]*\]//' false.json >foreign.json
expect 0 lesson check foreign.json

# An emoji gets a note, and ids may be written as titles are, also in a translation.
cat >loose.json <<'JSON'
{ "raftarium": 1, "languages": ["EN"], "title": { "en": "Raft 🚀 🗳️" }, "chapters": [ { "id": "Leader Election", "title": { "en": "C" },
  "world": {}, "beats": [ { "id": "Step \"1\"", "text": { "en": "\u001b[1mLook." } } ] } ] }
JSON
echo '{ "raftarium": 1, "language": "pt-BR", "title": "T", "chapters": { "LEADER ELECTION":
  { "title": "C", "beats": { "step \"1\"": { "text": "Olhe." } } } } }' >loose.pt.json
expect 0 lesson check loose.json
has .out "loose.json: valid, chapters: 1, steps: 1, languages: en, pt-br"
has .err "raftarium: loose.json: title.en: note: no available font has 🚀 (U+1F680)"
expect 0 lesson print loose.json --html
has .out "<h1>Raft 🚀"
has .out '<figure id="step-&quot;1&quot;">'
grep -q $'\e' .out && fail "the page holds a control character"

# A reader meets a question before its outcome, and the answer after the step that decides it.
cat >asks.json <<'JSON'
{ "raftarium": 1, "languages": ["en"], "title": { "en": "T" }, "chapters": [ { "id": "c", "title": { "en": "C" },
  "world": { "nodes": 3, "inputs": [{ "at": 0, "do": "timeout", "node": "A" }], "begin": { "when": { "leader": "A" } } },
  "beats": [
    { "id": "crash", "text": { "en": "@crash" }, "inputs": [{ "after": 0, "do": "kill", "node": "A" }],
      "ask": { "question": { "en": "@question" }, "why": { "en": "@why" }, "decided_at": "outcome", "choices": [
        { "answer": "yes", "right_when": { "leader": "exists" } }, { "answer": "no", "right_when": { "leader": "none" } } ] } },
    { "id": "outcome", "text": { "en": "@outcome" }, "until": 2000 },
    { "id": "end", "text": { "en": "@end" } } ] } ] }
JSON
in_order() { grep -oE "$1" .out | uniq | tr '\n' ' '; }
expect 0 lesson print asks.json
[ "$(in_order '@[a-z]+')" = "@question @crash @outcome @why @end " ] || fail "the text has the order $(in_order '@[a-z]+')"
expect 0 lesson print asks.json --html
order=$(in_order '@[a-z]+|<svg')
[ "$order" = "<svg @question <svg @crash <svg @outcome @why @end " ] || fail "the page has the order $order"
# The question's picture shows A before its crash.
order=$(in_order '@question|@crash|>Leader<')
[ "${order%%@crash*}" = ">Leader< @question " ] || fail "the page shows the leader in the order $order"

expect 0 lesson print asks.json --html --out handout.html
[[ -s .out ]] && fail "--out also prints"
expect 0 lesson print asks.json --html
cmp -s .out handout.html || fail "--out writes something else than is printed"
refused "./asks.json: writing: would replace an input" lesson print asks.json --out ./asks.json
expect 0 lesson print walkthrough
has .out "How Raft works"
has .out "database"
mv .out english
expect 0 lesson print "$lessons/walkthrough.json" --lang en
same english .out
expect 0 lesson print walkthrough --lang zh
has .out "节点"
grep -q '\*\*' .out && fail "the print shows marks"
[ "$(wc -l <.out)" = "$(wc -l <english)" ] || fail "the languages differ in beats"
refused '--lang: "de" is not a language of this lesson' lesson print walkthrough --lang de

expect 0 shot walkthrough --beat 20 --out a.svg
has a.svg "Raft in two minutes"
expect 0 shot walkthrough --beat 20 --out zh.svg --lang zh
has zh.svg "两分钟了解 Raft"
refused "walkthrough: --beat: is 0, expected a step of the lesson, from 1 to" shot walkthrough --beat 0 --out b.svg
refused "walkthrough: --beat: is 1000, expected" shot walkthrough --beat 1000 --out b.svg
refused '--beat: "two" is not understood' shot walkthrough --beat two --out b.svg
refused "command line: shot needs --at or --beat" shot walkthrough --at 5 --beat 5 --out b.svg
cp "$lessons/vote-refused.json" mine.svg
refused "./mine.svg: writing: would replace an input" shot mine.svg --beat 1 --out ./mine.svg

# A small lesson to begin from is valid, and never takes the place of a file.
expect 0 lesson new mine.json
expect 0 lesson check mine.json
has .out "mine.json: valid, chapters: 1, steps: 3, languages: en, zh"
echo mine >mine.json
refused "mine.json: writing: already exists and is not an unchanged copy of the new lesson" lesson new mine.json
has mine.json mine
expect 0 lesson new -
has .out '"misconceptions"'
refused "command line: " lesson new
finish
