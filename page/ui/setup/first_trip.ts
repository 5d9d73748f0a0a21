// SPDX-License-Identifier: GPL-3.0-or-later
//
// Names the disks that go to the safe place at the end of a setup. From the first card on, the
// command names them (core/rotation.ts).

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { diskOf } from "../core/disks";
import { row, tile } from "../core/parts";
import { pathOf } from "../core/paths";
import { type Status } from "../core/status";
import { listed, say } from "../core/text";

/** Together with the servers they can restore the film, and enough stay for a backup. */
function disksToTakeAway({ keepers, need }: Status) {
    const active = keepers.filter((one) => !one.lost);
    const count = need - active.filter((one) => one.far).length;
    // A disk that still lacks entries of the setup must stay to get them.
    const movable = active.filter((one) =>
        !one.far && one.waiting === 0 && !diskOf(pathOf(one, "place"))?.built_in);
    return count > 0 && active.length - count > need ? movable.slice(-count) : [];
}

export function firstTripAdvice(status?: Status) {
    const disks = status?.exit === 0 && status.rolls.length === 0 ? disksToTakeAway(status) : [];
    return disks.length > 0 && make("div box", { id: "first-trip" }, row(tile("disk", "act"),
        say(_("Take %s away."), listed(disks.map((one) => one.name))),
        _("Choose a safe place, away from the set and this laptop.")));
}
