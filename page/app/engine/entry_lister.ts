// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lists a keeper's folder of entries (s/) with the length of each, for keeper_volume.ts.

import { ERRNO, fail } from "./errors";
import { tellPage } from "./page_link";
import { SYSTEM_FILE } from "./system_files";
import { type EntryListing } from "./volume";
import { writeGate } from "./write_gate";

/** The browser needs half the processor time for calls that arrive together. */
const FOLDERS_AT_ONCE = 32;
const NAMES_MAX = 200000; // A longer listing is not collected, so that a flood cannot fill memory.
/** Each File that is kept also takes memory in the browser's main process. */
const KEPT_FILES_MAX = 10000;
const ENTRY_BYTES = 64 << 10; // SL_STORED_ENTRY_BYTES

export class EntryLister {
    private names = 0;
    private keptFiles = 0;
    private sample?: EntryListing["sample"];
    private hasFailed = false;

    /**
     * @param path of the folder, for the reports of progress
     * @param keepFile gets entries of the right length, with their paths in the folder
     */
    constructor(private readonly path: string,
        private readonly keepFile: (path: string, file: File) => void) {}

    private countName() {
        if (writeGate.stopped || this.hasFailed)
            fail(ERRNO.ECANCELED);
        if (++this.names > NAMES_MAX)
            fail(ERRNO.ENOTSUP);
    }

    /** Throws if anything in the folder is unusual, or the command was stopped. */
    private async readSubfolder(folder: FileSystemDirectoryHandle) {
        const handles: FileSystemFileHandle[] = [];
        for await (const handle of folder.values()) {
            this.countName();
            if (handle.kind !== "file")
                fail(ERRNO.ENOTSUP);
            else if (!SYSTEM_FILE.test(handle.name))
                handles.push(handle);
        }
        const files = await Promise.all(handles.map((handle) => handle.getFile()));
        if (files.length > 0)
            this.sample = { handle: handles[0], modified: files[0].lastModified };
        for (const [i, file] of files.entries())
            if (file.size === ENTRY_BYTES && ++this.keptFiles <= KEPT_FILES_MAX)
                this.keepFile(folder.name + "/" + handles[i].name, file);
        return { name: folder.name, files: handles.map(({ name }) => name),
            sizes: files.map((file) => file.size), times: files.map((file) => file.lastModified) };
    }

    private async readSubfolders(subfolders: FileSystemDirectoryHandle[]) {
        const folders: EntryListing["folders"] = [], all = subfolders.length;
        const report = (done: number) =>
            tellPage("listingProgress", { folder: this.path, done, all });
        report(0);
        try {
            await Promise.all(Array.from({ length: FOLDERS_AT_ONCE }, async () => {
                for (let next = subfolders.pop(); next; next = subfolders.pop())
                    if (folders.push(await this.readSubfolder(next)) % FOLDERS_AT_ONCE === 0 &&
                        !this.hasFailed)
                        report(folders.length);
            }));
        } finally {
            this.hasFailed = folders.length < all;
            report(all);
        }
        return folders;
    }

    /** Throws if the listing is empty or incomplete. */
    async read(top: FileSystemDirectoryHandle): Promise<EntryListing> {
        const subfolders: FileSystemDirectoryHandle[] = [], otherFiles: string[] = [];
        for await (const handle of top.values()) {
            this.countName();
            if (handle.kind === "directory")
                subfolders.push(handle);
            else if (!SYSTEM_FILE.test(handle.name))
                otherFiles.push(handle.name || "\ufffd");
        }
        const folders = await this.readSubfolders(subfolders);
        return { folders, otherFiles, sample: this.sample ?? fail(ERRNO.ENOENT) };
    }
}
