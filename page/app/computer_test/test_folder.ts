// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one folder that the test makes on the spare disk. A file marks it, so that the next test can
// remove it after a closed tab. Its data is in a hidden folder, where no search finds a keeper.

import { isNamed } from "../engine/errors";
import { Retrier } from "../engine/retry";
import { writeInWorker } from "../runner";

const FOLDER_NAME = /^safelight-test-\d{8}$/;
const DATA = ".data", MARK = "YOU-MAY-DELETE-THIS.txt";
const MARK_TEXT = "Safelight made this folder to test a disk. It holds only made-up data.\n";
/** What the browser and the system add beside the mark. */
const ADDED_FILE = /^(\._|\.DS_Store$|YOU-MAY-DELETE-THIS\.txt\..*crswap$)/;

export interface TestFolder {
    name: string;
    /** The disk's handle changes if it returns under another name. */
    disk: FileSystemDirectoryHandle;
}

async function namesIn(folder: FileSystemDirectoryHandle) {
    const names = [];
    for await (const name of folder.keys())
        names.push(name);
    return names;
}

/** Leaves any file that the user has put there, and then the folder too. */
export async function removeTestFolder({ disk, name }: TestFolder) {
    const folder = await disk.getDirectoryHandle(name), names = await namesIn(folder);
    const isMarked = names.includes(MARK), retrier = new Retrier();
    const own = isMarked ? [DATA, MARK, ...names.filter((one) => ADDED_FILE.test(one))] : [];
    const unless = (expected: string) => (error: unknown) =>
        isNamed(error, expected) || Promise.reject(error);
    for (const one of own)
        await retrier.run(() => folder.removeEntry(one, { recursive: one === DATA }))
            .catch(unless("NotFoundError"));
    // A tab that was closed before the mark has left an empty folder.
    await retrier.run(() => disk.removeEntry(name)).catch(unless("InvalidModificationError"));
}

export async function removeEarlierTests(disk: FileSystemDirectoryHandle) {
    for (const name of (await namesIn(disk)).filter((one) => FOLDER_NAME.test(one)))
        await removeTestFolder({ disk, name })
            .catch((error) => isNamed(error, "TypeMismatchError") || Promise.reject(error));
}

export function newTestFolder(disk: FileSystemDirectoryHandle): TestFolder {
    const [random] = crypto.getRandomValues(new Uint32Array(1));
    return { disk, name: "safelight-test-" + String(random % 1e8).padStart(8, "0") };
}

export async function createTestFolder({ disk, name }: TestFolder) {
    const folder = await disk.getDirectoryHandle(name, { create: true });
    if (!await writeInWorker(folder, MARK, MARK_TEXT))
        throw new DOMException("", "InvalidStateError");
    await folder.getDirectoryHandle(DATA, { create: true });
}

export async function keeperFolder({ disk, name }: TestFolder, keeper: string) {
    const data = await (await disk.getDirectoryHandle(name)).getDirectoryHandle(DATA);
    return data.getDirectoryHandle(keeper, { create: true });
}

/** It opens nothing, so the disk can be ejected at any time. */
export function isPluggedIn({ disk, name }: TestFolder) {
    return disk.getDirectoryHandle(name).then(() => true, () => false);
}

async function countAppleFilesIn(folder: FileSystemDirectoryHandle): Promise<number> {
    let count = 0;
    for await (const inner of folder.values())
        count += inner.kind === "directory" ? await countAppleFilesIn(inner)
            : Number(inner.name.startsWith("._"));
    return count;
}

export async function countAppleFiles({ disk, name }: TestFolder) {
    return countAppleFilesIn(await disk.getDirectoryHandle(name));
}
