// SPDX-License-Identifier: GPL-3.0-or-later
//
// A folder on a disk, through its handle (File System Access API). A handle is only a path, and
// every call asks the browser, so a disk that goes or comes back is noticed at once.
// volume.ts describes the methods.

import { DiskFile } from "./disk_file";
import { ERRNO, fail, isNamed } from "./errors";
import { LateCloses } from "./late_closes";
import { mayBeHeld, Retrier } from "./retry";
import { findWriteObstacle } from "./small_file";
import { type ListedName, type OpenFile, type OpenMode } from "./volume";
import { writeGate } from "./write_gate";

const FOLDER_HANDLES_MAX = 2000;
const CREATED_HANDLES_MAX = 4096; // A restore renames so many files in one batch.

/**
 * The browser refuses many names with a TypeError, among them ordinary Persian ones. Such a file
 * may well exist, so the answer is never ENOENT.
 */
function unlessRefused<T>(lookup: Promise<T>) {
    return lookup.catch((error) => {
        if (isNamed(error, "TypeError"))
            fail(ERRNO.EINVAL);
        throw error;
    });
}

/** @implements {Volume} */
export class HandleVolume {
    inMemory = false;
    mayWrite = false;
    folders = new Map<string, FileSystemDirectoryHandle>();
    /** of the newest files that it has created, which saves a lookup when they are renamed */
    private readonly created = new Map<string, FileSystemFileHandle>();
    openFiles = new Map<string, DiskFile>();
    /** closed files that lack what was written, with the errno */
    incomplete = new Map<string, number>();
    readonly retrier = new Retrier();
    readonly lateCloses = new LateCloses();

    constructor(public top: FileSystemDirectoryHandle) {}

    /** Each try passes the gate, because the computer may go online between two of them. */
    private change<T>(call: () => Promise<T>) {
        return this.retrier.run(() => writeGate.pass(call));
    }

    /**
     * A virus scanner holds only files that exist, so a refusal here means a read-only disk. On
     * Windows that disk gives the error of a held or damaged file, so a new name decides.
     */
    private create<T>(call: () => Promise<T>) {
        return this.change(call).catch(async (error) => {
            if (isNamed(error, "NoModificationAllowedError") || (mayBeHeld(error) &&
                await findWriteObstacle(this.top, this.retrier) === "read-only"))
                fail(ERRNO.EROFS);
            throw error;
        });
    }

    async isReadOnly() {
        if (!this.mayWrite) // the user may allow it later
            this.mayWrite = await this.top.queryPermission({ mode: "readwrite" }) === "granted";
        return !this.mayWrite;
    }

    /** The handle does not show that the folder is there now; using it does. */
    async folder(names: string[]): Promise<FileSystemDirectoryHandle> {
        const key = names.join("/");
        let handle = names.length === 0 ? this.top : this.folders.get(key);
        if (!handle) {
            const parent = await this.folder(names.slice(0, -1));
            handle = await unlessRefused(parent.getDirectoryHandle(names[names.length - 1]));
            if (this.folders.size >= FOLDER_HANDLES_MAX)
                this.folders.clear();
            this.folders.set(key, handle);
        }
        return handle;
    }

    /** @returns a file's handle, "folder" or "missing" */
    async find(names: string[]): Promise<FileSystemFileHandle | "folder" | "missing"> {
        if (names.length === 0)
            return this.top.keys().next().then(() => "folder");
        await this.lateCloses.waitFor(this.openFiles.get(names.join("/")));
        const parent = await this.folder(names.slice(0, -1));
        try {
            return await unlessRefused(parent.getFileHandle(names[names.length - 1]));
        } catch (error) {
            if (isNamed(error, "TypeMismatchError"))
                return "folder";
            if (isNamed(error, "NotFoundError"))
                return "missing";
            throw error;
        }
    }

    async stat(names: string[]) {
        const found = await this.find(names);
        if (found === "missing")
            fail(ERRNO.ENOENT);
        if (found === "folder")
            return { folder: true, size: 0, modified: 0 };
        const open = this.openFiles.get(names.join("/"));
        if (open && !open.lost)
            return open.stat();
        return this.examine(found);
    }

    private async examine(handle: FileSystemFileHandle) {
        const file = await this.retrier.run(() => handle.getFile());
        return { folder: false, size: file.size, modified: file.lastModified };
    }

    /** @param isFinal The folder's files are never rewritten. */
    async* list(names: string[], isFinal = false): AsyncGenerator<ListedName, void> {
        for await (const [name, handle] of await this.folder(names)) {
            const isClosed = isFinal && !this.openFiles.has([...names, name].join("/"));
            // Chromium gives "" for a name that is not UTF-8.
            yield { name: name || "\ufffd", folder: handle.kind === "directory",
                examine: isClosed && handle.kind === "file" ? () => this.examine(handle)
                    : undefined };
        }
    }

    async open(names: string[], how: OpenMode): Promise<OpenFile | null> {
        const key = names.join("/"), skipsLookup = how.create && how.truncate && !how.exclusive &&
            names.length > 0 && !this.openFiles.has(key);
        let found = skipsLookup ? "missing" as const : await this.find(names);
        const isNew = found === "missing" && !skipsLookup;
        if (!isNew && how.exclusive)
            fail(ERRNO.EEXIST);
        if (found === "folder")
            return null;
        const parent = await this.folder(names.slice(0, -1));
        if (found === "missing") {
            if (!how.create)
                fail(ERRNO.ENOENT);
            found = await unlessRefused(this.create(() =>
                parent.getFileHandle(names[names.length - 1], { create: true })));
            if (this.created.set(key, found).size > CREATED_HANDLES_MAX)
                this.created.delete(this.created.keys().next().value ?? "");
            this.incomplete.delete(key);
            this.lateCloses.forget(key);
        }
        let file = this.openFiles.get(key);
        if (!file || file.lost)
            this.openFiles.set(key, file = this.newFile(parent, found, key, isNew));
        file.users++;
        return file;
    }

    newFile(parent: FileSystemDirectoryHandle, handle: FileSystemFileHandle, path: string,
        isNew: boolean) {
        const file = new DiskFile(handle, isNew, () => {
            for (const [key, open] of this.openFiles)
                if (open === file) {
                    this.openFiles.delete(key);
                    if (file.lost)
                        this.incomplete.set(key, file.lost);
                }
        }, parent, this.retrier);
        return Object.assign(file, { path });
    }

    async makeFolder(names: string[]) {
        if (await this.find(names) !== "missing")
            fail(ERRNO.EEXIST);
        const parent = await this.folder(names.slice(0, -1));
        await this.create(() =>
            parent.getDirectoryHandle(names[names.length - 1], { create: true }));
    }

    /** @param key of a name that is about to be removed or replaced */
    async forget(key: string) {
        const file = this.openFiles.get(key);
        this.openFiles.delete(key);
        this.incomplete.delete(key);
        this.lateCloses.forget(key);
        this.folders.delete(key);
        this.created.delete(key);
        await file?.unlink();
    }

    async rename(from: string[], to: string[], replace: boolean) {
        const fromKey = from.join("/"), toKey = to.join("/");
        await this.lateCloses.waitFor(this.openFiles.get(fromKey));
        const lost = this.incomplete.get(fromKey);
        if (lost) // it would get its final name without its content
            fail(lost);
        const open = this.openFiles.get(fromKey);
        const found = open?.handle ?? this.created.get(fromKey) ?? await this.find(from);
        this.created.delete(fromKey); // A handle follows its file.
        if (typeof found === "string") // no browser moves a folder
            fail(found === "folder" ? ERRNO.ENOTSUP : ERRNO.ENOENT);
        await open?.sync();
        const replaced = await this.find(to);
        if (replaced !== "missing" && (!replace || replaced === "folder"))
            fail(replace ? ERRNO.EISDIR : ERRNO.EEXIST);
        await this.forget(toKey);
        const parent = await this.folder(to.slice(0, -1)), name = to[to.length - 1];
        // Chromium asks before a file gets a program's name, and the user may refuse.
        if (!open)
            return unlessRefused(this.change(() => found.move(parent, name)));
        await unlessRefused(open.move(parent, name));
        this.openFiles.delete(fromKey);
        this.openFiles.set(toKey, open);
    }

    async remove(names: string[], folder: boolean) {
        const found = await this.find(names);
        if (found === "missing")
            fail(ERRNO.ENOENT);
        if ((found === "folder") !== folder)
            fail(folder ? ERRNO.ENOTDIR : ERRNO.EISDIR);
        const parent = await this.folder(names.slice(0, -1));
        await this.forget(names.join("/"));
        // Removing is reported to nobody, so a command that was stopped while online can tidy up.
        await this.retrier.run(() => parent.removeEntry(names[names.length - 1]));
    }
}
