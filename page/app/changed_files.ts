// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds out whether a file was saved after its card was listed (PAGE-19). A browser refuses to read
// such a file, with the same error as for a bad sector.

import { pathOnCard } from "./card_files";
import { isNamed } from "./engine/errors";

/** A File gets its date when a script first asks, which may be after a change. */
const LISTING_MS_MAX = 3600e3;

/** It rejects with a TypeError if a handle hides the name. */
export async function currentFile(top: FileSystemDirectoryHandle, listed: File) {
    let folder = top;
    for (const name of pathOnCard(listed).split("/").slice(0, -1))
        folder = await folder.getDirectoryHandle(name);
    return (await folder.getFileHandle(listed.name)).getFile();
}

export function hasSameStamp(a: File, b: File) {
    return a.size === b.size && a.lastModified === b.lastModified;
}

/** Chromium compares the file's date before it reports the start, and reads only afterwards. */
function canStartReading(file: File) {
    return new Promise<boolean>((resolve) => Object.assign(new FileReader(), {
        onloadstart: () => resolve(true), onloadend: () => resolve(false),
    }).readAsArrayBuffer(file.slice(0, 1)));
}

/** Call it after a failed read. In doubt the file is damaged, so that the others are copied. */
export async function hasChanged(top: FileSystemDirectoryHandle, file: File, chosenAt: number) {
    const mayHaveChanged = await currentFile(top, file).then(
        (now) => !hasSameStamp(now, file) || file.lastModified > chosenAt - LISTING_MS_MAX,
        (why) => isNamed(why, "TypeError"));
    return mayHaveChanged && !await canStartReading(file);
}
