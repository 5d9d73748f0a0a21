// SPDX-License-Identifier: GPL-3.0-or-later
//
// A file of the journal cache on a key's disk, open for reading. Most commands read little of it.
// Listing the clips reads all of it, in thousands of scattered pieces, and each read is slow in a
// browser. These files never change, so after a few reads the whole file is read once.

import { type OpenFile } from "./volume";

export const CACHE_FILE = /\/productions\/[^/]+\/seen\/read-[0-9a-f]+$/;
const READS_BEFORE_LOADING = 128;
const LOADED_BYTES_MAX = 128 << 20; // of all files; enough for about 80 cards of 64 GB

let loadedBytes = 0;

export function cacheFile(file: OpenFile): OpenFile {
    let reads = 0, reserved = 0, content: Promise<Uint8Array | undefined> | undefined;
    const load = async () => {
        const { size } = await file.stat();
        if (loadedBytes + size > LOADED_BYTES_MAX)
            return undefined;
        loadedBytes += reserved = size;
        const bytes = await file.read(0, size);
        return bytes.length === size ? bytes : undefined;
    };
    return {
        async read(at, count) {
            if (++reads === READS_BEFORE_LOADING)
                content = load().catch(() => undefined); // Single reads then report the error.
            return (await content)?.slice(at, at + count) ?? file.read(at, count);
        },
        close() {
            loadedBytes -= reserved;
            return file.close();
        },
        stat: () => file.stat(),
        write: (at, view) => file.write(at, view),
        truncate: (size) => file.truncate(size),
        sync: () => file.sync(),
    };
}
