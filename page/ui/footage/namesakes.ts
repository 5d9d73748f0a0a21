// SPDX-License-Identifier: GPL-3.0-or-later
//
// A screen shows each roll by itself, but a command takes a bare name for all rolls of that name
// (PART-30).

import { nameOf, pathOf } from "../core/paths";
import { sessionState } from "../core/session";
import { type ListedRoll } from "./answers";

/** By the path of a name's first roll: the latest other roll of that name. */
const laterRolls = sessionState(() => new Map<string, string>());

/** A misread roll keeps its bare name, with which no command delivers it by mistake. */
export function noteNamesakes(entries: ListedRoll[]) {
    const rolls = entries.filter((one) => one.type === "roll");
    const byName = new Map<string, string[]>();
    for (const path of rolls.map((roll) => pathOf(roll, "path"))) {
        const name = nameOf(path).replace(/~\d+$/, "");
        byName.set(name, [...byName.get(name) ?? [], path]);
    }
    laterRolls().clear();
    for (const roll of rolls) {
        const path = pathOf(roll, "path"), all = byName.get(nameOf(path)) ?? [];
        if (all.length > 1 && !roll.misread)
            laterRolls().set(path, all[all.length - 1]);
    }
}

/** @param path of a roll, or of something in it */
export function exactPath(path: string) {
    const roll = path.split("/", 2).join("/");
    return laterRolls().has(roll) ? roll + "~1" + path.slice(roll.length) : path;
}

/** The name of a later roll that may be of the same card, or nothing. */
export function laterNamesake(path: string) {
    const later = laterRolls().get(path);
    return later?.startsWith(path + "~") && nameOf(later);
}
