// SPDX-License-Identifier: GPL-3.0-or-later
//
// The calls on files that os_page.c makes: descriptors, paths and locks. The volumes (mounts.ts) do
// the rest. A descriptor of a folder is only its path, so it follows a disk that comes back.

import { DiskFile } from "./disk_file";
import { diskWork, hasSlowCloses } from "./disk_meter";
import { ERRNO, errnoOf, fail } from "./errors";
import { heap } from "./heap";
import { syncLateCloses } from "./late_closes";
import { ListedFiles } from "./listed_files";
import { MemoryFile, memoryUse } from "./memory_volume";
import { mounts } from "./mounts";
import { askPage, tellPage } from "./page_link";
import { ReadAhead } from "./read_ahead";
import { standardInput, writeOutput } from "./standard_streams";
import { CACHED_ENTRIES, type OpenFile, type Volume } from "./volume";
import { preloaded } from "./whole_file";

// As in os_page.c.
const OPEN = {
    create: 1, exclusive: 2, truncate: 4, folder: 8, unnamed: 16, write: 32, beneath: 64,
    oneDevice: 128,
};
const IS_FILE = 1, IS_FOLDER = 2, IS_PIPE = 3, PATH_BYTES = 8192, WORKING_FOLDER = -100;

interface Descriptor {
    path: string[];
    /** null for a folder */
    file: OpenFile | null;
    writes: boolean;
    /** for read() and write() */
    offset: number;
    reader: ReadAhead;
    listing: ReturnType<Volume["list"]> | null;
    listed?: ListedFiles;
    /** the path that it has locked */
    lock: string | null;
}

const descriptors = new Map<number, Descriptor>();
let unnamedFiles = 0;

function descriptorOf(fd: number) {
    return descriptors.get(fd) || fail(ERRNO.EBADF);
}

export function fileOf(fd: number) {
    return descriptorOf(fd).file || fail(ERRNO.EISDIR);
}

function textOfPath(path: string[]) {
    return "/" + path.join("/");
}

// ---- paths ----

/**
 * There are no links, so ".." simply removes a name.
 * @param address of a path in the C's memory
 * @param beneath the path must not leave `dir`
 */
function resolvePath(dir: number, address: number, beneath = false) {
    const text = heap.string(address) || fail(ERRNO.ENOENT);
    const start = text[0] === "/" || dir === WORKING_FOLDER ? [] : descriptorOf(dir).path;
    const path = [...start];
    for (const name of text.split("/")) {
        if (beneath && (text[0] === "/" || (name === ".." && path.length === start.length)))
            fail(ERRNO.EXDEV);
        if (name === "..")
            path.pop();
        else if (name !== "" && name !== ".")
            path.push(name);
    }
    return { start, path };
}

/**
 * A browser says "not found" for a missing file and for a pulled disk alike. If the open folder
 * itself is gone, it is the disk: its files must not count as missing.
 */
async function below<T>(folder: string[], work: () => Promise<T>) {
    try {
        return await work();
    } catch (error) {
        if (folder[0] === "media" && errnoOf(error) === ERRNO.ENOENT)
            await statOf(folder).catch(() => fail(ERRNO.ENODEV));
        throw error;
    }
}

async function statOf(path: string[]) {
    const { volume, names } = await mounts.locate(path);
    return volume.stat(names);
}

async function* entriesOf(path: string[]) {
    const { volume, names } = await mounts.locate(path);
    yield* volume.list(names);
}

async function locateToChange(path: string[]) {
    const place = await mounts.locate(path);
    if (await place.volume.isReadOnly())
        fail(ERRNO.EROFS);
    return place.names.length > 0 ? place : fail(ERRNO.EBUSY);
}

// ---- opening ----

async function openPath(path: string[], flags: number): Promise<OpenFile | null> {
    const { volume, names } = await mounts.locate(path);
    const write = (flags & OPEN.write) !== 0, create = (flags & OPEN.create) !== 0;
    if ((flags & OPEN.folder) !== 0) {
        const { folder, closed } = await volume.stat(names);
        return folder && !closed ? null : fail(closed ? ERRNO.EPERM : ERRNO.ENOTDIR);
    }
    if ((write || create) && await volume.isReadOnly())
        fail(ERRNO.EROFS);
    const truncate = (flags & OPEN.truncate) !== 0;
    const file = await volume.open(names,
        { create, exclusive: create && (flags & OPEN.exclusive) !== 0, write, truncate });
    if (!file && write)
        fail(ERRNO.EISDIR);
    if (file && truncate)
        await file.truncate(0);
    return file && !write && CACHED_ENTRIES.test(textOfPath(path)) ? preloaded(file) : file;
}

/**
 * Only memory has files without a name.
 * @param path of the folder; the file's made-up name is added
 */
async function openUnnamed(path: string[]) {
    const { volume, names } = await mounts.locate(path);
    if (!volume.inMemory)
        fail(ERRNO.ENOTSUP);
    await volume.stat(names);
    path.push(`/${++unnamedFiles}`);
    return Object.assign(new MemoryFile(), { named: false, users: 1 });
}

// ---- locks: runner.ts keeps them, for all commands of the page ----

function unlock(holder: Descriptor) {
    if (holder.lock !== null)
        tellPage("unlock", { path: holder.lock });
    holder.lock = null;
}

async function lock(holder: Descriptor, path: string[]) {
    const name = textOfPath(path), shared = !(await mounts.locate(path)).volume.inMemory;
    if (holder.lock === name)
        return true;
    if (!await askPage("lock", { path: name, shared }))
        return false;
    unlock(holder);
    Object.assign(holder, { lock: name });
    return true;
}

/** Open descriptors stay with their file when its name is changed or removed. */
async function followName(from: string[], to?: string[]) {
    for (const open of descriptors.values()) {
        if (!from.every((name, i) => open.path[i] === name))
            continue;
        const locked = open.lock !== null;
        unlock(open);
        open.path = to ? [...to, ...open.path.slice(from.length)]
            : [...open.path.slice(0, -1), `/${++unnamedFiles}`];
        if (locked && to)
            await lock(open, open.path);
    }
}

/** The name of the keeper's folder that `path` is. Each is mounted at the top of its disk. */
function keeperAt(path: string[]) {
    return path.length === 3 && path[0] === "media" && /^[0-9a-f]{32}$/.test(path[2]) && path[2];
}

/** Keeps the page's estimate of the free space up to date (disk_space.ts). */
function noteNewFile(path: string[]) {
    const keeper = path[3] === "f" && keeperAt(path.slice(0, 3));
    if (keeper)
        tellPage("shardAdded", { keeper });
}

export const fileCalls: Record<string, (...values: number[]) => Promise<number | void>> = {
    async open(dir, address, flags) {
        const { start, path } = resolvePath(dir, address, (flags & OPEN.beneath) !== 0);
        if ((flags & OPEN.oneDevice) !== 0 && mounts.deviceOf(start) !== mounts.deviceOf(path))
            fail(ERRNO.EXDEV);
        const file = await below(start, () =>
            (flags & OPEN.unnamed) !== 0 ? openUnnamed(path) : openPath(path, flags));
        if ((flags & OPEN.exclusive) !== 0)
            noteNewFile(path);
        let fd = 3;
        while (descriptors.has(fd))
            fd++;
        const writes = (flags & OPEN.write) !== 0;
        descriptors.set(fd, { path, file, writes, offset: 0, listing: null, lock: null,
            reader: new ReadAhead(!writes && !(file instanceof MemoryFile)) });
        return fd;
    },

    async close(fd) {
        if (fd >= 0 && fd < 3)
            return;
        const open = descriptorOf(fd);
        descriptors.delete(fd);
        open.reader.end();
        try {
            await open.file?.close();
        } finally {
            unlock(open);
        }
    },

    // `vectors` is an array of struct iovec. A negative `at` means the descriptor's own offset.
    async read(fd, vectors, count, _, at) {
        const wanted = heap.vectors(vectors, count).reduce((sum, { length }) => sum + length, 0);
        if (fd === 0)
            return heap.scatter(vectors, count, 0, await standardInput.read(wanted));
        const open = descriptorOf(fd), file = fileOf(fd), start = at < 0 ? open.offset : at;
        let done = 0;
        while (done < wanted) {
            const filled = done;
            const got = await open.reader.read(file, start + filled, wanted - filled,
                (bytes) => heap.scatter(vectors, count, filled, bytes));
            if (got === 0)
                break;
            done = filled + got;
        }
        open.offset += at < 0 ? done : 0;
        return done;
    },

    async write(fd, vectors, count, _, at) {
        const open = fd === 1 || fd === 2 ? null : descriptorOf(fd);
        if (open && !open.writes)
            fail(ERRNO.EBADF);
        let done = 0;
        for (const { address, length } of heap.vectors(vectors, count)) {
            const view = () => heap.bytes(address, length);
            if (!open)
                writeOutput(fd, view());
            else if (length > 0)
                await fileOf(fd).write((at < 0 ? open.offset : at) + done, view);
            done += length;
        }
        if (open && at < 0)
            open.offset += done;
        return done;
    },

    async sync(fd) {
        await descriptorOf(fd).file?.sync();
    },

    async beginClose(fd) {
        const { file, path } = descriptorOf(fd);
        if (file instanceof DiskFile)
            await (await mounts.locate(path)).volume.lateCloses?.begin(file);
    },

    async syncDisk(fd) {
        const { volume } = await mounts.locate(descriptorOf(fd).path);
        await syncLateCloses(volume.lateCloses,
            (await mounts.volumes()).flatMap((one) => one.lateCloses ?? []));
    },

    // Without a path, it describes `dir` itself.
    async stat(dir, address, result) {
        if (address === 0 && dir >= 0 && dir < 3) {
            heap.putNumbers(result, [IS_PIPE, 0, 0, 0]);
            return heap.putString(result + 32, `pipe ${dir}`, PATH_BYTES);
        }
        const open = address === 0 ? descriptorOf(dir) : null;
        const { start, path } = open ? { start: open.path, path: open.path }
            : resolvePath(dir, address);
        const is = await (open ? open.file?.stat()
            : descriptors.get(dir)?.listed?.take(heap.string(address))) ??
            await below(start, () => statOf(path));
        heap.putNumbers(result,
            [is.folder ? IS_FOLDER : IS_FILE, is.size, is.modified, mounts.deviceOf(path)]);
        heap.putString(result + 32, textOfPath(path), PATH_BYTES);
    },

    async truncate(fd, _b, _c, _d, size) {
        await (descriptorOf(fd).writes ? fileOf(fd).truncate(size) : fail(ERRNO.EINVAL));
    },

    async mkdir(dir, address) {
        const { start, path } = resolvePath(dir, address);
        await below(start, async () => {
            const { volume, names } = await mounts.locate(path);
            if (names.length > 0 && !await volume.isReadOnly())
                return volume.makeFolder(names);
            fail(await volume.stat(names).then(() => ERRNO.EEXIST, () => ERRNO.EROFS));
        });
    },

    async rename(fromDir, fromAddress, toDir, toAddress, replace) {
        const { start, path: from } = resolvePath(fromDir, fromAddress);
        const to = resolvePath(toDir, toAddress).path;
        const source = await locateToChange(from), target = await locateToChange(to);
        if (source.volume !== target.volume)
            fail(ERRNO.EXDEV);
        if (textOfPath(from) === textOfPath(to))
            return;
        await below(start, () => source.volume.rename(source.names, target.names, replace !== 0));
        await followName(to);
        await followName(from, to);
        noteNewFile(to);
    },

    async unlink(dir, address, folder) {
        const { start, path } = resolvePath(dir, address);
        const { volume, names } = await locateToChange(path);
        await below(start, () => volume.remove(names, folder !== 0));
        await followName(path);
    },

    // Writes the path of the next entry, and returns its kind; 0 at the end.
    async list(fd, result) {
        const open = descriptorOf(fd);
        const listing = open.listing || (open.file ? fail(ERRNO.ENOTDIR) : entriesOf(open.path));
        open.listing = listing;
        const next = await below(open.path, () => listing.next());
        if (next.done)
            return 0;
        (open.listed ??= new ListedFiles()).add(next.value);
        heap.putString(result, textOfPath([...open.path, next.value.name]), PATH_BYTES);
        return next.value.folder ? IS_FOLDER : IS_FILE;
    },

    async lock(fd) {
        const open = descriptorOf(fd);
        if (!await lock(open, open.path))
            fail(ERRNO.EAGAIN);
    },

    // A total of 0 means that the space is unknown.
    async space(fd, result) {
        const { path } = descriptorOf(fd), { volume } = await mounts.locate(path);
        // The copy of a key folder is in memory too, but its original is still on a disk.
        const inMemory = volume === mounts.memory, keeper = keeperAt(path);
        const space = inMemory ? { free: memoryUse.limit - memoryUse.bytes, total: memoryUse.limit }
            : keeper ? await askPage("keeperSpace", { keeper }) : undefined;
        heap.putNumbers(result, [Number(inMemory), Number(await volume.isReadOnly()),
            space?.free ?? 0, space?.total ?? 0, Number(hasSlowCloses(diskWork))]);
    },

    async ready(fd, toWrite, _c, _d, ms) {
        return Number(fd !== 0 || toWrite !== 0 || await standardInput.ready(ms));
    },
};
