// SPDX-License-Identifier: GPL-3.0-or-later
//
// Measures this command's work on disks, for "Test this computer". It keeps no name or path.

import { type DiskWork } from "./messages";

export const diskWork: DiskWork = { closes: 0, closeMs: 0, writeMs: 0, errors: [] };

/** The command causes these by asking whether something exists. */
const ROUTINE_ERRORS = ["NotFoundError", "TypeMismatchError"];

export function noteBrowserError({ name }: DOMException) {
    if (![...ROUTINE_ERRORS, ...diskWork.errors].includes(name))
        diskWork.errors.push(name);
}

export async function timed(total: "closeMs" | "writeMs", call: () => Promise<void>) {
    const start = performance.now();
    await call();
    diskWork[total] += performance.now() - start;
    diskWork.closes += total === "closeMs" ? 1 : 0;
}
