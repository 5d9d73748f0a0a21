// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads a stretch of a large file as one stream, ahead of the command, into buffers that are used
// again. Reading slices costs the browser three times as much: each needs a pipe and new memory.

const PIECE_BYTES = 2 << 20, PIECES_AHEAD = 3;
/** The browser checks only when a stream begins that the file is still the one that was chosen. */
const STRETCH_BYTES = 64 << 20;

const spareBuffers: ArrayBuffer[] = [];
/** Chromium collects a stream that only its pending read refers to, and that read never ends. */
const openReads = new Set<LongRead>();

export class LongRead {
    private readonly reader: Promise<ReadableStreamBYOBReader>;
    private readonly pieces: Promise<Uint8Array | undefined>[] = [];
    private last: Promise<unknown>;
    private lent?: Uint8Array;
    /** A read beyond the end may be cancelled, which loses its buffer to the garbage collector. */
    private unread: number;

    /** @param at where the next piece begins */
    constructor(blob: Blob, public at: number) {
        this.unread = Math.min(STRETCH_BYTES, blob.size - at);
        openReads.add(this);
        this.last = this.reader = Promise.resolve().then(() =>
            blob.slice(at, at + STRETCH_BYTES).stream().getReader({ mode: "byob" }));
        for (let i = 0; i < PIECES_AHEAD; i++)
            this.request(spareBuffers.pop() ?? new ArrayBuffer(PIECE_BYTES));
    }

    /** After a failure, no later piece is read. */
    private request(buffer: ArrayBuffer) {
        const piece = this.last.then(() => this.fill(buffer));
        this.last = piece;
        this.pieces.push(piece.catch(() => undefined));
    }

    private async fill(buffer: ArrayBuffer) {
        const reader = await this.reader;
        let used = 0;
        for (let ended = false; !ended && used < PIECE_BYTES && this.unread > 0;) {
            const { value, done } = await reader.read(new Uint8Array(buffer, used));
            if (!value) // It was cancelled.
                return undefined;
            buffer = value.buffer;
            used += value.byteLength;
            this.unread -= value.byteLength;
            ended = done;
        }
        return new Uint8Array(buffer, 0, used);
    }

    /**
     * The piece is valid until the next call. Nothing means the end of the stretch, or a failure.
     * A stream does not say why it has failed, so the caller must then read in another way.
     */
    async next() {
        if (this.lent)
            this.request(this.lent.buffer);
        this.lent = await this.pieces.shift();
        this.at += this.lent?.length ?? 0;
        return this.lent?.length ? this.lent : undefined;
    }

    end() {
        openReads.delete(this);
        this.reader.then((reader) => reader.cancel()).catch(() => {});
        for (const piece of [this.lent, ...this.pieces.splice(0)])
            Promise.resolve(piece).then((bytes) => bytes &&
                spareBuffers.push(new Uint8Array(bytes.buffer).fill(0).buffer));
        this.lent = undefined;
    }
}
