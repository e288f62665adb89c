"""A lecture in the page survives the keys of a clicker, and a reload."""

import json
import tempfile

from selenium.webdriver.common.keys import Keys

from one_file_test import download, open_from_disk, press, reads, shows
from practice_test import drop
from promise import test

PLAN = json.dumps({"lecture": 1, "items": [{"item": "challenge=make-e-the-leader"}]}).encode()
QUESTION = "will C vote for E"


def reload_at_the_question(page):
    page.tells("Get it elected")
    page.press(Keys.PAGE_DOWN, Keys.PAGE_DOWN)
    page.tells(QUESTION)
    page.browser.refresh()
    page.tells(QUESTION)


def f5_reloads(page):
    return page.ask("""const key = (type) =>
            new KeyboardEvent(type, { code: "F5", key: "F5", bubbles: true, cancelable: true });
        return [key("keydown"), key("keyup")].map((event) => canvas.dispatchEvent(event))[0]""")


@test(link="#topic=lecture-45&lang=en")
def a_lecture_survives_a_reload_and_the_keys_of_a_clicker(page):
    page.ask("window.locks = 0; navigator.wakeLock.request = async () => (++locks, { release: () => --locks })")
    press(page, "Start the lecture")
    page.until(lambda: page.ask("return locks") == 1, "the screen stays awake")
    press(page, "How Raft works")
    press(page, "Leave the lecture")
    page.until(lambda: page.ask("return locks") == 0 and "item=" not in page.link(), "the screen may sleep again")
    assert f5_reloads(page)

    press(page, "Challenge · Make E the leader")
    reload_at_the_question(page)
    assert not f5_reloads(page)
    page.press(Keys.ESCAPE, ".")
    page.until(lambda: page.colors((20, 20), (640, 400)) == [[0, 0, 0]] * 2, "the screen is black", looks=50)
    page.press(".", Keys.PAGE_UP, Keys.PAGE_UP, Keys.PAGE_UP)
    page.tells("every new leader has all committed entries")


@test(link="#topic=lecture-45&item=1&lang=en")
def a_refused_wake_lock_is_requested_again_at_the_next_key_or_click(page):
    # Like Safari, this browser grants a lock only while it handles an action of the user.
    page.browser.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": """
        window.requests = window.locks = 0;
        navigator.wakeLock.request = async () => {
            ++requests;
            if (!["keydown", "pointerup"].includes(window.event?.type)) throw new DOMException("", "NotAllowedError");
            ++locks;
            return { release: () => --locks };
        }"""})
    for act in (lambda: page.press(Keys.PAGE_DOWN), lambda: page.browser.find_element("id", "stage").click()):
        page.reload()
        page.until(lambda: page.ask("return requests") > 0, "the page asks for a lock")
        page.settles()
        assert page.ask("return [requests, locks]") == [1, 0]
        act()
        act()
        assert page.ask("return [requests, locks]") == [2, 1]


@test(link="#place=teach&lang=en", keeps=False)
def a_shared_plan_survives_a_reload_even_if_the_browser_stores_nothing(page):
    drop(page, {"plan.json": PLAN})
    html = download(page, "Save as a web page")
    press(page, "Share a link")
    page.until(lambda: page.ask("return document.getElementById('share').open"), "the page offers the link")
    link = page.ask("return document.querySelector('#share input').value")
    page.browser.get("about:blank")
    page.open(link)
    press(page, "Start the lecture")
    reload_at_the_question(page)
    with tempfile.TemporaryDirectory() as folder:
        open_from_disk(page, folder, html)
        press(page, "Start the lecture")
        reload_at_the_question(page)


@test(link="#place=teach&lang=en")
def a_saved_page_offers_the_plan_that_was_changed_in_it(page):
    drop(page, {"plan.json": PLAN})
    html = download(page, "Save as a web page")
    with tempfile.TemporaryDirectory() as folder:
        open_from_disk(page, folder, html)
        for label in "Change the plan", "Remove from the plan":
            press(page, label)
        page.has_stored('items\\": []', "plans.json")
        page.browser.get("about:blank")
        open_from_disk(page, folder, html)
        reads(page, "Make E the leader")
        press(page, "You have changed this plan")
        page.until(lambda: not shows(page, "Make E the leader"), "the changed plan is open")
