// SPDX-License-Identifier: GPL-3.0-or-later
//
// Says where each disk is, what it lacks, and how many cards still fit.

import { type Content } from "../../common/dom";
import { _, digits } from "../../common/language";
import { pill } from "../core/parts";
import { type Rotation, type RotationDisk } from "../core/rotation";
import { say } from "../core/text";

const MANY_CARDS = 1000;

/** A disk that is elsewhere is normal, and gets no warning (SHOOT-4). A server has no such pill. */
export function placePill({ place }: Pick<RotationDisk, "place">): Content {
    return { connected: pill(_("Connected"), "check"), elsewhere: pill(_("Elsewhere"), "pin"),
        stored: pill(_("Stored away"), "pin"), spare: pill(_("Not in use yet"), "clock"),
        lost: pill(_("Lost"), "x", "bad"), server: false }[place];
}

/** What a disk lacked when it was last seen. A copy that awaits its read-back is no lack. */
export function shortfallText({ cards }: RotationDisk): Content {
    return cards.behind > 0 ? say(_("Cards missing: %s"), cards.behind)
        : cards.unknown > 0 && say(_("Cards not known to be here: %s"), cards.unknown);
}

/** For the place of a name in a sentence. */
export function cardCount(count: number) {
    return count === 1 ? _("1 card") : _("%s cards").replace("%s", digits(count));
}

/** For any advice to bring a disk. */
export function allDisksWarning(rotation?: Rotation) {
    return Boolean(rotation?.brings_all) &&
        _("While every disk is here, a raid takes the whole film.");
}

export function roomText({ cards_left: cards }: Rotation): Content {
    return cards === 0 ? _("No room for another card")
        : cards === 1 ? _("Room for about one more card")
            : cards > 0 && cards < MANY_CARDS && say(_("Room for about %s more cards"), cards);
}
