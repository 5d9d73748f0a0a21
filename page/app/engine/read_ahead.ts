// SPDX-License-Identifier: GPL-3.0-or-later
//
// The reads of one descriptor. Each read costs a message to the browser's main process, so those
// that follow each other are served from a larger one. No byte is served twice, or long after it
// was read.

import { LongRead } from "./long_read";
import { type OpenFile } from "./volume";

export const READ_AHEAD_BYTES = 1 << 20, READ_AHEAD_MS = 1000;
/** A reader that has come so far without a jump is reading a whole clip. */
const LONG_READ_FROM_BYTES = 4 << 20;
/** Such a file, when it is read at once, is streamed too. A shard then leaves no garbage. */
const WHOLE_FILE_BYTES_MIN = 2 << 20;

export class ReadAhead {
    /** where the last read ended, and where those without a jump began */
    private next = -1;
    private first = 0;
    /** what follows `next` */
    private ahead: Uint8Array | null = null;
    private aheadSince = 0;
    private long?: LongRead;
    private mayStream = true;

    constructor(private readonly mayReadAhead: boolean) {}

    private async fetch(file: OpenFile, at: number, count: number) {
        const more = at === this.next && this.mayReadAhead;
        let { long } = this;
        // Another thread may read meanwhile, and must not get a buffer that is being refilled.
        this.long = undefined;
        this.ahead = null;
        if (long && (long.at !== at || !more || !this.isFresh())) {
            long.end();
            long = undefined;
        }
        if (!more)
            this.first = at;
        const isLarge = this.mayReadAhead && at === 0 && count >= WHOLE_FILE_BYTES_MIN;
        if (isLarge && !file.blob)
            await file.stat(); // A file on a disk then has a Blob.
        const { blob } = file, begins = !long && this.mayStream && blob && at < blob.size &&
            (isLarge ? blob.size >= WHOLE_FILE_BYTES_MIN && blob.size <= count
                : more && at - this.first >= LONG_READ_FROM_BYTES);
        if (begins)
            long = new LongRead(blob, at);
        const piece = await long?.next();
        if (piece)
            return { bytes: piece, long };
        this.mayStream &&= !begins; // Safari has no such streams.
        long?.end();
        return { bytes: await file.read(at, more ? Math.max(count, READ_AHEAD_BYTES) : count) };
    }

    private isFresh() {
        return performance.now() - this.aheadSince <= READ_AHEAD_MS;
    }

    /**
     * @param use gets at most `count` bytes
     * @returns their number
     */
    async read(file: OpenFile, at: number, count: number, use: (bytes: Uint8Array) => void) {
        let bytes = this.ahead;
        if (!bytes || at !== this.next || !this.isFresh()) {
            const fetched = await this.fetch(file, at, count);
            this.end();
            ({ bytes, long: this.long } = fetched);
            this.aheadSince = performance.now();
        }
        const used = Math.min(count, bytes.length);
        this.ahead = bytes.length > used ? bytes.subarray(used) : null;
        this.next = at + used;
        use(bytes.subarray(0, used));
        return used;
    }

    end() {
        this.long?.end();
        this.long = undefined;
        this.ahead = null;
    }
}
