// SPDX-License-Identifier: GPL-3.0-or-later
//
// The administrator's tasks in the app, which has no network and stores nothing on the computer.

import { _ } from "../common/language";
import { heading } from "../ui/core/parts";
import { within } from "../ui/core/screen";
import { type TeamHost } from "../ui/people/host";
import { askFolder } from "./folder_screens";
import { folders, rescan } from "./folders";

export const teamHost: TeamHost = {
    reachesServers: () => false,
    noteOldKits: () => {}, // The user chooses the kit's stick.
    chooseKitStick: () => askFolder("kit-stick", () => heading(_("Choose a USB stick for the kit")),
        { write: true, refuse: (disk) => disk.keepers + disk.homes.length > 0 &&
            _("Use a stick that holds neither a key nor the film.") }),
    async noteKit(disk) {
        const stick = folders().find((one) => one === disk);
        return stick && within(rescan(stick));
    },
};
