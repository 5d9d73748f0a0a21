// SPDX-License-Identifier: GPL-3.0-or-later
//
// The worker: runs one command, and is then ended by runner.js, together with every key that it
// held. The scripts know files and threads, and nothing of Safelight's formats.
"use strict";

/* global MemoryFile, Threads, errnoOf, fileCalls, heap, mounts, standardInput, takeAnswer,
   tellPage, writeGate */

const INTERRUPT_STACK_BYTES = 256 << 10;
const RANDOM_BYTES_MAX = 65536; // of one call of getRandomValues()

/**
 * In the order of enum page_call in host.h.
 * @type {((...values: number[]) => Promise<number | void>)[]}
 */
const CALLS = [
    fileCalls.open, fileCalls.close, fileCalls.read, fileCalls.write, fileCalls.sync,
    fileCalls.stat, fileCalls.truncate, fileCalls.mkdir, fileCalls.rename, fileCalls.unlink,
    fileCalls.list, fileCalls.lock, fileCalls.space, fileCalls.ready,
    (address, _b, _c, _d, ms) => threads.sleep(address, ms),
];

const threads = new Threads((call, ...values) =>
    CALLS[call](...values).then((answer) => answer || 0, (error) => -errnoOf(error)));

let interrupt = () => {};

/** @param {unknown} error */
function crash(error) {
    tellPage("end", { crash: error instanceof Error ? `${error}\n${error.stack}` : error });
}

/** @param {WebAssembly.Module} module */
function importsOf(module) {
    return {
        page: {
            call: threads.callImport(module),
            spawn: (/** @type {number} */ thread, /** @type {number} */ stack) =>
                queueMicrotask(() =>
                    threads.run(stack, threads.module.page_thread, thread).catch(crash)),
            wake: (/** @type {number} */ address) => threads.wake(address),
            now: (/** @type {number} */ wall) => wall ? Date.now() : performance.now(),
            zone_offset: (/** @type {number} */ seconds) =>
                -60 * new Date(seconds * 1000).getTimezoneOffset(),
            random(/** @type {number} */ address, /** @type {number} */ count) {
                for (let done = 0; done < count; done += RANDOM_BYTES_MAX)
                    crypto.getRandomValues(
                        heap.bytes(address + done, Math.min(RANDOM_BYTES_MAX, count - done)));
            },
            crash(/** @type {number} */ why) {
                throw new Error(heap.string(why));
            },
        },
    };
}

/** @param {Object<string, Blob | string | Uint8Array>} files */
function placeFiles(files) {
    for (const folder of [["media"], ["tmp"], ["var", "tmp"], ["home"], ["run"]])
        mounts.memory.place(folder);
    for (const [path, content] of Object.entries(files)) {
        const names = path.split("/").filter(Boolean);
        if (path.endsWith("/"))
            mounts.memory.place(names);
        else if (content instanceof Blob)
            mounts.memory.place(names, new MemoryFile(content));
        else
            mounts.placeText(names, content);
    }
}

/**
 * @param {number} exit
 * @param {string[]} given the paths of the input files
 */
async function finish(exit, given) {
    const files = await mounts.filesInMemory();
    const kept = [...files].filter(([, file]) => file.changed)
        .map(([path, file]) => /** @type {[string, Uint8Array]} */ ([path, file.bytes.take()]));
    tellPage("end", {
        exit, kept: Object.fromEntries(kept),
        removed: given.filter((path) => !path.endsWith("/") && !files.has(path)),
    }, kept.map(([, bytes]) => bytes.buffer));
}

/**
 * @param {{module: WebAssembly.Module, args: string[], folders: Chosen[],
 *          files: Object<string, Blob | string | Uint8Array>}} run
 */
async function runCommand({ module, args, folders, files }) {
    const exported = /** @type {any} */ (
        (await WebAssembly.instantiate(module, importsOf(module))).exports);
    heap.memory = exported.memory;
    threads.module = exported;
    exported.__wasm_call_ctors();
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

/** @type {Object<string, (message: any) => unknown>} */
const MESSAGES = {
    start: runCommand,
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
let handled = Promise.resolve(/** @type {unknown} */ (null));

onmessage = ({ data }) => {
    handled = handled.then(() => MESSAGES[data.type](data)).catch(crash);
};
