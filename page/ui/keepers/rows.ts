// SPDX-License-Identifier: GPL-3.0-or-later
//
// One row for each keeper: whether it is connected, where it is, and what it lacks.

import { type Content, make } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { diskOf } from "../core/disks";
import { pill, progressBar, small, tile } from "../core/parts";
import { pathOf } from "../core/paths";
import { type Keeper, type Status } from "../core/status";
import { amount, facts, named, say } from "../core/text";
import { world } from "../core/world";
import { type ListedKeeper } from "./answers";
import { canReachServers } from "./parts";

export function activeKeepers(status: Status) {
    return status.keepers.filter((one) => !one.lost);
}

export function isServer(keeper: ListedKeeper) {
    return keeper.kind !== "folder";
}

export function keeperIcon(keeper: ListedKeeper): Icon {
    return isServer(keeper) ? "globe" : "disk";
}

function countedRolls(status: Status) {
    return status.rolls.map((roll) => roll.health).filter((health) => !health.given_up);
}

export function lacksData(status: Status, keeper: Keeper) {
    const index = status.keepers.indexOf(keeper);
    return keeper.lacks_slips + keeper.behind > 0 ||
        countedRolls(status).some((roll) => roll.held[index] < roll.packs);
}

export function hasDamage(status: Status, keeper: Keeper) {
    const index = status.keepers.indexOf(keeper);
    return keeper.lied_shards + keeper.lied_slips > 0 ||
        countedRolls(status).some((roll) => roll.damaged[index] > 0);
}

/** A disk may be mounted somewhere else than at setup, so its device is compared first. */
function diskOfKeeper(keeper: Keeper) {
    const onDevice = world.disks.filter((disk) =>
        disk.keepers > 0 && keeper.disk !== "" && disk.disk === keeper.disk);
    return onDevice.length === 1 ? onDevice[0] : diskOf(pathOf(keeper, "place"));
}

export function connectionText(keeper: Keeper) {
    if (keeper.lost)
        return _("No longer counted");
    if (!isServer(keeper))
        return keeper.away ? _("Not connected") : _("Plugged in");
    return !canReachServers() ? _("Needs Safelight on Linux")
        : keeper.away ? _("Does not answer") : _("Connected");
}

export function keeperFacts(keeper: Keeper) {
    return facts(connectionText(keeper), keeper.country && named(keeper.country),
        keeper.operator && named(keeper.operator));
}

/** The keeper's problem, or else its free space. */
export function keeperBadge(status: Status, keeper: Keeper): Content {
    if (keeper.lost)
        return false;
    if (hasDamage(status, keeper))
        return pill(_("damaged"), "alert", "bad");
    if (keeper.waiting > 0)
        return pill(_("data is waiting"), "clock", "act");
    if (keeper.away)
        return false;
    if (lacksData(status, keeper))
        return pill(_("some data is missing"), "alert", "warn");
    const { all_bytes: all = 0, free_bytes: free = 0 } = diskOfKeeper(keeper) ?? {};
    // A keeper that is away may hold newer rolls.
    const allKnown = status.rolls.length > 0 && !activeKeepers(status).some((one) => one.away);
    return all > 0 ? make("div free-space", {}, small(say(_("%s free"), amount(free))),
        progressBar(all - free, all))
        : allKnown && pill(_("up to date"), "check");
}

export function keeperRow(status: Status, keeper: Keeper, ...buttons: Content[]) {
    return make("div row keeper-line", { "data-keeper": keeper.name, "data-away": keeper.away },
        tile(keeper.lost ? "x" : keeperIcon(keeper)),
        make("div grow", {}, make("b", {}, named(keeper.name)), small(keeperFacts(keeper))),
        keeperBadge(status, keeper), buttons);
}

export function keeperRows(status: Status) {
    return activeKeepers(status).map((keeper) => keeperRow(status, keeper));
}
