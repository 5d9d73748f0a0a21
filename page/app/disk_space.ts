// SPDX-License-Identifier: GPL-3.0-or-later
//
// Estimates the free space of each keeper's disk, which a browser does not report (SHOOT-10). The
// user states the disk's size once. It is saved in the keeper's folder, so other laptops know it
// too, and the browser's profile keeps nothing. No verdict depends on the estimate.

import { type PageAnswers, type ToPage } from "./engine/messages";

export const SIZE_FILE = "DISK-SIZE.txt";
const SIZE_FILE_BYTES_MAX = 32;
const SHARD_BYTES = 4 << 20;
/** A stored entry for every 64 shards, in a large cluster of exFAT. */
const ENTRY_BYTES_PER_SHARD = (256 << 10) / 64;
/** The names of shards are random, so a sample of this size is typically 2 % off. */
const SAMPLE_SHARDS = 2500;

interface KeeperSpace {
    /** Absent if nobody has stated the size, or the disk could not be read. */
    measured: Promise<{ size: number, shards: number } | undefined>;
    shardsAdded: number;
}

/** By the name of the keeper's folder. */
const spaces = new Map<string, KeeperSpace>();

/** A missing or damaged file gives nothing, and the user is then asked again. */
export async function readDiskSize(keeper: FileSystemDirectoryHandle) {
    const text = await keeper.getFileHandle(SIZE_FILE).then((handle) => handle.getFile())
        .then((file) => file.slice(0, SIZE_FILE_BYTES_MAX).text()).catch(() => "");
    return /^[1-9]\d{0,14} bytes\n$/.test(text) ? parseInt(text, 10) : undefined;
}

async function subfoldersOf(folder: FileSystemDirectoryHandle) {
    const all: FileSystemDirectoryHandle[] = [];
    for await (const handle of folder.values())
        if (handle.kind === "directory")
            all.push(handle);
    return all.sort((a, b) => a.name < b.name ? -1 : 1);
}

/** Counts whole subfolders of f/ until the sample is large enough. All shards have one size. */
async function estimateShards(keeper: FileSystemDirectoryHandle) {
    const top = (await subfoldersOf(keeper)).find((folder) => folder.name === "f");
    const subfolders = top ? await subfoldersOf(top) : [];
    let shards = 0, counted = 0;
    while (counted < subfolders.length && shards < SAMPLE_SHARDS)
        for await (const name of subfolders[counted++].keys())
            shards += name.startsWith(".") ? 0 : 1; // macOS adds such a file to each.
    return counted === 0 ? 0 : Math.round(shards * subfolders.length / counted);
}

/** Begins a new estimate. Call it when a disk appears, because other kits write to it too. */
export function measureKeeper(keeper: FileSystemDirectoryHandle, size: number | undefined) {
    spaces.set(keeper.name, { shardsAdded: 0, measured: size === undefined ? Promise.resolve(size)
        : estimateShards(keeper).then((shards) => ({ size, shards }), () => undefined) });
}

export function noteShardAdded({ keeper }: ToPage["shardAdded"]) {
    const space = spaces.get(keeper);
    if (space)
        space.shardsAdded++;
}

export async function keeperSpace({ keeper }: ToPage["keeperSpace"]):
    Promise<PageAnswers["keeperSpace"]> {
    const space = spaces.get(keeper), measured = await space?.measured;
    if (!space || !measured)
        return undefined;
    const used = (measured.shards + space.shardsAdded) * (SHARD_BYTES + ENTRY_BYTES_PER_SHARD);
    return { total: measured.size, free: Math.max(0, measured.size - used) };
}
