// SPDX-License-Identifier: GPL-3.0-or-later
//
// An open file behind a handle. A browser writes into a second file ("NAME.crswap"), which replaces
// the first when its stream is closed. Closing is slow, and a stream cannot be read. So small
// changes are collected in memory, large ones go to a stream, and sync() finishes either.

import { readBlob } from "./blobs";
import { ERRNO, errnoOf, fail, isNamed } from "./errors";
import { FileStream } from "./file_stream";
import { Bytes, CHUNK_BYTES } from "./memory_volume";
import { tellPage } from "./page_link";
import { RemoteStream } from "./remote_stream";
import { mayBeHeld, Retrier } from "./retry";
import { SpilledChunks, spilling } from "./spilled_chunks";
import { writeGate } from "./write_gate";

const LARGE_WRITE_BYTES = 2 << 20; // Only footage comes in such pieces. It goes to the writer.
const SLOW_CLOSE_BYTES = 64 << 20; // the browser reads a whole file again to hash it
const FAT_BYTES_MAX = 2 ** 32 - 1;

/** @implements {OpenFile} */
export class DiskFile {
    users = 0;
    /** below its volume's top, when it was opened */
    path = "";
    isEmpty: boolean;
    /** the state on the disk, as last seen */
    snapshot: File | null = null;
    /** all of the content, with changes that are not on the disk */
    collected: Bytes | null = null;
    /** of a proxy's scratch file; `collected` then has only what follows them */
    spilled: SpilledChunks | null = null;
    stream: FileStream | RemoteStream | null = null;
    streamSize = 0;
    unlinked = false;
    /** while its close goes on in the background (late_closes.ts) */
    private isClosingLate = false;
    /** Once a change is lost, nothing may succeed that would hide the loss. */
    lost = 0;
    queue: Promise<unknown> = Promise.resolve();

    constructor(public handle: FileSystemFileHandle, isNew: boolean, public onClosed: () => void,
        private folder: FileSystemDirectoryHandle, private readonly retrier = new Retrier()) {
        this.isEmpty = isNew; // known without asking the browser
    }

    get blob() {
        return this.collected || this.lost ? undefined : this.snapshot ?? undefined;
    }

    /** Several threads may use one file; their calls run one after the other. */
    inTurn<T>(work: () => Promise<T>, changes = false): Promise<T> {
        const done = this.queue.then(() => this.lost ? fail(this.lost) : work());
        const result = done.catch((error) => {
            // An open file that is not found any more is on a disk that was pulled.
            const errno = isNamed(error, "NotFoundError") ? ERRNO.ENODEV : errnoOf(error);
            this.lost = changes ? errno : this.lost;
            if (changes && mayBeHeld(error) && this.stream?.canRewrite === false)
                tellPage("lostLargeFile", {});
            return fail(errno);
        });
        this.queue = result.catch(() => {});
        return result;
    }

    async look(): Promise<File> {
        const file = this.unlinked ? fail(ERRNO.EIO)
            : await this.retrier.run(() => this.handle.getFile());
        this.snapshot = file;
        return file;
    }

    /** Each try takes a new snapshot, because that of a changed file stays unreadable. */
    readFromDisk(at: number, count: number) {
        return this.retrier.run(async () => {
            const file = await this.look();
            return at < file.size ? readBlob(file, at, count) : new Uint8Array(0);
        });
    }

    stat() {
        return this.inTurn(async () => {
            if (this.collected || this.stream)
                return { folder: false, modified: Date.now(),
                    size: (this.spilled?.size ?? 0) + (this.collected?.size ?? this.streamSize) };
            const file = await this.look();
            return { folder: false, size: file.size, modified: file.lastModified };
        });
    }

    async read(at: number, count: number) {
        // Both are queued at once, so that no other thread's write comes between them.
        const finished = this.inTurn(async () => this.stream && this.finishChanges(), true);
        const read = this.inTurn(async () => {
            if (this.spilled && at < this.spilled.size)
                return this.spilled.read(at, count);
            if (this.collected)
                return this.collected.view(at - (this.spilled?.size ?? 0), count).slice();
            const known = this.snapshot;
            if (known && at < known.size)
                try {
                    return await readBlob(known, at, count);
                } catch (error) {
                    if (!mayBeHeld(error)) // A changed file gives such an error too.
                        throw error;
                }
            return this.readFromDisk(at, count);
        });
        return (await Promise.all([finished, read]))[1];
    }

    /** The stream, where one must be open. */
    get writer() {
        return this.stream ?? fail(ERRNO.EIO);
    }

    /** @param next bytes that follow the collected ones, and share their write */
    async streamCollected(collected: Bytes, isLarge = false, next?: () => Uint8Array) {
        const parts = Array.from({ length: Math.ceil(collected.size / CHUNK_BYTES) },
            (_, i) => () => collected.view(i * CHUNK_BYTES, CHUNK_BYTES));
        this.stream = isLarge ? new RemoteStream(this.handle, this.retrier)
            : new FileStream(this.handle, false, this.retrier);
        this.snapshot = null;
        await this.stream.writeParts(0, next ? [...parts, next] : parts);
        this.streamSize = collected.size + (next?.().length ?? 0);
        collected.resize(0);
        this.collected = null;
    }

    /** @param keep how much of the content is still needed */
    async beginChange(keep: number = Infinity) {
        if (this.collected || this.stream)
            return;
        const file = this.isEmpty || keep === 0 ? null : await this.look();
        this.isEmpty = false;
        if (file && file.size > CHUNK_BYTES) {
            this.streamSize = file.size;
            this.stream = new FileStream(this.handle, true, this.retrier);
            this.snapshot = null;
            return;
        }
        const content = file ? await this.readFromDisk(0, file.size) : new Uint8Array(0);
        this.collected = new Bytes();
        this.collected.write(0, content);
    }

    write(at: number, view: () => Uint8Array) {
        return this.inTurn(async () => {
            const count = view().length;
            await this.beginChange();
            if (this.collected && this.spilled) {
                if (at < this.spilled.size)
                    fail(ERRNO.ENOTSUP);
                this.collected.write(at - this.spilled.size, view());
                return this.spilled.takeFrom(this.collected);
            }
            if (this.collected && !this.unlinked &&
                (count >= LARGE_WRITE_BYTES || at + count > CHUNK_BYTES)) {
                if (at === this.collected.size)
                    return this.streamCollected(this.collected, true, view);
                await this.streamCollected(this.collected, true);
            }
            if (this.collected)
                return this.collected.write(at, view());
            if (at > this.streamSize)
                await this.writer.truncate(at);
            await this.writer.writeParts(at, [view]).catch((error) => {
                // A browser does not name a disk's file system, nor this error.
                const passesFat = this.streamSize <= FAT_BYTES_MAX && at + count > FAT_BYTES_MAX;
                if (passesFat && error instanceof DOMException && !isNamed(error, "NotFoundError"))
                    fail(ERRNO.EFBIG);
                throw error;
            });
            this.streamSize = Math.max(this.streamSize, at + count);
        }, true);
    }

    truncate(size: number) {
        return this.inTurn(async () => {
            if (this.spilled)
                fail(ERRNO.ENOTSUP);
            await this.beginChange(size);
            if (this.collected && !this.unlinked && size > CHUNK_BYTES)
                await this.streamCollected(this.collected);
            if (this.collected)
                return this.collected.resize(size);
            await this.writer.truncate(size);
            this.streamSize = size;
        }, true);
    }

    async finishChanges() {
        if (this.collected && !this.unlinked)
            await this.streamCollected(this.collected);
        if (!this.stream)
            return;
        await (this.streamSize < SLOW_CLOSE_BYTES ? this.writer.close()
            : writeGate.during("checking", this.writer.close()));
        await this.dropStream();
    }

    sync() {
        return this.inTurn(() => this.finishChanges(), true);
    }

    /** Returns when the browser has closed the file. Every other call waits for that. */
    async closeLate() {
        this.users++;
        this.isClosingLate = true;
        try {
            await this.sync();
        } catch (error) {
            this.lost ||= ERRNO.EIO;
            throw error;
        } finally {
            this.isClosingLate = false;
            await this.release();
        }
    }

    async removeIfEmpty() {
        await this.handle.getFile().then(({ size }) =>
            size === 0 ? this.folder.removeEntry(this.handle.name) : undefined).catch(errnoOf);
    }

    async move(folder: FileSystemDirectoryHandle, name: string) {
        await this.sync();
        await this.inTurn(() =>
            this.retrier.run(() => writeGate.pass(() => this.handle.move(folder, name))));
        this.folder = folder;
        this.snapshot = null;
    }

    /** Deletes what is left of the browser's second files. */
    async dropStream() {
        const { stream } = this;
        this.stream = null;
        await stream?.end(this.folder);
    }

    /**
     * Before its name is removed. A file stays usable without a name, as a scratch file must; but
     * here only in memory, so a large one does not.
     */
    async unlink() {
        await this.inTurn(async () => {
            if (this.stream || (!this.collected && !this.isEmpty &&
                                (await this.look()).size > CHUNK_BYTES))
                fail(ERRNO.EIO);
            await this.beginChange();
        }, true).catch(errnoOf); // the next use of the file reports it
        this.unlinked = true;
        this.spilled = spilling.isOn ? new SpilledChunks(this.folder, this.retrier) : null;
        await this.dropStream();
    }

    async close() {
        try {
            if (!this.unlinked && !this.isClosingLate)
                await this.sync();
        } finally {
            await this.release();
        }
    }

    private async release() {
        if (--this.users > 0)
            return;
        this.onClosed();
        this.collected?.resize(0);
        await this.spilled?.removeAll();
        await this.dropStream();
    }
}
