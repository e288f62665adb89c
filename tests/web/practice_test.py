"""Challenges and homework in the page."""

import io
import pathlib
import zipfile

from promise import test

STORED = pathlib.Path(__file__).resolve().parents[1] / "compatibility" / "practice"


@test(link="#challenge=elect-a-leader&lang=en")
def a_link_opens_a_challenge_and_dropped_homework_gets_the_marks_of_the_desktop(page):
    page.tells("You are the network")
    lines = (STORED / "hand-ins" / "class.txt").read_text().split()
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("XXXX_7_assignsubmission_file/a.txt", lines[0])
    files = {"class.txt": "\n".join(lines[1:]).encode(), "assignment.json": (STORED / "assignment.json").read_bytes(),
             "moodle.zip": packed.getvalue().replace(b"XXXX", "学生".encode("gbk"))}
    page.ask("""const dataTransfer = new DataTransfer();
        for (const [name, bytes] of Object.entries(arguments[0]))
            dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
        dispatchEvent(new DragEvent("drop", { dataTransfer }));""", {name: list(data) for name, data in files.items()})
    page.tells("Student 12")
    page.tells("学生: 8.")
    assert page.told().count(": 8.") == 12
