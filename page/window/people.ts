// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screens for members and trustees (people.js) in the window, which sees all disks by itself.
// page/app/people.js is the app's counterpart.

import { _ } from "../common/language";
import { unmountedDisks } from "../ui/backup/disk_trouble";
import { back, button } from "../ui/core/controls";
import { blankDisks, diskPicture, shelfOf } from "../ui/core/disks";
import { host } from "../ui/core/host";
import { run } from "../ui/core/jobs";
import { readers } from "../ui/core/keys";
import { big, heading, wrong } from "../ui/core/parts";
import { nameOf } from "../ui/core/paths";
import { go, moment, question, within } from "../ui/core/screen";
import { say } from "../ui/core/text";
import { type Told } from "../ui/core/told";
import { world } from "../ui/core/world";
import { tell } from "../ui/people/parts";
import { helpSomebody } from "../ui/people/people";

/**
 * @param fresh for a new key
 * @param without the disk that was chosen before, and has no key
 * @returns the disk's path; -1: back
 */
function askOwnStick(fresh: boolean, without: string): Promise<any> {
    const hasKey = (disk: Told) => world.keys.some((key) =>
        key.paths.home === disk.path + "/safelight");
    return question("stick", (done) => [heading(fresh ? _("Choose a USB stick for your new key")
        : _("Choose the USB stick with your key")),
    wrong(without && say(_("No key was found in %s. Choose the USB stick, or the key's folder."),
        nameOf(without))),
    shelfOf(blankDisks().filter((disk) => disk.keepers === 0).map((disk) => fresh && hasKey(disk)
        ? diskPicture(disk, _("has a key already"))
        : diskPicture(disk, "", { onclick: () => done(disk.path) }))),
    unmountedDisks(), back(done)]);
}

/**
 * `person new` would silently make a new key on a stick that has none. A key without a production
 * is not in `world.keys`, so a dry run looks for it, and exits with 3 if there is none.
 * @param fresh for a new key
 * @returns the key folder's path; -1: back
 */
async function chooseOwnStick(fresh: boolean): Promise<any> {
    for (let disk = ""; ;) {
        const chosen = await askOwnStick(fresh, disk);
        if (chosen === -1)
            return -1;
        disk = chosen;
        const stick = disk + "/safelight", upload = new Blob(["\n"]) as any;
        moment();
        if (fresh || (await run("try-join-member", { stick, upload })).exit !== 3)
            return stick;
    }
}

export const peopleHost = {
    chooseStick: chooseOwnStick,
    chooseKey: ((fits = () => true) => chooseKey(() => readers().filter(fits), "no-own-key", () => [
        heading(_("Choose the USB stick with your key")), unmountedDisks(),
        button("back", _("Back"), () => go(helpSomebody), "link")])) as (fits?: (key: Told) => boolean) => Promise<any>,
    /** -1: back */
    chooseKeepers: (async (always) => always && tell("plug-keeper", () => [
        heading(_("Connect a keeper")), big(_("Plug in a keeper's disk, or check the network."))])) as (always?: boolean) => Promise<any>,
    /** -1: back */
    mayWrite: (async () => true) as () => Promise<any>,
    lookAgain: () => within(host.lookAround()),
    chooseWatched: undefined as ((compare: (folder: string) => Promise<Told>) => Promise<any>) | undefined, // the window cannot choose a folder on a disk
};
