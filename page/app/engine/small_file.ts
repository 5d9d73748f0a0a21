// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes a small file for the page. On Windows and a Mac, Chromium marks each file with the address
// of what wrote it. The page's address is its path, which has the user's name; a worker's has none.

import { isNamed } from "./errors";
import { type ToWorker, type WriteObstacle } from "./messages";
import { Retrier } from "./retry";

/**
 * Creates and removes an empty file, because a page cannot ask whether a disk is read-only.
 * @returns why the file cannot be created, or nothing if it can
 */
export async function findWriteObstacle(folder: FileSystemDirectoryHandle,
    retrier = new Retrier()): Promise<WriteObstacle | undefined> {
    const name = "safelight-test-" + crypto.getRandomValues(new Uint32Array(1))[0];
    // A virus scanner cannot forbid a new name, so that refusal is not worth a second try.
    const create = () => folder.getFileHandle(name, { create: true }).then(() => true,
        (error) => !isNamed(error, "NoModificationAllowedError") && Promise.reject(error));
    try {
        if (!await retrier.run(create))
            return "read-only";
    } catch (error) {
        // Windows gives the same InvalidStateError for a write-protected disk and an absent one.
        const isListed = await folder.keys().next().then(() => true, () => false);
        return !isListed || isNamed(error, "NotFoundError") ? "disk-gone"
            : isNamed(error, "QuotaExceededError") ? "disk-full" : "read-only";
    }
    await new Retrier().run(() => folder.removeEntry(name)).catch(() => {});
    return undefined;
}

/** Chrome reports a file when it is closed, so the connection counts then (write_gate.ts). */
export async function writeSmallFile({ folder, name, text, mayBeOnline }: ToWorker["smallFile"]) {
    const stream = await (await folder.getFileHandle(name, { create: true })).createWritable();
    await stream.write(new TextEncoder().encode(text));
    const isAllowed = mayBeOnline || !navigator.onLine;
    await (isAllowed ? stream.close() : stream.abort());
    return isAllowed;
}
