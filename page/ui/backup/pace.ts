// SPDX-License-Identifier: GPL-3.0-or-later
//
// The warnings about a slow backup, and the speed of the last card, from which the screens estimate
// the time for the steps that follow a copy.

import { make } from "../../common/dom";
import { _, locale } from "../../common/language";
import { type Progress } from "../core/answers";
import { host } from "../core/host";
import { hasKind } from "../core/messages";
import { type Step } from "../core/offload";
import { sessionState } from "../core/session";
import { say } from "../core/text";
import { warningNotes, warningsOf } from "../core/warnings";
import { type Run } from "../core/world";

export const SLOW_KINDS = ["card-slow", "keeper-disk-slow", "copying-slow", "saving-slow"];

export function slowNotes(one: Run) {
    return warningNotes(
        { warning_messages: warningsOf(one).filter((message) => hasKind(message, ...SLOW_KINDS)) });
}

/** A task with less time left is too short to measure, or its last bytes are not typical. */
const LEFT_S_MIN = 10;

/** Bytes a second. */
const measured = sessionState((): { readPace?: number } => ({}));

/** The end of a read-back is not typical, because the faster devices have finished. */
export function rememberPace(at: Progress) {
    const { task, done_bytes: done = 0, all_bytes: all = 0, left_s: left = 0 } = at;
    if (left >= LEFT_S_MIN && task === "read-back" && done < all / 2)
        measured().readPace = (all - done) / left;
}

export function duration(seconds: number) {
    const hours = seconds > 90 * 60;
    return new Intl.NumberFormat(locale(),
        { style: "unit", unit: hours ? "hour" : "minute", unitDisplay: "long" })
        .format(hours ? Math.ceil(seconds / 1800) / 2 : Math.max(1, Math.ceil(seconds / 60)));
}

/** While a card is copied in a guided backup. */
export function nextStepsNote({ bytes, bytes_each: each, keepers }: Step) {
    const { readPace } = measured(), all = bytes + keepers.length * each;
    const [least, most] = (readPace ? [readPace, readPace] : host.backup.readPace)
        .map((pace) => duration(all / pace));
    return make("p soft", { id: "estimate" },
        _("Next, you unplug the card and each disk once. Then Safelight reads everything back."),
        " ", least === most ? say(_("About %s."), most) : say(_("From %s to %s."), least, most));
}
