// SPDX-License-Identifier: GPL-3.0-or-later
//
// Chooses the urgent step that takes the place of the routine on Home.

import { type Content } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { hasKind, messageText } from "../core/messages";
import { goHome, goOutside, goTo } from "../core/navigation";
import { hasSpareAbroad, type HealthLevel, type Status } from "../core/status";
import { warningsOf } from "../core/warnings";
import { world } from "../core/world";
import { filmSave, saveWholeFilm } from "../footage/save_all";
import { healthAdvice, healthReason, healthTitle, lacksOnlyAbsentDisks } from "../keepers/health";
import { hasUnconfirmedKeeper } from "../keepers/rows";
import { verifyFilm } from "../keepers/runs";
import { receiveButton } from "../parcels/arrivals";
import { reportDisks } from "../parcels/disk_report";
import { PACKING_JOBS, parcelRun } from "../parcels/parts";
import { receiveParcels } from "../parcels/receive";
import { sendAbroad } from "../parcels/send";
import { showLostOrTaken } from "../people/lost";
import { openQuestionsText, showOpenQuestions } from "../people/open_questions";
import { raidPathStep } from "../raid/reminders";
import { finishSetup, protectKey } from "../setup/finish";
import { hasUnfinishedSetup } from "../setup/setup";

const EXIT_RETRY = 6; // `status` ends with it if no keeper answers.
export interface NextStep {
    name: string;
    sign: Icon;
    title: Content;
    text?: Content;
    label: string;
    act: () => unknown;
    other?: Content;
    /** Identifies the main button, if it has a name on other screens. */
    does?: string;
    /** Nothing is overdue. */
    isCalm?: boolean;
}

function savingStep(key: Key): NextStep | undefined {
    const one = filmSave(key);
    return one && { name: "saving", sign: "save", isCalm: true,
        title: one.ended ? _("Save the whole film") : _("The film is being saved"),
        text: one.ended ? _("The result is ready.") : _("Leave all disks plugged in"),
        label: _("Continue"), act: () => goTo("home", () => saveWholeFilm(key).then(goHome)) };
}

function parcelStep(): NextStep | undefined {
    const one = parcelRun("receive", "receive-keepers", ...PACKING_JOBS);
    const [title, journey] = one?.errand === "receive" ? [_("Receive parcels"), receiveParcels]
        : one?.errand === "receive-keepers" ? [_("Make the message for the sender"), reportDisks]
            : [_("Send abroad"), sendAbroad];
    return one && { name: "parcels", sign: "parcel", isCalm: true, title,
        text: one.ended ? _("The result is ready.") : _("Leave all disks plugged in"),
        label: _("Continue"), act: () => goTo("keepers", journey) };
}

function setupStep(key: Key, status?: Status): NextStep | false {
    if (status?.rolls.length === 0 && status.only_key !== "no" && !key.own &&
        !hasUnfinishedSetup(key))
        return { name: "setup", sign: "key", title: _("The setup is not finished"),
            text: _("If the only key is lost, the film is lost."), label: _("Continue"),
            act: () => goTo("home", finishSetup) };
    return hasUnfinishedSetup(key) && { name: "setup", sign: "people",
        title: _("Your checklist is not finished"), label: _("Continue"),
        act: () => goTo("people") };
}

function reachStep(status: Status): NextStep | false {
    if (status.exit === 0 ? status.keepers.filter((one) => !one.away && !one.lost).length >=
        status.need : status.exit !== EXIT_RETRY)
        return false;
    if (status.received_copy)
        return { name: "received", sign: "parcel", isCalm: true,
            title: _("You have a copy from parcels"),
            text: _("One damaged file in it loses footage. Copy it to a second disk."),
            label: _("Open the footage"), act: () => goTo("footage"), other: receiveButton() };
    if (status.exit === 0 && lacksOnlyAbsentDisks(status) &&
        status.keepers.some((one) => !one.away && !one.far))
        return false;
    return { name: "connect", sign: "disk", isCalm: status.exit !== 0,
        title: status.exit === 0 ? _("Too few keepers are connected")
            : _("The film is not connected"),
        text: _("Plug in the disks when you need the film. If you were sent parcels, receive them."),
        other: receiveButton(), ...world.choosesDisks
            ? { label: _("Choose the disks"),
                act: () => goTo("home", () => host.chooseKeepers(true).then(goHome)) }
            : { label: _("See the keepers"), act: () => goTo("keepers") } };
}

function revokedStep(status: Status): NextStep | undefined {
    const revoked = warningsOf(status).find((message) => hasKind(message, "key-revoked"));
    return revoked && { name: "revoked", sign: "key", title: messageText(revoked),
        label: _("See what to do"), act: () => goOutside(showLostOrTaken) };
}

function keyStep(status: Status): NextStep | false {
    if (status.only_key !== "no")
        return { name: "key", sign: "key", title: _("The key has no copy yet"),
            text: _("If the only key is lost, the film is lost."), label: _("Back up the key"),
            act: protectKey };
    return status.can_read && status.exposed_lockers.length + status.old_kits.length > 0 &&
        { name: "exposed", sign: "key", title: _("A blocked key may read new footage"),
            label: _("See what to do"),
            act: () => status.administrator && status.exposed_lockers.length > 0
                ? goOutside(showLostOrTaken) : goTo("people") };
}

function healthStep({ health }: Status, ...levels: HealthLevel[]): NextStep | false {
    return health !== undefined && levels.includes(health.level) && { name: "health", sign: "disk",
        title: healthTitle(health), text: [healthReason(health), " ", healthAdvice(health)],
        ...health.next === "repair" && !world.working
            ? { label: _("Verify and repair"), act: () => goTo("keepers", verifyFilm) }
            : { label: _("See the keepers"), act: () => goTo("keepers") } };
}

function questionsStep({ questions = [] }: Status): NextStep | false {
    return questions.length > 0 && { name: "questions", sign: "alert", title: _("Open questions"),
        text: openQuestionsText(questions.length), label: _("See the questions"),
        act: () => goTo("home", (key) => showOpenQuestions(key).then(goHome)) };
}

function lacksTrustees(status: Status) {
    return status.can_read && !status.known_only && status.quorum > 0 &&
        (status.accepted < status.quorum || !status.test_opened);
}

function peopleStep(status: Status): NextStep | false {
    return (status.requests > 0 || lacksTrustees(status)) && { name: "people", sign: "people",
        title: status.requests > 0 ? _("A request is waiting for an answer")
            : _("Too few trustees are known to be ready"),
        label: _("Continue"), act: () => goTo("people") };
}

/** Work that has begun comes first, and then the most urgent step. */
export function urgentStep(key: Key, status?: Status): NextStep | false {
    const saving = savingStep(key);
    if (saving)
        return saving;
    if (status?.exit !== 0)
        return parcelStep() || setupStep(key) || (status !== undefined && reachStep(status));
    if (status.requests > 0 && !status.administrator) // A trustee needs only one keeper to answer.
        return parcelStep() || revokedStep(status) || peopleStep(status);
    // An unconfirmed keeper is not counted, so the other steps would ask to replace it.
    return parcelStep() || revokedStep(status) ||
        (hasUnconfirmedKeeper(status) && questionsStep(status)) ||
        raidPathStep(status) || reachStep(status) ||
        healthStep(status, "damaged", "disputed") || setupStep(key, status) || keyStep(status) ||
        (!lacksOnlyAbsentDisks(status) && status.health?.next !== "decide" &&
            !(hasSpareAbroad(status) && status.health?.next === "reconnect") &&
            healthStep(status, "weak")) || questionsStep(status) || peopleStep(status);
}

/** For a kit, and abroad: nothing that reads the keepers can be done. */
export function urgentStepWithoutFilm(key: Key, status?: Status) {
    return savingStep(key) || parcelStep() || (status?.exit === 0 &&
        (revokedStep(status) || (status.requests > 0 && peopleStep(status))));
}
