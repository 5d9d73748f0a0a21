// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screens for members and trustees (people.js) in the window, which sees all disks by itself.
// page/app/people.js is the app's counterpart.
"use strict";

/* global _, back, big, blankDisks, button, chooseKey, go, heading, lookAround, moment, nameOf,
   picture, question, readers, run, say, shelfOf, tell, thePeople, unmountedDisks, within, world,
   wrong */
/* exported peopleHost */

/**
 * @param {boolean} fresh for a new key
 * @param {string} without the disk that was chosen before, and has no key
 * @returns {Promise<any>} the disk's path; -1: back
 */
function askOwnStick(fresh, without) {
    const hasKey = (/** @type {Told} */ disk) => world.keys.some((key) =>
        key.paths.home === disk.path + "/safelight");
    return question("stick", (done) => [heading(fresh ? _("Choose a USB stick for your new key")
        : _("Choose the USB stick with your key")),
    wrong(without && say(_("No key was found in %s. Choose the USB stick, or the key's folder."),
        nameOf(without))),
    shelfOf(blankDisks().filter((disk) => disk.keepers === 0).map((disk) => fresh && hasKey(disk)
        ? picture(disk, _("has a key already"))
        : picture(disk, "", { onclick: () => done(disk.path) }))),
    unmountedDisks(), back(done)]);
}

/**
 * `person new` would silently make a new key on a stick that has none. A key without a production
 * is not in `world.keys`, so a dry run looks for it, and exits with 3 if there is none.
 * @param {boolean} fresh for a new key
 * @returns {Promise<any>} the key folder's path; -1: back
 */
async function chooseOwnStick(fresh) {
    for (let disk = ""; ;) {
        const chosen = await askOwnStick(fresh, disk);
        if (chosen === -1)
            return -1;
        disk = chosen;
        const stick = disk + "/safelight", upload = /** @type {any} */ (new Blob(["\n"]));
        moment();
        if (fresh || (await run("try-join-member", { stick, upload })).exit !== 3)
            return stick;
    }
}

const peopleHost = {
    chooseStick: chooseOwnStick,
    /** @type {(fits?: (key: Told) => boolean) => Promise<any>} */
    chooseKey: (fits = () => true) => chooseKey(() => readers().filter(fits), "no-own-key", () => [
        heading(_("Choose the USB stick with your key")), unmountedDisks(),
        button("back", _("Back"), () => go(thePeople), "link")]),
    /** @type {(always?: boolean) => Promise<any>} -1: back */
    chooseKeepers: async (always) => always && tell("plug-keeper", () => [
        heading(_("Connect a keeper")), big(_("Plug in a keeper's disk, or check the network."))]),
    /** @type {() => Promise<any>} -1: back */
    mayWrite: async () => true,
    lookAgain: () => within(lookAround()),
    /** @type {((compare: (folder: string) => Promise<Told>) => Promise<any>) | undefined} */
    chooseWatched: undefined, // the window cannot choose a folder on a disk
};
