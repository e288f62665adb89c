// What fingers do on the canvas.
"use strict";

// One finger acts as a mouse whose button is pressed only when the gesture is clear: a short touch clicks, a movement
// drags or scrolls a list, a long touch opens the context menu. Two fingers act as the wheel: moving them apart or
// together, or both in one direction. On a text field, a short or a long touch is the browser's.
function listen_to_fingers() {
  const kRest = 500, kStill = 10;
  const away = [-1e9, -1e9];
  const fingers = new Map();
  // In a frame, one finger scrolls the surrounding page, except where it scrolls something here.
  const belongs_to_page = (at) => in_frame && !call("uses_movement", page, ...at, 0);
  if (in_frame) {
    canvas.style.touchAction = "pan-y";
    canvas.addEventListener("touchstart", (event) => {
      const at = place(event.touches[0]);
      if (event.cancelable && !(event.touches.length === 1 && belongs_to_page(at))) event.preventDefault();
    }, { passive: false });
  }
  let resting = 0, rested = false, in_menu = false, touched = 0, began = null, pressed = false, scrolls = false, turning = 0, distance = 0, middle = [0, 0];
  let is_vertical = false; // a swipe that scrolls keeps its first direction
  const both = () => {
    const [a, b] = [...fingers.values()];
    return { distance: Math.hypot(a[0] - b[0], a[1] - b[1]), middle: [(a[0] + b[0]) / 2, (a[1] + b[1]) / 2] };
  };
  // Each finger has events of its own. Their common movement is computed once per frame.
  const turn = () => {
    turning = 0;
    if (fingers.size !== 2) return;
    const next = both();
    const step = 40 * devicePixelRatio;
    send_event("pointer", ...next.middle, 1);
    const wider = (next.distance - distance) / step, aside = (next.middle[0] - middle[0]) / step, along = (next.middle[1] - middle[1]) / step;
    if (Math.abs(wider) > Math.max(Math.abs(aside), Math.abs(along))) send_event("wheel", 0, wider, 1);
    else send_event("wheel", Math.abs(aside) > Math.abs(along) ? aside : 0, Math.abs(along) >= Math.abs(aside) ? along : 0, 0);
    ({ distance, middle } = next);
  };
  const press = (button, at) => { send_event("pointer", ...at, 1); send_event("button", button, 1); };
  const forget = () => {
    clearTimeout(resting);
    if (pressed) send_event("button", 0, 0);
    pressed = false;
    scrolls = false;
    began = null;
  };
  const finger = (handler) => (event) => {
    if (event.pointerType !== "touch") return;
    if (event.target === canvas) event.preventDefault();
    handler(event);
  };
  listen_to_pointer("pointerdown", finger((event) => {
    fingers.set(event.pointerId, place(event));
    forget();
    if (fingers.size === 2) ({ distance, middle } = both());
    if (fingers.size !== 1) return;
    const touch = began = place(event);
    touched = event.timeStamp;
    rested = false;
    if (event.target !== canvas) return;
    const rest = () => {
      if (began !== touch || pressed || scrolls) return;
      in_menu = call("menu_open", page);
      press(1, touch);
      send_event("button", 1, 0);
      began = null;
      rested = true;
    };
    // On a busy phone, the end of a short touch may still wait when this time is over. A frame later it has come.
    resting = setTimeout(() => requestAnimationFrame(() => setTimeout(rest)), kRest);
  }));
  listen_to_pointer("pointermove", finger((event) => {
    if (!fingers.has(event.pointerId)) return;
    const now = place(event), before = fingers.get(event.pointerId);
    fingers.set(event.pointerId, now);
    if (fingers.size === 1 && began) {
      const moved = pressed || scrolls || Math.hypot(now[0] - began[0], now[1] - began[1]) >= kStill * devicePixelRatio;
      if (!moved) return;
      clearTimeout(resting);
      if (!scrolls) is_vertical = Math.abs(now[1] - began[1]) > Math.abs(now[0] - began[0]);
      if (is_vertical && !pressed && !scrolls && belongs_to_page(began)) return void (began = null);
      const delta = is_vertical ? now[1] - before[1] : now[0] - before[0];
      if (!pressed) scrolls = Boolean(call("scroll", page, ...began, is_vertical, delta)) || scrolls;
      if (scrolls) return wake();
      if (!pressed) press(0, began);
      pressed = true;
      send_event("pointer", ...now, 1);
    } else if (fingers.size === 2) {
      turning ||= requestAnimationFrame(turn);
    }
  }));
  const up = finger((event) => {
    fingers.delete(event.pointerId);
    // It was short after all, but its end came too late: a menu has opened, which would take the tap.
    if (rested && event.timeStamp - touched < kRest) {
      draw(); // the menu may still be about to open
      if (!in_menu) call("close_menus", page);
      draw(); // until then it lies under the finger
      began = place(event);
      rested = false;
    }
    if (began && !pressed && !scrolls && event.type === "pointerup" && event.target === canvas) {
      press(0, began);
      pressed = true;
    }
    forget();
    draw(); // a field that opens on release asks for the keyboard one frame later
    draw(); // a phone shows its keyboard only during an event of the user
    // Remove the hover effect after a tap, and from a menu that a long touch has opened. Else that touch explains what is under it.
    const explains = () => rested && (in_menu || !call("menu_open", page));
    if (fingers.size === 0) setTimeout(() => fingers.size || explains() || send_event("pointer", ...away, 1), 80);
  });
  listen_to_pointer("pointerup", up);
  listen_to_pointer("pointercancel", up);
}
