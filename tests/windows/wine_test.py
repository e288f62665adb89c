"""wine_test.py ZIP: unpacks the program for Windows and uses it under Wine. It needs a display of 1280×720 or more."""

import concurrent.futures
import hashlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time
import zipfile

STORED = pathlib.Path(__file__).resolve().parents[1] / "compatibility"


class Windows:
    """A new Wine prefix with the program in it. Both have blanks and Chinese letters in their paths."""

    def __init__(self, folder, archive):
        self.environment = os.environ | {"WINEPREFIX": str(folder / "prefix"), "WINEDEBUG": "-all", "LC_ALL": "C.UTF-8",
                                         "WINEDLLOVERRIDES": "mscoree=;mshtml=;winemenubuilder.exe="}
        (folder / "prefix").mkdir()
        self.call("wineserver", "--persistent=60")
        self.call("wineboot", "--init")
        drive = folder / "prefix" / "drive_c"
        with zipfile.ZipFile(archive) as packed:
            packed.extractall(drive / "程序 files")
        (self.program,) = (drive / "程序 files").glob("*/raftarium.exe")
        self.documents = drive / "我的 runs"
        self.documents.mkdir()
        (self.app_data,) = (path.parent for path in drive.glob("users/*/AppData/Roaming") if "Public" not in path.parts)

    def call(self, *command):
        subprocess.run(command, env=self.environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False)

    def run(self, *arguments, folder=None, program=None, given=b"", variables=None):
        return subprocess.run(["wine", program or self.program, *arguments], cwd=folder or self.documents, input=given,
                              env=self.environment | (variables or {}), capture_output=True, timeout=300, check=False)


def wait_for(what, is_so):
    for _ in range(600):
        if result := is_so():
            return result
        time.sleep(0.1)
    raise AssertionError(f"waited in vain until {what}")


def text_of(path):
    return path.read_text(encoding="utf-8") if path.exists() else ""


def xdotool(*arguments):
    done = subprocess.run(["xdotool", *arguments], capture_output=True, text=True, check=False)
    return done.stdout.strip()


def find_window(title):
    window = wait_for(f"the window {title} opens", lambda: xdotool("search", "--onlyvisible", "--name", title))
    time.sleep(1)  # it takes no input before its first frame
    xdotool("windowfocus", "--sync", window.split()[0])
    return window.split()[0]


def every_stored_run_ends_in_the_same_state(windows):
    corrected = text_of(STORED / "corrected.txt").split()
    expected = {table.parent / name: digest for table in STORED.glob("*/answers.txt")
                for name, digest in re.findall(r"^(.*): state: (\w+)$", text_of(table), re.MULTILINE)
                if f"{table.parent.name}/{name}" not in corrected}
    assert len(expected) > 50

    def state_of(path):
        done = windows.run("run", path.name, "--state", "-", folder=path.parent)
        assert done.stdout, (path, done)
        return hashlib.sha256(done.stdout).hexdigest()[:16]

    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        states = dict(zip(expected, pool.map(state_of, expected)))
    assert states == expected, [str(path) for path in expected if states[path] != expected[path]]


def stored_homework_gets_the_same_marks(windows):
    done = windows.run("mark", "assignment.json", "hand-ins\\*.txt", "--json", folder=STORED / "practice")
    assert {row["total"] for row in json.loads(done.stdout)} == {8}


def a_hand_in_is_found_behind_a_long_path_and_a_gbk_name(windows):
    folder = windows.documents / "class" / ("a" * 150) / ("b" * 150)
    folder.mkdir(parents=True)
    path = folder / "moodle.zip"
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as archive:
        line = (STORED / "practice" / "hand-ins" / "class.txt").read_text().split()[0]
        archive.writestr("XXXX_7_assignsubmission_file/a.txt", line)
    path.write_bytes(path.read_bytes().replace(b"XXXX", "学生".encode("gbk")))
    done = windows.run("mark", STORED / "practice" / "assignment.json", "class", "--json", "--feedback", "feedback")
    assert [(row["name"], row["total"]) for row in json.loads(done.stdout)] == [("学生", 8)]
    assert (windows.documents / "feedback" / "学生_7_assignsubmission_file_feedback.html").exists()


def stored_trials_are_the_same_on_several_threads(windows):
    done = windows.run("lab", "timeouts", "--nodes", "3,5", "--trials", "5", "--threads", "3", "--csv", "-")
    assert done.stdout == (STORED / "lab" / "trials" / "timeouts.csv").read_bytes()


def the_command_line_reads_and_writes_files(windows):
    assert windows.run("explore", "--off", "vote_once_per_term", "--out", "两位 leaders.json").returncode == 1
    scenario = (windows.documents / "两位 leaders.json").read_bytes()
    assert b"\r" not in scenario
    assert b"one_vote_per_term" in windows.run("check", "-", given=scenario).stdout
    for _ in "created", "replaced":
        assert windows.run("shot", "两位 leaders.json", "--at", "100", "--out", "图 😀.png").returncode == 0
        assert (windows.documents / "图 😀.png").read_bytes().startswith(b"\x89PNG")
    assert not list(windows.documents.glob(".raftarium-*"))

    share = pathlib.Path(windows.environment["WINEPREFIX"]) / "dosdevices" / "unc" / "server"
    share.mkdir(parents=True)
    (share / "home").symlink_to(windows.program.parent)
    on_network = {"RAFTARIUM_ASSETS": r"\\server\home\assets"}
    assert windows.run("lesson", "check", "walkthrough", variables=on_network).returncode == 0

    missing = windows.run("run", "没有.json", program=windows.program.with_suffix(".com"))
    assert missing.returncode == 2
    assert missing.stderr.decode() == "raftarium: 没有.json: reading: no such file, expected one that exists\n"
    assert b"is a directory" in windows.run("logs", "1", "--out", ".").stderr
    assert b"ffmpeg is missing" in windows.run("film", "两位 leaders.json", "--to", "20", "--out", "a.gif").stderr


def the_window_plays_saves_and_opens(windows):
    settings = windows.app_data / "Roaming" / "Raftarium" / "settings.json"
    recording = windows.app_data / "Local" / "Raftarium" / "last.json"
    settings.parent.mkdir()
    settings.write_text('{"language": "en", "window": {"at": [0, 0, 1280, 720]}}')
    (windows.documents / "一 run.json").write_text('{"raftarium": 1, "name": "First"}')
    (windows.documents / "other.json").write_text('{"raftarium": 1, "name": "Second"}')
    command = ["wine", windows.program, "C:\\我的 runs\\一 run.json"]
    with subprocess.Popen(command, env=windows.environment) as program:
        try:
            window = find_window("^First")
            xdotool("key", "--delay", "200", "3", "k")
            wait_for("the recording has the input", lambda: '"kill"' in text_of(recording))
            assert json.loads(text_of(recording))["inputs"][0]["at"] > 0, "the run did not play"

            def choose_file(keys, title, name):
                xdotool("windowfocus", "--sync", window, "key", keys)
                find_window(title)
                xdotool("type", name)
                xdotool("key", "Return")

            choose_file("ctrl+shift+s", "^Save this run", "saved run")
            wait_for("the run is saved", lambda: '"kill"' in text_of(windows.documents / "saved run.json"))
            choose_file("ctrl+o", "^Open a", "other.json")
            find_window("^Second")
            choose_file("ctrl+o", "^Open a", "saved run.json")
            find_window("^First")

            xdotool("mousemove", "--window", window, "1133", "24", "sleep", "0.5", "click", "1")
            wait_for("a click has switched the language", lambda: '"zh"' in text_of(settings))
            xdotool("key", "ctrl+q")
            assert program.wait(60) == 0
        finally:
            program.kill()


def main():
    folder = pathlib.Path(tempfile.mkdtemp())
    windows = Windows(folder, sys.argv[1])
    try:
        for test in (the_command_line_reads_and_writes_files, the_window_plays_saves_and_opens,
                     a_hand_in_is_found_behind_a_long_path_and_a_gbk_name,
                     stored_homework_gets_the_same_marks, stored_trials_are_the_same_on_several_threads,
                     every_stored_run_ends_in_the_same_state):
            test(windows)
            print("passed:", test.__name__.replace("_", " "), flush=True)
    finally:
        windows.call("wineserver", "--kill")
        windows.call("wineserver", "--wait")
        shutil.rmtree(folder)


if __name__ == "__main__":
    main()
