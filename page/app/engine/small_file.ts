// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes a small file for the page. On Windows and a Mac, Chromium marks each file with the address
// of what wrote it. The page's address is its path, which has the user's name; a worker's has none.

import { type ToWorker } from "./messages";

/** Chrome reports a file when it is closed, so the connection counts then (write_gate.ts). */
export async function writeSmallFile({ folder, name, text, mayBeOnline }: ToWorker["smallFile"]) {
    const stream = await (await folder.getFileHandle(name, { create: true })).createWritable();
    await stream.write(new TextEncoder().encode(text));
    const isAllowed = mayBeOnline || !navigator.onLine;
    await (isAllowed ? stream.close() : stream.abort());
    return isAllowed;
}
