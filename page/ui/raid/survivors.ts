// SPDX-License-Identifier: GPL-3.0-or-later
//
// What survives a raid, and what is missing, roll by roll. A disk knows nothing of the cards that
// were backed up while it was away, so the list also says what it cannot know.

import { type Content, make } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _, digits } from "../../common/language";
import { type CardRoll, cardRolls, copyAt } from "../core/copies";
import { folded, small, tile, type Tone } from "../core/parts";
import { type Status, type StatusRoll } from "../core/status";
import { dateOf, facts, listed, named, say } from "../core/text";
import { warnedOf } from "../core/warnings";
import { laterSetsText } from "../keepers/health";
import { lostKeepers } from "./state";

const NAMES_IN_VIEW = 10;
const LONGEST_GAP = 50; // After a longer one, the crew has probably begun another series of names.

type Fate = "here" | "elsewhere" | "unknown" | "parcels" | "incomplete" | "missing";

/** The keepers that are not connected, and may have this roll. */
function absentHolders(status: Status, { card }: CardRoll) {
    return status.keepers.filter((one) => one.away && card &&
        !["missing", "other-set"].includes(copyAt(status, card, one)))
        .map((one) => one.name);
}

function fateOf(status: Status, roll: CardRoll): Fate {
    const now = roll.card?.now, isFlawed = ["damaged", "disputed"].includes(roll.health.level);
    if (now === "reachable" || (isFlawed && roll.keepers_full >= status.need))
        return !roll.whole || roll.misread || isFlawed ? "incomplete" : "here";
    if (now === "away")
        return "elsewhere";
    if (now === "unknown" && absentHolders(status, roll).length > 0)
        return "unknown";
    return status.received_copy || roll.parcels !== "only-here" ? "parcels" : "missing";
}

/** A002, if the film has A001 and A003. */
export function skippedNames({ rolls, revoked_rolls: revoked }: Status) {
    const names = [...rolls, ...revoked].filter((one) => one.readable).map((one) => one.roll);
    const series = names.flatMap((name) => {
        const [, stem, number] = /^(\D*)(\d{1,4})$/.exec(name) ?? [];
        return number ? [{ stem, number: Number(number), width: number.length }] : [];
    }).sort((a, b) => a.stem.localeCompare(b.stem) || a.number - b.number);
    return series.flatMap(({ stem, number, width }, i) => {
        const gap = series[i + 1]?.stem === stem ? series[i + 1].number - number - 1 : 0;
        return Array.from({ length: gap > LONGEST_GAP ? 0 : gap },
            (unused, n) => stem + String(number + n + 1).padStart(width, "0"));
    }).filter((name) => !names.some((other) => other.startsWith(name + "-")));
}

/** A safe roll is at one keeper more than a restore needs. */
export function mayHaveLostRolls(status: Status) {
    return lostKeepers(status).length > status.need;
}

function rollLabel(roll: Pick<StatusRoll, "readable" | "roll" | "number" | "claimed">) {
    return roll.readable ? roll.roll : `${roll.number} (${dateOf(roll.claimed)})`;
}

function rollGroup(fate: string, sign: [Icon, Tone], title: string, names: string[],
    note?: Content) {
    const list = make("p", {}, facts(...names.map(named)));
    return names.length > 0 && make("div row", { "data-fate": fate }, tile(...sign),
        make("div grow", {}, make("b", {}, title), names.length <= NAMES_IN_VIEW ? list
            : folded([_("Show all rolls"), " (", digits(names.length), ")"], list), small(note)));
}

function unlistedNote(status: Status, newest?: StatusRoll) {
    const hasGaps = warnedOf(status, "journal-incomplete");
    const isPartial = hasGaps || status.keepers.some((one) => one.away);
    return isPartial && make("div row", { "data-fate": "unlisted" },
        tile("alert", "warn"), make("div grow", {},
            make("b", {}, status.health?.omits_later_sets ? laterSetsText()
                : _("More rolls may be missing")),
            hasGaps && small(_("The film had records that these disks lack.")),
            small(_("A disk does not know the cards that were backed up while it was away."), " ",
                newest && say(_("The newest known roll is %s, of %s."),
                    newest.readable ? newest.roll : newest.number, dateOf(newest.claimed))),
            small(_("Compare this list with your notes. If you still have the card of a missing roll, back it up again."))));
}

export function survivorRows(status: Status): Content {
    const rolls = cardRolls(status).sort((a, b) => a.claimed - b.claimed);
    const having = (fate: Fate) => rolls.filter((roll) => fateOf(status, roll) === fate);
    const group = (fate: Fate, sign: [Icon, Tone], title: string, note?: Content) =>
        rollGroup(fate, sign, title, having(fate).map(rollLabel), note);
    const disks = (fate: Fate) => say(_("That depends on these disks: %s."),
        listed([...new Set(having(fate).flatMap((roll) => absentHolders(status, roll)))]));
    return [rolls.length === 0 && make("p", {}, _("No roll was found.")),
        group("here", ["check", "act"], _("On the connected disks")),
        group("elsewhere", ["pin", ""], _("On disks that are not connected"), disks("elsewhere")),
        group("unknown", ["alert", "warn"], _("Not known to survive"), disks("unknown")),
        group("parcels", ["parcel", "warn"], _("May be in parcels")),
        group("incomplete", ["alert", "bad"], _("Incomplete or damaged")),
        group("missing", ["x", "bad"], _("Missing: too few disks are left"),
            _("If too few are left, you need parcels, if any exist.")),
        rollGroup("skipped", ["x", "bad"], _("Probably missing"), skippedNames(status),
            _("The names of the other rolls skip these.")),
        rollGroup("undecided", ["clock", "warn"], _("Unconfirmed rolls"),
            status.revoked_rolls.filter((roll) => !roll.rejected).map(rollLabel)),
        unlistedNote(status, rolls[rolls.length - 1])];
}
