// SPDX-License-Identifier: GPL-3.0-or-later
//
// Measures this command's work on disks. On Windows, Chromium starts a process for each file that
// it closes, which calls the virus scanner, so closing can take longer than the rest of a backup.

import { type DiskWork } from "./messages";

export const diskWork: DiskWork = { closes: 0, closeMs: 0, closingMs: 0, writeMs: 0, errors: [] };

/** The command causes these by asking whether something exists. */
const ROUTINE_ERRORS = ["NotFoundError", "TypeMismatchError"];

export function noteBrowserError({ name }: DOMException) {
    if (![...ROUTINE_ERRORS, ...diskWork.errors].includes(name))
        diskWork.errors.push(name);
}

export async function timedWrite(write: () => Promise<void>) {
    const start = performance.now();
    await write();
    diskWork.writeMs += performance.now() - start;
}

const closing = { count: 0, countedUntil: 0 };

export async function timedClose(stream: FileSystemWritableFileStream) {
    const start = performance.now();
    if (closing.count++ === 0)
        closing.countedUntil = start;
    await stream.close().finally(() => {
        const end = performance.now();
        diskWork.closes++;
        diskWork.closeMs += end - start;
        diskWork.closingMs += end - closing.countedUntil;
        closing.countedUntil = end;
        closing.count--;
    });
}
