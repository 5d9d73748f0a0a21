// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lists folders and reads parts of stored files through one run of `split --batch`, so that the key
// is unlocked once for all pictures. Its bytes never become a Blob, which a browser may write to
// its profile.

import { type Answer, type AnswerOf } from "../core/answers";
import { host } from "../core/host";
import { answerOf, begin, type Begun, ending } from "../core/jobs";
import { type Key } from "../core/keys";
import { nameOf, pathOf } from "../core/paths";
import { never, pause } from "../core/screen";
import { type FolderEntry } from "./answers";
import { type ReadBytes } from "./boxes";

const REQUEST_BYTES = 256 << 10;
const BLOCK_BYTES = 8 << 10;
const TOP_FOLDER = 1; // SL_TREE_ROOT

export interface StoredFile {
    /** With the locker and the roll, as bytes (paths.ts). */
    path: string;
    name: string;
    bytes: number;
    /** In seconds since 1970. */
    modified: number;
    /** What the engine reads from the name of a video file (clip_name.h). */
    video?: { key: string, part: number, isProxy: boolean };
}

/** The keepers did not supply something. Any other exception means an unreadable format. */
export class ReadFailure extends Error {
    constructor(readonly answer: Answer) {
        super();
    }
}

export function failureOf(error: unknown): Answer {
    return error instanceof ReadFailure ? error.answer : { exit: -1, crash: String(error) };
}

export function folderOf(path: string) {
    return path.slice(0, Math.max(0, path.lastIndexOf("/")));
}

/** @param text has one character for each byte */
export function byteArray(text: string) {
    const bytes = new Uint8Array(text.length);
    for (let i = 0; i < bytes.length; i++)
        bytes[i] = text.charCodeAt(i);
    return bytes;
}

export class FootageReader {
    private begun?: Promise<Begun>;
    private queue: Promise<unknown> = Promise.resolve();
    private closed = false;
    private lastFailure?: Answer;
    /** IDs are valid only in the run that gave them. */
    private readonly folders = new Map<string, Map<string, FolderEntry>>();

    constructor(private readonly key: Key) {}

    /** Whoever waits for this reader never continues. */
    close() {
        this.closed = true;
        this.endRun();
    }

    /** All files in a folder and below it. */
    async filesBelow(folder: string, found: StoredFile[] = []) {
        for (const [name, entry] of await this.inTurn(() => this.entriesOf(folder))) {
            const path = folder + "/" + name, { part, proxy: isProxy = false } = entry;
            if (entry.type === "folder")
                await this.filesBelow(path, found);
            else
                found.push({ path, name: nameOf(path), bytes: entry.bytes,
                    modified: entry.mtime_s, video: part === undefined ? undefined
                        : { key: pathOf(entry, "clip"), part, isProxy } });
        }
        return found;
    }

    /** Returns one character for each byte. */
    async read(file: StoredFile, from: number, count: number) {
        const end = Math.min(file.bytes, from + count);
        let bytes = "";
        for (let at = from; at < end; at += REQUEST_BYTES) {
            const { data = "" } = await this.inTurn(async () => this.request(
                `read ${await this.idOf(file.path)} ${at} ${Math.min(REQUEST_BYTES, end - at)}`));
            bytes += atob(data);
        }
        return bytes;
    }

    /** For a parser, whose many small reads are close to each other. */
    buffered(file: StoredFile): ReadBytes {
        const block = { start: 0, bytes: "" };
        return async (from, count) => {
            const end = Math.min(from + count, file.bytes);
            if (from < block.start || end > block.start + block.bytes.length)
                Object.assign(block, { start: from,
                    bytes: await this.read(file, from, Math.max(count, BLOCK_BYTES)) });
            return byteArray(block.bytes.slice(from - block.start, end - block.start));
        };
    }

    private inTurn<T>(work: () => Promise<T>): Promise<T> {
        const result = this.queue.then(() => this.closed ? never() : work());
        this.queue = result.catch(() => undefined);
        return result;
    }

    private async endRun() {
        const begun = await this.begun;
        if (begun?.run) {
            await host.post("/stop", { run: begun.run });
            await ending(begun);
        }
    }

    private async idOf(path: string): Promise<number> {
        if (path === "")
            return TOP_FOLDER;
        // The tree lists the roll A001~1 as A001 (ASK-8).
        const name = path.replace(/^([^/]+\/[^/]+)~1$/, "$1").split("/").pop() ?? "";
        const entry = (await this.entriesOf(folderOf(path))).get(name);
        if (entry === undefined)
            throw new ReadFailure({ exit: 3 });
        return entry.id;
    }

    private async entriesOf(folder: string) {
        const entries = this.folders.get(folder) ?? new Map<string, FolderEntry>();
        for (let from: number | undefined = 0; from !== undefined && !this.folders.has(folder);) {
            const page: AnswerOf<"browse"> =
                await this.request(`list ${await this.idOf(folder)} ${from}`);
            page.entries?.forEach((entry) => entries.set(pathOf(entry, "name"), entry));
            from = page.next;
        }
        this.folders.set(folder, entries);
        return entries;
    }

    private async request(line: string) {
        const begun = await (this.begun ??= begin("browse", {}, this.key));
        let reply = "";
        for (let input = line + "\n", ms = 0; !reply.endsWith("\n"); input = "") {
            const { status, text } = await host.post("/exchange", { run: begun.run }, input);
            if (this.closed)
                return never();
            if (status > 202) // The run has ended, and its last line gave the reason.
                throw new ReadFailure(this.lastFailure ?? begun);
            reply += status === 200 ? text : "";
            ms = status === 200 ? 0 : Math.min(2 * ms + 1, 100);
            if (ms > 0)
                await pause(ms);
        }
        const answer = answerOf<AnswerOf<"browse">>(reply);
        if (answer.exit !== 0)
            throw new ReadFailure(this.lastFailure = answer);
        return answer;
    }
}
