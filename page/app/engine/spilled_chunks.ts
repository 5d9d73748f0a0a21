// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps a long proxy out of memory. A browser has no file without a name, and cannot read a file
// while it writes it. So the full chunks of a scratch file, which the C has encrypted, each become
// a file in the folder where the scratch file was.

import { readBlob } from "./blobs";
import { ERRNO, errnoOf, fail } from "./errors";
import { FileStream } from "./file_stream";
import { type Bytes } from "./memory_volume";
import { type Retrier } from "./retry";
import { writeGate } from "./write_gate";

const PREFIX = "scratch-part-", SPILLED_BYTES = 2 << 20;

/** Only while a proxy is made. Other scratch files must outlast the pulling of their disk. */
export const spilling = { isOn: false };

let filesMade = 0;

/** A tab that was closed leaves its files. Their key ended with it. */
async function removeLeftovers(folder: FileSystemDirectoryHandle) {
    for await (const name of folder.keys())
        if (name.startsWith(PREFIX))
            await folder.removeEntry(name).catch(errnoOf);
}

/** The beginning of a file that is only appended to. */
export class SpilledChunks {
    private readonly files: FileSystemFileHandle[] = [];
    private isRefused = false;
    /** The C reads small pieces in order. */
    private last?: { index: number, bytes: Uint8Array };

    constructor(private readonly folder: FileSystemDirectoryHandle,
        private readonly retrier: Retrier) {}

    get size() {
        return this.files.length * SPILLED_BYTES;
    }

    private async store(name: string, bytes: Uint8Array) {
        const handle = await this.retrier.run(() =>
            writeGate.pass(() => this.folder.getFileHandle(name, { create: true })));
        const stream = new FileStream(handle, false, this.retrier);
        await stream.write(0, bytes);
        await stream.close();
        await stream.end(this.folder);
        this.files.push(handle);
    }

    private remove(name: string) {
        return this.retrier.run(() => this.folder.removeEntry(name)).catch(errnoOf);
    }

    /** Moves a chunk from the front of `rest` to the disk. What a full disk refuses stays there. */
    async takeFrom(rest: Bytes) {
        if (this.isRefused || rest.size < SPILLED_BYTES)
            return;
        if (filesMade === 0)
            await removeLeftovers(this.folder);
        const name = PREFIX + ++filesMade, all = rest.take();
        try {
            await this.store(name, all.subarray(0, SPILLED_BYTES));
        } catch (error) {
            await this.remove(name);
            if (errnoOf(error) !== ERRNO.ENOSPC)
                throw error;
            this.isRefused = true;
            await this.makeRoom(rest);
        }
        rest.write(rest.size, all.subarray(this.isRefused ? 0 : SPILLED_BYTES));
    }

    /** The command must still be able to save its state on the disk. */
    private async makeRoom(rest: Bytes) {
        for (let at = 0; at < this.size; at += SPILLED_BYTES)
            rest.write(at, await this.read(at, SPILLED_BYTES));
        await this.removeAll();
    }

    async read(at: number, count: number) {
        const index = Math.floor(at / SPILLED_BYTES), from = at % SPILLED_BYTES;
        if (this.last?.index !== index)
            this.last = { index, bytes: await this.retrier.run(async () =>
                readBlob(await this.files[index].getFile(), 0, SPILLED_BYTES)) };
        const { bytes } = this.last;
        return bytes.length === SPILLED_BYTES ? bytes.slice(from, from + count) : fail(ERRNO.EIO);
    }

    async removeAll() {
        for (const { name } of this.files.splice(0))
            await this.remove(name);
    }
}
