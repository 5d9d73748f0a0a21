// SPDX-License-Identifier: GPL-3.0-or-later
//
// Notices when a chosen keeper's disk goes or returns, because the page may stay open while the
// crew swaps disks (SHOOT-2). A browser has no event for that.

import { draw } from "../ui/core/screen";
import { world } from "../ui/core/world";
import { measureKeeper, readDiskSize } from "./disk_space";
import { handleTree } from "./folder_scan";
import { type Folder, folders } from "./folders";
import { isPractice } from "./practice/mode";

export interface PresentKeeper {
    disk: Folder;
    handle: FileSystemDirectoryHandle;
    /** Of its disk, as the user has stated it. */
    size?: number;
}

const present = new WeakMap<Folder, PresentKeeper[]>();
const watch = { busy: false };

export function presentKeepers() {
    return folders().flatMap((disk) => present.get(disk) ?? []);
}

/** It opens nothing, so the disk can be ejected at any time. */
async function thoseConnected(handles: (FileOrFolderHandle | undefined)[]) {
    return (await Promise.all(handles.map((handle) => handle?.kind !== "directory" ? []
        : handle.getDirectoryHandle("s").then(() => [handle], () => [])))).flat();
}

/** On Windows, the next disk often gets the letter of the one that has left. */
async function keepersOn(disk: Folder) {
    const chosen = disk.keeperFolders.filter((one) => !one.received);
    const known = present.get(disk) ?? [];
    const connected =
        await thoseConnected((known.length > 0 ? known : chosen).map((one) => one.handle));
    if (connected.length > 0 || chosen.length === 0 || !disk.handle ||
        !disk.mounts.includes(disk.name))
        return connected;
    const top = await handleTree(disk.handle).children().catch(() => []);
    return thoseConnected(top.filter(({ name }) => /^[0-9a-f]{32}$/.test(name))
        .map((one) => one.source().handle));
}

/** Reads the sizes of the disk's keepers again, and begins to estimate their use. */
export async function measureDisk(disk: Folder) {
    if (isPractice)
        return;
    present.delete(disk);
    const keepers = await Promise.all((await keepersOn(disk)).map(async (handle) =>
        ({ disk, handle, size: await readDiskSize(handle) })));
    keepers.forEach(({ handle, size }) => measureKeeper(handle, size));
    present.set(disk, keepers);
}

/** Call it every second. */
export async function watchKeeperDisks() {
    if (watch.busy)
        return;
    watch.busy = true;
    for (const disk of folders().filter((one) => present.has(one))) {
        const before = present.get(disk)?.map((one) => one.handle.name).join();
        if ((await keepersOn(disk)).map((handle) => handle.name).join() === before)
            continue;
        await measureDisk(disk);
        world.plugs++;
        draw();
    }
    Object.assign(watch, { busy: false });
}
