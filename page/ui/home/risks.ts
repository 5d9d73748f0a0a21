// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a dead disk, a raid and a lost key would cost. Each answer is read from `status`. Where the
// program cannot know, the answer says so.

import { type Content, make } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { hasAbsentKeeper } from "../core/copies";
import { goOutside, goTo } from "../core/navigation";
import { small, tile } from "../core/parts";
import { type RollNumbers } from "../core/rotation";
import { type Raid, type Status } from "../core/status";
import { daysAgo, listed, say } from "../core/text";
import { world } from "../core/world";
import { laterSetsText } from "../keepers/health";
import { hasUnrestorableRoll, otherRaids, showRaids, withNames } from "../keepers/raids";
import { verifyFilm } from "../keepers/runs";
import { showLostOrTaken } from "../people/lost";
import { protectKey } from "../setup/finish";
import { raidName } from "../shoot/raid_lines";

const NAMED_ROLLS = 4;

interface Risk {
    /** "elsewhere": the film survives on a condition that only the user can check. */
    level: "survives" | "elsewhere" | "unknown" | "lost" | "pending";
    outcome: Content;
    limit?: Content;
    advice: Content;
    act: () => unknown;
}

/** The disks that are away may still supply such a roll. */
function isBeyondReach(status: Status) {
    return hasUnrestorableRoll(status) && status.health?.next !== "reconnect";
}

function survivesAbroad(): Pick<Risk, "level" | "outcome"> {
    return { level: "elsewhere", outcome: _("The film survives abroad, if a key is there too") };
}

function survivesElsewhere(): Pick<Risk, "level" | "outcome"> {
    return { level: "elsewhere",
        outcome: _("The film survives if the absent disks are safe elsewhere") };
}

function diskRisk(status: Status): Risk {
    const { health } = status;
    const link = { advice: _("See the keepers"), act: () => goTo("keepers") };
    if (health === undefined)
        return { ...link, level: "unknown", outcome: _("This key cannot check that") };
    if (health.omits_later_sets)
        return { ...link, level: "unknown", outcome: laterSetsText() };
    const verify = { act: () => goTo("keepers", verifyFilm), advice: health.verified_since > 0
        ? say(_("Verified %s"), daysAgo(health.verified_since)) : _("Verify and repair") };
    const remains = status.copies.after_dead_disk;
    if (remains === "nowhere" || isBeyondReach(status))
        return { ...link, level: "lost", outcome: _("Footage could be lost") };
    if (remains === "unknown" || status.copies.incomplete)
        return hasAbsentKeeper(status)
            ? { ...link, level: "unknown", outcome: _("It depends on the absent keepers") }
            : { ...verify, level: "unknown", outcome: _("The film needs to be verified") };
    if (remains !== "reachable")
        return { ...link, ...remains === "away" ? survivesElsewhere() : survivesAbroad() };
    return { ...verify, ...health.level === "good" && { act: link.act }, level: "survives",
        outcome: world.choosesDisks // A browser cannot tell whether two folders share a disk.
            ? _("The film survives if each keeper has its own disk")
            : _("The film would survive") };
}

/** A step is named only if it alone removes every danger. Otherwise the link leads to all steps. */
function shortRaidAdvice(dangers: Raid[], status: Status) {
    const [{ move_disks: move }] = dangers;
    if (status.only_key !== "no" ||
        dangers.some((raid) => raid.update_keepers + raid.add_keepers > 0))
        return _("See what to do");
    return move === 1 ? _("Keep one up-to-date disk in another place")
        : say(_("Keep %1$s up-to-date disks in %2$s other places"), move, move);
}

function rollNames(status: Status, some: RollNumbers) {
    const names = withNames(status, some).numbers.slice(0, NAMED_ROLLS);
    return listed(some.count > names.length ? [...names, "…"] : names);
}

function lossOutcome(status: Status, here?: RollNumbers) {
    if (status.copies.cards.some((card) => card.abroad === "verified") &&
        !hasAbsentKeeper(status))
        return _("Only the rolls sent abroad would remain");
    if (here && (status.known_only || status.copies.incomplete ||
        here.count !== status.rotation?.cards.count))
        return say(_("These rolls would be lost: %s"), rollNames(status, here));
    return !here && hasAbsentKeeper(status) ? _("Footage could be lost")
        : _("The film would be lost");
}

/** `raid` is set if the risk is about another raid than one here. */
export function raidRisk(status: Status): Risk & { raid?: Raid } {
    const { rotation, rolls, copies } = status;
    const here = rotation?.cards.at_risk.count ? rotation.cards.at_risk : undefined;
    const dangers = otherRaids(status).filter((raid) => !raid.suffice && !status.known_only);
    const link = { advice: _("See each case"), act: () => goTo("home", showRaids) };
    if (!here && rotation?.cards.uncertain.count)
        return { ...link, level: "unknown",
            outcome: say(_("Not known to be verified elsewhere: %s"),
                rollNames(status, rotation.cards.uncertain)) };
    if (here || dangers.length > 0) {
        if (rolls.length > 0 && copies.cards.every((card) => card.abroad === "verified") &&
            !status.known_only && !copies.incomplete)
            return { ...link, ...survivesAbroad() };
        return { ...link, level: "lost", outcome: lossOutcome(status, here),
            limit: rolls.length > 0 && _("Parcels of other keys are not counted."),
            raid: here || dangers[0].what === "machine" ? undefined : dangers[0],
            advice: dangers.length === 0 || hasAbsentKeeper(status) ? _("See what to do")
                : shortRaidAdvice(dangers, status) };
    }
    if (!status.health || copies.incomplete)
        return { ...link, level: "unknown", outcome:
            status.health?.omits_later_sets ? laterSetsText() : _("This key cannot check that") };
    if (isBeyondReach(status) || status.only_key !== "no")
        return { ...link, level: "lost", outcome: _("Footage could be lost") };
    if (copies.after_raid === "abroad")
        return { ...link, ...survivesAbroad() };
    return hasAbsentKeeper(status) ? { ...link, ...survivesElsewhere() }
        : { ...link, level: "survives", outcome: _("The film would survive") };
}

export function lacksTrustees(status: Status) {
    return status.can_read && !status.known_only && status.quorum > 0 &&
        (status.accepted < status.quorum || !status.test_opened);
}

function keyRisk(status: Status): Risk {
    const trustees = { advice: _("See the trustees"), act: () => goTo("people") };
    const help = { advice: _("See what to do"), act: () => goOutside(showLostOrTaken) };
    if (status.only_key !== "no")
        return { level: "lost", outcome: _("The film would be lost"),
            advice: _("Back up the key"), act: protectKey };
    if (lacksTrustees(status)) // Their acceptances may be at a keeper that is not connected.
        return { ...trustees, level: "unknown",
            outcome: _("Too few trustees are known to be ready") };
    if (status.can_read && status.quorum > 0)
        return { ...trustees, level: "survives",
            outcome: say(_("%s of %s trustees can unlock"), status.quorum, status.accepted) };
    return { ...help, level: "survives", outcome: status.administrator
        ? _("Your recovery phrase or spare key opens the film")
        : _("The administrator can invite you again") };
}

function riskCard(name: string, sign: Icon, event: Content, risk: Risk) {
    return make("section card row risk", { id: "risk-" + name, "data-level": risk.level },
        risk.level === "survives" ? tile(sign) : risk.level === "elsewhere" ? tile("pin")
            : risk.level === "pending" ? tile("clock")
                : tile("alert", risk.level === "lost" ? "bad" : "warn"),
        make("div grow", {}, small(event), make("h2", {}, risk.outcome),
            risk.limit && small(risk.limit),
            button("risk-" + name, risk.advice, risk.act, "link")));
}

/** A known danger appears at once. Every other answer waits for the fresh status. */
export function riskCards(status: Status, fresh: boolean) {
    const shown = (risk: Risk): Risk => fresh || risk.level === "lost" ? risk
        : { ...risk, level: "pending", outcome: _("Not checked yet") };
    const worst = raidRisk(status);
    return make("div three", {},
        riskCard("disk", "shield", _("If one disk fails"), shown(diskRisk(status))),
        riskCard("raid", "shield", worst.raid ? [_("If this is taken:"), " ", raidName(worst.raid)]
            : _("If everything here is taken"), shown(worst)),
        riskCard("key", "key", _("If you lose your key"), shown(keyRisk(status))));
}
