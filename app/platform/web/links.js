// Links that carry a packed run, and the dialog that shows them.
"use strict";

const to_base64url = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join("")).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
const from_base64url = (text) => Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (character) => character.charCodeAt(0));
const kLargestRun = 16 * 2 ** 20; // largest size of an unpacked run in bytes

// Reads a whole stream. `see` is called with the number of bytes so far and may throw an error.
async function gather(stream, see) {
  const parts = [];
  let come = 0;
  for (const reader = stream.getReader(); ;) {
    const { done, value } = await reader.read();
    if (done) return new Blob(parts).arrayBuffer();
    parts.push(value);
    see(come += value.length);
  }
}

const through = (bytes, stream) => gather(new Blob([bytes]).stream().pipeThrough(stream), (size) => {
  if (size > kLargestRun) throw new Error("too large");
});

// The packed run of a link, found as the program finds it (app/framework/share_link.cpp).
function packed_run(link) {
  const parameters = link.split("#").pop().replace(/%([0-9a-f]{2})/gi, (_, code) => String.fromCharCode(parseInt(code, 16)));
  return new URLSearchParams(parameters.replaceAll("&amp;", "&")).get("run")?.replace(/[^\w-]+$/, "");
}

// Unpacks the run in a link, because the program expects it when it reads the link.
async function unpack(link) {
  const packed = packed_run(link);
  if (!packed || services.unpacked.has(packed)) return link;
  try {
    services.unpacked.set(packed, new TextDecoder().decode(await through(from_base64url(packed), new DecompressionStream("deflate"))));
  } catch { /* the program reports the error */ }
  return link;
}

// Few readers share a link, so the script that makes QR codes comes only then. The page in a single file has it.
async function show_code(link, image) {
  const kModule = 4; // pixels
  image.hidden = true;
  window.qrcode ?? await new Promise((done) => {
    document.head.append(Object.assign(document.createElement("script"), { src: "qrcode.js", onload: done, onerror: done }));
  });
  try {
    const code = qrcode(0, "L");
    code.addData(link);
    code.make();
    image.src = code.createDataURL(kModule, 4 * kModule); // scanners need a border of four modules
    image.hidden = false;
  } catch { /* too long for a QR code, or the script did not come */ }
}

async function share(parameters, run) {
  const packed = run && "run=" + to_base64url(new Uint8Array(await through(new TextEncoder().encode(run), new CompressionStream("deflate"))));
  const link = location.href.split("#")[0] + "#" + [packed, parameters].filter(Boolean).join("&");
  const dialog = document.getElementById("share");
  const field_of_link = dialog.querySelector("input");
  field_of_link.value = link;
  // For a course page. An "&" in an attribute is written as an entity.
  const field_of_frame = dialog.querySelector("input[data-frame]");
  field_of_frame.value = `<iframe src="${link.replaceAll("&", "&amp;")}" width="960" height="600" style="max-width: 100%" loading="lazy" allow="clipboard-write; fullscreen"></iframe>`;
  dialog.querySelector("small").hidden = location.protocol !== "file:";
  translate(dialog);
  for (const field of [field_of_link, field_of_frame]) {
    const button = field.nextElementSibling;
    button.onclick = async () => {
      button.textContent = (await copy(field.value)) ? "✓" : "Ctrl C";
      field.select();
    };
  }
  // The phone's own list of people and programs.
  const send = dialog.querySelector("[data-send]");
  send.hidden = !navigator.share;
  send.onclick = () => navigator.share({ title: document.title, url: link }).catch(() => {}); // the user may close it
  dialog.showModal();
  field_of_link.select();
  show_code(link, dialog.querySelector("img"));
}
