// SPDX-License-Identifier: GPL-3.0-or-later
//
// Adds a QuickTime timecode track to the fragmented MP4 that mediabunny writes. Its one sample is
// the number of the first frame. media/mp4_index_write.c adds the durations and the reel name.

import { tagAt } from "../../ui/footage/boxes";
import { frameOf } from "../../ui/footage/timecode";

const DROP_FRAME = 1, WRAPS_AT_24_HOURS = 2;
const ENABLED_IN_MOVIE = 3, UNDEFINED_LANGUAGE = 0x55c40000, IN_THIS_FILE = 1;
const IDENTITY_MATRIX = [0x10000, 0, 0, 0, 0x10000, 0, 0, 0, 0x40000000];
const BASE_IS_MOOF = 0x20000, HAS_OFFSET_DURATION_SIZE = 0x301;

/** A number takes 32 bits. */
type Field = number | string | Uint8Array;

function join(...fields: Field[]) {
    return Uint8Array.from(fields.flatMap((field) =>
        typeof field === "number" ? [field >>> 24, field >>> 16, field >>> 8, field]
            : [...typeof field === "string" ? new TextEncoder().encode(field) : field]));
}

function box(type: string, ...fields: Field[]) {
    const body = join(...fields);
    return join(8 + body.length, type, body);
}

function* childrenOf(parent: Uint8Array) {
    const view = new DataView(parent.slice().buffer);
    for (let at = 8; at < parent.length; at += view.getUint32(at))
        yield { type: tagAt(view, at + 4), body: parent.subarray(at + 8, at + view.getUint32(at)) };
}

export class TimecodeTrack {
    private id = 0;

    constructor(private readonly timecode: string, private readonly timescale: number,
        private readonly frameTicks: number) {}

    private get rate() {
        return Math.round(this.timescale / this.frameTicks);
    }

    private trackBox() {
        const flags = WRAPS_AT_24_HOURS | (this.timecode.includes(";") ? DROP_FRAME : 0);
        const format = box("tmcd", 0, 1, 0, flags, this.timescale, this.frameTicks,
            Uint8Array.of(this.rate, 0));
        return box("trak",
            box("tkhd", ENABLED_IN_MOVIE, 0, 0, this.id, new Uint8Array(24),
                ...IDENTITY_MATRIX, 0, 0),
            box("mdia", box("mdhd", 0, 0, 0, this.timescale, 0, UNDEFINED_LANGUAGE),
                box("hdlr", 0, 0, "tmcd", 0, 0, 0, "TimeCodeHandler\0"),
                box("minf", box("nmhd", 0),
                    box("dinf", box("dref", 0, 1, box("url ", IN_THIS_FILE))),
                    box("stbl", box("stsd", 0, 1, format)))));
    }

    /** Returns the box "moov" with this track, to which its first track refers. */
    addToMovie(movie: Uint8Array) {
        const children = [...childrenOf(movie)];
        const tracks = children.filter(({ type }) => type === "trak");
        this.id = tracks.length + 1;
        return box("moov", ...children.map((child) => {
            const { type, body } = child;
            if (type === "mvhd") // It ends with the next free id.
                return box(type, body.subarray(0, -4), this.id + 1);
            if (type === "mvex")
                return join(this.trackBox(), box(type, body, box("trex", 0, this.id, 1, 0, 0, 0)));
            return box(type, body, child === tracks[0] ? box("tref", box("tmcd", this.id)) : "");
        }));
    }

    fragment(seconds: number) {
        const index = (sampleAt: number) => box("moof", box("traf",
            box("tfhd", BASE_IS_MOOF, this.id),
            box("trun", HAS_OFFSET_DURATION_SIZE, 1, sampleAt,
                Math.round(seconds * this.timescale), 4)));
        return join(index(index(0).length + 8), box("mdat", frameOf(this.timecode, this.rate)));
    }
}
