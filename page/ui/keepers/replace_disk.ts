// SPDX-License-Identifier: GPL-3.0-or-later
//
// Replaces a dead keeper by a new disk, or only adds one: `keeper lost`, then `keeper add`. Nothing
// is changed before the disk has passed its write test and `keeper add --dry-run` has succeeded.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { diskWarnings, unmountedDisks } from "../backup/disk_trouble";
import { back, button, field, form, submit, typed } from "../core/controls";
import { diskNote, diskPicture, proposedKeeperName, roomy, shelfOf } from "../core/disks";
import { run } from "../core/jobs";
import { readers } from "../core/keys";
import { trouble } from "../core/messages";
import { big, heading, warning, wrong } from "../core/parts";
import { bytesOf, pathOf } from "../core/paths";
import { moment, question } from "../core/screen";
import { alias, amount, named, noAlias, say } from "../core/text";
import { type Told } from "../core/told";
import { world } from "../core/world";
import { startJob } from "./keepers";

/** @returns null: none is replaced; -1: back */
function askDeadKeeper(status: Told): Promise<Told | null | -1> {
    const keepers = status.keepers.filter((one: Told) => !one.lost);
    return question("dead-keeper", (done) => [heading(_("Which keeper is dead or gone for ever?")),
        big(_("A disk that is only unplugged does not need to be replaced.")),
        keepers.map((one: Told) => make("p", {},
            button("keeper-" + one.name, named(one.name), () => done(one)),
            one.away && _("not connected"))),
        make("p", {}, button("only-add", _("None: only add a disk"), () => done(null))),
        back(done)]);
}

/**
 * Whoever takes the new disk must get neither a second shard nor the key.
 * @param bytes that it must have free
 */
function askNewDisk(bytes: number): Promise<Told | -1> {
    const usable = () => roomy().filter((disk) => disk.keepers === 0 && disk.free_bytes >= bytes &&
        !readers().some((key) => key.disk?.path === disk.path));
    return question("new-disk", (done) => [heading(_("Plug in the new disk, and choose it")),
        big(say(_("It needs %s of free space."), amount(bytes))),
        shelfOf(world.disks.map((disk) => usable().includes(disk)
            ? diskPicture(disk, diskNote(disk), { onclick: () => done(disk) })
            : diskPicture(disk, diskNote(disk) || _("too small for footage")))),
        unmountedDisks(), back(done)]);
}

/** @returns the new keeper's name */
async function confirmNewKeeper(status: Told, dead: Told | null, disk: Told): Promise<string | -1> {
    const taken = (name: string) =>
        status.keepers.some((one: Told) => one.name === name);
    let problem: (() => string) | undefined;
    for (;;) {
        const name = await question("new-keeper", (done) => [
            form("new-keeper", () => done(alias(typed("keeper"))),
                heading(say(_("Use the disk %s as a keeper?"), disk.name)),
                big(_("The disk is filled from the other keepers. Nothing is deleted.")),
                dead && warning(say(_("The keeper %s will no longer be counted."), dead.name)),
                diskWarnings([disk]), wrong(problem?.()),
                field("keeper", _("Name of the new keeper"), { value: proposedKeeperName(disk) }),
                submit(_("Fill the disk")), back(done))]);
        if (name === -1 || (name !== "" && !taken(name)))
            return name;
        problem = name === "" ? noAlias : () => _("Another keeper already has this name.");
    }
}

export async function replaceDisk(status: Told, key: Told) {
    const SHARD_BYTES = 4 * 2 ** 20, ENTRY_BYTES = 65536;
    const packs = status.rolls.reduce(
        (sum: number, roll: Told) => sum + roll.packs, 0);
    const dead = await askDeadKeeper(status);
    const disk = dead === -1 ? -1
        : await askNewDisk(packs * SHARD_BYTES + status.entries * ENTRY_BYTES);
    const name = dead === -1 || disk === -1 ? -1 : await confirmNewKeeper(status, dead, disk);
    if (dead === -1 || disk === -1 || name === -1)
        return;
    const added = { keeper: bytesOf(name), disk: disk.path };
    moment(() => _("Leave all disks plugged in"));
    let answer = await run("test-disk", { disk: disk.path });
    if (answer.exit === 0)
        answer = await run("try-add-keeper", added, key);
    if (answer.exit === 0 && dead)
        answer = await run("lose-keeper", { keeper: pathOf(dead, "name") }, key);
    await (answer.exit === 0 ? startJob("add-keeper", added, key)
        : trouble(() => _("No keeper was changed"), answer));
}
