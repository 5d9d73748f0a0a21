// SPDX-License-Identifier: GPL-3.0-or-later
//
// Home's table: the cards of each day against the disks and the copy abroad. Cards of one day share
// a row as long as they are in the same places.

import { type Content, make } from "../../common/dom";
import { icon } from "../../common/icons";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { type Key } from "../core/keys";
import { goTo } from "../core/navigation";
import { pill, type Tone } from "../core/parts";
import { pathOf } from "../core/paths";
import { draw } from "../core/screen";
import { sessionState } from "../core/session";
import { type CopyTable, type Remains } from "../core/status";
import { named } from "../core/text";
import { showFootage } from "../footage/footage";
import { setTitle } from "../keepers/rows";
import { readOut } from "../parcels/parts";
import { type CardRow, cardRows, dayName } from "../shoot/card_rows";
import { cardCount } from "../shoot/disk_facts";
import { type KeyStatus } from "../shoot/other_kits";

/** Older rows are folded, unless something is wrong with them. */
const NEWEST_ROWS = 7;

const table = sessionState(() => ({ showsAll: false }));

type TableKeeper = CopyTable["keepers"][number];

/** Its text, and whether it needs attention. */
function fateOf({ card, roll, isFinished }: CardRow): [string, Tone] {
    if (roll?.misread)
        return [_("The card was misread"), "bad"];
    if (!isFinished)
        return [_("Backup not finished"), "warn"];
    if (roll?.health.level === "disputed")
        return [_("disputed"), "bad"];
    if (card.now === "nowhere" || roll?.health.level === "damaged")
        return [_("damaged"), "bad"];
    if (card.copies.includes("copied") && !card.copies.includes("verified") &&
        card.abroad !== "verified")
        return [_("not verified"), "warn"];
    const fates: Record<Remains, [string, Tone]> = {
        nowhere: [_("Not away yet"), "warn"], unknown: [_("Not verified away"), "warn"],
        away: [_("Also away"), "good"], reachable: [_("Also away"), "good"],
        abroad: [_("Also abroad"), "good"],
    };
    return fates[card.after_raid];
}

function abroadState({ card, isPacked }: CardRow) {
    if (card.abroad === "verified" || card.abroad === "copied")
        return card.abroad;
    return isPacked ? "packed"
        : card.proxies.some((one) => one.abroad === "verified") ? "proxies" : "missing";
}

function cell(state = "unknown") {
    const mark = (sign: Content, label: string) =>
        make("span", { role: "img", "aria-label": label }, sign);
    const shown: Record<string, () => Content> = {
        verified: () => mark(icon("check"), _("verified")),
        missing: () => mark("–", _("missing")),
        copied: () => _("copied"), packed: () => _("packed"), proxies: () => _("proxy clips"),
        damaged: () => pill(_("damaged"), "alert", "bad"),
    };
    return make("td", { "data-copy": state }, shown[state]?.() ?? _("unknown"));
}

function cardName(key: Key, { card, roll }: CardRow) {
    const path = roll?.readable ? pathOf(roll, "locker") + "/" + pathOf(roll, "roll") : undefined;
    return button("roll-" + card.number, roll?.readable ? named(roll.roll) : readOut(card.number),
        () => goTo("footage", () => showFootage(key, path)), "link roll-name");
}

function keeperHead({ name, place, blank, server }: TableKeeper) {
    return make("th", { scope: "col", "data-keeper": name }, named(name), " ",
        make("span soft", {}, blank ? _("erased?") : place === "gone" ? _("lost")
            : server ? _("server") : place === "here" ? _("here") : _("away")));
}

/** Newest first. */
function groupsOf(rows: CardRow[]) {
    const groups = new Map<string, CardRow[]>();
    for (const one of rows) {
        const likeness = JSON.stringify(
            [one.card.set, one.daysAgo, [...one.copies], abroadState(one), fateOf(one)]);
        groups.set(likeness, [...groups.get(likeness) ?? [], one]);
    }
    return [...groups.values()].reverse();
}

/** A lost disk has a column only until its set has got another. */
function keepersOfTable(all: KeyStatus[], set: number) {
    const [{ copies, need }] = all.map(({ status }) => status)
        .filter((status, i) => i === all.length - 1 ||
            status.copies.keepers.some((one) => one.set === set));
    const keepers = copies.keepers.filter((one) => one.set === 0 || one.set === set);
    const counted = keepers.filter((one) => one.place !== "gone" || one.blank);
    return counted.length > 2 * need ? counted : keepers;
}

interface Columns {
    keepers: TableKeeper[];
    hasAbroad: boolean;
    hasFates: boolean;
}

function groupRow(key: Key, group: CardRow[], { keepers, hasAbroad, hasFates }: Columns) {
    const [first] = group, [fate, tone] = fateOf(first);
    return make("tr", { "data-cards": group.length, "data-raid": first.card.after_raid },
        make("th", { scope: "row" }, first.roll ? group.map((one) => cardName(key, one))
            : make("b", {}, cardCount(group.length)), " ",
        make("span soft", {}, dayName(first.daysAgo))),
        keepers.map(({ name }) => cell(first.copies.get(name))),
        hasAbroad && cell(abroadState(first)),
        make("td", {}, (hasFates || tone !== "good") && pill(fate, undefined, tone)));
}

/** @param hasFates the status is fresh, and the disks that are away are not in doubt */
export function cardTable(all: KeyStatus[], hasFates: boolean): Content {
    const rows = cardRows(all), groups = groupsOf(rows), [{ key, status }] = all;
    const shown = groups.filter(([first], i) =>
        table().showsAll || i < NEWEST_ROWS || fateOf(first)[1] !== "good");
    const sets = [...new Set(shown.map(([first]) => first.card.set))].sort((a, b) => b - a);
    const hasAbroad = rows.some((one) => abroadState(one) !== "missing");
    const setTable = (set: number) => {
        const columns = { keepers: keepersOfTable(all, set), hasAbroad, hasFates };
        return make("table", {},
            sets.length > 1 && make("caption set-title", {}, setTitle(status, set)),
            make("thead", {}, make("tr", {}, make("th", { scope: "col" }, _("Cards")),
                columns.keepers.map(keeperHead),
                hasAbroad && make("th", { scope: "col" }, _("Abroad")), make("td", {}))),
            make("tbody", {}, shown.filter(([first]) => first.card.set === set)
                .map((group) => groupRow(key, group, columns))));
    };
    const showAll = () => {
        table().showsAll = true;
        draw();
    };
    return rows.length > 0 && make("section card",
        { id: "card-table", role: "region", tabindex: 0, "aria-label": _("Cards") },
        sets.map(setTable),
        shown.length < groups.length && button("all-days", _("Show all days"), showAll, "link"));
}
