// SPDX-License-Identifier: GPL-3.0-or-later
//
// The window's part of the keepers screens.

import { _ } from "../common/language";
import { back } from "../ui/core/controls";
import { diskNote, diskPicture, holdsKey, roomy, shelfOf } from "../ui/core/disks";
import { host } from "../ui/core/host";
import { ending, run } from "../ui/core/jobs";
import { type Back, question, type View } from "../ui/core/screen";
import { type Disk, world } from "../ui/core/world";
import { type KeepersHost } from "../ui/keepers/host";
import { unmountedDisks } from "../ui/shoot/disk_trouble";

function chooseNewDisk(view: View, freeBytes: number) {
    const isUsable = (disk: Disk) => roomy().includes(disk) && disk.keepers === 0 &&
        (disk.free_bytes ?? 0) >= freeBytes && !holdsKey(disk);
    return question<Disk | Back>("new-disk", (done) => [view(), unmountedDisks(),
        shelfOf(world.disks.filter(isUsable).map((disk) =>
            diskPicture(disk, diskNote(disk), { onclick: () => done(disk) })),
        world.disks.filter((disk) => !isUsable(disk)).map((disk) =>
            diskPicture(disk, diskNote(disk) || _("too small for footage")))),
        back(done)]);
}

export const keepersHost: KeepersHost = {
    chooseNewDisk,
    testDisk: (disk) => run("test-disk", { disk: disk.path }),
    rescanAfter: (job) => void ending(job).then(host.lookAround),
};
