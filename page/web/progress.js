// SPDX-License-Identifier: GPL-3.0-or-later
//
// What every screen shows of a running job: whether it has stalled, the time left, and its stop
// button.
"use strict";

/* global _, big, button, hear, locale, make, post, say */
/* exported isSlow, stopButton, timeLeft */

const SLOW_MS = 10000; // for so long nothing has moved

/** Since when something stands where it stands. @type {Map<string, [number, number]>} */
const standing = new Map();

/**
 * @param {string} what
 * @param {number} at
 */
function isSlow(what, at) {
    const [was, since] = standing.get(what) || [-1, 0];
    if (was !== at)
        standing.set(what, [at, performance.now()]);
    return was === at && performance.now() - since > SLOW_MS;
}

/** @param {Told} at */
function timeLeft(at) {
    const minutes = new Intl.NumberFormat(locale(),
        { style: "unit", unit: "minute", unitDisplay: "long" });
    return at.left_s > 0 && [" ", say(_("About %s."), minutes.format(Math.ceil(at.left_s / 60)))];
}

/**
 * @param {Told} one
 * @param {() => any} [clicked]
 */
function stopButton(one, clicked) {
    const stop = () => {
        clicked?.();
        return post("/stop", { run: one.run }).then(hear);
    };
    return one.stopped ? big(_("Stopping in a few seconds."))
        : [button("stop", _("Stop for now"), stop),
            make("span soft", {}, _("You can resume later from where it stopped."))];
}
