// SPDX-License-Identifier: GPL-3.0-or-later
//
// The cards of this session, and their colours. colourOf() is the only place where a card becomes
// amber or green.

import { _ } from "../../common/language";
import { type KeeperProgress, type Progress } from "../core/answers";
import { answerOf, resultOf } from "../core/jobs";
import { type Key, offloadLockers, writers } from "../core/keys";
import { hasKind } from "../core/messages";
import { type Step, type StepReply, type Verdict } from "../core/offload";
import { type Rotation } from "../core/rotation";
import { session, sessionState } from "../core/session";
import { clockTime, listed, say } from "../core/text";
import { type Run, world } from "../core/world";
import { activeCard, cardsOf, lastCopyStep, verdictInEvening, wholeRun } from "./evening";

/** So small a card is usually finished before anybody could read that it is still in use. */
const SMALL_CARD_BYTES = 50e6, SMALL_CARD_WAIT_S = 5;

function earlyVerdict(one: Run) {
    return answerOf<{ verdict?: Verdict, card_in_use?: boolean }>(one.verdict ?? "");
}

/** The final result repeats or withdraws the early verdict. After a crash, the early one stays. */
function reportedVerdict(one: Run): Verdict | undefined {
    if (one.card)
        return verdictInEvening(one, one.card);
    const last = resultOf<"offload">(one);
    const { verdict: early, card_in_use: isInUse } = earlyVerdict(one);
    if (!early || last?.safe !== undefined || last?.reason_kinds?.includes("counterfeit"))
        return last;
    if (last)
        return { ...early, verb: "offload", ...isInUse && { proxies: { stopped: true } } };
    const waits = isInUse && early.bytes < SMALL_CARD_BYTES &&
        Math.abs(Date.now() / 1000 - verdictTime(one)) < SMALL_CARD_WAIT_S;
    return waits ? undefined : { ...early, verb: "offload" };
}

function verdictTime(one: Run) {
    return one.verdict_s ?? one.ended_s;
}

/** The card has its verdict, but it and the disks are still in use. */
export function isMakingProxies(one: Run) {
    return resultOf(one) === undefined && (one.card?.result?.isInUse ??
        (reportedVerdict(one) !== undefined && earlyVerdict(one).card_in_use === true));
}

/** Every card has its verdict, and the command has gone on to the disks that are behind. */
export function hasBegunUpdate(one: Run) {
    return isGuided(one) && (resultOf<"offload">(one)?.update !== undefined ||
        answerOf<Progress>(one.later_progress ?? "").task === "update");
}

function laterCounterfeitVerdict(one: Run) {
    return world.runs.filter((other) => other.run > one.run || other.ended_s > verdictTime(one))
        .filter((other) => other.run !== one.run).flatMap(cardsOf).map(reportedVerdict)
        .find((later) => later?.reason_kinds?.includes("counterfeit"));
}

/** A safe verdict is withdrawn when a later card finds a counterfeit disk (SAFE-34). */
export function verdictOf(one: Run): Verdict | undefined {
    const answer = reportedVerdict(one);
    if (!answer?.safe)
        return answer;
    const notes = notesOf(one), later = notes.withdrawnBy ?? laterCounterfeitVerdict(one);
    if (later !== notes.withdrawnBy)
        Object.assign(notes, { withdrawnBy: later, rotation: undefined });
    return later === undefined ? answer : { ...answer, safe: false, exit: later.exit,
        proved: later.proved, rotation: later.rotation, reason_kinds: ["counterfeit"],
        reason_messages: later.reason_messages?.filter((why) => hasKind(why, "counterfeit")) };
}

export function hasReason(one: Run, ...kinds: string[]) {
    return kinds.some((kind) => verdictOf(one)?.reason_kinds?.includes(kind));
}

/**
 * Only the answer of this very run counts, and never a bar. A verdict that rests on what somebody
 * declared about the disks is amber, also after it was confirmed: nothing has tested that.
 */
export function colourOf(one: Run) {
    const answer = verdictOf(one);
    if (answer === undefined || answer.verb !== "offload" || answer.exit !== 0 ||
        answer.safe !== true || answer.dry_run !== false || answer.reason_kinds?.length !== 0)
        return "red";
    return (answer.pulled_card ? answer.labelled_disks : answer.said_disks) === 0 ? "green"
        : "amber";
}

export function isGuided(one: Pick<Run, "errand">) {
    return one.errand === "guided-offload";
}

/** By run and name. A guided backup's cards outlast the lock, so this must too. */
const givenUp = new Set<string>();

export function giveUpCard(one: Run) {
    givenUp.add(one.run + " " + rollOf(one));
}

export function offloads() {
    return world.runs.flatMap(cardsOf).filter((one) =>
        (one.errand === "offload" || isGuided(one)) && !hasReason(one, "not-started") &&
        !givenUp.has(one.run + " " + rollOf(one)));
}

export function isBackingUp() {
    return offloads().some((one) => !one.ended && !hasBegunUpdate(one));
}

/** Only one runs at a time, because the user unplugs the keepers' disks. */
export function guidedRun() {
    const run = world.runs.find((one) => isGuided(one) && resultOf(one) === undefined);
    return run && activeCard(run);
}

/** It asks for the same unplugging as a guided backup, but has no card (WRAP-4). */
export function diskReportRun() {
    return world.runs.find((one) => one.errand === "receive-keepers" && !one.ended);
}

/** A verdict is no longer current once its card may have been in a camera again. */
export function isCurrent(one: Run) {
    return !one.superseded || !one.ended;
}

/** A card that was taken out still counts, until a later run has its name. */
export function redCards() {
    return offloads().filter((one, i, all) => colourOf(one) === "red" &&
        (isCurrent(one) ||
            !(isDroppedFolder(one) || all.slice(i + 1).some((later) => later.name === one.name))));
}

export function rollOf(one: Run) {
    return one.name ?? "";
}

export function isSameCard(one: Run, other?: Run) {
    return one.run === other?.run && one.name === other.name;
}

export function timeOf(one: Run) {
    return clockTime(verdictTime(one) * 1000);
}

/** Whether the user of a guided offload said that the source is not a card. */
export function isFolder(one: Run) {
    return lastCopyStep(one)?.card === false ||
        (colourOf(one) === "red" && !isPastQuestion(one) &&
            notesOf(one).traits.get(rollOf(one))?.folder !== undefined);
}

/** The command may fail before it gets the form's answer. */
function isPastQuestion(one: Run) {
    return ![undefined, "connect", "source"].includes(lastCopyStep(one)?.step);
}

export function hasChangedFile(one: Run) {
    return hasFailureOfKind(one, "card-file-changed");
}

export function hasFailureOfKind(one: Run, kind: string) {
    const answer = verdictOf(one);
    return [answer?.error_message, ...answer?.reason_messages ?? []]
        .some((message) => hasKind(message, kind));
}

/** No later backup can finish it, and the command has saved nothing about it (PAGE-19). */
export function isDroppedFolder(one: Run) {
    return isFolder(one) && world.choosesDisks && (hasChangedFile(one) || isTooLarge(one));
}

export function isTooLarge(one: Run) {
    return hasReason(one, "disks-full") || hasFailureOfKind(one, "keeper-too-small");
}

/** Nobody would format a folder. */
export function unsafeLine(cards: Run[]) {
    return say(cards.every(isFolder) ? _("Not backed up: %s") : _("Do not format %s"),
        listed(cards.map(rollOf)));
}

/** The verdict of a card that is not red. Show confirmedSteps() once beside such lines. */
export function safeLine(one: Run, name = rollOf(one)) {
    if (colourOf(one) === "amber")
        return say(_("%s: safe to format, if %s disks are what you said"), name,
            verdictOf(one)?.said_disks ?? 0);
    return say(isFolder(one) ? _("%s: kept") : _("%s: safe to format"), name);
}

/** The user's answers and declarations that these verdicts rest on (P4). */
export function confirmedSteps(cards: Run[]) {
    const safe = cards.filter((one) => colourOf(one) !== "red");
    const guided = safe.filter((one) => verdictOf(one)?.pulled_card);
    const declared = safe.filter((one) => verdictOf(one)?.clips_not_needed);
    const steps = guided.length > 0 && (guided.every(isFolder) ? _("You confirmed the unplugging.")
        : _("You confirmed the unplugging, and one drive per card."));
    if (declared.length === 0)
        return steps;
    // The row of an earlier card must not show its name (P1).
    return [steps, " ", cards.length === 1
        ? _("You declared that the empty or missing clips are not needed.")
        : say(_("You declared that the empty or missing clips of %s are not needed."),
            listed(declared.map(rollOf)))];
}

/** The answer to the question before a card's copy (PAGE-8), and what the user saw with it. */
export interface CardAnswer {
    reply: "yes" | "folder" | "local" | "unsure";
    roll: string;
    clips: number;
    /** The form of a folder counts files instead. */
    files?: number;
    sawNotices: boolean;
}

/** By these, a name is proposed for a card whose clips have none. */
export interface CardTraits {
    /** The same for the cards of one camera or recorder. */
    kind: string;
    /** The same only if this very card comes again. */
    contents: string;
    /** Its own name, if the user said that it is not a card. */
    folder?: string;
}

/** What the screens remember about a run, because its host reports only the newest lines. */
class RunNotes {
    keepers: KeeperProgress[] = [];
    /** The keepers that the user chose to do without. */
    leftOut: string[] = [];
    unplugging = new Map<string, "next" | "back" | "dropped">();
    /** For the card that is about to be copied. */
    answer?: CardAnswer;
    /** By the card's name. */
    traits = new Map<string, CardTraits>();
    /** The newest step, and the line of progress and `world.plugs` when it was first seen. */
    stepNumber = 0;
    progressAtStep = "";
    plugsAtStep = 0;
    /** `world.plugs` when the command was last told to look for a disk. */
    plugs = world.plugs;
    /** A reply that was clicked while the command was looking for these keepers. */
    queued?: { reply: StepReply, keepers: string };
    /** The number of the step at which the user last pointed to a disk. */
    diskChosenAt = Infinity;
    /** Somebody has vouched for the disks of an amber verdict. */
    confirmed = false;
    /** The advice that has replaced that of the verdict. */
    rotation?: Rotation;
    /** The user has moved on from the update that ended this backup. */
    isUpdateDismissed = false;
    /** It is kept here, because trying that card again replaces its run. */
    withdrawnBy?: Verdict;
}

const runNotes = sessionState(() => new Map<number, RunNotes>());

/** A guided backup continues behind the lock. Its notes hold nothing that a kit may not show. */
const guidedNotes = new Map<number, RunNotes>();

export function notesOf(one: Pick<Run, "run" | "errand">) {
    const all = isGuided(one) ? guidedNotes : runNotes();
    const notes = all.get(one.run) ?? new RunNotes();
    all.set(one.run, notes);
    return notes;
}

/** Whether the command has done more than to check the reply to its newest step. */
export function hasMovedOn(one: Run) {
    return one.verdict !== undefined ||
        (one.step_answered && wholeRun(one).progress !== notesOf(one).progressAtStep);
}

/** The newest step of a guided offload. */
export function stepOf(one: Run): Step | undefined {
    return one.steps[one.steps.length - 1];
}

/** An offload saves its progress beside the key, so the key must be on a writable disk. */
export function canBackUp(key: Key) {
    const isReplaced = key.kit && session.oldKits.has(key.name) &&
        !writers().some((other) => other.id === key.id);
    return offloadLockers(key).length > 0 && !key.memory && !isReplaced &&
        !Array.isArray(key.disk?.files);
}
