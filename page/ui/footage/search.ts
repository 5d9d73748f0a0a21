// SPDX-License-Identifier: GPL-3.0-or-later
//
// Searches all rolls for a part of a file's name, with `safelight ls`.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { field, form, typed } from "../core/controls";
import { runListing } from "../core/jobs";
import { problemOf } from "../core/messages";
import { big, heading, soft } from "../core/parts";
import { bytesOf, nameOf } from "../core/paths";
import { draw, go } from "../core/screen";
import { amount, APART, named, say } from "../core/text";
import { type Told } from "../core/told";
import { entriesOf, openRoll, play, showFootage, watching } from "./footage";

const RESULTS_SHOWN = 200;

/** Cameras write Latin digits, and Persian and Arabic keyboards type others. */
function searchPatterns(text: string) {
    const latin = text.replace(/[\u0660-\u0669\u06f0-\u06f9]/g,
        (digit) => String(digit.charCodeAt(0) % 16));
    return [...new Set([text, latin])].map((one) => "*" + one.replace(/[[\\]/g, "\\$&") + "*");
}

async function search(text: string) {
    const found: Told = { text };
    Object.assign(watching, { found, roll: undefined, locker: undefined, playing: undefined });
    draw();
    const lists = await Promise.all(searchPatterns(text).map((pattern) =>
        runListing(() => watching.found === found, "search", { pattern: bytesOf(pattern) },
            watching.key)));
    const byPath = (type: string) => [...new Map(lists.flatMap((list) =>
        entriesOf(list, type)).map((one) => [one.path, one])).values()];
    Object.assign(found, { files: byPath("file"), rolls: byPath("roll"),
        failed: lists.find((list) => list.exit !== 0 && list.exit !== 3) });
    draw();
}

export function searchForm() {
    const start = () => typed("search").trim() && search(typed("search").trim());
    return form("search-form", start,
        field("search", _("Find a clip by its name"), { type: "search", maxlength: 200 }),
        make("button", { type: "submit", "data-does": "search" }, _("Search")));
}

/** @param entry a file or a roll */
async function openResult(entry: Told) {
    const roll = watching.rolls.find((one: Told) =>
        (entry.path + "/").startsWith(one.path + "/"));
    if (roll === undefined) // it has arrived since the rolls were listed
        return go(showFootage, watching.key);
    await openRoll(roll);
    const file = watching.roll === roll &&
        watching.files?.find((one: Told) => one.path === entry.path);
    return file && play(file);
}

export function searchView(found: Told) {
    const title = heading(say(_("Search for %s"), found.text));
    if (found.files === undefined)
        return [title, big(_("One moment."))];
    const all = [...found.rolls, ...found.files];
    const locked = watching.key.lockers.some((one: Told) => one.state === "shut");
    return [title, found.failed && make("div box", {}, problemOf(found.failed)),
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
