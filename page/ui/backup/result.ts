// SPDX-License-Identifier: GPL-3.0-or-later
//
// The result of an evening: one banner for all cards, one list of what to do, and the details.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { banner } from "../core/banner";
import { button } from "../core/controls";
import { resultOf } from "../core/jobs";
import { type Key } from "../core/keys";
import { hasKind, maskedIfLocked, messageLines, messageList } from "../core/messages";
import { goTo } from "../core/navigation";
import { pageHead, soft } from "../core/parts";
import { sharedStatus } from "../core/shared_status";
import { APART, facts, listed, named, say } from "../core/text";
import { type Run } from "../core/world";
import { sendAbroad } from "../parcels/send";
import { shootingDaysAgo } from "../shoot/card_rows";
import {
    colourOf, confirmedSteps, isBackingUp, isCurrent, isFolder, isGuided, isMakingProxies, notesOf,
    offloads, rollOf, safeLine, timeOf, unsafeLine,
} from "../shoot/cards";
import { roomText } from "../shoot/disk_facts";
import { wholeRun } from "../shoot/evening";
import { keeperResults, verifiedKeepers } from "../shoot/keeper_rows";
import { type StoppedBackup, stoppedTitle } from "../shoot/stopped";
import { numberedTasks } from "../shoot/task_list";
import { keysInUse, rotationAfter, storedDisks } from "../shoot/tasks_of_kits";
import { startDueUpdate } from "../shoot/update";
import { adviceFor } from "./advice";
import { leaveCard } from "./backup";
import { runFacts, runWarnings, waitingCount } from "./card_parts";
import { eveningTasks } from "./evening_tasks";
import { cures, failureFacts } from "./failure";
import { earlierRows } from "./overview";
import { cardsInUseNote, proxyProgress, proxyResults } from "./proxies";
import {
    declaredCards, type Finished, isConfirmed, namesOf, type Tonight, tonightOf,
} from "./tonight";
import { howToEject } from "./unplugging";

/** The banner and the list say these in their own way. */
const EXPLAINED_REMARKS = ["eject-disks", "unplugging-claimed", "clips-not-needed"];

/** These were shown before the copy. A verdict stays on the screen after its card has gone (P1). */
const TRASH_REMARKS = ["card-trash", "file-in-trash"];

/** These are about another backup, which the user may since have given up. */
const OTHER_BACKUP_REMARKS = ["other-card-unsafe", "card-has-other-roll"];

/** These ask for nothing. Every other remark is in view, and not only under Details. */
const QUIET_REMARKS = ["system-files-skipped", "links-skipped", "access-times",
    "earlier-files-reused", "earlier-files-unverified", "mhl-agreed", "mhl-moved", "mhl-deleted",
    "mhl-index-changed", "mhl-uncompared", "mhl-incomplete", "clips-not-all-examined",
    "names-need-linux", "report-incomplete", "backup-restarted", "disks-declared",
    "verified-earlier", "keeper-left-out", "clip-metadata-missing"];

function verifiedText(cards: Finished[]) {
    const lists = new Set(cards.map(({ one, answer }) => listed(verifiedKeepers(one, answer))));
    return lists.size === 1 && !lists.has("") ? say(_("Verified on %s."), [...lists][0])
        : say(_("Verified copies of each card: %s."),
            Math.min(...cards.map(({ answer }) => answer.proved)));
}

/** Each group of cards that are not red, with all that its verdict rests on (P4). */
function safeGroups(tonight: Tonight) {
    const declared = declaredCards(tonight);
    const proved = tonight.safe.filter((card) => !declared.includes(card));
    const cards = proved.filter(({ one }) => !isFolder(one));
    const folders = proved.filter(({ one }) => isFolder(one));
    const steps = (group: Finished[]) => confirmedSteps(group.map(({ one }) => one));
    const declaration = () => [
        say(_("Safelight cannot check that the copies are on %s different disks."),
            Math.max(...declared.map(({ answer }) => answer.said_disks))), " ",
        declared.every(isConfirmed) ? _("You confirmed it.")
            : _("Leave the tape on until this is confirmed."), " ", steps(declared)];
    return [
        declared.length > 0 &&
            [say(_("Safe to format, if confirmed: %s"), namesOf(declared)), declaration()],
        cards.length > 0 && [say(_("Safe to format: %s"), namesOf(cards)),
            [verifiedText(cards), " ", steps(cards)]],
        folders.length > 0 && [say(_("Kept: %s"), namesOf(folders)),
            [steps(folders), " ", _("Do not delete the originals because of this.")]],
    ].flatMap((group) => group ? [group] : []);
}

/**
 * Nothing is green while another card is being copied, lest it be read for that card, or while a
 * stopped backup may still make the banner red.
 */
function resultBanner(tonight: Tonight) {
    const { shown, red, running, film } = tonight;
    const isToday = ({ time }: StoppedBackup) => !shootingDaysAgo(time);
    const stopped = tonight.stopped.filter(isToday);
    const mayTurnRed = [...film?.perhapsStopped ?? [], ...isBackingUp() ? film?.stopped ?? [] : []]
        .some(isToday);
    const isShownRed = colourOf(shown.one) === "red";
    const unsafe = [
        red.length > 0 && [unsafeLine(red.map(({ one }) => one)),
            isShownRed && [red.length > 1 && [named(rollOf(shown.one)), APART],
                adviceFor(shown.one, shown.answer)[0]]],
        stopped.length > 0 && [stoppedTitle(stopped), false],
    ].flatMap((group) => group ? [group] : []);
    const [[title, text], ...others] = [...unsafe, ...safeGroups(tonight)];
    const colour = unsafe.length > 0 ? "red" : declaredCards(tonight).length > 0 ? "amber"
        : running.length > 0 || mayTurnRed ? "plain" : "green";
    return banner({ colour, title, sign: colour === "plain" ? "check" : undefined, lines: [text,
        ...others.map((group) => make("span group", {}, make("b", {}, group[0]), group[1]))] },
    {}, colour === "red" ? "verdict" : "verdict safe");
}

/** Cards of one camera usually have the same remarks, which then appear once. */
function remarksByCard({ red, safe, film }: Tonight, isUnderDetails: boolean) {
    const settled = film?.stopped?.length === 0 ? OTHER_BACKUP_REMARKS : [];
    const groups = new Map<string, { lines: Content, cards: Finished[] }>();
    for (const card of [...red, ...safe].filter(({ one }) => isCurrent(one))) {
        const remarks = (card.answer.remark_messages ?? []).filter((message) =>
            !hasKind(message, ...EXPLAINED_REMARKS, ...TRASH_REMARKS, ...settled) &&
            !(isFolder(card.one) && hasKind(message, "try-another-reader")) &&
            (isUnderDetails || !hasKind(message, ...QUIET_REMARKS)));
        const lines = make("div", {}, maskedIfLocked(card.one,
            () => isUnderDetails ? messageList(remarks) : messageLines(remarks)));
        const text = lines.textContent;
        if (text)
            groups.set(text, { lines, cards: [...groups.get(text)?.cards ?? [], card] });
    }
    return [...groups.values()].map((group) =>
        make("div", {}, make("b", {}, named(namesOf(group.cards))), group.lines));
}

function reportLine({ one, answer }: Finished) {
    return make("p report-line", {}, safeLine(one), APART, named(answer.number), APART,
        named(timeOf(one)), colourOf(one) === "amber" && notesOf(one).confirmed &&
            [APART, _("disks confirmed")]);
}

function resultDetails(tonight: Tonight, key?: Key) {
    const { shown, safe, red } = tonight, rotation = rotationAfter(shown.one, key);
    const stored = key && rotation ? storedDisks(key, rotation) : [];
    const isGuidedSafe = safe.some(({ answer }) => answer.pulled_card);
    const proxies = ({ one, answer }: Finished) =>
        isCurrent(one) && maskedIfLocked(one, () => proxyResults(rollOf(one), answer));
    return make("details", { id: "result-details" },
        make("summary", { "data-does": "result-details" }, _("Details")),
        make("div card stack", {}, safe.map(reportLine),
            isGuidedSafe &&
                soft(_("This page relies on your answers. If one was not true, keep the card.")),
            rotation && roomText(rotation) && soft(roomText(rotation)),
            stored.length > 0 &&
                soft(say(_("Keep these full disks away from here: %s."), listed(stored))),
            isGuidedSafe && howToEject(), remarksByCard(tonight, true), earlierRows(key)),
        keeperResults(shown.one, shown.answer), [...red, ...safe].map(proxies));
}

/** @param one a card that has its verdict */
export function resultView(one: Run, key?: Key) {
    const tonight = tonightOf(one, key), { shown, safe, red } = tonight;
    const isRed = colourOf(one) === "red", [busy] = offloads().filter(isMakingProxies);
    const remarks = remarksByCard(tonight, false);
    const proxies = safe.reduce((sum, { answer }) => sum + (answer.proxies?.made ?? 0), 0);
    const hasAll = safe.every(({ answer }) => !answer.proxies?.without?.length);
    if (key && sharedStatus(key).fresh)
        startDueUpdate(keysInUse(key));
    return [pageHead(_("Tonight"), facts(safe.length + red.length === 1 && runFacts(one),
        proxies > 0 && hasAll && !busy && say(_("Proxy clips made: %s"), proxies)),
        waitingCount(one),
        key && safe.length > 0 && !busy && !tonight.film?.sendsAbroad &&
            button("send-abroad", _("Send abroad"), () => goTo("backup", sendAbroad)),
        key && !(busy && isGuided(busy)) &&
            button("next-card", _("Back up another card"), () => leaveCard(one)),
        key && isRed && resultOf(one) && cures(one, key)),
    make("div stack", { id: isRed ? "at-not-safe" : "at-safe" }, resultBanner(tonight),
        cardsInUseNote(), busy && proxyProgress(busy),
        numberedTasks(eveningTasks(tonight, key)),
        isRed ? failureFacts(shown, key) : runWarnings(wholeRun(one)),
        remarks.length > 0 && make("section card stack", { id: "remarks" }, remarks),
        resultDetails(tonight, key))];
}
