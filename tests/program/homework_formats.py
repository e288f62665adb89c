"""raftarium mark guesses no encoding, and reads XML and YAML by their standards."""

import base64
import itertools
import json
import os
import pathlib
import unittest

from homework import LINE, MarkCommand, moodle, packed, shared, table, workbook, write


def encoded_workbook(rows, declared, encoding, is_shared=False):
    """Returns a workbook whose XML declares one encoding, and is written in `encoding`."""
    strings = [text for row in rows for text in row]

    def cell(text):
        return shared(strings.index(text)) if is_shared else f"<c t='str'><v>{text}</v></c>"

    def xml(root, children):
        text = f'<?xml version="1.0" encoding="{declared}"?><{root}>{"".join(children)}</{root}>'
        return text.encode(encoding, "surrogatepass")

    entries = {"xl/workbook.xml": "<workbook/>",
               "xl/worksheets/sheet1.xml": xml("sheetData", (f"<row>{''.join(map(cell, row))}</row>" for row in rows))}
    if is_shared:
        entries["xl/sharedStrings.xml"] = xml("sst", (f"<si><t>{text}</t></si>" for text in strings))
    return packed(entries)


class Formats(MarkCommand):
    def test_the_encoding_of_a_form_is_named_and_never_guessed(self):
        for name, encoding in (("김민준", "EUC-KR"), ("王伟", "gbk"), ("陳美玲", "big5"), ("山田 太郎", "shift_jis"),
                               ("Łukasz", "cp1250"), ("Müller", "windows-1252"), ("Иван", "windows-1251")):
            write({"form.csv": f"Name,Email,Answers\n{name},s1@example.org,{name} {LINE[1]}\n".encode(encoding)})
            self.assertEqual(self.rows("name id total", "form.csv"), [(None, "s1@example.org", 8)])
            self.assertRegex(self.mark("form.csv").stderr, "form.csv: note: line 2: .*ambiguous.*--encoding")
            self.assertEqual(self.rows("name total", "form.csv", "--encoding", encoding), [(name, 8)])
            self.assertIn(f"it has {name}\n", self.mark("form.csv", "--encoding", encoding).stderr)
        write({"form.csv": f"Answers,Name\n{LINE[1]},Lê Lan".encode("cp1258")})
        self.assertEqual(self.rows("name", "form.csv", "--encoding", "windows-1258"), [("Lê Lan",)])
        self.assertIn("expected one of", self.mark("form.csv", "--encoding", "ebcdic", code=2).stderr)

    def test_a_students_own_file_may_have_any_encoding(self):
        write({moodle(1, "a.csv"): f"答案,{LINE[1]}".encode("gbk"), moodle(2): f"답 {LINE[2]}".encode("euc-kr"),
               moodle(3): LINE[3].encode("utf-16-be")})
        self.assertEqual(self.rows("total", "."), [(8,)] * 3)
        self.assertEqual(self.mark(".").stderr, "")

    def test_a_form_that_is_not_decoded_gives_no_grade_to_the_name_in_a_copied_hand_in(self):
        form = f"Name,Answers\nJörg,{LINE[1]}\n"
        write({"form.csv": form.encode("cp1252"), "book.csv": "Student,ID,Section\nJörg,501,A\nStudent 1,502,A\n"})
        self.assertIn("form.csv: line 2: is not UTF-8", self.mark("form.csv", "--gradebook", "book.csv", code=2).stderr)
        self.assertEqual(self.grades("form.csv", "--gradebook", "book.csv", "--encoding", "cp1252", column=3),
                         ["8.00", ""])
        write({"form.csv": f"{form}Zoë,{LINE[1]}\n".encode("cp1252")})
        self.assertEqual(self.rows("total flags", "form.csv"), [(8, ["unknown_encoding"])] * 2)
        write({"form.csv": form.encode("utf-16-le")})
        self.assertEqual(self.rows("name status", "form.csv"), [(None, "marked"), (None, "unreadable")])

    def test_a_name_that_another_program_has_garbled_gives_no_grade_to_the_name_in_a_copied_hand_in(self):
        write({"book.csv": "Student,ID,Section\nJörg,501,A\nStudent 1,502,A\nAnn,503,A\n"})
        for header, name, grade_of_ann in (("Name", "J\ufffdrg", "8.00"), ("\ufffd\ufffd", "Jörg", "")):
            write({"form.csv": f"{header},Answers\n{name},{LINE[1]}\nAnn,{LINE[2]}\n"})
            self.assertEqual(self.grades("form.csv", "--gradebook", "book.csv", column=3), ["", "", grade_of_ann])
            self.assertEqual(dict(self.rows("line flags", "form.csv"))[2], ["unknown_encoding"])
            os.remove("filled.csv")  # its grades would be kept

    def test_a_students_own_table_in_chaoxings_download_does_not_hold_back_the_gradebook(self):
        own_files = {"a.csv": f"答案,{LINE[1]}".encode("gbk"),
                     "a.xlsx": encoded_workbook([("答案", LINE[1])], "UTF-8", "gbk")}
        for name, contents in own_files.items():
            write({"class.zip": packed({"20260501-Student 1.zip": packed({name: contents})}),
                   "book.csv": "Student,ID,Section\nStudent 1,502,A\n"})
            self.assertEqual(self.grades("class.zip", "--gradebook", "book.csv", column=3), ["8.00"])
            self.assertEqual(self.mark("class.zip").stderr, "")
            os.remove("filled.csv")

    def test_a_gradebook_is_filled_only_if_it_can_be_decoded(self):
        text = "Student,ID,SIS Login ID,Section\nMüller,501,s1@example.org,Aß\n"
        write({"form.csv": f"Email,Answers\ns1@example.org,{LINE[1]}\n", "book.csv": text.encode("cp1252")})
        arguments = ("form.csv", "--gradebook", "book.csv", "--filled", "filled.csv")
        self.assertRegex(self.mark(*arguments, code=2).stderr, "book.csv: line 2: .*ambiguous.*--encoding")
        self.assertIn("neither UTF-8 nor euc-kr", self.mark(*arguments, "--encoding", "euc-kr", code=2).stderr)
        self.assertFalse(os.path.exists("filled.csv"))
        self.mark(*arguments, "--encoding", "windows-1252")
        self.assertEqual(table("filled.csv")[1], ["Müller", "501", "s1@example.org", "Aß", "8.00"])
        # Excel saves the teacher's correction in its own encoding.
        corrected = pathlib.Path("filled.csv").read_text(encoding="utf-8").replace("8.00", "7.00")
        write({"book.csv": text, "filled.csv": corrected.encode("cp1252")})
        self.assertRegex(self.mark(*arguments, code=2).stderr, "filled.csv: .*--encoding")
        self.mark(*arguments, "--encoding", "windows-1252")
        self.assertEqual(table("filled.csv")[1], ["Müller", "501", "s1@example.org", "Aß", "7.00"])

    def test_a_chinese_form_keeps_chinese_and_foreign_names(self):
        for names in (["Émilie Lefèvre", "王伟", "Jörg Müller"], ["René Lefèvre", "王伟", "José García"]):
            write({"form.csv": ("Name,Answers\n" + "".join(f"{name},{LINE[1]}\n" for name in names)).encode("gb18030")})
            self.assertEqual(sorted(self.rows("line name", "form.csv", "--encoding", "gb18030")),
                             list(enumerate(names, 2)))

    def test_a_workbook_keeps_cdata_and_drops_phonetic_hints(self):
        names = ['<t>山田 太郎</t><rPh sb="0" eb="2"><t>ヤマダ</t></rPh>', "<t><![CDATA[Ann <Lee>]]></t>",
                 '<r><t>Bo</t></r><r><t xml:space="preserve"> </t></r><r><t>O&apos;Neil</t></r>']
        rows = [shared(0), *(f"<c t='inlineStr'><is>{name}</is></c>{shared(n)}" for n, name in enumerate(names, 1))]
        write({"form.xlsx": workbook(["Name", LINE[1], LINE[2], LINE[3]], rows)})
        self.assertEqual(sorted(self.rows("line name total", "form.xlsx")),
                         [(2, "山田 太郎", 8), (3, "Ann <Lee>", 8), (4, "Bo O'Neil", 8)])

    def test_xml_is_read_in_the_encoding_that_it_declares(self):
        for name, declared, encoding in (
                ("José Müller", "ISO-8859-1", "latin-1"), ("José Müller", "UTF-16", "utf-16"),
                ("José Müller", "UTF-16", "utf-16-le"), ("José Müller", "UTF-16", "utf-16-be"),
                ("José Müller", "UTF-8", "utf-8-sig"), ("Šárka", "Windows-1252", "cp1252"), ("김민준", "EUC-KR", "euc-kr"),
                ("王伟", "GB2312", "gbk"), ("Ann", "windows-1252", "ascii"),
                ("José", "windows-1252", "utf-8-sig"), ("José", "windows-1252", "utf-16-le")):
            write({"form.xlsx": encoded_workbook([("Name", "Answers"), (name, LINE[1])], declared, encoding)})
            self.assertEqual(self.rows("name total", "form.xlsx"), [(name, 8)], encoding)
            self.assertEqual(self.mark("form.xlsx").stderr, "")

    def test_xml_that_is_invalid_in_its_encoding_keeps_its_hand_ins(self):
        write({"a.docx": packed({"word/document.xml": f"<w:t>答案 {LINE[2]}</w:t>".encode("gbk")}),
               moodle(1, "a.xlsx"): encoded_workbook([("Jörg", LINE[1])], "UTF-8", "cp1252")})
        self.assertEqual(self.rows("total flags", "."), [(8, None)] * 2)
        self.assertEqual(self.mark(".").stderr, "")

    def test_a_workbook_that_is_invalid_in_its_encoding_gives_no_grade_to_the_name_in_a_copied_hand_in(self):
        write({"book.csv": "Student,ID,Section\nJörg,501,A\nStudent 1,502,A\n"})
        cases = (("Jörg", "UTF-8", "cp1252"), ("Jörg", "windows-1252", "utf-8"), ("Jörg", "ISO-8859-2", "iso8859-2"),
                 ("J\ud800", "UTF-16", "utf-16"), ("J\ud800", "UTF-16", "utf-16-be"))
        for (name, declared, encoding), is_shared in itertools.product(cases, (False, True)):
            rows = [("Name", "Answers"), (name, LINE[1]), ("Zoë", LINE[1])]
            write({"form.xlsx": encoded_workbook(rows, declared, encoding, is_shared)})
            self.assertEqual(self.rows("name total flags", "form.xlsx"), [(None, 8, ["unknown_encoding"])] * 2)
            note = self.mark("form.xlsx").stderr
            refusal = self.mark("form.xlsx", "--gradebook", "book.csv", "--encoding", "cp1252", code=2).stderr
            for message in (note, refusal):
                self.assertRegex(message, "form.xlsx: .*sheet1.xml: has an encoding that")
                self.assertNotIn("--encoding", message)

    def test_a_workbook_that_is_invalid_in_its_encoding_is_no_gradebook(self):
        rows = [("Student", "ID", "Section"), ("Jörg", "501", "A")]
        write({"a.txt": LINE[1], "book.xlsx": encoded_workbook(rows, "UTF-8", "cp1252")})
        self.assertIn("book.xlsx: sheet1.xml: has an encoding that",
                      self.mark("a.txt", "--gradebook", "book.xlsx", code=2).stderr)

    def test_a_header_that_a_false_declaration_garbles_gives_no_grade_to_the_name_in_a_copied_hand_in(self):
        for declared, is_shared in itertools.product(("windows-1252", "gbk"), (False, True)):
            write({"form.xlsx": encoded_workbook([("姓名", "Answers"), ("王伟", LINE[1])], declared, "gbk", is_shared),
                   "book.csv": "Student,ID,Section\n王伟,501,A\nStudent 1,502,A\n"})
            self.assertEqual(self.grades("form.xlsx", "--gradebook", "book.csv", column=3),
                             ["8.00" if declared == "gbk" else "", ""])
            os.remove("filled.csv")

    def test_a_workbook_in_utf32_is_unreadable_and_not_empty(self):
        for encoding in ("utf-32", "utf-32-le", "utf-32-be"):
            write({"form.xlsx": encoded_workbook([("Name", "Answers"), ("Jörg", LINE[1])], "UTF-32", encoding)})
            self.assertEqual(self.rows("status", "form.xlsx"), [("unreadable",)], encoding)

    def test_a_value_that_cannot_be_read_in_parts_has_a_limit(self):
        for mebibytes, status in ((3, "marked"), (5, "too_large")):
            write({"form.xlsx": workbook([LINE[1], "x" * (mebibytes << 20)], [shared(0)])})
            self.assertEqual(self.rows("status", "form.xlsx"), [(status,)])
        for kibibytes, rows in ((900, [("1", "marked")]), (1100, [(None, "marked"), (None, "too_large")])):
            metadata = f"a:\n  :note: {'x' * (kibibytes << 10)}\n  :submitters:\n  - :sid: 1\n"
            write({"e/a/a.txt": LINE[1], "e/submission_metadata.yml": metadata})
            self.assertEqual(self.rows("id status", "e"), rows)

    def test_the_long_results_of_one_student_hide_nobody_in_gradescopes_metadata(self):
        outputs = ["x" * (2 << 20), "|\n" + "      a: b\r\n\n" * 200_000, "short", "'" + "y" * (2 << 20) + "'"]
        metadata = "".join(f"s{number}:\n  :submitters:\n  - :sid: {number}\n  :results:\n    output: {text}\n"
                           for number, text in enumerate(outputs, 1))
        write({"submission_metadata.yml": metadata} | {f"s{number}/a.txt": LINE[number] for number in range(1, 5)})
        self.assertEqual(self.rows("id status", "."), [(str(number), "marked") for number in range(1, 5)])

    def test_an_autograder_finds_its_student_before_any_amount_of_earlier_results(self):
        users, results = {"users": [{"sid": "7"}]}, {"previous_submissions": [{"output": "x" * (2 << 20)}]}
        write({"submission/a.txt": LINE[1], "submission_metadata.json": json.dumps(users | results)})
        self.assertEqual(self.rows("id status", "."), [("7", "marked")])
        write({"submission_metadata.json": json.dumps(results | users)})
        self.assertIn(("too_large",), self.rows("status", "."))

    def test_odd_xml_is_neither_expanded_nor_fatal(self):
        documents = {"cut": "<w:p><w:t>Here:</w:t><", "open": f"<w:t>{LINE[1]}</w:t><w:p>",
                     "deep": "<a>" * 500_000 + LINE[2] + "</a>" * 500_000,
                     "entity": f'<!DOCTYPE a [<!ENTITY line "{LINE[3]}">]><a>&line;</a>',
                     "hyphens": "<w:t>" + LINE[4].replace("-", "</w:t><w:noBreakHyphen/><w:t>") + "</w:t>"}
        write({f"{name}.docx": packed({"word/document.xml": xml}) for name, xml in documents.items()})
        write({"cut.xlsx": workbook([LINE[1]], ["<c>"])})
        self.assertEqual(sorted(self.rows("status file", *os.listdir())), [
            ("marked", "deep.docx"), ("marked", "hyphens.docx"), ("marked", "open.docx"),
            ("no_answers", "entity.docx"), ("unreadable", "cut.docx"), ("unreadable", "cut.xlsx")])

    def test_a_comment_or_footnote_in_a_document_breaks_no_hand_in_and_may_hold_one(self):
        def document(line, note):
            return packed({"mimetype": "", "content.xml": f"<text:p>{line[:40]}{note}{line[40:]}</text:p>"})

        comment = "<office:annotation><dc:creator>Ann</dc:creator><text:p>{}</text:p></office:annotation>"
        write({"a.odt": document(LINE[1], comment.format("Is this right?")),
               "b.odt": document(LINE[2], "<text:note><text:note-citation>1</text:note-citation></text:note>"),
               "c.odt": document("See the comment", comment.format(LINE[3]))})
        self.assertEqual(self.rows("student total", "."), [("Student 1", 8), ("Student 2", 8), ("Student 3", 8)])

    def test_a_binary_name_in_gradescopes_metadata_is_decoded_if_it_is_unicode(self):
        def submission(number, name):
            encoded = base64.b64encode(name).decode()
            return f"s{number}:\n  :submitters:\n  - :name: !binary |-\n      {encoded}\n    :sid: {number}\n"

        metadata = submission(1, "김민준 Müller".encode()) + submission(2, "Müller".encode("cp1252"))
        write({"s1/a.txt": LINE[1], "s2/a.txt": LINE[2], "submission_metadata.yml": metadata})
        self.assertEqual(sorted(self.rows("id name total", ".")), [("1", "김민준 Müller", 8), ("2", None, 8)])

    def test_gradescopes_metadata_may_use_any_syntax_of_yaml_and_its_damage_is_reported(self):
        metadata = ('a:\n    :submitters: [{":name": "Jos\\xE9", ":sid": 1}]\n'
                    "b:\n  :submitters:\n  - :name: Maria\n      Garcia\n    :sid: &id '2'\n    :email: *id\n")
        write({"a/a.txt": LINE[1], "b/a.txt": LINE[2], "submission_metadata.yml": metadata})
        self.assertEqual(self.rows("name id", "."), [("José", "1"), ("Maria Garcia", "2")])
        write({"submission_metadata.yml": metadata + "c: 'cut off"})
        self.assertEqual(self.rows("id status", "."), [("1", "marked"), ("2", "marked"), (None, "unreadable")])
        write({"submission_metadata.yml": metadata.replace("Maria", "María").encode("cp1252")})
        self.assertIn(("unreadable",), self.rows("status", "."))


if __name__ == "__main__":
    unittest.main()
