// SPDX-License-Identifier: GPL-3.0-or-later
//
// The folders that the user has chosen (`world.disks`), and the keys in them (`world.keys`). Each
// folder is /media/NAME to the commands.
"use strict";

/* global bytesOf, draw, keyOf, listedTree, handleTree, removeFolder, scanTree, setFolder, world */
/* exported addFolder, canWriteFolders, dropFolder, keeperPresent, rescan */

const canWriteFolders = "showDirectoryPicker" in window;

/**
 * A name for /media. Windows calls the top of every drive "\", and new disks often share a name.
 * @param {string} wanted
 */
function freeFolderName(wanted) {
    const base = [...wanted.replace(/[\p{Cc}\\:]|\x2f/gu, "")].slice(0, 40).join("")
        .replace(/^\.+/, "").trim() || "USB";
    let name = base;
    for (let n = 2; world.disks.some((disk) => disk.name === name); n++)
        name = base + " " + n;
    return name;
}

/**
 * The commands look for keepers at the top of a disk, and refuse one that they find twice. A folder
 * whose keepers are elsewhere in it is therefore shown with only its keepers and keys.
 * @param {Told} disk
 */
function mountFolder(disk) {
    const { keepers, homes, kits } = disk.found;
    const asIs = disk.keeperFolders.length === keepers.length &&
        keepers.every((/** @type {Found} */ one) => one.path.length === 1);
    /** @type {Map<string, any>} */
    const mounts = new Map(asIs ? [[disk.name, { files: disk.files, handle: disk.handle }]] : []);
    const pathOfFound = (/** @type {Found} */ one) => {
        if (asIs)
            return bytesOf(["/media", disk.name, ...one.path].join("/"));
        let name = disk.name + "/" + one.tree.name;
        for (let n = 2; mounts.has(name); n++)
            name = disk.name + "/" + n + " " + one.tree.name;
        mounts.set(name, one.tree.source());
        return bytesOf("/media/" + name);
    };
    disk.keeperFolders.forEach(pathOfFound);
    disk.keepers = disk.keeperFolders.length;
    disk.homes = homes.map((/** @type {Found} */ one) => ({ ...one, path: pathOfFound(one) }));
    disk.kits = kits.map(pathOfFound);
    disk.mounts?.filter((/** @type {string} */ name) => !mounts.has(name)).forEach(removeFolder);
    mounts.forEach((source, name) => setFolder(name, source));
    disk.mounts = [...mounts.keys()];
}

function noteFolders() {
    const found = world.disks.flatMap((disk) => [
        ...disk.homes.flatMap((/** @type {Told} */ home) => home.productions.map(
            (/** @type {string} */ production) => ({ home64: btoa(home.path), production }))),
        ...disk.kits.map((/** @type {string} */ kit) => ({ kit64: btoa(kit) }))]);
    world.keys = [...found.map(keyOf), ...world.keys.filter((key) => key.memory)];
    world.plugs++;
    draw();
}

/** @param {Told} disk */
function dropFolder(disk) {
    world.disks = world.disks.filter((one) => one !== disk);
    disk.mounts.forEach(removeFolder);
    noteFolders();
}

/**
 * Looks into a chosen folder again. A keeper that it has replaces an earlier choice of the same
 * keeper: a disk may come back under another name (PAGE-6).
 * @param {Told} disk
 */
async function rescan(disk) {
    const found = disk.card ? { keepers: [], homes: [], kits: [] }
        : await scanTree(disk.files ? listedTree(disk.files) : handleTree(disk.handle));
    Object.assign(disk, { found, keeperFolders: found.keepers });
    const isOther = (/** @type {Found} */ one) => !found.keepers.some(({ id }) => id === one.id);
    for (const other of world.disks.filter((one) => one !== disk)) {
        const left = other.keeperFolders.filter(isOther);
        if (left.length === other.keeperFolders.length)
            continue;
        other.keeperFolders = left;
        if (left.length + other.homes.length + other.kits.length === 0)
            dropFolder(other);
        else
            mountFolder(other);
    }
    if (!world.disks.includes(disk))
        world.disks.push(disk);
    mountFolder(disk);
    noteFolders();
    return disk;
}

/**
 * @param {{handle?: any, files?: Iterable<File>, card?: boolean, called?: string}} source
 * @returns {Promise<Told>} the disk; it rejects if the folder cannot be read
 */
async function addFolder({ handle, files, card = false, called }) {
    const list = files && [...files];
    const chosen = handle?.name ?? list?.[0]?.webkitRelativePath.split("/")[0] ?? "";
    for (const disk of world.disks) {
        if (card && disk.card && disk.chosen === chosen)
            return rescan(Object.assign(disk, { handle, files: list }));
        if (!list && !disk.files && await disk.handle.isSameEntry(handle).catch(() => false))
            return rescan(Object.assign(disk, { handle, writable: false }));
    }
    const name = freeFolderName(called ?? chosen);
    return rescan({ name, chosen, path: bytesOf("/media/" + name), handle, files: list, card });
}

/**
 * Whether a keeper's folder can be read now.
 * @param {Found} keeper
 */
async function keeperPresent(keeper) {
    return keeper.tree.children().then((all) => all.length > 0, () => false);
}
