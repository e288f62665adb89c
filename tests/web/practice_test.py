"""Challenges and homework in the page."""

import pathlib

from promise import test

STORED = pathlib.Path(__file__).resolve().parents[1] / "compatibility" / "practice"


@test(link="#challenge=elect-a-leader&lang=en")
def a_link_opens_a_challenge_and_dropped_homework_gets_the_marks_of_the_desktop(page):
    page.tells("You are the network")
    files = {name: (STORED / name).read_text(encoding="utf-8") for name in ("hand-ins/class.txt", "assignment.json")}
    page.ask("""const dataTransfer = new DataTransfer();
        for (const [name, text] of Object.entries(arguments[0])) dataTransfer.items.add(new File([text], name));
        dispatchEvent(new DragEvent("drop", { dataTransfer }));""", files)
    page.tells("Student 12")
    assert page.told().count(": 8.") == 12
