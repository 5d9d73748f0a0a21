// SPDX-License-Identifier: GPL-3.0-or-later
//
// One command's copy, in memory, of a key folder that may not be written. After a long shoot that
// folder has thousands of packing lists, so each name is copied only when it is first used.

import { ERRNO, errnoOf, fail } from "./errors";
import { HandleVolume } from "./handle_volume";
import { type ListedVolume } from "./listed_volume";
import { MemoryFile, MemoryVolume, sourceRetrier } from "./memory_volume";
import { type OpenMode } from "./volume";

export function sourceOf(handle: FileSystemFileHandle) {
    return sourceRetrier.run(() => handle.getFile());
}

/** @implements {Volume} */
export class CopiedVolume extends MemoryVolume {
    /** Each path is looked up once, so a file that the command has removed does not come back. */
    private readonly lookups = new Map<string, Promise<void>>();
    /** The folders that may have more names on the disk than in memory. */
    private readonly unlisted = new Set([""]);

    constructor(private readonly disk: HandleVolume | ListedVolume) {
        super();
    }

    /** Throws if the folder has gone: a pulled stick must not look like one without the file. */
    private async findOnDisk(path: string[]): Promise<File | "folder" | "missing"> {
        if (this.disk instanceof HandleVolume) {
            const found = await this.disk.find(path);
            if (found === "missing" && !await this.disk.find([]).catch(() => false))
                fail(ERRNO.ENODEV);
            return typeof found === "string" ? found : sourceOf(found);
        }
        return this.disk.open(path).then((found) => found?.file ?? "folder",
            (error) => errnoOf(error) === ERRNO.ENOENT ? "missing" : Promise.reject(error));
    }

    private async copyLastName(path: string[]) {
        if (!this.unlisted.has(path.slice(0, -1).join("/")) ||
            this.find(path) instanceof MemoryFile)
            return;
        const found = await this.findOnDisk(path);
        if (found === "folder")
            this.unlisted.add(path.join("/"));
        if (found !== "missing")
            this.place(path, found === "folder" ? undefined : new MemoryFile(found));
    }

    private async copyPath(names: string[]) {
        for (let end = 1; end <= names.length; end++) {
            const path = names.slice(0, end), key = path.join("/");
            if (!this.lookups.has(key))
                this.lookups.set(key, this.copyLastName(path));
            await this.lookups.get(key);
        }
    }

    private async copyContent(names: string[], withSubfolders = false) {
        await this.copyPath(names);
        if (this.unlisted.has(names.join("/")))
            for await (const { name } of this.disk.list(names))
                await this.copyPath([...names, name]);
        this.unlisted.delete(names.join("/"));
        const found = this.find(names);
        for (const name of withSubfolders && found instanceof Map ? [...found.keys()] : [])
            await this.copyContent([...names, name], true);
    }

    async stat(names: string[]) {
        await this.copyPath(names);
        return super.stat(names);
    }

    async* list(names: string[]) {
        await this.copyContent(names);
        yield* super.list(names);
    }

    async open(names: string[], how: OpenMode) {
        await this.copyPath(names);
        return super.open(names, how);
    }

    async makeFolder(names: string[]) {
        await this.copyPath(names);
        return super.makeFolder(names);
    }

    async rename(from: string[], to: string[], replace: boolean) {
        await this.copyContent(from, true);
        await this.copyPath(to);
        return super.rename(from, to, replace);
    }

    async remove(names: string[], folder: boolean) {
        await this.copyContent(names);
        return super.remove(names, folder);
    }
}
