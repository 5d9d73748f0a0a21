// SPDX-License-Identifier: GPL-3.0-or-later
//
// A folder that was chosen with <input webkitdirectory>. It can only be read, but it hides no name,
// and every browser has it. The list stays in the page (runner.ts), because it may hold 250,000
// files. volume.ts describes the methods.

import { readBlob, readFirstPiece } from "./blobs";
import { ERRNO, errnoOf, fail, isNamed } from "./errors";
import { FileRuns } from "./file_runs";
import { type PageAnswers } from "./messages";
import { askPage } from "./page_link";
import { Retrier } from "./retry";
import { isEntryFolder } from "./volume";

const PROBED_FILES = 8;

/** @implements {OpenFile} */
class ListedFile {
    constructor(public file: File, private readonly names: string[],
        private readonly volume: ListedVolume) {}

    get blob() {
        return this.file;
    }

    /** A file that was saved again never becomes readable, so it is not retried (PAGE-19). */
    private retried(read: () => Promise<Uint8Array>) {
        const { name: folder, retrier } = this.volume;
        return retrier.run(() => read().catch(async (error) => {
            if (isNamed(error, "NotReadableError") &&
                await askPage("hasChanged", { folder, names: this.names }))
                fail(ERRNO.ESTALE);
            throw error;
        }));
    }

    /** A file on a disk that was pulled also has the size 0. Only reading it shows which it is. */
    async stat() {
        if (this.file.size === 0) {
            const value = await this.retried(() => readFirstPiece(this.file))
                .catch(() => this.failAsMissing());
            if (value.length > 0)
                fail(ERRNO.EIO);
        }
        return { folder: false, size: this.file.size, modified: this.file.lastModified };
    }

    async read(at: number, count: number) {
        const wanted = Math.min(count, (await this.stat()).size - at);
        if (wanted <= 0)
            return new Uint8Array(0);
        const bytes = await this.volume.runs.read(this.names, wanted === this.file.size) ??
            await this.retried(() => readBlob(this.file, at, wanted)).catch((error) =>
                errnoOf(error) === ERRNO.ENOENT ? this.failAsMissing() : fail(errnoOf(error)));
        this.volume.firstRead ??= this;
        return bytes.length === wanted ? bytes : fail(ERRNO.EIO);
    }

    /** The list outlasts its disk. If all else has gone too, the disk was pulled. */
    private async failAsMissing(): Promise<never> {
        const { name: folder, firstRead: other } = this.volume;
        let isPlugged = await askPage("isPlugged", { folder });
        if (!isPlugged && other && other.file.name !== this.file.name)
            isPlugged = await other.retried(() => readBlob(other.file, 0, 1))
                .then(() => true, (error) => errnoOf(error) === ERRNO.ESTALE);
        return fail(isPlugged === false ? ERRNO.ENODEV : ERRNO.ENOENT);
    }

    async write() { fail(ERRNO.EROFS); }
    async truncate() { fail(ERRNO.EROFS); }
    async sync() {}
    async close() {}
}

/** @implements {Volume} */
export class ListedVolume {
    inMemory = false;
    firstRead?: ListedFile;
    readonly retrier = new Retrier();
    readonly runs: FileRuns;

    constructor(public name: string) {
        this.runs = new FileRuns(name);
    }

    read(file: File, at: number, count: number) {
        return this.retrier.run(() => readBlob(file, at, count));
    }

    async isReadOnly() {
        return true;
    }

    /** @returns null for a folder */
    async open(names: string[]): Promise<ListedFile | null> {
        return this.opened(await this.runs.find(names), names);
    }

    /** @param found the page's answer to "find" */
    opened(found: PageAnswers["find"], names: string[]) {
        if (found === "closed")
            fail(ERRNO.EPERM);
        if (found === "missing" || found === "unreadable")
            fail(found === "missing" ? ERRNO.ENOENT : ERRNO.EIO);
        return found === "folder" ? null : new ListedFile(found, names, this);
    }

    async stat(names: string[]) {
        const found = await this.runs.find(names);
        const closed = found === "closed", file = closed ? null : this.opened(found, names);
        return file?.stat() ?? { folder: true, size: 0, modified: 0, closed };
    }

    async* list(names: string[]): AsyncGenerator<{ name: string, folder: boolean }, void> {
        const entries: [string, boolean][] | string = await askPage("list", { folder: this.name,
            names });
        if (typeof entries === "string")
            fail(entries === "missing" ? ERRNO.ENOENT : ERRNO.EIO);
        if (names.length === 0)
            this.runs.beginWalk();
        if (isEntryFolder(["", this.name, ...names].join("/")))
            await this.failIfUnplugged(names, entries);
        for (const [name, folder] of entries)
            yield { name, folder };
    }

    /**
     * The list outlasts its disk, and a command that has cached a keeper's entries reads none. So
     * this reads from a few of them.
     */
    private async failIfUnplugged(top: string[], subfolders: [string, boolean][]) {
        let missing = 0;
        for (const [name] of subfolders.filter(([, folder]) => folder).slice(0, PROBED_FILES)) {
            const first = (await this.list([...top, name]).next()).value?.name ?? "";
            const file = await askPage("find", { folder: this.name, names: [...top, name, first] });
            if (typeof file === "string")
                return;
            if (await this.read(file, 0, 1).then((bytes) => bytes.length > 0, () => false))
                return;
            missing++;
        }
        if (missing > 0)
            fail(ERRNO.ENODEV);
    }

    async makeFolder() { fail(ERRNO.EROFS); }
    async rename() { fail(ERRNO.EROFS); }
    async remove() { fail(ERRNO.EROFS); }
}
