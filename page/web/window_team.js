// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the team's screens (team*.js) do differently in the window. page/app/team.js is the app's
// counterpart.
"use strict";

/* global _, back, big, diskNote, heading, lookAround, picture, question, shelfOf, sticks,
   unmountedDisks, within, world, writing */
/* exported teamHost */

const teamHost = {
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
