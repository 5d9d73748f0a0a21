// SPDX-License-Identifier: GPL-3.0-or-later
//
// Loads the picture, length and timecode of each clip that is on the screen, one at a time and from
// the cheapest source: the stored report, the camera's thumbnail, the proxy clip, or the clip.

import { make } from "../../common/dom";
import { icon, type Icon } from "../../common/icons";
import { type Answer } from "../core/answers";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { draw, onLeave, pause, within } from "../core/screen";
import { sessionState } from "../core/session";
import { type ClipFacts, readClipHeaders } from "./clip_headers";
import { FootageReader, ReadFailure, type StoredFile } from "./reader";
import { type Clip, type RollContent } from "./rolls";
import { StoredReport } from "./stored_report";
import { frameThumbnail, stillThumbnail } from "./thumbnails";

const PICTURES_KEPT = 120; // 230 kB each

/** What has been read in the current place. */
interface Previews {
    reader: FootageReader;
    rolls: Map<string, RollContent>;
    reports: Map<string, StoredReport>;
    /** These two are by the path of a clip or roll. The picture that was drawn last comes last. */
    facts: Map<string, ClipFacts>;
    pictures: Map<string, ImageBitmap | undefined>;
    painted: Set<HTMLCanvasElement>;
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
            state.previews?.pictures.forEach((picture) => picture?.close());
            state.previews = undefined;
        });
    return state.previews ??= { reader: new FootageReader(key), rolls: new Map(),
        reports: new Map(), facts: new Map(), pictures: new Map(), wanted: new Map(),
        painted: new Set(), loading: false };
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
        return { picture: withPicture ? await still(clip) : undefined };
    const reported = report && await attempt(previews, report.find(clip));
    let facts = reported?.facts, picture: ImageBitmap | undefined;
    if (withPicture)
        picture = (reported && await attempt(previews, report.picture(reported))) ||
            await still(clip.thumbnail);
    // A stored report may give a take's time by the clock, instead of its timecode.
    const needsFacts = !reported?.facts.seconds || clip.kind === "sound";
    for (const file of clip.proxy && clip.kind === "video" ? [clip.proxy, clip] : [clip]) {
        const needsFrame = withPicture && !picture && clip.kind === "video";
        if (!needsFacts && !needsFrame)
            break;
        const read = reader.buffered(file);
        const headers = await attempt(previews, readClipHeaders(read, file.bytes));
        if (headers && needsFacts) // A proxy clip has another size.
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
        pictures.set(path, found?.picture);
    const kept = Math.max(PICTURES_KEPT, 2 * document.querySelectorAll(".picture").length);
    for (const [oldest, picture] of [...pictures].slice(0, -kept)) {
        picture?.close();
        pictures.delete(oldest);
    }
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

/** A canvas can be freed. Chromium keeps the pixels of hundreds of <img> that are gone. */
function paint({ painted }: Previews, id: string, picture: ImageBitmap) {
    const canvas = document.getElementById(id)?.querySelector("canvas");
    if (!canvas || painted.has(canvas) || picture.width === 0)
        return;
    for (const old of painted)
        if (!old.isConnected && painted.delete(old))
            old.width = 0;
    canvas.getContext("2d", { willReadFrequently: true })?.drawImage(picture, 0, 0);
    painted.add(canvas);
}

function pictureBox(previews: Previews, use: string, path: string, sign: Icon,
    load?: () => Promise<void>) {
    const id = use + "-" + btoa(path), { facts, pictures } = previews;
    const picture = showsPictures() && pictures.get(path);
    if (load && ((showsPictures() && !pictures.has(path)) || !facts.has(path))) {
        previews.wanted.set(id, load);
        if (!previews.loading)
            loadWanted(previews);
    }
    if (picture && pictures.delete(path)) {
        pictures.set(path, picture);
        queueMicrotask(() => paint(previews, id, picture));
    }
    return make("span picture", { id },
        picture ? make("canvas", { width: picture.width, height: picture.height }) : icon(sign));
}

/** @param use distinguishes two pictures of one clip on a screen */
export function clipPicture(key: Key, clip: Clip, use: string) {
    const previews = previewsOf(key);
    const signs = { video: "film", sound: "sound", still: "still", other: "paper" } as const;
    return pictureBox(previews, use, clip.path, signs[clip.kind],
        () => loadPreview(previews, clip.path, clip));
}
