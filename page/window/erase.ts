// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the window gets a card or disk to erase. It sees them by itself.

import { back } from "../ui/core/controls";
import { diskPicture, shelfOf } from "../ui/core/disks";
import { type Back, question } from "../ui/core/screen";
import { type Disk, world } from "../ui/core/world";
import { type EraseHost } from "../ui/erase/host";
import { unmountedDisks } from "../ui/shoot/disk_trouble";

export const eraseHost: EraseHost = {
    chooseVolume: (view) => question<Disk | Back>("erase-choose", (done) => [view(),
        shelfOf(world.disks.filter((disk) => !disk.system_disk && disk.keepers === 0)
            .map((disk) => diskPicture(disk, "", { onclick: () => done(disk) }))),
        unmountedDisks(), back(done)]),
};
