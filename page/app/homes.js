// SPDX-License-Identifier: GPL-3.0-or-later
//
// Key folders (homes) that commands use in memory: a copy of one that may not be written now, and
// one that was made from a recovery phrase and is on no disk.
"use strict";

/* global bytesOf, mayWrite, removeFolder, setFolder, world */
/* exported forgetMemoryHomes, homeFor, keepMemoryHome, memoryHomeFiles, memoryOwners,
   newMemoryHome */

/** The files of each home in memory, by its path. @type {Map<string, Told>} */
const memoryHomes = new Map();
/** The public key of each one's owner, by its path. @type {Map<string, string>} */
const memoryOwners = new Map();
let homesMade = 0;

/**
 * Commands keep notes in their home, even when they only read. A job that can do without those
 * notes gets a copy, unless the disk may be written.
 * @param {string} path
 * @param {boolean} reads
 * @returns {{path: string, release: () => void}}
 */
function homeFor(path, reads) {
    const isIt = (/** @type {Told} */ home) => home.path === path;
    const disk = world.disks.find((one) => one.homes.some(isIt));
    if (!reads || disk === undefined || (disk.writable && mayWrite()))
        return { path, release: () => {} };
    const name = ".key-" + ++homesMade;
    setFolder(name, { ...disk.homes.find(isIt).tree.source(), inMemory: true });
    return { path: bytesOf("/media/" + name), release: () => removeFolder(name) };
}

/** Its files never become Blobs, which a browser may write to its profile. */
function newMemoryHome() {
    const home = "/tmp/key-" + ++homesMade;
    memoryHomes.set(home, {});
    return home;
}

/**
 * @param {string} home
 * @returns {Told} nothing for a home on a disk
 */
function memoryHomeFiles(home) {
    return { ...memoryHomes.get(home) };
}

/**
 * @param {string} home
 * @param {Object<string, Uint8Array>} kept what a command has written in memory
 * @param {string[]} removed
 */
function keepMemoryHome(home, kept, removed) {
    const files = memoryHomes.get(home);
    if (files === undefined)
        return;
    removed.forEach((path) => delete files[path]);
    for (const [path, bytes] of Object.entries(kept))
        if (path.startsWith(home + "/"))
            files[path] = bytes;
}

function forgetMemoryHomes() {
    memoryHomes.forEach((files) => Object.values(files).forEach((bytes) => bytes.fill(0)));
    memoryHomes.clear();
    memoryOwners.clear();
    world.keys = world.keys.filter((key) => !key.memory);
}
