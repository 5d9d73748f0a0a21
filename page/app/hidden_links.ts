// SPDX-License-Identifier: GPL-3.0-or-later
//
// Says on a folder's form that links are not stored (PAGE-20). Chromium leaves a symbolic link out
// of a list and of a handle, and does not open it by name, so a page can never name one.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { small, warning } from "../ui/core/parts";
import { listed, say } from "../ui/core/text";
import { allFolders, type Contents } from "./folder_listing";

/** A program's own folder, which a Mac shows as one file. Its user sees no link in it either. */
const LIBRARY = /\.\w*(bundle|library|project)$|\.(logicx|band)$/i;
const LIBRARIES_SHOWN = 3;

export function librariesIn(top: Contents) {
    return allFolders(top).map(({ name }) => name).filter((name) => LIBRARY.test(name));
}

/**
 * FAT and exFAT have no links, and count time in steps of 2 s and 10 ms. HFS+ has links, and counts
 * whole seconds.
 */
export function mayHaveLinks(files: File[]) {
    const hasStep = (ms: number) => files.every((file) => file.lastModified % ms === 0);
    return !hasStep(2000) && (hasStep(1000) || !hasStep(10));
}

export function linksNote(libraries: string[], isPossible: boolean,
    advice = _("The browser hides links, so linked files are not stored. Back up their folder too.")) {
    if (libraries.length === 0)
        return isPossible && make("div", { id: "hidden-links" }, small(advice));
    return make("div", { id: "hidden-links" }, warning(
        say(_("%s may have links to files in another folder."),
            listed(libraries.slice(0, LIBRARIES_SHOWN))), " ", advice));
}
