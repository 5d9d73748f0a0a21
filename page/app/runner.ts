// SPDX-License-Identifier: GPL-3.0-or-later
//
// Runs the command, safelight, inside the page: each run is a new worker (page/app/engine/). The
// folders that the user has chosen appear to every run as /media/NAME.

import { converterProblem, ConverterWorker } from "./converter_workers";
import { keeperSpace, noteShardAdded } from "./disk_space";
import { textIn, unpacked, workerScript } from "./embedded";
import { readForWorker } from "./engine/blob_read";
import {
    type Ending, type Handlers, type InputFiles, type ToPage, type WriteObstacle,
} from "./engine/messages";
import { type Chosen } from "./engine/volume";
import { followingFiles } from "./following_files";
import { HelperWorkers } from "./helper_workers";
import { CommandListings, dropListings } from "./kept_journal";
import { answerSimulatedCall } from "./practice/disks";
import { simulatedSource } from "./practice/handles";
import { isPractice } from "./practice/mode";
import { type ScryptResults } from "./scrypt_results";
import { beginWalk } from "./walk_count";

/** A folder or file that the user chose. */
export interface FolderChoice {
    /** of a folder or a file. */
    handle?: FileOrFolderHandle;
    /** from <input webkitdirectory> */
    files?: Iterable<File>;
    /** a single file */
    file?: File;
    /** only this folder of the list, as a path below its top */
    below?: string;
    /** more folders for the list, as paths below its top */
    folders?: string[];
    /** more files for the list, which cannot be read */
    unreadable?: string[];
    /** folders of the list that the user has no permission to open */
    closed?: string[];
    /** says why a file of the list cannot be read */
    watcher?: { hasChanged(file: File): Promise<boolean>, isPlugged(): Promise<boolean> };
    /** each command changes only its own copy */
    inMemory?: boolean;
    /** more files for that copy, by their paths below its top */
    added?: Map<string, Uint8Array>;
}

export interface CommandResult extends Ending {
    stdout: string;
    /** Only its end, if it is very long. */
    stderr: string;
}

interface CommandRequest {
    args: string[];
    /** Its standard input. */
    input?: string;
    /** Standard input stays open, for write(). */
    interactive?: boolean;
    files?: InputFiles;
    /** The content of those `files` that stay in the page. */
    added?: Map<string, Uint8Array>;
    /** Without it, the command computes every scrypt itself. */
    scrypt?: ScryptResults;
    /** It may get the keepers' listings from kept_journal.ts. */
    mayUseKeptListings?: boolean;
    /** The names of chosen folders that it does not see. */
    hidden?: string[];
    onLine?: (line: string, stream: string) => unknown;
    /** "online": it waits until it may write. "checking": the browser reads a large file again. */
    onState?: (state: string) => unknown;
    /** How far the keepers' entries are listed, from 0 to 1. */
    onListing?: (fraction: number) => unknown;
    /** Gets the number of shards that it has listed so far. */
    onShards?: (count: number) => unknown;
    /** The command starts again, so its earlier lines no longer apply. */
    onRestart?: () => unknown;
}

type Message = { type: string } & Record<string, unknown>;
type Listed = File | "unreadable" | "closed" | ListedFolder;
type ListedFolder = Map<string, Listed>;

const STDERR_KEPT = 1 << 20;
const RESTORE_RUNS_MAX = 4;

export const engine = {
    folders: new Map<string,
        { chosen: Chosen, list: ListedFolder | null } & Pick<FolderChoice, "added" | "watcher">>(),
    choices: 0,
    /** by the first name below /media */
    devices: new Map<string, number>(),
    /** sends to each running command */
    commands: new Set<(message: Message) => void>(),
    /** locked paths, of all commands */
    locks: new Set<string>(),
    safeBrowsingOff: false,
    loaded: null as Promise<{module: WebAssembly.Module, script: string}> | null,
};

/** Returns the feature that this browser lacks, or "". */
export function engineProblem() {
    // A module with one function that returns a vector.
    const simd = [0, 97, 115, 109, 1, 0, 0, 0, 1, 5, 1, 96, 0, 1, 123, 3, 2, 1, 0, 10, 8, 1, 6, 0,
        65, 0, 253, 15, 11];
    if (typeof WebAssembly !== "object")
        return "webassembly";
    if (!WebAssembly.validate(new Uint8Array(simd)))
        return "simd";
    if (typeof Worker !== "function")
        return "worker";
    return "DecompressionStream" in window ? "" : "decompression";
}

async function loadEngine() {
    return { module: await WebAssembly.compile(await unpacked("engine-module")),
        script: workerScript("engine", textIn("engine-worker")) };
}

// ---- writing only while offline (engine/write_gate.ts enforces it) ----

export function mayWrite() {
    return isPractice || !navigator.onLine || engine.safeBrowsingOff;
}

export function confirmSafeBrowsingOff() {
    engine.safeBrowsingOff = true;
    engine.commands.forEach((send) => send({ type: "confirm" }));
}

// ---- folders ----

function listOf({ below = "", folders = [], unreadable = [], closed = [] }: FolderChoice,
    files: Iterable<File>) {
    const top: ListedFolder = new Map(), prefix = below === "" ? "" : below + "/";
    const add = (path: string, file: Listed | null) => {
        if (!path.startsWith(prefix))
            return;
        const names = path.slice(prefix.length).split("/"), last = file ? names.pop() : "";
        let folder = top;
        for (const step of names) {
            if (!(folder.get(step) instanceof Map))
                folder.set(step, new Map());
            folder = (folder.get(step) as ListedFolder);
        }
        // Two names that are not UTF-8 may look alike here, or be empty. None may be hidden.
        const name = last || "\ufffd";
        if (file)
            folder.set(name, folder.has(name) || !last ? "unreadable" : file);
    };
    for (const file of files)
        add(file.webkitRelativePath.slice(file.webkitRelativePath.indexOf("/") + 1), file);
    folders.forEach((path) => add(path, null));
    unreadable.forEach((path) => add(path, "unreadable"));
    closed.forEach((path) => add(path, "closed"));
    return top;
}

function findListed({ folder, names }: ToPage["find"]) {
    return names.reduce<Listed | "missing">(
        (at, name) => at instanceof Map && at.get(name) || "missing",
        engine.folders.get(folder)?.list || "missing");
}

function findFollowing({ folder, names }: ToPage["findFollowing"]) {
    const parent = findListed({ folder, names: names.slice(0, -1) });
    return parent instanceof Map ? followingFiles(parent, names[names.length - 1]) : [];
}

const LIST_HANDLERS: Handlers<Pick<ToPage, "find" | "list" | "hasChanged" | "isPlugged">> = {
    find(question) {
        const found = findListed(question);
        return found instanceof Map ? "folder" : found;
    },
    list(question) {
        const found = findListed(question);
        if (found instanceof Map)
            return [...found].map(([name, inner]) => [name, inner instanceof Map]);
        return found === "missing" ? found : "unreadable";
    },
    hasChanged(question) {
        const found = findListed(question);
        return found instanceof File &&
            engine.folders.get(question.folder)?.watcher?.hasChanged(found);
    },
    isPlugged: ({ folder }) => engine.folders.get(folder)?.watcher?.isPlugged(),
};

/** The folders as the worker gets them (Chosen in engine/volume.ts). */
function chosenFolders() {
    return [...engine.folders.values()].map((folder) => folder.chosen);
}

function announceFolders() {
    engine.commands.forEach((send) => send({ type: "folders", folders: chosenFolders() }));
}

/**
 * Mounts a folder at /media/NAME, also for commands that are running.
 * @param name may have slashes; names with the same first part count as one disk
 */
export function setFolder(name: string, choice: FolderChoice) {
    const disk = name.split("/")[0];
    const device = engine.devices.get(disk) ?? engine.devices.size + 3;
    const list = choice.files ? listOf(choice, choice.files) : null;
    const source = isPractice ? simulatedSource(choice)
        : { handle: list ? undefined : choice.handle, file: choice.file };
    if (!choice.inMemory)
        dropListings();
    engine.devices.set(disk, device);
    const { added, watcher } = choice;
    engine.folders.set(name, { list, added, watcher, chosen: { name, id: ++engine.choices, device,
        inMemory: !!choice.inMemory, listed: list !== null, ...source,
        added: added && new Map([...added].map(([path, bytes]) => [path, bytes.length])) } });
    announceFolders();
}

export function removeFolder(name: string) {
    if (!engine.folders.get(name)?.chosen.inMemory)
        dropListings();
    engine.folders.delete(name);
    announceFolders();
}

// ---- commands ----

/** Collects one output stream, and reports its lines. */
class CommandOutput {
    decoder = new TextDecoder();
    text = "";
    unfinished = "";

    constructor(public onLine: (line: string) => void, public limit: number) {}

    add(bytes: Uint8Array) {
        const more = this.decoder.decode(bytes, { stream: true }), lines = more.split("\n");
        this.text += more;
        if (this.text.length > 2 * this.limit)
            this.text = this.text.slice(this.text.indexOf("\n", this.text.length - this.limit) + 1);
        lines[0] = this.unfinished + lines[0];
        this.unfinished = lines.pop() || "";
        lines.forEach((line) => this.onLine(line));
    }

    take() {
        const { text } = this;
        this.text = "";
        return text;
    }
}

/** The locks of one command. Those on disks hold against the page's other commands too. */
class CommandLocks {
    /** whether each is on a disk */
    held = new Map<string, boolean>();

    take({ path, shared }: {path: string, shared: boolean}) {
        if (this.held.has(path) || (shared && engine.locks.has(path)))
            return false;
        this.held.set(path, shared);
        if (shared)
            engine.locks.add(path);
        return true;
    }

    release(path: string) {
        if (this.held.get(path))
            engine.locks.delete(path);
        this.held.delete(path);
    }
}

/** Computes a request of engine/scrypt.c. Returns nothing if the worker fails. */
async function runScrypt(request: Uint8Array) {
    const { module, script } = await (engine.loaded ??= loadEngine());
    const worker = new Worker(script);
    return new Promise<Uint8Array | undefined>((resolve) => {
        worker.onmessage = ({ data }) => resolve(data.request);
        worker.onerror = () => resolve(undefined);
        worker.postMessage({ type: "scrypt", module, request }, [request.buffer]);
    }).finally(() => worker.terminate());
}

/** Returns the answer of a new worker to one message, or nothing if that worker fails. */
async function askNewWorker<T>(message: object) {
    const { script } = await (engine.loaded ??= loadEngine());
    const worker = new Worker(script);
    return new Promise<T | undefined>((resolve) => {
        worker.onmessage = ({ data }) => resolve(data);
        worker.onerror = () => resolve(undefined);
        worker.postMessage(message);
    }).finally(() => worker.terminate());
}

/** The page must never write a file itself (engine/small_file.ts). Returns whether it worked. */
export async function writeInWorker(folder: FileSystemDirectoryHandle, name: string, text: string) {
    const mayBeOnline = engine.safeBrowsingOff;
    return await askNewWorker({ type: "smallFile", folder, name, text, mayBeOnline }) === true;
}

/** Creates and removes an empty file. Call it only while the page may write. */
export function testWriting(folder: FileSystemDirectoryHandle) {
    return askNewWorker<WriteObstacle>({ type: "writeTest", folder });
}

/** Bytes are moved, so that no copy of a key stays in the page. */
async function sendAnswer(worker: Worker, question: number, pending: unknown) {
    const answer = await pending;
    const { buffer } = (answer ?? {}) as { buffer?: ArrayBuffer };
    worker.postMessage({ type: "answer", question, answer }, buffer ? [buffer] : []);
}

function startWorker(request: CommandRequest, lostLargeFile: () => void) {
    const { args, interactive = false, files = {}, onLine, onState } = request;
    const output = {
        stdout: new CommandOutput((line) => onLine?.(line, "stdout"), Infinity),
        stderr: new CommandOutput((line) => onLine?.(line, "stderr"), STDERR_KEPT),
    };
    const locks = new CommandLocks(), listings = new CommandListings(!!request.mayUseKeptListings);
    const converter = new ConverterWorker(), noteWalk = beginWalk();
    let resolve: (result: CommandResult) => void = () => {};
    const done: Promise<CommandResult> = new Promise((given) => { resolve = given; });
    let stopped = false, helpers: HelperWorkers;
    const states = new Map<string, string>();

    /** Each worker has its own write gate. */
    function noteState(worker: string, state: string) {
        const all = [...states.set(worker, state).values()];
        onState?.(["online", "checking"].find((one) => all.includes(one)) ?? "running");
    }

    function end({ exit = -1, kept = {}, removed = [], crash, diskWork }: Partial<CommandResult>) {
        engine.commands.delete(send);
        started.then((worker) => {
            worker.terminate();
            helpers.end();
        }, () => {});
        [...locks.held.keys()].forEach((path) => locks.release(path));
        listings.end();
        converter.end();
        resolve({ exit, kept, removed, crash, diskWork, stdout: output.stdout.text,
            stderr: output.stderr.text });
    }

    function send(message: Message) {
        started.then((worker) => {
            worker.postMessage(message);
            helpers.tell(message);
        }, () => {});
    }

    const handlers: Handlers<ToPage> = {
        output: ({ stream, bytes }) => output[stream].add(bytes),
        state: ({ state }) => noteState("engine", state),
        helper: (job) => helpers.ask(job),
        lock: (wanted) => locks.take(wanted),
        unlock: ({ path }) => locks.release(path),
        ...LIST_HANDLERS,
        findFollowing(question) {
            if (question.walked)
                noteWalk(question.walked);
            return findFollowing(question);
        },
        simulated: answerSimulatedCall,
        readAdded: ({ folder, path, at, count }) => (folder ? engine.folders.get(folder) : request)
            ?.added?.get(path)?.slice(at, at + count),
        readBlob: readForWorker,
        keptListing: (question) => listings.find(question),
        newListing: (made) => listings.keep(made),
        listingProgress: (told) => request.onListing?.(listings.noteProgress(told)),
        shardsListed: ({ count }) => request.onShards?.(count),
        changesKeeper: () => listings.noteChange(),
        scrypt: (asked) =>
            request.scrypt?.get(asked.request, runScrypt) ?? runScrypt(asked.request),
        hasConverter: () => converterProblem() === "",
        startConverter: ({ port }) => converter.start(port),
        endConverter: () => converter.end(),
        keeperSpace, shardAdded: noteShardAdded,
        lostLargeFile, end,
    };

    engine.loaded = engine.loaded || loadEngine();
    const folders = chosenFolders().filter(({ name }) => !request.hidden?.includes(name));
    const started = engine.loaded.then(({ module, script }) => {
        const worker = new Worker(script);
        helpers = new HelperWorkers({ module, script },
            { onState: noteState, onDeath: (crash) => end({ crash }) });
        worker.onerror = (event) => end({ crash: `the worker failed: ${event.message}` });
        worker.onmessage = async ({ data }) => {
            if (!engine.commands.has(send))
                return;
            const answer = await handlers[data.type as keyof ToPage](data);
            if (data.question)
                sendAnswer(worker, data.question, answer);
        };
        worker.postMessage({ type: "input", text: request.input ?? "", ends: !interactive });
        if (interactive) // It has the passphrase, and such a command never starts again.
            delete request.input;
        if (engine.safeBrowsingOff) {
            worker.postMessage({ type: "confirm" });
            helpers.tell({ type: "confirm" });
        }
        worker.postMessage({ type: "start", module, args, files, folders });
        return worker;
    });
    started.catch((error) => end({ crash: `the engine did not start: ${error}` }));
    engine.commands.add(send);

    return {
        done,
        write: (text: string) => send({ type: "input", text, ends: false }),
        /** Returns what it has printed since the last call. Its result then lacks that. */
        takeOutput: () => output.stdout.take(),
        endInput: () => send({ type: "input", text: "", ends: true }),
        /** As one Ctrl-C: the command ends soon, and reports what it has done. */
        stop() {
            if (!stopped)
                send({ type: "stop" });
            stopped = true;
        },
        kill: () => end({}),
    };
}

/**
 * Starts `safelight ARGS`. If a virus scanner has spoiled a large clip, only the keepers still have
 * its content. The restore then runs again, and keeps the files that it has finished.
 */
export function startCommand(request: CommandRequest) {
    let lostFile = false, mayRestart = !request.interactive &&
        request.args.some((one) => one === "restore" || one.startsWith("--extract="));
    const start = () => {
        lostFile = false;
        return startWorker(request, () => { lostFile = true; });
    };
    let current = start(), runs = 1;

    function restartIfNeeded(result: CommandResult): CommandResult | Promise<CommandResult> {
        if (result.exit <= 0 || !lostFile || !mayRestart || runs === RESTORE_RUNS_MAX)
            return result;
        request.onRestart?.();
        current = start();
        runs++;
        return current.done.then(restartIfNeeded);
    }

    return {
        ...current, // Its input and output are for interactive commands, which run only once.
        done: current.done.then(restartIfNeeded),
        stop() {
            mayRestart = false;
            current.stop();
        },
        kill: () => current.kill(),
    };
}
