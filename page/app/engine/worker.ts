// SPDX-License-Identifier: GPL-3.0-or-later
//
// The worker: runs one command, and is then ended by runner.ts, together with every key that it
// held. The scripts know files and threads, and nothing of Safelight's formats.

import { converterCalls } from "./converter_calls";
import { diskWork } from "./disk_meter";
import { errnoOf } from "./errors";
import { fileCalls } from "./file_calls";
import { heap } from "./heap";
import { finishLateCloses } from "./late_closes";
import { MemoryFile } from "./memory_volume";
import { type Handlers, type HelperJobs, type InputFiles, type ToWorker } from "./messages";
import { fileInPage, mounts } from "./mounts";
import { askPage, takeAnswer, tellPage } from "./page_link";
import { doHasherJob, hashCalls } from "./remote_hash";
import { doWriterJob } from "./remote_stream";
import { sleptMs } from "./sleep_clock";
import { findWriteObstacle, writeSmallFile } from "./small_file";
import { standardInput } from "./standard_streams";
import { type EngineExports, Threads } from "./threads";
import { writeGate } from "./write_gate";

const INTERRUPT_STACK_BYTES = 256 << 10;
const RANDOM_BYTES_MAX = 65536; // of one call of getRandomValues()

/** In the order of enum page_call in host.h. */
const CALLS: ((...values: number[]) => Promise<number | void>)[] = [
    fileCalls.open, fileCalls.close, fileCalls.read, fileCalls.write, fileCalls.sync,
    fileCalls.stat, fileCalls.truncate, fileCalls.mkdir, fileCalls.rename, fileCalls.unlink,
    fileCalls.list, fileCalls.lock, fileCalls.space, fileCalls.ready,
    (address, _b, _c, _d, ms) => threads.sleep(address, ms),
    async (address, size) => {
        const computed = await askPage("scrypt", { request: heap.bytes(address, size).slice() });
        heap.bytes(address, size).set(computed ?? []);
        computed?.fill(0);
    },
    converterCalls.available, converterCalls.start, converterCalls.read, converterCalls.end,
    fileCalls.beginClose, fileCalls.syncDisk,
    hashCalls.add, hashCalls.collect, hashCalls.makeHeaders,
];

const threads = new Threads((call, ...values) =>
    CALLS[call](...values).then((answer) => answer || 0, (error) => -errnoOf(error)));

let interrupt = () => {};

function crash(error: unknown) {
    tellPage("end", { crash: error instanceof Error ? `${error}\n${error.stack}` : `${error}` });
}

function importsOf(module: WebAssembly.Module) {
    return {
        page: {
            call: threads.callImport(module),
            spawn: (thread: number, stack: number) =>
                queueMicrotask(() =>
                    threads.run(stack, threads.module.page_thread, thread).catch(crash)),
            wake: (address: number) => threads.wake(address),
            now: (wall: number) => wall ? Date.now() : performance.now(),
            slept: sleptMs,
            zone_offset: (seconds: number) =>
                -60 * new Date(seconds * 1000).getTimezoneOffset(),
            random(address: number, count: number) {
                for (let done = 0; done < count; done += RANDOM_BYTES_MAX)
                    crypto.getRandomValues(
                        heap.bytes(address + done, Math.min(RANDOM_BYTES_MAX, count - done)));
            },
            crash(why: number) {
                throw new Error(heap.string(why));
            },
        },
    };
}

function placeFiles(files: InputFiles) {
    for (const folder of [["media"], ["tmp"], ["var", "tmp"], ["home"], ["run"], ["dev", "shm"]])
        mounts.memory.place(folder);
    for (const [path, content] of Object.entries(files)) {
        const names = path.split("/").filter(Boolean);
        if (path.endsWith("/"))
            mounts.memory.place(names);
        else if (typeof content === "number")
            mounts.memory.place(names, fileInPage(path, content));
        else if (content instanceof Blob)
            mounts.memory.place(names, new MemoryFile(content));
        else
            mounts.placeText(names, content);
    }
}

/** @param given the paths of the input files */
async function finish(exit: number, given: string[]) {
    await finishLateCloses();
    const files = await mounts.filesInMemory();
    for (const { chosen, volume } of mounts.folders.values())
        if (volume && chosen.added)
            given.push(...[...chosen.added.keys()].map((path) => `/media/${chosen.name}/${path}`));
    const kept = [...files].filter(([, file]) => file.changed)
        .map(([path, file]) => ([path, file.bytes.take()] as [string, Uint8Array]));
    tellPage("end", {
        exit, diskWork, kept: Object.fromEntries(kept),
        removed: given.filter((path) => !path.endsWith("/") && !files.has(path)),
    }, kept.map(([, bytes]) => bytes.buffer));
}

async function instantiate(module: WebAssembly.Module) {
    const instance = await WebAssembly.instantiate(module, importsOf(module));
    const exported = instance.exports as EngineExports;
    heap.memory = exported.memory;
    threads.module = exported;
    exported.__wasm_call_ctors();
    return exported;
}

async function runScrypt({ module, request }: ToWorker["scrypt"]) {
    const exported = await instantiate(module), address = threads.allocate(request.length);
    heap.bytes(address).set(request);
    exported.page_scrypt(address);
    request.set(heap.bytes(address, request.length));
    tellPage("scrypt", { request }, [request.buffer]);
}

async function runCommand({ module, args, folders, files }: ToWorker["start"]) {
    const exported = await instantiate(module);
    placeFiles(files);
    await mounts.set(folders);

    if (args.some((argument) => argument.includes("\0"))) // the rest would be an argument too
        throw new Error("an argument contains a null character");
    const text = ["safelight", ...args].join("\0");
    const capacity = 3 * text.length + 1;
    const address = threads.allocate(capacity), mainStack = exported.stackSave();
    const interruptStack = threads.allocate(INTERRUPT_STACK_BYTES) + INTERRUPT_STACK_BYTES & ~15;
    heap.putString(address, text, capacity);
    interrupt = () => threads.run(interruptStack, exported.page_interrupt).catch(crash);
    threads.run(mainStack, exported.page_main, address, args.length + 1)
        .then((exit) => finish(exit, Object.keys(files))).catch(crash);
}

async function becomeHelper({ module }: ToWorker["help"]) {
    const name = "helper " + crypto.getRandomValues(new Uint32Array(4)).join();
    // Where a browser refuses locks, the page learns only of a helper that ends with an error.
    navigator.locks?.request(name, () => {
        postMessage({ type: "holdsLock", name });
        return new Promise(() => {});
    }).catch(() => {});
    if (module)
        await instantiate(module);
}

async function doJob({ number, helper, job, buffer, count }: ToWorker["job"]) {
    const bytes = new Uint8Array(buffer ?? new ArrayBuffer(0), 0, count);
    const result = helper === "writer" ? await doWriterJob(job as HelperJobs["writer"], bytes)
        : doHasherJob(threads.module, job as HelperJobs["hasher"], bytes);
    postMessage({ type: "helperAnswer", number, result, buffer },
        { transfer: buffer ? [buffer] : [] });
}

const MESSAGES: Handlers<ToWorker> = {
    start: runCommand,
    scrypt: runScrypt,
    smallFile: (file) => writeSmallFile(file).catch(() => false).then((done) => postMessage(done)),
    writeTest: ({ folder }) => findWriteObstacle(folder).then((found) => postMessage(found)),
    help: becomeHelper,
    job: (job) => void doJob(job).catch(crash), // The writer's jobs overlap.
    folders: ({ folders }) => mounts.set(folders),
    input: ({ text, ends }) => standardInput.add(text, ends),
    confirm: () => writeGate.confirm(),
    answer: takeAnswer,
    stop() {
        interrupt();
        writeGate.stop();
        standardInput.interrupt();
    },
};

/** Each message waits for the one before it: a line of input may announce a new folder. */
let handled = Promise.resolve(null as unknown);

onmessageerror = () => crash("a message was lost");
onmessage = ({ data }) => {
    handled = handled.then(() => MESSAGES[data.type as keyof ToWorker](data)).catch(crash);
};
