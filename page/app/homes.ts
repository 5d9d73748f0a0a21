// SPDX-License-Identifier: GPL-3.0-or-later
//
// Key folders (homes) that commands use in memory: a copy of one that may not be written now, and
// one that was made from a recovery phrase and is on no disk.

import { sessionState } from "../ui/core/session";
import { world } from "../ui/core/world";
import { type InputFiles } from "./engine/messages";
import { CACHED_ENTRIES } from "./engine/volume";
import { folders } from "./folders";
import { keptJournal } from "./kept_journal";
import { type CommandResult, type FolderChoice, mayWrite, removeFolder, setFolder } from "./runner";

const inMemory = sessionState(() => ({
    /** The files of each home, by its path. */
    homes: new Map<string, Record<string, Uint8Array>>(),
    /** The public key of each home's owner, by its path. */
    owners: new Map<string, string>(),
}), ({ homes }) => {
    homes.forEach(wipeHome);
    world.keys = world.keys.filter((key) => !key.memory);
});
let homesMade = 0;

/**
 * The journal cache, which is encrypted and is no evidence about a keeper (journal/cache.h), the
 * names of the entries that must or need not be read again, and the ledger of what each disk held.
 * They outlast a change of disks, as they would on a stick that may be written.
 */
const CACHE_FILE = /^productions\/[^/]+\/(ledger\/[\w-]+|seen\/(read-\w+|(doubted|passed)\.age))$/;

/** The choice that the kept files belong to. Another stick can get the same path. */
let cachedHome: unknown;

/** The key folder as one command gets it. */
interface JobHome {
    path: string;
    release?: (end: CommandResult) => void;
}

/** Each command gets a new copy. Only the files above pass from one copy to the next. */
function copyOfHome(source: FolderChoice): JobHome {
    const name = ".key-" + ++homesMade, top = `/media/${name}/`;
    const cache = keptJournal.cacheFiles, added = new Map(cache);
    const release = ({ kept, removed }: CommandResult) => {
        removeFolder(name);
        const changed = [...removed, ...Object.keys(kept)].filter((path) => path.startsWith(top))
            .map((path) => path.slice(top.length)).filter((path) => CACHE_FILE.test(path));
        if (changed.length === 0)
            return;
        cache.clear(); // Commands that ran at the same time have cached the same entries.
        added.forEach((bytes, path) => cache.set(path, bytes));
        for (const path of changed)
            if (kept[top + path])
                cache.set(path, kept[top + path]);
            else
                cache.delete(path);
    };
    setFolder(name, { ...source, inMemory: true, added });
    return { path: "/media/" + name, release };
}

/**
 * Commands keep notes in their home, even when they only read. A job that can do without those
 * notes gets a copy, unless the disk may be written.
 */
export function homeFor(path: string, reads: boolean): JobHome {
    const isIt = (one: { path: string }) => one.path === path;
    const disk = folders().find((one) => one.homes.some(isIt));
    const home = disk?.homes.find(isIt);
    if (home?.tree !== cachedHome)
        keptJournal.cacheFiles = new Map();
    cachedHome = home?.tree;
    if (reads && disk && home && !(disk.writable && mayWrite()))
        return copyOfHome(home.tree.source());
    keptJournal.cacheFiles = new Map(); // This command may write newer files.
    return { path };
}

/** Its files never become Blobs, which a browser may write to its profile. */
export function newMemoryHome() {
    const home = "/tmp/key-" + ++homesMade;
    inMemory().homes.set(home, {});
    return home;
}

/** A save may still be reading the cached entries. Their key is in one of the other files. */
function wipeHome(files: Record<string, Uint8Array>) {
    for (const [path, bytes] of Object.entries(files))
        if (!CACHED_ENTRIES.test(path))
            bytes.fill(0);
}

export function dropMemoryHome(home: string) {
    wipeHome(inMemory().homes.get(home) ?? {});
    inMemory().homes.delete(home);
    world.keys = world.keys.filter((key) => key.paths.home !== home);
}

/** @returns no files for a home on a disk */
export function memoryHomeFiles(home: string) {
    const all = inMemory().homes.get(home) ?? {}, files: InputFiles = { ...all };
    const added = new Map(Object.entries(all).filter(([path]) => CACHED_ENTRIES.test(path)));
    for (const [path, bytes] of added)
        files[path] = bytes.length;
    return { files, added };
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
