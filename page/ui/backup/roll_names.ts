// SPDX-License-Identifier: GPL-3.0-or-later
//
// Proposes the name of the next roll. A kit knows only the names in this page's memory (P1).

import { session } from "../core/session";
import { colourOf, isCurrent, offloads, rollOf, verdictOf } from "../shoot/cards";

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

/** An unfinished card needs its old name, so the film's rolls then suggest nothing. */
function storedNames() {
    const { key, status } = session;
    return !key || key.kit || !status || status.unfinished > 0 ? []
        : status.rolls.filter((one) => !one.small_copies).map((one) => one.roll);
}

/** After a card has failed, the next one may be the same card, so nothing is proposed. */
export function nextRollName() {
    const last = offloads().pop();
    const used = [...storedNames(), ...offloads().filter((one) => isCurrent(one) ||
        colourOf(one) !== "red").map(rollOf)];
    let name = last?.name ?? used[used.length - 1] ?? "";
    if (!LAST_NUMBER.test(name) || (last && verdictOf(last) && colourOf(last) === "red"))
        return undefined;
    do
        name = followingName(name);
    while (used.includes(name));
    return name;
}
