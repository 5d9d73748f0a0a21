// SPDX-License-Identifier: GPL-3.0-or-later
//
// Files in the worker's memory: everything outside /media, and the copy of a folder that is only
// read. They end with the command. volume.ts describes the methods.

import { readBlob } from "./blobs";
import { ERRNO, fail } from "./errors";
import { Retrier } from "./retry";
import { type OpenMode } from "./volume";

export const CHUNK_BYTES = 8 << 20;
export const memoryUse = { bytes: 0, limit: 5 << 28 }; // a clip of 1 GiB, and some more

/** Frees a buffer now, where the browser can. The garbage collector lets many pile up. */
function release(bytes: Uint8Array) {
    (bytes.buffer as ArrayBuffer).transfer?.(0);
}

/** Content that is not in the worker. */
type FileSource = Blob | { size: number, read(at: number, count: number): Promise<Uint8Array> };

/** A source may be a file on a disk, such as a kit or a file of a key folder. */
export const sourceRetrier = new Retrier();

function readSource(source: FileSource, at: number, count: number) {
    return source instanceof Blob ? sourceRetrier.run(() => readBlob(source, at, count))
        : source.read(at, count);
}

/** The content of a file, in chunks, so that a large one is never copied as it grows. */
export class Bytes {
    chunks: Uint8Array[] = [];
    size = 0;

    resize(size: number) {
        if (size > this.size && memoryUse.bytes + size - this.size > memoryUse.limit)
            fail(ERRNO.ENOSPC);
        const count = Math.ceil(size / CHUNK_BYTES);
        this.chunks.splice(count).forEach(release);
        if (size < this.size && size % CHUNK_BYTES !== 0)
            this.chunks[count - 1].fill(0, size % CHUNK_BYTES);
        for (let i = Math.max(0, this.chunks.length - 1); i < count; i++) {
            const old = this.chunks[i] || new Uint8Array(0);
            const needed = i > 0 || count > 1 ? CHUNK_BYTES : size;
            if (old.length >= needed)
                continue;
            const capacity = Math.min(CHUNK_BYTES, Math.max(needed, 2 * old.length));
            this.chunks[i] = new Uint8Array(capacity);
            this.chunks[i].set(old);
        }
        memoryUse.bytes += size - this.size;
        this.size = size;
    }

    /** A view that ends with the chunk, the file or `count`. */
    view(at: number, count: number) {
        if (at >= this.size)
            return new Uint8Array(0);
        const from = at % CHUNK_BYTES;
        return this.chunks[Math.floor(at / CHUNK_BYTES)]
            .subarray(from, from + Math.min(count, this.size - at));
    }

    write(at: number, bytes: Uint8Array) {
        this.resize(Math.max(this.size, at + bytes.length));
        for (let done = 0; done < bytes.length;) {
            const to = this.view(at + done, bytes.length - done);
            to.set(bytes.subarray(done, done + to.length));
            done += to.length;
        }
    }

    /** Moves the content into one array. */
    take() {
        const all = new Uint8Array(this.size);
        while (this.size > 0) {
            const last = (this.chunks.length - 1) * CHUNK_BYTES;
            all.set(this.view(last, CHUNK_BYTES), last);
            this.resize(last);
        }
        return all;
    }
}

/** @implements {OpenFile} */
export class MemoryFile {
    bytes = new Bytes();
    modified: number;
    changed = false;
    users = 0;
    named = true;

    /** @param source is read in place until the file is changed */
    constructor(public source: FileSource | null = null) {
        this.modified = source instanceof File ? source.lastModified : Date.now();
    }

    async stat() {
        return { folder: false, size: (this.source || this.bytes).size, modified: this.modified };
    }

    async read(at: number, count: number) {
        return this.source ? readSource(this.source, at, count)
            : this.bytes.view(at, count).slice();
    }

    /** @param keep how much of the content is still needed */
    async beginChange(keep: number = Infinity) {
        const source = this.source;
        if (source) {
            const content = await readSource(source, 0, Math.min(keep, source.size));
            if (this.source)
                this.bytes.write(0, content);
            this.source = null;
        }
        this.modified = Date.now();
        this.changed = true;
    }

    async write(at: number, view: () => Uint8Array) {
        await this.beginChange();
        this.bytes.write(at, view());
    }

    async truncate(size: number) {
        await this.beginChange(size);
        this.bytes.resize(size);
    }

    async sync() {}

    async close() {
        this.users--;
        this.freeIfUnused();
    }

    unlink() {
        this.named = false;
        this.freeIfUnused();
    }

    freeIfUnused() {
        if (!this.named && this.users === 0)
            this.bytes.resize(0);
    }
}

type MemoryFolder = Map<string, MemoryFile | MemoryFolder>;

/** @implements {Volume} */
export class MemoryVolume {
    top: MemoryFolder = new Map();
    inMemory = true;

    constructor(public readOnly = false) {}

    async isReadOnly() {
        return this.readOnly;
    }

    /** @returns undefined if only the last name is missing */
    find(names: string[]): MemoryFile | MemoryFolder | undefined {
        return names.length === 0 ? this.top : this.parent(names).get(names[names.length - 1]);
    }

    parent(names: string[]): MemoryFolder {
        const found = this.find(names.slice(0, -1)) || fail(ERRNO.ENOENT);
        return found instanceof Map ? found : fail(ERRNO.ENOTDIR);
    }

    /**
     * Adds something before the command sees it, with all folders that lead to it.
     * @param file none: a folder
     */
    place(names: string[], file?: MemoryFile) {
        names.forEach((name, i) => {
            const path = names.slice(0, i + 1);
            if (file && i === names.length - 1)
                this.parent(path).set(name, file);
            else if (!this.find(path))
                this.parent(path).set(name, new Map());
        });
    }

    * files(prefix: string, folder: MemoryFolder = this.top): Generator<[string, MemoryFile]> {
        for (const [name, entry] of folder)
            if (entry instanceof Map)
                yield* this.files(`${prefix}/${name}`, entry);
            else
                yield [`${prefix}/${name}`, entry];
    }

    async stat(names: string[]) {
        const found = this.find(names) || fail(ERRNO.ENOENT);
        return found instanceof Map ? { folder: true, size: 0, modified: 0 } : found.stat();
    }

    async* list(names: string[]) {
        const found = this.find(names) || fail(ERRNO.ENOENT);
        for (const [name, entry] of found instanceof Map ? [...found] : fail(ERRNO.ENOTDIR))
            yield { name, folder: entry instanceof Map };
    }

    async open(names: string[], how: OpenMode) {
        let found = this.find(names);
        if (found && how.exclusive)
            fail(ERRNO.EEXIST);
        if (found instanceof Map)
            return null;
        if (!found) {
            found = how.create ? new MemoryFile() : fail(ERRNO.ENOENT);
            found.changed = true;
            this.parent(names).set(names[names.length - 1], found);
        }
        found.users++;
        return found;
    }

    async makeFolder(names: string[]) {
        if (this.find(names))
            fail(ERRNO.EEXIST);
        this.place(names);
    }

    async rename(from: string[], to: string[], replace: boolean) {
        const moved = this.find(from) || fail(ERRNO.ENOENT), replaced = this.find(to);
        if (replaced && !replace)
            fail(ERRNO.EEXIST);
        if (moved instanceof MemoryFile)
            await moved.beginChange();
        if (replaced)
            await this.remove(to, moved instanceof Map);
        this.parent(from).delete(from[from.length - 1]);
        this.parent(to).set(to[to.length - 1], moved);
    }

    async remove(names: string[], folder: boolean) {
        const found = this.find(names) || fail(ERRNO.ENOENT);
        if (found instanceof Map !== folder)
            fail(folder ? ERRNO.ENOTDIR : ERRNO.EISDIR);
        if (found instanceof Map && found.size > 0)
            fail(ERRNO.ENOTEMPTY);
        this.parent(names).delete(names[names.length - 1]);
        if (found instanceof MemoryFile)
            found.unlink();
    }
}
