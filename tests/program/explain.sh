# raftarium explain: why something happened, and why something did not.
source "$(dirname "$0")/expectations.bash"
file=$scenarios/partition-and-heal.json

# B leads term 1 with A alone, C leads term 2.
expect 0 explain "$file" --at 1450 --why-not committed --node B --entry 3
has .out "Why is SET 3 not committed?"
has .out "Because only A and B store it, and a commit needs 3 of 5."
has .out "B has no working link to C, D and E"
has .out "What would help"
expect 0 explain "$file" --at 1450 --why-not committed --node B --entry 3 --lang zh
has .out "SET 3"
expect 0 explain "$file" --at 1450 --why-not committed --node C --entry 3
has .out "SET 8 is committed"

# An election leads back to the timer that began it.
expect 0 explain "$file" --at 1074
has .out "C becomes leader of term 2"
has .out "C’s election timer expires"

for what in committed known_committed leader accepted up_to_date; do
    expect 0 explain "$file" --at 1450 --why-not $what --node A
done
expect 0 explain "$file" --at 50 --why-not some_leader
expect 0 explain "$file" --at 1060 --why-not voted --node E --candidate C
expect 0 explain "$file" --at 1450 --why-not answered --client 1

refused "--why-not: refers to something that does not exist" explain "$file" --at 1450 --why-not committed --entry 9
refused "--why-not: asks about a message that is not in flight" explain "$file" --at 1450 --why-not arrived --message 1
refused "--node: is not in this cluster" explain "$file" --at 1450 --why-not leader --node F
refused '--node: is "z", expected a node' explain "$file" --at 1450 --node z
refused '--why-not: "rich" is not understood, expected one of committed' explain "$file" --at 1450 --why-not rich
refused "command line: " explain "$file"
finish
