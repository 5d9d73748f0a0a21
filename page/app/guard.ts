// SPDX-License-Identifier: GPL-3.0-or-later
//
// Protects work and keys: locks the page after a period without activity, keeps the computer awake
// during work, warns before the tab is closed, and allows only one tab.

import { _ } from "../common/language";
import { big, heading, soft } from "../ui/core/parts";
import { isClipPlaying } from "../ui/core/poll";
import { show } from "../ui/core/screen";
import { keepWakeLock, type WakeLockHolder } from "../ui/core/wake_lock";
import { world } from "../ui/core/world";
import { lockNow } from "../ui/shell/lock";
import { canWriteFolders } from "./folders";
import { isWorking, stopWaitingRuns } from "./jobs";
import { isPractice } from "./practice/mode";
import { engineProblem } from "./runner";

const IDLE_MS = 600 * 1000; // SL_WEB_ALONE_S

export const guard = {
    touched: Date.now(), // the wall clock, which does not stop while a laptop sleeps
    holders: 0, // callers of stayAwake()
    wakeLock: undefined as WakeLockHolder["wakeLock"],
};

/** @returns ends it */
export function stayAwake(): () => void {
    let released = false;
    guard.holders++;
    return () => {
        guard.holders -= released ? 0 : 1;
        released = true;
    };
}

function isBusy() {
    return guard.holders > 0 || isWorking("SHARED");
}

/**
 * Called every second, and with each click or key. The click that wakes a laptop comes too late.
 * Every screen locks, whatever it holds. Only a playing clip delays that.
 */
export function guardWork(touched: boolean) {
    const idle = Math.abs(Date.now() - guard.touched) > IDLE_MS; // a clock can go back
    if (touched || isClipPlaying() || idle)
        guard.touched = Date.now();
    keepWakeLock(guard, isBusy() || !!world.journalProgress);
    stopWaitingRuns();
    if (idle)
        lockNow();
}

export function warnOfClosing(event: BeforeUnloadEvent) {
    if (!isBusy() || isPractice)
        return;
    event.preventDefault();
    event.returnValue = "busy"; // older browsers ask only if it is set
}

/** @returns the feature that this browser lacks, or "" */
export function browserProblem(): string {
    return engineProblem() ||
        (!("webkitdirectory" in document.createElement("input")) ? "webkitdirectory" : "") ||
        (canWriteFolders && !isPractice && !("locks" in navigator) ? "locks" : "");
}

/**
 * File locks hold only within one tab, so two tabs could write to one key folder or keeper at once.
 * A browser that writes into no folder needs no such rule.
 * @returns when this is the only tab
 */
export function waitForOtherTab(): Promise<void> {
    const locks = navigator.locks;
    return new Promise((alone, failed) => {
        const hold = () => new Promise(() => alone());
        const wait = () => {
            show("other-tab", () => [heading(_("Safelight is already open in another tab")),
                big(_("Use that tab, or close it. This page then continues by itself.")),
                soft(_("Two tabs could damage each other's work on the same disk."))]);
            return locks.request("safelight", hold);
        };
        if (!canWriteFolders || isPractice)
            alone();
        else
            locks.request("safelight", { ifAvailable: true },
                (lock) => lock ? hold() : wait()).catch(failed);
    });
}
