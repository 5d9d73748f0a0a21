// SPDX-License-Identifier: GPL-3.0-or-later
//
// Repeats a call of the browser while another program holds the file. On Windows a virus scanner or
// an indexer opens each new file for a moment, and the browser does not wait for it.

import { noteBrowserError } from "./disk_meter";

const FIRST_PAUSE_MS = 20, PAUSE_MS_MAX = 1000;
const RETRY_MS = 10000;
const TRIES_MIN = 3; // One try can outlast RETRY_MS, as when the laptop sleeps.
const NO_RETRY_MS = 60000;

/**
 * A damaged or write-protected disk gives these errors too. A pulled disk (NotFoundError) and a
 * full one (QuotaExceededError) have their own, and are reported at once.
 */
const ERRORS_OF_HELD_FILES =
    ["InvalidStateError", "NoModificationAllowedError", "NotReadableError", "AbortError"];

export function mayBeHeld(error: unknown): error is DOMException {
    return error instanceof DOMException && ERRORS_OF_HELD_FILES.includes(error.name);
}

let retrierCount = 0;

/**
 * There is one for each disk. After waiting in vain it does not wait again for a while, because a
 * damaged disk would otherwise cost RETRY_MS for each of thousands of files.
 */
export class Retrier {
    readonly id = ++retrierCount;
    private gaveUpAt = -Infinity;

    async run<T>(call: () => Promise<T>): Promise<T> {
        let firstFailure: number | undefined;
        for (let tries = 1; ; tries++) {
            try {
                return await call();
            } catch (error) {
                const now = performance.now();
                if (!mayBeHeld(error) || now - this.gaveUpAt < NO_RETRY_MS)
                    throw error;
                noteBrowserError(error);
                firstFailure ??= now;
                if (tries >= TRIES_MIN && now - firstFailure >= RETRY_MS) {
                    this.gaveUpAt = now;
                    throw error;
                }
            }
            const pause = Math.min(FIRST_PAUSE_MS * 2 ** (tries - 1), PAUSE_MS_MAX);
            await new Promise((resume) => { setTimeout(resume, pause); });
        }
    }
}
