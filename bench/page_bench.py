#!/usr/bin/env python3
"""page_bench.py FOLDER: prints the frames per second of the page in FOLDER, in Chromium with SwiftShader.

The page has 1280x720 pixels and shows a quiet cluster. The browser draws at most 60 frames per second.
"""

import functools
import http.server
import os
import statistics
import sys
import threading
import time

from selenium import webdriver

WARM_UP_SECONDS = 5  # the first election is over by then
SAMPLES = 9
COUNT_FRAMES_OF_A_SECOND = """return new Promise((done) => {
    const original = draw;
    let count = 0;
    draw = () => { ++count; original(); };
    setTimeout(() => { draw = original; done(count); }, 1000);
})"""


class QuietHandler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, format: str, *arguments: object) -> None:
        pass


def start_chromium() -> webdriver.Chrome:
    options = webdriver.ChromeOptions()
    as_root = ["--no-sandbox"] if os.geteuid() == 0 else []
    for argument in (*as_root, "--headless=new", "--use-angle=swiftshader", "--enable-unsafe-swiftshader",
                     "--disable-background-networking", "--disable-component-update", "--no-first-run"):
        options.arguments.append(argument)
    browser = webdriver.Chrome(options=options)
    browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride",
                            {"width": 1280, "height": 720, "deviceScaleFactor": 1, "mobile": False})
    return browser


def main(folder: str) -> None:
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(QuietHandler, directory=folder))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    with start_chromium() as browser:
        browser.get(f"http://127.0.0.1:{server.server_address[1]}/#place=play")
        time.sleep(WARM_UP_SECONDS)
        rates = [browser.execute_script(COUNT_FRAMES_OF_A_SECOND) for _ in range(SAMPLES)]
    if min(rates) == 0:
        sys.exit("page_bench.py: the page drew no frame for a second, expected a running cluster")
    print(f"{statistics.median(rates)} frames per second (from {min(rates)} to {max(rates)})")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
