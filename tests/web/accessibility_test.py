"""The page as a screen reader gets it: through the browser's accessibility tree, without coordinates or keys."""

import json
import pathlib

from selenium.webdriver.common.keys import Keys

from film_test import move_to
from practice_test import drop
from promise import test

ROOT = pathlib.Path(__file__).resolve().parents[2]
AXE = ROOT / ".cache" / "axe-core" / "axe.min.js"


class Reader:
    """Finds elements by the role and the name that Chromium computes for them."""

    def __init__(self, page):
        self.page = page

    def nodes(self, role, words=""):
        """Returns the enabled nodes of that role whose name contains the words."""
        tree = self.page.browser.execute_cdp_cmd("Accessibility.getFullAXTree", {})["nodes"]
        by_id = {node["nodeId"]: node for node in tree}

        def walk(node):
            name = node.get("name", {}).get("value", "")
            states = {state["name"]: state["value"].get("value") for state in node.get("properties", [])}
            own_role = node.get("role", {}).get("value")
            if own_role == role and words in name and not node["ignored"] and not states.get("disabled"):
                yield {"name": name, "element": node.get("backendDOMNodeId"), **states}
            if own_role != "application":  # its live regions repeat the texts
                for child in node.get("childIds", []):
                    yield from walk(by_id[child]) if child in by_id else ()
        return list(walk(tree[0]))

    def find(self, role, words=""):
        found = []
        self.page.until(lambda: found.extend(self.nodes(role, words)) or found, f"{role} “{words}”", looks=200)
        return found[0]

    def act(self, node, script):
        """Moves the focus to the element first, as screen readers do."""
        command = self.page.browser.execute_cdp_cmd
        element = command("DOM.resolveNode", {"backendNodeId": node["element"]})["object"]["objectId"]
        command("Runtime.callFunctionOn", {"objectId": element, "userGesture": True,
                                           "functionDeclaration": f"function () {{ this.focus(); {script} }}"})
        self.page.settles()
        self.page.settles()

    def press(self, words):
        self.act(self.find("button", words), "this.click()")

    def fill(self, words, text):
        self.act(self.find("textbox", words), "this.select()")
        self.page.browser.execute_cdp_cmd("Input.insertText", {"text": text})

    def reads(self, words):
        self.find("StaticText", words)


def has_no_serious_violations(page):
    page.ask(AXE.read_text(encoding="utf-8"))
    violations = page.ask("return axe.run({ resultTypes: ['violations'] }).then((results) => results.violations)")
    serious = [(violation["id"], violation["nodes"][0]["html"])
               for violation in violations if violation["impact"] in ("serious", "critical")]
    assert not serious, serious


@test(link="#place=learn&lang=en")
def a_screen_reader_does_a_lesson_a_challenge_and_a_question(page):
    reader = Reader(page)
    reader.press("Elections")
    reader.find("heading", "Elections")
    reader.press("Why timeouts are random")
    reader.find("heading", "1 of")
    answers = 0
    for _ in range(100):
        buttons = [button["name"] for button in reader.nodes("button")]
        if "Next" in buttons:
            break
        if "Skip the question" in buttons:
            answers += 1
            reader.press(buttons[buttons.index("Read as text") + 1])
        elif "Continue" in buttons:
            reader.press("Continue")
    assert answers > 0 and "Next" in buttons, buttons

    reader.press("Practice")
    reader.press("Elect a leader")
    reader.reads("You are the network")
    reader.press("times out")
    reader.find("image", "A: Candidate")
    reader.press("+ reply")
    if reader.nodes("button", "Yes"):
        reader.press("Yes")
    reader.reads("Two of three nodes are a majority")
    reader.find("button", "Next challenge: ")

    reader.press("Practice")
    reader.press("Can these logs occur")
    reader.find("image", "A ")
    assert "Next" not in [button["name"] for button in reader.nodes("button")], "it is disabled without an answer"
    reader.press("Yes")
    assert reader.find("button", "Yes")["pressed"] == "true"
    reader.find("button", "Next")


@test(link="#place=practice&lang=en")
def a_screen_reader_fills_a_field_and_keeps_its_place_around_a_dialog(page):
    reader = Reader(page)
    reader.press("Set up a situation")
    reader.fill("B log", "1 7")
    reader.find("image", "term 7")
    reader.press("Keys and symbols")
    reader.find("dialog", "Help")
    assert reader.find("heading", "Help").get("focused")
    assert not reader.nodes("textbox"), "what is under a dialog is not offered"
    reader.press("Close")
    assert reader.find("button", "Keys and symbols").get("focused")
    page.press(Keys.TAB, Keys.ENTER)
    page.until(lambda: reader.find("button", "Menu: ")["expanded"], "Tab and Enter go on from there")
    page.rests()


@test(link="#lab=failover&nodes=3&trials=5&lang=en")
def a_screen_reader_moves_a_slider_and_enters_a_value(page):
    reader = Reader(page)
    slider = reader.find("slider", "Nodes")
    reader.act(slider, "this.stepUp(); this.dispatchEvent(new Event('input', { bubbles: true }))")
    page.until(lambda: "nodes=4" in page.link(), "the slider moves by one step")
    reader.fill("Nodes", "7")
    page.press(Keys.ENTER)
    page.until(lambda: "nodes=7" in page.link(), "Enter accepts the value")


@test(link="#place=learn&lang=en")
def a_large_screen_gets_all_its_elements_in_order_but_not_in_one_frame(page):
    assignment = json.loads((ROOT / "docs" / "examples" / "homework" / "assignment.json").read_text(encoding="utf-8"))
    assignment["chapters"][0]["beats"] = [{"id": f"q{n}", "task": {"question": "safe"}} for n in range(100)]
    page.ask("""const original = draw, count = () => document.querySelectorAll("#mirror button").length;
        window.most_added = 0;
        draw = () => {
            const before = count();
            original();
            most_added = Math.max(most_added, count() - before);
        };""")
    drop(page, {"long.json": json.dumps(assignment).encode()})
    page.until(lambda: page.ask("return document.querySelectorAll('#mirror button').length > 500"), "the editor opens")
    page.rests()
    assert 0 < page.ask("return most_added") < 100
    titles = [node["name"] for node in Reader(page).nodes("StaticText") if node["name"].partition(". ")[0].isdigit()]
    assert [int(title.partition(". ")[0]) for title in titles] == list(range(1, 101)), titles
    Reader(page).find("button", "Save worksheets")


def hears(page, text, region="news"):
    """Waits until a live region has this text and no more, because a screen reader speaks all of it."""
    script = "return document.getElementById(arguments[0]).textContent.trim()"
    page.until(lambda: page.ask(script, region) == text, f"it says “{text}”", looks=200)


@test(link="#question=electable&lang=en")
def a_screen_reader_confirms_a_choice_and_repeats_the_question_only_on_request(page):
    page.tells("1: A; 2: B")
    Reader(page).find("group", "Choices")
    page.press("2")
    hears(page, "Your answer: B.")
    page.press(Keys.F2)
    page.tells("Log of A")
    hears(page, page.told())
    move_to(page, "B, selected", Keys.TAB)
    page.press(Keys.ENTER)
    hears(page, "B, not selected", region="focus")


@test(link="#place=practice&lang=en")
def a_screen_reader_chooses_from_the_list_box_of_a_combo_box(page):
    reader = Reader(page)
    reader.press("Set up a situation")
    reader.act(reader.find("combobox", "A votedFor"), "this.click()")
    reader.find("listbox", "A votedFor")
    first, second, *_ = reader.nodes("option")
    assert first["selected"] and first.get("focused") and not second["selected"]
    has_no_serious_violations(page)
    page.press(Keys.DOWN, Keys.ENTER)
    page.until(lambda: reader.find("combobox", "A votedFor").get("focused"), "the focus returns to the combo box")
    assert not reader.nodes("listbox")
    page.press(Keys.DOWN)
    chosen = reader.find("option", second["name"])
    assert chosen["selected"] and chosen.get("focused")


@test(link="#scenario=story&at=600&lang=en")
def a_screen_reader_hears_of_a_dialog_and_moves_in_its_radio_group(page):
    reader = Reader(page)
    page.press("u")
    hears(page, "Run until …")
    reader.find("radiogroup", "Run until")
    reader.act(reader.find("radio", "there is a leader"), "")
    page.press(Keys.DOWN)
    page.until(lambda: reader.find("radio", "there is no leader")["checked"] == "true", "the next one is selected")
    has_no_serious_violations(page)


@test(link="#topic=log&lang=en", firefox=True)
def tab_reaches_the_answers_of_a_question_that_enter_has_opened(page):
    move_to(page, "Can these logs occur", Keys.TAB)
    page.press(Keys.ENTER)
    page.tells("In a correct Raft cluster")
    move_to(page, "Yes", Keys.TAB)
    page.press(Keys.ENTER)
    move_to(page, "Next", Keys.TAB)


@test(link="#place=learn&lang=en")
def axe_finds_nothing_serious_on_any_kind_of_screen(page):
    reader = Reader(page)
    for link, role, words in [("place=learn", "heading", "Topics"), ("topic=safety", "button", "Challenge"),
                              ("lesson=walkthrough", "button", "Continue"),
                              ("challenge=code-1", "StaticText", "votedFor = m.from"),
                              ("question=reply", "image", ""),
                              ("lab=failover&nodes=3", "heading", "Half of the outages"),
                              ("scenario=story&at=600", "button", "Node A")]:
        page.ask("location.hash = arguments[0]", link)
        reader.find(role, words)
        has_no_serious_violations(page)
    page.ask("location.hash = 'exam=practice'")
    for button in ("Begin the exam", "Overview", "Finish the exam", "Finish anyway"):
        reader.press(button)
        has_no_serious_violations(page)
    reader.find("heading", "0 of 35 right")
    page.ask("location.hash = 'challenge=code-1'")
    reader.press("currentTerm, role = m.term, follower")
    reader.find("heading", "Goal")
    has_no_serious_violations(page)
    reader.press("Keys and symbols")
    reader.find("dialog", "Help")
    has_no_serious_violations(page)


@test(link="#lesson=vote-refused&beat=2&lang=zh")
def a_lesson_opens_its_reading_page_in_its_language_and_axe_finds_nothing_serious_there(page):
    Reader(page).press("阅读文字版")
    page.until(lambda: len(page.browser.window_handles) == 2, "a tab opens")
    page.browser.switch_to.window(page.browser.window_handles[1])
    page.until(lambda: page.ask("return document.readyState") == "complete", "the page has loaded")
    page.until(lambda: page.ask("return document.querySelector('figure:target') !== null"), "it shows the step")
    assert page.ask("return location.pathname") == "/reading/vote-refused.zh.html"
    has_no_serious_violations(page)


def saved_reading_page(page):
    page.ask("window.save = (file, path) => file.text().then((text) => { window.saved = [path, text]; })")
    Reader(page).press("Read as text")
    page.until(lambda: page.ask("return window.saved"), "the page saves a file")
    return page.ask("return saved")


@test(link="file:")
def the_single_file_saves_the_reading_page_of_a_lesson(page):
    page.ask("location.hash = 'lesson=vote-refused&lang=en'")
    name, text = saved_reading_page(page)
    assert name == "vote-refused.en.html" and "<figure" in text, name


@test(link="#place=teach&lang=en")
def the_served_page_saves_the_reading_page_of_an_own_lesson(page):
    lesson = json.loads((ROOT / "assets" / "lessons" / "vote-refused.json").read_text(encoding="utf-8"))
    drop(page, {"mine.json": json.dumps(lesson | {"title": {"en": "My own lesson"}}).encode()})
    name, text = saved_reading_page(page)
    assert name == "mine.en.html" and "<h1>My own lesson</h1>" in text, name


@test(link="#place=learn&lang=en")
def a_screen_reader_asks_a_question_and_the_browser_returns_to_the_answer(page):
    reader = Reader(page)
    reader.press("Ask a question")
    reader.fill("Ask a question", "会有两个领导者吗")
    reader.reads("only in different terms")
    has_no_serious_violations(page)
    reader.press("Show me")
    page.until(lambda: "lesson=walkthrough&beat=" in page.link(), "the step is open")
    page.browser.back()
    reader.reads("only in different terms")

    page.browser.get(page.ask("return new URL('reading/index.en.html', location).href"))
    page.ask("document.querySelector('a[href=\"faq.en.html\"]').click()")
    page.until(lambda: page.ask("return document.querySelector('#two-leaders') !== null"), "the page has the question")
    has_no_serious_violations(page)
