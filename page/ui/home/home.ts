// SPDX-License-Identifier: GPL-3.0-or-later
//
// The place "Home": one next step, the three risks, the latest rolls and the keepers.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { hasWaitingCard, waitingCard } from "../backup/backup";
import { button, choice } from "../core/controls";
import { type CardRoll, cardRolls } from "../core/copies";
import { type Key } from "../core/keys";
import { failedWith } from "../core/messages";
import { goHome, goTo } from "../core/navigation";
import { folded, listPanel, pageHead, pill, row, soft, tile } from "../core/parts";
import { pathOf } from "../core/paths";
import { show } from "../core/screen";
import {
    lookingForRolls, type SharedStatus, sharedStatus, statusPending,
} from "../core/shared_status";
import { type Status } from "../core/status";
import { amount, daysAgo, facts, named, say } from "../core/text";
import { SERVER_REFUSALS, warningNotes } from "../core/warnings";
import { showFootage } from "../footage/footage";
import { rollPicture } from "../footage/pictures";
import { diskTasks } from "../keepers/disk_tasks";
import { atRiskLabel } from "../keepers/holdings";
import { keeperRows, keepersOfSet } from "../keepers/rows";
import { readOut } from "../parcels/parts";
import { unsentRevocationCard } from "../people/revocation";
import { raidReminder } from "../raid/reminders";
import { explainedByLoss } from "../raid/state";
import { roomText } from "../shoot/disk_facts";
import { taskPanel } from "../shoot/disk_tasks";
import { updateCard } from "../shoot/update";
import { abroadView, isAbroad } from "./abroad";
import { nextStepBox, routineStep, urgentStep } from "./next_step";
import { riskCards } from "./risks";

const LATEST_ROLLS = 4;

/** The pill is never green and never says "safe": a status is not a verdict. */
function rollPill(roll: CardRoll, status: Status) {
    const { level, given_up: givenUp } = roll.health;
    if (roll.misread || givenUp)
        return pill(givenUp ? _("given up") : _("The card was misread"), "x", "bad");
    if (!roll.whole)
        return pill(_("Backup not finished"), "clock", "warn");
    if (status.received_copy && roll.keepers_full < status.need)
        return pill(_("May be in parcels"), "parcel");
    if (level === "damaged" || level === "disputed")
        return pill(level === "damaged" ? _("damaged") : _("disputed"), "x", "bad");
    const text = say(_("At %s of %s keepers"),
        roll.card?.copies.filter((copy) => copy === "verified" || copy === "copied").length ?? 0,
        keepersOfSet(status, roll.set).length);
    return roll.card?.after_raid === "nowhere" && !status.known_only
        ? make("div roll-pills", {}, pill(text, "disk"), pill(atRiskLabel(status), "alert", "warn"))
        : pill(text, "disk");
}

function latestRollRow(key: Key, roll: CardRoll, status: Status) {
    const path = roll.readable ? pathOf(roll, "locker") + "/" + pathOf(roll, "roll") : undefined;
    return row(make("div roll-picture", {}, path ? rollPicture(key, path) : tile("lock")),
        button("roll-" + roll.number, path ? named(roll.roll) : readOut(roll.number),
            () => goTo("footage", () => showFootage(key, path)), "link roll-name"),
        facts(daysAgo(roll.claimed), roll.bytes > 0 && amount(roll.bytes)), rollPill(roll, status));
}

function filmFacts(status: Status) {
    const rolls = cardRolls(status);
    return rolls.length > 0 && facts(rolls.every((roll) => roll.bytes > 0) &&
        amount(rolls.reduce((sum, roll) => sum + roll.bytes, 0)),
    say(_("Rolls: %s"), rolls.length), status.rotation && roomText(status.rotation));
}

function filmState(key: Key, status: Status, fresh: boolean) {
    const latest = cardRolls(status).reverse().sort((a, b) => b.claimed - a.claimed)
        .slice(0, LATEST_ROLLS);
    return [riskCards(status, fresh), make("div two", {},
        listPanel(_("Latest rolls"),
            button("all-footage", _("All footage"), () => goTo("footage"), "link"),
            latest.length === 0 && soft(!fresh ? _("Not checked yet")
                : status.can_read ? _("No roll was found.") : _("This key cannot check that")),
            latest.map((roll) => latestRollRow(key, roll, status))),
        listPanel(say(_("Keepers: a restore needs %s"), status.need),
            button("all-keepers", _("See the keepers"), () => goTo("keepers"), "link"),
            keeperRows(status))),
    warningNotes(status, "keeper-unreachable", "keeper-missing", "only-key", "key-revoked",
        "block-not-spread", ...explainedByLoss(status))];
}

/** The next step says what to do without disks. An editor abroad never has any. */
function missingStatus(failed?: Status) {
    const pending = statusPending(failed, goHome);
    return failed && failedWith(failed, "no-keeper-reachable") &&
        !failedWith(failed, ...SERVER_REFUSALS) ? folded(_("Details"), pending) : pending;
}

function homeView(key: Key, { status, fresh }: SharedStatus) {
    if (status && isAbroad(status))
        return abroadView(key, status, fresh);
    const urgent = urgentStep(key, fresh ? status : undefined);
    const known = status?.exit === 0 && status;
    const card = (!urgent || hasWaitingCard()) && waitingCard(key, true);
    const tasks = known ? diskTasks(key, known, fresh) : [];
    const step = urgent || (!card && fresh && known && routineStep(known, tasks.length > 0));
    return [
        pageHead(named(key.name), known && filmFacts(known), known && !fresh && lookingForRolls()),
        card, step && nextStepBox(step, !card), updateCard(), taskPanel(tasks),
        known && [unsentRevocationCard(known), raidReminder(known)],
        known ? filmState(key, known, fresh) : [missingStatus(status),
            // A trustee may have no keeper at all.
            status && choice("received-file", "mail", _("Open a file that you were sent"), "",
                () => goTo("people"))]];
}

export function showHome(key: Key) {
    show("home", () => homeView(key, sharedStatus(key, false)));
}
