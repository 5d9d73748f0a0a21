// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the team's screens (web/team*.js) do differently in the app. web/window_team.js is the
// window's counterpart.
"use strict";

/* global _, addWay, alias, askFolder, askKey, back, big, bytesOf, codeCheck, comeBackButton, draw,
   explainFailure, field, firstScreen, form, go, heading, keysOnSticks, moment, named, noAlias,
   question, rescan, run, say, submit, tell, theTeam, typed, warning, within, wrong */
/* exported teamHost */

addWay({
    start: theTeam, order: 35, writes: true, title: () => _("Manage the team"),
    about: () => _("See people, kits and keepers. Invite, revoke or replace."),
});

/**
 * @param {Told} status
 * @param {Told} key
 */
async function addKeeperFolder(status, key) {
    const disk = await askFolder("new-disk",
        () => [heading(_("Plug in the new disk, and choose it"))],
        { write: true, refuse: (one) => one.keepers + one.homes.length > 0 &&
            [named(one.name), ": ",
                one.keepers > 0 ? _("already stores a film") : _("already holds a key")] });
    let problem = () => "";
    const name = disk === -1 ? -1 : await question("new-keeper", (done) => [
        form("new-keeper", () => {
            const chosen = alias(typed("keeper"));
            if (chosen && !status.keepers.some((/** @type {Told} */ one) => one.name === chosen))
                return done(chosen);
            problem = chosen === "" ? noAlias : () => _("Another keeper already has this name.");
            return draw();
        }, heading(say(_("Use the disk %s as a keeper?"), disk.name)),
        big(_("The disk is filled from the other keepers. Nothing is deleted.")), wrong(problem()),
        field("keeper", _("Name of the new keeper"), { value: alias(disk.name) }),
        codeCheck("separate", _("No other keeper is on this disk.")),
        submit(_("Fill the disk")), back(done))]);
    if (name === -1)
        return;
    moment(() => _("Leave all disks plugged in"));
    const answer = await run("add-keeper", { keeper: bytesOf(name), disk: disk.path }, key);
    await within(rescan(disk));
    // A browser cannot read past the cache, so even a complete copy ends with exit code 7.
    const unverified = answer.exit === 7 && answer.weak > 0;
    await (answer.exit === 0 || unverified
        ? tell("keeper-filled", () => [heading(_("The new keeper is filled")), unverified &&
            warning(_("A browser cannot verify this copy. Eject the disk, and keep the old ones."))
        ])
        : explainFailure(() => _("The work was not finished"), answer));
}

const teamHost = {
    chooseKey: () => askKey(keysOnSticks,
        () => [heading(_("Choose the USB stick with your key")), comeBackButton()], true),
    leave: () => go(firstScreen),
    addDisk: addKeeperFolder,
    /** @type {Told | undefined} */
    servers: undefined, // the app has no network
    /** @type {(answer: Told) => void} */
    noteOldKits: () => {}, // the user chooses the kit for each backup
    /** @type {((locker: Told, holders: Told[], home: Told) => Promise<Told>) | undefined} */
    newKitHere: undefined,
    keepsKits: false, // the app stores nothing on the computer
    /** @type {() => Promise<any>} the disk; -1: back */
    chooseKitStick: () => askFolder("kit-stick",
        () => [heading(_("Choose a USB stick for the kit"))],
        { write: true, refuse: (disk) => disk.keepers + disk.homes.length > 0 &&
            _("Use a stick that holds neither a key nor the film.") }),
    /** @param {Told} place of a new kit */
    async noteKit(place) {
        if (place.disk)
            await within(rescan(place.disk));
    },
};
