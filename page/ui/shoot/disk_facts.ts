// SPDX-License-Identifier: GPL-3.0-or-later
//
// Says where each disk is, what a raid would take, and how many cards still fit.

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { pill } from "../core/parts";
import { disksAt, type RollNumbers, type Rotation, type RotationDisk } from "../core/rotation";
import { listed, say } from "../core/text";

const MANY_CARDS = 1000;

/** A disk that is elsewhere is normal, and gets no warning (SHOOT-4). A server has no such pill. */
export function placePill({ place }: Pick<RotationDisk, "place">): Content {
    return { connected: pill(_("Connected"), "check"), elsewhere: pill(_("Elsewhere"), "pin"),
        stored: pill(_("Stored away"), "pin"), spare: pill(_("Not in use yet"), "clock"),
        lost: pill(_("Lost"), "x", "bad"), server: false }[place];
}

/** What a disk lacked when it was last seen, if anything. */
export function shortfallText({ cards }: RotationDisk): Content {
    return cards.behind > 0 ? say(_("Rolls missing: %s"), cards.behind)
        : cards.unknown > 0 ? say(_("Rolls not known to be here: %s"), cards.unknown)
            : cards.copied > 0 && say(_("Rolls copied, not verified: %s"), cards.copied);
}

function numbersOf({ count, numbers }: RollNumbers) {
    return listed(count > numbers.length ? [...numbers, "…"] : numbers);
}

/** Safelight cannot see where an unplugged disk is, so one sentence states that assumption. */
export function raidSentences(rotation: Rotation): Content[] {
    const { at_risk: lost, uncertain, count: rolls } = rotation.cards;
    const away = disksAt(rotation, "elsewhere");
    return [
        rotation.incomplete &&
            _("Some records cannot be read, so it is unknown which disks hold those rolls."),
        lost.count > 0 && say(_("Rolls that a raid here would destroy (%s of %s): %s."),
            lost.count, rolls, numbersOf(lost)),
        uncertain.count > 0 && say(_("Rolls not known to be verified elsewhere (%s of %s): %s."),
            uncertain.count, rolls, numbersOf(uncertain)),
        rolls > 0 && away.length > 0 &&
            say(_("Not plugged in, so counted as being in another place: %s."), listed(away)),
        rotation.own_rolls_only && rolls > 0 &&
            _("This key knows only its own cards. Any other kit must also update a disk before it leaves."),
    ].filter(Boolean);
}

export function roomText({ cards_left: cards }: Rotation): Content {
    return cards === 0 ? _("No room for another card")
        : cards === 1 ? _("Room for about one more card")
            : cards > 0 && cards < MANY_CARDS && say(_("Room for about %s more cards"), cards);
}
