// SPDX-License-Identifier: GPL-3.0-or-later
//
// The film screen, in the window and in the app: lists lockers and rolls, plays a clip, and asks
// the trustees to unlock a locker. What differs between the two is in `footage`.

import { make } from "../../common/dom";
import { _, date } from "../../common/language";
import { button } from "../core/controls";
import { host } from "../core/host";
import { run, runListing } from "../core/jobs";
import { details, problemOf } from "../core/messages";
import { big, heading, soft, warning } from "../core/parts";
import { nameOf, pathOf } from "../core/paths";
import { draw, go, onLeave, question, show, stage, within } from "../core/screen";
import { amount, APART, named, say } from "../core/text";
import { type Told } from "../core/told";
import { unlock } from "../core/unlock";
import { isRefused, pendingView, reasonForm, saveRequest } from "../people/request";
import {
    givingAbove, keeperReport, saveClip, saveCut, saveProxies, saveRoll, tooFewKeepers,
} from "./save";
import { searchForm, searchView } from "./search";

const SOUND = /\.(wav|bwf|mp3|m4a|aac|flac|ogg|opus)$/i;
const PICTURES = /\.(mp4|mov|mxf|mts|m2ts?|m4v|mkv|webm|avi|r3d|braw|crm|nev|insv|lr[vf])$/i;
const SMALL = /\x2f(proxy|sub)\x2f[^\x2f]*$|\.lr[vf]$|_proxy\.\w+$/i;

/**
 * What this journey has: `key` and `rolls`; and `locker`, `found`, or `roll` with `files` and
 * `playing`.
 */
export let watching: Told = {};

function leaveFilm() {
    host.footage.close();
    watching = {};
}

/** @param answer of `ls` */
export function entriesOf(answer: Told, type: string): Told[] {
    return (answer.entries || [])
        .filter((one: Told) => one.type === type && !one.made)
        .map((one: Told) =>
            ({ ...one, path: pathOf(one, "path"), name: nameOf(pathOf(one, "path")) }));
}

/** The rolls of small copies that belong to a roll. */
function smallRolls(roll: Told): Told[] {
    return watching.rolls.filter((one: Told) => one.readable &&
        one.path.replace(/~\d+$/, "") === roll.path + "-proxies");
}

function isCopyOf(clip: Told, file: Told) {
    const [whole, small] = [clip, file].map((one) => one.name.replace(/\.\w+$/, "").toUpperCase());
    return file !== clip && SMALL.test(file.path) && PICTURES.test(file.path) &&
        (small.replace(/(S0\d|_PROXY)$/, "") === whole ||
            (/^GL/.test(small) && small.slice(2) === whole.slice(2)));
}

// ---- a clip ----

let clipsPlayed = 0;

/**
 * @param file what is played for it
 * @param tooLarge that is why the clip itself is not played
 */
export async function play(clip: Told, file: Told = clip, tooLarge: boolean = false) {
    const playing: Told = { clip, small: file !== clip, tooLarge, number: ++clipsPlayed };
    watching.playing = playing;
    window.scrollTo(0, 0);
    draw();
    Object.assign(playing, await within(host.footage.fetch(file, watching.key)));
    playProxy(playing);
}

/** Plays the proxy clip if the original cannot be played. */
function playProxy(playing: Told) {
    const small = watching.playing === playing && playing.unplayed && !playing.small &&
        watching.files.find((one: Told) => isCopyOf(playing.clip, one));
    if (small)
        play(playing.clip, small, playing.tooLarge);
    draw();
}

/**
 * A browser says the same of a clip that it cannot play and of one that it cannot get.
 * @param code of its error
 */
async function noPicture(playing: Told, code?: number) {
    const lost = code === MediaError.MEDIA_ERR_NETWORK ||
        (code && !await host.footage.isReachable(playing.address));
    Object.assign(playing, lost ? { failed: { exit: 6 } } : { unplayed: true });
    playProxy(playing);
}

function player(playing: Told) {
    const failed = playing.failed;
    const fromDisk = playing.tooLarge && host.footage.isSaved(playing.clip) &&
        button("play-saved", _("Play the saved clip"), () => play(playing.clip), "main");
    if (failed && /(?<!re)fuse/i.test(failed.error || ""))
        return make("div box", {},
            heading(_("This laptop cannot play clips, because FUSE is not available.")),
            big(_("Save the roll to a disk, and play it from there.")), details([failed.error]));
    if (failed)
        return make("div box", { id: "unfetched" }, heading(_("The clip cannot be fetched.")),
            tooFewKeepers(failed) || problemOf(failed), keeperReport(failed),
            host.footage.moreKeepers(() => aside(Promise.resolve()).then(() => play(playing.clip))),
            button("again", _("Try again"), () => go(showFootage, watching.key)));
    if (playing.unplayed && playing.tooLarge)
        return make("div box", { id: "too-large" },
            heading(_("This clip is too large for memory.")),
            fromDisk || big(_("Save the clip to a disk, and play it from there.")));
    if (playing.unplayed)
        return make("div box", { id: "unplayed" }, heading(_("The browser cannot play this clip.")),
            big(_("Save the clip to a disk, and open it in your editing program.")));
    if (playing.question)
        return playing.question(() => play(playing.clip));
    if (!playing.address)
        return host.footage.fetching();
    // Each redraw makes an element that is thrown away. With a `src`, that one would load as well.
    const id = "clip-" + playing.number;
    queueMicrotask(() => {
        const video = document.getElementById(id);
        if (video && !video.hasAttribute("src"))
            video.setAttribute("src", playing.address);
    });
    return [make("video", {
        id, controls: true,
        autoplay: true, controlslist: "nodownload", disableremoteplayback: true,
        onerror: (event: any) => noPicture(playing, event.target.error.code),
        onloadedmetadata: (event: any) => event.target.videoWidth === 0 &&
            !SOUND.test(playing.clip.path) && noPicture(playing),
    }), playing.small && make("p warning", { id: "proxy" }, playing.tooLarge
        ? _("The original is too large for memory. This is its proxy clip.")
        : _("The browser cannot play the original. This is its proxy clip.")), fromDisk,
    keeperReport(playing.answer || {})];
}

// ---- a roll ----

export async function openRoll(roll: Told) {
    Object.assign(watching, { roll, locker: undefined, found: undefined, files: undefined,
        playing: undefined });
    draw();
    if (!roll.readable)
        return;
    const lists = await Promise.all([roll, ...smallRolls(roll)].map((one) =>
        runListing(() => watching.roll === roll, "files", { what: one.path }, watching.key)));
    if (watching.roll === roll)
        Object.assign(watching,
            { list: lists[0], files: lists.flatMap((list) => entriesOf(list, "file")) });
    draw();
}

function misreadView(roll: Told) {
    const number = roll.name.includes("~") ? "" : "~1";
    const copy = { ...roll, path: roll.path + number, name: roll.name + number };
    return make("div box", { id: "misread" },
        heading(_("This copy differs from its card.")),
        big(roll.good_roll ? say(_("Use the roll %s."), roll.good_roll)
            : _("Ask the crew to back up the card again, with another card reader.")),
        button("save-misread", _("Save this copy anyway"),
            () => aside(saveRoll(copy, watching.key))));
}

function rollView(roll: Told) {
    const playing = watching.playing;
    const title = [heading([named(roll.name), playing && [APART, named(playing.clip.name)]]),
        soft(say(_("Number %s, from %s"), roll.number, roll.author), APART,
            date(new Date(roll.claimed * 1000)))];
    if (roll.revoked)
        return [title, make("div box", {},
            heading(_("This roll was written with a revoked kit.")),
            big(_("Ask the crew whether this roll is theirs. They must not format its card.")),
            soft(_("To see how to trust this roll anyway, run in a terminal: safelight status")))];
    if (roll.misread)
        return [title, misreadView(roll)];
    if (watching.files === undefined)
        return [title, big(_("One moment."))];
    const film = watching.files.filter((file: Told) =>
        file.path.startsWith(roll.path + "/") &&
        (PICTURES.test(file.path) || SOUND.test(file.path)));
    const whole = film.filter((file: Told) => !SMALL.test(file.path));
    return [title, watching.list.exit !== 0 && make("div box", {}, problemOf(watching.list)),
        !roll.whole && warning(_("Not all of this roll has arrived yet.")),
        make("div", { id: "player" }, playing ? player(playing) : film.length > 0 &&
            big(_("Click on a clip to play it."))),
        playing && button("save-clip", _("Save this clip"),
            () => aside(saveClip(playing.clip, watching.key))),
        button("save", _("Save this roll to a disk"), () => aside(saveRoll(roll, watching.key))),
        playing && host.footage.clipActions(playing.clip, watching.key),
        make("div clips", { id: "clips" }, (whole.length > 0 ? whole : film).map(
            (clip: Told) => make("button", {
                type: "button", "data-does": "clip", onclick: () => play(clip),
                "aria-pressed": String(playing?.clip === clip),
            }, named(clip.name), make("span", {}, amount(clip.bytes))))),
        soft(_("What you watch stays in memory. Close this window and it is gone."))];
}

/** @param questions after which the film is shown again */
export async function aside(questions: Promise<any>) {
    await within(questions);
    show("film", filmView);
}

// ---- a locker that is shut ----

/** @param reason else answers are collected */
async function openLocker(locker: Told, reason?: string) {
    Object.assign(watching, { locker, roll: undefined, found: undefined, playing: undefined,
        asking: undefined });
    draw();
    if (!locker.quorum)
        return;
    const may = await within(host.footage.mayAsk(watching.key));
    if (may === -1)
        Object.assign(watching, { asking: { declined: true } });
    show("film", filmView);
    if (may === -1)
        return;
    const name = { locker: pathOf(locker, "locker") };
    const asking = await (reason ? run("ask", { ...name, text: reason }, watching.key)
        : run("collect", name, watching.key));
    if (asking.open)
        go(showFootage, watching.key);
    else if (watching.locker === locker)
        Object.assign(watching, { asking });
    draw();
}

function lockerView(locker: Told) {
    const asking = watching.asking;
    const title = heading(say(_("The locker %s is locked"), locker.locker));
    if (!locker.quorum)
        return [title, big(_("Ask the production's administrator to grant it to you."))];
    if (asking === undefined)
        return [title, big(_("One moment."))];
    if (asking.declined)
        return [title, button("ask", _("Ask the trustees"), () => openLocker(locker), "main")];
    if (!asking.request || isRefused(asking))
        return [title, asking.request ? warning(_("Too many trustees have refused."))
            : !/reason/.test(asking.error || "") && make("div box", {}, problemOf(asking)),
        reasonForm((reason) => openLocker(locker, reason))];
    return [title,
    pendingView(asking, watching.key, () => aside(saveRequest(asking, watching.key))),
    watching.key.memory && warning(
        _("Your key is only in memory. If this page is closed or locked, you must ask again.")),
    button("again", _("Check for answers"), () => openLocker(locker), "main")];
}

// ---- all of it ----

function lockerShelf(locker: Told) {
    const all = watching.rolls.filter((roll: Told) =>
        roll.path.startsWith(pathOf(locker, "locker") + "/"));
    const small = all.flatMap(smallRolls);
    return [heading(named(locker.locker)), locker.state === "shut"
        ? make("button", {
            type: "button", "data-does": "locker-" + locker.locker,
            onclick: () => openLocker(locker), "aria-pressed": String(watching.locker === locker),
        }, _("Locked: request access"))
        : all.filter((roll: Told) => !small.includes(roll)).map(
            (roll: Told) => make("button", {
                type: "button", "data-does": "roll-" + roll.name, onclick: () => openRoll(roll),
                "aria-pressed": String(watching.roll === roll),
            }, named(roll.name),
            make("span", {}, roll.revoked ? _("revoked")
                : roll.misread ? _("misread") : amount(roll.bytes))))];
}

/** Saves that take files from many rolls. */
function editingShelf() {
    const { key } = watching;
    return [heading(_("For editing")),
        button("save-proxies", _("Save all proxy clips"), () => aside(saveProxies(key))),
        button("save-cut", _("Save the originals of a cut"), () => aside(saveCut(key)))];
}

function filmView() {
    const { roll, locker, found, key } = watching;
    const readable = watching.rolls.some((one: Told) => one.readable);
    return [make("div film", {}, make("div", { id: "chosen" }, roll ? rollView(roll)
        : locker ? lockerView(locker) : found ? searchView(found)
            : heading(_("No roll has arrived yet"))),
    make("div shelf", { id: "shelf" }, readable && searchForm(), key.lockers.map(lockerShelf),
        readable && editingShelf(), make("div foot", {}, host.footage.shelfActions(key))))];
}

/** @param again the key that it was shown with a moment ago */
export async function showFootage(again?: Told) {
    stage.above = givingAbove;
    onLeave(leaveFilm);
    const key = (again && await unlock(again)) || await host.footage.chooseKey();
    const list = await run("rolls", {}, key);
    if (list.exit !== 0) {
        await question("trouble", (done) => [heading(_("The rolls cannot be listed")),
            make("div box", {}, tooFewKeepers(list) || problemOf(list)),
            button("again", _("Try again"), done, "main"), host.footage.shelfActions(key)]);
        return go(showFootage);
    }
    const rolls = entriesOf(list, "roll");
    await host.footage.open(key);
    watching = { key, rolls };
    show("film", filmView);
    const small = rolls.flatMap(smallRolls);
    const first = rolls.find((roll) => roll.readable && !small.includes(roll));
    const shut = key.lockers.find((one: Told) => one.state === "shut");
    return first ? openRoll(first) : shut && openLocker(shut);
}
