// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a line of the library shows: a heading, a folder, a document, or the tiles of clips.

import { type Content, make } from "../../common/dom";
import { icon } from "../../common/icons";
import { _, locale } from "../../common/language";
import { button } from "../core/controls";
import { pill, small } from "../core/parts";
import { nameOf } from "../core/paths";
import { amount, daysAgo, facts, named, plain, say } from "../core/text";
import { isStillComing } from "../parcels/arrivals";
import { type Folder } from "./folder_tree";
import { type Library, narrowTo } from "./footage";
import { clipPicture, previewsOf } from "./pictures";
import { playClip, selectRoll } from "./player";
import { needsDisks } from "./plug_in";
import { folderOf } from "./reader";
import { type Clip, type Roll, stemOf } from "./rolls";
import { saveItem, saveRoll } from "./save";
import { type Section } from "./search";
import { tickBox } from "./ticks";

const CAPTION_LETTERS_MAX = 30; // in two lines

/** "4:38" or "1:04:38", or "" if the length is unknown. */
export function clipLength(seconds = 0) {
    if (!(seconds > 0 && seconds < 1e7))
        return "";
    const whole = Math.max(1, Math.round(seconds));
    return [whole / 3600, whole / 60 % 60, whole % 60].map(Math.floor).slice(whole < 3600 ? 1 : 0)
        .map((part, i) => part.toLocaleString(locale())
            .padStart(i > 0 ? 2 : 1, (0).toLocaleString(locale()))).join(":");
}

/** A card can carry any number as a time. */
export function formatTime(format: Intl.DateTimeFormat, seconds: number) {
    return Math.abs(seconds) < 1e12 ? format.format(seconds * 1000) : "";
}

/** Cameras put a clip's number at either end of a long name, so both ends stay. */
function caption(name: string, time: string) {
    const letters = [...name];
    if (letters.length > CAPTION_LETTERS_MAX)
        letters.splice(CAPTION_LETTERS_MAX / 2, letters.length - CAPTION_LETTERS_MAX + 2, "…");
    return make("span clip-caption", {}, named(letters.join("")),
        letters.length < 10 && small(time));
}

function fileButton(library: Library, clip: Clip, kind: string, ...content: Content[]) {
    return make("button clip " + kind, {
        type: "button", "data-does": "clip", title: plain(clip.name),
        "aria-pressed": String(library.playing?.clip === clip),
        onclick: () => playClip(library, clip),
    }, content);
}

export function clipTile(library: Library, clip: Clip, clock: Intl.DateTimeFormat) {
    const length = clip.frames ? say(_("Pictures: %s"), clip.frames.length)
        : clipLength(previewsOf(library.key).facts.get(clip.path)?.seconds);
    const name = clip.kind === "video" || clip.kind === "sound" ? stemOf(clip) : clip.name;
    return make("div", {}, fileButton(library, clip, "", clipPicture(library.key, clip, "tile"),
        length && make("span clip-length", {}, length),
        caption(name, formatTime(clock, clip.modified))), tickBox(library, clip));
}

export function fileLine(library: Library, file: Clip) {
    return [fileButton(library, file, "file", icon("paper"), named(file.name),
        small(amount(file.bytes))), tickBox(library, file)];
}

function folderFacts({ clips, files, bytes }: Folder) {
    return [clips > 0 && say(_("Clips: %s"), clips), files > clips && say(_("Files: %s"), files),
        amount(bytes)];
}

function saveFolderLink(library: Library, folder: Folder) {
    return button("save-folder-" + plain(folder.name), _("Save the folder"),
        () => library.aside(() => saveItem(folder, library.key)), "link");
}

export function folderLine(library: Library, folder: Folder) {
    return [make("button file", { type: "button", "data-does": "folder", title: plain(folder.name),
        onclick: () => narrowTo(library, { scope: folder.path }) },
    icon("folder"), named(folder.name), small(facts(...folderFacts(folder)))),
    saveFolderLink(library, folder)];
}

function rollFlag(roll: Roll) {
    if (roll.trust === "unconfirmed")
        return pill(_("unconfirmed"), "alert", "warn");
    if (roll.trust === "blocked" || roll.misread)
        return pill(roll.trust === "blocked" ? _("blocked") : _("misread"), "alert", "bad");
    if (isStillComing(roll.number))
        return pill(_("Parcels are missing"), "clock", "warn");
    if (needsDisks(roll))
        return pill(_("On other disks"), "disk");
    if (roll.failure || !roll.readable)
        return pill(_("Cannot be read"), "alert", "warn");
    return roll.whole ? roll.kept && pill(_("Earlier key"), "key")
        : pill(_("Incomplete"), "clock", "warn");
}

function rollHeading(library: Library, roll: Roll) {
    const { key, rolls } = library, top = roll.content?.top;
    const hasNamesake = rolls.some((other) => other !== roll && other.name === roll.name);
    return [
        make("h2", {}, button("roll-" + roll.name, [named(roll.name), rollFlag(roll)],
            () => selectRoll(library, roll))),
        small(facts(hasNamesake && named(nameOf(folderOf(roll.path))), daysAgo(roll.claimed),
            top && say(_("Clips: %s"), top.clips), amount(roll.bytes))),
        roll.readable ? button("save-roll-" + roll.name, _("Save the roll"),
            () => library.aside(() => saveRoll(roll, key)), "link")
            : button("why-" + roll.name, _("Details"), () => selectRoll(library, roll), "link")];
}

/** A folder's heading is its path, and each part of that opens its own folder. */
export function sectionHeading(library: Library, { roll, folder, folders }: Section) {
    if (folder?.parent === undefined)
        return rollHeading(library, roll);
    const path: Content[] = [];
    for (let one: Folder | undefined = folder; one; one = one.parent) {
        const scope = one.path;
        path.unshift(one.parent && icon("next"), make("button", { type: "button",
            "data-does": "up-" + plain(one.name), title: plain(one.name),
            onclick: () => narrowTo(library, { scope }) }, named(one.name)));
    }
    // Above a folder that a search has found, the link would be mistaken for that folder's own.
    return [make("h2 folder-path", {}, path, rollFlag(roll)),
        (library.query.trim() === "" || folders.length === 0) && saveFolderLink(library, folder)];
}
