// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows what each possible raid would take, in the window and in the app.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { listed, say } from "../core/text";
import { type Told } from "../core/told";

function raidName(raid: Told) {
    if (raid.what === "machine")
        return _("This laptop, and what is plugged into it");
    if (raid.what === "country")
        return say(_("Everything in %s"), raid.name);
    return say(raid.what === "operator" ? _("Everything at %s") : _("The disk %s"), raid.name);
}

/** @param need keepers restore the film */
export function oneKeeperWarning(need: number) {
    return need === 1 && make("p", {},
        _("One keeper and a key that can read the film are enough to see it. Store them apart."));
}

/** The command computes the numbers (src/common/base/raid_plan.h). */
function raidAdvice(raid: Told) {
    return [[raid.move_disks, _("Disks to keep in another place, each with every roll: %s.")],
        [raid.update_keepers, _("Other keepers to connect and bring up to date: %s.")],
        [raid.add_keepers, _("Keepers to add out of this raid's reach: %s.")],
        [raid.add_on_set, _("Too few keepers then remain for a backup. Disks to add on set: %s.")],
    ].map(([count, sentence]) => count > 0 && make("p", {}, say(sentence, count)));
}

function raidLine(raid: Told, status: Told) {
    const all = status.keepers.filter((one: Told) => !one.lost).length;
    return make(raid.suffice ? "div raid" : "div tape", {},
        make("p", {}, make("b", {}, raidName(raid)), ": ",
            raid.suffice ? _("the film would survive.") : _("the film would be lost.")),
        make("p", {}, raid.keepers.length > 0 &&
            [say(_("Keepers taken: %s."), listed(raid.keepers)), " "],
            say(_("Keepers left: %s of %s. Needed: %s."), raid.left, all, status.need)),
        raidAdvice(raid));
}

/**
 * One box for each raid; those that would lose the film come first.
 * @param status from `status` or `setup`: its `raids`, `keepers` and `need`
 */
export function raidLines(status: Told) {
    const raids = [...status.raids].sort((a, b) => a.suffice - b.suffice).filter((raid, i, all) =>
        raid.what === "machine" || // the others once, though a disk may be all of its country
        all.findIndex((one) => String(one.keepers) === String(raid.keepers)) === i);
    return raids.map((raid) => raidLine(raid, status));
}
