// SPDX-License-Identifier: GPL-3.0-or-later
//
// The window's part of the keepers screens.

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
