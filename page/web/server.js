// SPDX-License-Identifier: GPL-3.0-or-later
//
// Starts jobs and follows their state, through post(): transport.js in the window, app/host.js in
// the app. A path can hold any bytes, so it is a byte string here, and is sent as base64.
"use strict";

/* global draw, leftAlone, lookAround, noteRunWarnings, noteWarnings, post, stage, textOf, upload */
/* exported hear, nameOf, pathOf, progressOf, run, runListing, UPLOAD_BYTES */

/**
 * An object from --json (docs/reference/json.md) or from the server.
 * @typedef {Object<string, any>} Told
 */

const world = {
    key: "", session: 0, plugs: -1, windows: 1, person: "", touched: false, ended: false,
    runs: /** @type {Told[]} */ ([]), // those that every window sees
    answers: /** @type {Map<number, Told>} */ (new Map()), // of those that have ended
    disks: /** @type {Told[]} */ ([]), // as `cards` says them
    unmounted: /** @type {Told[]} */ ([]), // likewise
    volumeChanges: -1,
    choosesDisks: false, // the user names each disk, as in the app
    guided: false, // only `offload --unplug` can make a card safe
    noMount: false, noRemoteKeepers: false, // the program for Windows lacks these
    drives: /** @type {string[]} */ ([]), // on Windows, each letter with its label: "E: CANON"
    keys: /** @type {Told[]} */ ([]), // kits and homes
    home: "", // this laptop's own key folder, which may not exist
    setups: /** @type {string[]} */ ([]), // key folders that have a checklist
    proposedNeed: /** @type {number[]} */ ([]), // the proposed k, by the number of disks
};

const AUTOMOUNT_MS = 1500; // a desktop has mounted a new disk by then, if it can
const UPLOAD_BYTES = 64 << 20; // WEB_UPLOAD_MAX

/** @param {string} text */
function bytesOf(text) {
    return String.fromCharCode(...new TextEncoder().encode(text));
}

/**
 * @param {Told} told
 * @param {string} key
 */
function pathOf(told, key) {
    return told[key + "64"] === undefined ? bytesOf(told[key] || "") : atob(told[key + "64"]);
}

/**
 * A path as the user's system writes it. On Windows, the jobs write E:\x as /media/E/x.
 * @param {string} path
 */
function systemPath(path) {
    const [, letter, rest] = path.match(/^\/media\/([A-Z])(?:$|\/)(.*)/) || [];
    return letter && world.drives.length > 0 ? letter + ":\\" + rest.split("/").join("\\") : path;
}

/**
 * The last part of a path, or a drive's letter and label, for people.
 * @param {string} path
 */
function nameOf(path) {
    const drive = systemPath(path).match(/^([A-Z]:)\\$/)?.[1];
    if (drive)
        return world.drives.find((name) => name.startsWith(drive)) || drive;
    return textOf(Uint8Array.from(path.slice(path.lastIndexOf("/") + 1), (c) => c.charCodeAt(0)));
}

/** @param {number} ms */
function pause(ms) {
    return new Promise((done) => setTimeout(done, ms));
}

/**
 * For a journey that was left: nothing more happens in it, and what it held is let go.
 * @returns {Promise<any>}
 */
function never() {
    return new Promise(() => {});
}

/**
 * What was killed has said nothing, or half of it.
 * @param {string} text
 * @returns {Told}
 */
function answerOf(text) {
    try {
        return { exit: -1, ...JSON.parse(text) };
    } catch (broken) {
        return { exit: -1 };
    }
}

/**
 * Starts one of the jobs in src/programs/web/job_table.c.
 * @param {string} errand
 * @param {Told} paths and names, as bytes; `text` is text, and `upload` one Blob or several
 * @param {Told} [key] a kit or a home, with its passphrase
 * @param {string[]} [lines] what the command reads after that
 * @returns {Promise<Told>} `run`; or `exit` and `status`, where it was not
 */
async function begin(errand, paths, key = {}, lines = []) {
    /** @type {Told} */
    const fields = { errand, session: world.session };
    for (const [name, value] of Object.entries({ ...key.paths, ...paths }))
        fields[name] = name === "text" ? value : name === "upload" ? await upload([value].flat())
            : btoa(value);
    const input = [key.passphrase, ...lines].filter(Boolean).map((line) => line + "\n").join("");
    const { status, text } = await post("/run", fields, input);
    return status === 200 ? JSON.parse(text) : { exit: -1, status };
}

/** @param {Told} begun */
async function ending(begun) {
    for (let ms = 20; begun.run; ms = Math.min(ms * 2, 250)) {
        await pause(ms);
        const { status, text } = await post("/answer", { run: begun.run });
        if (status !== 202)
            return answerOf(text);
    }
    return begun;
}

/**
 * What is waited for in a journey.
 * @template T
 * @param {Promise<T>} promised
 * @returns {Promise<T>}
 */
async function within(promised) {
    const journey = stage.journey;
    const kept = await promised;
    return journey === stage.journey ? kept : never();
}

/**
 * An errand from its beginning to its answer.
 * @param {Parameters<typeof begin>} what
 */
function run(...what) {
    return within(begin(...what).then(ending));
}

/** The listings that are running. @type {Set<Promise<Told>>} */
const listings = new Set();
const LISTINGS_AT_ONCE = 2;

/**
 * Like run(), for jobs that every click starts. Each takes 256 MiB to unlock the key, so they
 * wait for their turn. One that is no longer wanted by then never starts, and never answers.
 * @param {() => boolean} isWanted
 * @param {Parameters<typeof begin>} what
 * @returns {Promise<Told>}
 */
async function runListing(isWanted, ...what) {
    while (listings.size >= LISTINGS_AT_ONCE)
        await within(Promise.race(listings));
    if (!isWanted())
        return never();
    /** @type {Promise<Told>} */
    const listing = begin(...what).then(ending).finally(() => listings.delete(listing));
    listings.add(listing);
    return within(listing);
}

let asked = 0, heard = 0;

/** Ask how things stand. */
async function hear() {
    const touched = world.touched || [...document.querySelectorAll("video")].some((video) =>
        !video.paused && !video.ended && video.readyState > 2);
    const turn = ++asked;
    world.touched = false;
    const state = answerOf((await post("/state", { touched })).text);
    if (state.session >= world.session) // also from a late reply: they are sent only once
        noteWarnings(state);
    if (state.session === undefined || turn < heard)
        return;
    heard = turn;
    const alone = world.session !== 0 && state.session !== world.session;
    const plugged = state.plugs !== world.plugs;
    if (world.volumeChanges >= 0 && state.volume_changes !== world.volumeChanges && !plugged)
        pause(AUTOMOUNT_MS).then(lookAround);
    Object.assign(world, { session: state.session, plugs: state.plugs, windows: state.windows,
        volumeChanges: state.volume_changes, guided: state.guided, noMount: state.no_mount,
        noRemoteKeepers: state.no_remote_keepers,
        runs: state.runs.sort((/** @type {Told} */ a, /** @type {Told} */ b) => a.run - b.run) });
    for (const one of world.runs) // the window's server keeps only the newest step
        one.steps = one.steps || (one.step ? [answerOf(one.step)] : []);
    if (alone)
        leftAlone();
    noteRunWarnings();
    if (plugged)
        lookAround();
    for (const one of world.runs)
        if (one.ended && !world.answers.has(one.run)) {
            const { status, text } = await post("/answer", { run: one.run });
            if (status === 200 && state.session === world.session)
                world.answers.set(one.run, answerOf(text));
        }
    draw();
}

/**
 * The newest line of a run's progress.
 * @param {Told} one
 */
function progressOf(one) {
    return answerOf(one.progress || "");
}
