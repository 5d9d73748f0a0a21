// SPDX-License-Identifier: GPL-3.0-or-later
//
// The app's navigation: the first screen, which lists what the page can do, and the tabs. Each
// journey registers itself with addWay().
"use strict";

/* global _, big, button, canWriteFolders, follow, heading, leaveFilm, lockNow, make, moment,
   part, show, soft, stage */
/* exported addWay, drawWays, forgetWays, useChrome, waysAbove */

/**
 * @typedef {Object} Way
 * @property {(key?: any) => any} start
 * @property {number} order
 * @property {() => string} title
 * @property {() => string} about
 * @property {boolean} [writes] it needs a browser that can write into folders
 * @property {() => any} [forget] drops passphrases and names when the page locks
 * @property {View} [above] is shown above every screen
 */

const ways = /** @type {Way[]} */ ([]);

/** @type {(key?: any) => any} */
let way = firstScreen;

/** @param {Way} one */
function addWay(one) {
    ways.push(one);
    ways.sort((a, b) => a.order - b.order);
}

function forgetWays() {
    ways.forEach((one) => one.forget?.());
}

function waysAbove() {
    return ways.map((one) => one.above?.());
}

function drawWays() {
    const all = [{ start: firstScreen, title: () => _("Start") },
        ...way === firstScreen ? [] : ways];
    follow(part("ways"), make("nav", {}, all.map(({ start, title }) => make("button", {
        type: "button", "data-does": start.name, "aria-current": start === way && "page",
        onclick: () => go(start),
    }, title())), stage.name !== "alone" && button("lock", _("Lock now"), lockNow)));
}

/**
 * Leaves one journey, and begins another.
 * @param {(key?: any) => any} to
 * @param {any} [key]
 */
function go(to, key) {
    const known = ways.find((one) => one.start === to);
    stage.journey++;
    stage.above = () => [];
    stage.onDrop = undefined;
    leaveFilm();
    way = known || to === firstScreen ? to : way;
    drawWays();
    moment();
    if (known?.writes && !canWriteFolders)
        show("use-chrome", useChrome);
    else
        to(key);
}

function useChrome() {
    return [heading(_("Open this page in Chrome or Edge")),
        big(_("This browser cannot write into a folder on a disk, and this task needs that.")),
        big(_("Right-click on this page's file, choose “Open with”, and choose Chrome or Edge."))];
}

function firstScreen() {
    show("first", () => [heading(_("What do you want to do?")),
        big(_("This page works with the disks that you plug in. It needs no internet.")),
        ways.map((one) => button(one.start.name,
            [make("b", {}, one.title()), make("span", {}, one.about())], () => go(one.start),
            "way")),
        make("div foot", {}, soft(_("Nothing is installed. Closing this page locks your key.")),
            soft(_("Use a private window, so that the browser's history does not show this page.")))
    ]);
}
