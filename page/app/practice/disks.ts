// SPDX-License-Identifier: GPL-3.0-or-later
//
// The simulated disks of practice. They are in memory, and fail as real disks do while they are
// unplugged.

import { ERRNO, errnoOf, fail } from "../engine/errors";
import { MemoryFile, MemoryVolume } from "../engine/memory_volume";
import { type PageAnswers, type ToPage } from "../engine/messages";
import { type SimulatedCalls } from "../engine/volume";

export interface SimulatedDisk {
    name: string;
    use: "card" | "keeper" | "key" | "kit" | "spare";
    /** An unplugged disk is within reach. One that is away is in the safe place. */
    state: "connected" | "unplugged" | "away" | "lost";
}

export const simulatedDisks: SimulatedDisk[] = [];
/** Each disk is a folder at its top. */
export const simulatedFiles = new MemoryVolume();

const openFiles = new Map<number, { file: MemoryFile, disk: string, broken?: boolean }>();
let filesOpened = 0;

export function addSimulatedDisk(name: string, use: SimulatedDisk["use"]) {
    simulatedFiles.place([name]);
    simulatedDisks.push({ name, use, state: "connected" });
}

export function setDiskState(disk: SimulatedDisk, state: SimulatedDisk["state"]) {
    disk.state = state;
    for (const open of openFiles.values())
        open.broken ||= open.disk === disk.name && state !== "connected";
}

/** Returns the files, if the disk of this path is connected. */
export function volumeWith(names: string[]) {
    return simulatedDisks.some((disk) => disk.name === names[0] && disk.state === "connected")
        ? simulatedFiles : fail(ERRNO.ENOENT);
}

function openFile(number: number) {
    const open = openFiles.get(number) ?? fail(ERRNO.EBADF);
    return open.broken ? fail(ERRNO.ENODEV) : open.file;
}

const CALLS: SimulatedCalls = {
    stat: (names) => volumeWith(names).stat(names),
    async list(names) {
        const entries = [];
        for await (const entry of volumeWith(names).list(names))
            entries.push(entry);
        return entries;
    },
    async open(names, how) {
        const file = await volumeWith(names).open(names, how);
        if (file === null)
            return null;
        openFiles.set(++filesOpened, { file, disk: names[0] });
        return filesOpened;
    },
    makeFolder: (names) => volumeWith(names).makeFolder(names),
    rename: (from, to, replace) => volumeWith(from).rename(from, to, replace),
    remove: (names, folder) => volumeWith(names).remove(names, folder),
    statFile: (file) => openFile(file).stat(),
    read: (file, at, count) => openFile(file).read(at, count),
    write: (file, at, bytes) => openFile(file).write(at, () => bytes),
    truncate: (file, size) => openFile(file).truncate(size),
    sync: (file) => openFile(file).sync(),
    async close(file) {
        await openFiles.get(file)?.file.close();
        openFiles.delete(file);
    },
};

/** Answers a command's question (engine/simulated_volume.ts). */
export async function answerSimulatedCall({ call, values }: ToPage["simulated"]):
    Promise<PageAnswers["simulated"]> {
    try {
        return { result: await Reflect.apply(CALLS[call], CALLS, values) };
    } catch (error) {
        return { errno: errnoOf(error) };
    }
}
