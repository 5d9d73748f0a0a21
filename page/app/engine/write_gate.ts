// SPDX-License-Identifier: GPL-3.0-or-later
//
// Pauses writing while the computer is online. With Safe Browsing on, Chrome sends the name and
// hash of a file to Google when a page closes or renames it, and a page cannot see that setting.
// Every call that creates, writes or renames passes through writeGate.pass().

import { ERRNO, fail } from "./errors";
import { Signal, tellPage } from "./page_link";

const GATE_POLL_MS = 200; // Chromium sends workers no "offline" event

export const writeGate = {
    confirmed: false, // the user has said that Safe Browsing is off
    stopped: false,
    changed: new Signal(),
    counts: { online: 0, checking: 0 },
    state: "running",

    /** Starts `change` in the same task in which the connection was last looked at. */
    async pass<T>(change: () => Promise<T>) {
        while (navigator.onLine && !this.confirmed) {
            if (this.stopped)
                fail(ERRNO.ECANCELED);
            await this.during("online", this.untilChanged());
        }
        return change();
    },

    async untilChanged() {
        while (navigator.onLine && !this.confirmed && !this.stopped)
            await this.changed.wait(GATE_POLL_MS);
    },

    /** Tells the screen why the command makes no progress until `wait` ends. */
    async during<T>(reason: "online" | "checking", wait: Promise<T>) {
        this.count(reason, 1);
        try {
            return await wait;
        } finally {
            this.count(reason, -1);
        }
    },

    count(reason: "online" | "checking", step: number) {
        this.counts[reason] += step;
        const { online, checking } = this.counts;
        const state = online > 0 ? "online" : checking > 0 ? "checking" : "running";
        if (state !== this.state)
            tellPage("state", { state });
        this.state = state;
    },

    confirm() {
        this.confirmed = true;
        this.changed.raise();
    },

    stop() {
        this.stopped = true;
        this.changed.raise();
    },
};
