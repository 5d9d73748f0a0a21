// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screens for members and trustees (web/people.js) in the app: how it gets the stick with the
// key folder, and the keepers. web/window_people.js is the window's counterpart.
"use strict";

/* global _, addJobs, addWay, allowWriting, askFolder, askKeepers, askKey, big, dropFolder, heading,
   moment, rescan, say, thePeople, within, world */
/* exported peopleHost */

addWay({
    start: thePeople, order: 30, writes: true, title: () => _("Be a member or a trustee"),
    about: () => _("Join a production, approve a request, sign, or vote."),
});

addJobs({
    // Without --now and --vouch, a text that waits is refused before its files are compared.
    "try-watched": { is: [],
        words: ["approve", "--dry-run", "--now", "--vouch", "--watched={disk}", "--", "{id}"] },
});

/**
 * @param {Told} disk
 * @param {boolean} fresh
 */
function unfitStick(disk, fresh) {
    if (disk.keepers > 0)
        return say(_("%s is a keeper. Keep your key apart from the film."), disk.name);
    if (fresh)
        return disk.homes.length > 0 &&
            say(_("%s has a key already. Choose another stick, or a new folder."), disk.name);
    if (disk.homes.length > 1)
        return say(_("%s has several keys. Choose the folder of one of them."), disk.name);
    return disk.homes.length === 0 &&
        say(_("No key was found in %s. Choose the USB stick, or the key's folder."), disk.name);
}

/** The stick that was chosen last. */
let ownStick = /** @type {Told | undefined} */ (undefined);

/**
 * @param {boolean} fresh for a new key
 * @returns {Promise<any>} the key folder's path; -1: back
 */
async function chooseOwnStick(fresh) {
    const disk = await askFolder("stick", () => fresh
        ? [heading(_("Choose a USB stick for your new key")),
            big(_("The key stays on the stick. Nothing is stored on this computer."))]
        : [heading(_("Choose the USB stick with your key"))],
    { write: true, refuse: (one) => unfitStick(one, fresh) });
    if (disk === -1)
        return -1;
    ownStick = disk;
    return fresh ? disk.path + "/safelight" : disk.homes[0].path;
}

/** A key in memory would lose the answers that wait in it. */
function keysOnSticks() {
    return world.keys.filter((key) => !key.kit && !key.memory);
}

/** @param {(folder: string) => Promise<Told>} compare */
async function chooseWatched(compare) {
    const disk = await askFolder("watched", () => [
        heading(_("Choose the folder with the film that you watched"))], { hiddenNames: true });
    if (disk === -1)
        return undefined;
    moment();
    const answer = await compare(disk.path);
    dropFolder(disk);
    return answer;
}

const peopleHost = {
    chooseStick: chooseOwnStick,
    /** @type {(fits?: (key: Told) => boolean) => Promise<any>} -1: back */
    chooseKey: (fits = () => true) => askKey(() => keysOnSticks().filter(fits),
        () => [heading(_("Choose the USB stick with your key"))], true),
    /** @type {(always?: boolean) => Promise<any>} -1: back */
    chooseKeepers: async (always) => await askKeepers(always) === -1 ? -1 : allowWriting(),
    mayWrite: () => allowWriting(),
    lookAgain: async () => ownStick && within(rescan(ownStick)),
    /** @type {typeof chooseWatched | undefined} */
    chooseWatched,
};
