// SPDX-License-Identifier: GPL-3.0-or-later
//
// The cards that the result of an evening is about, by what may be done with each.

import { type Key } from "../core/keys";
import { type Verdict } from "../core/offload";
import { sessionState } from "../core/session";
import { sharedStatus } from "../core/shared_status";
import { listed } from "../core/text";
import { type Run } from "../core/world";
import {
    colourOf, isBackingUp, isCurrent, notesOf, offloads, redCards, rollOf, verdictOf,
} from "../shoot/cards";
import { type KeyStatus } from "../shoot/other_kits";
import { keysInUse } from "../shoot/tasks_of_kits";

export interface Finished {
    one: Run;
    answer: Verdict;
}

export interface Tonight {
    /** The card whose reasons are shown, and which "Try again" is for. */
    shown: Finished;
    safe: Finished[];
    red: Finished[];
    running: Run[];
    /** The last fresh statuses since the newest backup began. An update pauses their reading. */
    keys: KeyStatus[];
}

const settled = sessionState(() => ({ after: "", keys: [] as KeyStatus[] }));

function settledKeys(key?: Key) {
    const state = settled(), after = [key?.id, offloads().pop()?.run, isBackingUp()].join();
    if (key && sharedStatus(key).fresh)
        Object.assign(state, { after, keys: keysInUse(key) });
    return state.after === after ? state.keys : [];
}

function finished(cards: Run[]): Finished[] {
    return cards.flatMap((one) => {
        const answer = verdictOf(one);
        return answer ? [{ one, answer }] : [];
    });
}

/** In the window, each card has a run of its own. */
export function tonightOf(shown: Run, key?: Key): Tonight {
    const current = offloads().filter(isCurrent);
    return { shown: finished([shown])[0], red: finished(redCards()), keys: settledKeys(key),
        safe: finished(current.filter((one) => colourOf(one) !== "red")),
        running: current.filter((one) => verdictOf(one) === undefined) };
}

export function namesOf(cards: Finished[]) {
    return listed(cards.map(({ one }) => rollOf(one)));
}

/** Those that rest on what somebody declared about the disks. */
export function declaredCards({ safe }: Tonight) {
    return safe.filter(({ one }) => colourOf(one) === "amber");
}

export function isConfirmed({ one }: Finished) {
    return colourOf(one) === "green" || notesOf(one).confirmed;
}
