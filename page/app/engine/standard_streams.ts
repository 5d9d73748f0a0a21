// SPDX-License-Identifier: GPL-3.0-or-later
//
// Descriptors 0, 1 and 2, which behave like pipes to runner.ts.

import { ERRNO, fail } from "./errors";
import { Signal, tellPage } from "./page_link";

export const standardInput = {
    waiting: new Uint8Array(0),
    ended: false,
    interrupted: false,
    changed: new Signal(),

    add(text: string, ends: boolean) {
        const more = new TextEncoder().encode(text);
        const all = new Uint8Array(this.waiting.length + more.length);
        all.set(this.waiting);
        all.set(more, this.waiting.length);
        [this.waiting, more].forEach((copied) => copied.fill(0));
        this.waiting = all;
        this.ended = this.ended || ends;
        this.changed.raise();
    },

    interrupt() {
        this.interrupted = true;
        this.changed.raise();
    },

    isReady() {
        return this.waiting.length > 0 || this.ended;
    },

    /** @param ms negative: no limit */
    async ready(ms: number) {
        if (!this.isReady())
            await this.changed.wait(this.interrupted ? 0 : ms);
        return this.isReady();
    },

    async read(count: number) {
        while (!await this.ready(-1))
            if (this.interrupted)
                fail(ERRNO.EINTR);
        const bytes = this.waiting.slice(0, count);
        this.waiting.fill(0, 0, count); // it may be a passphrase
        this.waiting = this.waiting.subarray(count);
        return bytes;
    },
};

export function writeOutput(fd: number, view: Uint8Array) {
    const bytes = view.slice();
    tellPage("output", { stream: fd === 1 ? "stdout" : "stderr", bytes }, [bytes.buffer]);
}
