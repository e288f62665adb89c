"""raftarium mark reads the downloads of learning platforms, and writes what they import."""

import collections
import csv
import io
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
import unittest.mock
import zipfile

PROGRAM = pathlib.Path(sys.argv.pop(1)).resolve()
DOWNLOADS = pathlib.Path(__file__).resolve().parent / "downloads"
STORED = DOWNLOADS.parents[1] / "compatibility"
ASSIGNMENT = STORED / "practice" / "assignment.json"
# LINE[n] has the answers of "Student n", which are worth all 8 points.
LINE = dict(enumerate((STORED / "practice" / "hand-ins" / "class.txt").read_text(encoding="utf-8").split(), 1))
MARKER = "raftarium-answers:"

# The words of Moodle 4.5.
Words = collections.namedtuple("Words", "participant submitted draft late nothing time")
ENGLISH = Words("Participant ", "Submitted for grading", "Draft (not submitted)", "3 days late", "No submission",
                "Friday, 25 December 2026, 7:28 PM")
GERMAN = Words("Teilnehmer/in", "Zur Bewertung abgegeben", "Entwurf (nicht abgegeben)", "3 Tage zu spät",
               "Keine Abgabe", "Freitag, 25. Dezember 2026, 19:28")
CHINESE = Words("参与人", "已提交请评分", "草稿（未提交）", "迟3 天", "没有作业", "2026年12月25日 星期五 19:28")


def packed(files):
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
        for name, contents in files.items():
            archive.writestr(name, contents)
    return buffer.getvalue()


def write(files, folder="."):
    for name, contents in files.items():
        path = pathlib.Path(folder, name)
        (path if name.endswith("/") else path.parent).mkdir(parents=True, exist_ok=True)
        if not name.endswith("/"):
            path.write_bytes(contents.encode() if isinstance(contents, str) else contents)


def moodle(student, file="answers.txt"):
    return f"Student {student}_10{student}_assignsubmission_file/{file}"


def participant(student, words=ENGLISH, status=None, grade="", maximum="100.00", text=""):
    """A record of Moodle's grading worksheet."""
    return [f"{words.participant}10{student}", f"Student {student}", f"s{student}@example.org",
            f"{status or words.submitted} -  - ", grade, maximum, "Yes", "-" if status == words.nothing else words.time,
            text, "-", ""]


def worksheet(records):
    """Its headers are in no language."""
    text = io.StringIO()
    csv.writer(text).writerows([["?"] * len(records[0]), *records])
    return text.getvalue()


def dated(name, minute):
    return zipfile.ZipInfo(name, (2026, 12, 29, 19, minute, 0))


def workbook(strings, *sheets):
    """Each sheet is a list of rows, and each row is the XML of its cells."""
    files = {"xl/workbook.xml": "<workbook/>",
             "xl/sharedStrings.xml": "".join(f"<si><t>{text}</t></si>" for text in strings)}
    for number, rows in enumerate(sheets):
        files[f"xl/worksheets/sheet{number}.xml"] = "".join(f"<row>{row}</row>" for row in rows)
    return packed(files)


def shared(index):
    return f'<c t="s"><v>{index}</v></c>'


def submitters(count):
    return "s:\n  :submitters:\n" + "".join(f"  - :name: Member {number}\n" for number in range(count))


def table(path, delimiter=","):
    with open(path, encoding="utf-8-sig", newline="") as file:
        return list(csv.reader(file, delimiter=delimiter))


class MarkCommand(unittest.TestCase):
    def setUp(self):
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))

    def mark(self, *arguments, assignment=ASSIGNMENT, code=0):
        done = subprocess.run([PROGRAM, "mark", assignment, *arguments], capture_output=True, encoding="utf-8")
        self.assertEqual(done.returncode, code, done.stderr)
        return done

    def rows(self, keys, *arguments, **options):
        rows = json.loads(self.mark(*arguments, "--json", **options).stdout)
        return [tuple(row.get(key) for key in keys.split()) for row in rows]

    def grades(self, *arguments, column=4):
        self.mark(*arguments, "--filled", "filled.csv")
        return [record[column] for record in table("filled.csv")[1:]]


class Marking(MarkCommand):
    def test_a_title_that_was_edited_by_hand_is_named_as_a_possible_cause(self):
        edited = json.loads(ASSIGNMENT.read_text(encoding="utf-8"))
        edited["title"]["en"] += "!"
        write({"edited.json": json.dumps(edited), "a.txt": LINE[1]})
        self.assertEqual(self.rows("status total", "a.txt", assignment="edited.json"), [("foreign", None)])
        self.assertIn("only the title", self.mark("a.txt", assignment="edited.json").stdout)

    def test_stored_hand_ins_of_an_assignment_with_an_id_keep_their_marks(self):
        folder = STORED / "assignment-id"
        rows = self.rows("status total", folder / "hand-ins", assignment=folder / "assignment.json")
        self.assertEqual(rows, [("marked", 13)] * 3)
        older = STORED / "code-challenge" / "hand-ins"
        self.assertEqual(self.rows("total", older, assignment=folder / "pinned.json"), [(1.5,)])

    def test_a_changed_task_is_reported_and_the_others_keep_their_points(self):
        folder = STORED / "assignment-id"
        write({"edited.json": (folder / "assignment.json").read_bytes().replace(b"figure-8", b"on-majority"),
               "a.txt": (folder / "hand-ins" / "class.txt").read_text(encoding="utf-8").split()[0]})
        rows = self.rows("status total", "a.txt", "--gradescope", "results.json", assignment="edited.json")
        self.assertEqual(rows, [("task_changed", None)])
        results = json.loads(pathlib.Path("results.json").read_bytes())
        self.assertEqual(results["score"], 12)
        self.assertIn("has changed", results["output"])

    def test_the_students_copy_does_not_mark(self):
        write({"copy.json": json.dumps(json.loads(ASSIGNMENT.read_bytes()) | {"for_students": True}), "a.txt": LINE[1]})
        self.assertIn("expected the teacher's copy", self.mark("a.txt", assignment="copy.json", code=2).stderr)

    def test_namesakes_both_get_their_points(self):
        write({f"Student 1_{number}_assignsubmission_file/a.txt": LINE[1] for number in (7, 8)})
        self.assertEqual(self.rows("id total flags", "."), [("7", 8, ["alike"]), ("8", 8, ["alike"])])

    def test_each_participant_of_moodle_has_one_row_and_both_rows_of_a_copy_are_flagged(self):
        files = {moodle(1): LINE[2], moodle(2): LINE[2], moodle(2, "note.txt"): "see the file",
                 "Student 3_103_assignsubmission_onlinetext_onlinetext.html": f"<p>{LINE[3]}</p>", moodle(3): LINE[3],
                 moodle(4): "{}", moodle(5, ""): "", moodle(6, "inner.zip"): packed({moodle(7): LINE[6]})}
        write(files, "folder")
        write({"moodle.zip": packed(files)})
        for download in ("folder", "moodle.zip"):
            self.assertEqual(self.rows("student id total flags", download), [
                ("Student 1", "101", 8, ["alike", "other_name"]), ("Student 2", "102", 8, ["alike"]),
                ("Student 3", "103", 8, None), ("Student 4", "104", None, None), ("Student 5", "105", None, None),
                ("Student 6", "106", 8, None)])

    def test_nested_archives_may_have_gbk_names(self):
        archive = packed({"2026001-XXXX Student 1.zip": packed({"a.txt": LINE[1]})})
        write({"class.zip": archive.replace(b"XXXX", "学生".encode("gbk"))})
        self.assertEqual(self.rows("id name total", "class.zip"), [("2026001", "学生 Student 1", 8)])

    def test_zip64_archives_are_read(self):
        with unittest.mock.patch("zipfile.ZIP64_LIMIT", 0):
            write({"moodle.zip": packed({moodle(1): LINE[1], moodle(2): LINE[2]})})
        self.assertEqual(self.rows("student total", "moodle.zip"), [("Student 1", 8), ("Student 2", 8)])

    def test_file_names_that_only_resemble_those_of_a_platform_name_nobody(self):
        write({"20261226-class.zip": packed({"hw_3_1_a.txt": LINE[1], "hw_3_1_b.txt": LINE[2], "hw_3_1_c.txt": ""})})
        self.assertEqual(self.rows("id status", "."), [(None, "marked"), (None, "marked"), (None, "no_answers")])

    def test_a_name_that_only_begins_like_the_platforms_differs(self):
        write({moodle(12): LINE[1]})
        self.assertEqual(self.rows("student flags", "."), [("Student 12", ["other_name"])])

    def test_a_name_that_moodle_joins_to_the_family_name_does_not_differ(self):
        write({"García LópezStudent 1_101_assignsubmission_file/a.txt": LINE[1]})
        self.assertEqual(self.rows("student flags", "."), [("Student 1", None)])

    def test_only_the_authors_own_columns_name_a_response(self):
        write({"form.csv": "Week 3\nTutor's name,Partner email,2. Your name,Paste raftarium-answers:1:\n"
                           f"Student 2,s3@example.org,Student 1,{LINE[1]}\n",
               "wrapped.csv": f"Hello, here it is\n{LINE[2][:70]}\n{LINE[2][70:]}\n"})
        self.assertEqual(self.rows("name id total", "."), [("Student 1", None, 8), (None, None, 8)])

    def test_a_document_is_read(self):
        self.assertEqual(self.rows("student total", DOWNLOADS / "answers.docx"), [("Student 1", 8)])

    def test_each_response_to_a_form_has_a_row_with_its_line(self):
        text = (DOWNLOADS / "responses.csv").read_text(encoding="utf-8")
        write({"form.zip": packed({"form.csv": text}), "tabs.CSV": text.replace(",", "\t").encode("utf-16"),
               "gbk.csv": text.replace(",", ";").replace("Remarks", "备注").encode("gbk") + b";;;\r\n"})
        for form in (DOWNLOADS / "responses.xlsx", DOWNLOADS / "responses.csv", *os.listdir()):
            self.assertEqual(sorted(self.rows("line id status", form)), [
                (2, "s1@example.org", "marked"), (3, "s2@example.org", "damaged"),
                (4, "s3@example.org", "no_answers"), (5, "s4@example.org", "marked")], form)

    def test_whatever_cannot_be_read_gets_a_row(self):
        good = packed({"a.txt": LINE[1]})
        deep = good
        for _ in range(20):
            deep = packed({"a.zip": deep})
        write({moodle(1, "cut.zip"): good[:-30], moodle(2, "bad.zip"): good[:99] + b"xx" + good[101:],
               moodle(3, ""): "", moodle(4, "deep.zip"): deep, moodle(5, "big.zip"): packed({"a": bytes(65 << 20)}),
               moodle(6, "a.7z"): b"7z\xbc\xaf", moodle(7): LINE[7]})
        os.symlink("nowhere", moodle(3))
        self.assertEqual([status for status, in self.rows("status", ".")],
                         ["unreadable"] * 3 + ["too_large"] * 2 + ["archive", "marked"])

    def test_a_file_past_its_budget_gets_one_row_and_everything_else_is_marked(self):
        odd_files = [
            ("submission_metadata.json", '{"users":' + "[" * 100_000 + "]" * 100_000 + "}"),
            ("submission_metadata.json", json.dumps({"users": [{}] * 1000})),
            ("submission_metadata.yml", submitters(1000)),
            ("submission_metadata.yml", "[" * 100_000),
            ("markers.txt", MARKER * 1000),
            ("markers.csv", f"{MARKER}\n" * 1000),
            ("markers.docx", packed({"word/document.xml": MARKER * 1000})),
            ("markers.odt", packed({"mimetype": "", "content.xml": MARKER * 1000})),
            ("markers.xlsx", workbook([MARKER * 40], [shared(0)] * 40)),
            ("long-lines.txt", f"{MARKER}1:{'A' * 600_000}." * 2),
            ("long.docx", packed({"word/document.xml": "a" * (33 << 20)})),
            ("sheets.xlsx", workbook(["a" * 100_000], *[[shared(0) * 20]] * 10)),
            ("gaps.xlsx", workbook([], ['<c r="XFD1"/>'] * 100))]
        for name, contents in odd_files:
            write({"class.zip": packed({moodle(1, name): contents, moodle(1): LINE[1], moodle(2): LINE[2]})})
            self.assertEqual(self.rows("file status total", "class.zip"), [
                (f"class.zip/{moodle(1, name)}", "too_large", None), (f"class.zip/{moodle(1)}", "marked", 8),
                (f"class.zip/{moodle(2)}", "marked", 8)], name)

    def test_the_files_of_a_student_share_one_budget(self):
        write({moodle(1, f"{number}.zip"): packed({"a.txt": MARKER * 20}) for number in range(9)})
        write({moodle(2): LINE[2]})
        self.assertEqual(self.rows("status", "."), [("damaged",)] * 40 + [("too_large",), ("marked",)])

    def test_a_file_that_no_platform_names_has_a_budget_that_suffices_for_a_class(self):
        write({"sheets.xlsx": workbook(["a" * 1_000_000], *[[shared(0) * 60]] * 10), "markers.txt": MARKER * 40_000,
               "class.txt": LINE[1] * 60})
        self.assertEqual(self.rows("file status", "class.txt", "markers.txt", "sheets.xlsx"), [
            ("class.txt", "marked"), *[("class.txt", "duplicate")] * 59,
            ("markers.txt", "too_large"), ("sheets.xlsx", "too_large")])

    def test_one_odd_response_does_not_spoil_a_form(self):
        write({"form.csv": f'Name,Answers\nStudent 1,{MARKER * 40_000}\nStudent 2,"See\n```\n{{}}\n```"\n'
                           f"Student 3,{LINE[3]}\n"})
        self.assertEqual(self.rows("line status", "form.csv"), [(2, "too_large"), (3, "no_answers"), (4, "marked")])

    def test_a_group_does_not_multiply_its_rows_without_limit(self):
        write({"submission_metadata.yml": submitters(40), "s/a.txt": MARKER * 1000})
        statuses = self.rows("status", ".")
        self.assertEqual(statuses.count(("too_large",)), 40)
        self.assertLess(len(statuses), 2500)

    def test_a_very_long_value_in_metadata_is_ignored(self):
        write({"submission_metadata.yml": submitters(0) + "  - :name: " + "''" * 100_000 + "\n    :sid: '1'\n",
               "s/a.txt": LINE[1]})
        self.assertEqual(self.rows("id name total", "."), [("1", None, 8)])

    def test_a_very_wide_gradebook_is_refused(self):
        write({"wide.csv": "Student,ID,Section" + "," * 3000 + "".join(f"\nA,{number}" for number in range(1000))})
        self.assertIn("wide.csv: line 1: has too many columns",
                      self.mark(".", "--gradebook", "wide.csv", code=2).stderr)

    def test_deleted_text_is_not_a_hand_in(self):
        write({"a.docx": packed({"word/document.xml":
                                 f'<w:del w:id="1"><w:r><w:delText>{LINE[3]}</w:delText></w:r></w:del><w:del w:id="2"/>'
                                 f'<w:moveFromRangeStart w:id="3"></w:moveFromRangeStart><w:t>{LINE[1]}</w:t>'
                                 f'<w:moveFrom w:id="4"><w:t>{LINE[4]}</w:t></w:moveFrom>'}),
               "b.odt": packed({"mimetype": "", "content.xml": f"<text:deletion>{LINE[5]}</text:deletion>{LINE[2]}"})})
        self.assertEqual(self.rows("student total", "."), [("Student 1", 8), ("Student 2", 8)])

    def test_student_numbers_that_a_workbook_stores_as_floating_point_match_the_gradebook(self):
        rows = [shared(0), "<c><v>2.0261234E7</v></c>" + shared(1), '<c t="n"><v>654321.0</v></c>' + shared(2),
                '<c t="str"><v>12E3</v></c>' + shared(3)]
        write({"form.xlsx": workbook(["Student number", LINE[1], LINE[2], LINE[3]], rows),
               "book.csv": "Student,ID,SIS User ID,Section\nA,501,20261234,S\nB,502,654321,S\nC,503,12E3,S\n"})
        self.assertEqual(self.rows("id total", "form.xlsx", "--gradebook", "book.csv"),
                         [("501", 8), ("502", 8), ("503", 8)])

    def test_a_name_with_another_apostrophe_matches_the_gradebook(self):
        write({"form.csv": f"Name,Answers\nBob O’Neil,{LINE[1]}\n",
               "book.csv": "Student,ID,Section\nBob O'Neil,501,S\n"})
        self.assertEqual(self.rows("id total", "form.csv", "--gradebook", "book.csv"), [("501", 8)])

    def test_a_folder_and_a_file_without_permission_get_rows(self):
        write({moodle(1): LINE[1], moodle(2): LINE[2]})
        os.chmod(moodle(1, ""), 0)
        os.chmod(moodle(2), 0)
        unprivileged = ["setpriv", "--bounding-set=-dac_override,-dac_read_search"] if os.geteuid() == 0 else []
        if subprocess.run([*unprivileged, "test", "!", "-r", moodle(2)]).returncode != 0:
            self.skipTest("permissions do not apply here")
        rows = json.loads(subprocess.check_output([*unprivileged, PROGRAM, "mark", ASSIGNMENT, ".", "--json"]))
        self.assertEqual([(row["id"], row["status"]) for row in rows], [("101", "unreadable"), ("102", "unreadable")])

    def test_only_the_grades_of_moodles_worksheet_change(self):
        write({"moodle.zip": packed({moodle(1): LINE[1], moodle(2): "hello", moodle(9): LINE[9]}), "mail.txt": LINE[4]})
        expected = table(DOWNLOADS / "moodle.csv")
        expected[1][4] = expected[4][4] = "20.00"
        for _ in range(2):  # the second call finds the outputs of the first
            rows = self.rows("status flags", ".", "--gradebook", DOWNLOADS / "moodle.csv", "--filled", "filled.csv",
                             "--feedback", "feedback")
            self.assertEqual(rows, [("marked", None), ("no_answers", None), ("missing", None), ("marked", None),
                                    ("marked", ["not_listed"])])
            self.assertEqual(table("filled.csv"), expected)
        page = pathlib.Path("feedback/Student-1_101_assignsubmission_file_feedback.html").read_text(encoding="utf-8")
        self.assertIn("8 of 8", page)

    def test_a_german_worksheet_is_filled_and_one_with_a_scale_is_refused(self):
        text = 'ID;Vollständiger Name;Bewertung;Bestwertung\nTeilnehmer/in101;Student 1;;"12,50"\n'
        write({moodle(1): LINE[1], "de.csv": text.encode("cp1252"),
               "scale.csv": worksheet([participant(1, GERMAN, maximum="schlecht\ngut")])})
        self.mark(moodle(1), "--gradebook", "de.csv", "--encoding", "windows-1252", "--filled", "filled.csv")
        self.assertEqual(table("filled.csv", ";")[1], ["Teilnehmer/in101", "Student 1", "12.50", "12,50"])
        self.assertIn("scale.csv: line 2", self.mark(moodle(1), "--gradebook", "scale.csv", code=2).stderr)
        self.assertIn("writing", self.mark(moodle(1), "--gradebook", "de.csv", "--filled", "de.csv", code=2).stderr)

    def test_a_worksheet_in_any_language_is_filled_and_shows_drafts_and_delays(self):
        write({"moodle.zip": packed({moodle(student): LINE[student] for student in range(2, 6)})})
        arguments = ("moodle.zip", "--gradebook", "book.csv")
        for words in (ENGLISH, GERMAN, CHINESE):
            statuses = [f"{words.submitted} - {words.late}", *[words.draft] * 3, *[words.nothing] * 4]
            write({"book.csv": worksheet([participant(1, words, f"{words.submitted} - Graded", text=LINE[1]),
                                          *(participant(i, words, status) for i, status in enumerate(statuses, 2))])})
            self.assertEqual(self.grades(*arguments), ["100.00"] * 5 + [""] * 4)
            flagged = ["platform_status"]
            self.assertEqual(self.rows("flags platform_status", *arguments),
                             [(None, None), (flagged, words.late), *[(flagged, words.draft)] * 3, *[(None, None)] * 4])
            self.assertIn(words.late, self.mark(*arguments).stdout)

    def test_a_worksheet_is_never_read_as_a_form(self):
        for maximum in ("100.00", "bad\ngood"):
            write({moodle(1): LINE[1], "book.csv": worksheet([participant(1, CHINESE, maximum=maximum, text=LINE[1]),
                                                              participant(2, CHINESE, maximum=maximum)])})
            self.assertEqual(self.rows("id total flags", "."), [("101", 8, None)])

    def test_a_form_with_ids_and_equal_numbers_is_not_a_worksheet(self):
        write({"form.csv": f"Student ID,Year,Week,Time,Answers\ns1,2,3,2026-12-26 10:00,{LINE[1]}\n"})
        self.assertEqual(self.rows("platform id", "form.csv"), [("form", "s1")])
        write({"form.csv": f"Login,Start,End,Answers\ns1,2026-12-26 10:00,2026-12-26 10:05,{LINE[1]}\n"})
        self.assertEqual(self.rows("line total", "form.csv"), [(2, 8)])
        write({"form.csv": f"Login,Name,Score,Max,Answers\nab12,A,,10.00,{LINE[1]}\ncd12,B,,10.00,{LINE[2]}\n"})
        self.assertEqual(self.rows("name status", "form.csv"), [("A", "marked"), ("B", "marked")])

    def test_a_worksheet_that_the_teacher_has_changed_is_still_filled(self):
        record = participant(1, maximum="100")
        for records, column in [([record + ["0.25"]], 4), ([record[:6]], 4), ([record[:2] + record[4:6]], 2),
                                ([record, ["Average"] + [""] * 10], 4), ([record[:1] + record[2:]], 3)]:
            write({moodle(1): LINE[1], "book.csv": worksheet(records)})
            self.assertEqual(self.grades(moodle(1), "--gradebook", "book.csv", column=column)[0], "100.00", records)
            self.assertEqual(self.rows("flags", moodle(1), "--gradebook", "book.csv"), [(None,)], records)

    def test_a_teachers_folder_is_not_one_students_submission(self):
        write({"submission_20261230/class.txt": LINE[1] * 60, "assignment_1_export/submission_2/a.txt": LINE[1] * 60})
        self.assertEqual(len(self.rows("status", "submission_20261230")), 60)
        self.assertEqual(self.rows("status", "assignment_1_export"), [("too_large",)])

    def test_the_work_of_a_group_never_goes_to_the_participant_with_its_id(self):
        record = participant(1, GERMAN)
        record.insert(4, "Rot")  # a group, or perhaps a marker
        write({"Rot_101_assignsubmission_file_a.txt": LINE[2], moodle(1): LINE[1], "book.csv": worksheet([record])})
        self.assertEqual(self.grades(moodle(1), "--gradebook", "book.csv", column=5), ["100.00"])
        write({moodle(2): LINE[2]})
        os.remove("filled.csv")  # its grade would be kept
        self.assertEqual(self.grades("Rot_101_assignsubmission_file_a.txt", moodle(2), "--gradebook", "book.csv",
                                     column=5), [""])

    def test_groups_are_named_as_the_cause_in_any_language(self):
        for words, group, folder in (GERMAN, "Gruppe A", "Gruppe A"), (CHINESE, "组_1: 甲/乙", "组 1 甲乙"):
            records = [participant(student, words) for student in (1, 2)]
            write({"moodle.zip": packed({f"{folder}_101_assignsubmission_file/a.txt": LINE[2]}),
                   "book.csv": worksheet([record[:4] + [group] + record[4:] for record in records])})
            refusal = self.mark("moodle.zip", "--gradebook", "book.csv", "--filled", "filled.csv", code=2)
            self.assertIn("book.csv: line 1: has groups", refusal.stderr)
            self.assertFalse(os.path.exists("filled.csv"))

    def test_grades_that_are_all_texts_are_kept_or_replaced(self):
        arguments = (moodle(1), moodle(2), "--gradebook", "book.csv")
        for text in "tbd", "-":
            write({moodle(1): LINE[1], moodle(2): LINE[2],
                   "book.csv": worksheet([participant(student, grade=text) for student in (1, 2)])})
            self.assertEqual(self.grades(*arguments), [text] * 2)
            self.assertEqual(self.grades(*arguments, "--replace-grades"), ["100.00"] * 2)
        on_a_scale = participant(1, grade="2", maximum="1\n2\n3")
        write({"book.csv": worksheet([on_a_scale[:4] + ["A marker"] + on_a_scale[4:]])})
        self.assertIn("has no maximum grade", self.mark(*arguments, code=2).stderr)

    def test_a_different_grade_is_kept_and_flagged_until_the_teacher_replaces_it(self):
        earlier = ["0.00", "50,00", "see me", "100,0", ""]  # a new attempt has an empty cell
        write({"moodle.zip": packed({moodle(student): LINE[student] for student in range(1, 6)}),
               "book.csv": worksheet([participant(i, grade=grade) for i, grade in enumerate(earlier, 1)])})
        arguments = ("moodle.zip", "--gradebook", "book.csv")
        self.assertEqual(self.grades(*arguments), earlier[:3] + ["100.00"] * 2)
        self.assertEqual(self.rows("flags earlier_grade", *arguments),
                         [(["grade_kept"], grade) for grade in earlier[:3]] + [(None, None)] * 2)
        self.assertIn("--replace-grades", self.mark(*arguments, "--filled", "filled.csv").stderr)
        self.mark(*arguments, "--feedback", "pages")
        self.assertEqual(sum(b"a different grade" in page.read_bytes() for page in pathlib.Path("pages").iterdir()), 3)
        self.assertEqual(self.grades(*arguments, "--replace-grades"), ["100.00"] * 5)
        self.assertEqual(self.rows("flags", *arguments, "--replace-grades")[0], (["grade_replaced"],))
        self.assertIn("--gradebook", self.mark("moodle.zip", "--replace-grades", code=2).stderr)

    def test_what_the_teacher_has_typed_into_the_filled_file_stays(self):
        write({"moodle.zip": packed({moodle(student): LINE[student] for student in (1, 2, 3)}),
               "book.csv": worksheet([participant(1), participant(2, grade="40"), participant(3), participant(4)])})
        arguments = ("moodle.zip", "--gradebook", "book.csv")
        self.assertEqual(self.grades(*arguments), ["100.00", "40", "100.00", ""])
        records = table("filled.csv")[1:]
        records[0][4], records[1][4], records[3][4], records[0][-1] = "55", "45", "10", "Half is copied"
        write({"filled.csv": worksheet(records)})
        self.assertRegex(self.mark(*arguments, "--filled", "filled.csv").stderr,
                         "differ from those in book.csv: 1;.*\n.*without a total: 1;")
        self.assertEqual(self.rows("flags earlier_grade", *arguments, "--filled", "filled.csv"),
                         [(["grade_kept"], "55"), (["grade_kept"], "45"), (None, None), (None, None)])
        self.assertEqual(table("filled.csv")[1:], records)
        self.assertEqual(self.grades(*arguments, "--replace-grades"), ["100.00"] * 3 + ["10"])
        # A correction in a newer download counts more than the mark that the filled file still has.
        write({"book.csv": worksheet([participant(1, grade="70")])})
        self.assertEqual(self.grades(*arguments, "--force"), ["70"])

    def test_the_filled_file_of_another_assignment_is_not_replaced(self):
        canvas = "Student,ID,Section,Week 2 (7)\nStudent 1,501,S,{}\n"
        for last_week, book in [(worksheet([participant(2, grade="88")]), worksheet([participant(1)])),
                                (canvas.format(88), canvas.format("")),
                                (canvas.format(88), worksheet([participant(1)]))]:
            write({"a.txt": LINE[1], "book.csv": book, "filled.csv": last_week})
            arguments = ("a.txt", "--gradebook", "book.csv", "--filled", "filled.csv")
            self.assertIn("filled.csv: writing: has students or grades that book.csv lacks",
                          self.mark(*arguments, code=2).stderr)
            self.assertIn("88", table("filled.csv")[1])
            self.mark(*arguments, "--force")
            self.assertNotIn("88", table("filled.csv")[1])

    def test_feedback_pages_of_other_hand_ins_are_reported(self):
        write({"a.txt": LINE[1], "b.txt": LINE[2]})
        for _ in range(2):
            self.assertNotIn("there before", self.mark("a.txt", "--feedback", "pages").stderr)
        self.assertIn("there before, and may be outdated: 1", self.mark("b.txt", "--feedback", "pages").stderr)

    def test_a_correction_in_a_new_column_for_canvas_stays(self):
        write({"a.txt": LINE[1], "book.csv": "Student,ID,Section\nStudent 1,501,S\n"})
        arguments = ("a.txt", "--gradebook", "book.csv")
        self.assertEqual(self.grades(*arguments, column=3), ["8.00"])
        write({"filled.csv": pathlib.Path("filled.csv").read_bytes().replace(b"8.00", b"3")})
        self.assertEqual(self.rows("flags", *arguments, "--filled", "filled.csv"), [(["grade_kept"],)])
        self.assertEqual(table("filled.csv")[1], ["Student 1", "501", "S", "3"])

    def test_canvas_keeps_a_different_grade_too(self):
        title = json.loads(ASSIGNMENT.read_bytes())["title"]["en"]
        for header in (f"{title} (812)", title):
            write({"a.txt": LINE[1], "book.csv": f'Student,ID,Section,"{header}"\nStudent 1,501,S,3\n'})
            self.assertEqual(self.grades("a.txt", "--gradebook", "book.csv", column=3), ["3"])
            self.assertEqual(self.grades("a.txt", "--gradebook", "book.csv", "--replace-grades", column=3), ["8.00"])
            os.remove("filled.csv")

    def test_the_later_of_two_files_counts_only_if_moodle_dates_both(self):
        text = "Student 1_101_assignsubmission_onlinetext/onlinetext.html"
        undecided = ["resubmitted"] * 2
        for other, minute, statuses in [(moodle(1, "b.txt"), 1, ["marked", "superseded"]),
                                        (moodle(1, "b.txt"), 3, ["superseded", "marked"]),
                                        (moodle(1, "b.txt"), 2, undecided), (text, 3, undecided)]:
            write({"moodle.zip": packed({dated(moodle(1), 2): LINE[1], dated(other, minute): LINE[2]})})
            rows = self.rows("status flags", "moodle.zip")
            self.assertEqual([(status, "later_file" in (flags or [])) for status, flags in rows],
                             [(status, status == "marked") for status in statuses])

    def test_anonymous_marking_shows_no_typed_name(self):
        for words in (ENGLISH, CHINESE):
            records = [participant(1, words), participant(2, words, text=LINE[2])]
            write({"moodle.zip": packed({f"{words.participant.strip()}_10{student}_assignsubmission_file/a.txt":
                                         LINE[student] for student in (1, 2)}),
                   "book.csv": worksheet([record[:1] + record[3:] for record in records])})
            self.assertEqual(self.grades("moodle.zip", "--gradebook", "book.csv", column=2), ["100.00"] * 2)
            for arguments in (["moodle.zip"], ["."], ["moodle.zip", "--gradebook", "book.csv"]):
                self.assertEqual(self.rows("student flags", *arguments), [("101", None), ("102", None)])
                self.assertNotIn("Student", self.mark(*arguments).stdout + self.mark(*arguments, "--json").stdout)

    def test_a_single_anonymous_submission_shows_no_typed_name(self):
        for name, student in ("Participant", "17"), ("参与人", "17"), ("Teilnehmerin", "17"), ("王伟", "Student 1"):
            write({"moodle.zip": packed({f"{name}_17_assignsubmission_file/a.txt": LINE[1]})})
            self.assertEqual(self.rows("student", "moodle.zip"), [(student,)])

    def test_saving_for_moodle_says_what_to_do_there(self):
        write({moodle(1): LINE[1]})
        steps = "(?s)Offline grading worksheet.*Feedback files.*worksheet first.*Allow updating records.*the feedback"
        for output in (["--gradebook", DOWNLOADS / "moodle.csv", "--filled", "a.csv"], ["--feedback", "a.zip"]):
            self.assertRegex(self.mark(moodle(1), *output).stderr, steps)
        self.assertEqual(self.mark(moodle(1)).stderr, "")

    def test_canvas_gets_the_grades_in_the_chosen_column_or_a_new_one(self):
        write({"submissions.zip": packed({"1student_501_9001_a.txt": LINE[1], "2student_LATE_502_text.html": LINE[2]})})
        arguments = ("submissions.zip", "--gradebook", DOWNLOADS / "canvas.csv", "--filled", "filled.csv")
        self.assertEqual(sorted(self.rows("id status flags", *arguments, "--column", "raft")),
                         [("501", "marked", None), ("502", "marked", ["platform_status"]), ("503", "missing", None)])
        expected = table(DOWNLOADS / "canvas.csv")
        expected[3][6] = expected[4][6] = "4.00"
        self.assertEqual(table("filled.csv"), expected)
        os.remove("filled.csv")  # the next call would drop its column
        self.mark(*arguments, "--column", "Essay (811)")  # from which all are excused
        self.assertEqual(table("filled.csv"), table(DOWNLOADS / "canvas.csv"))
        self.assertIn("new column", self.mark(*arguments).stderr)
        self.assertEqual([row[8] for row in table("filled.csv")[1:]], ["", "8.00", "8.00", "8.00", ""])

    def test_gradescope_names_its_students_in_its_metadata(self):
        metadata = ("---\nsubmission_71:\n  :submitters:\n  - :name: Student 1\n    :sid: '001'\n"
                    "  - :name: 'Student 2'\n    :sid: \"002\"\n  :history:\n  - :submitters:\n    - :name: Student 9\n"
                    "submission_72:\n  :submitters:\n  - :name: Student 3\n    :sid: \n    :email: s3@example.org\n")
        write({"export.zip": packed({"e/submission_71/a.txt": LINE[1], "e/submission_metadata.yml": metadata})})
        self.assertEqual(self.rows("student id total flags", "export.zip"), [
            ("Student 1", "001", 8, None), ("Student 2", "002", 8, None), ("Student 3", "s3@example.org", None, None)])

    def test_gradescopes_results_hide_the_points_until_they_are_published(self):
        write({"submission/a.txt": LINE[1], "b.txt": LINE[2],
               "submission_metadata.json": json.dumps({"users": [{"name": "Student 2", "id": 5}]})})
        self.mark("submission", "submission_metadata.json", "--gradescope", "results.json")
        results = json.loads(pathlib.Path("results.json").read_bytes())
        self.assertEqual(results["score"], 8)
        self.assertIn("name differs", results["output"])
        self.assertEqual([(test["score"], test["visibility"]) for test in results["tests"]],
                         [(1, "after_published")] * 8)
        self.mark("submission", "b.txt", "--gradescope", "results.json", code=2)

    def test_the_table_may_have_decimal_commas(self):
        folder = STORED / "code-challenge"
        self.mark(folder / "hand-ins", "--decimal-comma", "--out", "marks.csv", assignment=folder / "assignment.json")
        self.assertEqual(table("marks.csv", ";")[1][-3], "1,5")

    def test_a_name_stays_text_in_feedback_and_cannot_leave_its_folder(self):
        write({"form.csv": f"Name,Answers\n../<script>,{LINE[1]}\n"})
        self.mark("form.csv", "--feedback", "feedback.zip")
        with zipfile.ZipFile("feedback.zip") as archive:
            name, = archive.namelist()
            self.assertRegex(name, r"^[\w-]+\.html$")
            self.assertIn(b"../&lt;script&gt;", archive.read(name))
            self.assertNotIn(b"<script>", archive.read(name))


if __name__ == "__main__":
    unittest.main()
