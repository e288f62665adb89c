// Puts encoded frames into an MP4 (ISO/IEC 14496-12) or WebM (RFC 9559) file. Browsers encode frames but write no files.
//
// A video is { width, height, frame_rate, length, frames, codec }. `length` counts frames. Each of `frames` is
// { number, key, data }, in the order in which they are shown; an encoder may have skipped some numbers. `data` is a
// Uint8Array. Colours are those of BT.709 with limited range, except that VP8 has the matrix of BT.601.
"use strict";

const big_endian = (size) => (...numbers) => Uint8Array.from(
  { length: numbers.length * size },
  (_, i) => Math.floor(numbers[Math.floor(i / size)] / 256 ** (size - 1 - (i % size))) % 256);
const [u8, u16, u32] = [1, 2, 4].map(big_endian);
const zeros = (count) => new Uint8Array(count);

const kBt709 = 1, kBt601 = 6; // both formats use the numbers of ITU-T H.273

// Splits H.264 in the byte stream format (Annex B) at its start codes 0 0 1, which more zeros may precede.
function nal_units(bytes) {
  const starts = [];
  for (let at = bytes.indexOf(1, 2); at >= 0; at = bytes.indexOf(1, at + 1)) {
    if (bytes[at - 1] === 0 && bytes[at - 2] === 0) starts.push(at + 1);
  }
  return starts.map((start, i) => {
    let end = i + 1 < starts.length ? starts[i + 1] - 1 : bytes.length;
    while (bytes[end - 1] === 0) --end;
    return bytes.subarray(start, end);
  });
}

// One H.264 track in one chunk, with the index before the frames, so that the film can play while it loads.
function mp4_file({ width, height, frame_rate, length, frames }) {
  // MP4 keeps the parameter sets in the index, and puts its size before each other unit.
  const kSps = 7, kPps = 8, type_of = (unit) => unit[0] & 0x1f;
  const [sps, pps] = [kSps, kPps].map((type) => nal_units(frames[0].data).find((unit) => type_of(unit) === type));
  const samples = frames.map((frame) => new Blob(nal_units(frame.data)
    .filter((unit) => ![kSps, kPps].includes(type_of(unit))).flatMap((unit) => [u32(unit.length), unit])));
  const box = (type, ...parts) => {
    const body = new Blob(parts);
    return new Blob([u32(8 + body.size), type, body]);
  };
  const full_box = (type, flags, ...parts) => box(type, u32(flags), ...parts);
  const table = (type, rows) => full_box(type, 0, u32(rows.length), ...rows.map((row) => u32(...row)));
  const identity = u32(0x10000, 0, 0, 0, 0x10000, 0, 0, 0, 0x40000000);
  const times = u32(0, 0, frame_rate, length); // created, modified, ticks per second, duration
  const sample_entry = box("avc1", zeros(6), u16(1), zeros(16), u16(width, height), u32(72 << 16, 72 << 16, 0), u16(1),
    zeros(32), u16(24, 0xffff),
    box("avcC", u8(1), sps.subarray(1, 4), u8(0xff, 0xe1), u16(sps.length), sps, u8(1), u16(pps.length), pps),
    box("colr", "nclx", u16(kBt709, kBt709, kBt709), u8(0)));
  const end_of = (i) => (i + 1 < frames.length ? frames[i + 1].number : length);
  const sample_table = (offset) => box("stbl",
    full_box("stsd", 0, u32(1), sample_entry),
    table("stts", frames.map((frame, i) => [1, end_of(i) - frame.number])),
    table("stss", frames.flatMap((frame, i) => (frame.key ? [[i + 1]] : []))),
    table("stsc", [[1, frames.length, 1]]),
    full_box("stsz", 0, u32(0, frames.length), ...samples.map((sample) => u32(sample.size))),
    table("stco", [[offset]]));
  const header = (offset) => new Blob([
    box("ftyp", "isom", u32(0x200), "isom", "iso2", "avc1", "mp41"),
    box("moov",
      full_box("mvhd", 0, times, u32(0x10000), u16(0x100), zeros(10), identity, zeros(24), u32(2)),
      box("trak",
        full_box("tkhd", 3, u32(0, 0, 1, 0, length), zeros(16), identity, u16(width, 0, height, 0)),
        box("mdia",
          full_box("mdhd", 0, times, u16(0x55c4, 0)), // the language "und"
          full_box("hdlr", 0, u32(0), "vide", zeros(13)),
          box("minf",
            full_box("vmhd", 1, zeros(8)),
            box("dinf", full_box("dref", 0, u32(1), full_box("url ", 1))),
            sample_table(offset)))))]);
  const data = box("mdat", ...samples);
  return new Blob([header(header(0).size + 8), data], { type: "video/mp4" });
}

// One VP8 or VP9 track. Each key frame begins a cluster, and the cues that list them come first.
function webm_file({ width, height, frame_rate, length, frames, codec }) {
  const id = {
    EBML: 0x1a45dfa3, DocType: 0x4282, DocTypeVersion: 0x4287, DocTypeReadVersion: 0x4285, Segment: 0x18538067,
    Info: 0x1549a966, TimestampScale: 0x2ad7b1, Duration: 0x4489, MuxingApp: 0x4d80, WritingApp: 0x5741,
    Tracks: 0x1654ae6b, TrackEntry: 0xae, TrackNumber: 0xd7, TrackUID: 0x73c5, TrackType: 0x83, CodecID: 0x86,
    DefaultDuration: 0x23e383, Video: 0xe0, PixelWidth: 0xb0, PixelHeight: 0xba,
    Colour: 0x55b0, MatrixCoefficients: 0x55b1, Range: 0x55b9, TransferCharacteristics: 0x55ba, Primaries: 0x55bb,
    Cues: 0x1c53bb6b, CuePoint: 0xbb, CueTime: 0xb3, CueTrackPositions: 0xb7, CueTrack: 0xf7, CueClusterPosition: 0xf1,
    Cluster: 0x1f43b675, Timestamp: 0xe7, SimpleBlock: 0xa3,
  };
  // Sizes and numbers have a fixed width, so the size of the cues does not depend on the positions in them.
  const element = (name, ...parts) => {
    const body = new Blob(parts), id_size = id[name].toString(16).length / 2;
    return new Blob([big_endian(id_size)(id[name]), u8(0x08), u32(body.size), body]);
  };
  const integers = (values) => new Blob(Object.entries(values).map(([name, value]) => element(name, u32(value))));
  const milliseconds = (number) => Math.round(number * 1000 / frame_rate);
  const duration = new DataView(new ArrayBuffer(8));
  duration.setFloat64(0, milliseconds(length));

  const groups = [];
  for (const frame of frames) {
    if (frame.key) groups.push({ start: milliseconds(frame.number), blocks: [] });
    const { start, blocks } = groups[groups.length - 1];
    blocks.push(element("SimpleBlock", u8(0x81), u16(milliseconds(frame.number) - start), u8(frame.key ? 0x80 : 0), frame.data));
  }
  const clusters = groups.map(({ start, blocks }) => element("Cluster", integers({ Timestamp: start }), ...blocks));
  const cues = (position) => element("Cues", ...groups.map(({ start }, i) => {
    const point = element("CuePoint", integers({ CueTime: start }),
      element("CueTrackPositions", integers({ CueTrack: 1, CueClusterPosition: position })));
    position += clusters[i].size;
    return point;
  }));
  const header = new Blob([
    element("Info", integers({ TimestampScale: 1e6 }), element("Duration", duration),
      element("MuxingApp", "Raftarium"), element("WritingApp", "Raftarium")),
    element("Tracks", element("TrackEntry",
      integers({ TrackNumber: 1, TrackUID: 1, TrackType: 1, DefaultDuration: Math.round(1e9 / frame_rate) }),
      element("CodecID", codec === "vp8" ? "V_VP8" : "V_VP9"),
      element("Video", integers({ PixelWidth: width, PixelHeight: height }), element("Colour", integers({
        MatrixCoefficients: codec === "vp8" ? kBt601 : kBt709, Range: 1, TransferCharacteristics: kBt709, Primaries: kBt709 })))))]);
  return new Blob([
    element("EBML", element("DocType", "webm"), integers({ DocTypeVersion: 4, DocTypeReadVersion: 2 })),
    element("Segment", header, cues(header.size + cues(0).size), ...clusters)], { type: "video/webm" });
}

self.muxers = { mp4: mp4_file, webm: webm_file };
