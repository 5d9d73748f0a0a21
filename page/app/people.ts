// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screens for members and trustees (web/people.js) in the app: how it gets the stick with the
// key folder, and the keepers. web/window_people.js is the window's counterpart.

import { _ } from "../common/language";
import { big, heading } from "../ui/core/parts";
import { moment, within } from "../ui/core/screen";
import { say } from "../ui/core/text";
import { type Told } from "../ui/core/told";
import { world } from "../ui/core/world";
import { askFolder, askKeepers } from "./folder_screens";
import { dropFolder, rescan } from "./folders";
import { addJobs } from "./job_table";
import { askKey } from "./key_screens";
import { allowWriting } from "./offline";

addJobs({
    // Without --now and --vouch, a text that waits is refused before its files are compared.
    "try-watched": { is: [],
        words: ["approve", "--dry-run", "--now", "--vouch", "--watched={disk}", "--", "{id}"] },
});

export function unfitStick(disk: Told, fresh: boolean) {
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
let ownStick = undefined as Told | undefined;

/**
 * @param fresh for a new key
 * @returns the key folder's path; -1: back
 */
export async function chooseOwnStick(fresh: boolean): Promise<any> {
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
export function keysOnSticks() {
    return world.keys.filter((key) => !key.kit && !key.memory);
}

async function chooseWatched(compare: (folder: string) => Promise<Told>) {
    const disk = await askFolder("watched", () => [
        heading(_("Choose the folder with the film that you watched"))], { hiddenNames: true });
    if (disk === -1)
        return undefined;
    moment();
    const answer = await compare(disk.path);
    dropFolder(disk);
    return answer;
}

export const peopleHost = {
    chooseStick: chooseOwnStick,
    /** -1: back */
    chooseKey: ((fits = () => true) => askKey(() => keysOnSticks().filter(fits),
        () => [heading(_("Choose the USB stick with your key"))], true)) as (fits?: (key: Told) => boolean) => Promise<any>,
    /** -1: back */
    chooseKeepers: (async (always) => await askKeepers(always) === -1 ? -1 : allowWriting()) as (always?: boolean) => Promise<any>,
    mayWrite: () => allowWriting(),
    lookAgain: async () => ownStick && within(rescan(ownStick)),
    chooseWatched: chooseWatched as typeof chooseWatched | undefined,
};
