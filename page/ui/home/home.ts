// SPDX-License-Identifier: GPL-3.0-or-later
//
// The place "Home": one banner, what to do with the disks, and the table of cards.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { button, choice } from "../core/controls";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { failedWith } from "../core/messages";
import { goTo } from "../core/navigation";
import { folded, pageHead, row, small, tile } from "../core/parts";
import { show } from "../core/screen";
import {
    lookingForRolls, sharedStatus, type SharedStatus, statusPending,
} from "../core/shared_status";
import { hasSpareAbroad, type Status } from "../core/status";
import { amount, facts, named, say } from "../core/text";
import { SERVER_REFUSALS, warningNotes } from "../core/warnings";
import { exchangeButton } from "../exchange/exchange";
import { tasksOfFilm } from "../keepers/disk_tasks";
import { abroadCount, abroadFacts } from "../parcels/comparison";
import { sendAbroad } from "../parcels/send";
import { unsentRevocationCard } from "../people/revocation";
import { raidReminder } from "../raid/reminders";
import { explainedByLoss } from "../raid/state";
import { type Alert, arrangeAlerts } from "../shoot/alerts";
import { cardRows } from "../shoot/card_rows";
import { canBackUp, guidedRun, offloads, redCards } from "../shoot/cards";
import { cardCount, roomText } from "../shoot/disk_facts";
import { unmountedDisks } from "../shoot/disk_trouble";
import { keysOfFilm, type KeyStatus } from "../shoot/other_kits";
import { oneKeeperWarning, raidLines } from "../shoot/raid_lines";
import { type Routine, routineOf } from "../shoot/routine";
import { stoppedBackups } from "../shoot/stopped";
import { taskPanel } from "../shoot/task_list";
import { startDueUpdate } from "../shoot/update";
import { abroadView, isAbroad } from "./abroad";
import { cardTable } from "./card_table";
import { type NextStep, urgentStep, urgentStepWithoutFilm } from "./next_step";

function filmFacts(all: KeyStatus[]) {
    const [{ key, status }] = all, count = cardRows(all).length;
    return count > 0 && (key.kit ? say(_("Backed up with this kit: %s"), cardCount(count))
        : facts(cardCount(count), status.rolls.every((roll) => roll.bytes > 0) &&
            amount(status.rolls.reduce((sum, roll) => sum + roll.bytes, 0))));
}

function backUpButton(isMain: boolean) {
    const start = () => {
        offloads().forEach(host.backup.close);
        goTo("backup");
    };
    return button("choose-card", _("Back up a card"), start, isMain ? "main" : "");
}

function stepAlert({ name, sign, title, text, label, act, other, does, isCalm }: NextStep,
    isMain: boolean): Alert {
    return { state: name, colour: isCalm ? "plain" : "amber", sign, title, lines: [text],
        tools: [other, button(does ?? "next-step", label, act, isMain ? "main" : "")],
        attributes: { id: "next-step", "data-step": name } };
}

/** The table describes a raid here, card by card. Other raids take other disks. */
function homeDetails(all: KeyStatus[]) {
    const [{ key, status }] = all, { rotation, copies } = status;
    const raids = copies.raids.filter((raid) => raid.what !== "machine" || !copies.cards.length);
    return make("details", { id: "risk-raid" },
        make("summary", { "data-does": "risk-raid" }, _("Details")),
        rotation && roomText(rotation) && make("p", {}, roomText(rotation)),
        key.kit && make("p", {},
            _("A kit knows only its own cards. Any other kit must also update a disk before it leaves.")),
        make("h2", {}, _("What would one raid take?")),
        raidLines({ ...status, raids, hasCopyAbroad: copies.cards.some((card) =>
            card.abroad === "verified" || card.abroad === "copied") }),
        oneKeeperWarning(status.need));
}

/** Only entering a message gives the answer (WRAP-6). */
function abroadRow({ abroad }: Status) {
    return abroad && make("section card", { id: "abroad-count" },
        row(tile("globe"), abroadCount(abroad), abroadFacts(abroad),
            button("send-abroad", _("Send abroad"), () => goTo("keepers", sendAbroad), "link")));
}

function filmState(all: KeyStatus[], status: Status, routine: Routine | false) {
    return [unsentRevocationCard(status), raidReminder(status), abroadRow(status),
        cardTable(all, routine && !["unplugged", "unknown-disks"].includes(routine.state)),
        warningNotes(status, "keeper-unreachable", "keeper-missing", "only-key", "key-revoked",
            "block-not-spread", ...explainedByLoss(status)),
        status.copies.keepers.some((one) => one.place === "away" && !one.server) &&
            [unmountedDisks(), small(_("“Away” only means that a disk is not plugged in."))],
        routine && homeDetails(all)];
}

/** The next step says what to do without disks. An editor abroad never has any. */
function missingStatus(key: Key, failed?: Status) {
    const pending = statusPending(failed, () => goTo("home"));
    return [failed && failedWith(failed, "no-keeper-reachable") && !key.kit &&
        !failedWith(failed, ...SERVER_REFUSALS) ? folded(_("Details"), pending) : pending,
    // A trustee may have no keeper at all.
    failed && !key.kit && choice("waiting", "people", _("See what is waiting for me"), "",
        () => goTo("people"))];
}

function homeView(key: Key, { status, fresh }: SharedStatus) {
    if (status && isAbroad(status))
        return abroadView(key, status, fresh);
    const known = status?.exit === 0 && status, all = known ? keysOfFilm({ key, status }) : [];
    const urgent = (key.kit ? urgentStepWithoutFilm : urgentStep)(key, fresh ? status : undefined);
    const mayBackUp = host.canWrite && !guidedRun() && canBackUp(key);
    const card = mayBackUp && host.backup.firstCard(key, true);
    const isWrapped = known && hasSpareAbroad(known);
    const diskTasks = known && !isWrapped ? tasksOfFilm(key, known, fresh) : [];
    const routine = known && fresh && routineOf(all, diskTasks);
    const shown = routine && !isWrapped && (!urgent || routine.state === "overdue") && routine;
    const step = urgent && stepAlert(urgent, !card);
    const { banner, tasks } = arrangeAlerts(all, urgent && urgent.isCalm ? [shown, step]
        : [step, shown, known && !fresh && !urgent && redCards().length === 0 &&
            stoppedBackups(all).length === 0 &&
            { state: "", colour: "plain", title: _("Not checked yet") }], diskTasks);
    if (routine && !urgent)
        startDueUpdate(all);
    // A kit's file is often named after the film (P1).
    return [pageHead(key.kit ? _("Home") : named(key.name), known && filmFacts(all),
        known && !fresh && lookingForRolls(), exchangeButton(),
        mayBackUp && !card && backUpButton(!urgent)),
    banner, card, taskPanel(tasks),
    known ? filmState(all, known, routine) : missingStatus(key, status)];
}

export function showHome(key: Key) {
    show("home", () => homeView(key, sharedStatus(key, false)));
}
