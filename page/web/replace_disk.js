// SPDX-License-Identifier: GPL-3.0-or-later
//
// Replaces a dead keeper by a new disk, or only adds one: `keeper lost`, then `keeper add`. Nothing
// is changed before the disk has passed its write test and `keeper add --dry-run` has succeeded.
"use strict";

/* global _, alias, amount, back, big, button, bytesOf, diskNote, diskWarnings, field, form,
   heading, make, moment, named, noAlias, pathOf, picture, proposedKeeperName, question, readers,
   roomy, run, say, shelfOf, startJob, submit, trouble, typed, unmountedDisks, warning, world,
   wrong */
/* exported replaceDisk */

/**
 * @param {Told} status
 * @returns {Promise<Told | null | -1>} null: none is replaced; -1: back
 */
function askDeadKeeper(status) {
    const keepers = status.keepers.filter((/** @type {Told} */ one) => !one.lost);
    return question("dead-keeper", (done) => [heading(_("Which keeper is dead or gone for ever?")),
        big(_("A disk that is only unplugged does not need to be replaced.")),
        keepers.map((/** @type {Told} */ one) => make("p", {},
            button("keeper-" + one.name, named(one.name), () => done(one)),
            one.away && _("not connected"))),
        make("p", {}, button("only-add", _("None: only add a disk"), () => done(null))),
        back(done)]);
}

/**
 * Whoever takes the new disk must get neither a second shard nor the key.
 * @param {number} bytes that it must have free
 * @returns {Promise<Told | -1>}
 */
function askNewDisk(bytes) {
    const usable = () => roomy().filter((disk) => disk.keepers === 0 && disk.free_bytes >= bytes &&
        !readers().some((key) => key.disk?.path === disk.path));
    return question("new-disk", (done) => [heading(_("Plug in the new disk, and choose it")),
        big(say(_("It needs %s of free space."), amount(bytes))),
        shelfOf(world.disks.map((disk) => usable().includes(disk)
            ? picture(disk, diskNote(disk), { onclick: () => done(disk) })
            : picture(disk, diskNote(disk) || _("too small for footage")))),
        unmountedDisks(), back(done)]);
}

/**
 * @param {Told} status
 * @param {Told | null} dead
 * @param {Told} disk
 * @returns {Promise<string | -1>} the new keeper's name
 */
async function confirmNewKeeper(status, dead, disk) {
    const taken = (/** @type {string} */ name) =>
        status.keepers.some((/** @type {Told} */ one) => one.name === name);
    /** @type {(() => string) | undefined} */
    let problem;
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

/**
 * @param {Told} status
 * @param {Told} key
 */
async function replaceDisk(status, key) {
    const SHARD_BYTES = 4 * 2 ** 20, ENTRY_BYTES = 65536;
    const packs = status.rolls.reduce(
        (/** @type {number} */ sum, /** @type {Told} */ roll) => sum + roll.packs, 0);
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
