// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the team's screens (web/team*.js) do differently in the app. web/window_team.js is the
// window's counterpart.
"use strict";

/* global _, askFolder, heading, rescan, within */
/* exported teamHost */

const teamHost = {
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
