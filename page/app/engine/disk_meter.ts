// SPDX-License-Identifier: GPL-3.0-or-later
//
// Measures this command's work on disks. On Windows, Chromium starts a process for each file that
// it closes, which calls the virus scanner, so closing can take longer than the rest of a backup.

import { type DiskWork } from "./messages";

/** So many files are closed at once on each disk (late_closes.ts). */
export const CLOSES_MAX = 12;
/** With this time for each shard, those closes allow only 50 MB/s, half a card's speed. */
const SLOW_CLOSE_MS = 1000;

export const diskWork: DiskWork = { closes: 0, closeMs: 0, writeMs: 0, errors: [] };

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

export async function timedClose(stream: FileSystemWritableFileStream) {
    const start = performance.now();
    await stream.close().finally(() => {
        diskWork.closes++;
        diskWork.closeMs += performance.now() - start;
    });
}

/** Adds what the writer has measured. */
export function takeOverDiskWork({ closes, closeMs, writeMs, errors }: DiskWork) {
    diskWork.closes += closes;
    diskWork.closeMs += closeMs;
    diskWork.writeMs += writeMs;
    diskWork.errors = [...new Set([...diskWork.errors, ...errors])];
}

/** The one rule for the backup's warning and for the test of the computer. */
export function hasSlowCloses({ closes, closeMs }: DiskWork) {
    return closeMs > SLOW_CLOSE_MS * closes;
}
