// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads what mediabunny ignores in an MP4 or QuickTime file.

import { type Box, boxesIn, findBox, headOf, type ReadBytes, tagAt } from "../../ui/footage/boxes";
import { readClipHeaders } from "../../ui/footage/clip_headers";

const REEL_BOX_AT = 42; // in the box "stsd" of a timecode track

export interface MovieFacts {
    /** "" if it has one that cannot be read */
    timecode?: string;
    reel?: string;
    soundTracks: number;
    /** in seconds, by the track's id */
    editEnds: Map<number, number>;
    /** An edit list joins several parts, or changes the speed. */
    hasComplexEdits: boolean;
    /** The library silently leaves out what is beyond the end of the file. */
    isTruncated: boolean;
}

/** The field after the two dates of "mvhd" or "tkhd": the timescale, or the track's id. */
function fieldAfterDates(header: DataView) {
    return header.getUint32(header.getUint8(0) === 1 ? 20 : 12);
}

function editsIn(list: DataView) {
    const width = list.getUint8(0) === 1 ? 8 : 4, edits = [];
    for (let i = 0, at = 8; i < list.getUint32(4); i++, at += 2 * width + 4)
        edits.push({ ticks: width === 8 ? Number(list.getBigUint64(at)) : list.getUint32(at),
            isEmpty: list.getInt32(at + width) === -1,
            speed: list.getInt32(at + 2 * width) / 0x10000 });
    return edits;
}

function reelIn(format: DataView) {
    const text = REEL_BOX_AT + 12;
    if (format.byteLength <= text || tagAt(format, REEL_BOX_AT + 4) !== "name")
        return undefined;
    return new TextDecoder()
        .decode(format.buffer.slice(text, text + format.getUint16(REEL_BOX_AT + 8)));
}

async function addTrack(read: ReadBytes, track: Box, timescale: number, facts: MovieFacts) {
    const head = async (path: string) => headOf(read, await findBox(read, track, path));
    const handler = tagAt(await head("mdia/hdlr"), 8);
    if (handler === "soun" || handler === "vide") {
        const list = await head("edts/elst").catch(() => undefined);
        const edits = list ? editsIn(list) : [];
        const parts = edits.filter((edit) => !edit.isEmpty);
        facts.soundTracks += Number(handler === "soun");
        facts.hasComplexEdits ||= parts.length > 1 || parts.some((edit) => edit.speed !== 1);
        if (parts[0]?.ticks > 0)
            facts.editEnds.set(fieldAfterDates(await head("tkhd")),
                edits.reduce((sum, edit) => sum + edit.ticks, 0) / timescale);
        return;
    }
    const format = await head("mdia/minf/stbl/stsd");
    const type = format.byteLength >= 16 && tagAt(format, 12);
    if (type === "tmcd" || type === "rtmd")
        facts.timecode ??= "";
    if (type === "tmcd")
        facts.reel ??= reelIn(format);
}

export async function readMovieFacts(read: ReadBytes, size: number) {
    const file = { type: "", from: 0, end: size }, movie = await findBox(read, file, "moov");
    const timescale = fieldAfterDates(await headOf(read, await findBox(read, movie, "mvhd")));
    const headers = await readClipHeaders(read, size).catch(() => undefined);
    const facts: MovieFacts = { timecode: headers?.facts.timecode, soundTracks: 0,
        editEnds: new Map(), hasComplexEdits: false,
        isTruncated: await findBox(read, file, "mdat").then(() => false, () => true) };
    for await (const box of boxesIn(read, movie))
        if (box.type === "trak")
            await addTrack(read, box, timescale, facts);
    return facts;
}
