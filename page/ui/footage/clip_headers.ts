// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the length, timecode and position of the first frame from an MP4, QuickTime or WAV file,
// for rolls that were stored without FFmpeg. This takes a few small reads, however large the clip
// is. A damaged file throws a RangeError.

import { type Box, boxesIn, findBox, headOf, type ReadBytes, tagAt, viewOf } from "./boxes";
import { canDropFrames, timecodeOf, twoDigits } from "./timecode";
import { readWaveFacts } from "./wave_headers";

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

/** @param format the box "stsd" of a timecode track, whose first sample is `count` */
function trackTimecode(format: DataView, count: number) {
    const stated = format.getUint8(40), drops = (format.getUint32(28) & 1) === 1;
    const exact = format.getUint32(32) / format.getUint32(36), rate = Math.round(exact);
    // Some phones claim to drop frames at 24 frames a second, which no standard defines.
    if (stated === 0 || rate === 0 || !Number.isFinite(rate) || (drops && !canDropFrames(rate)))
        return undefined;
    // A GoPro states 29 for 29.97, and counts 30. Other cameras state and count 30 for 60.
    const counted = stated === Math.floor(exact) ? rate : stated;
    return timecodeOf(Math.round(count * rate / counted), rate, drops);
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
    if (entry.type === "tmcd")
        facts.timecode ??= trackTimecode(format, (await viewOf(read, from, 4)).getUint32(0));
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

export async function readClipHeaders(read: ReadBytes, bytes: number): Promise<ClipHeaders> {
    const isWave = tagAt(await viewOf(read, 0, 12), 8) === "WAVE";
    return isWave ? { facts: await readWaveFacts(read, bytes) } : movieHeaders(read, bytes);
}
