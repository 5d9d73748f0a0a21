// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the app gets a card or disk to erase. It needs a handle to write, and a list of files,
// because a handle hides some names (PAGE-2).

import { _ } from "../common/language";
import { soft } from "../ui/core/parts";
import { BACK } from "../ui/core/screen";
import { type EraseHost } from "../ui/erase/host";
import { pathOnCard } from "./card_files";
import { askFolder, folderChooser } from "./folder_screens";
import { dropFolder, type Folder, folders } from "./folders";
import { addJobs } from "./job_table";
import { allowWriting } from "./offline";

const MARKER = /(^|\x2f)UNFINISHED-[0-9a-f]{16}\x2fMARKER$/; // src/jobs/erase/volume.h

addJobs({ "try-erase": { is: ["READS"] }, "try-test-capacity": { is: ["READS"] } });

/** The folders that were chosen before, which stay, and those that were chosen here. */
const chosen = { before: [] as Folder[], here: [] as Folder[] };

function note(disk: Folder) {
    chosen.here.push(disk);
}

function lacksMarker({ files = [] }: Folder) {
    const [marker] = files.map(pathOnCard).filter((path) => MARKER.test(path));
    return marker === undefined
        ? _("That is another folder. Choose the same card or disk as before.")
        : marker.split("/").length > 2 &&
            _("You first chose a folder on it. Stop, and begin again with the card or disk itself.");
}

/** Each remembers its last complaint, so each run gets new ones. */
function newChoosers() {
    return { list: folderChooser({ hiddenNames: true, refuse: lacksMarker }, note),
        handle: folderChooser({ prefersWriting: true }, note) };
}
let choosers: ReturnType<typeof newChoosers> | undefined;

export const eraseHost: EraseHost = {
    async chooseVolume(view) {
        chosen.before = [...folders()];
        choosers = newChoosers();
        const disk = await askFolder("erase-choose", view, { prefersWriting: true });
        if (disk === BACK)
            return BACK;
        note(disk);
        if (await allowWriting(disk) !== BACK)
            return disk;
        this.release?.();
        return BACK;
    },
    chooserFor: (task) => task === "list" ? choosers?.list()
        : [soft(_("If it is plugged in and nothing happens, choose it again.")),
            choosers?.handle(undefined, "")],
    release() {
        chosen.here.splice(0).filter((disk) => !chosen.before.includes(disk)).forEach(dropFolder);
    },
};
