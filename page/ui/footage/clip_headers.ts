// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the length, timecode and position of the first frame from an MP4, QuickTime or WAV file,
// for rolls that were stored without FFmpeg. This takes a few small reads, however large the clip
// is. A damaged file throws a RangeError.

import { type ReadBytes } from "./reader";

const BOXES_MAX = 32; // in one parent
const HEAD_BYTES = 4096;

export interface ClipFacts {
    seconds?: number;
    timecode?: string;
    width?: number;
    height?: number;
}

export interface FirstFrame {
    /** As WebCodecs names it. */
    codec: string;
    description?: Uint8Array;
    from: number;
    count: number;
    /** In radians. A phone stores an upright clip on its side. */
    rotation: number;
}

export interface ClipHeaders {
    facts: ClipFacts;
    frame?: FirstFrame;
}

interface Box {
    type: string;
    from: number;
    end: number;
}

function tagAt(view: DataView, at: number) {
    return String.fromCharCode(...[0, 1, 2, 3].map((i) => view.getUint8(at + i)));
}

async function viewOf(read: ReadBytes, from: number, count: number) {
    return new DataView((await read(from, count)).buffer);
}

async function* boxesIn(read: ReadBytes, { from, end }: Box): AsyncGenerator<Box> {
    for (let at = from, count = 0; at + 8 <= end && count < BOXES_MAX; count++) {
        const head = await viewOf(read, at, 16), isLong = head.getUint32(0) === 1;
        const size = isLong ? Number(head.getBigUint64(8)) : head.getUint32(0) || end - at;
        if (size < 8 || at + size > end)
            return;
        yield { type: tagAt(head, 4), from: at + (isLong ? 16 : 8), end: at + size };
        at += size;
    }
}

/** @param path such as "mdia/minf"; "stco|co64" means either */
async function findBox(read: ReadBytes, parent: Box, path: string): Promise<Box> {
    const [types, ...rest] = path.split("/");
    for await (const box of boxesIn(read, parent))
        if (types.split("|").includes(box.type))
            return rest.length > 0 ? findBox(read, box, rest.join("/")) : box;
    throw new RangeError(path);
}

function headOf(read: ReadBytes, box: Box) {
    return viewOf(read, box.from, Math.min(box.end - box.from, HEAD_BYTES));
}

function twoDigits(...numbers: number[]) {
    return numbers.map((one) => String(Math.floor(one)).padStart(2, "0")).join(":");
}

function timeOfDay(seconds: number) {
    return twoDigits(seconds / 3600 % 24, seconds / 60 % 60, seconds % 60);
}

/** Drop-frame timecode skips the first numbers of each minute, except of every tenth. */
function timecodeOf(frame: number, rate: number, drops: boolean) {
    const skipped = drops ? Math.round(rate / 15) : 0, tenMinutes = 600 * rate - 9 * skipped;
    const number = frame + skipped * (9 * Math.floor(frame / tenMinutes) +
        Math.floor(Math.max(0, frame % tenMinutes - skipped) / (60 * rate - skipped)));
    return timeOfDay(number / rate) + (drops ? ";" : ":") + twoDigits(number % rate);
}

async function codecOf(read: ReadBytes, entry: Box) {
    if (entry.type === "vp09")
        return { codec: "vp09.00.10.08" };
    if (!["avc1", "avc3", "hvc1", "hev1"].includes(entry.type))
        return undefined;
    const setup = await headOf(read,
        await findBox(read, { ...entry, from: entry.from + 78 }, "avcC|hvcC"));
    const profile = setup.getUint8(1) & 31;
    return { description: new Uint8Array(setup.buffer), codec: entry.type.startsWith("avc")
        ? `${entry.type}.${setup.getUint32(0).toString(16).slice(-6)}`
        : `${entry.type}.${profile}.${(1 << profile).toString(16)}.L${setup.getUint8(12)}.B0` };
}

async function readTrack(read: ReadBytes, track: Box, headers: ClipHeaders) {
    const head = async (parent: Box, path: string) =>
        headOf(read, await findBox(read, parent, path));
    const placement = await head(track, "tkhd");
    const handler = tagAt(await head(track, "mdia/hdlr"), 8);
    if (handler === "soun")
        return;
    const tables = await findBox(read, track, "mdia/minf/stbl");
    const formats = await findBox(read, tables, "stsd"), format = await headOf(read, formats);
    const entry = { type: tagAt(format, 12), from: formats.from + 16, end: formats.end };
    const chunks = await findBox(read, tables, "stco|co64"), offsets = await headOf(read, chunks);
    if (offsets.getUint32(4) === 0) // The track is empty, or in fragments.
        return;
    const from = chunks.type === "co64" ? Number(offsets.getBigUint64(8)) : offsets.getUint32(8);
    const { facts } = headers;
    if (entry.type === "tmcd" && format.getUint8(40) > 0)
        facts.timecode = timecodeOf((await viewOf(read, from, 4)).getUint32(0),
            format.getUint8(40), (format.getUint32(28) & 1) === 1);
    else if (entry.type === "rtmd") { // Sony's metadata
        const [hours, minutes, seconds, drops, frames] = await read(from + 13, 5);
        facts.timecode ??=
            twoDigits(hours, minutes, seconds) + (drops ? ";" : ":") + twoDigits(frames);
    } else if (handler === "vide" && facts.width === undefined) {
        Object.assign(facts, { width: format.getUint16(40), height: format.getUint16(42) });
        const codec = await codecOf(read, entry), sizes = await head(tables, "stsz");
        const matrix = placement.getUint8(0) === 1 ? 52 : 40;
        const frame = codec && { ...codec, from, count: sizes.getUint32(4) || sizes.getUint32(12),
            rotation: Math.atan2(placement.getInt32(matrix + 4), placement.getInt32(matrix)) };
        Object.assign(headers, { frame });
    }
}

async function movieHeaders(read: ReadBytes, bytes: number) {
    const movie = await findBox(read, { type: "", from: 0, end: bytes }, "moov");
    const times = await headOf(read, await findBox(read, movie, "mvhd"));
    const headers: ClipHeaders = { facts: { seconds: times.getUint8(0) === 1
        ? Number(times.getBigUint64(24)) / times.getUint32(20)
        : times.getUint32(16) / times.getUint32(12) } };
    for await (const box of boxesIn(read, movie))
        if (box.type === "trak")
            await readTrack(read, box, headers);
    return headers;
}

/** A recorder notes the start as samples since midnight, in the chunk "bext". */
async function waveHeaders(read: ReadBytes, bytes: number): Promise<ClipHeaders> {
    let rate = 0, bytesPerSecond = 0, soundBytes = 0, start = -1;
    for (let at = 12, count = 0; at + 8 <= bytes && count < BOXES_MAX; count++) {
        const chunk = await viewOf(read, at, 354), type = tagAt(chunk, 0);
        const stated = chunk.getUint32(4, true), left = bytes - at - 8;
        const size = stated === 0xffffffff ? left : Math.min(stated, left);
        if (type === "fmt ")
            [rate, bytesPerSecond] = [chunk.getUint32(12, true), chunk.getUint32(16, true)];
        else if (type === "bext")
            start = Number(chunk.getBigUint64(346, true));
        else if (type === "data")
            soundBytes = size;
        at += 8 + size + size % 2;
    }
    return { facts: { seconds: soundBytes / bytesPerSecond,
        timecode: start >= 0 && rate > 0 ? timeOfDay(start / rate) : undefined } };
}

export async function readClipHeaders(read: ReadBytes, bytes: number): Promise<ClipHeaders> {
    const isWave = tagAt(await viewOf(read, 0, 12), 8) === "WAVE";
    return (isWave ? waveHeaders : movieHeaders)(read, bytes);
}
