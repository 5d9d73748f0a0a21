// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rolls of the library, and what each of their files is.

import { type Answer } from "../core/answers";
import { nameOf, pathOf } from "../core/paths";
import { type ListedRoll } from "./answers";
import { attachCompanions, THUMBNAIL } from "./companions";
import { PROXY_FILE, SOUND_FILE, VIDEO_FILE } from "./extensions";
import { type Folder, folderTree, isClip } from "./folder_tree";
import { type StoredFile } from "./reader";

const STILL =
    /\.(jpe?g|png|webp|hei[cf]|hif|tiff?|dng|cr[23]|nef|arw|raf|rw2|orf|gpr|ar[ix]|dpx|exr)$/i;
const SYSTEM_FILE =
    /\/(\.|(thumbs\.db|desktop\.ini)$|(\$recycle\.bin|system volume information)\/)/i;
const REPORT = /^[^/]+\/[^/]+\/safelight-report~*\/[^/]+$/;
const CHECKSUMS = /\/ascmhl\/[^/]+$/;

export interface Clip extends StoredFile {
    kind: "video" | "sound" | "still" | "other";
    /** The path of its roll. */
    roll: string;
    proxy?: Clip;
    /** The camera's own small picture. */
    thumbnail?: StoredFile;
    /** The pictures of a RAW clip or a timelapse. A timelapse has the path of the first one. */
    frames?: Clip[];
    /** The clip is a folder with one file for each frame. */
    isSequence?: boolean;
    /** A camera or a system has added it. Only a search or "Show all files" shows it. */
    isExtra?: boolean;
}

export interface RollContent {
    top: Folder;
    folders: Map<string, Folder>;
    /** The paths of its proxy rolls that have a clip without an original. */
    separateRolls: Set<string>;
    /** The HTML report that the offload stored. */
    report?: StoredFile;
}

export interface Roll extends ListedRoll {
    path: string;
    name: string;
    /** The rolls with its proxy clips. */
    proxyRolls: Roll[];
    content?: RollContent;
    /** Why some or all of its files could not be listed. */
    failure?: Answer;
}

/** The newest first. A roll of proxy clips appears by itself unless its original is certain. */
export function rollsOf(entries: ListedRoll[]): Roll[] {
    const rolls = new Map(entries.filter((one) => one.type === "roll").map((one) => {
        const path = pathOf(one, "path");
        const roll: Roll = { ...one, path, name: nameOf(path), proxyRolls: [] };
        return [path, roll];
    }));
    for (const roll of rolls.values()) {
        const original = rolls.get(/^(.*)-proxies(~\d+)?$/.exec(roll.path)?.[1] ?? "");
        if (original?.readable && roll.readable && !rolls.get(original.path + "~2")?.readable) {
            original.proxyRolls.push(roll);
            rolls.delete(roll.path);
        }
    }
    return [...rolls.values()].reverse().sort((a, b) => b.claimed - a.claimed);
}

export function stemOf(file: StoredFile) {
    return file.name.replace(/(.)\.\w+$/, "$1");
}

export const inRoll = (file: StoredFile) => "/" + file.path.split("/").slice(2).join("/");
export const rollOf = (file: StoredFile) => file.path.split("/", 2).join("/");

function kindOf({ path, name }: StoredFile): Clip["kind"] {
    if (THUMBNAIL.test(path) || name.startsWith("._"))
        return "other";
    return VIDEO_FILE.test(name) || PROXY_FILE.test(name) ? "video"
        : SOUND_FILE.test(name) ? "sound" : STILL.test(name) ? "still" : "other";
}

/** @param files of the roll and of its proxy rolls */
export function contentOf(roll: string, files: StoredFile[]): RollContent {
    const stored = files.filter(({ path }) => !REPORT.test(path) && !CHECKSUMS.test(path));
    const all = stored.map((file): Clip => {
        const kind = kindOf(file);
        return { ...file, roll, kind, isExtra: kind === "other" &&
            (THUMBNAIL.test(file.path) || SYSTEM_FILE.test(inRoll(file))) };
    });
    const isOwn = (file: StoredFile) => file.path.startsWith(roll + "/");
    attachCompanions(all, roll);
    return {
        ...folderTree(roll, all.filter(isOwn)),
        separateRolls: new Set(all.filter((one) => !isOwn(one) && isClip(one)).map(rollOf)),
        report: files.filter((one) => REPORT.test(one.path) && one.path.endsWith(".html") &&
            isOwn(one)).pop(),
    };
}
