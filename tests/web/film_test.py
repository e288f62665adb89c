"""Films and slides that the page makes. page_test.py runs these tests, too."""

import base64
import io
import json
import pathlib
import subprocess
import tempfile
import zipfile

from selenium.webdriver.common.keys import Keys

from promise import test

LINK = "#scenario=story&at=300&lang=en"
MAIN_MENU = (1250, 24)
FRAME_RATE = 30


def move_to(page, name, key):
    """Presses the key until the control of that name has the focus."""
    seen = []
    while not seen or not seen[-1].startswith(name):
        assert len(seen) < 30, f"{name} is not among {seen}"
        page.press(key)
        page.settles()
        seen.append(page.ask("return document.getElementById('focus').textContent"))


def open_dialog(page):
    page.ask("services.save = (file, path) => { window.saved = { file, path }; }")
    page.click(*MAIN_MENU)
    move_to(page, "Link, picture or film", Keys.DOWN)
    page.press(Keys.RIGHT)
    move_to(page, "Film", Keys.UP)
    assert not page.ask("return films.can_record('.webm')"), "no encoder is probed before a film is asked for"
    page.press(Keys.ENTER)
    page.until(lambda: page.ask("return films.can_record('.webm')"), "the browser has named its encoders")
    page.settles()
    page.settles()


def saved_bytes(page):
    address = page.ask("""return new Promise((done) => {
        Object.assign(new FileReader(), { onload: (event) => done(event.target.result) }).readAsDataURL(saved.file);
    })""")
    return base64.b64decode(address.partition(",")[2])


def check_saved(page, codec):
    """Decodes the saved film with ffprobe, and returns its number of frames."""
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder) / "film"
        path.write_bytes(saved_bytes(page))
        probe = subprocess.run(
            ["ffprobe", "-v", "warning", "-count_frames", "-show_streams", "-show_format", "-of", "json", path],
            capture_output=True, text=True, check=True)
    assert not probe.stderr, probe.stderr
    film = json.loads(probe.stdout)
    [stream] = film["streams"]
    frames = int(stream["nb_read_frames"])
    assert stream["codec_name"] == codec, stream
    assert abs(float(film["format"]["duration"]) - frames / FRAME_RATE) < 0.002, film
    return frames


def check_encoder(page, extension, codec):
    """Records a small film that has more than one key frame."""
    frames = 2 * FRAME_RATE + 5
    page.until(lambda: page.ask("return services.probeEncoders()"), "the browser has named its encoders")
    error = page.ask("""return (async (extension, frames, frame_rate) => {
        const film = films.begin(extension, 320, 240, frame_rate);
        const ready = async () => { while (!film.is_ready()) await new Promise((done) => setTimeout(done)); };
        for (let frame = 0; frame < frames; ++frame) {
            film.add(new Uint8Array(320 * 240 * 4).fill(255, 320 * 4 * frame));
            await ready();
        }
        film.end();
        await ready();
        window.saved = { file: film.file() };
        return film.error();
    })(...arguments)""", extension, frames, FRAME_RATE)
    assert not error, error
    assert check_saved(page, codec) == frames


@test(link=LINK)
def a_film_lasts_as_long_as_the_dialog_says_however_long_it_takes(page):
    open_dialog(page)
    page.press(Keys.TAB, Keys.TAB)
    page.settles()
    page.press(*"0.005")  # 0.1 s at 1/20, and the last picture stays for 1 s
    move_to(page, "Record", Keys.TAB)
    page.press(Keys.ENTER)
    page.until(lambda: page.ask("return Boolean(window.saved)"), "the film is saved")
    page.notes("Saved as story.mp4")
    assert abs(check_saved(page, "h264") / FRAME_RATE - 1.1) < 0.1


@test(link=LINK, firefox=True)
def a_film_holds_the_codec_that_players_expect_of_its_name(page):
    check_encoder(page, ".mp4", "h264")
    check_encoder(page, ".webm", "vp9")
    assert not page.ask("return films.can_record('.gif')")


@test(link=LINK, site=True)
def a_film_is_recorded_on_a_site_without_https(page):
    check_encoder(page, ".webm", "vp8")
    assert not page.ask("return films.can_record('.mp4')")


@test(link=LINK)
def a_film_whose_encoder_fails_is_reported_and_not_saved(page):
    open_dialog(page)
    page.ask("VideoEncoder.prototype.encode = () => { throw new Error('out of memory'); }")
    move_to(page, "Record", Keys.TAB)
    page.press(Keys.ENTER)
    page.notes("out of memory")
    assert not page.ask("return Boolean(window.saved)")


@test(link=LINK)
def a_film_whose_graphics_are_lost_is_reported_and_not_saved(page):
    open_dialog(page)
    page.ask("""window.graphics = canvas.getContext("webgl2").getExtension("WEBGL_lose_context");
        const encode = VideoEncoder.prototype.encode;
        VideoEncoder.prototype.encode = function (...values) {
            VideoEncoder.prototype.encode = encode;
            graphics.loseContext();
            encode.apply(this, values);
        }""")
    move_to(page, "Record", Keys.TAB)
    page.press(Keys.ENTER)
    page.until(lambda: page.ask("return document.getElementById('lost').open"), "the page says why it stands still")
    page.ask("graphics.restoreContext()")
    page.notes("reset its graphics")
    assert not page.ask("return Boolean(window.saved) || document.getElementById('lost').open")


@test(link="#scenario=first-election&at=0&lang=en")
def the_steps_are_downloaded_as_a_zip_file_of_pictures(page):
    page.ask("""const create = URL.createObjectURL;
        URL.createObjectURL = (file) => { window.saved = { file }; return create(file); }""")
    page.click(*MAIN_MENU)
    move_to(page, "Link, picture or film", Keys.DOWN)
    page.press(Keys.RIGHT)
    move_to(page, "Steps as pictures", Keys.UP)
    page.press(Keys.ENTER)
    page.settles()
    move_to(page, "Save", Keys.TAB)
    page.press(Keys.ENTER)
    page.until(lambda: page.ask("return Boolean(window.saved)"), "the slides are saved")
    page.notes("first-election-steps.zip")
    with zipfile.ZipFile(io.BytesIO(saved_bytes(page))) as archive:
        assert archive.namelist()[:5] == [f"00{number}.png" for number in range(1, 6)], archive.namelist()
        assert archive.read("005.png").startswith(b"\x89PNG")
