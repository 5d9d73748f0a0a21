// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the people screens get a USB stick and the keepers in the app.

import { _ } from "../common/language";
import { type Answer } from "../ui/core/answers";
import { big, heading } from "../ui/core/parts";
import { type Back, BACK, moment, within } from "../ui/core/screen";
import { sessionState } from "../ui/core/session";
import { say } from "../ui/core/text";
import { type PeopleHost } from "../ui/people/host";
import { askFolder, askKeepers } from "./folder_screens";
import { dropFolder, type Folder, rescan } from "./folders";
import { dropMemoryHome } from "./homes";
import { addJobs } from "./job_table";
import { allowWriting } from "./offline";

addJobs({
    // Without --now and --vouch, a text that waits is refused before its files are compared.
    "try-watched": { is: [],
        words: ["approve", "--dry-run", "--now", "--vouch", "--watched={disk}", "--", "{id}"] },
});

export function unfitStick(disk: Folder, fresh: boolean) {
    if (fresh)
        return disk.homes.length > 0 &&
            say(_("%s has a key already. Choose another stick, or a new folder."), disk.name);
    if (disk.homes.length > 1)
        return say(_("%s has several keys. Choose the folder of one of them."), disk.name);
    return disk.homes.length === 0 &&
        say(_("No key was found in %s. Choose the USB stick, or the key's folder."), disk.name);
}

/** The stick that was chosen last. */
const lastChoice = sessionState((): { stick?: Folder } => ({}));

/**
 * @param fresh for a new key
 * @returns the key folder's path
 */
export async function chooseOwnStick(fresh: boolean): Promise<string | Back> {
    const disk = await askFolder("stick", () => fresh
        ? [heading(_("Choose a USB stick for your new key")),
            big(_("The key stays on the stick. Nothing is stored on this computer."))]
        : [heading(_("Choose the USB stick with your key"))],
    { write: true, isPrivate: () => true, refuse: (one) => unfitStick(one, fresh) });
    if (disk === BACK)
        return BACK;
    lastChoice().stick = disk;
    return fresh ? disk.path + "/safelight" : disk.homes[0].path;
}

async function chooseWatched(compare: (folder: string) => Promise<Answer>) {
    const disk = await askFolder("watched", () => [
        heading(_("Choose the folder with the film that you watched"))], { hiddenNames: true });
    if (disk === BACK)
        return undefined;
    moment();
    const answer = await compare(disk.path);
    dropFolder(disk);
    return answer;
}

export const peopleHost: PeopleHost = {
    chooseStick: chooseOwnStick,
    chooseKeepers: async (always) => await askKeepers(always) === BACK ? BACK : allowWriting(),
    async lookAgain() {
        const { stick } = lastChoice();
        return stick && within(rescan(stick));
    },
    dropMemoryKey: (key) => dropMemoryHome(key.paths.home ?? ""),
    chooseWatched,
};
