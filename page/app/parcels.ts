// SPDX-License-Identifier: GPL-3.0-or-later
//
// The app's part of the parcels screens: the user chooses each folder.

import { _ } from "../common/language";
import { wrong } from "../ui/core/parts";
import { type Back, BACK, type View, within } from "../ui/core/screen";
import { say } from "../ui/core/text";
import { type ParcelsHost } from "../ui/parcels/host";
import { askFolder } from "./folder_screens";
import { type Folder, folders, rescan } from "./folders";
import { addJobs } from "./job_table";

// The received copies are at the top of the chosen folder, where every command finds them.
addJobs({ "receive": { is: [], words: ["receive", "--", "{source}", "{place}"] } });

/** The commands see only the keepers and keys of some folders: see mountFolder(). */
function refusePartlyMounted(disk: Folder) {
    return !disk.mounts.includes(disk.name) &&
        say(_("%s has a film in one of its folders. Choose a folder inside it."), disk.name);
}

/** To the commands, each chosen folder is a disk of its own, so they cannot check this. */
async function isInside(inner: Folder, outerPath: string) {
    const outer = folders().find((disk) => disk.path === outerPath);
    return inner === outer ||
        Boolean(inner.handle && await outer?.handle?.resolve?.(inner.handle).catch(() => null));
}

async function chooseStore(view: View, source: string): Promise<string | Back> {
    for (let wasInside = false; ; wasInside = true) {
        const disk = await askFolder("parcels-store", () => [view(),
            wrong(wasInside && _("Choose a place outside the folder of the parcels."))],
        { write: true, refuse: refusePartlyMounted });
        if (disk === BACK || !await within(isInside(disk, source)))
            return chosenPath(disk);
    }
}

function chosenPath(disk: Folder | Back): string | Back {
    return disk === BACK ? BACK : disk.path;
}

export const parcelsHost: ParcelsHost = {
    chooseOutbox: (view) => askFolder("parcels-outbox", view,
        { write: true, refuse: refusePartlyMounted }).then(chosenPath),
    chooseSource: (view) =>
        askFolder("parcels-source", view, { refuse: refusePartlyMounted }).then(chosenPath),
    chooseStore,
    storeFolder: "",
    // If the disk was unplugged, the run has reported that.
    noteReceived: (store) =>
        Promise.allSettled(folders().filter((disk) => disk.path === store).map(rescan)),
};
