// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks for the disks and the key folder that web/update_disk.js needs.

import { host } from "../ui/core/host";
import { type KeepersHost } from "../ui/keepers/host";
import { updateDisk } from "../ui/keepers/update_disk";
import { goHome } from "../ui/shell/places";
import { askKeepers } from "./folder_screens";
import { allowWriting } from "./offline";

async function updateDiskInApp() {
    const key = await askKeepers(true) === -1 ? -1 : await host.people.chooseKey();
    if (key !== -1 && await allowWriting() !== -1)
        await updateDisk(key);
    goHome();
}

export const keepersHost: KeepersHost = {};
