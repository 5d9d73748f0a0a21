// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tree of files that the command sees. Each chosen folder is mounted below /media, and appears
// in /proc/self/mountinfo, where the command looks for keepers. All other paths are in memory.

import { CopiedVolume, sourceOf } from "./copied_volume";
import { ERRNO, fail } from "./errors";
import { HandleVolume } from "./handle_volume";
import { KeeperVolume } from "./keeper_volume";
import { ListedVolume } from "./listed_volume";
import { MemoryFile, MemoryVolume } from "./memory_volume";
import { askPage } from "./page_link";
import { simulatedVolume } from "./simulated_volume";
import { type Chosen, type Volume } from "./volume";

const MEMORY_DEVICE = 1, MEDIA_DEVICE = 2; // runner.ts numbers the chosen folders from 3

/** It stays in the page, because it may be large, and most commands read little of it. */
export function fileInPage(path: string, size: number, folder?: string) {
    return new MemoryFile({ size, read: async (at, count) =>
        await askPage("readAdded", { folder, path, at, count }) ?? fail(ERRNO.EIO) });
}

async function volumeOf(chosen: Chosen): Promise<Volume> {
    if (chosen.simulated)
        return simulatedVolume(chosen.simulated);
    const handle = chosen.handle?.kind === "directory" ? chosen.handle : undefined;
    if (!chosen.inMemory)
        return handle ? new KeeperVolume(handle, chosen) : new ListedVolume(chosen.name);
    const disk = handle ? new HandleVolume(handle) : new ListedVolume(chosen.name);
    await disk.stat([]); // An unplugged stick has no copy.
    const copy = new CopiedVolume(disk);
    chosen.added?.forEach((size, path) =>
        copy.place(path.split("/"), fileInPage(path, size, chosen.name)));
    return copy;
}

export const mounts = {
    memory: new MemoryVolume(),
    /** The folders that lead to the chosen ones, and single chosen files. */
    media: new MemoryVolume(true),
    /** by path below /media */
    folders: new Map<string, {chosen: Chosen, volume?: Promise<Volume>}>(),
    /** by the first name below /media */
    devices: new Map<string, number>(),

    async set(all: Chosen[]) {
        const media = new MemoryVolume(true), folders = new Map(), devices = new Map();
        for (const chosen of all) {
            const names = chosen.name.split("/"), old = this.folders.get(chosen.name);
            devices.set(names[0], chosen.device);
            const handle = chosen.handle?.kind === "file" ? chosen.handle : undefined;
            if (chosen.file || handle) {
                const file = chosen.file || (handle && await sourceOf(handle).catch(() => null));
                if (file) // otherwise its disk is gone
                    media.place(names, new MemoryFile(file));
            } else {
                media.place(names);
                folders.set(chosen.name, old?.chosen.id === chosen.id ? old : { chosen });
            }
        }
        Object.assign(this, { media, folders, devices });
        const escaped = (name: string) => name.replace(/[ \t\n\\]/g,
            (sign) => "\\" + sign.charCodeAt(0).toString(8).padStart(3, "0"));
        const table = [...devices].map(([name, device]) =>
            `${device} 1 0:${device} / /media/${escaped(name)} rw - browser none rw\n`).join("");
        this.placeText(["proc", "self", "mountinfo"], table);
    },

    /** @param content never a Blob, which a browser may save in its profile */
    placeText(path: string[], content: string | Uint8Array) {
        const file = new MemoryFile();
        file.bytes.write(0,
            typeof content === "string" ? new TextEncoder().encode(content) : content);
        this.memory.place(path, file);
    },

    deviceOf(path: string[]) {
        return path[0] === "media" ? this.devices.get(path[1]) ?? MEDIA_DEVICE : MEMORY_DEVICE;
    },

    async locate(path: string[]): Promise<{volume: Volume, names: string[]}> {
        if (path[0] !== "media")
            return { volume: this.memory, names: path };
        for (let end = path.length; end > 1; end--) {
            const mount = this.folders.get(path.slice(1, end).join("/"));
            if (!mount)
                continue;
            mount.volume = mount.volume || volumeOf(mount.chosen).catch((error) => {
                mount.volume = undefined; // its disk may come back
                throw error;
            });
            return { volume: await mount.volume, names: path.slice(end) };
        }
        return { volume: this.media, names: path.slice(1) };
    },

    /** Those of the chosen folders that the command has used. */
    async volumes() {
        const all = [...this.folders.values()].map(({ volume }) => volume?.catch(() => undefined));
        return (await Promise.all(all)).flatMap((volume) => volume ?? []);
    },

    /** Every file in memory that the command may have changed, by its path. */
    async filesInMemory() {
        const files = [...this.memory.files("")];
        for (const [name, mount] of this.folders) {
            const volume = await mount.volume?.catch(() => null);
            if (volume instanceof MemoryVolume)
                files.push(...volume.files("/media/" + name));
        }
        return new Map(files);
    },
};
