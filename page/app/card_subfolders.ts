// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recognises a subfolder of a folder that the user chose earlier, so that its form does not ask
// whether it is a whole card (PAGE-8). A browser does not say where a folder is, so its name and
// its size must do.

import { colourOf, offloads, verdictOf } from "../ui/shoot/cards";
import { lastCopyStep } from "../ui/shoot/evening";
import { allFolders, type Contents } from "./folder_listing";

/** By the mark of each chosen folder. A backup continues behind the lock, so this must stay too. */
const chosen = new Map<string, { bytes: number, subfolders: Set<string> }>();

/** It has a hash instead of the name, which must not outlast the lock. */
function markOf(folder: Contents) {
    const hash = [...folder.name].reduce((sum, letter) =>
        (31 * sum + (letter.codePointAt(0) ?? 0)) % 65521, 0);
    return [hash, folder.count, folder.bytes, allFolders(folder).length].join();
}

export function noteSubfolders(top: Contents) {
    chosen.set(markOf(top),
        { bytes: top.bytes, subfolders: new Set(allFolders(top).slice(1).map(markOf)) });
}

function isCopied(bytes: number) {
    return offloads().some((one) => lastCopyStep(one)?.bytes === bytes &&
        (verdictOf(one) === undefined || colourOf(one) !== "red"));
}

/** A folder that was copied does not count, because it may hold a copy of the next card. */
export function isPartOfEarlierFolder(folder: Contents) {
    const mark = markOf(folder);
    return [...chosen.values()].some(({ bytes, subfolders }) =>
        subfolders.has(mark) && !isCopied(bytes));
}
