// SPDX-License-Identifier: GPL-3.0-or-later
//
// The folders that the user has chosen (`world.disks`), and the keys in them (`world.keys`). Each
// folder is /media/NAME to the commands.

import { keyOf } from "../ui/core/keys";
import { bytesOf } from "../ui/core/paths";
import { whyNotPrivate } from "../ui/core/private_place";
import { draw, within } from "../ui/core/screen";
import { type Disk, world } from "../ui/core/world";
import { type DiskUse } from "../ui/setup/disks";
import { isAndroid } from "./android";
import { type Unlisted } from "./backup_card";
import { measureDisk } from "./disk_watch";
import { type WriteObstacle } from "./engine/messages";
import { type Findings, type Found, handleTree, listedTree, scanTree } from "./folder_scan";
import { isPractice } from "./practice/mode";
import { type FolderChoice, removeFolder, setFolder } from "./runner";

/** A chosen folder has a handle, or the list of its files. */
export interface FolderSource {
    handle?: FileSystemDirectoryHandle;
    files?: File[];
    /** Of a card: how many were left out of `files` (PAGE-2). */
    systemFiles?: number;
}

export interface Folder extends Omit<Disk, "files">, FolderSource {
    /** Its own name. `name` is unique among the chosen folders. */
    chosen: string;
    found: Findings;
    /** Those of its keepers that no later choice has replaced. */
    keeperFolders: Found[];
    homes: (Omit<Found, "path"> & { path: string })[];
    kits: string[];
    mounts: string[];
    /** The browser has allowed writing to it. */
    writable?: boolean;
    /** The result of the last test of writing. */
    obstacle?: WriteObstacle;
    /** Of a card: what only its handle shows. */
    unlisted?: Unlisted;
    /** The user has said that this "card" is a folder on this computer. */
    isLocal?: boolean;
    /** What it will hold in a film that is not created yet, and as which keeper. */
    chosenFor?: DiskUse;
    keeperName?: string;
}

export const canWriteFolders = isPractice || ("showDirectoryPicker" in window && !isAndroid);

/** In the app, every disk is a chosen folder. */
export function folders() {
    return world.disks as Folder[];
}

/**
 * A name for /media. Windows calls the top of every drive "\", and new disks often share a name.
 */
function freeFolderName(wanted: string) {
    const base = [...wanted.replace(/[\p{Cc}\\:]|\x2f/gu, "")].slice(0, 40).join("")
        .replace(/^\.+/, "").trim() || "USB";
    let name = base;
    for (let n = 2; folders().some((disk) => disk.name === name); n++)
        name = base + " " + n;
    return name;
}

/**
 * The commands look for keepers at the top of a disk, and refuse one that they find twice. A folder
 * whose keepers are elsewhere in it is therefore shown with only its keepers and keys.
 */
export function mountFolder(disk: Folder) {
    const { keepers, homes, kits } = disk.found;
    const asIs = disk.keeperFolders.length === keepers.length &&
        keepers.every((one: Found) => one.path.length === 1);
    const mounts = new Map<string, FolderChoice>(
        asIs ? [[disk.name, { files: disk.files, handle: disk.handle }]] : []);
    const pathOfFound = (one: Found) => {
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
    disk.homes = homes.map((one: Found) => ({ ...one, path: pathOfFound(one) }));
    disk.kits = kits.map(pathOfFound);
    disk.mounts.filter((name: string) => !mounts.has(name)).forEach(removeFolder);
    mounts.forEach((source, name) => setFolder(name, source));
    disk.mounts = [...mounts.keys()];
}

function noteFolders() {
    const found = folders().flatMap((disk) => [
        ...disk.homes.flatMap((home) => (home.productions ?? []).map(
            (production: string) => ({ home64: btoa(home.path), production }))),
        ...disk.kits.map((kit: string) => ({ kit64: btoa(kit) }))]);
    world.keys = [...found.map(keyOf), ...world.keys.filter((key) => key.memory)];
    world.plugs++;
    draw();
}

function nothingFound(): Findings {
    return { keepers: [], renamed: [], homes: [], kits: [] };
}

export function dropFolder(disk: Folder) {
    world.disks = folders().filter((one) => one !== disk);
    disk.mounts.forEach(removeFolder);
    noteFolders();
}

/**
 * Looks into a chosen folder again. A keeper that it has replaces an earlier choice of the same
 * keeper: a disk may come back under another name (PAGE-6).
 */
export async function rescan(disk: Folder) {
    const tree = disk.card ? undefined
        : disk.files ? listedTree(disk.files) : disk.handle && handleTree(disk.handle);
    const found = tree ? await scanTree(tree) : nothingFound();
    Object.assign(disk, { found, keeperFolders: found.keepers });
    const isOther = (one: Found) =>
        !found.keepers.some(({ id, received }) => id === one.id && received === one.received);
    for (const other of folders().filter((one) => one !== disk)) {
        const left = other.keeperFolders.filter(isOther);
        if (left.length === other.keeperFolders.length)
            continue;
        other.keeperFolders = left;
        if (left.length + other.homes.length + other.kits.length === 0)
            dropFolder(other);
        else
            mountFolder(other);
    }
    if (!folders().includes(disk))
        world.disks.push(disk);
    mountFolder(disk);
    await measureDisk(disk);
    noteFolders();
    return disk;
}

/** @returns the disk; it rejects if the folder cannot be read */
export async function addFolder({ handle, files, systemFiles, card = false, called }:
    FolderSource & { card?: boolean, called?: string }): Promise<Folder> {
    const list = files && [...files];
    const chosen = handle?.name ?? list?.[0]?.webkitRelativePath.split("/")[0] ?? "";
    for (const disk of folders()) {
        if (card && disk.card && !disk.isLocal && disk.chosen === chosen)
            return rescan(Object.assign(disk, { handle, files: list, systemFiles }));
        if (handle && !list && !disk.files &&
            await disk.handle?.isSameEntry(handle).catch(() => false))
            return rescan(Object.assign(disk, { handle, writable: false }));
    }
    const name = freeFolderName(called ?? chosen);
    return rescan({ name, chosen, path: bytesOf("/media/" + name), handle, files: list, card,
        systemFiles, found: nothingFound(), keepers: 0, keeperFolders: [], homes: [], kits: [],
        mounts: [] });
}

/** To the commands, each chosen folder is a disk of its own, so they cannot find these. */
export async function enclosingFolders(inner: Folder) {
    const all = [...folders()];
    const encloses = await Promise.all(all.map((outer) => outer === inner ||
        (inner.handle && outer.handle?.resolve?.(inner.handle).catch(() => null))));
    return all.filter((_outer, i) => encloses[i]);
}

/** Asks the program about a folder, and about each chosen folder that it is in. */
export async function whyFolderIsNotPrivate(inner: Folder) {
    for (const disk of await within(enclosingFolders(inner))) {
        const problem = await whyNotPrivate(disk);
        if (problem)
            return problem;
    }
    return undefined;
}

/** A handle is only a path, and another disk may have taken the drive letter or the name. */
export async function isAnyStillThere(found: Found[]) {
    const exists = async ({ tree }: Found) => {
        const { handle } = tree.source();
        await (handle?.kind === "file" ? handle.getFile() : handle?.keys().next());
        return true;
    };
    return (await Promise.all(found.map((one) => exists(one).catch(() => false)))).includes(true);
}

/** Whether a folder can be read now. Linux may leave an empty one behind. */
export async function hasFiles(folder: Found["tree"]) {
    return folder.children().then((all) => all.length > 0, () => false);
}
