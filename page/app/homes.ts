// SPDX-License-Identifier: GPL-3.0-or-later
//
// Key folders (homes) that commands use in memory: a copy of one that may not be written now, and
// one that was made from a recovery phrase and is on no disk.

import { bytesOf } from "../ui/core/paths";
import { type Told } from "../ui/core/told";
import { world } from "../ui/core/world";
import { folders } from "./folders";
import { mayWrite, removeFolder, setFolder } from "./runner";

/** The files of each home in memory, by its path. */
const memoryHomes: Map<string, Told> = new Map();
/** The public key of each one's owner, by its path. */
export const memoryOwners: Map<string, string> = new Map();
let homesMade = 0;

/**
 * Commands keep notes in their home, even when they only read. A job that can do without those
 * notes gets a copy, unless the disk may be written.
 */
export function homeFor(path: string, reads: boolean): {path: string, release: () => void} {
    const isIt = (home: Told) => home.path === path;
    const disk = folders().find((one) => one.homes.some(isIt));
    if (!reads || disk === undefined || (disk.writable && mayWrite()))
        return { path, release: () => {} };
    const name = ".key-" + ++homesMade;
    setFolder(name, { ...disk.homes.find(isIt).tree.source(), inMemory: true });
    return { path: bytesOf("/media/" + name), release: () => removeFolder(name) };
}

/** Its files never become Blobs, which a browser may write to its profile. */
export function newMemoryHome() {
    const home = "/tmp/key-" + ++homesMade;
    memoryHomes.set(home, {});
    return home;
}

/** @returns nothing for a home on a disk */
export function memoryHomeFiles(home: string): Told {
    return { ...memoryHomes.get(home) };
}

/** @param kept what a command has written in memory */
export function keepMemoryHome(home: string, kept: Record<string, Uint8Array>, removed: string[]) {
    const files = memoryHomes.get(home);
    if (files === undefined)
        return;
    removed.forEach((path) => delete files[path]);
    for (const [path, bytes] of Object.entries(kept))
        if (path.startsWith(home + "/"))
            files[path] = bytes;
}

export function forgetMemoryHomes() {
    memoryHomes.forEach((files) => Object.values(files).forEach((bytes) => bytes.fill(0)));
    memoryHomes.clear();
    memoryOwners.clear();
    world.keys = world.keys.filter((key) => !key.memory);
}
