// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the people screens get a USB stick in the window, which sees all disks by itself.

import { _ } from "../common/language";
import { actions, back, button } from "../ui/core/controls";
import { blankDisks, diskPicture, shelfOf } from "../ui/core/disks";
import { host } from "../ui/core/host";
import { run } from "../ui/core/jobs";
import { big, heading, soft, wrong } from "../ui/core/parts";
import { nameOf } from "../ui/core/paths";
import { type Back, BACK, moment, question, within } from "../ui/core/screen";
import { say } from "../ui/core/text";
import { type Disk, world } from "../ui/core/world";
import { compareReceivedApp } from "../ui/people/app_comparison";
import { type PeopleHost } from "../ui/people/host";
import { unmountedDisks } from "../ui/shoot/disk_trouble";

/**
 * @param fresh for a new key
 * @param without the disk that was chosen before, and has no key
 * @returns the disk's path
 */
function askOwnStick(fresh: boolean, without: string): Promise<string | Back> {
    const hasKey = (disk: Disk) => world.keys.some((key) =>
        key.paths.home === disk.path + "/safelight");
    return question("stick", (done) => [heading(fresh ? _("Choose a USB stick for your new key")
        : _("Choose the USB stick with your key")),
    big(_("Plug in the stick, and choose it.")),
    wrong(without && say(_("No key was found in %s. Choose the USB stick, or the key's folder."),
        nameOf(without))),
    shelfOf(blankDisks().filter((disk) => disk.keepers === 0).map((disk) => fresh && hasKey(disk)
        ? diskPicture(disk, _("has a key already"))
        : diskPicture(disk, "",
            fresh && disk.system_disk ? {} : { onclick: () => done(disk.path) }))),
    unmountedDisks(), back(done)]);
}

/**
 * `person new` would silently make a new key on a stick that has none. A key without a production
 * is not in `world.keys`, so a dry run looks for it, and exits with 3 if there is none.
 * @param fresh for a new key
 * @returns the key folder's path
 */
async function chooseOwnStick(fresh: boolean): Promise<string | Back> {
    for (let disk = ""; ;) {
        const chosen = await askOwnStick(fresh, disk);
        if (chosen === BACK)
            return BACK;
        disk = chosen;
        const stick = disk + "/safelight", upload = new Blob(["\n"]);
        moment();
        if (fresh || (await run("try-join-member", { stick, upload })).exit !== 3)
            return stick;
    }
}

export const peopleHost: PeopleHost = {
    chooseStick: chooseOwnStick,
    async chooseKeepers(always) {
        const { plugs } = world;
        return !always || question<true | Back>("plug-keeper", (done) => [
            world.plugs !== plugs && done(true), heading(_("Connect a keeper")),
            big(_("Plug in a keeper's disk, or check the network.")), unmountedDisks(),
            soft(_("Is the keeper a folder on this computer? Ask for the Safelight app, where you can choose that folder."),
                " ", compareReceivedApp()),
            actions(button("continue", _("Try again"), () => done(true), "main"), back(done))]);
    },
    lookAgain: () => within(host.lookAround()),
};
