// SPDX-License-Identifier: GPL-3.0-or-later
//
// For each set, a table of which keeper holds which card. The cards in the worst state come first.

import { make } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _, digits } from "../../common/language";
import { button } from "../core/controls";
import { type CardRoll, cardRolls, copyAt } from "../core/copies";
import { pill, small, type Tone } from "../core/parts";
import { draw } from "../core/screen";
import { type HealthLevel, type Keeper, type Status } from "../core/status";
import { facts, named } from "../core/text";
import { lacksOnlyAbsentDisks } from "./health";
import { keepersOfSet, setNumbers, setTitle } from "./rows";

const BEST_TO_WORST: HealthLevel[] = ["good", "unknown", "weak", "damaged", "disputed"];
const FIRST_ROLLS = 50; // The table is drawn again several times a second.

/** If a restore needs several keepers, a raid can destroy a roll that is also on an absent disk. */
export function atRiskLabel({ need }: Status) {
    return need === 1 ? _("At no keeper elsewhere") : _("Too few copies elsewhere");
}

/** An absent keeper shows what it held when it was last seen, without a warning. */
function holdingCell(status: Status, roll: CardRoll, keeper: Keeper) {
    const { away } = keeper, copy = roll.card ? copyAt(status, roll.card, keeper) : "unknown";
    const cell = (state: string, text: string, sign?: Icon, tone?: Tone) =>
        make("td", { "data-state": away ? "away" : state },
            away ? small(text) : pill(text, sign, tone));
    if (roll.health.damaged[status.keepers.indexOf(keeper)] > 0)
        return cell("damaged", _("damaged"), "alert", "bad");
    if (copy === "missing")
        return cell("part", _("missing"), "alert", "warn");
    if (copy === "verified")
        return cell("all", _("verified"), "check");
    return copy === "copied" ? cell("all", _("copied, not verified"))
        : cell("unknown", _("unknown"));
}

function holdingRow(status: Status, roll: CardRoll, keepers: Keeper[]) {
    const note = roll.health.given_up ? _("given up") : {
        good: "", unknown: "", damaged: _("damaged"), disputed: _("disputed"),
        weak: !lacksOnlyAbsentDisks(status) && _("too few copies"),
    }[roll.health.level];
    return make("tr", {}, make("th", { scope: "row" },
        named(roll.readable ? roll.locker + "/" + roll.roll : roll.number),
        small(facts(roll.misread && _("misread"), note,
            roll.card?.after_raid === "nowhere" && atRiskLabel(status)))),
    keepers.map((keeper) => holdingCell(status, roll, keeper)));
}

function setTable(status: Status, set: number, rolls: CardRoll[]) {
    const keepers = keepersOfSet(status, set);
    return rolls.length > 0 && make("table", {},
        setNumbers(status).length > 1 && make("caption set-title", {}, setTitle(status, set)),
        make("thead", {}, make("tr", {}, make("th", { scope: "col" }, _("Roll")),
            keepers.map((keeper) => make("th", { scope: "col" }, named(keeper.name))))),
        make("tbody", {}, rolls.map((roll) => holdingRow(status, roll, keepers))));
}

/** @param table remembers whether the user has asked for all rolls */
export function holdingsTable(status: Status, table: { allRolls: boolean }) {
    const rolls = cardRolls(status);
    const rank = ({ health }: CardRoll) =>
        health.given_up ? -1 : BEST_TO_WORST.indexOf(health.level);
    const sorted = [...rolls].sort((a, b) => rank(b) - rank(a) || b.claimed - a.claimed);
    const shown = table.allRolls ? sorted : sorted.slice(0, FIRST_ROLLS);
    const showAll = () => {
        table.allRolls = true;
        draw();
    };
    return rolls.length > 0 && make("section card stack", { id: "holdings" },
        make("h2", { id: "holdings-title" }, _("What each keeper held when it was last seen")),
        make("div holdings", { role: "region", tabindex: 0, "aria-labelledby": "holdings-title" },
            [...new Set(shown.map((roll) => roll.set))].map((set) =>
                setTable(status, set, shown.filter((roll) => roll.set === set)))),
        shown.length < rolls.length &&
            button("all-rolls", [_("Show all rolls"), " (", digits(rolls.length), ")"], showAll));
}
