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
/**
 * On exFAT a Mac adds a "._" file to each shard and entry. It takes a whole cluster, whose size a
 * page cannot see: 1 MiB on some large disks. The entry then takes that much too.
 */
const SIDECAR_BYTES_PER_SHARD = (1 << 20) * (1 + 2 / 64);
/** The names of shards are random, so a sample of this size is typically 2 % off. */
const SAMPLE_SHARDS = 2500;

interface KeeperSpace {
    /** Absent if nobody has stated the size, or the disk could not be read. */
    measured: Promise<{ size: number, used: number, bytesPerShard: number } | undefined>;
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

async function contentOf(folder: FileSystemDirectoryHandle) {
    const all = [];
    for await (const handle of folder.values())
        all.push(handle);
    return all.sort((a, b) => a.name < b.name ? -1 : 1);
}

function isSidecar({ name }: { name: string }) {
    return name.startsWith("._");
}

/** Counts whole subfolders of f/ until the sample is large enough. All shards have one size. */
async function estimateUse(keeper: FileSystemDirectoryHandle) {
    const top = await contentOf(keeper), shardFolder = top.find(({ name }) => name === "f");
    const subfolders = (shardFolder?.kind === "directory" ? await contentOf(shardFolder) : [])
        .flatMap((handle) => handle.kind === "directory" ? [handle] : []);
    let shards = 0, sidecars = 0, counted = 0;
    while (counted < subfolders.length && shards < SAMPLE_SHARDS)
        for await (const name of subfolders[counted++].keys()) {
            shards += name.startsWith(".") ? 0 : 1;
            sidecars += isSidecar({ name }) ? 1 : 0;
        }
    const plain = SHARD_BYTES + ENTRY_BYTES_PER_SHARD;
    const sampled = shards * plain + sidecars * SIDECAR_BYTES_PER_SHARD;
    const hasSidecars = sidecars > 0 || top.some(isSidecar);
    return { used: sampled * subfolders.length / Math.max(counted, 1),
        bytesPerShard: plain + (hasSidecars ? SIDECAR_BYTES_PER_SHARD : 0) };
}

/** Begins a new estimate. Call it when a disk appears, because other kits write to it too. */
export function measureKeeper(keeper: FileSystemDirectoryHandle, size: number | undefined) {
    spaces.set(keeper.name, { shardsAdded: 0, measured: size === undefined ? Promise.resolve(size)
        : estimateUse(keeper).then((use) => ({ size, ...use }), () => undefined) });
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
    const { size, used, bytesPerShard } = measured;
    // The commands know nothing of "._" files, so the space for new ones does not count as free.
    const shardsThatFit = Math.max(0, (size - used) / bytesPerShard - space.shardsAdded);
    return { total: size, free: shardsThatFit * (SHARD_BYTES + ENTRY_BYTES_PER_SHARD) };
}
