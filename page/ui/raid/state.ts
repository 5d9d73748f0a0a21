// SPDX-License-Identifier: GPL-3.0-or-later
//
// What is left to do after a raid. It follows from the journal and the key folder, so the path can
// be continued after a lock or on another computer. Only the user knows whether everything that was
// taken is recorded, so each session asks that once.

import { cardRolls, copyAt, whereaboutsOf } from "../core/copies";
import { type Key } from "../core/keys";
import { sessionState } from "../core/session";
import { type Keeper, type Status } from "../core/status";
import { disksOfSet, keepersOfSet, rotationDisk, setNumbers } from "../keepers/rows";
import { type Holder, type ListedKit, type ListedPerson } from "../people/answers";
import { oldKitNames } from "../people/seizure";

/** What the user has said in this session. People and kits are given by their keys. */
interface RaidReport {
    answered: boolean;
    taken: Set<string>;
    /** Keys that cannot simply be revoked, and whose remedy the user has read. */
    explained: Set<string>;
    /** The kits that existed when one was reported. None of them is its replacement. */
    earlierKits: Set<string>;
    postponesDisks: boolean;
}

export interface Aftermath {
    key: Key;
    status: Status;
    people: ListedPerson[];
    kits: ListedKit[];
    report: RaidReport;
}

const reports = sessionState(() => new Map<string, RaidReport>());

export function raidReport(key: Key): RaidReport {
    const report = reports().get(key.id) ?? { answered: false, taken: new Set(),
        explained: new Set(), earlierKits: new Set(), postponesDisks: false };
    reports().set(key.id, report);
    return report;
}

export function allHolders({ kits, people }: Aftermath): Holder[] {
    return [...kits, ...people];
}

export function takenButValid(state: Aftermath) {
    return allHolders(state).filter((one) => state.report.taken.has(one.key) && !one.revoked);
}

export function isRevocable({ role }: Holder) {
    return role !== "maker" && role !== "trustee";
}

/** Without trustees, the administrator's key reads every future card too. */
export function needsNewFilm(state: Aftermath) {
    return state.status.quorum === 0 && takenButValid(state).some((one) => one.role === "maker");
}

export function lostKeepers(status: Status) {
    return status.keepers.filter((one) => one.lost && !one.cancelled);
}

/** The warnings that would ask for ever to connect a lost disk. The health reports that gap. */
export function explainedByLoss(status: Status) {
    return lostKeepers(status).length > 0 && status.keepers.every((one) => one.lost || !one.away)
        ? ["journal-incomplete"] : [];
}

export function hasTooFewDisks(status: Status) {
    return lostKeepers(status).length > 0 && keepersOfSet(status).length <= status.need;
}

/**
 * For each new disk that is needed, a lost keeper of its set. The journal does not say which disk
 * replaced which, so a set is brought back to the size that setup chose.
 */
export function keepersToReplace(status: Status): Keeper[] {
    // Setup numbers the shards in order. A keeper that is added later gets a high number.
    const planned = Math.max(status.need + 1,
        status.keepers.filter((one, i) => one.shard === i).length);
    return setNumbers(status).flatMap((set, i, [inUse]) => {
        const left = keepersOfSet(status, set).length;
        if (set < inUse && left < status.need) // Nothing could be copied to a new disk.
            return [];
        const lost = lostKeepers(status)
            .find((one) => (rotationDisk(status, one)?.set || inUse) === set);
        return lost ? Array.from({ length: planned - left }, () => lost) : [];
    });
}

/** A connected disk that lacks a roll which the others can supply, as after an interruption. */
export function unfilledKeeper(status: Status) {
    const cards = cardRolls(status)
        .flatMap(({ whole, card }) => whole && card?.now === "reachable" ? [card] : []);
    return status.keepers.find((one) => !one.away && !one.far &&
        whereaboutsOf(status, one)?.place === "here" &&
        cards.some((card) => copyAt(status, card, one) === "missing"));
}

/** The valid kits, by whether they write to all disks in use, and for no key that was taken. */
export function sortKits({ status, kits, report }: Aftermath) {
    const disks = disksOfSet(status, setNumbers(status)[0]);
    const isCurrent = (kit: ListedKit) => !oldKitNames(status).includes(kit.alias) &&
        disks.every((disk) => kit.keepers.some((one) => one.known && one.name === disk.name));
    const valid = kits.filter((kit) => !kit.revoked && !report.taken.has(kit.key));
    return { current: valid.filter(isCurrent), outdated: valid.filter((kit) => !isCurrent(kit)) };
}
