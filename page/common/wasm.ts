// SPDX-License-Identifier: GPL-3.0-or-later
//
// Calls this project's C code from the small pages. The C makes all decisions. It is compiled to
// WebAssembly; in a browser without WebAssembly, the same code runs as JavaScript.

import { part, textOf } from "./basics";
import { _ } from "./language";

/** A function of the C code that reads its input slots and reports named results. */
export type PageCall = `page_${string}`;

/** The exports of the C code (common/page.c). */
type Exports = Record<PageCall, (...numbers: number[]) => number> & { memory: WebAssembly.Memory };

/** The build puts this function into a script of its own. */
declare function compiled(imports: object): Exports;

let program: Exports;

/** Where the C finds each translated sentence. */
const translated: Map<string, number> = new Map();

/** The C asks for a sentence: its place in memory, or that of its translation. */
function word(at: number) {
    const memory = new Uint8Array(program.memory.buffer);
    const sentence = textOf(memory.slice(at, memory.indexOf(0, at)));
    if (_(sentence) === sentence)
        return at;
    // No name has these two signs: the C escapes them there.
    const marked = _(sentence).replace(/%(?:\d\$)?[lz]?u/g, "\x01$&\x02");
    const known = translated.get(marked);
    if (known !== undefined)
        return known;
    const bytes = new TextEncoder().encode(marked + "\0");
    const place = program.page_alloc_translation(bytes.length);
    new Uint8Array(program.memory.buffer).set(bytes, place);
    translated.set(marked, place);
    return place;
}

/** Random bytes for the C, from the browser. */
function random(at: number, count: number) {
    const most = 65536; // a browser gives no more at once
    for (let done = 0; done < count; done += most)
        crypto.getRandomValues(new Uint8Array(program.memory.buffer, at + done,
            Math.min(most, count - done)));
}

function halt() {
    throw new Error("the C stopped");
}

/** A page has no files: the C hears that this one is not open. */
function noFile() {
    return 8;
}

/** What the C may want from outside. Its memory is looked up anew each time. */
export const outside = {
    env: { emscripten_notify_memory_growth: () => {}, abort: halt }, page: { random, word },
    wasi_snapshot_preview1: { proc_exit: halt, fd_close: noFile },
};

/** Make the C ready. */
export async function start() {
    const wasm = Uint8Array.from(atob(part("wasm").textContent || ""), (c) => c.charCodeAt(0));
    try {
        const made = await WebAssembly.instantiate(wasm, outside);
        program = made.instance.exports as Exports;
    } catch (refused) { // switched off, or too old for it
        // Some compilers look for all of it in one heap, others by where it comes from.
        program = compiled({
            ...outside.env, ...outside.page, ...outside.wasi_snapshot_preview1, ...outside,
        });
    }
}

/** Calls the C with inputs by slot, and returns its results as names and values. */
export function askBytes(call: PageCall, files: Map<number, Uint8Array>): [string, Uint8Array][] {
    program.page_reset_call();
    files.forEach((bytes, place) => {
        const at = program.page_alloc_input(place, bytes.length);
        new Uint8Array(program.memory.buffer).set(bytes, at);
    });
    program[call]();
    const output = program.memory.buffer.slice(program.page_output(),
        program.page_output() + program.page_output_size());
    const values: Uint8Array[] = [];
    for (let at = 0; at < output.byteLength;) {
        const count = new DataView(output).getUint32(at, true);
        values.push(new Uint8Array(output, at + 4, count));
        at += 4 + count;
    }
    program.page_reset_call();
    return values.flatMap((name, i) => i % 2 === 0 ? [[textOf(name), values[i + 1]]] : []);
}

/** Like askBytes(), for results that are all text. */
export function ask(call: PageCall, files: Map<number, Uint8Array>): [string, string][] {
    return askBytes(call, files).map(([name, value]) => [name, textOf(value)]);
}

export function memoryBytes() {
    return program.memory.buffer.byteLength;
}
