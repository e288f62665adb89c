"""What the browser keeps between visits. page_test.py runs these tests, too."""

import json
import pathlib
import tempfile

from selenium.webdriver.common.keys import Keys

from one_file_test import download, download_web_page, press, reads, shows
from practice_test import drop
from promise import test

HERE = pathlib.Path(__file__).resolve().parent


@test(link="#scenario=story&at=300", firefox=True)
def a_run_is_kept_for_the_next_visit(page):
    page.press("2", "k")
    page.tells("B")
    page.has_stored('"kill"')
    page.open(page.browser.current_url.split("#")[0] + "?again")
    assert '"kill"' in page.stored_run()


@test(firefox=True)
def files_that_an_earlier_version_stored_are_all_there(page):
    """It kept them in the default folder of Emscripten, which other programs of the same site use as well."""
    folder = HERE.parent / "compatibility" / "1" / "kept"
    files = {f"/home/web_user/.{place}/raftarium/{name}": (folder / name).read_text(encoding="utf-8") for place, name in
             [("local/state", "last.json"), ("local/state", "last.1.json"), ("local/state", "lessons.json"), ("config", "settings.json")]}
    all_stored = {**files, "/home/web_user/other/game.sav": "of another program"}
    address = page.browser.current_url.split("#")[0]
    page.browser.get(address + "qrcode.js") # a page in which no program runs
    page.ask("return new Promise((done) => { indexedDB.deleteDatabase('raftarium').onsuccess = () => done(true); })")
    read_old = """new Promise((done) => {
        const opened = indexedDB.open("/home/web_user", 21);
        opened.onupgradeneeded = () => opened.result.createObjectStore("FILE_DATA").createIndex("timestamp", "timestamp");
        opened.onsuccess = () => {
            const change = opened.result.transaction("FILE_DATA", "readwrite"), store = change.objectStore("FILE_DATA");
            for (const [path, text] of Object.entries(FILES))
                store.put({ timestamp: new Date(1e12), mode: 0o100666, contents: new TextEncoder().encode(text) }, path);
            const keys = store.getAllKeys(), entries = store.getAll();
            change.oncomplete = () => {
                opened.result.close();
                done(Object.fromEntries(keys.result.map((key, i) => [key, new TextDecoder().decode(entries.result[i].contents)])));
            };
        };
    })"""
    page.ask("return " + read_old.replace("FILES", "arguments[0]"), all_stored)
    for visit in ("?first", "?second"):
        page.open(address + visit)
        for path, text in files.items():
            now = page.ask("""const path = home + arguments[0];
                return [new TextDecoder().decode(raftarium.FS.readFile(path)), raftarium.FS.stat(path).mtime.getTime()]""",
                           path.removeprefix("/home/web_user"))
            assert now == [text, 1e12], (visit, path, now)
        page.ask("return storage.sync()")
        page.rests()
    assert page.ask("return " + read_old.replace("FILES", "{}")) == all_stored, "the old folder is as it was"


@test()
def a_run_is_kept_on_a_phone_that_is_slow_to_begin(page):
    page.browser.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": """const own = IDBFactory.prototype.open;
        IDBFactory.prototype.open = function (...values) {
            const answer = own.apply(this, values), begun = Date.now();
            while (Date.now() < begun + 1500);
            return answer;
        }"""})
    page.open(page.browser.current_url.split("#")[0] + "?slow#scenario=story&at=300")
    page.press("2", "k")
    page.has_stored('"kill"')


@test(link="#scenario=story&at=300", site=True)
def two_tabs_on_a_plain_http_site_keep_both_runs(page):
    assert not page.ask("return isSecureContext")
    page.press("2", "k")
    page.has_stored('"kill"')
    first, address = page.browser.current_window_handle, page.browser.current_url.split("#")[0]
    page.browser.switch_to.new_window("tab")
    page.open(address + "?second#scenario=story&at=300")
    page.press("3", "z")
    page.has_stored('"pause"')
    page.has_stored('"kill"', "last.1.json")
    page.browser.close()
    page.browser.switch_to.window(first)
    page.until(lambda: '"pause"' in page.stored_run(), "the first tab hears of it")
    page.press("4", "k")
    page.has_stored('"kill"')
    page.has_stored('"pause"', "last.1.json")


@test(link="#scenario=story&at=300")
def two_tabs_that_store_at_the_same_instant_keep_both_runs(page):
    first, address = page.browser.current_window_handle, page.browser.current_url.split("#")[0]
    page.browser.switch_to.new_window("tab")
    page.open(address + "?second#scenario=story&at=300")
    second = page.browser.current_window_handle
    # This tab stores nothing until the test lets it, and so has not yet read the other's run when it records its own.
    page.ask("""window.own_transaction = IDBDatabase.prototype.transaction;
        IDBDatabase.prototype.transaction = () => { throw new Error("busy"); }""")
    page.press("3", "z")
    page.settles()
    page.browser.switch_to.window(first)
    page.press("2", "k")
    page.has_stored('"kill"')
    page.browser.switch_to.window(second)
    page.ask("IDBDatabase.prototype.transaction = own_transaction")
    page.has_stored('"pause"', "last.1.json")
    page.has_stored('"kill"')


@test()
def a_reloaded_tab_shows_its_own_run(page):
    browser, tabs = page.browser, {}
    with tempfile.TemporaryDirectory() as folder:
        for name in "Left", "Right":
            drop(page, {name + ".json": json.dumps({"raftarium": 9, "name": name, "now": 500, "until": 500}).encode()})
            page.until(lambda: name in browser.title, "the run is open")
            pathlib.Path(folder, name + ".html").write_text(download_web_page(page), encoding="utf-8")
        for name, key, node in ("Left", "2", "B"), ("Right", "3", "C"):
            browser.switch_to.new_window("tab")
            page.open(pathlib.Path(folder, name + ".html").as_uri())
            page.press(key, "k")
            page.has_stored(name)
            tabs[name] = browser.current_window_handle, [{"at": 500, "do": "kill", "node": node}]
        for name in "Left", "Right", "Left":
            tab, inputs = tabs[name]
            browser.switch_to.window(tab)
            page.reload()
            run = json.loads(page.state()[1])
            assert (run["name"], run["inputs"]) == (name, inputs), run
        page.press("4", "z")
        page.has_stored('"pause"')
        page.has_stored("Right", "last.1.json")
        assert "last.2.json" not in page.ask("return raftarium.FS.readdir(home + '/.local/state/raftarium')"), "each run is kept once"


@test(link="#scenario=story&at=300", firefox=True)
def a_reloaded_run_is_at_the_same_moment(page):
    page.press("2", "k")
    page.has_stored('"kill"')
    moment = page.state()[0]
    page.reload()
    page.until(lambda: page.state()[0] == moment, "the moment is the same")
    assert '"kill"' in page.state()[1]


def lesson_file(title):
    beats = [{"id": name, "text": f"Step {name} of {title}."} for name in ("one", "two", "three")]
    return json.dumps({"raftarium": 1, "languages": ["en"], "title": title,
                       "chapters": [{"title": "All", "world": {}, "beats": beats}]}).encode()


@test(link="#place=teach&lang=en", firefox=True)
def own_lessons_with_one_file_name_are_kept_until_they_are_removed(page):
    for title in "Monday", "Tuesday":
        drop(page, {"lesson.json": lesson_file(title)})
        page.tells(f"Step one of {title}")
    page.press(Keys.ENTER)
    page.has_stored('"two"', "lessons.json")
    teach = page.browser.current_url.split("#")[0] + "?{}#place=teach"
    page.open(teach.format("second"))
    press(page, "Tuesday")
    page.tells("Step two of Tuesday")
    press(page, "Teach")
    press(page, "Monday")
    page.tells("Step one of Monday")
    for label in "Monday", "Remove from your lessons", "Delete it permanently":
        press(page, label)
    reads(page, "Tuesday")
    assert not shows(page, "Monday")
    page.ask("return storage.sync()")
    page.rests()
    page.open(teach.format("third"))
    reads(page, "Tuesday")
    assert not shows(page, "Monday")


@test(link="#scenario=story&at=600&lang=en")
def a_lesson_that_was_made_from_a_run_is_kept(page):
    for label in "Menu", "File", "Save this run as a lesson":
        press(page, label)
    page.press(*"hello")
    download(page, "Save and play")
    page.tells("hello")
    page.has_stored("/lessons/", "lessons.json")
    page.open(page.browser.current_url.split("#")[0] + "?again#place=teach")
    press(page, "My lesson")
    page.tells("hello")


@test(link="#place=teach&lang=en", keeps=False)
def an_own_lesson_says_that_it_is_not_kept(page):
    drop(page, {"lesson.json": lesson_file("Monday")})
    page.notes("cannot store the lesson")


@test(link="#scenario=story&at=300")
def a_closed_connection_to_the_browsers_storage_is_opened_again(page):
    page.ask("""const own = IDBDatabase.prototype.transaction;
        IDBDatabase.prototype.transaction = function (...values) {
            if (values[1] !== "readwrite") return own.apply(this, values); // this test looks, too
            IDBDatabase.prototype.transaction = own;
            this.close();
            return own.apply(this, values);
        }""")
    page.press("2", "k")
    page.has_stored('"kill"')


@test(link="#scenario=story&at=300", keeps=False)
def whoever_acts_is_told_that_nothing_is_kept_where_the_browser_forbids_it(page):
    page.press("2", "k")
    page.notes("cannot store your run")


@test(link="#lesson=walkthrough", keeps=False)
def a_lesson_says_that_its_progress_is_not_kept(page):
    page.press(Keys.ENTER)
    page.notes("your progress")


@test(link="#scenario=story&at=300", has_room=False)
def whoever_acts_is_told_that_nothing_is_kept_where_the_browser_has_no_room(page):
    page.press("2", "k")
    page.notes("cannot store your run")


@test(link="#scenario=story&at=300&lang=en")
def the_theme_follows_the_system_until_the_user_chooses_one(page):
    def system_is(theme):
        page.browser.execute_cdp_cmd("Emulation.setEmulatedMedia", {"features": [{"name": "prefers-color-scheme", "value": theme}]})

    def is_dark():
        return sum(page.colors((20, 400))[0]) < 3 * 128

    def settings():
        return json.loads(page.ask("return raftarium.FS.readFile(home + '/.config/raftarium/settings.json', { encoding: 'utf8' })"))

    system_is("dark")
    page.until(is_dark, "the open page follows")
    page.press("l") # saves the settings
    page.until(lambda: page.ask("return document.documentElement.lang") == "zh", "the language changes")
    assert "theme" not in settings(), settings()
    page.press("d")
    page.until(lambda: settings().get("theme") == "light", "the user's choice is saved")
