// SPDX-License-Identifier: GPL-3.0-or-later
//
// Brings a disk that was away up to date with `keeper fill`. Any member's key will do.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button } from "../core/controls";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { problemOf } from "../core/messages";
import { goTo } from "../core/navigation";
import { big, heading, soft, warning } from "../core/parts";
import { go, show } from "../core/screen";
import { lookingForRolls, sharedStatus } from "../core/shared_status";
import { type Keeper, type Status } from "../core/status";
import { say } from "../core/text";
import { world } from "../core/world";
import { unmountedDisks } from "../shoot/disk_trouble";
import { taskButton } from "./parts";
import { activeKeepers, damagedRolls, keeperRows, keepersOfSet, rotationDisk } from "./rows";
import { fillKeeper, isKeeperJobRunning, verifyFilm } from "./runs";

/** Whether enough other keepers of its set are connected to fill it from them, or parcels. */
export function canUpdate(status: Status, keeper: Keeper) {
    const set = keepersOfSet(status, rotationDisk(status, keeper)?.set || undefined);
    return !keeper.away &&
        (status.received_copy || set.filter((one) => !one.away).length > status.need);
}

/** Without a spare copy, a repair waits for an absent keeper or decrypts the roll (REPAIR-4). */
function wouldRepairWait(status: Status, keeper: Keeper) {
    const set = keepersOfSet(status, rotationDisk(status, keeper)?.set || undefined);
    const sources = set.filter((one) => !one.away && one !== keeper);
    return (status.health?.next === "fill" && status.health.keeper === keeper.name) ||
        (set.some((one) => one.away) && sources.length === status.need &&
            damagedRolls(status, keeper).some((roll) => !roll.readable));
}

/** For a connected keeper that has damaged data. */
export function repairButton(status: Status, keeper: Keeper, kind = "") {
    return wouldRepairWait(status, keeper)
        ? taskButton("update-" + keeper.name, _("Update"), (key) => fillKeeper(key, keeper), kind)
        : button("repair-" + keeper.name, _("Repair"), () => goTo("keepers", verifyFilm), kind);
}

function updateChoices(status: Status) {
    const update = (keeper: Keeper) => canUpdate(status, keeper) &&
        taskButton("update-" + keeper.name, _("Update"), (key) => fillKeeper(key, keeper));
    const hasSets = status.keepers.some((one) => (rotationDisk(status, one)?.set ?? 0) > 1);
    return [
        big(say(hasSets
            ? _("Plug in the disk that was away, and %s of the other disks of the same set.")
            : _("Plug in the disk that was away, and %s of the disks with the newest cards."),
        status.need)),
        !activeKeepers(status).some((keeper) => canUpdate(status, keeper)) &&
            warning(_("Too few keepers are connected")),
        make("div list", {}, keeperRows(status, update)),
        soft(_("The disk is filled from the other keepers. Nothing is deleted."))];
}

export function updateDisk(key: Key): void {
    if (isKeeperJobRunning(key))
        return goTo("keepers");
    const chooseMore = () => go(() => host.chooseKeepers(true).then(() => updateDisk(key)));
    return show("update-disk", () => {
        const { status, fresh } = sharedStatus(key, false);
        return [heading(_("Update a disk")), unmountedDisks(),
            status && (status.exit === 0 ? updateChoices(status) : problemOf(status)),
            !fresh && lookingForRolls(),
            actions(world.choosesDisks &&
                button("connect", _("Choose more keepers' disks"), chooseMore),
            back(() => goTo("keepers")))];
    });
}
