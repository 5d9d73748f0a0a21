// SPDX-License-Identifier: GPL-3.0-or-later
//
// Entry point of the `safelight web` window: navigation, startup, and the screens for a locked or
// ended session. The window makes no decisions: it has `safelight` run, and shows the results.
"use strict";

/* global _, big, button, cardsAbove, draw, follow, forgetCards, forgetSaves, forgetSetups,
   forgetWarnings, forOthers, hasSetup, heading, hear, held, isKnown, leaveFilm, make, moment,
   newProduction, offerLanguages, offloads, oldKits, oneRaid, onSet, part, pause, post, question,
   show, stage, takeDroppedFiles, theFilm, theHealth, thePeople, theSetup, theTeam, translate,
   world, writers, writing */
/* exported leftAlone, theEnd */

const HEAR_MS = 400;

/** @type {() => any} */
let way = onSet;

function drawWays() {
    /** @type {[() => any, string][]} */
    const ways = [[onSet, _("Cards")], [theFilm, _("The film")], [theHealth, _("Health")],
        [oneRaid, _("Raid risk")], [theTeam, _("Manage the team")],
        [thePeople, _("Join or approve")],
        [forOthers, _("Pages for others")], [newProduction, _("New production")]];
    if (hasSetup())
        ways.push([theSetup, _("Checklist")]);
    follow(part("ways"), make("nav", {}, !world.ended && ways.map(([to, words]) => make("button", {
        type: "button", "data-does": to.name, "aria-current": to === way && "page",
        onclick: () => go(to),
    }, words))));
}

/**
 * Leave one journey, and begin another.
 * @param {(key?: any) => any} to
 * @param {any} [key]
 */
function go(to, key) {
    stage.journey++;
    stage.above = () => [];
    stage.onDrop = undefined;
    leaveFilm();
    way = to;
    drawWays();
    moment();
    to(key);
}

/** An unfinished checklist comes first, unless there is a card to look after. */
async function firstScreen() {
    stage.above = cardsAbove;
    await question("moment", (done) => [isKnown() && done(), heading(_("One moment."))]);
    const cardWaits = writers().length > 0 && world.disks.some((disk) => disk.card);
    go(hasSetup() && !cardWaits && offloads().length === 0 ? theSetup : onSet);
}

function forgetAll() {
    held.clear();
    oldKits.clear();
    forgetCards();
    forgetSaves();
    forgetSetups();
    forgetWarnings();
    world.answers.clear();
    writing.cards.clear();
    writing.names.clear();
    Object.assign(writing, { key: undefined, status: {} });
}

/** The server says that the session has ended. */
function leftAlone() {
    forgetAll();
    go(() => show("alone", () => [heading(_("Locked after a period without activity")),
        big(_("Nothing is lost. Enter the passphrase to unlock this window.")),
        button("on", _("Continue"), () => go(firstScreen), "main")]));
}

/** @param {"used" | "ended"} why */
function theEnd(why) {
    if (world.ended)
        return;
    Object.assign(world, { ended: true, runs: [] });
    forgetAll();
    go(() => show(why, () => [heading(_("Close this window, and start Safelight again")),
        big(why === "used" ? _("A window can be opened only once.")
            : _("Safelight has stopped running.")),
        big(_("Do not format any card until the new window says that it is safe."))]));
}

async function main() {
    translate();
    offerLanguages(() => {
        drawWays();
        draw();
    });
    // The server locks only a session that was used, and voice control presses no key or button.
    for (const event of ["pointerdown", "keydown", "click", "input", "drop"])
        document.addEventListener(event, () => Object.assign(world, { touched: true }), true);
    window.addEventListener("dragover", (event) => event.preventDefault());
    window.addEventListener("drop", takeDroppedFiles);
    world.key = location.hash.slice(1);
    history.replaceState(null, "", "/");
    world.key = (await post("/enter", {})).text;
    window.addEventListener("pagehide", () => post("/leave", {}));
    await hear();
    go(firstScreen);
    for (;;) {
        await pause(HEAR_MS);
        await hear();
    }
}

main();
