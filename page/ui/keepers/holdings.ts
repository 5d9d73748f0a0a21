// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of how much of each roll each keeper holds. The rolls in the worst state come first.

import { make } from "../../common/dom";
import { _, digits } from "../../common/language";
import { button } from "../core/controls";
import { pill, small } from "../core/parts";
import { draw } from "../core/screen";
import { type HealthLevel, type Keeper, type Status, type StatusRoll } from "../core/status";
import { facts, named, percent } from "../core/text";
import { activeKeepers } from "./rows";

const BEST_TO_WORST: HealthLevel[] = ["good", "unknown", "weak", "damaged", "disputed"];
const FIRST_ROLLS = 50; // The table is drawn again several times a second.

function holdingCell(roll: StatusRoll, keeper: Keeper, index: number) {
    const { packs, held, damaged } = roll.health;
    const state = keeper.away ? "away" : damaged[index] > 0 ? "damaged"
        : held[index] < packs ? "part" : "all";
    const share = percent(packs === 0 ? 1 : held[index] / packs);
    return make("td", { "data-state": state }, state === "away" ? small(_("Not connected"))
        : state === "damaged" ? pill(facts(share, _("damaged")), "alert", "bad")
            : state === "part" ? pill(share, "alert", "warn") : pill(share, "check"));
}

function holdingRow(roll: StatusRoll, keepers: Keeper[]) {
    const note = roll.health.given_up ? _("given up") : {
        good: "", unknown: "", weak: _("too few copies"), damaged: _("damaged"),
        disputed: _("disputed"),
    }[roll.health.level];
    return make("tr", {}, make("th", { scope: "row" },
        named(roll.readable ? roll.locker + "/" + roll.roll : roll.number),
        small(facts(roll.misread && _("misread"), note))),
    keepers.map((keeper, index) => !keeper.lost && holdingCell(roll, keeper, index)));
}

/** @param table remembers whether the user has asked for all rolls */
export function holdingsTable(status: Status, table: { allRolls: boolean }) {
    const { keepers, rolls } = status;
    const rank = ({ health }: StatusRoll) =>
        health.given_up ? -1 : BEST_TO_WORST.indexOf(health.level);
    const sorted = [...rolls].sort((a, b) => rank(b) - rank(a) || b.claimed - a.claimed);
    const shown = table.allRolls ? sorted : sorted.slice(0, FIRST_ROLLS);
    const showAll = () => {
        table.allRolls = true;
        draw();
    };
    return rolls.length > 0 && make("section card stack", { id: "holdings" },
        make("h2", { id: "holdings-title" }, _("How much of each roll each keeper holds")),
        make("div holdings", { role: "region", tabindex: 0, "aria-labelledby": "holdings-title" },
            make("table", {}, make("thead", {}, make("tr", {},
                make("th", { scope: "col" }, _("Roll")), activeKeepers(status).map((keeper) =>
                    make("th", { scope: "col" }, named(keeper.name))))),
            make("tbody", {}, shown.map((roll) => holdingRow(roll, keepers))))),
        shown.length < rolls.length &&
            button("all-rolls", [_("Show all rolls"), " (", digits(rolls.length), ")"], showAll));
}
