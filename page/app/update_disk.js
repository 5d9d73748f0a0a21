// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks for the disks and the key folder that web/update_disk.js needs.
"use strict";

/* global _, addWay, allowWriting, askKeepers, firstScreen, go, peopleHost, updateDisk */

addWay({
    start: updateDiskInApp, order: 25, writes: true, title: () => _("Update a disk"),
    about: () => _("Copy the newest cards to a disk that was in another place."),
});

async function updateDiskInApp() {
    const key = await askKeepers(true) === -1 ? -1 : await peopleHost.chooseKey();
    if (key !== -1 && await allowWriting() !== -1)
        await updateDisk(key);
    go(firstScreen);
}
