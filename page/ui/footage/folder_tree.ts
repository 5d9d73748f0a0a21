// SPDX-License-Identifier: GPL-3.0-or-later
//
// Arranges the files of a roll in its folders, and decides what each folder shows at first. The
// folders that a person has named appear. Those that a camera has made are opened in place.

import { nameOf } from "../core/paths";
import { PERSONAL_FILE } from "./extensions";
import { folderOf } from "./reader";
import { type Clip } from "./rolls";
import { joinSequences } from "./sequences";

/** People also call their folders "Private" or "Clips", but seldom in capitals. */
const CAMERA_FOLDER = new RegExp("^(DCIM|dcim|PRIVATE|XDROOT|BPAV|M4ROOT|MP_ROOT|PANA_GRP|" +
    "CANONMXF|AVCHD|CONTENTS|XFVC|CRM|SD_VIDEO|VIDEO_TS|CLIP|STILL|STEREO|MULTI|FOLDER\\d\\d)$");
/** Such as ZOOM0001 or A001R1AB, but neither A002 nor 20190507_MOTHER. */
const NUMBERED_FOLDER = /^(?!(1[349]|20)\d\d)(?=.*[A-Z])(?=.*\d{3})[A-Z\d_.]{6,}$/;
const IN_CAPITALS = /^[A-Z\d_.]+$/;

export interface Listing {
    folders: Folder[];
    files: Clip[];
}

export interface Folder {
    path: string;
    name: string;
    parent?: Folder;
    /** What is directly in it. */
    all: Listing;
    /** That without extras, with sequences joined, and with the clips of a camera's folders. */
    usual: Listing;
    /** These count everything below it. `usualFiles` counts what the usual listings have. */
    bytes: number;
    files: number;
    clips: number;
    usualFiles: number;
    hasDocuments: boolean;
}

export function isClip(file: Clip) {
    return file.kind !== "other" && !file.isExtra;
}

function clipsBelow({ usual }: Folder): Clip[] {
    return [...usual.files.filter(isClip), ...usual.folders.flatMap(clipsBelow)];
}

/** A camera that makes a folder for each reel or take names the files after it. */
function isMadeByCamera({ name, path, usual, hasDocuments }: Folder) {
    const isNamedAfterIt = (clip: Clip) => clip.path === path ||
        (NUMBERED_FOLDER.test(name) && clip.name.startsWith(name.slice(0, 4)));
    return !hasDocuments && (CAMERA_FOLDER.test(name) ||
        (usual.folders.every((one) => one.clips === 0) && usual.files.some(isNamedAfterIt)));
}

/** On a card, the folders in capitals without clips or documents are the camera's too. */
function usualListing({ name, all, parent, hasDocuments }: Folder): Listing {
    const files = joinSequences(all.files.filter((file) => !file.isExtra));
    const folders = all.folders.filter((one) => one.usualFiles > 0);
    const withClips = folders.filter((one) => one.clips > 0);
    const isInside = parent !== undefined && CAMERA_FOLDER.test(name) && !hasDocuments;
    if (withClips.length === 0 || !(isInside || withClips.every(isMadeByCamera)))
        return { folders, files };
    return { files: [...files, ...withClips.flatMap(clipsBelow)], folders: folders.filter((one) =>
        one.clips === 0 && !isInside && (one.hasDocuments || !IN_CAPITALS.test(one.name))) };
}

function summarise(folder: Folder, collator: Intl.Collator) {
    const { all } = folder;
    const sum = <T>(list: T[], count: (one: T) => number) =>
        list.reduce((total, one) => total + count(one), 0);
    for (const list of [all.folders, all.files])
        list.sort((a, b) => collator.compare(a.name, b.name));
    all.folders.forEach((one) => summarise(one, collator));
    folder.hasDocuments = all.files.some((one) => PERSONAL_FILE.test(one.name)) ||
        all.folders.some((one) => one.hasDocuments);
    const usual = folder.usual = usualListing(folder);
    folder.bytes = sum(all.files, (one) => one.bytes) + sum(all.folders, (one) => one.bytes);
    folder.files = all.files.length + sum(all.folders, (one) => one.files);
    folder.clips = usual.files.filter(isClip).length + sum(usual.folders, (one) => one.clips);
    folder.usualFiles = usual.files.length + sum(usual.folders, (one) => one.usualFiles);
}

/** Returns all folders by their paths. The roll itself is one of them. */
export function folderTree(roll: string, files: Clip[]) {
    const folders = new Map<string, Folder>();
    const folderAt = (path: string): Folder => {
        const known = folders.get(path);
        if (known)
            return known;
        const parent = path === roll ? undefined : folderAt(folderOf(path));
        const folder: Folder = { path, name: nameOf(path), parent, bytes: 0, files: 0, clips: 0,
            usualFiles: 0, hasDocuments: false,
            all: { folders: [], files: [] }, usual: { folders: [], files: [] } };
        parent?.all.folders.push(folder);
        folders.set(path, folder);
        return folder;
    };
    const top = folderAt(roll);
    for (const file of files)
        folderAt(folderOf(file.path)).all.files.push(file);
    summarise(top, new Intl.Collator(undefined, { numeric: true }));
    return { top, folders };
}
