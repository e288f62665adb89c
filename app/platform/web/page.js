// The page around the program: it owns the canvas, the clock and the input, and calls the functions in calls.cpp.
"use strict";

const canvas = document.getElementById("stage");
const by_finger = matchMedia("(pointer: coarse)"); // is the device mainly used by touch?
let raftarium, page, frame_request = 0, frame_timer = 0, lost = false, returning = false;
const in_frame = window !== window.top;
const is_single_file = !document.currentScript.src;
let left = in_frame; // keys belong to the surrounding page until the user clicks here
document.documentElement.classList.toggle("in-frame", in_frame);

// Shows an error instead of the program, with a link to the home page if the address may be the cause.
function complain(what) {
  document.getElementById("first").hidden = true;
  Object.assign(document.getElementById("wait"), { hidden: false, className: "" });
  canvas.hidden = true;
  document.getElementById("bar").hidden = true;
  document.getElementById("what").textContent = what;
  document.getElementById("on").hidden = !location.hash;
}

// The home page needs WebGL too, so this message offers the pages for reading and the desktop program instead.
function explain_missing_webgl() {
  complain("");
  document.getElementById("on").hidden = true;
  const parameters = new URLSearchParams(location.hash.slice(1));
  const language = /^zh/i.test(parameters.get("lang") ?? navigator.language) ? "zh" : "en";
  const message = document.getElementById("no-webgl"), link = message.querySelector("a");
  document.documentElement.lang = language;
  translate(message);
  link.href = `reading/index.${language}.html`;
  link.parentElement.hidden = is_single_file; // the single file has only the program
  message.hidden = false;
}

// Calls raftarium_NAME in the program. Texts may be long, so they are copied to its heap and not to its stack.
function call(name, ...values) {
  const texts = [];
  const given = values.map((value) => {
    if (typeof value !== "string") return Number(value);
    const size = raftarium.lengthBytesUTF8(value) + 1, text = raftarium._malloc(size);
    raftarium.stringToUTF8(value, text, size);
    texts.push(text);
    return text;
  });
  try {
    return raftarium["_raftarium_" + name](...given);
  } finally {
    texts.forEach((text) => raftarium._free(text));
  }
}
// Passes an event to the program.
const send_event = (name, ...values) => { if (page) { call(name, page, ...values); wake(); } };

// Screens of tasks show a lasting warning themselves. A run or a lesson gets one notice, once the user has acted in it. A
// frame in a course page gets none, because browsers often deny storage to frames.
let has_acted = false, has_warned = in_frame;
function store_files() {
  storage.sync();
  if (has_warned || !has_acted || !storage.is_failing()) return;
  has_warned = true;
  send_event("not_kept");
}

// All tabs share the recordings, so each tab keeps its own run in its session storage during a reload. Its frames and its
// other pages share that storage too, so each has a key of its own, which the entries of the history remember.
const run_key = history.state?.run_key ?? "raftarium.run." + Math.random();
function keep_run_for_reload() {
  const run = raftarium.UTF8ToString(call("run_for_reload", page));
  try {
    sessionStorage.removeItem(run_key); // if the run is too large, an older state must not stand in for it
    if (run) sessionStorage.setItem(run_key, run);
  } catch { /* the last recording opens instead */ }
}
// The run is removed, because it is outdated as soon as the user acts.
function take_kept_run() {
  try {
    const run = sessionStorage.getItem(run_key);
    sessionStorage.removeItem(run_key);
    return run ?? "";
  } catch {
    return ""; // the browser keeps nothing
  }
}

// --- time -----------------------------------------------------------------------------------------------------------

function wake() {
  clearTimeout(frame_timer);
  if (lost) return;
  // Request a new frame after each event: Safari opens a file dialog or a keyboard only in a frame that an event of the
  // user has requested.
  cancelAnimationFrame(frame_request);
  frame_request = requestAnimationFrame(draw);
}

function draw() {
  cancelAnimationFrame(frame_request);
  clearTimeout(frame_timer); // draw() is also called directly, before the requested frame
  if (lost) return;
  const scale = devicePixelRatio || 1;
  const width = Math.max(1, Math.round(canvas.clientWidth * scale));
  const height = Math.max(1, Math.round(canvas.clientHeight * scale));
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  const still = call("frame", page, performance.now() / 1000, width, height, scale);
  if (still <= 0) wake();
  else frame_timer = setTimeout(wake, still * 1000);
  store_files();
  keep_screen_awake();
}

// A browser takes the lock away from a hidden page, so it is requested again when the page returns.
let wake_lock = null; // the current request: { lock, is_lost }, where `lock` is a promise
function keep_screen_awake() {
  if (call("is_presenting", page) && !document.hidden) {
    wake_lock ??= request_wake_lock();
  } else {
    wake_lock?.lock?.then((lock) => lock?.release());
    wake_lock = null;
  }
}
function request_wake_lock() {
  const request = { is_lost: false }, lose = () => { request.is_lost = true; };
  request.lock = navigator.wakeLock?.request("screen").then((lock) => Object.assign(lock, { onrelease: lose }), lose);
  return request;
}
// Asks again for a lock that was refused or taken away. Safari grants one only after an action of the user.
function retry_wake_lock() {
  if (wake_lock?.is_lost) wake_lock = request_wake_lock();
}

// --- files ----------------------------------------------------------------------------------------------------------

let drop_count = 0;

// Passes a file of the user to the program. Returns its path there, or "" if the browser cannot read it.
async function upload(file, folder = "/tmp") {
  try {
    const { FS } = raftarium, name = file.name.replaceAll("/", "_"), bytes = new Uint8Array(await file.arrayBuffer());
    // The program may not have finished with an earlier file of this name. An open file outlives being unlinked.
    if (FS.analyzePath(folder + "/" + name).exists) {
      if (call("is_working", page)) FS.mkdirTree(folder = "/tmp/dropped" + ++drop_count);
      else FS.unlink(folder + "/" + name);
    }
    const path = folder + "/" + name;
    FS.writeFile(path, bytes);
    return path;
  } catch {
    send_event("not_read", file.name);
    return "";
  }
}

// Passes a dropped folder to the program, with all that is in it. Returns its path there. What the browser cannot read
// becomes a broken link, which the program reports as unreadable.
async function upload_folder(folder, path = `/tmp/dropped${++drop_count}/${folder.name}`) {
  raftarium.FS.mkdirTree(path);
  const unreadable = (name) => raftarium.FS.symlink("/nowhere", path + "/" + name);
  for (const reader = folder.createReader(); ;) {
    const entries = await new Promise((done) => reader.readEntries(done, () => done(null)));
    if (!entries) unreadable("…");
    if (!entries?.length) return path;
    for (const entry of entries) {
      if (entry.isDirectory) await upload_folder(entry, path + "/" + entry.name);
      else if (!await new Promise((done) => entry.file((file) => upload(file, path).then(done), () => done("")))) unreadable(entry.name);
    }
  }
}

// The program waits for an answer. Older browsers do not report a dialog that was closed without a choice, but while it is
// open, the user can neither press nor type in the page.
function choose() {
  // No list of endings: a trace or a log may have any name, and iOS disables the files whose endings it does not know.
  const input = Object.assign(document.createElement("input"), { type: "file" });
  const listeners = new AbortController();
  let waits = true;
  const answer = (path) => {
    listeners.abort();
    if (waits) send_event("answer", path);
    else if (path) send_event("drop", path);
    waits = false;
  };
  input.oncancel = () => answer("");
  input.onchange = async () => {
    listeners.abort();
    answer(input.files.length ? await upload(input.files[0]) : "");
  };
  for (const type of ["pointerdown", "keydown"]) addEventListener(type, () => answer(""), { capture: true, signal: listeners.signal });
  input.click();
}

// Lets the browser download a Blob.
function save(blob, path) {
  const address = URL.createObjectURL(blob);
  Object.assign(document.createElement("a"), { href: address, download: path.split("/").pop() }).click();
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}

// The program writes the file as soon as it knows the name. Then the browser downloads it.
function download(path) {
  const name = path.split("/").pop() || "raftarium.json";
  const { FS } = raftarium;
  if (FS.analyzePath(name).exists) FS.unlink(name); // an older file must not be downloaded if writing fails
  send_event("answer", name);
  if (!FS.analyzePath(name).exists) return;
  save(new Blob([FS.readFile(name)]), name);
  if (!name.endsWith(".json")) FS.unlink(name); // the program may read a lesson or a run again
}

// Passes on the file that this page carries, with its translations. The program opens it unless a link names something else.
function unpack_carried_files() {
  if (!carried?.text) return;
  raftarium.FS.mkdirTree("/assets/carried");
  for (const [ending, text] of Object.entries({ ...carried.translations, ".json": carried.text }))
    raftarium.FS.writeFile("/assets/carried/" + carried.stem + ending, text);
}

// Returns the HTML of the page in one file, without any content. A file on the disk may not read itself, and its elements
// have changed since it was loaded. So it has a copy of its own HTML, in which only the embedded files are left empty.
async function blank_page() {
  if (!is_single_file) return (await open_file("raftarium.html")).text();
  const skeleton = await (await open_file("skeleton.html")).text();
  return skeleton.replace(/^<script type="text\/plain" id="([\w.-]+)">/gm, (tag, id) => tag + document.getElementById(id).textContent);
}

async function fetch_blank_page() {
  try {
    raftarium.FS.writeFile("/assets/raftarium.html", await blank_page());
  } catch { /* the program reports that the file is missing */ }
  send_event("blank_page_fetched");
}

// --- what the program asks of the page ------------------------------------------------------------------------------

const cursors = ["default", "text", "move", "ns-resize", "ew-resize", "nesw-resize", "nwse-resize", "pointer", "wait", "progress", "not-allowed"];
// The parameters of a link whose names `wants` accepts.
const filter_parameters = (link, wants) => link.replace(/^#/, "").split("&").filter((parameter) => wants(parameter.split("=")[0])).join("&");
const without = (link, ...names) => filter_parameters(link, (name) => !names.includes(name));
const only = (link, ...names) => filter_parameters(link, (name) => names.includes(name));
// Texts in the language of the program.
function translate(dialog) {
  for (const element of dialog.querySelectorAll("[data-zh]")) {
    element.dataset.en ??= element.textContent;
    element.textContent = document.documentElement.lang === "zh" ? element.dataset.zh : element.dataset.en;
  }
}
let as_opened = only(location.hash, "theme", "panels"); // kept when the user reloads the page
// The program numbers its screens from 1, and again after a reload.
const loaded_at = Date.now();
const visit_of_entry = () => (history.state?.loaded_at === loaded_at ? history.state.visit : 0);
const visits = []; // by position in the history
let position = history.state?.position ?? 0;
const services = {
  complain,
  save,
  films,
  mirror,
  fields,
  hasReadingPages: () => !is_single_file,
  probeEncoders: () => films.probe(() => send_event("redraw")),
  fetchBlankPage: () => setTimeout(fetch_blank_page), // not during a frame of the program
  persist: () => storage.persist(),
  // The event of a loss during a frame comes only after that frame.
  contextLosses: () => context_losses + Number(!lost && raftarium.GL.currentContext.GLctx.isContextLost()),
  unpacked: new Map(), // unpacked runs of links that the program will read next, by their packed form
  decode(bytes, code_page) {
    const label = { 932: "shift_jis", 936: "gbk", 949: "euc-kr", 950: "big5", 54936: "gb18030" }[code_page] ??
      "windows-" + code_page;
    try {
      return new TextDecoder(label, { fatal: true }).decode(bytes);
    } catch {
      return "";
    }
  },
  share: (parameters, run) => setTimeout(share, 0, parameters, run),
  announce: (status, notice) => {
    mirror.announce(status);
    const region = document.getElementById("notice");
    if (region.textContent !== notice) region.textContent = notice;
  },
  announceFocus: (text) => { document.getElementById("focus").textContent = text; },
  // Each screen and each step of a lesson is an entry of the browser's history, whatever the language.
  setLocation: (place, visit) => {
    const is_step = place.includes("beat="), now = location.hash.slice(1);
    // The address that has opened a screen may say more than `place`, such as a whole run.
    const arrives = returning || !visit_of_entry();
    if (!arrives && visit === visit_of_entry()) has_acted = true;
    // A lecture's address names a stored plan. If the browser stores nothing, it keeps the plan of the link too.
    const plan = place.startsWith("topic=plan-") && storage.is_failing() ? only(now, "run") : "";
    const parameters = !place || (arrives && !is_step) ? now : [place, plan, as_opened].filter(Boolean).join("&");
    const same_place = visit === visit_of_entry() && (!is_step || without(now, "lang") === without(parameters, "lang"));
    if (same_place && now === parameters) return;
    // In a frame, the history belongs to the surrounding page. Going back must not add new entries.
    const stays = arrives || same_place || in_frame;
    // The program's own Back goes back in the history too, unless the browser has dropped that entry.
    const earlier = stays || visit === visit_of_entry() ? -1 : visits.lastIndexOf(visit, position);
    if (earlier >= 0 && visits.length - earlier <= history.length) return history.go(earlier - position);
    if (!stays) visits.length = ++position;
    visits[position] = visit;
    try {
      history[stays ? "replaceState" : "pushState"]({ visit, loaded_at, position, run_key }, "", parameters ? "#" + parameters : location.pathname + location.search);
    } catch { /* browsers allow only so many entries in a short time */ }
  },
  // These change the focus or take time, so they must not run during a frame of the program.
  copy: (text) => setTimeout(async () => { if (!(await copy(text))) send_event("not_copied"); }),
  openCopied: () => setTimeout(async () => {
    const text = await clipboard_text();
    if (text !== null) send_event("open_copied", await unpack(text));
  }),
  fullScreen: () => (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen?.().catch(() => {})),
  openAddress: (address) => window.open(address, "_blank", "noopener"),
  ask: (opens, path) => setTimeout(opens ? choose : download, 0, path), // not during a frame of the program
  show: (cursor, title, language) => {
    const style = cursors[cursor] || "none";
    if (canvas.style.cursor !== style) canvas.style.cursor = style;
    if (document.title !== title) document.title = title;
    if (document.documentElement.lang !== language) document.documentElement.lang = language;
    load_fonts_for(language);
  },
};

// --- input ----------------------------------------------------------------------------------------------------------

const place = (event) => [event.clientX, event.clientY - canvas.offsetTop].map((length) => length * (devicePixelRatio || 1));
// The elements of text fields lie over the canvas, and the program follows the pointer there too.
function listen_to_pointer(type, listener, options) {
  for (const surface of [canvas, document.getElementById("mirror")]) surface.addEventListener(type, listener, options);
}

function listen_to_mouse() {
  // A browser reports only the first button that is pressed and the last one that is released. The buttons that are
  // held are in every event.
  let held = 0;
  const follow_buttons = (event) => {
    if (event.target !== canvas && event.buttons > 1) return; // a text field has the browser's own menu
    for (const button of [0, 1, 2]) {
      const bit = 1 << button;
      if ((event.buttons ^ held) & bit) send_event("button", button, event.buttons & bit ? 1 : 0);
    }
    held = event.buttons;
  };
  const mouse = (handler) => (event) => { if (event.pointerType !== "touch") handler(event); };
  listen_to_pointer("pointermove", mouse((event) => {
    send_event("pointer", ...place(event), 0);
    follow_buttons(event);
  }));
  listen_to_pointer("pointerleave", mouse(() => send_event("pointer", -1e9, -1e9, 0)));
  listen_to_pointer("pointerdown", mouse((event) => {
    if (event.target === canvas) canvas.setPointerCapture(event.pointerId);
    send_event("pointer", ...place(event), 0);
    follow_buttons(event);
  }));
  listen_to_pointer("pointerup", mouse(follow_buttons));
  listen_to_pointer("pointercancel", mouse(follow_buttons));
  canvas.addEventListener("contextmenu", (event) => event.preventDefault());
  listen_to_pointer("wheel", (event) => {
    if (left) return;
    if (event.ctrlKey && !event.deltaMode && !Number.isInteger(event.deltaY)) event.preventDefault(); // a pinch on a touchpad arrives as a wheel event with Ctrl
    else if (event.ctrlKey) return; // the browser's own zoom
    const pinches = event.ctrlKey;
    if (in_frame && !pinches && !call("uses_movement", page, ...place(event), event.deltaY)) return; // the surrounding page scrolls
    event.preventDefault();
    const step = event.deltaMode ? 1 / 3 : 0.01; // three lines are one step of the wheel
    send_event("wheel", -event.deltaX * step, -event.deltaY * step, pinches);
  }, { passive: false });
}

// Letters are identified by their character, whatever the keyboard layout. The keys of a phone have no position at all.
const code_of = (event) => (/^[a-z]$/i.test(event.key) ? "Key" + event.key.toUpperCase() : event.code || event.key);

// Leaves the browser's own shortcuts to the browser.
function listen_to_keys() {
  const with_control = new Set(["KeyA", "KeyC", "KeyE", "KeyK", "KeyO", "KeyS", "KeyV", "KeyX", "KeyY", "KeyZ"]);
  const is_modifier = (event) => /^(Control|Meta|Shift)/.test(event.code);
  const ours = (event) => !(event.ctrlKey || event.metaKey) || with_control.has(code_of(event)) || is_modifier(event);
  const modifiers = (event) => (event.ctrlKey || event.metaKey ? 1 : 0) + (event.shiftKey ? 2 : 0) + (event.altKey ? 4 : 0);
  addEventListener("keydown", (event) => {
    const is_from_clicker = event.code === "F5" && !event.ctrlKey && call("is_lecturing", page);
    if (is_from_clicker) event.preventDefault();
    if (left) return;
    const is_for_browser = ["F5", "F11", "F12"].includes(event.code) && !is_from_clicker;
    if (!page || event.target.closest("dialog") || event.isComposing || event.keyCode === 229 || !ours(event) || event.altKey || is_for_browser) return;
    if (code_of(event) === "KeyV" && (event.ctrlKey || event.metaKey)) return; // the text arrives with the paste event
    if (in_frame && event.key === "Tab" && !call("uses_tab", page)) return void (left = true); // on to the surrounding page
    event.preventDefault();
    const closes = event.code === "Escape" && call("closes", page);
    send_event("key", code_of(event), 1, modifiers(event));
    if (event.code === "Escape" && in_frame && !closes) {
      left = true;
      document.activeElement.blur();
    }
    // macOS sends no keyup while Command is held
    if (event.metaKey && !is_modifier(event)) send_event("key", code_of(event), 0, modifiers(event));
    if (event.key.length === 1 && !event.ctrlKey && !event.metaKey) send_event("text", event.key);
    fields.after_command(event);
  });
  addEventListener("keyup", (event) => send_event("key", code_of(event), 0, modifiers(event)));
  addEventListener("paste", async (event) => {
    const text = event.clipboardData?.getData("text/plain");
    if (!text || !page || event.target.closest("dialog")) return;
    event.preventDefault();
    send_event("paste", await unpack(text));
  });
  addEventListener("focus", () => send_event("focus", 1));
  for (const comes of ["pointerdown", "focus"]) canvas.addEventListener(comes, () => { left = false; });
  document.getElementById("mirror").addEventListener("focusin", () => { left = false; });
  addEventListener("blur", () => send_event("focus", 0));
}

function listen_to_files() {
  addEventListener("dragover", (event) => event.preventDefault());
  addEventListener("drop", async (event) => {
    event.preventDefault();
    // The browser forgets the list after this event. Students' files may all have one name, so each gets its own folder.
    const items = [...event.dataTransfer.items].filter((item) => item.kind === "file");
    const uploads = items.map((item) => {
      const entry = item.webkitGetAsEntry?.();
      if (entry?.isDirectory) return upload_folder(entry);
      if (items.length === 1) return upload(item.getAsFile());
      raftarium.FS.mkdirTree("/tmp/dropped" + ++drop_count);
      return upload(item.getAsFile(), "/tmp/dropped" + drop_count);
    });
    const paths = (await Promise.all(uploads)).filter(Boolean);
    if (paths.length) send_event("drop", paths.join("\n"));
  });
}

// The surrounding page, such as a slide, can control the lesson with messages: { raftarium: "next" }. Those that come
// while the program loads wait for it.
const early = [];
function follow(event) {
  if (window === window.parent || event.source !== window.parent) return;
  if (!page) return early.push(event);
  const keys = { next: "Enter", back: "Backspace", play: "Space" };
  const command = event.data?.raftarium;
  if (keys[command]) for (const down of [1, 0]) send_event("key", keys[command], down, 0);
  else if (typeof command === "string" && command.startsWith("#")) unpack(command).then((link) => send_event("go", link, 0));
}

// Dear ImGui asks for the state of WebGL before each frame, to restore it afterwards, and each question waits for the
// graphics card. Nothing else draws on this canvas, so that state is always the one of the first time.
function remember_answers(context) {
  for (const question of ["getParameter", "isEnabled"]) {
    const ask = context[question].bind(context), answers = new Map();
    context[question] = (about) => {
      if (!answers.has(about)) answers.set(about, ask(about));
      return answers.get(about);
    };
  }
}

// A browser may take the WebGL context away, as when the graphics driver restarts. It need not give it back.
let context_losses = 0;
function listen_to_context() {
  const message = document.getElementById("lost");
  canvas.addEventListener("webglcontextlost", (event) => {
    event.preventDefault();
    ++context_losses;
    translate(message);
    message.open = lost = true;
  });
  canvas.addEventListener("webglcontextrestored", () => {
    message.open = lost = false;
    send_event("context_restored");
  });
}

// --- start ------------------------------------------------------------------------------------------------------------

// The Chinese fonts are as large as the program, and most readers never need them. Until they have loaded, the browser draws the glyphs.
let chinese_fonts = null;
function load_fonts_for(language) {
  if (language !== "zh" || chinese_fonts) return;
  const names = ["chinese.otf", "chinese-bold.otf"];
  chinese_fonts = Promise.all(names.map(async (name) => {
    const answer = await open_file(name);
    raftarium.FS.writeFile("/tmp/" + name, new Uint8Array(await answer.arrayBuffer()));
  })).then(() => send_event("chinese_fonts", ...names.map((name) => "/tmp/" + name))).catch(() => { chinese_fonts = null; }); // tried again later
}

async function start() {
  if (!window.CompressionStream) return complain("This browser is too old: Chrome 92, Firefox 113, Safari 16.4 or newer is needed.");
  listen_to_context();
  // index.html has begun with it; the program gets the same context.
  if (!stage_context()) {
    program_files.catch(() => {}); // they are not needed
    return explain_missing_webgl();
  }
  const [program, data] = await program_files;
  const instantiateWasm = (imports, done) => {
    WebAssembly.instantiate(program, imports).then((instance) => done(instance, program));
    return {};
  };
  const environment = { HOME: home, RAFTARIUM_ASSETS: "/assets", RAFTARIUM_REDRAW: drawing.preserveDrawingBuffer ? "changes" : "all" };
  raftarium = await makeRaftarium({ canvas, page: services, instantiateWasm, getPreloadedPackage: () => data,
    preRun: [(module) => Object.assign(module.ENV, environment)] });
  const { FS, GL } = raftarium;
  GL.makeContextCurrent(GL.createContext(canvas, drawing));
  remember_answers(GL.currentContext.GLctx);
  FS.chdir("/tmp"); // a saved file has only a name and no folder
  await storage.load(FS);
  const likes = (what) => Number(matchMedia(what).matches);
  unpack_carried_files();
  const first_link = location.hash || (carried?.link ? "#" + carried.link : "");
  page = call("open", await unpack(first_link), take_kept_run(),
    likes("(prefers-color-scheme: dark)"), likes("(prefers-reduced-motion: reduce)"), Number(in_frame));
  if (!page) return;
  storage.connect({
    merge: (...texts) => raftarium.UTF8ToString(call("merge", page, ...texts)),
    update: (is_failing) => send_event("storage_changed", is_failing),
  });
  matchMedia("(prefers-color-scheme: dark)").onchange = ({ matches }) => only(location.hash, "theme") || send_event("system_theme", matches);
  listen_to_mouse();
  by_finger.onchange = () => send_event("fingers", by_finger.matches);
  by_finger.onchange();
  listen_to_fingers();
  listen_to_keys();
  listen_to_files();
  addEventListener("popstate", async () => {
    if (!history.state) visits.length = position + 1;
    position = history.state?.position ?? position + 1;
    // Going back keeps the settings that the user has changed since. A new address sets everything that it names.
    if (!history.state) as_opened = only(location.hash, "theme", "panels");
    const link = history.state ? without(location.hash, "lang", "theme", "panels") : location.hash.slice(1);
    // A link that names only the language opens the carried file.
    const home_link = carried ? carried.link || "lang=" + document.documentElement.lang : "place=learn";
    send_event("go", await unpack("#" + (link || home_link)), visit_of_entry());
    returning = true;
    draw();
    returning = false;
  });
  // The browser asks before it discards answers or hand-ins that exist only in this page.
  addEventListener("beforeunload", (event) => { if (call("has_unstored_work", page)) event.preventDefault(); });
  addEventListener("pagehide", keep_run_for_reload);
  // A browser may discard a hidden tab without any further event, and reload it when the user returns.
  addEventListener("visibilitychange", () => (document.hidden ? keep_run_for_reload() : take_kept_run()));
  early.splice(0).forEach(follow);
  if (in_frame) window.parent.postMessage({ raftarium: "ready" }, "*");
  new ResizeObserver(wake).observe(canvas);
  // A phone's keyboard covers the lower part of the page without resizing it, and the phone may move the page up.
  for (const type of ["resize", "scroll"]) visualViewport?.addEventListener(type, () => {
    if (visualViewport.scale !== 1) return;
    canvas.style.height = visualViewport.height + "px";
    document.body.style.setProperty("--visible-top", visualViewport.offsetTop + "px");
  });
  addEventListener("visibilitychange", () => (document.hidden ? keep_screen_awake() : wake()));
  for (const type of ["keydown", "pointerup"]) addEventListener(type, retry_wake_lock, { capture: true });
  // Dear ImGui learns the sizes of its windows in the first frames. Show the canvas only once the layout is stable.
  for (let frame = 0; frame < 3; ++frame) draw();
  document.getElementById("wait").hidden = true;
  try { localStorage.setItem("raftarium.opened", "yes"); } catch { /* the browser keeps nothing */ }
  if (!left) canvas.focus();
  wake();
}

addEventListener("message", follow);
start().catch((problem) => complain(String(problem.message || problem)));
