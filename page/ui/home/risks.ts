// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a dead disk, a raid and a lost key would cost. Each answer is read from `status`. Where the
// program cannot know, the answer says so.

import { type Content, make } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { small, tile } from "../core/parts";
import { type Raid, type Status } from "../core/status";
import { daysAgo, say } from "../core/text";
import { world } from "../core/world";
import { mayBeKeptElsewhere } from "../keepers/health";
import { verifyFilm } from "../keepers/runs";
import { showLostOrTaken } from "../people/lost";
import { copyKey } from "../setup/finish";
import { goHome, goOutside, goTo } from "../shell/places";
import { showRaids } from "./raid";
import { raidName, uncountedSurvivors } from "./raid_lines";

interface Risk {
    /** "elsewhere": the film survives on a condition that only the user can check. */
    level: "survives" | "elsewhere" | "unknown" | "lost";
    outcome: Content;
    advice: Content;
    act: () => unknown;
}

/** `left` and `raids` leave out such a roll, so they alone could promise too much. */
export function hasUnrestorableRoll({ health }: Status) {
    return health !== undefined && !health.entry &&
        (!health.restorable || health.level === "damaged");
}

function hasAbsentKeeper(status: Status) {
    return status.keepers.some((one) => one.away && !one.lost);
}

function diskRisk(status: Status): Risk {
    const { health } = status;
    const link = { advice: _("See the keepers"), act: () => goTo("keepers") };
    if (health === undefined)
        return { ...link, level: "unknown", outcome: _("This key cannot check that") };
    const verify = { act: () => goTo("keepers", verifyFilm), advice: health.verified_since > 0
        ? say(_("Verified %s"), daysAgo(health.verified_since)) : _("Verify and repair") };
    if (health.may_be_lost > 0)
        return { ...verify, ...health.level === "good" && { act: link.act }, level: "survives",
            outcome: world.choosesDisks // A browser cannot tell whether two folders share a disk.
                ? _("The film survives if each keeper has its own disk")
                : _("The film would survive") };
    if (hasAbsentKeeper(status))
        return { ...link, level: "unknown", outcome: _("It depends on the absent keepers") };
    if (health.level === "unknown")
        return { ...verify, level: "unknown", outcome: _("The film needs to be verified") };
    return { ...link, level: "lost", outcome: _("Footage could be lost") };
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

/** The raids that the film may not survive, the certain losses first. */
function raidDangers(status: Status) {
    const rank = (raid: Raid) => Math.sign(uncountedSurvivors(raid, status).length);
    return status.raids.filter((raid) => !raid.suffice).sort((a, b) => rank(a) - rank(b));
}

export function raidRisk(status: Status): Risk {
    const dangers = raidDangers(status);
    const link = { advice: _("See each case"), act: () => goTo("home", showRaids) };
    const isUncertain = dangers.length > 0 ? uncountedSurvivors(dangers[0], status).length > 0
        : hasUnrestorableRoll(status) && hasAbsentKeeper(status);
    if (isUncertain && mayBeKeptElsewhere(status) && status.only_key === "no" &&
        (!hasUnrestorableRoll(status) || status.health?.next === "reconnect"))
        return { ...link, level: "elsewhere",
            outcome: _("The film survives if the absent disks are elsewhere and up to date") };
    if (isUncertain)
        return { ...link, level: "unknown", outcome: _("It depends on the absent keepers") };
    if (dangers.length > 0) {
        const abroad = status.rolls.filter((roll) => roll.parcels === "arrived").length;
        const isAbroad = abroad > 0 && abroad === status.rolls.length;
        return { ...link, advice: shortRaidAdvice(dangers, status),
            level: isAbroad ? "unknown" : "lost",
            outcome: abroad > 0 ? _("Only the rolls sent abroad would remain")
                : _("The film would be lost") };
    }
    if (!status.can_read)
        return { ...link, level: "unknown", outcome: _("This key cannot check that") };
    return hasUnrestorableRoll(status) || status.only_key !== "no"
        ? { ...link, level: "lost", outcome: _("Footage could be lost") }
        : { ...link, level: "survives", outcome: _("The film would survive") };
}

export function protectKey() {
    goTo("home", (key) => copyKey(key).then(goHome));
}

export function lacksTrustees(status: Status) {
    return status.can_read && status.quorum > 0 &&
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
            : tile("alert", risk.level === "lost" ? "bad" : "warn"),
        make("div grow", {}, small(event), make("h2", {}, risk.outcome),
            button("risk-" + name, risk.advice, risk.act, "link")));
}

export function riskCards(status: Status) {
    const [worst] = raidDangers(status);
    return make("div three", {},
        riskCard("disk", "shield", _("If one disk fails"), diskRisk(status)),
        riskCard("raid", "shield", !worst || worst.what === "machine"
            ? _("If everything here is taken") : [_("If this is taken:"), " ", raidName(worst)],
        raidRisk(status)),
        riskCard("key", "key", _("If you lose your key"), keyRisk(status)));
}
