// SPDX-License-Identifier: GPL-3.0-or-later
//
// What Home says about an earlier raid.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { row, tile } from "../core/parts";
import { type Status } from "../core/status";
import { listed, say } from "../core/text";
import { continueRaidPath } from "./path";
import { hasTooFewDisks, lostKeepers } from "./state";
import { mayHaveLostRolls, skippedNames } from "./survivors";

const NAMED_ROLLS = 4;

/** After the last day of a shoot, all kits may be revoked on purpose, so that alone is no alarm. */
export function raidPathStep(status: Status) {
    return status.administrator && (hasTooFewDisks(status) ||
        (status.needs_kit === true && lostKeepers(status).length > 0)) &&
        { name: "raid-path", sign: "alert" as const, title: _("Finish the steps after the loss"),
            text: hasTooFewDisks(status) ? _("Too few disks are left to make a card safe.")
                : _("No kit can make a card safe."),
            label: _("Continue"), act: continueRaidPath };
}

function reminder(does: string, title: Content, text: Content, label: string) {
    return make("section card list", { id: "raid-reminder" },
        row(tile("alert", "warn"), title, text, button(does, label, continueRaidPath)));
}

/** New disks are up to date with what survived, which must not pass for the whole film. */
export function raidReminder(status: Status): Content {
    if (status.known_only || !status.can_read || raidPathStep(status))
        return false;
    if (status.administrator && status.needs_kit)
        return reminder("continue-raid", _("No kit can make a card safe."), "", _("Continue"));
    const skipped = skippedNames(status);
    return mayHaveLostRolls(status) && reminder("survivors", skipped.length === 0
        ? _("Rolls that were only on the lost disks are not listed")
        : say(_("Probably lost with the disks: %s"), listed(skipped.length > NAMED_ROLLS
            ? [...skipped.slice(0, NAMED_ROLLS), "…"] : skipped)),
    "", _("What survives"));
}
