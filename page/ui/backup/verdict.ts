// SPDX-License-Identifier: GPL-3.0-or-later
//
// The verdict of one card, and what to do next.

import { type Content, make } from "../../common/dom";
import { icon, type Icon } from "../../common/icons";
import { _, digits } from "../../common/language";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { details, hasKind, type Message, messageList, problemOf } from "../core/messages";
import { goTo } from "../core/navigation";
import { type Verdict } from "../core/offload";
import { listPanel, pageHead, row, small, tile } from "../core/parts";
import { draw, go, within } from "../core/screen";
import { APART, listed, named, say } from "../core/text";
import { warningsOf } from "../core/warnings";
import { type Run } from "../core/world";

import { sendAbroad } from "../parcels/send";
import { copyKey } from "../setup/finish";
import {
    colourOf, hasReason, isCurrent, isFolder, isGuided, isMakingProxies, notesOf, offloads,
    redCards, rollOf, safeLine, timeOf,
} from "../shoot/cards";
import { raidSentences, roomText } from "../shoot/disk_facts";
import { type DiskTask, roomTask, taskRow } from "../shoot/disk_tasks";
import { unmountedDisks } from "../shoot/disk_trouble";
import { wholeRun } from "../shoot/evening";
import { FULL, isFull, keeperResults, keepersOfRun, refusalOf } from "../shoot/keeper_rows";
import { diskTasks, keysInUse, rotationAfter, storedDisks } from "../shoot/tasks_of_kits";
import { updateCard } from "../shoot/update";
import { adviceFor } from "./advice";
import { leaveCard, showCard } from "./backup";
import { redCardsStripe, runFacts, runWarnings, waitingCount } from "./card_parts";
import { unfinishedCards } from "./overview";
import {
    cardsInUseNote, proxyProgress, proxyResults, resumeProxiesTask, sendTask,
} from "./proxies";

/** The screen says these in its own way. */
const EXPLAINED_REMARKS = ["eject-disks", "unplugging-claimed"];

/** These were shown before the copy. A verdict stays on the screen after its card has gone (P1). */
const TRASH_REMARKS = ["card-trash", "file-in-trash"];

function verdictBox(look: string, sign: Icon, title: Content, ...text: Content[]) {
    return make("section row verdict " + look, { role: "status" }, icon(sign),
        make("div grow", {}, make("h2 huge", {}, title), make("p", {}, text)));
}

/** A task for the card is a title and, perhaps, more text. */
export function taskList(...all: (Content[] | DiskTask | false)[]) {
    return make("div", { id: "tasks" }, listPanel(_("What to do now"), "",
        all.flatMap((task) => task ? [task] : []).map((task, i) => Array.isArray(task)
            ? row(tile({ text: digits(i + 1) }, "act"), task[0], task.slice(1))
            : taskRow(task, { text: digits(i + 1) }))));
}

/** The advice depends on the film's other kits, so the lock screen cannot give it. */
function tasksForDisks(one: Run, key?: Key): DiskTask[] | undefined {
    if (!key)
        return [{ kind: "unlock", sign: ["lock", "act"],
            title: _("Unlock Safelight to see which disk to take away tonight") }];
    const rotation = rotationAfter(one, key);
    return rotation && diskTasks(key, rotation,
        keysInUse(key).filter((other) => other.key.id !== key.id), true);
}

export function raidPanel(one: Run, key: Key) {
    const rotation = rotationAfter(one, key), stored = rotation ? storedDisks(key, rotation) : [];
    const lines = !rotation ? [] : [!rotation.few_cards_left && roomText(rotation),
        stored.length > 0 && say(_("Keep these full disks away from here: %s."), listed(stored)),
        ...raidSentences(rotation),
    ].filter(Boolean);
    return lines.length > 0 && make("section card stack", { id: "disk-facts" },
        lines.map((line) => small(line)));
}

/** For a verdict that could not say which disks to carry. */
function moveTask({ move_disks: count }: Verdict) {
    return count > 0 && [count === 1
        ? say(_("Take %s of the verified disks to another place today."), count)
        : say(_("Take %s of the verified disks away today, each to a different place"), count),
    _("One raid here would take this footage.")];
}

/** A later line would be read too late, and an earlier one would push the trip out of view. */
function withEjectTask(one: Run, tasks: DiskTask[]) {
    if (!isGuided(one) || isMakingProxies(one))
        return tasks;
    const eject = _("Eject each disk before you pull it out");
    const trip = tasks.find(({ kind }) => kind === "trip" || kind === "store");
    return !trip ? [...tasks, [eject]] : tasks.map((task) =>
        task === trip ? { ...task, text: [make("b", {}, eject, ". "), task.text] } : task);
}

export function tasksAfterCards(one: Run, answer: Verdict, key?: Key) {
    const tasks = tasksForDisks(one, key);
    return [...withEjectTask(one, tasks ?? []), !tasks && moveTask(answer)];
}

/** A kit does not know whether its user works alone, so the question names no team. */
function confirmationTask(one: Run, answer: Verdict) {
    const notes = notesOf(one);
    const toggle = () => {
        notes.confirmed = !notes.confirmed;
        draw();
    };
    return notes.confirmed
        ? [_("Confirmed: the disks are different"),
            button("unconfirm", _("Withdraw the confirmation"), toggle, "link")]
        : [say(_("Are these keepers on %s different disks? Only the person who set them up can confirm it."),
            answer.said_disks),
        _("If not, keep the card. The film needs a keeper on another disk."),
        actions(button("confirm", _("Confirmed: the disks are different"), toggle))];
}

function safeTasks(one: Run, answer: Verdict, key?: Key) {
    const declared = colourOf(one) === "amber" && !answer.pulled_card, { confirmed } = notesOf(one);
    const isFree = !isMakingProxies(one), areDisksFree = !offloads().some(isMakingProxies);
    return taskList(declared && confirmationTask(one, answer),
        [_("Write this on the card report:"), make("span", { id: "report-line" }, safeLine(one),
            APART, named(answer.number), APART, named(timeOf(one)),
            declared && confirmed && [APART, _("disks confirmed")])],
        resumeProxiesTask(one, answer, key),
        isFree && !isFolder(one) && (!declared || confirmed) &&
            [say(_("Does the tape on the card say %s?"), rollOf(one)),
                _("Then take the tape off, and format the card in the camera."), " ",
                _("A formatted card can still be read if it is taken.")],
        ...areDisksFree
            ? [sendTask(answer), ...tasksAfterCards(one, answer, key)]
            : [[_("Wait for the proxy clips. The next steps then appear here")]]);
}

/** Green is only an outline while another card is not green, lest it be read for that card. */
function safeBox(one: Run, answer: Verdict, key?: Key) {
    const allGreen = redCards().length === 0 && key && unfinishedCards(key) === 0 &&
        offloads().filter(isCurrent).every((other) => colourOf(other) === "green");
    if (colourOf(one) === "green")
        return verdictBox(allGreen ? "safe green" : "safe outline", "check",
            say(_("%s is safe to format"), rollOf(one)),
            say(_("An encrypted copy of the card is verified at %s keepers."), answer.proved));
    if (isFolder(one))
        return verdictBox("safe amber", "alert", safeLine(one),
            _("Do not delete the originals because of this."));
    return verdictBox("safe amber", answer.pulled_card ? "check" : "alert",
        say(_("%s is safe to format, if…"), rollOf(one)),
        answer.pulled_card ? say(
            _("…you really unplugged the card and %s disks, and the card is one drive. If not, keep the card."),
            answer.pulled_disks ?? 0)
            : [say(_("…its keepers really are on %s different disks."), answer.said_disks), " ",
                notesOf(one).confirmed
                    ? _("You confirmed that the disks are different. The laptop cannot check.")
                    : _("Leave the tape on until this is confirmed.")]);
}

function cures(one: Run, key: Key) {
    const copyFirst = async () => {
        if (await copyKey(key) && !one.pulled)
            await within(Promise.resolve(host.backup.retry(one, key)));
        goTo("backup");
    };
    const copies = hasReason(one, "key-memory") && !key.kit;
    return [copies && button("copy-key", _("Copy the key"), () => go(copyFirst), "main"),
        !one.pulled && button("again", _("Try again"), () => host.backup.retry(one, key),
            copies || hasReason(one, "disks-full", "counterfeit") ? "" : "main")];
}

function messagePanel(id: string, title: string, content: Content) {
    return make("section card stack", { id }, make("h2", {}, title), content);
}

export function remarksOf(answer: Verdict) {
    return (answer.remark_messages ?? [])
        .filter((message) => !hasKind(message, ...EXPLAINED_REMARKS, ...TRASH_REMARKS));
}

function remarksPanel(answer: Verdict) {
    const remarks = remarksOf(answer);
    return remarks.length > 0 && messagePanel("remarks", _("Remarks"), messageList(remarks));
}

/** Whether the message only repeats that a keeper's row says "Full". */
function repeatsFull(one: Run, message?: Message) {
    return isFull(message) && keepersOfRun(one).some((to) =>
        to.name === message?.values?.keeper && isFull(refusalOf(one, to)));
}

function reasonsPanel(one: Run, answer: Verdict) {
    const reasons = answer.reason_messages ?? [];
    return reasons.length === 0 && repeatsFull(one, answer.error_message) ? details([answer.error])
        : messagePanel("reasons", _("Why it is not safe"),
            reasons.length > 0 ? messageList(reasons) : problemOf(answer));
}

function otherWarnings(one: Run) {
    const repeated = warningsOf(one).filter(isFull).every((message) => repeatsFull(one, message));
    return runWarnings(one, ...repeated ? FULL : []);
}

/** Advice covers one reason at most, so all of the command's reasons are shown too. */
function redView(one: Run, answer: Verdict, key?: Key) {
    const [cause, ...steps] = adviceFor(one, answer), keepers = keepersOfRun(one);
    const needsDisk = keepers.some((to) => refusalOf(one, to)) ||
        hasReason(one, "keeper-lies", "keeper-lacks", "counterfeit") ||
        answer.reason_kinds?.[0] === "too-few";
    const full = hasReason(one, "disks-full") || keepers.some((to) => isFull(refusalOf(one, to)));
    const forDisks = (tasksForDisks(one, key) ?? [])
        .filter((task) => !full || task.kind !== "room");
    return [verdictBox("stripe", "x", say(_("Do not format %s"), rollOf(one)), cause),
        cardsInUseNote(), proxyProgress(one), updateCard(),
        keepers.some((to) => to.away) && unmountedDisks(),
        make("div two verdict-panels", {}, make("div col", {},
            taskList([_("Keep the card with you"), _("Leave its tape on.")],
                Boolean(one.pulled) && isGuided(one) && [_("Put the card in again.")],
                ...steps.filter(Boolean).map((step) => [step]),
                full && !!key &&
                    roomTask(key, rotationAfter(one, key), _("Continue on new disks")),
                ...withEjectTask(one, forDisks)),
            full && key && host.backup.diskSizes(),
            needsDisk && key && actions(
                button("other-disk", _("Add or replace a disk"), () => goTo("keepers"))),
            reasonsPanel(one, answer)),
        make("div col", {}, keeperResults(one, answer), otherWarnings(one),
            remarksPanel(answer), proxyResults(answer)))];
}

export function verdictView(one: Run, answer: Verdict, key?: Key) {
    const red = colourOf(one) === "red", busy = isMakingProxies(one);
    return [pageHead(say(_("Card %s"), rollOf(one)), runFacts(one), waitingCount(one),
        one.card && button("all-cards", _("Tonight's cards"), () => showCard(wholeRun(one))),
        key && !red && !busy &&
            button("send-abroad", _("Send abroad"), () => goTo("keepers", sendAbroad)),
        key && !(busy && isGuided(one)) && button("next-card", _("Back up another card"),
            () => leaveCard(one), red || busy ? "" : "main"),
        key && red && !busy && cures(one, key)),
    redCardsStripe(one),
    make("div stack", { id: red ? "at-not-safe" : "at-safe" }, red ? redView(one, answer, key)
        : [safeBox(one, answer, key), cardsInUseNote(), proxyProgress(one), updateCard(),
            make("div two verdict-panels", {}, safeTasks(one, answer, key),
                make("div col", {}, runWarnings(one), remarksPanel(answer), proxyResults(answer),
                    keeperResults(one, answer), key && raidPanel(one, key)))])];
}
