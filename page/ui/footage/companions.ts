// SPDX-License-Identifier: GPL-3.0-or-later
//
// Gives each clip its proxy clip and the camera's thumbnail. Cameras repeat their names, so a
// companion belongs only to a clip in its own place.

import { folderOf, type StoredFile } from "./reader";
import { type Clip, inRoll, rollOf, stemOf } from "./rolls";

export const THUMBNAIL = /\/thmbnl\/[^/]*\.jpg$|\.thm$/i;
const COMPANION_FOLDER = /\/(proxy|proxies|sub|thmbnl)$/;
const DATED_NAME = /(\d\D*){10}/; // So many digits hold a date, and two clips do not share them.

function isProxy(file: Clip) {
    return file.kind === "video" && (file.video?.isProxy || /_proxy\.\w+$/i.test(file.name));
}

function placeOf(file: StoredFile) {
    return folderOf(inRoll(file)).toLowerCase();
}

/** The nearest first. A camera may put its folder of companions beside its folder of clips. */
function placesOfOwner(companion: StoredFile) {
    const place = placeOf(companion), above = folderOf(place);
    return COMPANION_FOLDER.test(place) ? [above, above + "/clip", above + "/video"] : [place];
}

/** Returns a function that finds the clips to which a companion may belong. */
function ownerSearch(originals: Clip[]) {
    const index = new Map<string, Clip[]>();
    const add = (name: string, clip: Clip) =>
        index.get(name)?.push(clip) ?? index.set(name, [clip]);
    for (const clip of originals) {
        const place = placeOf(clip), key = clip.video?.key ?? "";
        add(`stem:${place}/${stemOf(clip).toLowerCase()}`, clip);
        add(`key:${place}/${key}`, clip);
        if (DATED_NAME.test(key))
            add(`anywhere:${key}`, clip);
    }
    return (companion: Clip) => {
        const stem = stemOf(companion).toLowerCase().replace(/(_proxy|(\d)t01)$/, "$2");
        const { key, part } = companion.video ?? { key: stem };
        const names = [...placesOfOwner(companion).flatMap((place) =>
            [`stem:${place}/${stem}`, `key:${place}/${key}`]), `anywhere:${key}`];
        return (names.map((name) => index.get(name)).find(Boolean) ?? [])
            .filter((clip) => !part || !clip.video?.part || clip.video.part === part);
    };
}

/** The proxy clip of an MP4 or MOV file in a proxy roll keeps that extension (proxy_pairs.c). */
function onlyOwner(owners: Clip[], { name }: Clip) {
    const fitting = owners.length === 1 ? owners : owners.filter((clip) =>
        !/\.(mp4|mov)$/i.test(clip.name) || clip.name.toLowerCase() === name.toLowerCase());
    return fitting.length === 1 ? fitting[0] : undefined;
}

function attachSoundCopies(sounds: Clip[], roll: string) {
    const takes = new Map<string, Clip>();
    for (const take of sounds.filter((one) => rollOf(one) === roll))
        takes.set(inRoll(take), take)
            .set(inRoll(take).replace(/([^/]*)\.\w+$/, "Proxy/$1.m4a"), take);
    for (const copy of sounds.filter((one) => rollOf(one) !== roll)) {
        const take = takes.get(inRoll(copy));
        if (take)
            take.proxy = Object.assign(copy, { isExtra: true });
    }
}

/**
 * Marks every companion as an extra. A clip may have a proxy in its own roll and in each proxy
 * roll, and the last one is played. A proxy that fits two clips is played for neither.
 */
export function attachCompanions(all: Clip[], roll: string) {
    const ownersOf = ownerSearch(all.filter((one) => one.kind === "video" && !isProxy(one)));
    for (const file of all.filter((one) => isProxy(one) || THUMBNAIL.test(one.path))) {
        const owners = ownersOf(file), owner = onlyOwner(owners, file);
        file.isExtra ||= owners.length > 0;
        if (owner)
            owner[isProxy(file) ? "proxy" : "thumbnail"] = file;
    }
    attachSoundCopies(all.filter((one) => one.kind === "sound"), roll);
}
