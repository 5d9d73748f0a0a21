// SPDX-License-Identifier: GPL-3.0-or-later
//
// The cards that the result of an evening is about, by what may be done with each.

import { type Key } from "../core/keys";
import { type Verdict } from "../core/offload";
import { sharedStatus } from "../core/shared_status";
import { listed } from "../core/text";
import { type Run } from "../core/world";
import {
    colourOf, isCurrent, isSameCard, notesOf, offloads, redCards, rollOf, verdictOf,
} from "../shoot/cards";
import { type FilmFacts, filmFactsAfter, noteFilmFacts } from "../shoot/film_facts";
import { type StoppedBackup, withoutNamedCards } from "../shoot/stopped";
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
    /** Unknown in a window that was opened again, until it is unlocked. */
    film?: FilmFacts;
    /** Of earlier backups, whose cards have no name here. */
    stopped: StoppedBackup[];
}

function finished(cards: Run[]): Finished[] {
    return cards.flatMap((one) => {
        const answer = verdictOf(one);
        return answer ? [{ one, answer }] : [];
    });
}

/** In the window, each card has a run of its own. */
export function tonightOf(shown: Run, key?: Key): Tonight {
    const current = offloads().filter(isCurrent), red = redCards();
    // A backup that was refused before its start is in no list, but its result may be shown.
    if (colourOf(shown) === "red" && !red.some((one) => isSameCard(one, shown)))
        red.push(shown);
    if (key && sharedStatus(key).fresh)
        noteFilmFacts(keysInUse(key), key.id);
    const film = filmFactsAfter(offloads().pop() ?? shown);
    return { shown: finished([shown])[0], red: finished(red), film,
        stopped: withoutNamedCards(film?.stopped ?? []),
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
