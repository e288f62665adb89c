// The browser edits the program's text fields. mirror.js keeps an input or a textarea for each. Here it gets the
// field's place, look and text, and every edit goes to the program as the whole new text. While its field is not
// active, the element is invisible and the canvas shows the text, but it already takes the pointer.
/* global by_finger, canvas, draw, left, mirror, send_event */
"use strict";

self.fields = (() => {
  const kMask = "*";
  const root = document.getElementById("mirror");
  const font_faces = new Map(); // by the number of the face
  let elements = []; // those that have a field in this frame
  let followed = ""; // what the caret's place depended on when it was last brought into view

  const pixel_ratio = () => devicePixelRatio || 1;
  const is_focused = (element) => document.activeElement === element;
  const is_multiline = (element) => element.tagName === "TEXTAREA";
  const css_color = (color) => `rgb(${color & 255} ${color >> 8 & 255} ${color >> 16 & 255} / ${(color >>> 24) / 255})`;

  function set_font(face, bytes) {
    if (font_faces.has(face)) document.fonts.delete(font_faces.get(face));
    font_faces.set(face, new FontFace("face" + face, bytes));
    document.fonts.add(font_faces.get(face));
  }

  // --- from the program -----------------------------------------------------------------------------------------------

  // iOS zooms in on a field whose font is smaller than 16 px, so such a field is laid out larger and then scaled down.
  const zoom_of = (field) => (by_finger.matches ? Math.max(1, 16 * pixel_ratio() / field.font_size) : 1);

  function set_look(element, field) {
    const { rect, clip, padding, colors } = field, zoom = zoom_of(field);
    const outer = (length) => length / pixel_ratio() + "px", inner = (length) => outer(length * zoom);
    const hidden_margins = [clip[1] - rect[1], rect[2] - clip[2], rect[3] - clip[3], clip[0] - rect[0]];
    const families = field.faces.map((face) => "face" + face);
    Object.assign(element.style, {
      left: outer(rect[0]),
      top: outer(rect[1]),
      width: inner(rect[2] - rect[0]),
      height: inner(rect[3] - rect[1]),
      padding: `${inner(padding[1])} ${inner(padding[0])}`,
      clipPath: `inset(${hidden_margins.map(inner).join(" ")})`,
      transform: zoom > 1 ? `scale(${1 / zoom})` : "",
      font: `${inner(field.font_size)}/${inner(field.line_height)} ${families}, sans-serif`,
      color: field.is_blank ? css_color(colors[0]) : "",
      pointerEvents: field.takes_pointer ? "auto" : "",
    });
    element.style.setProperty("--hint", field.is_blank ? css_color(colors[1]) : "transparent");
    element.style.setProperty("--selection", css_color(colors[2]));
    element.classList.toggle("is-shown", field.is_blank);
    Object.assign(element, { readOnly: field.is_read_only, inputMode: field.takes_only_digits ? "numeric" : "text" });
    if (field.hint) element.placeholder = field.hint;
    if (is_multiline(element)) element.wrap = field.wraps ? "soft" : "off";
    if (field.is_blank || is_focused(element)) return;
    element.style.touchAction = "";
    if (is_multiline(element) || element.scrollLeft) element.scrollTo(0, field.scroll_y * zoom / pixel_ratio());
  }

  // The element of a secret holds only its mask, so neither the browser's memory of forms nor a screen reader gets it.
  function set_text(element, text) {
    const after_caret = element.value.length - element.selectionEnd;
    element.text = text;
    element.value = element.field.is_secret ? kMask.repeat(text.length) : text;
    const caret = Math.max(0, element.value.length - after_caret);
    if (is_focused(element)) element.setSelectionRange(caret, caret);
  }

  function take_selection(element) {
    const bytes = new TextEncoder().encode(element.field.text);
    const [from, to] = element.field.selection.map((end) => new TextDecoder().decode(bytes.subarray(0, end)).length);
    element.setSelectionRange(Math.min(from, to), Math.max(from, to));
  }

  // Returns the top of the caret's line within the text, in the element's pixels. Browsers do not tell it, so this
  // lays out a copy of the text.
  function caret_top(element) {
    const { font, padding, whiteSpace, tabSize } = getComputedStyle(element);
    const caret = element.selectionDirection === "backward" ? element.selectionStart : element.selectionEnd;
    const copy = document.createElement("div"), rest = document.createElement("span");
    Object.assign(copy.style, { font: font || element.style.font, padding, whiteSpace, tabSize, position: "fixed",
      width: element.clientWidth + "px", boxSizing: "border-box", overflowWrap: "break-word", visibility: "hidden" });
    rest.textContent = element.value.slice(caret) + "\u200B"; // an empty last line would have no height
    copy.append(element.value.slice(0, caret), rest);
    document.body.append(copy);
    const top = rest.offsetTop;
    copy.remove();
    return top;
  }

  // The browser scrolls only inside the element. The program must scroll what is around it.
  function follow_caret(element) {
    const { key, rect, clip, padding, line_height } = element.field;
    const state = [key, element.selectionStart, element.selectionEnd, element.value.length, rect[3] - rect[1],
      Math.round(clip[3] - clip[1]), canvas.height].join();
    if (state === followed || !element.field.is_active || !element.isConnected) return;
    followed = state;
    const scale = pixel_ratio() / zoom_of(element.field);
    const line = rect[1] + (is_multiline(element) ? (caret_top(element) - element.scrollTop) * scale : padding[1]);
    const top = Math.max(rect[1], line - padding[1]), bottom = Math.min(rect[3], line + line_height + padding[1]);
    if (top < clip[1] || bottom > clip[3]) send_event("reveal", rect[0], top, bottom);
  }

  // Input that still waits in the program came earlier than any that the element would get, so until `is_settled` the
  // focus and the text stay as they are.
  function show(fields, is_settled) {
    const before = elements;
    elements = [];
    for (const field of fields) {
      const element = mirror.element_of(field.key), look = JSON.stringify([field, by_finger.matches]);
      if (!element) continue; // a dialog covers it, or the next frame brings its element
      elements.push(element);
      element.field = field;
      if (element.look !== look) set_look(element, field);
      element.look = look;
      if (is_settled && !element.is_composing && element.text !== field.text) set_text(element, field.text);
    }
    for (const gone of before.filter((element) => !elements.includes(element))) {
      gone.look = gone.style.pointerEvents = gone.style.color = "";
      gone.classList.remove("is-shown");
    }
    if (!is_settled) return;
    const active = elements.find((element) => element.field.is_active);
    if (active && !is_focused(active)) take_selection(active);
    // A screen reader keeps its place among the mirrored elements.
    if (!left && document.hasFocus() && !mirror.has_focus() && !is_focused(active || canvas)) {
      if (active) active.classList.add("follows-program");
      (active || canvas).focus({ preventScroll: true });
    }
    if (active) setTimeout(follow_caret, 0, active); // a click moves the focus first, and then the caret
    else followed = "";
    // A swipe scrolls the text if there is more of it. Otherwise fingers.js scrolls what is around the field.
    if (active) active.style.touchAction = [can_scroll(active, 1, 0) ? "pan-x" : "", can_scroll(active, 0, 1) ? "pan-y" : ""].join(" ").trim();
  }

  // --- to the program -------------------------------------------------------------------------------------------------

  // The program gets a request at once, so that no later click or key can overtake it. A change of the focus may cause
  // one during a frame, which must end first.
  function request_now(kind, element, text) {
    queueMicrotask(() => {
      mirror.request(kind, element, text);
      draw();
    });
  }

  // What was typed into a mask lies just before the caret.
  function edited_secret({ value, selectionEnd, text }) {
    let kept = 0;
    while (kept < selectionEnd && value[kept] === kMask) ++kept;
    return text.slice(0, kept) + value.slice(kept, selectionEnd) + text.slice(text.length - (value.length - selectionEnd));
  }

  function on_input({ target }) {
    const old_text = target.text;
    if (target.field.is_secret) set_text(target, edited_secret(target));
    else target.text = target.value;
    if (target.text !== old_text) request_now("fill", target, target.text);
  }

  // The program would make the same change, but setting the text from there would end the browser's undo history.
  function on_paste(event) {
    event.stopPropagation(); // it is no run to open
    const text = event.clipboardData.getData("text/plain");
    if (is_multiline(event.target) || !/[\t\r\n]/.test(text)) return;
    event.preventDefault();
    document.execCommand("insertText", false, text.replace(/[\r\n]+$/, "").replace(/\r\n|[\t\r\n]/g, " "));
  }

  // Returns whether the key is for the program, although a field has the focus.
  function is_command({ target, key, ctrlKey, metaKey, altKey, isComposing }) {
    const { is_active, is_read_only, takes_only_digits } = target.field;
    if (isComposing || altKey) return false;
    if (/^(Escape|Tab|F\d+)$/.test(key) || (key === "Enter" && !is_multiline(target))) return true;
    if (ctrlKey || metaKey) return /^[ekos]$/i.test(key);
    if (!is_active) return false;
    if (/^Page/.test(key) || (/^Arrow(Up|Down)/.test(key) && !is_multiline(target))) return true;
    // A field for digits leaves the keys of a clicker alone.
    return key.length === 1 && (is_read_only || (takes_only_digits && /\D/.test(key)));
  }

  // Call after a key has gone to the program. It may move the focus, which must happen before the next key arrives.
  function after_command({ target, key }) {
    if (!target.field || key.startsWith("Arrow")) return;
    for (let frame = 0; frame < 4; ++frame) draw();
    if (key === "Enter" && target.field.is_active && is_focused(target)) take_selection(target);
  }

  function on_pointer_down({ target }) {
    target.selects_on_click = target.field.selects_all && !is_focused(target);
    target.classList.add("follows-program");
    if (is_focused(target) && !target.field.is_active) request_now("press", target);
  }

  function on_focus_out({ target, relatedTarget }) {
    if (is_focused(target)) return; // the user is in another window, and will return to the field
    // The program has moved the focus itself, or it gets a press on the canvas and decides whether the editing ends.
    const is_known = target.matches(".follows-program") && (relatedTarget === canvas || !target.field.is_active);
    if (!is_known) queueMicrotask(() => mirror.request("leave", target));
    target.classList.remove("follows-program");
    target.is_composing = false;
  }

  const can_scroll = (element, delta_x, delta_y) => element.field.is_blank && (Math.abs(delta_y) >= Math.abs(delta_x)
    ? element.scrollHeight > element.clientHeight + 1 && is_multiline(element) : element.scrollWidth > element.clientWidth + 1);

  const listeners = {
    input: on_input,
    paste: on_paste,
    pointerdown: on_pointer_down,
    focusout: on_focus_out,
    focusin: ({ target }) => target.matches(".follows-program") && !target.field.is_active && request_now("press", target),
    click: ({ target }) => target.selects_on_click && target.select(),
    keydown: (event) => is_command(event) || event.stopPropagation(),
    beforeinput: (event) => event.target.field.is_secret && event.inputType.startsWith("history") && event.preventDefault(),
    compositionstart: ({ target }) => { target.is_composing = true; },
    compositionend: ({ target }) => { target.is_composing = false; send_event("redraw"); },
    wheel: (event) => can_scroll(event.target, event.deltaX, event.deltaY) && event.stopPropagation(),
    drop: (event) => event.dataTransfer.files.length || event.stopPropagation(),
  };
  // They run before the listeners of mirror.js and page.js, which are further up.
  function connect(element) {
    for (const [attribute, value] of Object.entries({ autocomplete: "off", autocapitalize: "off", autocorrect: "off", spellcheck: "false" }))
      element.setAttribute(attribute, value);
    element.classList.add("field");
    for (const [type, listener] of Object.entries(listeners))
      element.addEventListener(type, (event) => { if (element.field) listener(event); });
  }

  document.addEventListener("selectionchange", () => root.contains(document.activeElement) && document.activeElement.field && send_event("redraw"));
  return { connect, show, set_font, after_command };
})();
