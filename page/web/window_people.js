// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screens for members and trustees (people.js) in the window, which sees all disks by itself.
// page/app/people.js is the app's counterpart.
"use strict";

/* global _, back, big, blankDisks, button, chooseKey, go, heading, lookAround, picture, question,
   readers, shelfOf, tell, thePeople, unmountedDisks, within, world */
/* exported peopleHost */

/**
 * @param {boolean} fresh for a new key
 * @returns {Promise<any>} the key folder's path; -1: back
 */
function chooseOwnStick(fresh) {
    const hasKey = (/** @type {Told} */ disk) => world.keys.some((key) =>
        key.paths.home === disk.path + "/safelight");
    return question("stick", (done) => [heading(fresh ? _("Choose a USB stick for your new key")
        : _("Choose the USB stick with your key")),
    shelfOf(blankDisks().filter((disk) => disk.keepers === 0).map((disk) => fresh && hasKey(disk)
        ? picture(disk, _("has a key already"))
        : picture(disk, "", { onclick: () => done(disk.path + "/safelight") }))),
    unmountedDisks(), back(done)]);
}

const peopleHost = {
    chooseStick: chooseOwnStick,
    chooseKey: () => chooseKey(readers, "no-own-key", () => [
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
