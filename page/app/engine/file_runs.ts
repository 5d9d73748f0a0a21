// SPDX-License-Identifier: GPL-3.0-or-later
//
// Serves a walk over a listed folder in runs of files. The page sends a whole run in one message,
// and the browser reads a run of small files, joined to one Blob, three times as fast as each
// alone. As in read_ahead.ts, no byte is served twice, or long after it was read.

import { readBlob } from "./blobs";
import { errnoOf } from "./errors";
import { askPage } from "./page_link";
import { READ_AHEAD_BYTES, READ_AHEAD_MS } from "./read_ahead";

const KNOWN_FILES_MAX = 4096;
/** A command that only picks a few files gains nothing from runs. */
const SINGLE_FINDS = 32, SINGLE_READS = 32;

interface KnownFile { path: string, file: File, next?: KnownFile }

export class FileRuns {
    private readonly known = new Map<string, KnownFile>();
    private readonly ahead = new Map<string, { bytes: Uint8Array, since: number }>();
    private finds = 0;
    private reads = 0;
    private readsAtLastRun = 0;
    private walked = 0;
    private mayJoin = true;

    constructor(private readonly folder: string) {}

    beginWalk() {
        this.walked = 0;
    }

    /** The page's list never changes, and a File keeps the size and time that it first had. */
    async find(names: string[]) {
        const { folder, known } = this, path = names.join("/"), found = known.get(path)?.file ??
            await askPage("find", { folder, names });
        if (typeof found === "string")
            return found;
        this.walked++;
        if (known.has(path) || ++this.finds <= SINGLE_FINDS || found.size === 0)
            return found;
        const walked = this.reads === this.readsAtLastRun ? this.walked : undefined;
        this.readsAtLastRun = this.reads;
        const following = await askPage("findFollowing", { folder, names, walked });
        let last: KnownFile = { path, file: found };
        known.set(path, last);
        for (const [name, file] of following) {
            last = last.next = { path: [...names.slice(0, -1), name].join("/"), file };
            known.set(last.path, last);
        }
        for (const oldest of known.keys())
            if (known.size <= KNOWN_FILES_MAX || !known.delete(oldest))
                break;
        return found;
    }

    private async readRun(first?: KnownFile) {
        const run: KnownFile[] = [];
        let total = 0;
        for (let one = first; one && !this.ahead.has(one.path) &&
            total + one.file.size <= READ_AHEAD_BYTES; one = one.next) {
            run.push(one);
            total += one.file.size;
        }
        if (run.length < 2)
            return undefined;
        const joined = await readBlob(new Blob(run.map(({ file }) => file)), 0, total)
            .catch((error) => void errnoOf(error));
        // Only single reads show which file has failed, and a bad sector is slow each time.
        if (joined?.length !== total)
            return void (this.mayJoin = false);
        const since = performance.now();
        let at = run[0].file.size;
        for (const { path, file } of run.slice(1))
            this.ahead.set(path, { bytes: joined.subarray(at, at += file.size), since });
        return joined.subarray(0, run[0].file.size);
    }

    /** Returns a whole file, or nothing if the caller must read it alone. */
    async read(names: string[], isWhole: boolean) {
        const path = names.join("/"), now = performance.now();
        for (const [earlier, { since }] of this.ahead)
            if (now - since > READ_AHEAD_MS)
                this.ahead.delete(earlier);
        if (++this.reads <= SINGLE_READS || !isWhole)
            return undefined;
        const bytes = this.ahead.get(path)?.bytes;
        this.ahead.delete(path);
        return bytes ?? (this.mayJoin ? this.readRun(this.known.get(path)) : undefined);
    }
}
