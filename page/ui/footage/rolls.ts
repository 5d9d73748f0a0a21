// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sorts the files of a roll into clips, their proxy clips and the rest, by their names.

import { type Answer } from "../core/answers";
import { nameOf, pathOf } from "../core/paths";
import { type ListedRoll } from "./answers";
import { FRAME_FILE, PROXY_FILE, SOUND_FILE, VIDEO_FILE } from "./extensions";
import { folderOf, type StoredFile } from "./reader";

const STILL = /\.(jpe?g|png|webp|hei[cf]|hif|tiff?|dng|cr[23]|nef|arw|raf|rw2|orf|ar[ix]|dpx)$/i;
const PROXY = new RegExp(`/(proxy|sub)/[^/]*$|_proxy\\.\\w+$|${PROXY_FILE.source}`, "i");
const THUMBNAIL = /\/thmbnl\/[^/]*\.jpg$|\.thm$/i;
const REPORT = /^[^/]+\/[^/]+\/safelight-report~*\/[^/]+$/;
const CHECKSUMS = /\/ascmhl\/[^/]+$/;

export interface Clip extends StoredFile {
    kind: "video" | "sound" | "still" | "other";
    /** The path of its roll. */
    roll: string;
    proxy?: StoredFile;
    /** The camera's own small picture. */
    thumbnail?: StoredFile;
    /** The clip is a folder with one file for each frame. */
    isSequence?: boolean;
}

export interface RollContent {
    clips: Clip[];
    /** Only a search shows these. */
    others: Clip[];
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

/** What the names of a clip, its proxy clip and its thumbnail have in common. */
function sharedName(file: StoredFile, suffix = /$/) {
    return stemOf(file).toUpperCase().replace(suffix, "").replace(/^G[HLX](\d{6})$/, "GL$1");
}

const inRoll = (file: StoredFile) => "/" + file.path.split("/").slice(2).join("/");
const rollOf = (file: StoredFile) => file.path.split("/", 2).join("/");

/** Returns a function that finds a clip's companion. Of namesakes, only a neighbour will do. */
function companions(files: StoredFile[], suffix: RegExp, clips: StoredFile[]) {
    const counts = new Map<string, number>();
    for (const name of clips.map((clip) => sharedName(clip)))
        counts.set(name, (counts.get(name) ?? 0) + 1);
    const byName = new Map<string, StoredFile[]>();
    for (const file of files) {
        const name = sharedName(file, suffix);
        byName.set(name, [...byName.get(name) ?? [], file]);
    }
    return (clip: StoredFile) => {
        const found = byName.get(sharedName(clip)) ?? [];
        return found.length === 1 && counts.get(sharedName(clip)) === 1 ? found[0]
            : found.find((one) => inRoll(one).startsWith(folderOf(inRoll(clip)) + "/"));
    };
}

function kindOf({ path, name }: StoredFile): Clip["kind"] {
    if (THUMBNAIL.test(path) || name.startsWith("._"))
        return "other";
    return VIDEO_FILE.test(name) || PROXY_FILE.test(name) ? "video"
        : SOUND_FILE.test(name) ? "sound" : STILL.test(name) ? "still" : "other";
}

/** A camera names the frames of a sequence after their folder. */
function joinSequences(files: StoredFile[], roll: string): Clip[] {
    const clips = new Map<string, Clip>();
    for (const file of files) {
        const path = folderOf(file.path);
        if (FRAME_FILE.test(file.name) && file.name.startsWith(nameOf(path)))
            clips.set(path, { ...file, path, name: nameOf(path), roll, kind: "video",
                isSequence: true, bytes: file.bytes + (clips.get(path)?.bytes ?? 0) });
        else
            clips.set(file.path, { ...file, roll, kind: kindOf(file) });
    }
    return [...clips.values()];
}

/** A clip may have a proxy in its own roll and in each proxy roll. The last one is played. */
function attachProxies(all: Clip[], originals: Clip[], roll: string) {
    const attached = new Set<StoredFile>();
    const attach = (clip?: Clip, proxy?: StoredFile) => {
        if (clip && proxy)
            attached.add(clip.proxy = proxy);
    };
    const proxies = all.filter((one) => one.kind === "video" && PROXY.test(one.path));
    for (const from of new Set(proxies.map(rollOf))) {
        const proxyOf =
            companions(proxies.filter((one) => rollOf(one) === from), /(S0\d|_PROXY)$/, originals);
        for (const clip of originals)
            attach(clip, proxyOf(clip));
    }
    const sounds = all.filter((one) => one.kind === "sound"), takes = new Map<string, Clip>();
    for (const take of sounds.filter((one) => rollOf(one) === roll))
        takes.set(inRoll(take), take)
            .set(inRoll(take).replace(/([^/]*)\.\w+$/, "Proxy/$1.m4a"), take);
    for (const copy of sounds.filter((one) => rollOf(one) !== roll))
        attach(takes.get(inRoll(copy)), copy);
    return attached;
}

export function contentOf(roll: string, files: StoredFile[]): RollContent {
    const all = joinSequences(
        files.filter(({ path }) => !REPORT.test(path) && !CHECKSUMS.test(path)), roll);
    const originals = all.filter((one) => one.kind === "video" && !PROXY.test(one.path));
    const thumbnailOf =
        companions(all.filter((one) => THUMBNAIL.test(one.path)), /T01$/, originals);
    for (const clip of originals)
        clip.thumbnail = thumbnailOf(clip);
    const proxies = attachProxies(all, originals, roll);
    const isClip = (one: Clip) => one.kind !== "other" && !proxies.has(one);
    return {
        clips: all.filter(isClip), others: all.filter((one) => !isClip(one)),
        report: files.filter(({ path }) => REPORT.test(path) && path.endsWith(".html") &&
            path.startsWith(roll + "/")).pop(),
    };
}
