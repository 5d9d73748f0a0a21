// SPDX-License-Identifier: GPL-3.0-or-later
//
// A file that was read in one call, because each call of the browser costs milliseconds.

import { ERRNO, errnoOf, fail } from "./errors";
import { type OpenFile } from "./volume";

const CACHE_BYTES_MAX = 16 << 20; // of all open files together: the entries of 800 cards

const sizes = new Map<OpenFile, number>();

export function wholeFile(bytes: Uint8Array, modified: number): OpenFile {
    return {
        stat: async () => ({ folder: false, size: bytes.length, modified }),
        read: async (at, count) => bytes.slice(at, at + count),
        write: () => fail(ERRNO.EBADF),
        truncate: () => fail(ERRNO.EBADF),
        sync: async () => {},
        close: async () => {},
    };
}

/**
 * For a file of the journal cache, which never changes, and is read entry by entry in no order.
 * If it cannot be read at once, the command gets the file itself, and meets the error there.
 */
export async function preloaded(file: OpenFile) {
    try {
        const { size, modified } = await file.stat();
        const total = [...sizes.values()].reduce((sum, one) => sum + one, size);
        const bytes = total <= CACHE_BYTES_MAX && await file.read(0, size);
        if (bytes && bytes.length === size) {
            sizes.set(file, size);
            return { ...wholeFile(bytes, modified), close() {
                sizes.delete(file);
                return file.close();
            } };
        }
    } catch (error) {
        errnoOf(error);
    }
    return file;
}
