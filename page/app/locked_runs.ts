// SPDX-License-Identifier: GPL-3.0-or-later
//
// A command may keep its key behind the lock only while it makes progress.
// src/programs/web/locked_runs.c has the same rules for the window.

import { progressOf } from "../ui/core/jobs";
import { type HiddenWork } from "../ui/core/world";
import { type AppRun } from "./jobs";

/** Listing the entries of a long shoot can take minutes, and moves no counter. */
const WAITING_MS = 300000, STOP_GRACE_MS = 30000;

/** A backup wipes its reading keys before its first question. */
function hasKeyBehindLock(one: AppRun) {
    return one.behind_lock && !one.ended &&
        (!one.is.includes("PUBLIC") || one.is.includes("HAS_KEY")) &&
        !(one.is.includes("CARD") && one.step_number);
}

export function hiddenWork(runs: AppRun[]): HiddenWork {
    const hidden = runs.filter((one) => one.behind_lock && (one.shared || one.outlastsLock));
    return hidden.some(hasKeyBehindLock) ? "has-key"
        : hidden.some((one) => one.stopped_by_lock) ? "stopped" : "";
}

/** A waiting command may repeat its counters. */
export function noteProgress(one: AppRun, line: string) {
    const [before, now] = [one.progress, line].map((progress) =>
        JSON.stringify({ ...progressOf({ progress }), bytes_s: 0, left_s: 0 }));
    if (before !== now)
        one.movedAt = performance.now();
}

/** A second Ctrl-C would end it before it has said what is kept. */
export function stopRun(one: AppRun) {
    if (one.stopped)
        return;
    one.command?.stop();
    Object.assign(one, { stopped: true, movedAt: performance.now() });
}

export function stopIfWaiting(one: AppRun, limitMs = WAITING_MS) {
    if (one.state === "checking" && !one.stopped) // The browser works, but reports no progress.
        one.movedAt = performance.now();
    const waitedMs = performance.now() - one.movedAt;
    if (!hasKeyBehindLock(one))
        return;
    if (one.stopped && waitedMs >= STOP_GRACE_MS)
        one.command?.kill();
    if (!one.stopped && (one.state === "online" || waitedMs >= limitMs)) {
        one.stopped_by_lock = true;
        stopRun(one);
    }
}
