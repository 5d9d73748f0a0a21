// SPDX-License-Identifier: GPL-3.0-or-later
//
// The app's part of the parcels screens: the user chooses each folder.

import { _ } from "../common/language";
import { big, heading, wrong } from "../ui/core/parts";
import { type Back, BACK, type View, within } from "../ui/core/screen";
import { say } from "../ui/core/text";
import { type DroppedParcels, holdsParcels } from "../ui/parcels/dropped";
import { type ParcelsHost } from "../ui/parcels/host";
import { askFolder } from "./folder_screens";
import {
    addFolder, enclosingFolders, type Folder, folders, isAnyStillThere, rescan,
} from "./folders";
import { addJobs } from "./job_table";
import { watchUnplugging } from "./step_watch";

// The received copies are at the top of the chosen folder, where every command finds them.
addJobs({
    "receive": { is: [], words: ["receive", "--", "{source}", "{place}"] },
    "receive-report": { is: [], words: ["receive", "--report", "--", "{place}"] },
    // A browser cannot bypass the cache (WRAP-4).
    "receive-keepers": { is: [], words: ["receive", "--report", "--unplug"] },
});

/** The commands see only the keepers and keys of some folders: see mountFolder(). */
function refusePartlyMounted(disk: Folder) {
    return !disk.mounts.includes(disk.name) &&
        say(_("%s has a film in one of its folders. Choose a folder inside it."), disk.name);
}

function isStore(disk: Folder) {
    return disk.keeperFolders.some((one) => one.received);
}

async function chooseStore(view: View, source: string): Promise<string | Back> {
    const offered = folders().find((disk) => isStore(disk) && !refusePartlyMounted(disk));
    for (let problem: View | undefined; ;) {
        const shown = problem;
        const disk = await askFolder("parcels-store", () => [view(), wrong(shown?.())],
            { write: true, refuse: refusePartlyMounted, offered });
        if (disk === BACK)
            return BACK;
        if (isStore(disk) && !await within(isAnyStillThere(disk.keeperFolders)))
            problem = () => _("That folder cannot be read. Is its disk plugged in?");
        else if ((await within(enclosingFolders(disk))).some((outer) => outer.path === source))
            problem = () => _("Choose a place outside the folder of the parcels.");
        else
            return disk.path;
    }
}

function chooseSource(view: View) {
    return askFolder("parcels-source", view, { refuse: refusePartlyMounted }).then(chosenPath);
}

async function* listHandle(folder: FileSystemDirectoryHandle) {
    for await (const one of folder.values())
        yield one.kind === "directory" ? one : one.getFile();
}

export async function parcelsInFolder(handle?: FileOrFolderHandle | null):
    Promise<DroppedParcels | undefined> {
    return handle?.kind === "directory" && await holdsParcels(handle, listHandle)
        ? { handle, folder: handle.name } : undefined;
}

async function examineFolder(item: DataTransferItem) {
    return parcelsInFolder(await item.getAsFileSystemHandle?.());
}

/** Dropped files become a listed folder. A File that wraps another one copies no data. */
async function takeDropped({ handle, files }: DroppedParcels) {
    const listed = files?.map((file, i) => Object.defineProperty(new File([file], file.name),
        "webkitRelativePath", { value: `parcels/${i}/${file.name}` }));
    const disk = await within(addFolder({ handle, files: listed }).catch(() => undefined));
    return disk && !refusePartlyMounted(disk) ? disk.path
        : chooseSource(() => [heading(_("Where are the parcels?")), wrong(disk
            ? refusePartlyMounted(disk)
            : _("That folder cannot be read. Is its disk plugged in?"))]);
}

function findStore() {
    return askFolder("parcels-store", () => [heading(_("Where is the film that you received?")),
        big(_("Connect the disk or folder in which you stored the earlier parcels."))],
    { refuse: (disk) => disk.keepers === 0 &&
        say(_("The film is not stored in %s. Choose another folder."), disk.name) });
}

function chosenPath(disk: Folder | Back): string | Back {
    return disk === BACK ? BACK : disk.path;
}

export const parcelsHost: ParcelsHost = {
    chooseOutbox: (view) => askFolder("parcels-outbox", view,
        { write: true, refuse: refusePartlyMounted }).then(chosenPath),
    chooseSource, chooseStore, examineFolder, takeDropped, findStore,
    mayHaveStore: () => folders().some(isStore),
    storeFolder: "",
    watchDisks: watchUnplugging,
    // If the disk was unplugged, the run has reported that.
    noteReceived: (store) =>
        Promise.allSettled(folders().filter((disk) => disk.path === store).map(rescan)),
};
