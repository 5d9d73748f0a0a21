// SPDX-License-Identifier: GPL-3.0-or-later
//
// The cards that the result of an evening is about, by what may be done with each.

import { type Key } from "../core/keys";
import { type Verdict } from "../core/offload";
import { sharedStatus } from "../core/shared_status";
import { listed } from "../core/text";
import { type Run, world } from "../core/world";
import {
    colourOf, isBackingUp, isCurrent, isSameCard, notesOf, offloads, redCards, rollOf, verdictOf,
} from "../shoot/cards";
import { type FilmFacts, filmFactsAfter, noteFilmFacts } from "../shoot/film_facts";
import { hasKitsBeside, isReadingKits } from "../shoot/other_kits";
import { type StoppedBackup, withoutNamedCards } from "../shoot/stopped";
import { keysInUse } from "../shoot/tasks_of_kits";
import { isUpdating } from "../shoot/update";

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
    /** The backup, or the status after it, can still change the steps that follow the cards. */
    isPending: boolean;
}

function finished(cards: Run[]): Finished[] {
    return cards.flatMap((one) => {
        const answer = verdictOf(one);
        return answer ? [{ one, answer }] : [];
    });
}

/** Returns whether every kit's status was fresh. */
function noteFreshFacts(key: Key) {
    const all = keysInUse(key), isFresh = sharedStatus(key).fresh && !isReadingKits();
    if (isFresh)
        noteFilmFacts(all, key.id);
    return isFresh;
}

/** No status is read during other work, so nothing may then wait for one. */
function awaitsStatus(key: Key, newest: Run, film?: FilmFacts) {
    const isIdle = !isUpdating() &&
        world.runs.every((one) => one.ended || one.errand === "mount" || one.run === newest.run);
    return isIdle && (film === undefined || Boolean(film.perhapsStopped?.length) ||
        (film.isOutdated === true && hasKitsBeside(key)));
}

/** In the window, each card has a run of its own. */
export function tonightOf(shown: Run, key?: Key): Tonight {
    const current = offloads().filter(isCurrent), red = redCards();
    // A backup that was refused before its start is in no list, but its result may be shown.
    if (colourOf(shown) === "red" && !red.some((one) => isSameCard(one, shown)))
        red.push(shown);
    const isFresh = key && noteFreshFacts(key);
    const newest = offloads().pop() ?? shown, film = filmFactsAfter(newest);
    return { shown: finished([shown])[0], red: finished(red), film,
        stopped: withoutNamedCards(film?.stopped ?? []),
        isPending: isBackingUp() || Boolean(key && !isFresh && awaitsStatus(key, newest, film)),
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
