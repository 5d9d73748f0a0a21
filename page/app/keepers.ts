// SPDX-License-Identifier: GPL-3.0-or-later
//
// The app's part of the keepers screens.

import { _ } from "../common/language";
import { say } from "../ui/core/text";
import { type KeepersHost } from "../ui/keepers/host";
import { askFolder } from "./folder_screens";
import { dropFolder, type Folder, folders, rescan } from "./folders";
import { addJobs } from "./job_table";
import { hostRun } from "./jobs";

addJobs({
    "status": { is: ["READS"] }, "known-status": { is: ["READS"] },
    "keeper-list": { is: ["READS"] }, "people": { is: ["READS"] }, "kits": { is: ["READS"] },
});

function unfitForKeeper(disk: Folder) {
    return disk.found.keepers.length + disk.homes.length + disk.kits.length > 0 &&
        say(_("%s is in use already. Choose another disk, or a new folder."), disk.name);
}

export const keepersHost: KeepersHost = {
    chooseNewDisk: (view) => askFolder("new-disk", view, { write: true, refuse: unfitForKeeper }),
    testDisk: async () => ({ exit: 0 }), // A page cannot run `cards`; `keeper add` tests a write.
    async rescanAfter(job, disk) {
        await hostRun(job)?.done;
        const folder = folders().find((one) => one === disk);
        if (folder)
            await rescan(folder).catch(() => dropFolder(folder));
    },
};
