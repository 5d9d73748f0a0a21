// SPDX-License-Identifier: GPL-3.0-or-later
//
// Loads the picture, length and timecode of each clip that is on the screen, one at a time and from
// the cheapest source: the stored report, the camera's thumbnail, the proxy clip, or the clip.

import { type Attributes, make } from "../../common/dom";
import { icon, type Icon } from "../../common/icons";
import { type Answer } from "../core/answers";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { draw, onLeave, pause, within } from "../core/screen";
import { sessionState } from "../core/session";
import { type ClipFacts, readClipHeaders } from "./clip_headers";
import { FootageReader, ReadFailure, type StoredFile } from "./reader";
import { type Clip, contentOf, type RollContent } from "./rolls";
import { StoredReport } from "./stored_report";
import { frameThumbnail, stillThumbnail } from "./thumbnails";

const PICTURES_KEPT = 400; // about 10 kB each

/** What has been read in the current place. */
interface Previews {
    reader: FootageReader;
    rolls: Map<string, RollContent>;
    reports: Map<string, StoredReport>;
    /** These two are by the path of a clip or roll. The picture that was drawn last comes last. */
    facts: Map<string, ClipFacts>;
    pictures: Map<string, string>;
    /** The drawn pictures that lack something, by the IDs of their elements. */
    wanted: Map<string, () => Promise<void>>;
    loading: boolean;
    failure?: Answer;
}

export const pictureState = sessionState(() => ({
    hidden: false, drawPending: false, previews: undefined as Previews | undefined,
}));

/** They end when the place is left, because a reader never sees a later roll or keeper. */
export function previewsOf(key: Key): Previews {
    const state = pictureState();
    if (state.previews === undefined)
        onLeave(() => {
            state.previews?.reader.close();
            state.previews = undefined;
        });
    return state.previews ??= { reader: new FootageReader(key), rolls: new Map(),
        reports: new Map(), facts: new Map(), pictures: new Map(), wanted: new Map(),
        loading: false };
}

export function showsPictures() {
    return host.footage.isPrivate && !pictureState().hidden;
}

/** Many changes in a short time cost one redraw. */
export async function drawSoon() {
    const state = pictureState();
    if (state.drawPending)
        return;
    state.drawPending = true;
    await pause(100);
    state.drawPending = false;
    draw();
}

/** A source that is damaged, unknown or out of reach gives nothing, and the next one is tried. */
function attempt<T>(previews: Previews, work: Promise<T>) {
    return work.catch((error: unknown) => {
        if (error instanceof ReadFailure)
            previews.failure = error.answer;
        return undefined;
    });
}

function reportOf({ reader, rolls, reports }: Previews, roll: string) {
    const file = rolls.get(roll)?.report;
    if (file && !reports.has(roll))
        reports.set(roll, new StoredReport(reader, file));
    return reports.get(roll);
}

async function examine(previews: Previews, clip: Clip, withPicture: boolean) {
    const { reader } = previews, report = reportOf(previews, clip.roll);
    const still = (file?: StoredFile) => file && attempt(previews, stillThumbnail(reader, file));
    if (clip.kind === "other" || clip.isSequence)
        return {};
    if (clip.kind === "still")
        return { picture: withPicture ? await still(clip) : "" };
    const reported = report && await attempt(previews, report.find(clip));
    let facts = reported?.facts, picture: string | undefined;
    if (withPicture)
        picture = (reported && await attempt(previews, report.picture(reported))) ||
            await still(clip.thumbnail);
    for (const file of clip.proxy ? [clip.proxy, clip] : [clip]) {
        const needsFrame = withPicture && !picture && clip.kind === "video";
        if (reported?.facts.seconds && !needsFrame)
            break;
        const read = reader.buffered(file);
        const headers = await attempt(previews, readClipHeaders(read, file.bytes));
        if (headers && !reported?.facts.seconds) // A proxy clip has another size.
            facts = file === clip ? headers.facts : { ...headers.facts, width: undefined };
        if (needsFrame)
            picture = await attempt(previews, frameThumbnail(read, headers?.frame));
    }
    return { facts, picture };
}

async function loadPreview(previews: Previews, path: string, clip?: Clip) {
    const withPicture = showsPictures(), { facts, pictures } = previews;
    const found = clip && await examine(previews, clip, withPicture);
    facts.set(path, found?.facts ?? {});
    if (withPicture)
        pictures.set(path, found?.picture ?? "");
    const kept = Math.max(PICTURES_KEPT, 2 * document.querySelectorAll(".picture").length);
    [...pictures.keys()].slice(0, -kept).forEach((oldest) => pictures.delete(oldest));
}

/** Drops the pictures that were scrolled away, and returns the one nearest to the view. */
function nextWanted({ wanted }: Previews) {
    let best = "", least = Infinity;
    for (const id of wanted.keys()) {
        const box = document.getElementById(id)?.getBoundingClientRect();
        const distance = !box ? Infinity : box.bottom > 0 ? box.bottom : innerHeight - box.bottom;
        if (!box)
            wanted.delete(id);
        if (distance < least)
            [best, least] = [id, distance];
    }
    return best;
}

async function loadWanted(previews: Previews) {
    previews.loading = true;
    await within(pause(0)); // The screen is still being drawn.
    for (let id = nextWanted(previews); id !== ""; id = nextWanted(previews)) {
        await within(Promise.resolve(previews.wanted.get(id)?.()));
        previews.wanted.delete(id);
        drawSoon();
    }
    previews.loading = false;
}

/** Each redraw makes an element that is thrown away. With a `src`, that one would load as well. */
export function mediaElement(tag: string, id: string, address: string, attributes: Attributes) {
    queueMicrotask(() => {
        const shown = document.getElementById(id);
        if (shown && !shown.hasAttribute("src"))
            shown.setAttribute("src", address);
    });
    return make(tag, { id, ...attributes });
}

function pictureBox(previews: Previews, use: string, path: string, sign: Icon,
    load?: () => Promise<void>) {
    const id = use + "-" + btoa(path), { facts, pictures } = previews;
    const address = showsPictures() ? pictures.get(path) : "";
    if (load && (address === undefined || !facts.has(path))) {
        previews.wanted.set(id, load);
        if (!previews.loading)
            loadWanted(previews);
    }
    if (address && pictures.delete(path))
        pictures.set(path, address);
    // Dragging a picture would write it to a disk.
    return make("span picture", { id }, address
        ? mediaElement("img", "image-" + id, address, { alt: "", draggable: "false" })
        : icon(sign));
}

/** @param use distinguishes two pictures of one clip on a screen */
export function clipPicture(key: Key, clip: Clip, use: string) {
    const previews = previewsOf(key);
    const signs = { video: "film", sound: "sound", still: "still", other: "paper" } as const;
    return pictureBox(previews, use, clip.path, signs[clip.kind],
        () => loadPreview(previews, clip.path, clip));
}

/** The picture of a roll's first clip. Nothing is read while no pictures are shown. */
export function rollPicture(key: Key, roll: string) {
    const previews = previewsOf(key);
    const load = async () => {
        const content = previews.rolls.get(roll) ??
            contentOf(roll, await attempt(previews, previews.reader.filesBelow(roll)) ?? []);
        previews.rolls.set(roll, content);
        return loadPreview(previews, roll, content.clips.find((clip) => clip.kind !== "sound"));
    };
    return pictureBox(previews, "roll", roll, "film",
        showsPictures() && !key.kit ? load : undefined);
}
