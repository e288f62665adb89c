"""Homework, lessons and runs that a teacher gives out as one HTML file, and the answers that students give there."""

import base64
import contextlib
import functools
import http.server
import json
import pathlib
import tempfile
import threading

from practice_test import drop
from promise import test

TITLE = "Week </script><!-- 3 周"
ASSIGNMENT = json.dumps({
    "raftarium": 1, "languages": ["en"], "homework": True, "id": "week-3", "title": TITLE,
    "chapters": [{"title": "Tasks", "world": {}, "beats": [
        {"id": name, "task": {"question": "possible", "cases": ["one-leader"]}} for name in ("a", "b", "c", "d")]}],
}).encode()


def shows(page, words):
    return page.ask("return document.getElementById('mirror').textContent.includes(arguments[0])", words)


def reads(page, words):
    page.until(lambda: shows(page, words), f"the page shows “{words}”", looks=300)


def press(page, label):
    """Presses the button whose label begins so. Unlike the accessibility tree, this works in frames and in Firefox."""
    page.until(lambda: page.ask("""const button = [...document.querySelectorAll("#mirror button:not([aria-disabled])")]
            .find((element) => element.textContent.startsWith(arguments[0]));
        button?.click();
        return Boolean(button)""", label), f"a button “{label}”", looks=300)
    page.settles()
    page.settles()


def download(page, *labels):
    """Presses the buttons, and returns the file that the browser is then asked to download."""
    page.ask("window.downloaded = null; save = (blob) => { window.downloaded = blob; }")
    for label in labels:
        press(page, label)
    page.until(lambda: page.ask("return Boolean(downloaded)"), "a download")
    return page.ask("return downloaded.text()")


def download_web_page(page):
    return download(page, "Menu", "File", "Save as a web page")


def open_from_disk(page, folder, html):
    path = pathlib.Path(folder, "from a mail.html")
    path.write_text(html, encoding="utf-8")
    page.open(path.as_uri())


def students_page(page):
    drop(page, {"teacher.json": ASSIGNMENT})
    return download(page, "Save the students’ web page")


def fill(page, label, text):
    """Fills a field as a screen reader does."""
    page.until(lambda: page.ask("""const input = [...document.querySelectorAll("#mirror input")]
            .find((element) => element.getAttribute("aria-label") === arguments[0]);
        if (input) Object.assign(input, { value: arguments[1] }).dispatchEvent(new Event("input", { bubbles: true }));
        return Boolean(input)""", label, text), f"a field “{label}”", looks=300)
    page.settles()
    page.settles()


def enter_name(page, name):
    reads(page, TITLE)
    fill(page, "Your name or student number", name)
    press(page, "Open my tasks")


def sign_in(page, name="7"):
    """Signs in on a device that nobody else uses."""
    enter_name(page, name)
    page.until(lambda: shows(page, "other people") or shows(page, "Close my answers"), "the question, or the tasks")
    if shows(page, "other people"):
        press(page, "No, only I")


def enter_pin(page, pin):
    fill(page, "PIN", pin)
    press(page, "Open my tasks")


def answer(page, task):
    press(page, f"{task}. ")
    press(page, "Yes")
    press(page, "Back")


def tasks_in(hand_in):
    payload = base64.urlsafe_b64decode(hand_in.strip(".\n").split(":")[-1] + "==")
    return [answer[0] for answer in json.loads(payload[payload.index(b"{"):])["answers"]]


class QuietHandler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


@contextlib.contextmanager
def course_site(page, html):
    """Serves the file as a learning platform does: by itself, and in a frame of the course's page."""
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "homework.html").write_text(html, encoding="utf-8")
        pathlib.Path(folder, "course.html").write_text('<iframe src="homework.html" width="1000" height="700">')
        handler = functools.partial(QuietHandler, directory=folder)
        with http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            yield f"http://{page.host}:{server.server_address[1]}/"
            server.shutdown()


def open_deaf_tab(page, address):
    """The tab hears nothing of the others, as if all answered at once. So it has to merge when it writes."""
    page.browser.switch_to.new_window("tab")
    page.browser.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": """
        window.BroadcastChannel = class extends BroadcastChannel { set onmessage(_) {} };
        for (const type of ["focus", "visibilitychange"])
            addEventListener(type, (event) => event.stopImmediatePropagation(), true)"""})
    page.open(address)
    return page.browser.current_window_handle


@test(link="#place=teach", site=True)
def homework_in_two_tabs_and_a_frame_keeps_every_answer(page):
    browser = page.browser
    with course_site(page, students_page(page)) as site:
        page.open(site + "homework.html")
        sign_in(page)
        first = browser.current_window_handle
        page.has_stored('"pin"', "practice.json")
        second = open_deaf_tab(page, site + "homework.html")
        sign_in(page)

        browser.switch_to.new_window("tab")
        browser.get(site + "course.html")
        browser.switch_to.frame(0)
        sign_in(page)
        answer(page, 1)
        browser.switch_to.window(first)
        answer(page, 2)
        reads(page, "2 of 4")
        browser.switch_to.window(second)
        reads(page, "0 of 4")
        answer(page, 3)
        reads(page, "3 of 4")

        for window in first, second:
            browser.switch_to.window(window)
            browser.refresh()
            sign_in(page)
            assert tasks_in(download(page, "Save a copy")) == ["a", "b", "c"]


@test(link="#place=teach", site=True)
def a_pin_guards_answers_and_closing_them_signs_out_every_tab(page):
    browser = page.browser
    with course_site(page, students_page(page)) as site:
        page.open(site + "homework.html")
        first = browser.current_window_handle
        enter_name(page, "Li Wei")
        press(page, "Yes. Guard")
        for label in "PIN", "The same PIN again":
            fill(page, label, "4815")
        press(page, "Use this PIN")
        answer(page, 1)
        page.has_stored('"a":["', "practice.json")

        browser.switch_to.new_window("tab")
        second = browser.current_window_handle
        page.open(site + "homework.html")
        enter_name(page, "li wei")
        enter_pin(page, "1234")
        reads(page, "That PIN is wrong")
        enter_pin(page, "4815")
        reads(page, "1 of 4")
        press(page, "1. ")
        deaf = open_deaf_tab(page, site + "homework.html")
        enter_name(page, "Li Wei")
        enter_pin(page, "4815")
        reads(page, "1 of 4")

        browser.switch_to.window(first)
        assert tasks_in(download(page, "Close my answers", "Save them first")) == ["a"]
        press(page, "Remove them")
        page.has_stored('"work":{}', "practice.json")
        browser.switch_to.window(deaf)
        press(page, "2. ")
        press(page, "Yes")
        for window in deaf, second, first:
            browser.switch_to.window(window)
            reads(page, "Open my tasks")
            assert not shows(page, "Wei") and not shows(page, "wei")
        page.reload()
        sign_in(page, "Li Wei")
        reads(page, "0 of 4")


@test(link="#place=teach", site=True, keeps=False)
def the_home_page_of_the_students_page_leads_to_the_assignment_even_if_nothing_is_stored(page):
    with course_site(page, students_page(page)) as site:
        page.open(site + "homework.html")
        reads(page, "Open my tasks")
        press(page, "Home page")
        page.until(lambda: "place=learn" in page.link(), "the address of the home page")
        page.reload()
        press(page, "Open the assignment: " + TITLE)
        sign_in(page)
        reads(page, "0 of 4")


@test(link="file:", firefox=True)
def homework_in_one_file_is_done_from_the_disk_and_marked(page):
    blank = page.browser.current_url.split("#")[0]
    html = students_page(page)
    with tempfile.TemporaryDirectory() as folder:
        open_from_disk(page, folder, html)
        assert page.ask("return JSON.parse(carried.text).for_students")
        sign_in(page, "Bob O’Neil")
        answer(page, 2)
        page.has_stored('"b":["', "practice.json")
        page.open(page.browser.current_url + "?again")
        sign_in(page, "Bob O'Neil")
        hand_in = download(page, "Save a copy")
        assert download_web_page(page) == html, "a page writes itself exactly, and without any answers"
    assert tasks_in(hand_in) == ["b"]
    page.open(blank)
    drop(page, {"teacher.json": ASSIGNMENT, "answers.txt": hand_in.encode()})
    page.tells("Bob O’Neil: ")


@test(link="#place=teach")
def homework_warns_for_as_long_as_the_browser_stores_nothing(page):
    drop(page, {"students.json": json.dumps(json.loads(ASSIGNMENT) | {"for_students": True}).encode()})
    sign_in(page)
    page.ask("""window.put = IDBObjectStore.prototype.put;
        IDBObjectStore.prototype.put = function () { this.transaction.abort(); }""")
    answer(page, 4)
    reads(page, "cannot be stored")
    assert tasks_in(download(page, "Save a file")) == ["d"]
    assert shows(page, "cannot be stored")
    may_leave = "return dispatchEvent(new Event('beforeunload', { cancelable: true }))"
    assert not page.ask(may_leave)
    page.ask("IDBObjectStore.prototype.put = put")
    page.has_stored('"d":["', "practice.json")
    page.until(lambda: not shows(page, "cannot be stored"), "the warning goes")
    assert page.ask(may_leave)


@test(link="#place=teach", keeps=False, firefox=True)
def homework_can_be_done_with_cookies_blocked(page):
    with course_site(page, students_page(page)) as site:
        page.open(site + "homework.html")
        sign_in(page)
        answer(page, 1)
        reads(page, "cannot be stored")
        assert tasks_in(download(page, "Save a file")) == ["a"]


@test(link="#place=teach")
def a_page_without_javascript_says_so(page):
    def visible_links():
        is_on_top = """const message = document.querySelector("#no-scripts p"), box = message.getBoundingClientRect();
            return document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2) === message"""
        assert page.ask(is_on_top), "nothing covers the message"
        assert page.ask("return document.getElementById('bar').offsetWidth") == 0
        return page.ask("return [...document.links].filter((link) => link.offsetWidth).length")

    assert page.ask("return getComputedStyle(document.getElementById('no-scripts')).display") == "none"
    with course_site(page, students_page(page)) as site:
        page.browser.execute_cdp_cmd("Emulation.setScriptExecutionDisabled", {"value": True})
        page.browser.refresh()
        assert visible_links() == 2
        page.browser.get(site + "homework.html")
        assert visible_links() == 0, "a saved page has no reading pages beside it"


@test(link="#scenario=story&at=600")
def a_run_and_a_lesson_made_from_it_open_from_one_file(page):
    page.press("2", "k")
    page.has_stored('"kill"')
    state = page.state()
    with tempfile.TemporaryDirectory() as folder:
        open_from_disk(page, folder, download_web_page(page))
        assert page.state()[0] == state[0] and '"kill","node":"B"' in page.state()[1], (state, page.state())
        for label in "Menu", "File", "Save this run as a lesson":
            press(page, label)
        page.ask("send_event('text', 'B is down.')")
        download(page, "Save and play")
        page.tells("B is down.")
        open_from_disk(page, folder, download_web_page(page))
        page.tells("B is down.")
