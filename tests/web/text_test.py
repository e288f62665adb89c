"""Text fields, which the browser edits. Each test compares what the program has taken with what a person expects."""

import json
import random
import time

from selenium.webdriver.common.keys import Keys

from accessibility_test import Reader, has_no_serious_violations
from one_file_test import press, reads
from promise import test

ESSAY = "#essay=core&lang=en"
ANSWER = "Your answer"
PHONE = {"size": (393, 660), "touch": True}
PARAGRAPH = "Random timeouts resolve split votes. 随机超时可以化解选票被瓜分的情况。" * 4
FIELD = "[...document.querySelectorAll('#mirror .field')].find((one) => one.ariaLabel?.startsWith(arguments[0]))"


def box_of(page, label):
    """Waits for the field whose name begins so."""
    page.until(lambda: page.ask(f"return Boolean({FIELD}?.style.width)", label), f"a field “{label}”")
    page.settles()
    return page.ask(f"return {FIELD}.getBoundingClientRect().toJSON()", label)


def middle_of(page, label):
    box = box_of(page, label)
    return round(box["x"] + box["width"] / 2), round(box["y"] + box["height"] / 2)


def edits(page, label):
    script = f"const field = {FIELD}; return field === document.activeElement && field.matches('.is-shown')"
    page.until(lambda: page.ask(script, label), f"“{label}” has the focus and is visible", looks=200)


def click_into(page, label):
    page.mouse_click(*middle_of(page, label))
    edits(page, label)


def paste(page, text):
    """Puts the text on the real clipboard, and pastes it from there."""
    page.ask("""addEventListener("copy", (event) => {
        event.clipboardData.setData("text/plain", arguments[0]);
        event.preventDefault();
    }, { once: true })""", text)
    page.press(Keys.CONTROL + "c", Keys.CONTROL + "v")


def stored_essay(page):
    def find(value):
        if not isinstance(value, dict):
            return ""
        return value["timing"][0] if isinstance(value.get("timing"), list) else "".join(map(find, value.values()))

    return find(json.loads(page.ask("""const path = home + "/.local/state/raftarium/practice.json";
        const { FS } = raftarium;
        return FS.analyzePath(path).exists ? new TextDecoder().decode(FS.readFile(path)) : "{}" """)))


def has_essay(page, text, context=""):
    page.settles()
    assert stored_essay(page) == text, f"{context} {stored_essay(page)!r}, expected {text!r}"


def value(page):
    return page.ask("return document.activeElement.value")


@test(link="#place=practice&lang=en", firefox=True)
def a_pasted_row_of_a_spreadsheet_keeps_its_tabs_and_the_tab_key_moves_on(page):
    press(page, "Set up a situation")
    box_of(page, "A log")
    page.mouse_click(*page.ask("""const { x, y } = [...document.querySelectorAll("#mirror button")]
        .find((button) => button.textContent === "Paste as text").getBoundingClientRect();
        return [Math.round(x + 20), Math.round(y + 10)]"""))
    edits(page, "Logs as text")
    paste(page, "S1\t1\t1\t2")
    page.press(Keys.TAB)
    box_of(page, "S1 log")
    assert page.ask(f"return {FIELD}.value", "S1 log") == "1 1 2"
    assert page.ask(f"return {FIELD}.value", "Logs as text") == "S1\t1\t1\t2"
    assert page.ask("return document.activeElement.ariaLabel") != "Logs as text"


@test(link=ESSAY, firefox=True)
def ctrl_left_moves_by_a_word_in_a_text_field(page):
    click_into(page, ANSWER)
    page.type("Timeouts are random")
    page.press(Keys.CONTROL + Keys.LEFT)
    page.type("very ")
    has_essay(page, "Timeouts are very random")
    page.press(Keys.ESCAPE)
    page.until(lambda: page.ask("return document.activeElement === canvas"), "Escape leaves the field")
    has_essay(page, "Timeouts are very random")


@test(link=ESSAY, size=(500, 700), firefox=True)
def a_wrapped_text_survives_cutting_pasting_and_undoing(page):
    click_into(page, ANSWER)
    paste(page, PARAGRAPH)
    page.press(Keys.CONTROL + "a", Keys.CONTROL + "x")
    has_essay(page, "")
    page.press(Keys.CONTROL + "v")
    has_essay(page, PARAGRAPH)
    page.press(Keys.CONTROL + Keys.HOME)
    page.type("x" * 25)  # the words after it move down a line
    has_essay(page, "x" * 25 + PARAGRAPH)
    page.until(lambda: page.press(Keys.CONTROL + "z") or not value(page).startswith("x"), "undo goes on", looks=25)
    has_essay(page, PARAGRAPH)
    assert page.ask("const { scrollWidth, clientWidth } = document.activeElement; return scrollWidth <= clientWidth")


@test(link=ESSAY)
def typing_goes_on_after_a_paste_that_is_longer_than_the_window_and_the_wheel_scrolls_over_it(page):
    def scroll_back():
        page.until(lambda: box_of(page, ANSWER)["y"] < 0, "the page scrolls to the caret", looks=100)
        page.browser.execute_cdp_cmd("Input.dispatchMouseEvent",
                                     {"type": "mouseWheel", "x": 600, "y": 400, "deltaX": 0, "deltaY": -3000})
        page.until(lambda: box_of(page, ANSWER)["y"] == top, "the wheel scrolls back", looks=100)

    click_into(page, ANSWER)
    top = box_of(page, ANSWER)["y"]
    paste(page, "line\n" * 80)
    scroll_back()
    page.type("end")
    has_essay(page, "line\n" * 80 + "end")

    scroll_back()
    page.press(Keys.ESCAPE)
    page.mouse_click(600, round(top) + 10)
    edits(page, ANSWER)
    page.type("!")
    has_essay(page, "line!\n" + "line\n" * 79 + "end")
    assert box_of(page, ANSWER)["y"] == top, "a click does not scroll to where the caret was before"


@test(link=ESSAY, size=(500, 700), firefox=True)
def random_edits_give_the_same_text_as_in_a_plain_string(page):
    click_into(page, ANSWER)
    chance = random.Random(1)
    text, start, end, clipboard, earlier = "", 0, 0, None, {""}
    for step in range(60):
        edit = chance.choice(["type", "enter", "paste", "paste again", "backspace", "select", "cut", "undo"])
        inserted = None
        if edit == "type":
            page.type(inserted := chance.choice(["a", " ", "选", "举"]))
        elif edit == "enter":
            page.press(Keys.ENTER)
            inserted = "\n"
        elif edit == "paste again" and clipboard:
            page.press(Keys.CONTROL + "v")
            inserted = clipboard
        elif edit.startswith("paste"):
            paste(page, inserted := (clipboard := chance.choice(["S1\t1\t2\n", "\t", "𠮷", PARAGRAPH[:54]])))
        elif edit == "backspace":
            page.press(Keys.BACKSPACE)
            start, inserted = max(0, start - 1) if start == end else start, ""
        elif edit == "select":  # Firefox takes an extra step where a line wraps
            page.press(*[Keys.SHIFT + Keys.LEFT] * chance.randint(1, 4))
            start, end = page.ask("""const { value, selectionStart, selectionEnd } = document.activeElement;
                return [selectionStart, selectionEnd].map((end) => [...value.slice(0, end)].length)""")
        elif edit == "cut" and start < end:
            page.press(Keys.CONTROL + "x")
            clipboard, inserted = text[start:end], ""
        elif edit == "undo":  # each browser has its own idea of how much that takes back
            page.press(Keys.CONTROL + "z", Keys.CONTROL + Keys.END)
            text = value(page)
            assert text in earlier, (step, text)
            start = end = len(text)
        if inserted is not None:
            earlier.add(text[:start] + text[end:])
            text = text[:start] + inserted + text[end:]
            earlier.add(text)
            start = end = start + len(inserted)
        has_essay(page, text, f"step {step}, {edit}:")


@test(link=ESSAY, **PHONE)
def a_phone_gets_a_long_touch_on_a_text_field_and_its_caret_stays_in_view(page):
    at = middle_of(page, ANSWER)
    page.ask("""window.events = [];
        for (const type of ["pointerdown", "touchstart", "contextmenu"])
            addEventListener(type, (event) => events.push([type, event.target.tagName, event.defaultPrevented]))""")
    page.finger("touchStart", at)
    time.sleep(0.8)  # on the canvas, that would be a long touch
    # The emulation opens no menu for any element, so this sends the event by which a phone asks for it.
    page.ask("""document.elementFromPoint(...arguments)
        .dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, cancelable: true }))""", *at)
    page.finger("touchEnd")
    edits(page, ANSWER)
    expected = [[kind, "TEXTAREA", False] for kind in ("pointerdown", "touchstart", "contextmenu")]
    assert page.ask("return events") == expected, "the field gets them all, and the page cancels none"

    def shows_last_line():
        return page.ask("""const field = document.activeElement, { x, y, height } = field.getBoundingClientRect();
            const line = y + height * (arguments[0] - 0.5) / (arguments[0] + 1); // the field has one spare line
            return line < innerHeight && document.elementFromPoint(x + 20, line) === field""", 21)

    page.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride",  # the keyboard takes the rest
                                 {"width": 393, "height": 330, "deviceScaleFactor": 2, "mobile": True})
    page.type("a\n" * 20 + "b")
    has_essay(page, "a\n" * 20 + "b")
    page.until(shows_last_line, "the line with the caret is in view", looks=100)

    # A swipe that begins on the field scrolls the page, and the next letter brings the caret back.
    page.finger("touchStart", (200, 100))
    for y in range(130, 320, 30):
        page.finger("touchMove", (200, y))
    page.finger("touchEnd")
    page.until(lambda: not shows_last_line(), "the page scrolls", looks=100)
    page.type("c")
    page.until(shows_last_line, "the caret is in view again", looks=100)


@test(link="#place=learn&lang=en", firefox=True)
def find_gets_text_from_the_first_key_on_and_keeps_its_own_keys(page):
    page.ask("""send_event("key", "KeyK", 1, 1); send_event("key", "KeyK", 0, 0); send_event("text", "can there")""")
    edits(page, "Ask a question")
    paste(page, "\tbe two\r\nleaders\r\n")
    assert value(page) == "can there be two leaders", value(page)
    page.press(Keys.DOWN, Keys.UP, Keys.ENTER)
    reads(page, "only in different terms")
    page.type("lease")  # Enter has selected the question
    assert value(page) == "lease", value(page)
    page.press(Keys.ESCAPE)
    page.until(lambda: page.ask("return document.activeElement === canvas"), "Escape closes the dialog")


@test(link="#lab=failover&nodes=3&trials=5&lang=en", firefox=True)
def a_click_selects_the_text_of_a_number_and_the_program_may_rewrite_it(page):
    click_into(page, "Nodes")
    page.type("7 ")
    assert value(page) == "7 ", value(page)
    page.press(Keys.ENTER)
    page.until(lambda: "nodes=7" in page.link(), "Enter accepts the value")
    page.until(lambda: page.ask(f"return {FIELD}.value", "Nodes") == "7", "the field has the program's text")


@test(link="#place=your-raft&lang=en")
def a_text_that_is_only_for_reading_can_be_selected_but_not_changed(page):
    Reader(page).act(Reader(page).find("textbox", "Trace your own Raft"), "this.blur()")  # scrolls to it
    click_into(page, "Trace your own Raft")
    example = value(page)
    page.press(Keys.CONTROL + "a", Keys.DELETE)
    assert page.ask("return document.activeElement.selectionEnd") == len(example) > 0
    assert value(page) == example
    has_no_serious_violations(page)


@test(link="#lesson=state-machines&beat=3&lang=en")
def a_field_for_digits_takes_no_letters_and_leaves_the_keys_of_a_clicker_alone(page):
    page.press(Keys.SHIFT + "h")
    page.until(lambda: page.ask("return document.activeElement.inputMode") == "numeric", "a field has the focus")
    page.type("x4y")
    paste(page, "a2")
    page.until(lambda: value(page) == "42", "only the digits arrive", looks=100)
    page.type(Keys.TAB + "7")
    counts = page.ask("return [...document.querySelectorAll('#mirror .field')].map((field) => field.value)")
    assert counts[:2] == ["42", "7"], counts
    page.press(Keys.PAGE_DOWN)
    page.until(lambda: not page.ask("return document.querySelector('#mirror .field')"), "the answer is shown")


@test(link=ESSAY, **PHONE)
def a_tap_on_the_canvas_ends_the_editing_and_a_dialog_covers_a_field(page):
    at = middle_of(page, ANSWER)
    page.finger_tap(at)
    edits(page, ANSWER)
    page.browser.execute_cdp_cmd("Input.imeSetComposition", {"text": "word", "selectionStart": 4, "selectionEnd": 4})
    page.finger_tap((200, 640))
    page.until(lambda: page.ask("return document.activeElement === canvas"), "the keyboard goes away", looks=100)
    has_essay(page, "word")
    page.press(Keys.F1)
    page.until(lambda: page.ask("return document.elementFromPoint(...arguments) === canvas", *at), "the help is on top")


@test(link="#place=learn&lang=en", firefox=True)
def the_element_of_a_secret_holds_only_a_mask(page):
    page.ask("""const { show } = fields;
        fields.show = (list, is_settled) => show(list.map((field) => ({ ...field, is_secret: true })), is_settled)""")
    page.press(Keys.CONTROL + "k")
    edits(page, "Ask a question")
    page.type("1294" + Keys.LEFT + Keys.BACKSPACE + "3" + Keys.HOME + Keys.DELETE + "0")
    page.settles()
    assert page.ask("return document.activeElement.field.text") == "0234", "that is what the program has"
    assert value(page) == "****"
