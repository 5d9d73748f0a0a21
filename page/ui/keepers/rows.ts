// SPDX-License-Identifier: GPL-3.0-or-later
//
// One row for each keeper: whether it is connected, where it is, and what it lacks.

import { type Content, make } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { whereaboutsOf } from "../core/copies";
import { diskOf } from "../core/disks";
import { pill, progressBar, small, tile } from "../core/parts";
import { pathOf } from "../core/paths";
import { type Keeper, type ListedKeeper, type Status } from "../core/status";
import { amount, dateOf, facts, named, say } from "../core/text";
import { world } from "../core/world";
import { shortfallText } from "../shoot/disk_facts";
import { canReachServers } from "./parts";

export function activeKeepers(status: Status) {
    return status.keepers.filter((one) => !one.lost);
}

/** Any other cancelled keeper is blocked. */
function isUnconfirmed({ questions = [] }: Status, keeper: Keeper) {
    return questions.some((one) => one.lines.some((line) => line.values?.keeper === keeper.name));
}

export function hasUnconfirmedKeeper({ questions = [] }: Status) {
    return questions.some((one) => one.about === "keeper");
}

export function isServer(keeper: ListedKeeper) {
    return keeper.kind !== "folder";
}

export function keeperIcon(keeper: ListedKeeper): Icon {
    return isServer(keeper) ? "globe" : "disk";
}

export function rotationDisk({ rotation }: Status, keeper: Keeper) {
    return rotation?.disks.find((disk) => disk.name === keeper.name);
}

/** The set in use comes first, and then the newest. */
export function setNumbers({ rotation }: Status) {
    const all = rotation?.disks.filter((disk) => disk.set > 0 && disk.place !== "lost") ?? [];
    return [...new Set([rotation?.set ?? 1, ...all.map((disk) => disk.set).sort((a, b) => b - a)])];
}

/** Set 0 has the servers that are in every set. */
export function disksOfSet(status: Status, set: number) {
    return activeKeepers(status).filter((one) => (rotationDisk(status, one)?.set ?? 1) === set);
}

export function keepersOfSet(status: Status, set = status.rotation?.set ?? 1) {
    const members = [...disksOfSet(status, set), ...disksOfSet(status, 0)];
    return status.keepers.filter((one) => members.includes(one));
}

export function setTitle({ rotation }: Status, set: number) {
    const inUse = rotation?.set ?? 1;
    return say(set === inUse ? _("Set %s: in use")
        : set < inUse ? _("Set %s: full") : _("Set %s: prepared"), set);
}

export function lacksData(status: Status, keeper: Keeper) {
    return Boolean(keeper.lacks_recovery_record || keeper.lacks_grant) ||
        keeper.lacks_slips + keeper.behind + (rotationDisk(status, keeper)?.cards.behind ?? 0) > 0;
}

export function damagedRolls(status: Status, keeper: Keeper) {
    const index = status.keepers.indexOf(keeper);
    return status.rolls.filter(({ health }) => !health.given_up && health.damaged[index] > 0);
}

export function hasDamage(status: Status, keeper: Keeper) {
    return keeper.lied_shards + keeper.lied_slips + damagedRolls(status, keeper).length > 0;
}

/** A disk may be mounted somewhere else than at setup, so its device is compared first. */
function diskOfKeeper(keeper: Keeper) {
    const onDevice = world.disks.filter((disk) =>
        disk.keepers > 0 && keeper.disk !== "" && disk.disk === keeper.disk);
    return onDevice.length === 1 ? onDevice[0] : diskOf(pathOf(keeper, "place"));
}

function connectionText(status: Status, keeper: Keeper) {
    const place = rotationDisk(status, keeper)?.place;
    if (keeper.cancelled)
        return isUnconfirmed(status, keeper) ? _("Unconfirmed: a thief may have added it")
            : _("Blocked: a thief may have added it");
    if (keeper.lost)
        return _("No longer counted");
    if (keeper.away && whereaboutsOf(status, keeper)?.place === "here")
        return _("Does not answer");
    if (whereaboutsOf(status, keeper)?.blank)
        return _("Perhaps erased");
    if (!isServer(keeper))
        return !keeper.away ? _("Plugged in") : place === "stored" ? _("Stored away")
            : place === "spare" ? _("Not in use yet") : _("Elsewhere");
    return !canReachServers() ? _("Needs Safelight on Linux")
        : keeper.away ? _("Does not answer") : _("Connected");
}

export function keeperFacts(status: Status, keeper: Keeper) {
    const verified = whereaboutsOf(status, keeper)?.place === "gone" || hasDamage(status, keeper)
        ? 0 : rotationDisk(status, keeper)?.verified_at ?? 0;
    return facts(connectionText(status, keeper), keeper.country && named(keeper.country),
        keeper.operator && named(keeper.operator),
        verified > 0 && say(_("verified on %s"), dateOf(verified)),
        (keeper.spot_checked ?? 0) > 0 && _("spot-checked now"));
}

/** The keeper's problem, or else its free space. */
export function keeperBadge(status: Status, keeper: Keeper): Content {
    if (keeper.lost)
        return false;
    if (hasDamage(status, keeper))
        return pill(_("damaged"), "alert", "bad");
    if (keeper.waiting > 0)
        return pill(_("data is waiting"), "clock", "act");
    const disk = rotationDisk(status, keeper), shortfall = disk && shortfallText(disk);
    if (keeper.away) // It is normal that a disk which is elsewhere lacks the newest rolls.
        return shortfall && pill(shortfall);
    if (lacksData(status, keeper))
        return pill(_("some data is missing"), "alert", "warn");
    if (shortfall)
        return pill(shortfall);
    const { all_bytes: all = 0, free_bytes: free = 0 } = diskOfKeeper(keeper) ?? {};
    // A keeper that is away may hold newer rolls.
    const allKnown = status.rolls.length > 0 && !status.known_only &&
        !keepersOfSet(status, disk?.set || undefined).some((one) => one.away);
    return all > 0 ? make("div free-space", {}, small(say(_("%s free"), amount(free))),
        progressBar(all - free, all))
        : allKnown && pill(_("up to date"), "check");
}

export function keeperRow(status: Status, keeper: Keeper, ...buttons: Content[]) {
    return make("div row keeper-line", { "data-keeper": keeper.name, "data-away": keeper.away },
        tile(keeper.lost ? "x" : keeperIcon(keeper)),
        make("div grow", {}, make("b", {}, named(keeper.name)),
            small(keeperFacts(status, keeper))),
        keeperBadge(status, keeper), buttons);
}

/** Grouped by set, if there are several. The servers appear with the set in use. */
export function keeperRows(status: Status, buttons?: (keeper: Keeper) => Content) {
    return setNumbers(status).map((set, i, all) => [
        all.length > 1 && make("h3 set-title", { "data-set": set }, setTitle(status, set)),
        (i === 0 ? keepersOfSet(status) : disksOfSet(status, set))
            .map((keeper) => keeperRow(status, keeper, buttons?.(keeper)))]);
}
