// SPDX-License-Identifier: GPL-3.0-or-later
//
// The engine's way to its helper workers, which the page starts (../helper_workers.ts). They share
// no memory, so footage is copied into buffers that travel there and back, and are used again.

import { type HelperJobs, type HelperResults } from "./messages";
import { askPage } from "./page_link";

export const BUFFER_BYTES = 4 << 20;

const spareBuffers: ArrayBuffer[] = [];

/** Footage on its way to a helper. */
export class Load {
    readonly buffer = spareBuffers.pop() ?? new ArrayBuffer(BUFFER_BYTES);
    count = 0;

    /** Copies as much as fits, and returns the number of those bytes. */
    add(bytes: Uint8Array) {
        const part = bytes.subarray(0, BUFFER_BYTES - this.count);
        new Uint8Array(this.buffer).set(part, this.count);
        this.count += part.length;
        return part.length;
    }
}

export async function askHelper<T extends keyof HelperJobs>(helper: T, job: HelperJobs[T],
    load?: Load) {
    const { buffer, result } = await askPage("helper",
        { helper, job, buffer: load?.buffer, count: load?.count }, load ? [load.buffer] : []);
    if (buffer)
        spareBuffers.push(buffer);
    return result as HelperResults[T];
}
