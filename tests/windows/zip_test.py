"""zip_test.py ZIP: unpacks the program for Windows and uses it.

On Windows it tests the command line. Elsewhere it uses Wine, and also tests pictures and the window; that needs a
display of 1600×1000.
"""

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
    """The unpacked program, and a folder to work in. Both have blanks and Chinese letters in their paths."""

    launcher = []
    environment = dict(os.environ)

    def __init__(self, folder, archive):
        with zipfile.ZipFile(archive) as packed:
            packed.extractall(folder / "程序 files")
        (self.program,) = (folder / "程序 files").glob("*/raftarium.exe")
        self.documents = folder / "我的 runs"
        self.documents.mkdir()

    def run(self, *arguments, folder=None, program=None, given=b"", variables=None):
        return subprocess.run([*self.launcher, program or self.program, *arguments], cwd=folder or self.documents,
                              input=given, env=self.environment | (variables or {}), capture_output=True, timeout=300,
                              check=False)

    def close(self):
        pass


class Wine(Windows):
    """The same in a new Wine prefix."""

    launcher = ["wine"]

    def __init__(self, folder, archive):
        # Wine links Documents to a folder in HOME.
        self.environment = os.environ | {"WINEPREFIX": str(folder / "prefix"), "WINEDEBUG": "-all", "LC_ALL": "C.UTF-8",
                                         "WINEDLLOVERRIDES": "mscoree=;mshtml=;winemenubuilder.exe=",
                                         "HOME": str(folder), "XDG_CONFIG_HOME": str(folder)}
        (folder / "prefix").mkdir()
        self.call("wineserver", "--persistent=60")
        self.call("wineboot", "--init")
        drive = folder / "prefix" / "drive_c"
        super().__init__(drive, archive)
        (self.app_data,) = (path.parent for path in drive.glob("users/*/AppData/Roaming") if "Public" not in path.parts)

    def call(self, *command):
        subprocess.run(command, env=self.environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False)

    def close(self):
        self.call("wineserver", "--kill")
        self.call("wineserver", "--wait")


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


def a_workbook_and_a_form_in_a_named_encoding_are_read(windows):
    downloads = STORED.parent / "program" / "downloads"
    done = windows.run("mark", STORED / "practice" / "assignment.json", "korean.csv", "responses.xlsx", "--json",
                       "--encoding", "euc-kr", folder=downloads)
    names = {(row["student"], row.get("name")) for row in json.loads(done.stdout)}
    assert {("Student 1", "김민준"), ("Student 4", None)} <= names, names


def stored_trials_are_the_same_on_several_threads(windows):
    done = windows.run("lab", "timeouts", "--nodes", "3,5", "--trials", "5", "--threads", "3", "--csv", "-")
    assert done.stdout == (STORED / "lab-warm-up" / "trials" / "timeouts.csv").read_bytes()


def the_command_line_reads_and_writes_files(windows):
    assert windows.run("explore", "--off", "vote_once_per_term", "--out", "两位 leaders.json").returncode == 1
    scenario = (windows.documents / "两位 leaders.json").read_bytes()
    assert b"\r" not in scenario
    assert b"one_vote_per_term" in windows.run("check", "-", given=scenario).stdout
    for lesson in "timing", "walkthrough":  # the file is created, then replaced
        assert windows.run("lesson", "print", lesson, "--lang", "zh", "--out", "课 😀.txt").returncode == 0
        printed = windows.run("lesson", "print", lesson, "--lang", "zh").stdout
        assert (windows.documents / "课 😀.txt").read_bytes() == printed
    assert not list(windows.documents.glob(".raftarium-*"))

    missing = windows.run("run", "没有.json", program=windows.program.with_suffix(".com"))
    assert missing.returncode == 2
    assert missing.stderr.decode() == "raftarium: 没有.json: reading: no such file, expected one that exists\n"
    assert b"is a directory" in windows.run("logs", "1", "--out", ".").stderr


def wildcards_work_in_every_part_of_a_path(windows):
    for name in "group 1/甲/run.json", "group 1/乙/other.json", "group 2/丙/run.json":
        (windows.documents / name).parent.mkdir(parents=True)
        (windows.documents / name).write_text('{"raftarium": 1, "until": 1}')
    for pattern, count in ("group*\\*\\run.json", 2), ("group?1/*/*.json", 2), ("group*/*/*", 3):
        done = windows.run("check", pattern)
        assert (done.returncode, len(done.stdout.splitlines())) == (0, count), done
    assert b"group*/none.json: reading: no such file" in windows.run("check", "group*/none.json").stderr


def a_locked_file_is_said_to_be_open_in_another_program(windows):
    # The shell holds the file open while the program runs.
    command = r".\raftarium.com lesson print timing --out locked.txt >locked.txt"
    done = windows.run("/c", command, program="cmd", folder=windows.program.parent)
    assert b"locked.txt: writing: is open in another program" in done.stderr, done


def the_licence_texts_are_complete(windows):
    licences = text_of(windows.program.with_name("licences.txt"))
    assert "/usr/share" not in licences and "TERMS AND CONDITIONS" in licences


def a_lesson_is_saved_as_a_web_page(windows):
    assert windows.run("page", "walkthrough", "--out", "课.html").returncode == 0
    page = (windows.documents / "课.html").read_bytes()
    assert b"How Raft works" in page and b'id="raftarium.wasm"' in page


def assets_are_read_from_a_network_share(windows):
    share = pathlib.Path(windows.environment["WINEPREFIX"]) / "dosdevices" / "unc" / "server"
    share.mkdir(parents=True)
    (share / "home").symlink_to(windows.program.parent)
    on_network = {"RAFTARIUM_ASSETS": r"\\server\home\assets"}
    assert windows.run("lesson", "check", "walkthrough", variables=on_network).returncode == 0


def pictures_are_painted_or_the_message_helps(windows):
    scenario = STORED / "1" / "smallest.json"
    shot = "shot", scenario, "--at", "100", "--out", "图 😀.png"
    assert windows.run(*shot).returncode == 0
    assert (windows.documents / "图 😀.png").read_bytes().startswith(b"\x89PNG")
    assert b"https://ffmpeg.org" in windows.run("film", scenario, "--to", "20", "--out", "a.gif").stderr
    for arguments in shot, ():
        message = windows.run(*arguments, variables={"WINEDLLOVERRIDES": "opengl32="}).stderr
        assert b".html" in message and b"EGL" not in message, message


def the_first_window_fits_takes_chinese_only_in_fields_and_saves_in_documents(windows):
    log = windows.documents / "imm.log"

    def has_input_method():
        """Wine has none, but it logs the program's calls. Their last argument is 0 to disable it."""
        flags = re.findall(r"ImmAssociateContextEx .*?(\w+)\W*$", text_of(log), re.MULTILINE)
        return not flags or int(flags[-1], 16) != 0

    environment = windows.environment | {"WINEDEBUG": "-all,+imm"}
    command = ["wine", windows.program, "#scenario=story&at=300"]
    with log.open("w") as errors:
        program = subprocess.Popen(command, cwd=windows.program.parent, env=environment, stderr=errors)
    try:
        window = find_window(". Raftarium$")
        assert not has_input_method()
        xdotool("key", "ctrl+k")
        wait_for("the candidates are placed", lambda: has_input_method() and "ImmSetCandidateWindow" in text_of(log))
        xdotool("key", "Escape")
        wait_for("the input method is disabled", lambda: not has_input_method())

        xdotool("key", "ctrl+shift+s")
        find_window("^Save this run")
        xdotool("key", "Return")
        wait_for("the run is in Documents", lambda: list((windows.app_data.parent / "Documents").glob("*.json")))
        xdotool("windowfocus", "--sync", window, "key", "ctrl+q")
        assert program.wait(60) == 0
    finally:
        program.kill()
    _, y, _, height = json.loads(text_of(windows.app_data / "Roaming" / "Raftarium" / "settings.json"))["window"]["at"]
    assert 0 < y and y + height < 1000, "the title bar and the border are on the screen"


def the_window_plays_saves_and_opens(windows):
    settings = windows.app_data / "Roaming" / "Raftarium" / "settings.json"
    recording = windows.app_data / "Local" / "Raftarium" / "last.json"
    recording.unlink(missing_ok=True)
    settings.parent.mkdir(exist_ok=True)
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
    windows = (Windows if os.name == "nt" else Wine)(folder, sys.argv[1])
    tests = [the_command_line_reads_and_writes_files, wildcards_work_in_every_part_of_a_path,
             a_locked_file_is_said_to_be_open_in_another_program, the_licence_texts_are_complete,
             a_hand_in_is_found_behind_a_long_path_and_a_gbk_name, stored_homework_gets_the_same_marks,
             a_workbook_and_a_form_in_a_named_encoding_are_read,
             stored_trials_are_the_same_on_several_threads, every_stored_run_ends_in_the_same_state,
             a_lesson_is_saved_as_a_web_page]
    if isinstance(windows, Wine):
        tests += [assets_are_read_from_a_network_share, pictures_are_painted_or_the_message_helps,
                  the_first_window_fits_takes_chinese_only_in_fields_and_saves_in_documents,
                  the_window_plays_saves_and_opens]
    try:
        for test in tests:
            test(windows)
            print("passed:", test.__name__.replace("_", " "), flush=True)
    finally:
        windows.close()
        shutil.rmtree(folder)


if __name__ == "__main__":
    main()
