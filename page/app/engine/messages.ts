// SPDX-License-Identifier: GPL-3.0-or-later
//
// The messages between the page (runner.ts) and a worker.

import { type BlobRead, type ReadFailure } from "./blob_read";
import { type Chosen, type EntryListing, type SimulatedCalls } from "./volume";

/**
 * By absolute path outside /media. A path that ends with "/" is a folder. A number is the size of a
 * file that stays in the page.
 */
export type InputFiles = Record<string, Blob | string | Uint8Array | number>;

/** The times are sums over all files, also where those were written at once. */
export interface DiskWork {
    closes: number;
    closeMs: number;
    writeMs: number;
    /** The names of the browser's errors, also of those that a retry has cured. */
    errors: string[];
}

export interface Ending {
    /** -1 if the command was killed or has crashed. */
    exit: number;
    /** The files that it wrote in memory, by path. */
    kept: Record<string, Uint8Array>;
    /** The input files that it deleted or renamed. */
    removed: string[];
    /** What went wrong, for a bug report. */
    crash?: string;
    /** Absent if the command was killed or has crashed. */
    diskWork?: DiskWork;
}

/** Why a folder takes no new file. Each is also a kind of message. */
export type WriteObstacle = "read-only" | "disk-full" | "disk-gone";

/** What the engine asks of each helper worker. A job may come with footage. */
export interface HelperJobs {
    writer: {
        id: number,
        opening?: { handle: FileSystemFileHandle, disk: number },
        step: { call: "write", position: number } | { call: "truncate", size: number } |
            { call: "close" } | { call: "end", folder: FileSystemDirectoryHandle },
    };
    hasher: { id: number, state?: Uint8Array, isLast: boolean } | { headerBytes: number };
}

export interface HelperResults {
    /** `diskWork` is the writer's since its last answer. */
    writer: { browserError?: string, errno?: number, canRewrite: boolean, diskWork: DiskWork };
    hasher: Uint8Array;
}

/** The footage is the first `count` bytes of `buffer`, which returns with the answer. */
interface HelperRequest {
    helper: keyof HelperJobs;
    job: HelperJobs[keyof HelperJobs];
    buffer?: ArrayBuffer;
    count?: number;
}

export interface HelperAnswer { result: HelperResults[keyof HelperResults], buffer?: ArrayBuffer }

export interface ToWorker {
    start: { module: WebAssembly.Module, args: string[], folders: Chosen[], files: InputFiles };
    folders: { folders: Chosen[] };
    input: { text: string, ends: boolean };
    confirm: unknown;
    answer: { question: number, answer: unknown };
    stop: unknown;
    /** Instead of `start`: the worker only computes this struct scrypt_request (scrypt.c). */
    scrypt: { module: WebAssembly.Module, request: Uint8Array };
    /** Instead of `start`: the worker only writes this file, and answers whether it has. */
    smallFile: {
        folder: FileSystemDirectoryHandle, name: string, text: string, mayBeOnline: boolean,
    };
    /** Instead of `start`: the worker only answers whether the folder is read-only. */
    writeTest: { folder: FileSystemDirectoryHandle };
    /** Instead of `start`: the worker is a helper. Only the hasher needs the module. */
    help: { module: WebAssembly.Module | false };
    job: HelperRequest & { number: number };
}

export interface ToPage {
    output: { stream: "stdout" | "stderr", bytes: Uint8Array };
    state: { state: string };
    lock: { path: string, shared: boolean };
    unlock: { path: string };
    find: { folder: string, names: string[] };
    /** `walked` counts the files of a walk that reads none of them. */
    findFollowing: { folder: string, names: string[], walked?: number };
    list: { folder: string, names: string[] };
    hasChanged: { folder: string, names: string[] };
    isPlugged: { folder: string };
    simulated: { call: keyof SimulatedCalls, values: unknown[] };
    scrypt: { request: Uint8Array };
    /** Without `folder`, it is an input file. */
    readAdded: { folder?: string, path: string, at: number, count: number };
    readBlob: BlobRead;
    keptListing: { folder: string };
    /** `generation` is from the answer to keptListing. `listing` is absent after an error. */
    newListing: { folder: string, generation: number, listing?: EntryListing };
    /** It counts the subfolders of a folder of entries. */
    listingProgress: { folder: string, done: number, all: number };
    shardsListed: { count: number };
    changesKeeper: object;
    /** `keeper` is the name of its folder. */
    keeperSpace: { keeper: string };
    shardAdded: { keeper: string };
    /** Another program may have held a file that was too large for the worker to write again. */
    lostLargeFile: object;
    helper: HelperRequest;
    hasConverter: object;
    startConverter: { port: MessagePort };
    endConverter: object;
    end: Partial<Ending>;
}

/** The page's answers to the messages that are questions. */
export interface PageAnswers {
    lock: boolean;
    helper: HelperAnswer;
    hasConverter: boolean;
    scrypt: Uint8Array | undefined;
    readAdded: Uint8Array | undefined;
    readBlob: Uint8Array | ReadFailure;
    keptListing: { kept?: EntryListing, generation: number };
    keeperSpace: { total: number, free: number } | undefined;
    simulated: { errno?: number, result?: unknown };
    find: File | "folder" | "missing" | "unreadable" | "closed";
    /** The files that a walk reaches after this one, in the same folder. */
    findFollowing: [name: string, file: File][];
    /** These two are known only of a card. */
    hasChanged: boolean | undefined;
    isPlugged: boolean | undefined;
    list: [name: string, folder: boolean][] | "missing" | "unreadable";
}

export type Handlers<Messages> = { [Type in keyof Messages]: (message: Messages[Type]) => unknown };
