// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the boxes of an MP4 or QuickTime file. A damaged file throws a RangeError.

const BOXES_MAX = 128; // in one parent
const HEAD_BYTES = 4096;

export type ReadBytes = (from: number, count: number) => Promise<Uint8Array>;

export interface Box {
    type: string;
    from: number;
    end: number;
}

export function tagAt(view: DataView, at: number) {
    return String.fromCharCode(...[0, 1, 2, 3].map((i) => view.getUint8(at + i)));
}

export async function viewOf(read: ReadBytes, from: number, count: number) {
    return new DataView((await read(from, count)).buffer);
}

export async function* boxesIn(read: ReadBytes, { from, end }: Box): AsyncGenerator<Box> {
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
export async function findBox(read: ReadBytes, parent: Box, path: string): Promise<Box> {
    const [types, ...rest] = path.split("/");
    for await (const box of boxesIn(read, parent))
        if (types.split("|").includes(box.type))
            return rest.length > 0 ? findBox(read, box, rest.join("/")) : box;
    throw new RangeError(path);
}

export function headOf(read: ReadBytes, box: Box) {
    return viewOf(read, box.from, Math.min(box.end - box.from, HEAD_BYTES));
}
