// The program's controls and texts as elements for screen readers. They are invisible, lie over what the canvas shows,
// and let the mouse and fingers through. mirror.cpp says what has changed. Text fields are the exception: everybody types
// into their elements, and fields.js gives them their place and their text.
/* global canvas, fields, send_event */
"use strict";

self.mirror = (() => {
  // Tag and role, in the order of AccessibleNode::Role in app/framework/ui/accessibility.h.
  const kinds = [[], ["p"], ["h1"], ["h2"], ["pre"], ["div", "img"], ["button"], ["div", "link"], ["button", "checkbox"],
    ["button", "radio"], ["button", "combobox"], ["div", "option"], ["input", "slider"], ["input"], ["textarea"]];
  const kFirstControl = 6;
  const root = document.getElementById("mirror"), areas = [...root.children], dialog = areas[2];
  const whole = document.getElementById("live"), news = document.getElementById("news"); // see announce()
  // In the order of AccessibleRequest::Kind.
  const requests = ["press", "reveal", "fill", "submit", "leave", "increase", "decrease"];
  const elements = new Map(); // by key
  const groups = new Map(); // the elements around the nodes of a group, by its key
  let order = [];
  let wants_focus = null; // the first element of a new menu or dialog, or a field whose editing has begun
  let key_before_dialog = null;

  const request = (kind, element, text = "") => send_event("request", requests.indexOf(kind), element.key, text);
  // A field that the user has reached on the canvas counts as a part of that, and the program moves the focus from there.
  const has_focus = () => root.contains(document.activeElement) && !document.activeElement.matches(".follows-program");
  const is_field = (element) => element.matches("textarea, input[type=text]");
  const is_slider = (element) => element.type === "range";
  const has_role = (element, role) => element.getAttribute("role") === role;

  // Screen readers may announce an attribute again even if it is set to the value that it has.
  function set_attribute(element, name, value) {
    if (!value) element.removeAttribute(name);
    else if (element.getAttribute(name) !== value) element.setAttribute(name, value);
  }

  // A live region is spoken only if it changes, so a repeated text gets a no-break space.
  function speak(text) {
    news.textContent = news.textContent === text ? text + "\u00A0" : text;
  }

  function create(key, kind) {
    const [tag, role] = kinds[kind];
    // The elements stay out of the browser's tab order, because Tab on the canvas must move the program's own focus.
    const element = Object.assign(document.createElement(tag), { key, is_control: kind >= kFirstControl, tabIndex: -1 });
    if (tag === "input") element.type = role ? "range" : "text";
    else set_attribute(element, "role", role);
    if (is_field(element)) fields.connect(element);
    // With one listener on the root, Orca would call every text "clickable".
    if (element.is_control && !element.matches("input, textarea")) element.addEventListener("click", () => request("press", element));
    elements.set(key, element);
    return element;
  }

  function set(key, kind, area, [name, value, description, group_name], group, states, percent, rect) {
    const [can_be_on, is_on, can_expand, is_expanded, is_current, is_disabled, is_edited, is_in_popup] =
      Array.from({ length: 8 }, (_, bit) => Boolean(states >> bit & 1));
    const element = elements.get(key) || create(key, kind), role = kinds[kind][1];
    const has_label = element.matches("input, textarea, [role=img], [role=combobox]");
    const text = !has_label ? name : role === "combobox" ? value : "";
    if (!is_field(element) && element.textContent !== text) element.textContent = text;
    const on_attribute = role === "option" ? "selected" : role ? "checked" : "pressed";
    const attributes = {
      label: has_label && name,
      description,
      [on_attribute]: can_be_on && String(is_on),
      expanded: can_expand && String(is_expanded),
      controls: role === "combobox" && is_expanded && "group" + key,
      current: is_current && "true",
      disabled: is_disabled && "true",
      valuetext: is_slider(element) && value,
    };
    for (const [attribute, state] of Object.entries(attributes)) set_attribute(element, "aria-" + attribute, state);
    if (is_slider(element)) element.value = element.percent = percent;
    const opens_popup = is_in_popup && !element.isConnected && !document.activeElement.is_in_popup;
    // A list opens at its selected option, or else at its first one.
    const opens_list = role === "option" && !groups.has(group) && (is_on || !wants_focus);
    if ((opens_popup && !wants_focus) || opens_list || (is_edited && !element.is_edited)) wants_focus = element;
    Object.assign(element, { area: areas[area], group, group_name, is_edited, is_in_popup });
    if (is_field(element)) return;
    const [left, top, width, height] = rect.map((length) => length / (devicePixelRatio || 1) + "px");
    Object.assign(element.style, { left, top, width, height });
  }

  // Moves only the elements that are out of place, because a screen reader loses an element that is moved.
  function place_in_order(parent, children) {
    let next = parent.firstChild;
    for (const element of children) {
      if (element === next) next = next.nextSibling;
      else parent.insertBefore(element, next);
    }
  }

  // Returns the element that contains the members of a group. They determine its role.
  function update_group(key) {
    if (!groups.has(key)) groups.set(key, Object.assign(document.createElement("div"), { id: "group" + key }));
    const group = groups.get(key), members = order.filter((element) => element.group === key);
    const contains = (role) => members.some((member) => has_role(member, role));
    set_attribute(group, "role", contains("option") ? "listbox" : contains("radio") ? "radiogroup" : "group");
    set_attribute(group, "aria-label", members[0].group_name);
    place_in_order(group, members);
    return group;
  }

  function update_area(area) {
    const own = order.filter((element) => element.area === area);
    const starts = own.filter((element, i) => !element.group || i === 0 || own[i - 1].group !== element.group);
    place_in_order(area, starts.map((element) => element.group ? update_group(element.group) : element));
    area.hidden = own.length === 0;
  }

  function remove_all_but(kept_keys, by_key) {
    const kept = new Set(kept_keys);
    for (const [key, element] of by_key) {
      if (kept.has(key)) continue;
      by_key.delete(key);
      element.remove();
    }
  }

  // Returns the element that gets the focus after an update. `earlier` lists the elements that preceded the focused one,
  // the nearest first.
  function next_focus(focused, earlier, is_new_screen, had_dialog) {
    const title = root.querySelector("h1") || order[0] || canvas;
    if (wants_focus && wants_focus.is_edited) return wants_focus;
    if (is_new_screen) return title;
    const has_dialog = !dialog.hidden;
    if (has_dialog && !had_dialog) return title;
    if (had_dialog && !has_dialog) return elements.get(key_before_dialog) || title;
    // The focus skips paragraphs, because the live region has already read them aloud.
    const candidates = [wants_focus, focused, ...earlier.filter((element) => !element.matches("p"))];
    return candidates.find((element) => element && element.isConnected) || title;
  }

  // Is called after set() has been called for each changed node. `keys` identifies all nodes in reading order. This
  // removes the elements that are no longer listed, sorts the others, and moves the focus if necessary.
  function arrange(keys, is_new_screen) {
    const focused = has_focus() && document.activeElement, had_dialog = !dialog.hidden;
    const earlier = order.slice(0, Math.max(0, order.indexOf(focused))).reverse();
    remove_all_but(keys, elements);
    order = keys.map((key) => elements.get(key));
    remove_all_but(order.map((element) => element.group), groups);
    areas.forEach(update_area);
    set_attribute(dialog, "aria-label", !dialog.hidden && dialog.firstChild.textContent);
    // While the canvas keeps the focus, nothing else tells the listener that a dialog has opened.
    const opens_dialog = !had_dialog && !dialog.hidden;
    if (opens_dialog && !focused) speak(dialog.getAttribute("aria-label"));
    if (focused && !had_dialog) key_before_dialog = focused.key;
    if (focused) next_focus(focused, earlier, is_new_screen, had_dialog).focus({ preventScroll: true });
    wants_focus = null;
  }

  // Tab goes through the controls, and from the last or first one back to the canvas.
  function move_focus(from, is_backwards) {
    const all = [...root.querySelectorAll("[tabindex]")];
    if (is_backwards) all.reverse();
    (all.slice(all.indexOf(from) + 1).find((element) => element.is_control) || canvas).focus({ preventScroll: true });
  }

  // The arrow keys open a combo box, move among its options, and select the neighbor of a radio button.
  function on_arrow(target, key) {
    if (has_role(target, "combobox")) return target.click();
    const peers = [...target.parentNode.children].filter((element) => has_role(element, target.getAttribute("role")));
    const step = key === "ArrowUp" || key === "ArrowLeft" ? -1 : 1;
    const next = peers[(peers.indexOf(target) + step + peers.length) % peers.length];
    next.focus({ preventScroll: true });
    if (has_role(next, "radio")) next.click();
  }

  // Handles the keys that operate the focused element, and stops them from reaching the program. Any other key passes
  // through, so the program's shortcuts work as they do on the canvas.
  function on_key(event) {
    if (!has_focus()) return;
    const { target, key } = event;
    const presses = target.is_control && !is_field(target) && (key === "Enter" || key === " ");
    const submits = target.type === "text" && key === "Enter";
    const edits = is_slider(target) && key.startsWith("Arrow");
    const moves = key.startsWith("Arrow") && target.matches("[role=combobox], [role=option], [role=radio]");
    if (key === "F6") canvas.focus(); // it moves the program's own focus
    if (key === "F6" || !(key === "Tab" || presses || submits || edits || moves)) return;
    event.stopPropagation();
    if (key === "Tab" || presses || submits || moves) event.preventDefault();
    if (key === "Tab") move_focus(target, event.shiftKey);
    if (moves) on_arrow(target, key);
    if (presses) target.click();
    if (submits) request("submit", target);
  }

  // A slider moves by one of the program's steps, wherever the browser has put it.
  function on_input({ target }) {
    if (!is_slider(target)) return;
    request(target.valueAsNumber > target.percent ? "increase" : "decrease", target);
    target.value = target.percent;
  }

  // Sets the spoken text of the screen. Its first lines are not announced if they are unchanged, so that an answer is
  // confirmed without its question being read again. That takes two elements, because Chromium reports all of a live
  // region as new if any part of it changes.
  function announce(text) {
    if (whole.textContent === text) return;
    const lines = text.split("\n"), old_lines = whole.textContent.split("\n");
    const first_new = lines.findIndex((line, i) => line !== old_lines[i]);
    whole.textContent = text;
    if (first_new >= 0) speak(lines.slice(first_new).join(" "));
  }

  // An update can move the focus during a frame of the program, so requests caused by the focus wait until it has ended.
  root.addEventListener("focusin", ({ target }) => has_focus() && queueMicrotask(() => request("reveal", target)));
  root.addEventListener("input", on_input);
  root.addEventListener("keydown", on_key);
  // A description of the canvas could not replace this key: Orca either gets an outdated one, or speaks each change in full.
  addEventListener("keydown", ({ key }) => key === "F2" && speak(whole.textContent), { capture: true });
  return { set, arrange, has_focus, announce, request, element_of: (key) => elements.get(key) };
})();
