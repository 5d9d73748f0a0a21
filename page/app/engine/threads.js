// SPDX-License-Identifier: GPL-3.0-or-later
//
// Suspends and resumes the threads of threads.c. The released module was rewritten by
// `wasm-opt --asyncify`: it saves its call stack into a buffer and returns, and later continues
// from there. A module of `page/build --quick` leaves that to the browser (JSPI).
"use strict";

/* global Signal, heap */
/* exported Threads */

const SAVED_STACK_BYTES = 256 << 10;
const RUNNING = 0, RESUMING = 2; // asyncify_get_state()

class Threads {
    /** @param {(...values: number[]) => Promise<number>} call answers page_call() */
    constructor(call) {
        this.call = call;
        /** @type {any} the module's exports */
        this.module = null;
        /** @type {Map<number, Signal>} by the address that they sleep on */
        this.sleepers = new Map();
        /** @type {number[]} buffers of threads that have ended */
        this.spareBuffers = [];
        this.current = { buffer: 0, stack: 0, answer: 0, waitsFor: Promise.resolve(0) };
    }

    /**
     * The import through which a thread waits.
     * @param {WebAssembly.Module} module
     */
    callImport(module) {
        if (!WebAssembly.Module.exports(module).some(({ name }) => name === "asyncify_get_state"))
            return new (/** @type {any} */ (WebAssembly).Suspending)(this.call);
        return (/** @type {number[]} */ ...values) => {
            const thread = this.current;
            if (this.module.asyncify_get_state() === RESUMING) {
                this.module.asyncify_stop_rewind();
                return thread.answer;
            }
            thread.waitsFor = this.call(...values);
            thread.stack = this.module.stackSave();
            new Uint32Array(heap.memory.buffer, thread.buffer, 2)
                .set([thread.buffer + 8, thread.buffer + SAVED_STACK_BYTES]);
            this.module.asyncify_start_unwind(thread.buffer);
            return 0;
        };
    }

    /**
     * Runs an exported function as a thread, until it returns.
     * @param {number} stack the top of its stack
     * @param {(...values: number[]) => number} entry
     * @param {number[]} values
     * @returns {Promise<number>}
     */
    async run(stack, entry, ...values) {
        const module = this.module;
        module.stackRestore(stack);
        if (!module.asyncify_get_state)
            return /** @type {any} */ (WebAssembly).promising(entry)(...values);
        const buffer = this.spareBuffers.pop() || this.allocate(SAVED_STACK_BYTES);
        const thread = { buffer, stack, answer: 0, waitsFor: Promise.resolve(0) };
        for (;;) {
            this.current = thread;
            const result = entry(...values);
            if (module.asyncify_get_state() === RUNNING) {
                this.spareBuffers.push(buffer);
                return result;
            }
            module.asyncify_stop_unwind();
            thread.answer = await thread.waitsFor;
            module.stackRestore(thread.stack);
            module.asyncify_start_rewind(buffer);
        }
    }

    /**
     * The stack pointer must be that of a thread that is about to start.
     * @param {number} bytes
     * @returns {number}
     */
    allocate(bytes) {
        const address = this.module.malloc(bytes);
        if (address === 0)
            throw new Error("out of memory");
        return address;
    }

    /**
     * @param {number} address
     * @param {number} ms negative: no limit
     */
    async sleep(address, ms) {
        const signal = this.sleepers.get(address) || new Signal();
        this.sleepers.set(address, signal);
        await signal.wait(ms);
        if (signal.waiting.size === 0 && this.sleepers.get(address) === signal)
            this.sleepers.delete(address);
    }

    /** @param {number} address */
    wake(address) {
        this.sleepers.get(address)?.raise();
    }
}
