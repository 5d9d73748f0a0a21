// SPDX-License-Identifier: GPL-3.0-or-later
//
// The cards of the table of copies (AWAY-8), from one key or from all kits of the film.

import { _, locale } from "../../common/language";
import { type CardCopies, type Copy, type Status, type StatusRoll } from "../core/status";
import { type KeyStatus } from "./other_kits";

/** A card that is backed up before this hour belongs to the evening before. */
const DAY_BEGINS_AT = 5;

export interface CardRow {
    card: CardCopies;
    /** A kit has only the card. */
    roll?: StatusRoll;
    /** Before today's shooting day. It is unknown if the card has no date. */
    daysAgo?: number;
    /** By the keeper's name. */
    copies: Map<string, Copy | "damaged" | "other-set">;
    isPacked: boolean;
    /** All of the card was copied. */
    isFinished: boolean;
}

/** @param seconds since 1970 */
export function shootingDaysAgo(seconds: number) {
    const dayOf = (ms: number) => new Date(ms - DAY_BEGINS_AT * 3600e3).setHours(0, 0, 0, 0);
    const days = Math.round((dayOf(Date.now()) - dayOf(seconds * 1000)) / 86400e3);
    return seconds > 0 && days >= 0 ? days : undefined;
}

export function dayName(daysAgo?: number) {
    return daysAgo === undefined ? _("date unknown")
        : new Intl.RelativeTimeFormat(locale(), { numeric: "auto" }).format(-daysAgo, "day");
}

function rowsOfStatus({ copies: table, keepers, rolls, parcel_rolls: parcels }: Status) {
    const byNumber = new Map(rolls.map((roll) => [roll.number, roll]));
    const packed = new Set(parcels.map((roll) => roll.parcels === "packed" && roll.number));
    const unfinished = new Set(parcels.map((roll) => !roll.finished && roll.number));
    return table.cards.map((card): CardRow => {
        const roll = byNumber.get(card.number);
        const isDamagedAt = (name: string) =>
            roll?.health.damaged[keepers.findIndex((one) => one.name === name)];
        return { card, roll, daysAgo: shootingDaysAgo(card.time), isPacked: packed.has(card.number),
            isFinished: roll?.whole ?? !unfinished.has(card.number),
            copies: new Map(table.keepers.map(({ name }, i) =>
                [name, isDamagedAt(name) ? "damaged" : card.copies[i] ?? "unknown"])) };
    });
}

/** Oldest first. */
export function cardRows(all: KeyStatus[]) {
    return all.flatMap(({ status }) => rowsOfStatus(status))
        .sort((a, b) => a.card.time - b.card.time);
}

/** Those that a raid here is not known to leave. A misread roll is worthless anyway. */
export function rowsAtRisk(rows: CardRow[]) {
    return rows.filter(({ card, roll }) =>
        ["nowhere", "unknown"].includes(card.after_raid) && !roll?.misread);
}

/** The routine carries each card away on the evening of its day. */
export function isTripOverdue(rows: CardRow[]) {
    return rowsAtRisk(rows).some((one) => one.daysAgo !== 0);
}
