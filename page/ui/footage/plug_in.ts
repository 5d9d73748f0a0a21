// SPDX-License-Identifier: GPL-3.0-or-later
//
// Names the disks that a roll needs, as `ls` reports them (SHOOT-6).

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { pathOf } from "../core/paths";
import { sessionState } from "../core/session";
import { listed, say } from "../core/text";
import { arrivals } from "../parcels/arrivals";
import { type ListedRoll } from "./answers";

/** A save outlasts the library, and may need the advice too. */
const absentRolls = sessionState(() => new Map<string, ListedRoll>());

export function needsDisks(roll: ListedRoll) {
    return !arrivals() && (roll.plug_in?.length ?? 0) > 0;
}

export function noteAbsentRolls(entries: ListedRoll[]) {
    absentRolls().clear();
    entries.filter(needsDisks).forEach((roll) => absentRolls().set(pathOf(roll, "path"), roll));
}

/** @param path of a roll, or of something in it */
export function plugInAdvice(path = ""): Content {
    const { plug_in: names = [], plug_in_need: need = 0 } =
        absentRolls().get(path.split("/", 2).join("/")) ?? {};
    return names.length > 0 && (need < names.length
        ? say(_("For this roll, plug in %s of these disks: %s."), need, listed(names))
        : say(_("For this roll, plug in: %s."), listed(names)));
}
