// SPDX-License-Identifier: GPL-3.0-or-later
//
// The film screen, in the window and in the app: lists lockers and rolls, plays a clip, and asks
// the trustees to unlock a locker. What differs between the two is in `footage`.
"use strict";

/* global _, amount, APART, big, button, date, draw, footage, givingAbove, go, heading, isRefused,
   itSaid, keeperReport, make, named, nameOf, pathOf, pendingView, question, reasonForm, run,
   runListing, saveClip, saveCut, saveProxies, saveRequest, saveRoll, say, searchForm, searchView,
   show, soft, stage, tooFewKeepers, unlock, warning, whatFailed, within */
/* exported leaveFilm */

/**
 * What window_film.js and app/film.js each provide.
 * @typedef {Object} Footage
 * @property {() => Promise<Told>} chooseKey an unlocked one
 * @property {(key: Told) => Promise<void>} open before the first clip is played
 * @property {() => void} close
 * @property {(file: Told, key: Told) => Promise<Told>} fetch gives `address`, `failed`,
 *     `unplayed` (perhaps with `tooLarge`), or a `question` to show first
 * @property {() => any} fetching is shown meanwhile
 * @property {(address: string) => Promise<boolean>} isReachable
 * @property {(order: Order, key: Told) => Promise<any>} destination a disk; -1: none
 * @property {(order: Order, disk: Told) => void} noteSaved
 * @property {() => any} afterSave what the user must still do
 * @property {(file: Told) => boolean} isSaved it can be played from a disk
 * @property {(path: string) => string} shownPath
 * @property {(then: () => any) => any} moreKeepers a button, if the user must name the disks
 * @property {(key: Told) => any} shelfActions buttons that change the keepers or the key
 * @property {(key: Told) => Promise<any>} mayAsk before the trustees are asked; -1: no
 * @property {(clip: Told, key: Told) => any} clipActions more buttons
 */

const SOUND = /\.(wav|bwf|mp3|m4a|aac|flac|ogg|opus)$/i;
const PICTURES = /\.(mp4|mov|mxf|mts|m2ts?|m4v|mkv|webm|avi|r3d|braw|crm|nev|insv|lr[vf])$/i;
const SMALL = /\x2f(proxy|sub)\x2f[^\x2f]*$|\.lr[vf]$|_proxy\.\w+$/i;

/**
 * What this journey has: `key` and `rolls`; and `locker`, `found`, or `roll` with `files` and
 * `playing`.
 * @type {Told}
 */
let watching = {};

function leaveFilm() {
    footage.close();
    watching = {};
}

/**
 * @param {Told} answer of `ls`
 * @param {string} type
 * @returns {Told[]}
 */
function entriesOf(answer, type) {
    return (answer.entries || [])
        .filter((/** @type {Told} */ one) => one.type === type && !one.made)
        .map((/** @type {Told} */ one) =>
            ({ ...one, path: pathOf(one, "path"), name: nameOf(pathOf(one, "path")) }));
}

/**
 * The rolls of small copies that belong to a roll.
 * @param {Told} roll
 * @returns {Told[]}
 */
function smallRolls(roll) {
    return watching.rolls.filter((/** @type {Told} */ one) => one.readable &&
        one.path.replace(/~\d+$/, "") === roll.path + "-proxies");
}

/**
 * @param {Told} clip
 * @param {Told} file
 */
function isCopyOf(clip, file) {
    const [whole, small] = [clip, file].map((one) => one.name.replace(/\.\w+$/, "").toUpperCase());
    return file !== clip && SMALL.test(file.path) && PICTURES.test(file.path) &&
        (small.replace(/(S0\d|_PROXY)$/, "") === whole ||
            (/^GL/.test(small) && small.slice(2) === whole.slice(2)));
}

// ---- a clip ----

let clipsPlayed = 0;

/**
 * @param {Told} clip
 * @param {Told} [file] what is played for it
 * @param {boolean} [tooLarge] that is why the clip itself is not played
 */
async function play(clip, file = clip, tooLarge = false) {
    /** @type {Told} */
    const playing = { clip, small: file !== clip, tooLarge, number: ++clipsPlayed };
    watching.playing = playing;
    window.scrollTo(0, 0);
    draw();
    Object.assign(playing, await within(footage.fetch(file, watching.key)));
    playProxy(playing);
}

/**
 * Plays the proxy clip if the original cannot be played.
 * @param {Told} playing
 */
function playProxy(playing) {
    const small = watching.playing === playing && playing.unplayed && !playing.small &&
        watching.files.find((/** @type {Told} */ one) => isCopyOf(playing.clip, one));
    if (small)
        play(playing.clip, small, playing.tooLarge);
    draw();
}

/**
 * A browser says the same of a clip that it cannot play and of one that it cannot get.
 * @param {Told} playing
 * @param {number} [code] of its error
 */
async function noPicture(playing, code) {
    const lost = code === MediaError.MEDIA_ERR_NETWORK ||
        (code && !await footage.isReachable(playing.address));
    Object.assign(playing, lost ? { failed: { exit: 6 } } : { unplayed: true });
    playProxy(playing);
}

/** @param {Told} playing */
function player(playing) {
    const failed = playing.failed;
    const fromDisk = playing.tooLarge && footage.isSaved(playing.clip) &&
        button("play-saved", _("Play the saved clip"), () => play(playing.clip), "main");
    if (failed && /(?<!re)fuse/i.test(failed.error || ""))
        return make("div box", {},
            heading(_("This laptop cannot play clips, because FUSE is not available.")),
            big(_("Save the roll to a disk, and play it from there.")), itSaid([failed.error]));
    if (failed)
        return make("div box", { id: "unfetched" }, heading(_("The clip cannot be fetched.")),
            tooFewKeepers(failed) || whatFailed(failed), keeperReport(failed),
            footage.moreKeepers(() => aside(Promise.resolve()).then(() => play(playing.clip))),
            button("again", _("Try again"), () => go(theFilm, watching.key)));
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
        return footage.fetching();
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
        onerror: (/** @type {any} */ event) => noPicture(playing, event.target.error.code),
        onloadedmetadata: (/** @type {any} */ event) => event.target.videoWidth === 0 &&
            !SOUND.test(playing.clip.path) && noPicture(playing),
    }), playing.small && make("p warning", { id: "proxy" }, playing.tooLarge
        ? _("The original is too large for memory. This is its proxy clip.")
        : _("The browser cannot play the original. This is its proxy clip.")), fromDisk,
    keeperReport(playing.answer || {})];
}

// ---- a roll ----

/** @param {Told} roll */
async function openRoll(roll) {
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

/** @param {Told} roll */
function misreadView(roll) {
    const number = roll.name.includes("~") ? "" : "~1";
    const copy = { ...roll, path: roll.path + number, name: roll.name + number };
    return make("div box", { id: "misread" },
        heading(_("This copy differs from its card.")),
        big(roll.good_roll ? say(_("Use the roll %s."), roll.good_roll)
            : _("Ask the crew to back up the card again, with another card reader.")),
        button("save-misread", _("Save this copy anyway"),
            () => aside(saveRoll(copy, watching.key))));
}

/** @param {Told} roll */
function rollView(roll) {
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
    const film = watching.files.filter((/** @type {Told} */ file) =>
        file.path.startsWith(roll.path + "/") &&
        (PICTURES.test(file.path) || SOUND.test(file.path)));
    const whole = film.filter((/** @type {Told} */ file) => !SMALL.test(file.path));
    return [title, watching.list.exit !== 0 && make("div box", {}, whatFailed(watching.list)),
        !roll.whole && warning(_("Not all of this roll has arrived yet.")),
        make("div", { id: "player" }, playing ? player(playing) : film.length > 0 &&
            big(_("Click on a clip to play it."))),
        playing && button("save-clip", _("Save this clip"),
            () => aside(saveClip(playing.clip, watching.key))),
        button("save", _("Save this roll to a disk"), () => aside(saveRoll(roll, watching.key))),
        playing && footage.clipActions(playing.clip, watching.key),
        make("div clips", { id: "clips" }, (whole.length > 0 ? whole : film).map(
            (/** @type {Told} */ clip) => make("button", {
                type: "button", "data-does": "clip", onclick: () => play(clip),
                "aria-pressed": String(playing?.clip === clip),
            }, named(clip.name), make("span", {}, amount(clip.bytes))))),
        soft(_("What you watch stays in memory. Close this window and it is gone."))];
}

/** @param {Promise<any>} questions after which the film is shown again */
async function aside(questions) {
    await within(questions);
    show("film", filmView);
}

// ---- a locker that is shut ----

/**
 * @param {Told} locker
 * @param {string} [reason] else answers are collected
 */
async function openLocker(locker, reason) {
    Object.assign(watching, { locker, roll: undefined, found: undefined, playing: undefined,
        asking: undefined });
    draw();
    if (!locker.quorum)
        return;
    const may = await within(footage.mayAsk(watching.key));
    if (may === -1)
        Object.assign(watching, { asking: { declined: true } });
    show("film", filmView);
    if (may === -1)
        return;
    const name = { locker: pathOf(locker, "locker") };
    const asking = await (reason ? run("ask", { ...name, text: reason }, watching.key)
        : run("collect", name, watching.key));
    if (asking.open)
        go(theFilm, watching.key);
    else if (watching.locker === locker)
        Object.assign(watching, { asking });
    draw();
}

/** @param {Told} locker */
function lockerView(locker) {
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
            : !/reason/.test(asking.error || "") && make("div box", {}, whatFailed(asking)),
        reasonForm((reason) => openLocker(locker, reason))];
    return [title,
    pendingView(asking, watching.key, () => aside(saveRequest(asking, watching.key))),
    watching.key.memory && warning(
        _("Your key is only in memory. If this page is closed or locked, you must ask again.")),
    button("again", _("Check for answers"), () => openLocker(locker), "main")];
}

// ---- all of it ----

/** @param {Told} locker */
function lockerShelf(locker) {
    const all = watching.rolls.filter((/** @type {Told} */ roll) =>
        roll.path.startsWith(pathOf(locker, "locker") + "/"));
    const small = all.flatMap(smallRolls);
    return [heading(named(locker.locker)), locker.state === "shut"
        ? make("button", {
            type: "button", "data-does": "locker-" + locker.locker,
            onclick: () => openLocker(locker), "aria-pressed": String(watching.locker === locker),
        }, _("Locked: request access"))
        : all.filter((/** @type {Told} */ roll) => !small.includes(roll)).map(
            (/** @type {Told} */ roll) => make("button", {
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
    const readable = watching.rolls.some((/** @type {Told} */ one) => one.readable);
    return [make("div film", {}, make("div", { id: "chosen" }, roll ? rollView(roll)
        : locker ? lockerView(locker) : found ? searchView(found)
            : heading(_("No roll has arrived yet"))),
    make("div shelf", { id: "shelf" }, readable && searchForm(), key.lockers.map(lockerShelf),
        readable && editingShelf(), make("div foot", {}, footage.shelfActions(key))))];
}

/** @param {Told} [again] the key that it was shown with a moment ago */
async function theFilm(again) {
    stage.above = givingAbove;
    const key = (again && await unlock(again)) || await footage.chooseKey();
    const list = await run("rolls", {}, key);
    if (list.exit !== 0) {
        await question("trouble", (done) => [heading(_("The rolls cannot be listed")),
            make("div box", {}, tooFewKeepers(list) || whatFailed(list)),
            button("again", _("Try again"), done, "main"), footage.shelfActions(key)]);
        return go(theFilm);
    }
    const rolls = entriesOf(list, "roll");
    await footage.open(key);
    watching = { key, rolls };
    show("film", filmView);
    const small = rolls.flatMap(smallRolls);
    const first = rolls.find((roll) => roll.readable && !small.includes(roll));
    const shut = key.lockers.find((/** @type {Told} */ one) => one.state === "shut");
    return first ? openRoll(first) : shut && openLocker(shut);
}
