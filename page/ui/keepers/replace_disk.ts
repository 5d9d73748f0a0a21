// SPDX-License-Identifier: GPL-3.0-or-later
//
// Replaces a dead keeper by a new disk, or only adds a keeper, with `keeper add`.
// Nothing is changed before the disk has passed its test and `keeper add --dry-run` has succeeded.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button, choice, field, form, submit, typed } from "../core/controls";
import { proposedKeeperName } from "../core/disks";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { mayChangeKeepers } from "../core/navigation";
import { big, heading, soft, warning, wrong } from "../core/parts";
import { bytesOf, pathOf } from "../core/paths";
import { type Back, BACK, draw, moment, question } from "../core/screen";
import { type Keeper, type Status } from "../core/status";
import { alias, amount, named, noAlias, say } from "../core/text";
import { warnedOf } from "../core/warnings";
import { type Disk, world } from "../core/world";
import { diskTestOffer } from "../erase/erase";
import { codeCheck, explainFailure } from "../people/parts";
import { builtInWarnings, diskWarnings } from "../shoot/disk_trouble";
import { addSet } from "./new_set";
import { canReachServers, otherKeyButton, taskWithStatus } from "./parts";
import { addRemoteKeeper } from "./remote_keeper";
import { activeKeepers, keeperFacts, keeperIcon, rotationDisk } from "./rows";
import { isKeeperJobRunning, startKeeperJob } from "./runs";

const SHARD_BYTES = 4 * 2 ** 20; // SL_SHARD_BYTES
export const ENTRY_BYTES = 65536; // SL_STORED_ENTRY_BYTES

/** A newly appointed administrator's key takes that role only with its first such command. */
export async function mayAddKeeper(key: Key, status: Status) {
    if (!status.administrator && await question<true | Back>("not-administrator", (done) => [
        heading(_("Only the administrator can add a keeper")),
        big(_("Ask the administrator, or open the film with the administrator's key.")),
        actions(otherKeyButton("main"), status.quorum > 0 &&
            button("appointed", _("The trustees have appointed me"), () => done(true)),
        back(done))]) === BACK)
        return false;
    return !isKeeperJobRunning(key) && mayChangeKeepers();
}

export function keeperNameProblem(name: string, others: { name: string }[]) {
    return name === "" ? noAlias()
        : others.some((one) => one.name === name) && _("Another keeper already has this name.");
}

/** Returns the new keeper's name. */
function confirmNewKeeper(status: Status, disk: Disk, dead?: Keeper) {
    let name: string | undefined;
    const problem = () => name !== undefined && keeperNameProblem(name, status.keepers);
    return question<string | Back>("new-keeper", (done) => form("new-keeper", () => {
        name = alias(typed("keeper"));
        return problem() ? draw() : done(name);
    }, heading(say(_("Use the disk %s as a keeper?"), disk.name)),
    big(_("The disk is filled from the other keepers. Nothing is deleted.")),
    dead && !dead.lost && warning(
        say(_("The keeper %s will no longer be counted."), dead.name),
        !dead.away && [" ", _("It is still connected. Check that you chose the right keeper.")]),
    status.left < status.need && !status.received_copy &&
        warning(_("Some data cannot be rebuilt from the connected keepers.")),
    diskWarnings([disk]), builtInWarnings([disk]),
    field("keeper", _("Name of the new keeper"), { value: proposedKeeperName(disk) }),
    make("div", { id: "name-problem" }, wrong(problem())),
    world.choosesDisks && codeCheck("separate", _("No other keeper is on this disk.")),
    actions(submit(_("Fill the disk")), back(done))));
}

/** Whoever adds a disk because the others are full expects room for the next card (SHOOT-8). */
function askWithoutRoom(name: string) {
    return question<"new-set" | "fill" | Back>("no-room-left", (done) => [
        heading(say(_("%s would be filled with the earlier rolls"), name)),
        choice("disks-full", "plus", _("The disks are full"), _("Continue the film on new disks"),
            () => done("new-set"), true),
        choice("fill", "disk", _("Fill the disk"), _("This adds a copy, but no room."),
            () => done("fill")),
        back(done)]);
}

/** The disk joins the set of `dead`. Without `dead`, it is added to the set in use (SHOOT-7). */
async function fillNewDisk(key: Key, status: Status, dead?: Keeper) {
    const set = (dead && rotationDisk(status, dead)?.set) || status.rotation?.set;
    const bytes = status.rolls.filter((roll) => roll.set === set)
        .reduce((sum, roll) => sum + roll.packs * SHARD_BYTES, status.entries * ENTRY_BYTES);
    const disk = await host.keepers.chooseNewDisk(() => [
        heading(_("Plug in the new disk, and choose it")),
        big(say(_("It needs %s of free space."), amount(bytes))),
        !dead && soft(_("This adds a copy, but no room. For more room, click “The disks are full”.")),
        dead?.away && soft(dead.lost
            ? _("If you need a socket, eject and unplug a new disk that is already filled.")
            : _("A disk that is only unplugged does not need to be replaced.")),
        diskTestOffer()],
    bytes);
    const name = disk === BACK ? BACK : await confirmNewKeeper(status, disk, dead);
    if (disk === BACK || name === BACK)
        return;
    const added = { keeper: bytesOf(name), disk: disk.path, old: dead && pathOf(dead, "name") };
    moment(() => _("Leave all disks plugged in"));
    let answer = await host.keepers.testDisk(disk);
    if (answer.exit === 0)
        answer = await run("try-add-keeper", added, key);
    // The app cannot measure a new disk, so it judges by the others.
    const lacksRoom = warnedOf(answer, "fill-leaves-no-room") ||
        (world.choosesDisks && !dead && status.rotation?.few_cards_left);
    if (answer.exit === 0 && lacksRoom) {
        const wanted = await askWithoutRoom(name);
        if (wanted === "new-set")
            await addSet(key, status);
        if (wanted !== "fill")
            return;
    }
    if (answer.exit !== 0) {
        await explainFailure(() => _("No keeper was changed"), answer);
        return;
    }
    const begun = await startKeeperJob("add-keeper", added, key);
    if (begun)
        host.keepers.rescanAfter(begun, disk);
}

export async function replaceKeeper(key: Key, status: Status, dead?: Keeper) {
    if (await mayAddKeeper(key, status))
        await fillNewDisk(key, status, dead);
}

export function replaceDisk(key: Key) {
    return taskWithStatus(key, async (status) => {
        const keepers = activeKeepers(status).sort((a, b) => Number(b.away) - Number(a.away));
        const dead = await question<Keeper | Back>("dead-keeper", (done) => [
            heading(_("Which keeper is dead or gone for ever?")),
            big(_("A disk that is only unplugged does not need to be replaced.")),
            keepers.map((one) => choice("dead-" + one.name, keeperIcon(one), named(one.name),
                keeperFacts(status, one), () => done(one))), back(done)]);
        if (dead !== BACK)
            await replaceKeeper(key, status, dead);
    });
}

export function addKeeper(key: Key) {
    return taskWithStatus(key, async (status) => {
        if (!await mayAddKeeper(key, status))
            return;
        const kind = !canReachServers() ? "disk"
            : await question<"disk" | "server" | Back>("keeper-kind", (done) => [
                heading(_("Add a keeper")),
                choice("add-disk", "disk", _("Add a disk"),
                    _("The disk is filled from the other keepers. Nothing is deleted."),
                    () => done("disk")),
                choice("add-server", "globe", _("Add a keeper on the internet"),
                    _("Nextcloud, WebDAV, SFTP and S3 all work."), () => done("server")),
                back(done)]);
        if (kind === "disk")
            await fillNewDisk(key, status);
        else if (kind === "server")
            await addRemoteKeeper({ key, list: status });
    });
}
