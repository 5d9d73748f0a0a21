// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the length and timecode of a sound recorder's file (BWF or RF64), by the rules of
// src/footage/media/wave.c. A damaged file throws a RangeError.

import { type ReadBytes } from "./boxes";
import { canDropFrames, timecodeOf } from "./timecode";

const CHUNKS_MAX = 256;
const CHUNK_BYTES_MAX = 1 << 20;
const DESCRIPTION_BYTES = 256, SAMPLES_AT = 338; // in the chunk "bext"
const SAMPLES_MAX = 2 ** 40, FRAME_RATE_MAX = 1000;

function textOf(view?: DataView, count?: number) {
    return new TextDecoder().decode(view?.buffer.slice(0, count));
}

async function readChunks(read: ReadBytes, bytes: number) {
    const chunks = new Map<string, DataView>();
    let soundBytes = 0;
    for (let at = 12, count = 0; at + 8 <= bytes && count < CHUNKS_MAX; count++) {
        const head = new DataView((await read(at, 8)).buffer), type = textOf(head, 4);
        const rf64Size = type === "data" && Number(chunks.get("ds64")?.getBigUint64(8, true));
        const size = Math.min(rf64Size || head.getUint32(4, true), bytes - at - 8);
        if (type === "data")
            soundBytes = size;
        else if (["ds64", "fmt ", "bext", "iXML"].includes(type) && size > 0 && !chunks.has(type))
            chunks.set(type,
                new DataView((await read(at + 8, Math.min(size, CHUNK_BYTES_MAX))).buffer));
        at += 8 + size + size % 2;
    }
    return { chunks, soundBytes };
}

/** Parses "30000/1001", "25.000ND" or "029.970-DF". A slow second lasts 1.001 seconds. */
function parseRate(text = "") {
    const [, top, bottom = "1", flag] = /^\s*([\d.]+)(?:\/(\d+))?[- ]?(d)?/i.exec(text) ?? [];
    const exact = Number(top) / Number(bottom), frames = Math.round(exact);
    return frames > 0 && frames <= FRAME_RATE_MAX
        ? { frames, isSlow: exact < frames, flag } : undefined;
}

/** A recorder notes the start as samples since midnight. */
function startOf(chunks: Map<string, DataView>) {
    const bext = chunks.get("bext"), ixml = textOf(chunks.get("iXML"));
    const field = (name: string) => new RegExp(`<${name}>\\s*([^<]*)`).exec(ixml)?.[1];
    const number = (name: string) => parseInt(field("TIMESTAMP_" + name) ?? "", 10) >>> 0;
    const samples = Number(bext?.getBigUint64(SAMPLES_AT, true)) ||
        number("SAMPLES_SINCE_MIDNIGHT_HI") * 2 ** 32 + number("SAMPLES_SINCE_MIDNIGHT_LO");
    const sampleRate = number("SAMPLE_RATE") || chunks.get("fmt ")?.getUint32(4, true);
    if (!sampleRate || samples > SAMPLES_MAX || (samples === 0 && !bext))
        return undefined;
    const described = parseRate(textOf(bext, DESCRIPTION_BYTES).split("SPEED=")[1]);
    const rate = parseRate(field("TIMECODE_RATE")) ?? described, frames = rate?.frames ?? 1;
    const drops = /^d/i.test(field("TIMECODE_FLAG") ?? rate?.flag ?? described?.flag ?? "");
    // A frame can begin in the middle of a sample, so the sample's end decides.
    const frame =
        Math.ceil((samples + 1) * frames * 1000 / (sampleRate * (rate?.isSlow ? 1001 : 1000))) - 1;
    return timecodeOf(frame, frames, drops && canDropFrames(frames)).slice(0, "hh:mm:ss".length);
}

export async function readWaveFacts(read: ReadBytes, bytes: number) {
    const { chunks, soundBytes } = await readChunks(read, bytes);
    const bytesPerSecond = chunks.get("fmt ")?.getUint32(8, true);
    return { seconds: bytesPerSecond ? soundBytes / bytesPerSecond : undefined,
        timecode: startOf(chunks) };
}
