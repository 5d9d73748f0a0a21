// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads an MXF file's header (SMPTE 377). The browser cannot convert such a clip, but the proxy
// that is made from the camera's own must have its timecode, frames and sound channels.

import { type ReadBytes, viewOf } from "../../ui/footage/boxes";
import { canDropFrames, timecodeOf } from "../../ui/footage/timecode";

const HEADER_BYTES_MAX = 1 << 20;
const KEY_START = 0x060e2b34, LOCAL_SET = 0x0253, KEY_BYTES = 16;
const TAG = { duration: 0x0202, start: 0x1501, rate: 0x1502, drops: 0x1503, width: 0x3203,
    height: 0x3202, channels: 0x3d07 };

function numberAt(view: DataView, at: number, bytes: number) {
    return new Uint8Array(view.buffer.slice(at, at + bytes)).reduce((sum, n) => 256 * sum + n, 0);
}

/** Yields the numeric fields of each set in the first partition. */
function* setsIn(view: DataView) {
    for (let at = 0; at + KEY_BYTES < view.byteLength && view.getUint32(at) === KEY_START;) {
        const first = view.getUint8(at + KEY_BYTES), more = Math.max(0, first - 0x80);
        const from = at + KEY_BYTES + 1 + more, fields: Record<number, number> = {};
        const end = from + (more > 0 ? numberAt(view, from - more, more) : first);
        const isNextPartition = view.getUint16(at + 4) === 0x0205 &&
            [3, 4].includes(view.getUint8(at + 13));
        if (end > view.byteLength || isNextPartition)
            return;
        if (view.getUint16(at + 4) === LOCAL_SET)
            for (let field = from; field + 4 <= end; field += 4 + view.getUint16(field + 2))
                fields[view.getUint16(field)] =
                    numberAt(view, field + 4, view.getUint16(field + 2));
        yield fields;
        at = end;
    }
}

/** Returns ffprobe's fields for each stream, or nothing for another format. */
export async function describeMxf(read: ReadBytes) {
    const sets = [...setsIn(await viewOf(read, 0, HEADER_BYTES_MAX))];
    const picture = sets.find((set) => TAG.width in set);
    const clock = sets.find((set) => TAG.start in set && set[TAG.rate] > 0);
    return picture && [
        { "codec_type": "video", "codec_name": "other", "width": picture[TAG.width],
            "height": picture[TAG.height],
            "nb_frames": clock && clock[TAG.duration] < 2 ** 32 ? clock[TAG.duration] : 0,
            "TAG:timecode": clock && timecodeOf(clock[TAG.start], clock[TAG.rate],
                clock[TAG.drops] > 0 && canDropFrames(clock[TAG.rate])) },
        ...sets.filter((set) => TAG.channels in set).map((set) =>
            ({ codec_type: "audio", codec_name: "other", channels: set[TAG.channels] })),
    ];
}
