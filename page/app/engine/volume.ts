// SPDX-License-Identifier: GPL-3.0-or-later
//
// What file_calls.ts asks of each kind of volume: memory, a folder's handle, a list of files, and a
// simulated disk. `names` is a path below the volume's top.
// A method fails by throwing (errors.ts).

import { type LateCloses } from "./late_closes";

export interface FileFacts {
    folder: boolean;
    /** a folder that the user has no permission to open */
    closed?: boolean;
    size: number;
    /** milliseconds since 1970 */
    modified: number;
}

export interface ListedName {
    name: string;
    folder: boolean;
    /** Saves the lookup of a file that is never rewritten (listed_files.ts). */
    examine?: () => Promise<FileFacts>;
}

export interface OpenFile {
    /** Its content, if the browser can stream that from a disk. */
    readonly blob?: Blob;
    stat(): Promise<FileFacts>;
    /** A new array, which may be shorter than `count`. It is empty only at the end of the file. */
    read(at: number, count: number): Promise<Uint8Array>;
    /** `view` gives the bytes anew each time: a view of the C's memory ends when that grows. */
    write(at: number, view: () => Uint8Array): Promise<void>;
    truncate(size: number): Promise<void>;
    sync(): Promise<void>;
    close(): Promise<void>;
}

export interface OpenMode {
    create: boolean;
    exclusive: boolean;
    write: boolean;
    /** The caller empties the file next, so it does not matter whether the file exists. */
    truncate?: boolean;
}

export interface Volume {
    inMemory: boolean;
    lateCloses?: LateCloses;
    isReadOnly(): Promise<boolean>;
    stat(names: string[]): Promise<FileFacts>;
    list(names: string[]): AsyncGenerator<ListedName, void>;
    /** Returns null for a folder. */
    open(names: string[], how: OpenMode): Promise<OpenFile | null>;
    // These three are called only if the volume is not read-only.
    makeFolder(names: string[]): Promise<void>;
    rename(from: string[], to: string[], replace: boolean): Promise<void>;
    remove(names: string[], folder: boolean): Promise<void>;
}

/** A folder or file that the user chose, as runner.ts sends it. */
export interface Chosen {
    /** its path below /media */
    name: string;
    /** changes with each new choice */
    id: number;
    device: number;
    inMemory: boolean;
    /** With `inMemory`: the sizes of more files for the copy, by path. runner.ts has them. */
    added?: Map<string, number>;
    /** runner.ts has its list of files */
    listed: boolean;
    handle?: FileOrFolderHandle;
    file?: Blob;
    /** in practice, its path among the simulated disks */
    simulated?: string[];
}

/** A keeper's folder s/, with the length and time of each file in its subfolders. */
export interface EntryListing {
    folders: { name: string, files: string[], sizes: number[], times: number[] }[];
    /** the files beside the subfolders */
    otherFiles: string[];
    /** One of the files. It shows whether the disk is still there. */
    sample: { handle: FileSystemFileHandle, modified: number };
}

/** The large part of the journal cache: 500 MB after 150 cards of an earlier release. */
export const CACHED_ENTRIES = /\/seen\/read-\w+$/;

/** A key folder's spool has the layout of a keeper, but is not one. */
const SPOOL = /\/(productions|kits)\/[^/]+\/spool\//;

export function isEntryFolder(path: string) {
    return path.endsWith("/s") && isInKeeper(path + "/");
}

export function isShardSubfolder(path: string) {
    return /\/f\/[0-9a-f]{2}$/.test(path) && isInKeeper(path);
}

export function isInKeeper(path: string) {
    return /\/[0-9a-f]{32}\/[fst]\//.test(path) && !SPOOL.test(path);
}

/** What a simulated volume asks the page. `names` begins with the disk; open() gives `file`. */
export interface SimulatedCalls {
    stat(names: string[]): Promise<FileFacts>;
    list(names: string[]): Promise<{ name: string, folder: boolean }[]>;
    open(names: string[], how: OpenMode): Promise<number | null>;
    makeFolder(names: string[]): Promise<void>;
    rename(from: string[], to: string[], replace: boolean): Promise<void>;
    remove(names: string[], folder: boolean): Promise<void>;
    statFile(file: number): Promise<FileFacts>;
    read(file: number, at: number, count: number): Promise<Uint8Array>;
    write(file: number, at: number, bytes: Uint8Array): Promise<void>;
    truncate(file: number, size: number): Promise<void>;
    sync(file: number): Promise<void>;
    close(file: number): Promise<void>;
}
