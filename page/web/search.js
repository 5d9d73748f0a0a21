// SPDX-License-Identifier: GPL-3.0-or-later
//
// Searches all rolls for a part of a file's name, with `safelight ls`.
"use strict";

/* global _, amount, APART, big, bytesOf, draw, entriesOf, field, form, go, heading, make, named,
   nameOf, openRoll, play, runListing, say, soft, theFilm, typed, watching, whatFailed */
/* exported searchForm, searchView */

const RESULTS_SHOWN = 200;

/**
 * Cameras write Latin digits, and Persian and Arabic keyboards type others.
 * @param {string} text
 */
function searchPatterns(text) {
    const latin = text.replace(/[\u0660-\u0669\u06f0-\u06f9]/g,
        (digit) => String(digit.charCodeAt(0) % 16));
    return [...new Set([text, latin])].map((one) => "*" + one.replace(/[[\\]/g, "\\$&") + "*");
}

/** @param {string} text */
async function search(text) {
    /** @type {Told} */
    const found = { text };
    Object.assign(watching, { found, roll: undefined, locker: undefined, playing: undefined });
    draw();
    const lists = await Promise.all(searchPatterns(text).map((pattern) =>
        runListing(() => watching.found === found, "search", { pattern: bytesOf(pattern) },
            watching.key)));
    const byPath = (/** @type {string} */ type) => [...new Map(lists.flatMap((list) =>
        entriesOf(list, type)).map((one) => [one.path, one])).values()];
    Object.assign(found, { files: byPath("file"), rolls: byPath("roll"),
        failed: lists.find((list) => list.exit !== 0 && list.exit !== 3) });
    draw();
}

function searchForm() {
    const start = () => typed("search").trim() && search(typed("search").trim());
    return form("search-form", start,
        field("search", _("Find a clip by its name"), { type: "search", maxlength: 200 }),
        make("button", { type: "submit", "data-does": "search" }, _("Search")));
}

/** @param {Told} entry a file or a roll */
async function openResult(entry) {
    const roll = watching.rolls.find((/** @type {Told} */ one) =>
        (entry.path + "/").startsWith(one.path + "/"));
    if (roll === undefined) // it has arrived since the rolls were listed
        return go(theFilm, watching.key);
    await openRoll(roll);
    const file = watching.roll === roll &&
        watching.files?.find((/** @type {Told} */ one) => one.path === entry.path);
    return file && play(file);
}

/** @param {Told} found */
function searchView(found) {
    const title = heading(say(_("Search for %s"), found.text));
    if (found.files === undefined)
        return [title, big(_("One moment."))];
    const all = [...found.rolls, ...found.files];
    const locked = watching.key.lockers.some((/** @type {Told} */ one) => one.state === "shut");
    return [title, found.failed && make("div box", {}, whatFailed(found.failed)),
        make("p big", { id: "found", "data-count": all.length }, all.length > 0
            ? say(_("Found: %s."), all.length)
            : !found.failed && _("Nothing has that name. Try a shorter part of it, such as 0043.")),
        locked && soft(_("Locked lockers were not searched.")),
        make("div clips results", {}, all.slice(0, RESULTS_SHOWN).map((one) => make("button", {
            type: "button", "data-does": "result", onclick: () => openResult(one),
        }, named(one.name), make("span", {}, named(nameOf(one.path.split("/")[1])), APART,
            one.misread ? _("misread") : amount(one.bytes))))),
        all.length > RESULTS_SHOWN && soft(say(
            _("Only the first %s are shown. Type more of the name."), RESULTS_SHOWN))];
}
