"""The page in a browser, with what a person does and sees there."""

import os
import shutil
import time

from selenium import webdriver
from selenium.webdriver.common.action_chains import ActionChains
from selenium.webdriver.common.keys import Keys

from firefox import SITE, Firefox

STAGE = "JSON.parse(raftarium.UTF8ToString(call('stage', page, devicePixelRatio)))"
# Mesa's software renderer draws a frame in half the time of SwiftShader, which is Chromium's own.
MESA = ("--use-angle=gl", "--enable-gpu", "--ignore-gpu-blocklist")
SWIFTSHADER = ("--use-angle=swiftshader", "--enable-unsafe-swiftshader")
# Each start would otherwise prepare pages and processes that no test uses.
FAST_START = "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,SpareRendererForSitePerProcess"


class Page:
    """The page in a browser that has stored nothing yet, and may keep nothing or have no room left. With `site` it comes from a web
    server without https, to which browsers allow less than to the same computer."""

    def __init__(self, size=(1280, 800), touch=False, firefox=False, keeps=True, has_room=True, site=False, swiftshader=False):
        self.host = SITE if site else "127.0.0.1"
        self.browser = Firefox(size, keeps) if firefox else self.chromium(size, touch, keeps, SWIFTSHADER if swiftshader else MESA)
        self.has_room = has_room

    @staticmethod
    def chromium(size, touch, keeps, renderer):
        options = webdriver.ChromeOptions()
        options.binary_location = shutil.which("chromium") or ""
        as_root = ["--no-sandbox"] if hasattr(os, "geteuid") and os.geteuid() == 0 else []
        for argument in (*as_root, *renderer, FAST_START, f"--host-resolver-rules=MAP {SITE} 127.0.0.1", "--headless=new",
                         "--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-first-run"):
            options.add_argument(argument)
        options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
        if not keeps:
            options.add_experimental_option("prefs", {"profile.default_content_setting_values.cookies": 2})
        browser = webdriver.Chrome(options=options)
        browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride",
                                {"width": size[0], "height": size[1], "deviceScaleFactor": 2 if touch else 1, "mobile": touch})
        if touch:
            browser.execute_cdp_cmd("Emulation.setTouchEmulationEnabled", {"enabled": True})
        return browser

    def open(self, address):
        if not self.has_room:
            origin = address.split("#")[0].rstrip("/")
            self.browser.execute_cdp_cmd("Storage.overrideQuotaForOrigin", {"origin": origin, "quotaSize": 1})
        self.browser.get(address)
        self.opens()

    def reload(self):
        self.browser.refresh()
        self.opens()

    def opens(self):
        self.until(lambda: self.ask("return document.getElementById('wait').hidden || document.getElementById('bar').hidden"),
                   "the page opens")

    def ask(self, script, *values):
        return self.browser.execute_script(script, *values)

    def until(self, is_so, what, looks=800):
        for _ in range(looks): # however long each takes
            if is_so():
                return
            time.sleep(0.05)
        raise AssertionError(f"not after {looks} looks: {what}")

    def told(self):
        return self.ask("return document.getElementById('live').textContent")

    def tells(self, words):
        self.until(lambda: words in self.told(), f"it tells “{words}”, not “{self.told()}”")

    def notes(self, words):
        self.until(lambda: words in self.ask("return document.getElementById('notice').textContent"), f"it notes “{words}”")

    def press(self, *keys):
        """Each is one key, or several that are held together: Keys.CONTROL + "c"."""
        for key in keys:
            if isinstance(self.browser, Firefox):
                self.browser.press(key)
                continue
            acts = ActionChains(self.browser)
            for one in key:
                acts.key_down(one)
            for one in reversed(key):
                acts.key_up(one)
            acts.perform()

    def type(self, text):
        """Types faster than the page can draw."""
        keys = text.replace("\n", Keys.ENTER)
        if isinstance(self.browser, Firefox):
            self.browser.type(keys)
        else:
            ActionChains(self.browser).send_keys(keys).perform()

    def mouse_click(self, x, y):
        """Clicks through the browser's own input, so the click goes to the element that is there."""
        if isinstance(self.browser, Firefox):
            self.browser.click(x, y)
        else:
            acts = ActionChains(self.browser, duration=0)
            acts.w3c_actions.pointer_action.move_to_location(x, y).click()
            acts.perform()

    def click(self, x, y):
        self.ask("send_event('pointer', ...arguments, 0); send_event('button', 0, 1); send_event('button', 0, 0)", x, y)
        self.settles()

    def link(self):
        return self.ask("return location.hash")

    def state(self):
        """The run that a link to what is seen would carry, and where it stands."""
        self.ask("window.shared = null; services.share = (words, run) => { window.shared = [words, run]; }; send_event('share_run')")
        self.until(lambda: self.ask("return window.shared"), "the page hands over a link")
        return self.ask("return window.shared")

    def has_stored(self, words, name="last.json"):
        """Waits until the browser's database holds the words in that file, whatever the page has in memory."""
        self.until(lambda: self.ask("""return new Promise((done) => {
            const opened = indexedDB.open("raftarium");
            opened.onsuccess = () => {
                const file = opened.result.transaction("files").objectStore("files").get(".local/state/raftarium/" + arguments[1]);
                file.onsuccess = () => {
                    opened.result.close();
                    done(Boolean(file.result) && new TextDecoder().decode(file.result.contents).includes(arguments[0]));
                };
            };
        })""", words, name), f"the browser has stored {words}")

    def stored_run(self):
        return self.ask("return new TextDecoder().decode(raftarium.FS.readFile(home + '/.local/state/raftarium/last.json'))")

    def frames_of_a_second(self, act=""):
        return self.ask("""return new Promise((done) => {
            let count = 0;
            const own = requestAnimationFrame;
            window.requestAnimationFrame = (act) => { ++count; return own(act); };
            setTimeout(() => { window.requestAnimationFrame = own; done(count); }, 1000);
            """ + act + "})")

    def settles(self):
        """Draws the frames in which the program takes in the input so far."""
        self.ask("for (let frame = 0; frame < 4; ++frame) draw()")

    def rests(self):
        self.until(lambda: self.frames_of_a_second() == 0, "a second without a frame", looks=20)

    def picture(self):
        return self.browser.get_screenshot_as_png()

    def colors(self, *points):
        """Red, green and blue of what is seen there."""
        return self.ask("""return new Promise((done) => {
            const image = new Image(), canvas = document.createElement("canvas");
            image.onload = () => {
                Object.assign(canvas, { width: innerWidth, height: innerHeight });
                const context = canvas.getContext("2d");
                context.drawImage(image, 0, 0, innerWidth, innerHeight);
                done(arguments[1].map(([x, y]) => [...context.getImageData(x, y, 1, 1).data].slice(0, 3)));
            };
            image.src = "data:image/png;base64," + arguments[0];
        })""", self.browser.get_screenshot_as_base64(), points)

    def finger(self, kind, *points, **fields):
        self.browser.execute_cdp_cmd("Input.dispatchTouchEvent", {
            "type": kind, "touchPoints": [{"x": x, "y": y, "id": i} for i, (x, y) in enumerate(points)], **fields})

    def finger_tap(self, at):
        """Taps through the browser's own input. Both events have one timestamp, so the touch is short on a busy machine too."""
        now = time.time()
        self.finger("touchStart", at, timestamp=now)
        self.finger("touchEnd", timestamp=now)

    def tap(self, at):
        self.swipe(at, at)

    def swipe(self, start, end):
        """The events come in one task, so that a busy machine cannot turn the swipe into a long touch."""
        self.ask("""const [start, end] = arguments;
            for (const [type, part] of [["down", 0], ["move", 0.5], ["move", 1], ["up", 1]]) {
                const [clientX, clientY] = start.map((from, i) => from + (end[i] - from) * part);
                canvas.dispatchEvent(new PointerEvent("pointer" + type,
                    { pointerType: "touch", pointerId: 7, clientX, clientY, bubbles: true, cancelable: true }));
            }""", start, end)
        self.settles()

    def stage(self):
        """The positions of the nodes, the value, the heal button and the struck entries."""
        return self.ask("return " + STAGE)

    def plays_until(self, condition):
        """Draws frames of 0.1 s until the condition about `stage` and `frame` holds. Between such calls the page's clock
        almost stands still, so the run does not depend on the speed of the machine."""
        self.ask("window.clock ??= performance.now(); performance.now = () => clock += 0.01; window.played = 0")
        self.until(lambda: self.ask(f"clock += 100; draw(); const frame = ++played, stage = {STAGE}; return {condition}"), condition)

    def has_no_errors(self):
        errors = [one["message"] for one in self.browser.get_log("browser")
                  if one["level"] == "SEVERE" and "favicon" not in one["message"]]
        assert not errors, errors
