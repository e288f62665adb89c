"""Firefox, told what to do over WebDriver BiDi (https://w3c.github.io/webdriver-bidi): Debian has no geckodriver.

It has the names that Selenium gives its browsers, as far as the tests need them.
"""

import atexit
import base64
import json
import os
import pathlib
import re
import subprocess
import tempfile
import threading

import websocket

SITE = "raftarium.test" # a name that leads to this machine, but does not say so

# Where nothing but software draws, it would refuse WebGL; and nothing of its own may come between.
PREFERENCES = {"webgl.force-enabled": True, "browser.shell.checkDefaultBrowser": False, "app.update.enabled": False,
               "network.dns.localDomains": SITE, "datareporting.policy.dataSubmissionEnabled": False, "browser.aboutwelcome.enabled": False}


class Session:
    """A running Firefox and the connection to it. Starting it costs more than most tests do, so they share one."""

    shared = None

    @classmethod
    def get(cls, keeps):
        """Blocking cookies is a setting of the whole browser, so another `keeps` needs a new start."""
        if cls.shared and cls.shared.keeps != keeps:
            cls.stop()
        cls.shared = cls.shared or cls(keeps)
        return cls.shared

    @classmethod
    def stop(cls):
        running, cls.shared = cls.shared, None
        if running:
            running.process.terminate()
            running.process.wait()
            running.socket.shutdown()
            running.profile.cleanup()

    def __init__(self, keeps):
        self.keeps = keeps
        preferences = PREFERENCES if keeps else PREFERENCES | {"network.cookie.cookieBehavior": 2} # blocks all cookies
        self.profile = tempfile.TemporaryDirectory()
        (pathlib.Path(self.profile.name) / "user.js").write_text(
            "".join(f"user_pref({json.dumps(name)}, {json.dumps(value)});\n" for name, value in preferences.items()))
        # As root, Firefox refuses a HOME that belongs to another user, as it does in GitHub's containers.
        environment = os.environ | {"HOME": self.profile.name}
        self.process = subprocess.Popen(["firefox-esr", "--no-remote", "--profile", self.profile.name,
                                         "--remote-debugging-port", "0", "about:blank"], env=environment,
                                        stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
        address = self.read_address()
        threading.Thread(target=self.process.stderr.read, daemon=True).start() # a process whose output is not read stops when the pipe is full
        self.socket = websocket.create_connection(address + "/session", suppress_origin=True, timeout=60)
        self.sent = 0
        self.errors = []
        self.do("session.new", capabilities={})
        self.do("session.subscribe", events=["log.entryAdded"])

    def read_address(self):
        said = ""
        for line in self.process.stderr:
            if found := re.search(r"ws://\S+", line):
                return found[0]
            said += line
        raise AssertionError(f"Firefox ended with code {self.process.wait()} before it listened: {said}")

    def do(self, method, **parameters):
        self.sent += 1
        self.socket.send(json.dumps({"id": self.sent, "method": method, "params": parameters}))
        while (answer := json.loads(self.socket.recv())).get("id") != self.sent:
            entry = answer.get("params", {})
            if entry.get("level") == "error":
                self.errors.append({"level": "SEVERE", "message": entry["text"]})
        if answer["type"] == "error":
            raise AssertionError(f"{method}: {answer['message']}")
        return answer["result"]


atexit.register(Session.stop)


class Firefox:
    """A tab with a user context of its own, so that it sees no storage, cookies or cached files of an earlier one."""

    def __init__(self, size, keeps=True):
        self.session = Session.get(keeps)
        self.do = self.session.do
        self.user_context = self.do("browser.createUserContext")["userContext"]
        self.session.errors.clear()
        self.page = self.do("browsingContext.create", type="tab", userContext=self.user_context)["context"]
        self.do("browsingContext.setViewport", context=self.page, viewport={"width": size[0], "height": size[1]})

    def get(self, address):
        self.do("browsingContext.navigate", context=self.page, url=address, wait="complete")

    def refresh(self):
        self.do("browsingContext.reload", context=self.page, wait="complete")

    def back(self):
        self.do("browsingContext.traverseHistory", context=self.page, delta=-1)

    def forward(self):
        self.do("browsingContext.traverseHistory", context=self.page, delta=1)

    @property
    def current_url(self):
        return self.execute_script("return location.href")

    def execute_script(self, script, *values):
        answer = self.do("script.callFunction", target={"context": self.page}, awaitPromise=True,
                         arguments=[{"type": "string", "value": json.dumps(values)}], functionDeclaration=
                         f"async (values) => JSON.stringify(await (function () {{ {script} }})(...JSON.parse(values)) ?? null)")
        if answer["type"] == "exception":
            raise AssertionError(answer["exceptionDetails"]["text"])
        return json.loads(answer["result"]["value"])

    def press(self, key):
        self.do("input.performActions", context=self.page, actions=[{"type": "key", "id": "keys", "actions": [
            *({"type": "keyDown", "value": one} for one in key), *({"type": "keyUp", "value": one} for one in reversed(key))]}])

    def type(self, keys):
        self.do("input.performActions", context=self.page, actions=[{"type": "key", "id": "keys", "actions": [
            {"type": kind, "value": key} for key in keys for kind in ("keyDown", "keyUp")]}])

    def click(self, x, y):
        self.do("input.performActions", context=self.page, actions=[{"type": "pointer", "id": "mouse", "actions": [
            {"type": "pointerMove", "x": x, "y": y}, {"type": "pointerDown", "button": 0}, {"type": "pointerUp", "button": 0}]}])

    def get_log(self, _):
        return self.session.errors

    def save_screenshot(self, path):
        picture = self.do("browsingContext.captureScreenshot", context=self.page)["data"]
        pathlib.Path(path).write_bytes(base64.b64decode(picture))

    def quit(self):
        self.do("browser.removeUserContext", userContext=self.user_context)
