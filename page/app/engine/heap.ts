// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads and writes the C's memory. A view of it becomes empty when the memory grows, so none may be
// kept while another thread can run.

import { ERRNO, fail } from "./errors";

export const heap = {
    memory: new WebAssembly.Memory({ initial: 0 }), // worker.ts sets the module's own
    decoder: new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }),

    bytes(address: number, length?: number) {
        return new Uint8Array(this.memory.buffer, address, length);
    },

    /** A browser has no file whose name is not UTF-8. */
    string(address: number) {
        const bytes = this.bytes(address, this.bytes(address).indexOf(0));
        try {
            return this.decoder.decode(bytes);
        } catch (invalid) {
            return fail(ERRNO.EINVAL);
        }
    },

    putString(address: number, text: string, capacity: number) {
        const bytes = new TextEncoder().encode(text + "\0");
        if (bytes.length > capacity)
            fail(ERRNO.ENAMETOOLONG);
        this.bytes(address).set(bytes);
    },

    /** @param address of an array of double */
    putNumbers(address: number, numbers: number[]) {
        new Float64Array(this.memory.buffer, address, numbers.length).set(numbers);
    },

    /** @param address of an array of struct iovec */
    vectors(address: number, count: number) {
        const words = new Uint32Array(this.memory.buffer, address, 2 * count);
        return Array.from({ length: count }, (_, i) =>
            ({ address: words[2 * i], length: words[2 * i + 1] }));
    },

    /**
     * Copies bytes into an array of struct iovec, and returns their number.
     * @param skip how much of the vectors is filled already
     */
    scatter(address: number, count: number, skip: number, bytes: Uint8Array) {
        let start = -skip; // of each vector, within `bytes`
        for (const vector of this.vectors(address, count)) {
            const part = bytes.subarray(Math.max(0, start), Math.max(0, start + vector.length));
            if (part.length > 0)
                this.bytes(vector.address + Math.max(0, -start)).set(part);
            start += vector.length;
        }
        return bytes.length;
    },
};
