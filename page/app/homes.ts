// SPDX-License-Identifier: GPL-3.0-or-later
//
// Key folders (homes) that commands use in memory: a copy of one that may not be written now, and
// one that was made from a recovery phrase and is on no disk.

import { bytesOf } from "../ui/core/paths";
import { sessionState } from "../ui/core/session";
import { world } from "../ui/core/world";
import { type InputFiles } from "./engine/messages";
import { folders } from "./folders";
import { mayWrite, removeFolder, setFolder } from "./runner";

const inMemory = sessionState(() => ({
    /** The files of each home, by its path. */
    homes: new Map<string, Record<string, Uint8Array>>(),
    /** The public key of each home's owner, by its path. */
    owners: new Map<string, string>(),
}), ({ homes }) => {
    homes.forEach((files) => Object.values(files).forEach((bytes) => bytes.fill(0)));
    world.keys = world.keys.filter((key) => !key.memory);
});
let homesMade = 0;

/**
 * Commands keep notes in their home, even when they only read. A job that can do without those
 * notes gets a copy, unless the disk may be written.
 */
export function homeFor(path: string, reads: boolean): {path: string, release: () => void} {
    const isIt = (one: { path: string }) => one.path === path;
    const disk = folders().find((one) => one.homes.some(isIt));
    const home = disk?.homes.find(isIt);
    if (!reads || !disk || !home || (disk.writable && mayWrite()))
        return { path, release: () => {} };
    const name = ".key-" + ++homesMade;
    setFolder(name, { ...home.tree.source(), inMemory: true });
    return { path: bytesOf("/media/" + name), release: () => removeFolder(name) };
}

/** Its files never become Blobs, which a browser may write to its profile. */
export function newMemoryHome() {
    const home = "/tmp/key-" + ++homesMade;
    inMemory().homes.set(home, {});
    return home;
}

/** @returns nothing for a home on a disk */
export function memoryHomeFiles(home: string): InputFiles {
    return { ...inMemory().homes.get(home) };
}

/** @param kept what a command has written in memory */
export function keepMemoryHome(home: string, kept: Record<string, Uint8Array>, removed: string[]) {
    const files = inMemory().homes.get(home);
    if (files === undefined)
        return;
    removed.forEach((path) => delete files[path]);
    for (const [path, bytes] of Object.entries(kept))
        if (path.startsWith(home + "/"))
            files[path] = bytes;
}

export function memoryOwners() {
    return inMemory().owners;
}
