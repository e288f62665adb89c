"""raftarium page saves a file as a web page. tests/web/one_file_test.py opens such pages in a browser."""

import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

PROGRAM = pathlib.Path(sys.argv.pop(1)).resolve()
ROOT = pathlib.Path(__file__).resolve().parents[2]
BLANK = ROOT / "app" / "platform" / "web" / "index.html"  # raftarium.html is made from it, but may not be built
STORED = ROOT / "tests" / "compatibility"


def run(*arguments, blank=BLANK):
    return subprocess.run([PROGRAM, *arguments], env=os.environ | {"RAFTARIUM_PAGE": str(blank)}, check=False,
                          capture_output=True, encoding="utf-8")


class WebPage(unittest.TestCase):
    def setUp(self):
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))

    def content_of_page(self, path):
        """Also checks that nothing else of the page has changed."""
        page = run("page", path, "--out", "-").stdout
        before, after = BLANK.read_text(encoding="utf-8").split(">null<")
        content = page.removeprefix(before + ">").removesuffix("<" + after)
        self.assertNotIn("<", content)
        return json.loads(content)

    def test_students_get_a_copy_that_does_not_mark(self):
        for folder in STORED / "assignment-id", STORED / "practice":
            content = self.content_of_page(folder / "assignment.json")
            pathlib.Path("carried.json").write_text(content["text"], encoding="utf-8")
            marked = run("mark", "carried.json", folder / "hand-ins")
            self.assertEqual(marked.returncode, 2)
            self.assertIn("students", marked.stderr)

    def test_marking_with_a_page_says_what_the_page_is(self):
        for source, cause in (STORED / "practice" / "assignment.json", "is the students' copy"), \
                             (ROOT / "assets" / "scenarios" / "story.json", "is a web page that holds no lesson"):
            run("page", source, "--out", "p.html")
            marked = run("mark", "p.html", STORED / "practice" / "hand-ins")
            self.assertEqual(marked.returncode, 2)
            self.assertIn("p.html: reading: " + cause, marked.stderr)

    def test_homework_and_its_translations_hold_only_what_students_are_shown(self):
        pathlib.Path("week.json").write_bytes((STORED / "students-copy" / "teacher.json").read_bytes())
        pathlib.Path("week.de.json").write_text("""{"raftarium": 1, "language": "de", // SECRET
            "misconceptions": ["SECRET"], "Chapters": {"tasks": {"beats": {
                "The Code": {"Task": {"title": "GEZEIGT", "WHY": "SECRET", "hint": "SECRET"}},
                "plain": {"task": {"why": "GEZEIGT"}}}}}}""", encoding="utf-8")
        content = self.content_of_page("week.json")
        self.assertNotRegex(json.dumps(content), "(?i)SECRET|wrong_line")
        self.assertEqual(content["text"].count("SHOWN"), 3)
        pathlib.Path("carried.json").write_text(content["text"], encoding="utf-8")
        pathlib.Path("carried.de.json").write_text(content["translations"][".de.json"], encoding="utf-8")
        self.assertEqual(self.content_of_page("carried.json"), content)
        self.assertEqual(content["translations"][".de.json"].count("GEZEIGT"), 2)

    def test_a_lesson_takes_only_its_translations_along_and_its_texts_stay_text(self):
        lesson = json.loads(run("lesson", "new", "-").stdout) | {"title": "</script><!-- 课 $& \u2028"}
        translation = '{"raftarium": 1, "language": "de", "title": "<b>"}'
        pathlib.Path("mine.json").write_text(json.dumps(lesson, ensure_ascii=False), encoding="utf-16")
        pathlib.Path("mine.de.json").write_text(translation, encoding="utf-8")
        pathlib.Path("mine.teacher.json").write_bytes((STORED / "practice" / "assignment.json").read_bytes())
        content = self.content_of_page("mine.json")
        self.assertEqual(json.loads(content["text"]), lesson)
        self.assertEqual(content["translations"], {".de.json": translation})

    def test_a_run_plays_the_same(self):
        story = ROOT / "assets" / "scenarios" / "story.json"
        pathlib.Path("carried.json").write_text(self.content_of_page(story)["text"], encoding="utf-8")
        played = run("run", "carried.json")
        self.assertEqual((played.returncode, played.stdout), (0, run("run", story).stdout))

    def test_a_build_without_the_page_says_how_to_get_it(self):
        for blank in "missing.html", ROOT / "LICENSE":
            refusal = run("page", "walkthrough", "--out", "a.html", blank=blank)
            self.assertEqual(refusal.returncode, 2)
            self.assertIn("./dev web", refusal.stderr)
            self.assertEqual(os.listdir(), [])

    def test_the_input_is_never_overwritten(self):
        run("lesson", "new", "mine.json")
        self.assertEqual(run("page", "mine.json", "--out", "./mine.json").returncode, 2)
        self.assertEqual(run("lesson", "check", "mine.json").returncode, 0)


if __name__ == "__main__":
    unittest.main()
