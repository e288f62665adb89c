"""Challenges and homework in the page."""

import io
import pathlib
import zipfile

from selenium.webdriver.common.keys import Keys

from promise import test

STORED = pathlib.Path(__file__).resolve().parents[1] / "compatibility" / "practice"


def drop(page, files):
    page.ask("""const dataTransfer = new DataTransfer();
        for (const [name, bytes] of Object.entries(arguments[0]))
            dataTransfer.items.add(new File([new Uint8Array(bytes)], name));
        dispatchEvent(new DragEvent("drop", { dataTransfer }));""", {name: list(data) for name, data in files.items()})


@test(link="#challenge=elect-a-leader&lang=en")
def a_link_opens_a_challenge_and_dropped_homework_gets_the_marks_of_the_desktop(page):
    page.tells("You are the network")
    lines = (STORED / "hand-ins" / "class.txt").read_text().split()
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("XXXX_7_assignsubmission_file/a.txt", lines[0])
    files = {"class.txt": "\n".join(lines[1:]).encode(), "assignment.json": (STORED / "assignment.json").read_bytes(),
             "moodle.zip": packed.getvalue().replace(b"XXXX", "学生".encode("gbk"))}
    drop(page, files)
    page.tells("Student 12")
    page.tells("学生: 8.")
    assert page.told().count(": 8.") == 12


@test(link="#place=teach&lang=en")
def a_workbook_is_read_and_the_encoding_of_a_form_is_chosen_by_its_names(page):
    downloads = STORED.parents[1] / "program" / "downloads"
    files = [STORED / "assignment.json", downloads / "korean.csv", downloads / "responses.xlsx"]
    drop(page, {path.name: path.read_bytes() for path in files})
    page.tells("korean.csv is not in UTF-8")
    page.tells("Student 4: 8.")
    control = """return [...document.querySelectorAll(`#mirror [role=${arguments[0]}]`)]
        .find((node) => node.textContent.includes(arguments[1]))"""
    for role, text in (("combobox", "Choose an encoding"), ("option", "김민준")):
        page.until(lambda: page.ask(control, role, text), f"the page offers {text}")
        page.ask(control + ".click()", role, text)
    page.tells("Student 1 · 김민준")


@test(link="#place=teach&lang=en")
def a_file_is_not_replaced_by_one_of_its_name_while_it_is_being_read(page):
    first, second = (STORED / "hand-ins" / "class.txt").read_text().split()[:2]
    page.ask("""for (const text of arguments) {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([" ".repeat(3e6), text], "answers.txt"));
        dispatchEvent(new DragEvent("drop", { dataTransfer }));
    }""", first, second)
    page.until(lambda: "Mark" in page.browser.title and page.ask("return !call('is_working', page)"), "both are read")
    drop(page, {"assignment.json": (STORED / "assignment.json").read_bytes()})
    page.tells("Student 1: 8.")
    page.tells("Student 2: 8.")


@test(link="#place=teach&lang=en")
def the_browser_asks_before_it_leaves_a_page_with_hand_ins(page):
    may_leave = "return dispatchEvent(new Event('beforeunload', { cancelable: true }))"
    assert page.ask(may_leave)
    files = {"class.txt": STORED / "hand-ins" / "class.txt", "assignment.json": STORED / "assignment.json"}
    drop(page, {name: path.read_bytes() for name, path in files.items()})
    page.tells("Student 12")
    assert not page.ask(may_leave)
    page.press("e")
    page.until(lambda: "place=practice" in page.link(), "another screen is shown")
    assert not page.ask(may_leave)


@test(link="#place=practice&lang=en")
def persistent_storage_is_requested_once_a_student_has_signed_in(page):
    page.ask("window.requests = 0; navigator.storage.persist = async () => ++requests")
    drop(page, {"homework.json": (STORED / "assignment.json").read_bytes()})
    page.until(lambda: page.ask("return document.activeElement.matches('input')"), "the page asks for a name")
    page.press("7", Keys.ENTER)
    page.tells("other people")
    page.rests()
    assert page.ask("return requests") == 0
    page.ask("""[...document.querySelectorAll("#mirror button")]
        .find((button) => button.textContent.startsWith("No, only")).click()""")
    page.rests()
    assert page.ask("return requests") == 1


@test(size=(393, 660), link="#place=teach&lang=en", touch=True)
def a_finger_reaches_the_last_mark_as_soon_as_marking_has_ended(page):
    line = (STORED / "hand-ins" / "class.txt").read_bytes().split()[0]
    files = {f"Student {number}_{number}_assignsubmission_file_a.txt": line for number in range(10, 41)}
    drop(page, files | {"assignment.json": (STORED / "assignment.json").read_bytes()})
    page.tells("Student 10")
    page.rests()
    page.swipe((200, 560), (200, -5000))
    page.swipe((300, 560), (-5000, 560))
    page.tap((340, 620))
    page.tells("grant its vote?")  # the last task
    assert page.told().startswith("Student 40")
