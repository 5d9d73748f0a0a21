// SPDX-License-Identifier: GPL-3.0-or-later
//
// The film screen: lists lockers and rolls, plays a clip from `safelight mount`, and asks the
// trustees to unlock a locker. The mount ends when the user leaves this screen.
"use strict";

/* global _, amount, APART, begin, big, button, chooseKey, date, digits, draw, ending, field, form,
   givingAbove, go, heading, itSaid, make, named, nameOf, pathOf, pause, post, readers, run,
   saveRoll, say, sealClip, show, soft, stage, submit, trouble, typed, unlock, unmountedDisks,
   warning, whatFailed, within */
/* exported leaveFilm */

const SOUND = /\.(wav|bwf|mp3|m4a|aac|flac|ogg|opus)$/i;
const PICTURES = /\.(mp4|mov|mxf|mts|m2ts?|m4v|mkv|webm|avi|r3d|braw|crm|nev|insv|lr[vf])$/i;
const SMALL = /\x2f(proxy|sub)\x2f[^\x2f]*$|\.lr[vf]$|_proxy\.\w+$/i;

/**
 * What this journey has: `key`, `rolls`, `mount`; and `locker`, or `roll` with `files` and `clip`.
 * @type {Told}
 */
let watching = {};

function leaveFilm() {
    const mount = watching.mount;
    if (mount?.run)
        post("/stop", { run: mount.run }).then(() => ending(mount));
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

/**
 * @param {Told} clip
 * @param {Told} [file] what is played for it
 */
async function play(clip, file = clip) {
    /** @type {Told} */
    const playing = { clip, small: file !== clip };
    watching.playing = playing;
    window.scrollTo(0, 0);
    draw();
    const mount = watching.mount;
    for (;;) {
        const { status, text } = await within(post("/ticket",
            { run: mount.run, path: btoa(file.path) }));
        if (status === 200)
            playing.address = "/ticket/" + JSON.parse(text).ticket;
        else if (status === 410)
            playing.failed = mount.answer = mount.answer || await within(ending(mount));
        else if (status !== 202)
            playing.failed = { exit: 6 };
        if (status !== 202 || watching.playing !== playing)
            return draw();
        await pause(100);
    }
}

/**
 * A browser says the same of a clip that it cannot play and of one that it cannot get.
 * @param {Told} playing
 * @param {number} [code] of its error
 */
async function noPicture(playing, code) {
    const comes = (/** @type {string} */ Range) => fetch(playing.address, { headers: { Range } })
        .then((reply) => reply.arrayBuffer().then(() => reply.ok)).catch(() => false);
    if (code === MediaError.MEDIA_ERR_NETWORK ||
        (code && !(await comes("bytes=0-65535") && await comes("bytes=-65536"))))
        playing.failed = { exit: 6 };
    if (watching.playing !== playing)
        return;
    const small = watching.files.find((/** @type {Told} */ one) => isCopyOf(playing.clip, one));
    playing.unplayed = !playing.failed;
    if (playing.unplayed && small && !playing.small)
        play(playing.clip, small);
    draw();
}

/** @param {Told} playing */
function player(playing) {
    const failed = playing.failed;
    if (failed && /(?<!re)fuse/i.test(failed.error || ""))
        return make("div box", {},
            heading(_("This laptop cannot play clips, because FUSE is not available.")),
            big(_("Save the roll to a disk, and play it from there.")), itSaid([failed.error]));
    if (failed)
        return make("div box", {}, heading(_("The clip cannot be fetched.")), whatFailed(failed),
            button("again", _("Try again"), () => go(theFilm, watching.key)));
    if (playing.unplayed)
        return make("div box", {}, heading(_("The browser cannot play this clip.")),
            big(_("Save the roll to a disk, and open it in your editing program.")));
    if (!playing.address)
        return big(_("One moment."));
    return [make("video", {
        id: "clip-" + playing.address.slice(-8), src: playing.address, controls: true,
        autoplay: true, controlslist: "nodownload", disableremoteplayback: true,
        onerror: (/** @type {any} */ event) => noPicture(playing, event.target.error.code),
        onloadedmetadata: (/** @type {any} */ event) => event.target.videoWidth === 0 &&
            !SOUND.test(playing.clip.path) && noPicture(playing),
    }), playing.small &&
        warning(_("The browser cannot play the original. This is its proxy clip."))];
}

// ---- a roll ----

/** @param {Told} roll */
async function openRoll(roll) {
    Object.assign(watching, { roll, locker: undefined, files: undefined, playing: undefined });
    draw();
    if (!roll.readable)
        return;
    const lists = await Promise.all([roll, ...smallRolls(roll)].map((one) =>
        run("files", { what: one.path }, watching.key)));
    if (watching.roll === roll)
        Object.assign(watching,
            { list: lists[0], files: lists.flatMap((list) => entriesOf(list, "file")) });
    draw();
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
        button("save", _("Save this roll to a disk"), () => aside(saveRoll(roll, watching.key))),
        playing && button("seal", _("Encrypt this clip for someone"),
            () => aside(sealClip(playing.clip, watching.key))),
        make("div clips", { id: "clips" }, (whole.length > 0 ? whole : film).map(
            (/** @type {Told} */ clip) => make("button", {
                type: "button", "data-does": "clip", onclick: () => play(clip),
                "aria-pressed": String(playing?.clip === clip),
            }, named(clip.name), make("span", {}, amount(clip.bytes))))),
        soft(_("What you watch stays in memory. Close this window and it is gone."))];
}

/** @param {Promise<any>} questions after which the film is shown again */
async function aside(questions) {
    await questions;
    show("film", filmView);
}

// ---- a locker that is shut ----

/**
 * @param {Told} locker
 * @param {string} [reason] else answers are collected
 */
async function openLocker(locker, reason) {
    Object.assign(watching, { locker, roll: undefined, playing: undefined, asking: undefined });
    draw();
    if (!locker.quorum)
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
    const may = asking.trustees?.length - asking.no - asking.lied >= asking.quorum;
    if (!asking.request || !may)
        return [title, asking.request ? warning(_("Too many trustees have refused."))
            : !/reason/.test(asking.error || "") && make("div box", {}, whatFailed(asking)),
        form("ask", () => openLocker(locker, typed("reason")),
            field("reason", _("Why do you need this locker? The trustees read this."),
                { required: true, maxlength: 250 }), submit(_("Ask the trustees")))];
    /** @type {Object<string, string>} */
    const said = { yes: _("has approved"), no: _("has refused"), lied: _("invalid answer") };
    return [title, big(asking.quorum - asking.yes === 1 ?
        _("One more approval will unlock the locker.")
        : say(_("%s more approvals will unlock the locker."), asking.quorum - asking.yes)),
    asking.trustees.map((/** @type {Told} */ one) => make("div raid", {},
        make("b", {}, named(one.alias)), ": ", said[one.said] || _("no answer yet"))),
    big(_("Call the trustees. They will ask for this verification code:")), sixNumbers(asking),
    button("again", _("Check for answers"), () => openLocker(locker), "main")];
}

/** @param {Told} answer */
function sixNumbers(answer) {
    const words = answer.words.split(" ");
    const numbers = String(answer.words_numbers).match(/\d+/g) || [];
    return make("div paper", {}, numbers.map((number, i) =>
        make("div", {}, digits(number), "\u2003", make("bdi", { lang: "en" }, words[i]))));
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
            make("span", {}, roll.revoked ? _("revoked") : amount(roll.bytes))))];
}

function filmView() {
    const { roll, locker } = watching;
    return [make("div film", {}, make("div", { id: "chosen" }, roll ? rollView(roll)
        : locker ? lockerView(locker) : heading(_("No roll has arrived yet"))),
    make("div shelf", { id: "shelf" }, watching.key.lockers.map(lockerShelf)))];
}

function noReader() {
    return [heading(_("Plug in the USB stick with the film's key")),
        big(_("Without the key, this laptop cannot show the film to you or to anyone else.")),
        unmountedDisks()];
}

/** @param {Told} [again] the key that it was shown with a moment ago */
async function theFilm(again) {
    stage.above = givingAbove;
    const key = (again && await unlock(again)) || await chooseKey(readers, "no-reader", noReader);
    const list = await run("rolls", {}, key);
    if (list.exit !== 0) {
        await trouble(() => _("The rolls cannot be listed"), list);
        return go(theFilm);
    }
    const rolls = entriesOf(list, "roll");
    watching = { key, rolls, mount: await within(begin("mount", {}, key)) };
    show("film", filmView);
    const small = rolls.flatMap(smallRolls);
    const first = rolls.find((roll) => roll.readable && !small.includes(roll));
    const shut = key.lockers.find((/** @type {Told} */ one) => one.state === "shut");
    return first ? openRoll(first) : shut && openLocker(shut);
}
