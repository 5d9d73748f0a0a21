// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the table of copies in `status`. The program decides where each card is and what a loss
// would leave, and the screens only show it (AWAY-8).

import { type CardCopies, type Keeper, type Status } from "./status";

export function whereaboutsOf({ copies }: Status, { name }: Pick<Keeper, "name">) {
    return copies.keepers.find((one) => one.name === name);
}

export function copyAt({ copies }: Status, card: CardCopies, { name }: Pick<Keeper, "name">) {
    return card.copies[copies.keepers.findIndex((one) => one.name === name)] ?? "unknown";
}

/** The rolls without those of proxy clips. One that was given up has no row in the table. */
export function cardRolls(status: Status) {
    const proxies = new Set(status.parcel_rolls.map((roll) => roll.proxy && roll.number));
    const cards = new Map(status.copies.cards.map((card) => [card.number, card]));
    return status.rolls.filter((roll) => !proxies.has(roll.number))
        .map((roll) => ({ ...roll, card: cards.get(roll.number) }));
}

export type CardRoll = ReturnType<typeof cardRolls>[number];
