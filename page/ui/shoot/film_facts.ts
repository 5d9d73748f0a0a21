// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the evening's list needs to know besides the backup's own result. It outlasts the lock, so
// it has no key, and no name of a card, a person or the film (P1).

import { resultOf } from "../core/jobs";
import { type Rotation } from "../core/rotation";
import { type Run } from "../core/world";
import { cardRows, isTripOverdue, rowsAtRisk } from "./card_rows";
import { offloads } from "./cards";
import { hasUnreadKit, type KeyStatus } from "./other_kits";
import { type StoppedBackup, stoppedBackups } from "./stopped";

export interface FilmFacts {
    /** Somebody who has never packed parcels has nobody to upload to yet. */
    sendsAbroad: boolean;
    isTripOverdue: boolean;
    cardsAtRisk: number;
    /** Unknown after a backup that has not reported them. */
    stopped?: StoppedBackup[];
    /** Of the film's other kits. */
    otherRotations: Rotation[];
    hasUnreadKit: boolean;
    /** They were noted before the newest backup had ended. */
    isOutdated?: boolean;
    /** Those from before that backup, as long as nothing tells which of them it has finished. */
    perhapsStopped?: StoppedBackup[];
}

let last: { facts: FilmFacts, keyId: string, afterRun: number } | undefined;

export function sendsAbroad(all: KeyStatus[]) {
    return all.length === 0 ? Boolean(last?.facts.sendsAbroad) : all.some(({ status }) =>
        status.parcel_rolls.some((roll) => roll.parcels !== "only-here" || roll.partly_packed));
}

/** @param keyId of the key that backs up. Without any status, the facts become unknown. */
export function noteFilmFacts(all: KeyStatus[], keyId: string) {
    const rows = cardRows(all), own = all.find(({ key }) => key.id === keyId);
    last = own && { keyId, afterRun: offloads().filter((one) => one.ended).pop()?.run ?? 0, facts: {
        sendsAbroad: sendsAbroad(all), isTripOverdue: isTripOverdue(rows),
        cardsAtRisk: rowsAtRisk(rows).length, stopped: stoppedBackups(all),
        otherRotations: all.flatMap((one) => (one !== own && one.status.rotation) || []),
        hasUnreadKit: hasUnreadKit(own.key),
    } };
}

/** Those that were last noted. Only `newest` knows which stopped backups it has finished. */
export function filmFactsAfter(newest: Run): FilmFacts | undefined {
    if (last === undefined || last.afterRun >= newest.run)
        return last?.facts;
    const { facts, keyId } = last, times = resultOf<"offload">(newest)?.unfinished_times;
    return { ...facts, isOutdated: true, perhapsStopped: times ? [] : facts.stopped,
        stopped: times && [...times.map((time) => ({ time, keyId })),
            ...facts.stopped?.filter((one) => one.keyId !== keyId) ?? []] };
}
