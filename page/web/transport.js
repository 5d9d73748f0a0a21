// SPDX-License-Identifier: GPL-3.0-or-later
//
// The window's connection to its server (src/programs/web/). The window's key is only in this
// script's memory. In the app, page/app/host.js has these functions instead.
"use strict";

/* global addWarning, answerOf, begin, draw, drawWays, ending, keyOf, nameOf, never, pathOf, theEnd,
   world */
/* exported isKnown, lookAround, outputOf, upload */

const UPLOAD_PIECE = 60000; // fits into one request (WEB_BODY_MAX)

/**
 * Once the server was missed nothing is sent any more: somebody else may have its port by then.
 * @param {string} route
 * @param {Told} fields
 * @param {string | Blob} [input] for the command
 * @returns {Promise<{status: number, text: string}>}
 */
async function post(route, fields, input = "") {
    const line = JSON.stringify(fields) + "\n";
    try {
        if (world.ended)
            return never();
        const reply = await fetch(route, {
            method: "POST", headers: { Authorization: "Bearer " + world.key },
            body: typeof input === "string" ? line + input : new Blob([line, input]),
            keepalive: route === "/leave",
        });
        if (reply.status !== 401)
            return { status: reply.status, text: await reply.text() };
        theEnd("used");
    } catch (away) {
        theEnd("ended");
    }
    return never();
}

/**
 * Sends the files that the next job reads as {upload}, {upload1} and so on.
 * @param {Blob[]} files
 * @returns {Promise<any>} the job's field: their sizes, by which the server knows that it has all
 */
async function upload(files) {
    // Read here, because a failed read in post() would end the window. The job is then refused.
    const bytes = await new Blob(files).arrayBuffer().catch(() => new ArrayBuffer(0));
    for (let from = 0; from === 0 || from < bytes.byteLength; from += UPLOAD_PIECE)
        await post("/upload", { from }, new Blob([bytes.slice(from, from + UPLOAD_PIECE)]));
    return files.map((file) => file.size);
}

/**
 * The file that an ended job has written as {file}.
 * @param {Told} begun
 * @returns {Promise<Blob | undefined>}
 */
async function outputOf(begun) {
    const { ticket } = answerOf((await post("/ticket", { run: begun.run })).text);
    const reply = ticket && await fetch("/ticket/" + ticket);
    return reply?.ok ? reply.blob() : undefined;
}

/** A card is walked through for this, so it is done only when something was plugged or pulled. */
async function lookAround() {
    const plugs = world.plugs;
    const cards = await ending(await begin("cards", {}));
    const found = answerOf((await post("/keys", {})).text);
    if (plugs === world.plugs)
        noteAround(cards, found);
}

/**
 * @param {Told} cards
 * @param {Told} found
 */
function noteAround(cards, found) {
    looked = world.plugs;
    if (cards.status === 410) // a session has just ended
        world.plugs = -1;
    world.proposedNeed = found.proposed_need || world.proposedNeed;
    world.drives = found.drives || [];
    world.disks = (cards.plugged || []).map((/** @type {Told} */ disk) =>
        ({ ...disk, path: pathOf(disk, "folder"), name: nameOf(pathOf(disk, "folder")) }));
    world.unmounted = cards.unmounted || [];
    if (cards.error && cards.code !== "missing") // "missing": nothing is plugged in
        addWarning(cards.error);
    world.person = pathOf(found, "person");
    world.keys = (found.keys || []).map(keyOf);
    world.home = pathOf(found, "home");
    world.setups = [...new Set((found.setups || []).map((/** @type {Told} */ one) =>
        pathOf(one, "home")))];
    drawWays();
    draw();
}

/** Of which `plugs` the disks are. */
let looked = -2;

/** Whether disks and keys are those that are plugged in now. */
function isKnown() {
    return looked === world.plugs;
}
