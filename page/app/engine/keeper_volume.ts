// SPDX-License-Identifier: GPL-3.0-or-later
//
// A folder on a disk that may hold keepers. Every command lists each keeper's entries (s/), and
// asks for the length of each. This volume collects that listing in one pass and gives it to the
// page, which may return it to a later command (kept_journal.ts). Other calls go to the disk.

import { readBlob } from "./blobs";
import { EntryLister } from "./entry_lister";
import { ERRNO, errnoOf, fail } from "./errors";
import { HandleVolume } from "./handle_volume";
import { askPage, tellPage } from "./page_link";
import {
    type Chosen, type EntryListing, isEntryFolder, isInKeeper, isShardSubfolder, type OpenMode,
} from "./volume";
import { wholeFile } from "./whole_file";
import { writeGate } from "./write_gate";

type ListedFolder = EntryListing["folders"][number];

const SHARDS_BETWEEN_REPORTS = 64;
/** of all keepers, by this command */
let listedShards = 0;

/** @implements {Volume} */
export class KeeperVolume extends HandleVolume {
    /** What the command has not yet taken of its listings, by path. Nothing is served twice. */
    private readonly unlisted = new Map<string, ListedFolder>();
    private readonly unexamined = new Map<string, { size: number, modified: number }>();
    /** The folders of entries that it lists from the disk, and the first subfolder of each. */
    private readonly begun = new Map<string, { generation: number, first?: string }>();
    /** The entries that it has listed itself, and has not yet opened. */
    private readonly unopened = new Map<string, File>();
    private usedKeptListing = false;
    private hasChanged = false;

    constructor(top: FileSystemDirectoryHandle, private readonly chosen: Chosen) {
        super(top);
    }

    private pathOf(names: string[]) {
        return ["", this.chosen.name, ...names].join("/");
    }

    private offer(key: string, folders: ListedFolder[]) {
        for (const folder of folders)
            this.unlisted.set(key + "/" + folder.name, folder);
    }

    private async* listEntryFolder(names: string[]) {
        const key = names.join("/");
        const { kept, generation } = await askPage("keptListing", { folder: this.pathOf(names) });
        for (const earlier of [this.unlisted, this.unexamined, this.begun])
            for (const path of earlier.keys())
                if ((path + "/").startsWith(key + "/"))
                    earlier.delete(path);
        if (!kept) {
            this.begun.set(key, { generation });
            yield* super.list(names);
            return;
        }
        this.usedKeptListing = true;
        this.offer(key, kept.folders);
        yield* kept.folders.map(({ name }) => ({ name, folder: true }));
        yield* kept.otherFiles.map((name) => ({ name, folder: false }));
    }

    /**
     * A command that looks for a keeper stops at its first entry. So the listing is collected only
     * at the second subfolder. After a failure the command lists the disk, and meets the error.
     */
    private async collectAtSecondSubfolder(names: string[]) {
        const top = names.slice(0, -1), key = top.join("/"), begun = this.begun.get(key);
        if (!begun || (begun.first ??= names[top.length]) === names[top.length])
            return;
        this.begun.delete(key);
        const lister = new EntryLister(this.pathOf(top),
            (path, file) => this.unopened.set(key + "/" + path, file));
        const listing = await this.folder(top).then((folder) => lister.read(folder))
            .catch((error) => void errnoOf(error));
        if (writeGate.stopped) // The listing that the page has kept is still valid.
            return;
        tellPage("newListing", { folder: this.pathOf(top), generation: begun.generation, listing });
        this.offer(key, listing?.folders.filter(({ name }) => name !== begun.first) ?? []);
    }

    /** A film has half a million shards at each keeper, so the page shows their count meanwhile. */
    private async* listShards(names: string[]) {
        for await (const listed of super.list(names, true)) {
            if (++listedShards % SHARDS_BETWEEN_REPORTS === 0)
                tellPage("shardsListed", { count: listedShards });
            yield listed;
        }
    }

    async* list(names: string[]) {
        if (isShardSubfolder(this.pathOf(names))) {
            yield* this.listShards(names);
            return;
        }
        if (isEntryFolder(this.pathOf(names))) {
            yield* this.listEntryFolder(names);
            return;
        }
        await this.collectAtSecondSubfolder(names);
        const key = names.join("/"), listed = this.unlisted.get(key);
        if (listed) {
            this.unlisted.delete(key);
            for (const [i, name] of listed.files.entries()) {
                this.unexamined.set(key + "/" + name,
                    { size: listed.sizes[i], modified: listed.times[i] });
                yield { name, folder: false };
            }
        } else
            yield* super.list(names);
    }

    async stat(names: string[]) {
        const key = names.join("/"), file = this.unexamined.get(key);
        if (this.unlisted.has(key))
            return { folder: true, size: 0, modified: 0 };
        return file && this.unexamined.delete(key) ? { folder: false, ...file } : super.stat(names);
    }

    /** A command that has used a kept listing must not change the keeper on that basis. */
    private beginChange(names: string[]) {
        if (!isInKeeper(this.pathOf(names)))
            return;
        if (this.usedKeptListing)
            fail(ERRNO.EROFS);
        this.unlisted.clear();
        this.unexamined.clear();
        this.unopened.clear();
        if (!this.hasChanged)
            tellPage("changesKeeper", {});
        this.hasChanged = true;
    }

    /**
     * Saves two of the three calls that reading an entry takes. The bytes still come from the disk,
     * and the browser refuses the read if the file has changed or gone since it was listed.
     */
    private async openListed(key: string) {
        const file = this.unopened.get(key);
        this.unopened.delete(key);
        return file && readBlob(file, 0, file.size).then(
            (bytes) => wholeFile(bytes, file.lastModified), (error) => void errnoOf(error));
    }

    async open(names: string[], how: OpenMode) {
        if (!how.create && !how.write)
            return await this.openListed(names.join("/")) ?? super.open(names, how);
        this.beginChange(names);
        return super.open(names, how);
    }

    async rename(from: string[], to: string[], replace: boolean) {
        this.beginChange(to);
        return super.rename(from, to, replace);
    }

    async remove(names: string[], folder: boolean) {
        this.beginChange(names);
        return super.remove(names, folder);
    }
}
