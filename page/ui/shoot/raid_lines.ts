// SPDX-License-Identifier: GPL-3.0-or-later
//
// Puts each possible raid and its advice into sentences. The program computes all numbers
// (src/common/base/raid_plan.h).

import { type Content, make } from "../../common/dom";
import { _, digits } from "../../common/language";
import { small, tile } from "../core/parts";
import { type Raid } from "../core/status";
import { facts, listed, say } from "../core/text";

/** The part that `status` and `setup` have in common. */
export interface RaidFacts {
    raids: Raid[];
    keepers: { name: string, lost?: boolean, away?: boolean }[];
    need: number;
    /** Some cards have arrived in parcels. */
    hasCopyAbroad?: boolean;
}

function raidName(raid: Raid) {
    if (raid.what === "machine")
        return _("This laptop, and what is plugged into it");
    if (raid.what === "country")
        return say(_("Everything in %s"), raid.name);
    // The name of a device may be the system's, such as "sdc".
    return raid.what === "operator" ? say(_("Everything at %s"), raid.name)
        : say(_("The disk %s"), listed(raid.keepers));
}

/** @param need keepers restore the film */
export function oneKeeperWarning(need: number) {
    return need === 1 && make("p", {},
        _("One keeper and a key that can read the film are enough to see it. Store them apart."));
}

/** Only all of these steps together remove the danger. */
function raidAdvice(raid: Raid) {
    const step = (count: number, sentence: string, more?: Content) =>
        count > 0 && make("li", {}, say(sentence, count), " ", more);
    return make("ul", {},
        step(raid.move_disks, _("Disks to keep in another place, each with every roll: %s."),
            raid.move_disks > 1 && _("Use a different place for each.")),
        step(raid.update_keepers, _("Other keepers to connect and bring up to date: %s.")),
        step(raid.add_keepers, _("Keepers to add out of this raid's reach: %s.")),
        step(raid.add_on_set, _("Too few keepers then remain for a backup. Disks to add on set: %s.")));
}

function dangerBox(raid: Raid, { keepers, need, hasCopyAbroad }: RaidFacts) {
    const active = keepers.filter((one) => !one.lost);
    // An absent keeper may hold some of the rolls, or more than it did when it was last seen.
    const outcome = active.some((one) => one.away) ? _("footage could be lost.")
        : hasCopyAbroad ? _("only what has arrived abroad would remain.")
            : _("the film would be lost.");
    return make("div box row raid", {}, tile("alert", "bad"),
        make("div grow", {}, make("b", {}, raidName(raid), ": ", outcome),
            small(say(_("Keepers taken: %s."), listed(raid.keepers) || digits(0)), " ",
                say(_("Keepers left: %s of %s. Needed: %s."), raid.left, active.length, need)),
            raidAdvice(raid)));
}

/** One box for each raid that could lose the film. The others share a box for each outcome. */
export function raidLines(status: RaidFacts): Content {
    // A disk may be all that a country has. Such a raid is shown once.
    const raids = status.raids.filter((raid, i, all) => raid.what === "machine" || all.findIndex(
        (one) => one.what !== "machine" && String(one.keepers) === String(raid.keepers)) === i);
    const survived = raids.filter((raid) => raid.suffice && !raid.uncertain);
    const uncertain = raids.filter((raid) => raid.uncertain);
    return [raids.map((raid) => !raid.suffice && dangerBox(raid, status)),
        uncertain.length > 0 && make("div box row raid", {}, tile("alert", "warn"),
            make("div grow", {}, make("b", {}, _("Not known to survive")),
                small(facts(...uncertain.map(raidName))))),
        survived.length > 0 && make("div box row raid survived", {}, tile("shield"),
            make("div grow", {},
                make("b", {}, _("If one of these is taken, the film would survive.")),
                small(facts(...survived.map(raidName)))))];
}
