// SPDX-License-Identifier: GPL-3.0-or-later
//
// Proposes the name of a card in the app. A kit knows only the names in this page's memory (P1).

import { type Run } from "../core/world";
import { type CardTraits, colourOf, notesOf, offloads, rollOf, verdictOf } from "../shoot/cards";

/** Latin, Arabic or Persian digits. The code point of each zero is a multiple of 16. */
const LAST_NUMBER = /[0-9\u0660-\u0669\u06f0-\u06f9]+$/;

/** "A010" follows "A009", in the same script. */
function followingName(name: string) {
    return name.replace(LAST_NUMBER, (number) => {
        const zero = number.charCodeAt(0) - number.charCodeAt(0) % 16;
        const value = BigInt([...number].map((digit) => digit.charCodeAt(0) % 16).join(""));
        return String(value + BigInt(1)).padStart(number.length, "0")
            .replace(/\d/g, (digit) => String.fromCharCode(zero + Number(digit)));
    });
}

/**
 * A card that comes again keeps its name. If its clips have none, a card follows the last one of
 * its kind, unless that has failed: this may be the same card with more clips. A folder that has
 * failed keeps its name although its files have changed.
 * @param chosen the name of the card's top folder
 */
export function proposedRollName({ kind, contents }: CardTraits, reel: string | undefined,
    chosen: string) {
    const cards = offloads().reverse();
    const traitsOf = (one: Run) => notesOf(one).traits.get(rollOf(one));
    const folder = cards.find((one) => traitsOf(one)?.folder === chosen);
    const same = folder && verdictOf(folder) && colourOf(folder) === "red" ? folder
        : cards.find((one) => traitsOf(one)?.contents === contents);
    const last = cards.find((one) => traitsOf(one)?.kind === kind);
    let name = last?.name ?? "";
    if (same || reel)
        return same?.name ?? reel;
    if (!last || !LAST_NUMBER.test(name) || (verdictOf(last) && colourOf(last) === "red"))
        return undefined;
    do
        name = followingName(name);
    while (cards.map(rollOf).includes(name));
    return name;
}
