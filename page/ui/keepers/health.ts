// SPDX-License-Identifier: GPL-3.0-or-later
//
// Puts the health that `status` reports into sentences: its level, the reason and the next step.

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { type Health, type Obstacle, type Status } from "../core/status";
import { dateOf, say } from "../core/text";

/** Home advises keeping disks in another place, so no screen may then ask to bring them back. */
export function lacksOnlyAbsentDisks({ health }: Status) {
    if (health?.next !== "reconnect")
        return false;
    // Every connected disk is verified then.
    return health.level === "unknown"
        ? health.unreachable.every((one) => one.name !== health.keeper || one.elsewhere)
        : health.copies_elsewhere === true;
}

export function absentDisksText() {
    return { title: _("Some copies are elsewhere"),
        text: _("A disk that you keep in another place can stay there: update and verify it there. Only a dead or lost disk needs replacing.") };
}

export function laterSetsText() {
    return _("Only a disk of the newest set lists all rolls");
}

export function healthTitle(health: Health) {
    return health.next === "decide" ? _("Open questions") : {
        good: health.omits_later_sets ? _("This set of disks is in good health")
            : _("The film is in good health"),
        unknown: _("The film needs to be verified"),
        weak: health.next === "reconnect" ? _("Too few keepers are connected")
            : health.next === "give-up" ? _("A backup was not finished")
                : _("The film has too few copies"),
        damaged: _("Part of the film is damaged"),
        disputed: _("The keepers disagree"),
    }[health.level];
}

export function unfinishedReason(roll: string) {
    return say(_("Clips of the roll %s may be missing."), roll);
}

export function healthReason(health: Health): Content {
    if (health.level === "good")
        return say(_("Any %s of %s keepers restore the film. Everything was verified since %s."),
            health.keepers - health.may_be_lost, health.keepers, dateOf(health.verified_since));
    if (health.next === "decide")
        return _("A thief may have used a key of this film.");
    if (health.next === "update")
        return _("This needs a newer version of Safelight.");
    if (health.level === "unknown")
        return _("This key has no recent check of every copy. That is normal for a new film, key or disk.");
    if (health.roll === "")
        return health.next !== "reconnect" &&
            _("This concerns the journal, which lists the rolls, people and keys.");
    if (health.level === "disputed")
        return say(_("Somebody has altered a copy of the roll %s."), health.roll);
    if (health.level === "damaged")
        return say(_("Part of the roll %s cannot be rebuilt."), health.roll);
    if (health.next === "give-up" && health.restorable)
        return unfinishedReason(health.roll);
    return say(!health.restorable ? _("The connected keepers have too little of the roll %s.")
        : _("One more loss could destroy the roll %s."), health.roll);
}

export function obstacleAdvice(obstacle: Obstacle, keeper: string) {
    if (obstacle === "names")
        return say(_("%s damages data again and again. Replace it."), keeper);
    if (obstacle === "copies")
        return say(_("Two copies of the keeper %s are connected. Unplug one."), keeper);
    return say(obstacle === "credentials"
        ? _("This key may not write to the keeper %s. Ask the administrator to repair it.")
        : _("The keeper %s cannot store anything. Delete nothing from it. If it is full, add new disks; otherwise replace it."), keeper);
}

export function healthAdvice(health: Health): Content {
    const { keeper } = health;
    return {
        "none": health.level === "disputed" &&
            _("Keep every keeper as it is. Do not change or delete its files."),
        "repair": _("Safelight reads every copy, and rebuilds what is damaged or missing."),
        "send": _("On the laptop that backed up this roll, send the waiting data."),
        "reconnect": say(_("Connect the keeper %s. If it is gone for ever, replace it."), keeper),
        "add-keeper": _("Add a keeper on another disk."),
        "salvage": health.roll === ""
            ? _("If you have an older copy of a keeper, connect it and repair again.")
            : _("Try to save this roll to a disk, and back up what you get again."),
        "restore": _("Save this roll to a disk. That shows which keeper has the altered copy."),
        "mark-lost": say(_("The keeper %s has the altered copy. Replace it."), keeper),
        "fill": say(_("Bring the keeper %s up to date."), keeper),
        "fix-keeper": obstacleAdvice(health.obstacle, keeper),
        "give-up": _("This backup was never finished. Back up the card again."),
        "decide": false,
        "update": false,
    }[health.next];
}
