"""The stage's gestures, by finger."""

from promise import test


@test(size=(393, 660), link="#scenario=first-election&lang=en&theme=light", touch=True)
def four_gestures_lose_the_write_of_a_minority(page):
    page.plays_until("stage.nodes.some((node) => node.leads)")
    page.plays_until("frame >= 6")  # its first heartbeats arrive
    nodes = page.stage()["nodes"]
    old = next(i for i, node in enumerate(nodes) if node["leads"])
    other = (old + 2) % len(nodes)

    # The line runs through the middles of the links from the leader to its two neighbours.
    at, left, right = (complex(*nodes[i % len(nodes)]["at"]) for i in (old, old - 1, old + 1))
    start, end = (at + left) / 2, (at + right) / 2
    page.swipe((start.real, start.imag), (end.real, end.imag))
    page.until(lambda: page.stage()["heal"], "the line has partitioned the cluster")
    for node in (old, other):
        stage = page.stage()
        page.swipe(stage["value"], stage["nodes"][node]["at"])
    page.plays_until(f"stage.nodes[{other}].value === 6")
    minority = page.stage()["nodes"][old]
    assert minority["last_index"] == nodes[old]["last_index"] + 1, "SET 5 is stored"
    assert minority["value"] == 0, "SET 5 is not committed"

    page.tap(page.stage()["heal"])
    page.plays_until("stage.struck.length > 0")
    x, y = page.stage()["struck"][0]
    around = [(round(x) + dx, round(y) + dy) for dx in (-1, 0, 1) for dy in (-1, 0, 1)]
    # The screen may be some frames behind the program.
    page.until(lambda: any(red > max(green, blue) + 50 for red, green, blue in page.colors(*around)),
               "a red line crosses the entry")
    page.plays_until("stage.nodes.every((node) => node.value === 6)")
