// SPDX-License-Identifier: GPL-3.0-or-later
//
// A stream of changes to one file, which survives a virus scanner. After any failure the browser
// discards its own stream with all that was written, so not even close() can be repeated. This
// stream therefore keeps its changes, and writes them again to a new one.

import { timedClose, timedWrite } from "./disk_meter";
import { errnoOf } from "./errors";
import { mayBeHeld, type Retrier } from "./retry";
import { writeGate } from "./write_gate";

const KEPT_BYTES_MAX = 72 << 20; // A parcel fits, but most restored clips do not.
/** Chromium may report a full disk as AbortError after a larger write, like a file that is held. */
const WRITE_BYTES_MAX = 2 << 20;

type Change = (stream: FileSystemWritableFileStream) => Promise<void>;

export class FileStream {
    private current: FileSystemWritableFileStream | null = null;
    /** null once they are too large to keep */
    private changes: Change[] | null = [];
    private writtenBytes = 0;
    private failedStreams = 0;

    constructor(private readonly handle: FileSystemFileHandle,
        private readonly keepExistingData: boolean, private readonly retrier: Retrier) {}

    get canRewrite() {
        return this.changes !== null;
    }

    private async tryOnce(change: Change) {
        const { keepExistingData } = this, earlier = this.current ? [] : this.changes ?? [];
        const stream = this.current ??=
            await writeGate.pass(() => this.handle.createWritable({ keepExistingData }));
        try {
            for (const next of [...earlier, change])
                await writeGate.pass(() => next(stream));
        } catch (error) {
            this.failedStreams += mayBeHeld(error) ? 1 : 0;
            await this.abort();
            throw error;
        }
    }

    private async apply(change: Change) {
        await (this.changes ? this.retrier.run(() => this.tryOnce(change)) : this.tryOnce(change));
        this.changes?.push(change);
    }

    /** @param data must not change afterwards */
    async write(position: number, data: Uint8Array) {
        for (let at = 0; at < data.length; at += WRITE_BYTES_MAX) {
            const piece = { type: "write", position: position + at,
                data: data.subarray(at, at + WRITE_BYTES_MAX) } as const;
            await this.apply((stream) => timedWrite(() => stream.write(piece)));
        }
        this.writtenBytes += data.length;
        if (this.writtenBytes > KEPT_BYTES_MAX)
            this.changes = null;
    }

    async writeParts(position: number, parts: (() => Uint8Array)[]) {
        for (const part of parts) {
            // Chromium keeps its own copy of each write until it collects garbage, and only new
            // arrays make it do so. Without this copy, the tab grows with all that is written.
            const copy = part().slice();
            await this.write(position, copy);
            position += copy.length;
        }
    }

    truncate(size: number) {
        return this.apply((stream) => stream.truncate(size));
    }

    async close() {
        await this.apply(timedClose);
        this.current = null;
    }

    /** Discards the changes, unless the stream was closed. */
    private async abort() {
        await this.current?.abort().catch(() => {});
        // Without the earlier changes, a new stream would leave a hole in the file.
        if (this.changes)
            this.current = null;
    }

    /**
     * Discards what was not closed. The browser cannot delete the swap file of a failed stream
     * while that file is held, and numbers the next one. One that still remains only wastes space.
     */
    async end(folder: FileSystemDirectoryHandle) {
        await this.abort();
        for (let i = 0; i < this.failedStreams; i++) {
            const name = `${this.handle.name}${i > 0 ? "." + i : ""}.crswap`;
            await this.retrier.run(() => folder.removeEntry(name)).catch(errnoOf);
        }
    }
}
