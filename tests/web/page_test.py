#!/usr/bin/env python3
"""page_test.py FOLDER [WORD…]: the program as a page, in Chromium and Firefox, driven as a person would drive it.

FOLDER is what ./dev web built; WORDs choose the tests that have them in their names. Each function below that is marked as a test is a promise of the page.
"""

import pathlib
import sys
import threading
import time
import traceback

from selenium.webdriver.common.action_chains import ActionChains
from selenium.webdriver.common.keys import Keys

import accessibility_test  # noqa: F401 (marks its tests)
import drawing_test  # noqa: F401 (marks its tests)
import film_test  # noqa: F401 (marks its tests)
import kept_files_test  # noqa: F401 (marks its tests)
import lab_test  # noqa: F401 (marks its tests)
import lecture_test  # noqa: F401 (marks its tests)
import one_file_test  # noqa: F401 (marks its tests)
import practice_test  # noqa: F401 (marks its tests)
import stage_test  # noqa: F401 (marks its tests)
import text_test  # noqa: F401 (marks its tests)
from page import Page
from promise import TESTS, test

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "app" / "platform" / "web"))
import serve  # noqa: E402 (the server of ./dev web --serve)

FOLDER = pathlib.Path(sys.argv[1]).resolve()


@test(link="#lesson=walkthrough", firefox=True)
def a_lesson_goes_on_by_enter_and_back_by_the_browser(page):
    page.tells("one computer")
    page.press(Keys.ENTER)
    page.until(lambda: "beat=2" in page.link(), "the second beat has an address")
    page.browser.back()
    page.tells("one computer")


@test(link="#lesson=walkthrough")
def one_press_goes_on_however_long_a_beat_has_been_over(page):
    for beat in range(2, 6):
        page.press(Keys.ENTER)
        page.until(lambda: f"beat={beat}&" in page.link() + "&", f"one press leads to beat {beat}")
        page.rests()


@test(firefox=True)
def the_browser_goes_back_and_forward_through_the_screens_and_keeps_a_run(page):
    def arrives_at(parameter):
        page.until(lambda: parameter in page.link(), f"the address has {parameter}")

    page.tells("five computers")
    page.ask("location.hash = 'scenario=story&at=300'")
    page.until(lambda: "at=300" in page.state()[0], "the scenario is open")
    page.press("2", "k")
    arrives_at("place=play")
    page.press("e")
    arrives_at("place=practice")
    page.browser.back()
    page.until(lambda: '"kill"' in page.state()[1], "the run is as the user left it")
    page.browser.back()
    page.tells("five computers")
    page.browser.forward()
    page.until(lambda: '"kill"' in page.state()[1], "Play still has the run")
    page.browser.forward()
    page.tells("Practice")
    page.press(Keys.ESCAPE)  # the program's own Back adds no entry
    arrives_at("place=play")
    page.browser.back()
    page.tells("five computers")


@test(link="#lesson=walkthrough&beat=12&lang=zh", firefox=True)
def a_link_opens_a_beat_in_a_language(page):
    page.tells("领导者")
    assert "beat=12" in page.link()


@test(link="#scenario=story&at=300", firefox=True)
def the_run_in_a_link_is_the_run_that_was_seen(page):
    page.press("2", "k")
    page.tells("B")
    words, run = page.state()
    assert '"kill"' in run and "at=300" in words, (words, run)
    packed = page.ask("""return through(new TextEncoder().encode(arguments[0]), new CompressionStream('deflate'))
        .then((bytes) => to_base64url(new Uint8Array(bytes)))""", run)
    page.open(page.browser.current_url.split("#")[0] + "?again#run=" + packed + "&" + words)
    assert page.state() == [words, run]


@test(link="#run=eJzNOTSENSE")
def a_broken_link_is_told_in_one_line(page):
    what = page.ask("return document.getElementById('what').textContent")
    assert "link: run" in what and "\n" not in what, what


@test(size=(360, 740), link="#scenario=story&at=420", touch=True)
def a_finger_selects_and_rests_for_the_menu(page):
    page.settles()
    node_c, kill_c = page.stage()["nodes"][2]["at"], (110, 459)
    page.finger_tap(node_c)
    page.press("z")
    page.until(lambda: '"pause"' in page.state()[1], "a tap selected the node that the key is for")
    page.finger("touchStart", node_c)
    time.sleep(0.8) # it rests
    page.finger("touchEnd")
    page.rests()
    page.finger_tap(kill_c)
    page.until(lambda: '"kill"' in page.state()[1], "the menu is there and answers")


@test(size=(360, 740), link="#scenario=story&at=420&lang=en", touch=True)
def a_short_tap_is_one_however_late_a_busy_phone_tells_its_end(page):
    page.press("2")
    page.ask("""const empty = { pointerType: "touch", pointerId: 7, clientX: 180, clientY: 540, bubbles: true, cancelable: true };
        canvas.dispatchEvent(new PointerEvent("pointerdown", empty)); window.end = new PointerEvent("pointerup", empty)""") # made now
    page.until(lambda: page.ask("return call('menu_open', page)"), "it was taken for a long one")
    page.ask("canvas.dispatchEvent(end)")
    page.press("z")
    page.notes("Tap a node first") # a tap on the empty stage leaves nothing selected


@test(size=(360, 740), link="#scenario=story&at=600", touch=True)
def a_phone_writes_its_words_anew_with_each_letter(page):
    page.settles()
    number = page.stage()["value"]
    page.finger_tap(number)
    assert page.ask("return document.activeElement.tagName") == "INPUT", "the keyboard comes with the touch itself"
    for written in ("1", "12", "13"):
        page.browser.execute_cdp_cmd("Input.imeSetComposition", {"text": written, "selectionStart": 2, "selectionEnd": 2})
    page.browser.execute_cdp_cmd("Input.insertText", {"text": "13"})
    page.press(Keys.ENTER)
    page.until(lambda: '"SET 13"' in page.state()[1], f"the client asks for what was written: {page.state()[1]}")


@test(link="#scenario=story&at=300")
def an_input_method_gets_keys_only_in_a_text_field_and_corrects_only_its_own_letters(page):
    def text():
        page.settles()
        page.settles()
        return page.ask("return document.activeElement.matches('input.is-shown') ? document.activeElement.field.text : null")

    assert text() is None
    page.press(Keys.CONTROL + "k")
    assert text() == ""
    page.browser.execute_cdp_cmd("Input.insertText", {"text": "选举"})
    for pinyin in ("c", "cj", "c", "chao shi"):
        page.browser.execute_cdp_cmd("Input.imeSetComposition", {"text": pinyin, "selectionStart": len(pinyin), "selectionEnd": len(pinyin)})
        page.settles()
    page.browser.execute_cdp_cmd("Input.insertText", {"text": "超时"})
    assert text() == "选举超时"
    page.press(Keys.ESCAPE)
    assert text() is None


@test()
def a_first_visit_loads_less_than_2_4_megabytes(page):
    addresses = page.ask("return performance.getEntriesByType('resource').map((entry) => entry.name)")
    names = {"index.html", *(address.rpartition("/")[2] for address in addresses)}
    assert {"raftarium.wasm", "raftarium.data"} < names, names
    size = sum(min(form.stat().st_size for form in FOLDER.glob(name + "*")) for name in names)
    assert size < 2_400_000, size


@test(size=(360, 740), link="#scenario=story&at=4100", touch=True)
def a_finger_moves_what_is_longer_than_the_screen(page):
    page.press("w")
    page.rests()
    before = page.picture()
    page.finger("touchStart", (180, 600))
    for y in range(580, 300, -40):
        page.finger("touchMove", (180, y))
    page.finger("touchEnd")
    page.rests()
    assert page.picture() != before


@test(link="#lesson=walkthrough&beat=9&lang=en")
def back_and_forward_lead_through_the_beats_in_any_language(page):
    page.press(Keys.ENTER, "l")
    page.until(lambda: "beat=10" in page.link() and "lang=zh" in page.link(), "the next beat, in Chinese")
    page.browser.back()
    page.until(lambda: "beat=9" in page.link() and "lang=zh" in page.link(), "back is one step, and still in Chinese")
    page.browser.forward()
    page.until(lambda: "beat=10" in page.link(), "and the way on is still there")


@test()
def a_frame_in_a_course_page_leaves_that_its_keys_and_follows_its_word(page):
    page.browser.get(page.browser.current_url.split("#")[0] + "qrcode.js") # a page of its own, with nothing in it that runs
    page.ask("""document.body.innerHTML = '<input id="own"><iframe width="900" height="600"></iframe>';
        document.getElementById("own").focus();
        window.ready = 0;
        addEventListener("message", (event) => { ready += event.data.raftarium === "ready"; });
        document.querySelector("iframe").onload = () => frames[0].postMessage({ raftarium: "next" }, "*");
        document.querySelector("iframe").src = "/#lesson=walkthrough&beat=9&panels=none" """)
    beat = "return frames[0].location.hash.match(/beat=([0-9]+)/)?.[1]"
    page.until(lambda: page.ask("return ready") == 1, "the frame says when it listens")
    page.until(lambda: page.ask(beat) == "10", "what was said before is not lost")
    page.press(*"hello")
    assert page.ask("return document.getElementById('own').value") == "hello"
    page.ask("frames[0].eval('postMessage({ raftarium: \"#scenario=story\" })')") # only the course page may say this
    page.ask("frames[0].postMessage({ raftarium: 'next' }, '*')")
    page.until(lambda: page.ask(beat) == "11", "it goes on when it is told to")
    ActionChains(page.browser).click(page.browser.find_element("tag name", "iframe")).perform()
    page.until(lambda: page.ask("return document.activeElement.tagName") == "IFRAME", "whoever clicks into it is there")
    page.press(Keys.ESCAPE, Keys.ESCAPE)
    page.until(lambda: page.ask("return frames[0].eval('left')"), "Escape leads out")
    page.press(Keys.TAB)
    page.until(lambda: page.ask("return document.activeElement.tagName") != "IFRAME", "and Tab goes on in the course page", looks=40)


@test(size=(800, 600))
def a_course_page_scrolls_past_its_frames(page):
    page.browser.get(page.browser.current_url.split("#")[0] + "qrcode.js") # a page of its own, with nothing in it that runs
    page.ask("""document.body.innerHTML = '<iframe width="700" height="500"></iframe><p style="height: 3000px"></p>';
        window.ready = 0;
        addEventListener("message", (event) => { ready += event.data.raftarium === "ready"; });
        document.querySelector("iframe").src = "/#scenario=story&at=600" """)
    page.until(lambda: page.ask("return ready") == 1, "the frame is there")
    ActionChains(page.browser).click(page.browser.find_element("tag name", "iframe")).perform() # and has the keys
    page.browser.execute_cdp_cmd("Input.dispatchMouseEvent", {"type": "mouseWheel", "x": 300, "y": 250, "deltaX": 0, "deltaY": 200})
    page.until(lambda: page.ask("return scrollY") > 0, "the wheel scrolls the course page")
    page.press(Keys.TAB)
    page.until(lambda: page.ask("return document.activeElement.tagName") != "IFRAME", "Tab leads out of the frame", looks=40)


@test(link="#scenario=story&at=600&lang=en", firefox=True)
def a_listener_hears_what_is_selected_and_where_one_types(page):
    heard = lambda words: page.until(lambda: words in page.ask("return document.getElementById('focus').textContent"),
                                     f"it says “{words}”: {page.ask('return document.getElementById(`focus`).textContent')}")
    assert page.ask("return document.querySelector('[role=application] [aria-live]').textContent"), "else Orca keeps the keys for itself"
    page.press("2")
    heard("Node B")
    heard("term")
    page.press("c")
    heard("press Enter")
    page.press(Keys.ESCAPE, "w")
    heard("?")


@test(link="#scenario=story&at=300", firefox=True)
def a_shared_link_is_there_to_copy_for_a_course_page_and_as_a_picture(page):
    page.press("2", "k")
    page.tells("B")
    page.ask("send_event('share_run')")
    page.until(lambda: page.ask("return document.getElementById('share').open"), "the page offers the link")
    link, frame = page.ask("return [...document.querySelectorAll('#share input')].map((field) => field.value)")
    assert "#run=" in link and "at=300" in link, link
    assert frame.startswith("<iframe src=") and link.replace("&", "&amp;") in frame, frame
    page.until(lambda: page.ask("return document.querySelector('#share img').naturalWidth") > 0, "it is a QR code, too")


@test(size=(393, 660), link="#scenario=partition-and-heal&at=1450&lang=en&why=committed.B.3", touch=True)
def a_link_shows_the_answer_to_its_question_where_panels_have_no_room(page):
    page.rests()
    assert "committed" in page.ask("return document.getElementById('focus').textContent")
    assert page.ask("return call('closes', page)"), "Escape would close the panel: it is open"


@test(size=(393, 660), link="#lesson=walkthrough", touch=True)
def a_new_reader_reads_the_first_step_while_the_program_loads(page):
    def arrives(bytes_per_second):
        page.browser.execute_cdp_cmd("Network.emulateNetworkConditions", {
            "offline": False, "latency": 0, "downloadThroughput": bytes_per_second, "uploadThroughput": -1})

    # The four points in the middle are just inside and outside the node's lower and right edges.
    bar_ground_node_card = [(300, 5), (20, 300), (165, 300), (165, 314), (230, 235), (244, 235), (370, 560)]
    page.ask("localStorage.clear()")
    page.browser.execute_cdp_cmd("Network.enable", {})
    arrives(60_000)
    page.browser.get(page.browser.current_url.split("#")[0] + "?new#lesson=walkthrough")
    assert not page.ask("return document.getElementById('wait').hidden"), "the program is not here yet"
    assert "one computer" in page.ask("return document.elementFromPoint(150, 500).textContent")
    before = page.colors(*bar_ground_node_card)
    arrives(-1)
    page.until(lambda: page.ask("return document.getElementById('wait').hidden"), "the program is here")
    page.rests()
    after = page.colors(*bar_ground_node_card)
    assert before == after, f"it draws the same in the same place: {before}, {after}"


@test(link="#lesson=walkthrough&lang=zh", firefox=True)
def the_chinese_letters_come_where_chinese_is_shown(page):
    loaded = "return performance.getEntriesByType('resource').some((one) => one.name.endsWith('chinese.otf'))"
    page.until(lambda: page.ask(loaded), "they are fetched")
    page.rests()
    page.press("l")
    page.tells("one computer")


@test(link="#scenario=story&at=300")
def a_page_where_nothing_moves_draws_nothing(page):
    assert page.frames_of_a_second("send_event('key', 'KeyD', 1, 0)") > 0, "it draws what is new"
    page.rests()


@test()
def the_worlds_of_all_lessons_and_scenarios_are_those_of_every_other_machine(page):
    def worlds(kind, name):
        page.ask("call('worlds', arguments[0])", f"/assets/{kind}/{name}.json")
        return page.told()

    for expected in sorted((HERE.parent / "lesson" / "golden").glob("*.txt")):
        assert worlds("lessons", expected.stem) == expected.read_text(encoding="utf-8"), expected.stem
    for line in (HERE.parent / "file" / "golden" / "worlds.txt").read_text(encoding="utf-8").splitlines():
        name, world = line.split()
        assert worlds("scenarios", name) == world, name


@test()
def stored_files_play_in_the_page_as_they_did(page):
    corrected = (HERE.parent / "compatibility" / "corrected.txt").read_text(encoding="utf-8").split()
    for table in sorted((HERE.parent / "compatibility").glob("*/worlds.txt")):
        for line in table.read_text(encoding="utf-8").splitlines():
            name, future, *moments = line.split()
            if not future.isdigit() or f"{table.parent.name}/{name}" in corrected: # a beat of a lesson, or a link
                continue
            page.ask("raftarium.FS.writeFile('/stored', arguments[0])", (table.parent / name).read_text(encoding="utf-8"))
            for at, world in (moment.split(":") for moment in moments):
                told = page.ask("call('branch_fingerprint', '/stored', ...arguments); return document.getElementById('live').textContent",
                                int(future), at)
                assert told == world, (name, future, at, told)


@test(link="#scenario=story&at=300", site=True, firefox=True)
def a_copied_run_opens_elsewhere_also_where_a_page_may_not_read_the_clipboard(page):
    page.press("2", "k")
    page.tells("B")
    page.press(Keys.CONTROL + "c")
    page.notes("copied as text")
    page.open(page.browser.current_url.split("#")[0] + "?again#scenario=story&at=300")
    assert '"kill"' not in page.state()[1]
    page.ask("services.openCopied()") # as the menu does
    page.until(lambda: page.ask("return document.getElementById('paste').open"), "it asks for the text")
    # A key that comes before the dialog is ready is lost, and pressed again.
    pasted = "const area = document.querySelector('#paste textarea'); area.select(); return area.value"
    page.until(lambda: page.ask(pasted) or page.press(Keys.CONTROL + "v"), "the text is on the clipboard")
    page.ask("document.querySelector('#paste button[value=open]').click()")
    page.until(lambda: '"kill"' in page.state()[1], "the run opens")


@test(link="#scenario=story&at=300")
def time_goes_on_after_a_file_dialog_that_closes_without_a_word_or_gives_a_file_that_cannot_be_read(page):
    stands = "return call('frame', page, performance.now() / 1000, 1280, 800, 1) > 0"
    page.ask("window.inputs = []; HTMLInputElement.prototype.click = function () { inputs.push(this); }")
    page.press(" ")
    page.press(Keys.CONTROL + "o")
    page.until(lambda: page.ask("return inputs.length") == 1 and page.ask(stands), "the run waits for the dialog")
    page.press(Keys.SHIFT)
    page.until(lambda: not page.ask(stands), "it goes on")
    page.press(Keys.CONTROL + "o")
    page.until(lambda: page.ask("return inputs.length") == 2 and page.ask(stands), "the run waits for the dialog")
    page.ask("""Object.defineProperty(inputs[1], "files", { value: [{ name: "gone.json", arrayBuffer: () => Promise.reject() }] });
        inputs[1].dispatchEvent(new Event("change"))""")
    page.notes("gone.json")
    page.until(lambda: not page.ask(stands), "it goes on")


@test(link="#scenario=story&at=300&lang=en")
def the_page_suits_ios_as_its_documentation_describes_it(page):
    def first_in_view_menu():
        page.click(1250, 24)
        page.press(Keys.DOWN, Keys.HOME, Keys.DOWN, Keys.DOWN, Keys.DOWN, Keys.RIGHT)
        page.settles()
        return page.ask("return document.getElementById('focus').textContent")

    assert first_in_view_menu() == "Full screen"
    page.browser.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": "delete Document.prototype.fullscreenEnabled"})
    page.open(page.browser.current_url.split("#")[0] + "?iphone#scenario=story&at=300&lang=en")
    assert page.ask("return getComputedStyle(canvas).webkitUserSelect") == "none", "a long touch selects nothing"
    assert first_in_view_menu() not in ("", "Full screen")
    page.ask("HTMLInputElement.prototype.click = function () { window.picker = this; }; choose()")
    assert page.ask("return picker.accept") == "", "the file picker disables no file"


@test(link="file:", firefox=True)
def one_file_from_the_disk_is_all_it_takes(page):
    page.tells("five computers")
    page.press(Keys.ENTER)
    page.tells("one computer")


@test(link="file:")
def the_page_carries_the_licence_texts_of_what_it_contains(page):
    for texts in ((FOLDER / "licences.txt").read_text(encoding="utf-8"),
                  page.ask("return document.getElementById('licences').textContent")):
        for author in ("Omar Cornut", "Niels Lohmann", "SIL OPEN FONT LICENSE", "Bitstream", "Kazuhiko Arase"):
            assert author.lower() in texts.lower(), author


@test(link="#lesson=walkthrough")
def a_lost_picture_comes_back(page):
    page.rests()
    before = page.picture()
    page.ask("""window.lose = document.getElementById('stage').getContext('webgl2').getExtension('WEBGL_lose_context');
        window.lose.loseContext()""")
    page.until(lambda: page.ask("return lost"), "the page notices")
    page.ask("window.lose.restoreContext()")
    page.until(lambda: page.picture() == before, "and draws all of it anew")
    page.press(Keys.ENTER)
    page.until(lambda: "beat=2" in page.link(), "the lesson goes on")


def name_of(act, browser):
    return act.__name__.replace("_", " ") + (", in Firefox" if "firefox" in browser else "")


def main():
    words = sys.argv[2:]
    selected = [(act, link, browser) for act, link, browser in TESTS if all(word in name_of(act, browser) for word in words)]
    if not selected:
        sys.exit("page_test.py: no test has all of these words in its name: " + " ".join(words))
    serve.Handler.log_message = lambda *_: None
    server = serve.server(FOLDER)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    failed = 0
    for act, link, browser in selected:
        name = name_of(act, browser)
        page = None
        try:
            page = Page(**browser)
            address = f"http://{page.host}:{server.server_address[1]}/"
            page.open((FOLDER / "raftarium.html").as_uri() if link == "file:" else address + link)
            act(page)
            page.has_no_errors()
            print("passed:", name, flush=True)
        except Exception as problem: # whatever a browser or its hand has to say
            failed += 1
            print("FAILED:", name, "\n   ", str(problem) or traceback.format_exc(), flush=True)
            if page:
                page.browser.save_screenshot(str(FOLDER.parent / "build-page" / f"{act.__name__}.png"))
        finally:
            if page:
                page.browser.quit()
    return 1 if failed else 0


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    sys.exit(main())
