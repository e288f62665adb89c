"""The page without a graphics card: it draws only what has changed, and says what to do if it cannot draw."""

from promise import test

PRESERVES_PIXELS = "return stage_context().getContextAttributes().preserveDrawingBuffer"


def reopen(page, query_and_link):
    page.open(page.ask("return location.origin") + "/" + query_and_link)


def open_without_webgl(page, link):
    page.browser.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument",
                                 {"source": "HTMLCanvasElement.prototype.getContext = () => null"})
    reopen(page, "?again" + link)


def visible_links(page):
    return [link for link in page.browser.find_elements("css selector", "a") if link.is_displayed()]


@test(size=(900, 600), link="#scenario=story&at=300", swiftshader=True)
def a_software_renderer_draws_only_changes_and_leaves_no_stale_pixel(page):
    assert page.ask(PRESERVES_PIXELS)
    page.rests()
    first = page.picture()
    page.press("2", " ")
    page.plays_until("frame > 10")
    page.press(" ")
    page.ask("delete performance.now")
    page.rests()
    from_changes = page.picture()
    assert from_changes != first
    page.ask("send_event('context_restored')")  # the next frame is complete
    page.rests()
    assert page.picture() == from_changes


@test(link="#lesson=walkthrough&beat=1", firefox=True)
def the_address_can_choose_complete_frames(page):
    assert page.ask(PRESERVES_PIXELS)
    reopen(page, "?redraw=all#lesson=walkthrough&beat=1")
    page.tells("one computer")
    assert not page.ask(PRESERVES_PIXELS)


@test()
def a_reader_without_webgl_reads_the_lessons_with_pictures(page):
    open_without_webgl(page, "#scenario=story")
    assert "desktop program" in page.browser.find_element("id", "wait").text
    (reading,) = visible_links(page)  # no link leads back to this message
    reading.click()
    page.until(lambda: len(visible_links(page)) > 30, "all lessons are listed")
    visible_links(page)[0].click()
    page.until(lambda: page.ask("return document.querySelectorAll('figure svg').length") > 20, "it has pictures")
    assert "one computer" in page.ask("return document.body.textContent")

    reopen(page, "?again#lang=zh")
    (reading,) = visible_links(page)
    assert reading.text == "阅读图文版课程" and reading.get_attribute("href").endswith("reading/index.zh.html")
