# An output never destroys something else. subcommands.py tries every output option; this tries the ways to name a file.
# shellcheck source=tests/program/expectations.bash
source "$(dirname "$0")/expectations.bash"
file=$scenarios/first-election.json
homework=$source/tests/compatibility/practice

cp -r "$source/tests/file/traces/etcd-3.5" logs
refused "logs/m1.log: writing: would replace an input, expected" convert logs/m1.log logs/m2.log logs/m3.log --out logs/m1.log
refused "logs/m1.log: writing: already exists and is not a trace, expected another name or --force" convert --out logs/*.log

# An input under another name.
cp "$file" mine.json
ln -s mine.json link.json
for name in mine.json ./mine.json logs/../mine.json "$PWD/mine.json" link.json; do
    refused "$name: writing: would replace an input" explore mine.json --goal '{"leader": "B"}' --out "$name" --force
done
refused "mine.json: writing: would replace an input" run link.json --state mine.json --force
# shellcheck disable=SC2094 # the program must notice just that
"$program" explore - --goal '{"leader": "B"}' --out mine.json <mine.json >.out 2>.err
has .err "mine.json: writing: would replace an input"
cp "$source/tests/compatibility/1"/lesson-cards*.json .
refused "lesson-cards.de.json: writing: would replace an input" lesson print lesson-cards.json --out lesson-cards.de.json --force

# The picture of the window is refused before a window opens.
ln -s mine.json mine.png
refused "mine.png: writing: would replace an input" mine.json --picture mine.png --force
refused "mine.png: writing: already exists and is not a PNG picture" --picture mine.png

# An input in an input folder, even an empty one, or one that the folder only links to.
echo "notes" >elsewhere.log
ln -s ../elsewhere.log logs/m4.log
touch logs/m5.log
for name in logs/m1.log elsewhere.log logs/m5.log; do
    refused "$name: writing: would replace an input in the folder logs" run logs --events "$name" --force
done
mkdir traces
expect 0 convert logs/m1.log --out traces/m1.jsonl
refused "traces/m1.jsonl: writing: would replace an input in the folder traces" convert traces --out traces/m1.jsonl
# The shell makes the first trace of a run the output. Repeating a merge is no such mistake.
expect 0 convert logs/m2.log --out traces/m2.jsonl
refused "traces/m1.jsonl: writing: already exists and is not the trace that these files give" convert --out traces/*.jsonl
expect 0 convert traces/*.jsonl --out merged.jsonl
expect 0 convert traces/*.jsonl --out merged.jsonl
mkdir class && cp -r "$homework/hand-ins" class/late
mark=(mark "$homework/assignment.json" class)
refused "class/late/class.txt: writing: would replace an input in the folder class" "${mark[@]}" --out class/late/class.txt --force
refused "class/late: writing: would replace an input in the folder class" "${mark[@]}" --feedback class/late --force
refused "class: writing: would replace an input" "${mark[@]}" --feedback class

# Earlier outputs may lie beside the inputs, and in each other's folder.
cp "$homework/assignment.json" week.json
for _ in 1 2; do
    expect 0 shot logs --at 0 --out logs/start.svg
    expect 0 "${mark[@]}" --feedback class/pages --out class/pages/marks.csv
    expect 0 mark week.json class/late --json --out week.marks.json
done

# A folder that holds more than slides.
slides=(steps "$file" --to 0 --format svg)
mkdir photos && echo "notes" >photos/holiday.txt
expect 0 "${slides[@]}" --out photos # it replaces nothing
echo "<svg>a drawing</svg>" >photos/001.svg
refused "photos: writing: holds more than slides (holiday.txt), expected another name or --force" "${slides[@]}" --out photos
mv photos/holiday.txt photos/.hidden
expect 0 "${slides[@]}" --out photos
echo "a photo" >photos/001.png
refused "photos: writing: holds more than slides (001.png)" steps "$file" --out photos
expect 0 "${slides[@]}" --out photos --force
has photos/001.png "a photo"
refused "mine.json: writing: is not a folder" "${slides[@]}" --out mine.json --force

# Nothing is lost in an empty file or a device, and --force does not let two outputs share a file.
touch empty
expect 0 run "$file" --state empty --events /dev/null --shiviz /dev/null
refused "./empty: writing: is the output of both --state and --events" run "$file" --state empty --events ./empty --force
refused "-: writing: is the output of both --out and --key" worksheet week.json --key -

# What users edit is replaced only if it is unchanged.
for command in "code --out" "lesson new"; do
    read -ra words <<<"$command"
    expect 0 "${words[@]}" edited --force
    echo >>edited
    refused "edited: writing: already exists and is not an unchanged copy" "${words[@]}" edited
done

# A search does not begin if its result could not be saved.
refused "nodir/a.json: writing: no such directory" explore --terms 9 --log 9 --out nodir/a.json
finish
