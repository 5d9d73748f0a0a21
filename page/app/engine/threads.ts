// SPDX-License-Identifier: GPL-3.0-or-later
//
// Suspends and resumes the threads of threads.c. The released module was rewritten by
// `wasm-opt --asyncify`: it saves its call stack into a buffer and returns, and later continues
// from there. A module of `page/build --quick` leaves that to the browser (JSPI).

import { heap } from "./heap";
import { Signal } from "./page_link";

const SAVED_STACK_BYTES = 256 << 10;
const RUNNING = 0, RESUMING = 2; // asyncify_get_state()

export type EngineExports =
    Record<string, (...values: number[]) => number> & { memory: WebAssembly.Memory };

export class Threads {
    /** the module's exports */
    module!: EngineExports;
    /** by the address that they sleep on */
    sleepers = new Map<number, Signal>();
    /** buffers of threads that have ended */
    spareBuffers: number[] = [];
    current = { buffer: 0, stack: 0, answer: 0, waitsFor: Promise.resolve(0) };

    /** @param call answers page_call() */
    constructor(public call: (...values: number[]) => Promise<number>) {}

    /** The import through which a thread waits. */
    callImport(module: WebAssembly.Module) {
        if (!WebAssembly.Module.exports(module).some(({ name }) => name === "asyncify_get_state"))
            return new WebAssembly.Suspending(this.call);
        return (...values: number[]) => {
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
     * @param stack the top of its stack
     */
    async run(stack: number, entry: (...values: number[]) => number, ...values: number[]):
        Promise<number> {
        const module = this.module;
        module.stackRestore(stack);
        if (!module.asyncify_get_state)
            return WebAssembly.promising(entry)(...values);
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

    /** The stack pointer must be that of a thread that is about to start. */
    allocate(bytes: number): number {
        const address = this.module.malloc(bytes);
        if (address === 0)
            throw new Error("out of memory");
        return address;
    }

    /** @param ms negative: no limit */
    async sleep(address: number, ms: number) {
        const signal = this.sleepers.get(address) || new Signal();
        this.sleepers.set(address, signal);
        await signal.wait(ms);
        if (signal.waiting.size === 0 && this.sleepers.get(address) === signal)
            this.sleepers.delete(address);
    }

    wake(address: number) {
        this.sleepers.get(address)?.raise();
    }
}
