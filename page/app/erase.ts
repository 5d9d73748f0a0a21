// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the app gets a card or disk to erase. It needs a handle to write, and a list of files,
// because a handle hides some names (PAGE-2).

import { _ } from "../common/language";
import { soft } from "../ui/core/parts";
import { BACK } from "../ui/core/screen";
import { sessionState } from "../ui/core/session";
import { type EraseHost } from "../ui/erase/host";
import { pathOnCard } from "./card_files";
import { askFolder, folderChooser } from "./folder_screens";
import { dropFolder, type Folder, folders } from "./folders";
import { addJobs } from "./job_table";
import { allowWriting } from "./offline";

const MARKER = /^UNFINISHED-[0-9a-f]{16}\x2fMARKER$/; // src/jobs/erase/volume.h

addJobs({ "try-erase": { is: ["READS"] }, "try-test-capacity": { is: ["READS"] } });

/** The folders that were chosen before, which stay, and those that were chosen here. */
const chosen = { before: [] as Folder[], here: [] as Folder[] };

function note(disk: Folder) {
    chosen.here.push(disk);
}

function lacksMarker({ files = [] }: Folder) {
    return !files.some((file) => MARKER.test(pathOnCard(file))) &&
        _("That is another folder. Choose the same card or disk as before.");
}

const choosers = sessionState(() => ({
    list: folderChooser({ hiddenNames: true, refuse: lacksMarker }, note),
    handle: folderChooser({ prefersWriting: true }, note),
}));

export const eraseHost: EraseHost = {
    async chooseVolume(view) {
        chosen.before = [...folders()];
        const disk = await askFolder("erase-choose", view, { prefersWriting: true });
        if (disk === BACK)
            return BACK;
        note(disk);
        if (await allowWriting(disk) !== BACK)
            return disk;
        this.release?.();
        return BACK;
    },
    chooserFor: (task) => task === "list" ? choosers().list()
        : [soft(_("If it is plugged in and nothing happens, choose it again.")),
            choosers().handle(undefined, "")],
    release() {
        chosen.here.splice(0).filter((disk) => !chosen.before.includes(disk)).forEach(dropFolder);
    },
};
