// SPDX-License-Identifier: GPL-3.0-or-later
//
// What every screen shows of a running job: its bar, whether it has stalled, the time left, and its
// stop button.

import { type Content, make } from "../../common/dom";
import { _, locale } from "../../common/language";
import { type Progress } from "./answers";
import { button } from "./controls";
import { host } from "./host";
import { progressOf } from "./jobs";
import { big, labelledBar, progressBar, progressRow, small } from "./parts";
import { poll, unfinishedProgress } from "./poll";
import { waitingBar } from "./screen";
import { sessionState } from "./session";
import { say } from "./text";
import { type Run, world } from "./world";

const SLOW_MS = 10000; // for so long nothing has moved
/** The entries of 250 cards. For less, a banner would only make the screen jump. */
const LONG_READ_BYTES = 128 << 20;

/** The last value of each counter, and when it got that value. */
const counters = sessionState(() => new Map<string, [number, number]>());

export function isSlow(what: string, at: number) {
    const [was, since] = counters().get(what) || [-1, 0];
    if (was !== at)
        counters().set(what, [at, performance.now()]);
    return was === at && performance.now() - since > SLOW_MS;
}

export function timeLeft({ left_s: left = 0 }: Progress) {
    const minutes = new Intl.NumberFormat(locale(),
        { style: "unit", unit: "minute", unitDisplay: "long" });
    return left > 0 && [" ", say(_("About %s."), minutes.format(Math.ceil(left / 60)))];
}

/** Shows how far a job has listed and read the journal, which precedes its own work. */
export function preparationBar(one?: Run) {
    return waitingBar([0, 1],
        { journalProgress: unfinishedProgress(one?.journalProgress), listed: one?.listed });
}

export function jobBar(one?: Run) {
    const { done_bytes: done = 0, all_bytes: all = 0 } = one ? progressOf(one) : {};
    return all > 0 && !one?.listedShards ? progressBar(done, all) : preparationBar(one);
}

/** Nobody knows the number of a disk's shards in advance, so their count replaces `text`. */
export function jobRow(name: Content, one: Run | undefined, text: Content) {
    return labelledBar(name, jobBar(one),
        one?.listedShards ? say(_("Files: %s"), one.listedShards) : text);
}

/** Reading a long shoot in the old layout takes minutes, and does not delay the lock. */
export function journalBanner() {
    const at = world.journalProgress, { done_bytes: done = 0, all_bytes: all = 0 } = at ?? {};
    return at && all >= LONG_READ_BYTES && make("div card stack", { id: "journal-progress" },
        progressRow(_("Reading the film's records"), done, all, timeLeft(at)),
        make("p", {},
            _("Click on this page every few minutes. Otherwise Safelight locks, and may have to start again.")));
}

/** A browser lets only a visible page keep the laptop awake, and the app has no other way. */
export function keepInFrontNote() {
    return world.choosesDisks &&
        small(_("Keep this page in front, or the laptop may go to sleep."));
}

export function whoStopped(one: Run) {
    return one.stopped_by_lock ? _("It was stopped while Safelight was locked, to protect your key.")
        : _("You have stopped it.");
}

export function stopButton(one: Partial<Pick<Run, "run" | "stopped">>, clicked?: () => unknown) {
    const stop = () => {
        clicked?.();
        return host.post("/stop", { run: one.run }).then(poll);
    };
    return one.stopped ? big(_("Stopping in a few seconds."))
        : [button("stop", _("Stop for now"), stop),
            make("span soft", {},
                _("You can continue later. The unfinished part then starts again.")),
            keepInFrontNote()];
}
