// SPDX-License-Identifier: GPL-3.0-or-later
//
// What every screen shows of a running job: whether it has stalled, the time left, and its stop
// button.

import { make } from "../../common/dom";
import { _, locale } from "../../common/language";
import { button } from "./controls";
import { host } from "./host";
import { big } from "./parts";
import { poll } from "./poll";
import { say } from "./text";
import { type Told } from "./told";

const SLOW_MS = 10000; // for so long nothing has moved

/** Since when something stands where it stands. */
const standing: Map<string, [number, number]> = new Map();

export function isSlow(what: string, at: number) {
    const [was, since] = standing.get(what) || [-1, 0];
    if (was !== at)
        standing.set(what, [at, performance.now()]);
    return was === at && performance.now() - since > SLOW_MS;
}

export function timeLeft(at: Told) {
    const minutes = new Intl.NumberFormat(locale(),
        { style: "unit", unit: "minute", unitDisplay: "long" });
    return at.left_s > 0 && [" ", say(_("About %s."), minutes.format(Math.ceil(at.left_s / 60)))];
}

export function stopButton(one: Told, clicked?: () => any) {
    const stop = () => {
        clicked?.();
        return host.post("/stop", { run: one.run }).then(poll);
    };
    return one.stopped ? big(_("Stopping in a few seconds."))
        : [button("stop", _("Stop for now"), stop),
            make("span soft", {}, _("You can resume later from where it stopped."))];
}
