// SPDX-License-Identifier: GPL-3.0-or-later
//
// Files in the worker's memory: everything outside /media, and the copy of a folder that is only
// read. They end with the command. volume.d.ts describes the methods.
"use strict";

/* global ERRNO, fail */
/* exported Bytes, CHUNK_BYTES, MemoryFile, MemoryVolume, memoryUse, readBlob */

const CHUNK_BYTES = 8 << 20;
const memoryUse = { bytes: 0, limit: 5 << 28 }; // a clip of 1 GiB, and some more

/**
 * Frees a buffer now, where the browser can. The garbage collector lets many pile up.
 * @param {Uint8Array} bytes
 */
function release(bytes) {
    /** @type {any} */ (bytes.buffer).transfer?.(0);
}

/**
 * @param {Blob} blob
 * @param {number} at
 * @param {number} count
 */
async function readBlob(blob, at, count) {
    return new Uint8Array(await blob.slice(at, at + count).arrayBuffer());
}

/** The content of a file, in chunks, so that a large one is never copied as it grows. */
class Bytes {
    constructor() {
        /** @type {Uint8Array[]} */
        this.chunks = [];
        this.size = 0;
    }

    /** @param {number} size */
    resize(size) {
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

    /**
     * A view that ends with the chunk, the file or `count`.
     * @param {number} at
     * @param {number} count
     */
    view(at, count) {
        if (at >= this.size)
            return new Uint8Array(0);
        const from = at % CHUNK_BYTES;
        return this.chunks[Math.floor(at / CHUNK_BYTES)]
            .subarray(from, from + Math.min(count, this.size - at));
    }

    /**
     * @param {number} at
     * @param {Uint8Array} bytes
     */
    write(at, bytes) {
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
class MemoryFile {
    /** @param {Blob | null} [source] is read in place until the file is changed */
    constructor(source = null) {
        this.source = source;
        this.bytes = new Bytes();
        this.modified = source instanceof File ? source.lastModified : Date.now();
        this.changed = false;
        this.users = 0;
        this.named = true;
    }

    async stat() {
        return { folder: false, size: (this.source || this.bytes).size, modified: this.modified };
    }

    /** @type {OpenFile["read"]} */
    async read(at, count) {
        return this.source ? readBlob(this.source, at, count) : this.bytes.view(at, count).slice();
    }

    /** @param {number} [keep] how much of the content is still needed */
    async beginChange(keep = Infinity) {
        const source = this.source;
        if (source) {
            const content = await readBlob(source, 0, Math.min(keep, source.size));
            if (this.source)
                this.bytes.write(0, content);
            this.source = null;
        }
        this.modified = Date.now();
        this.changed = true;
    }

    /** @type {OpenFile["write"]} */
    async write(at, view) {
        await this.beginChange();
        this.bytes.write(at, view());
    }

    /** @param {number} size */
    async truncate(size) {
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

/** @typedef {Map<string, MemoryFile | Map<string, any>>} MemoryFolder */

/** @implements {Volume} */
class MemoryVolume {
    /** @param {boolean} [readOnly] */
    constructor(readOnly = false) {
        /** @type {MemoryFolder} */
        this.top = new Map();
        this.inMemory = true;
        this.readOnly = readOnly;
    }

    async isReadOnly() {
        return this.readOnly;
    }

    /**
     * @param {string[]} names
     * @returns {MemoryFile | MemoryFolder | undefined} undefined if only the last name is missing
     */
    find(names) {
        return names.length === 0 ? this.top : this.parent(names).get(names[names.length - 1]);
    }

    /**
     * @param {string[]} names
     * @returns {MemoryFolder}
     */
    parent(names) {
        const found = this.find(names.slice(0, -1)) || fail(ERRNO.ENOENT);
        return found instanceof Map ? found : fail(ERRNO.ENOTDIR);
    }

    /**
     * Adds something before the command sees it, with all folders that lead to it.
     * @param {string[]} names
     * @param {MemoryFile} [file] none: a folder
     */
    place(names, file) {
        names.forEach((name, i) => {
            const path = names.slice(0, i + 1);
            if (file && i === names.length - 1)
                this.parent(path).set(name, file);
            else if (!this.find(path))
                this.parent(path).set(name, new Map());
        });
    }

    /**
     * @param {string} prefix
     * @param {MemoryFolder} [folder]
     * @returns {Generator<[string, MemoryFile]>}
     */
    * files(prefix, folder = this.top) {
        for (const [name, entry] of folder)
            if (entry instanceof Map)
                yield* this.files(`${prefix}/${name}`, entry);
            else
                yield [`${prefix}/${name}`, entry];
    }

    /** @type {Volume["stat"]} */
    async stat(names) {
        const found = this.find(names) || fail(ERRNO.ENOENT);
        return found instanceof Map ? { folder: true, size: 0, modified: 0 } : found.stat();
    }

    /** @type {Volume["list"]} */
    async* list(names) {
        const found = this.find(names) || fail(ERRNO.ENOENT);
        for (const [name, entry] of found instanceof Map ? [...found] : fail(ERRNO.ENOTDIR))
            yield { name, folder: entry instanceof Map };
    }

    /** @type {Volume["open"]} */
    async open(names, how) {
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

    /** @type {Volume["makeFolder"]} */
    async makeFolder(names) {
        if (this.find(names))
            fail(ERRNO.EEXIST);
        this.place(names);
    }

    /** @type {Volume["rename"]} */
    async rename(from, to, replace) {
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

    /** @type {Volume["remove"]} */
    async remove(names, folder) {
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
