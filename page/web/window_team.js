// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the team's screens (team*.js) do differently in the window. page/app/team.js is the app's
// counterpart.
"use strict";

/* global _, addRemoteKeeper, back, big, bytesOf, changeCredentials, chooseKey, comeBackButton,
   diskNote, go, heading, keyOf, laptopPassphrase, lookAround, moment, never, oldKitNames, oldKits,
   pathOf, picture, question, readers, replaceDisk, run, shelfOf, sticks, theHealth, theTeam,
   trouble, unmountedDisks, within, world, writing */
/* exported teamHost */

/** @param {Told} answer of `status` or `seized` */
function noteOldKits(answer) {
    for (const name of oldKitNames(answer))
        oldKits.add(name + ".kit");
    if (writing.key?.kit && oldKits.has(writing.key.name))
        writing.key = undefined;
}

/**
 * The kit gets a name that no kit has had, so the old one can still send what waits for it.
 * @param {Told} locker a replaced one, as `seized` reports it
 * @param {Told[]} holders
 * @param {Told} home
 * @returns {Promise<Told | undefined>} the new kit
 */
async function newKitHere(locker, holders, home) {
    const passphrase = await laptopPassphrase(home.passphrase);
    if (typeof passphrase === "number")
        return undefined;
    const taken = [...holders.map((one) => one.alias + ".kit"),
        ...world.keys.map((one) => one.name)];
    let number = 2;
    while (taken.includes(`${home.name}-${number}.kit`))
        number++;
    moment();
    const made = await run("kit",
        { name: bytesOf(`${home.name}-${number}`), locker: pathOf(locker, "kit_name") },
        home, [passphrase]);
    if (made.exit !== 0)
        return trouble(() => _("The work was not finished"), made).then(() => undefined);
    await within(lookAround());
    writing.key = { ...keyOf({ kit: made.out, kit64: made.out64 }), passphrase,
        lockers: [{ locker: locker.kit_name }] };
    return writing.key;
}

/**
 * A new keeper is filled in the background, and the health screen shows the progress.
 * @param {() => Promise<any>} add
 * @param {Told} key
 */
async function addAndWatchKeeper(add, key) {
    const earlier = world.runs.map((one) => one.run);
    await add();
    if (world.runs.some((one) => one.errand.startsWith("add-") && !earlier.includes(one.run))) {
        go(theHealth, key);
        await never();
    }
}

const teamHost = {
    chooseKey: () => chooseKey(readers, "team-no-key", () => [
        heading(_("Plug in the USB stick with the film's key")), unmountedDisks(),
        comeBackButton()]),
    leave: () => go(theTeam),
    /** @type {(status: Told, key: Told) => Promise<any>} */
    addDisk: (status, key) => addAndWatchKeeper(() => replaceDisk(status, key), key),
    /** @type {Told | undefined} */
    get servers() {
        return world.noRemoteKeepers ? undefined : { add: addRemoteKeeper, changeCredentials };
    },
    noteOldKits,
    newKitHere,
    keepsKits: true,
    /** @type {() => Promise<any>} the disk; -1: back */
    chooseKitStick: () => question("kit-stick", (done) => [
        heading(_("Choose a USB stick for the kit")),
        big(_("Use a stick that holds neither a key nor the film.")),
        shelfOf(world.disks.map((disk) => sticks().includes(disk)
            ? picture(disk, "", { onclick: () => done(disk) }) : picture(disk, diskNote(disk)))),
        unmountedDisks(), back(done)]),
    /** @param {Told} place of a new kit */
    async noteKit(place) {
        if (place.job === "kit-here") // or the next card would use the earlier kit unasked
            writing.key = undefined;
        await within(lookAround());
    },
};
