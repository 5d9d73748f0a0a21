// SPDX-License-Identifier: GPL-3.0-or-later
//
// Entry point of the app: Safelight in one HTML file. It makes no decisions: it runs the command
// (runner.js, through host.js), and shows the results.
"use strict";

/* global _, big, browserProblem, button, draw, drawWays, firstScreen, forgetMemoryHomes,
   forgetWarnings, forgetWays, go, guardWork, heading, hear, held, isWorking, itSaid,
   offerLanguages, onlineBanner, part, show, stage, takeDrop, translate, waitForOtherTab,
   warnOfClosing, waysAbove, world */
/* exported leftAlone */

const TICK_MS = 1000;

/** The session has ended: hear() calls this after lockNow(). */
function leftAlone() {
    held.clear();
    forgetMemoryHomes();
    forgetWarnings();
    forgetWays();
    world.answers.clear();
    go(() => show("alone", () => [heading(_("This page is locked")),
        big(_("Nothing is lost. You need your passphrase or recovery phrase to continue.")),
        isWorking("SHARED") && big(_("Your work is still running. Leave this page open.")),
        button("on", _("Continue"), () => go(firstScreen), "main")]));
}

/** @param {string} feature */
function unsupported(feature) {
    show("unsupported", () => [heading(_("This browser cannot run Safelight")),
        big(_("Open this page in a recent Chrome or Edge, on a computer.")),
        big(_("If this is one, a security setting may have turned WebAssembly off.")),
        itSaid([feature])]);
}

function listen() {
    for (const event of ["pointerdown", "keydown"])
        document.addEventListener(event, () => guardWork(true), true);
    for (const event of ["online", "offline"])
        window.addEventListener(event, draw);
    window.addEventListener("beforeunload", warnOfClosing);
    setInterval(() => {
        guardWork(false);
        if (isWorking("SHARED"))
            hear();
    }, TICK_MS);
}

async function main() {
    part("bare").remove();
    stage.titled = false;
    world.choosesDisks = true;
    translate();
    offerLanguages(draw);
    window.addEventListener("dragover", (event) => event.preventDefault());
    window.addEventListener("drop", takeDrop);
    const problem = browserProblem() || await waitForOtherTab().catch(() => "locks");
    if (problem)
        return unsupported(problem);
    stage.always = () => [drawWays(), onlineBanner(), waysAbove()];
    listen();
    await hear();
    return go(firstScreen);
}

main();
