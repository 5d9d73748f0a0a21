// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes a small file for the page. On Windows and a Mac, Chromium marks each file with the address
// of what wrote it. The page's address is its path, which has the user's name; a worker's has none.

import { isNamed } from "./errors";
import { type ToWorker } from "./messages";
import { Retrier } from "./retry";

/** A page cannot ask whether a disk is read-only. Any other error is left to the real work. */
export async function refusesNewFile({ folder }: ToWorker["writeTest"]) {
    const name = "safelight-test-" + crypto.getRandomValues(new Uint32Array(1))[0];
    try {
        await folder.getFileHandle(name, { create: true });
    } catch (error) {
        return isNamed(error, "NoModificationAllowedError");
    }
    await new Retrier().run(() => folder.removeEntry(name)).catch(() => {});
    return false;
}

/** Chrome reports a file when it is closed, so the connection counts then (write_gate.ts). */
export async function writeSmallFile({ folder, name, text, mayBeOnline }: ToWorker["smallFile"]) {
    const stream = await (await folder.getFileHandle(name, { create: true })).createWritable();
    await stream.write(new TextEncoder().encode(text));
    const isAllowed = mayBeOnline || !navigator.onLine;
    await (isAllowed ? stream.close() : stream.abort());
    return isAllowed;
}
