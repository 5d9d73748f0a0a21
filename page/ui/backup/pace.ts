// SPDX-License-Identifier: GPL-3.0-or-later
//
// The warnings about a slow backup, and the speed of the last card, from which the screens estimate
// the time for the next one.

import { locale } from "../../common/language";
import { type Progress } from "../core/answers";
import { host } from "../core/host";
import { hasKind } from "../core/messages";
import { sessionState } from "../core/session";
import { warningNotes, warningsOf } from "../core/warnings";
import { type Run } from "../core/world";

export const SLOW_KINDS = ["card-slow", "keeper-disk-slow", "copying-slow"];

export function slowNotes(one: Run) {
    return warningNotes(
        { warning_messages: warningsOf(one).filter((message) => hasKind(message, ...SLOW_KINDS)) });
}

/** A task with less time left is too short to measure, or its last bytes are not typical. */
const LEFT_S_MIN = 10;

/** Bytes a second, for each task. */
const measured = sessionState(() => new Map<string, number>());

/** The end of a read-back is not typical, because the faster devices have finished. */
export function rememberPace(at: Progress) {
    const { task, done_bytes: done = 0, all_bytes: all = 0, left_s: left = 0 } = at;
    if (left >= LEFT_S_MIN && done < all &&
        (task === "offload" || (task === "read-back" && done < all / 2)))
        measured().set(task, (all - done) / left);
}

export function duration(seconds: number) {
    const hours = seconds > 90 * 60;
    return new Intl.NumberFormat(locale(),
        { style: "unit", unit: hours ? "hour" : "minute", unitDisplay: "long" })
        .format(hours ? Math.ceil(seconds / 1800) / 2 : Math.max(1, Math.ceil(seconds / 60)));
}

/** Each pace is in bytes a second: at best, and at worst. */
export function expectedPaces() {
    const copy = measured().get("offload"), read = measured().get("read-back");
    return { copyPace: copy ? [copy, copy] : host.backup.copyPace,
        readPace: read ? [read, read] : host.backup.readPace, isGuess: !copy || !read };
}
