// SPDX-License-Identifier: GPL-3.0-or-later
//
// Relays replies to `offload --unplug`, and gives those that claim nothing. The command itself
// watches the disks go and return (PAGE-1). Only the user says that they were pulled out.

import { host } from "../core/host";
import { progressOf } from "../core/jobs";
import { type Step, type StepReply } from "../core/offload";
import { poll } from "../core/poll";
import { warningsOf } from "../core/warnings";
import { type Run, world } from "../core/world";
import {
    type CardAnswer, diskReportRun, hasReason, isGuided, notesOf, offloads, stepOf,
} from "../shoot/cards";
import { cardsOf, wholeRun } from "../shoot/evening";
import { hasNotices } from "./card_parts";
import { chimeAfterWork } from "./chime";

export async function replyToStep(one: Run, given: StepReply) {
    const step = stepOf(one), notes = notesOf(one);
    if (step === undefined)
        return;
    const sent = !one.step_answered && await host.backup.reply(one, given);
    if (!sent && step.step === "return-disk" && given !== "yes")
        notes.queued = { reply: given, keepers: step.keepers.join() };
    if (sent && given === "no" && step.step === "connect")
        notes.leftOut.push(...step.keepers);
    if (sent && given === "no" && step.step === "return-disk")
        step.keepers.forEach((name) => notes.unplugging.set(name, "dropped"));
    await poll();
}

/** For a question that is asked with the command's own numbers. */
export function answerAt({ roll = "", clips }: Step, reply: CardAnswer["reply"]): CardAnswer {
    return { reply, roll, clips, sawNotices: true };
}

function noteNewStep(one: Run, step: Step) {
    const notes = notesOf(one), { unplugging } = notes;
    Object.assign(notes, { stepNumber: one.step_number, progressAtStep: one.progress,
        plugsAtStep: world.plugs });
    if (step.step !== "return-disk" || notes.queued?.keepers !== step.keepers.join())
        notes.queued = undefined;
    if (step.step !== "return-disk")
        notes.diskChosenAt = Infinity;
    if (step.step === "next-card") // Each card has its own questions (PAGE-8).
        notes.answer = undefined;
    if (step.step === "source" && step.again)
        notes.answer = answerAt(step, "unsure");
    if (step.step === "begin" || (step.step === "pull-disk" && notes.keepers.length === 0))
        notes.keepers = step.keepers.map((name) => (
            { name, done_bytes: 0, all_bytes: 0, waiting_bytes: 0, away: false, unproved: true }));
    if (step.step === "begin" || step.step === "pull-card")
        notes.keepers.filter(({ name }) => unplugging.get(name) !== "dropped")
            .forEach(({ name }) => unplugging.set(name, "next"));
    // The command no longer asks for a keeper that went with the card, or failed its write test.
    if (["pull-disk", "claim", "return-card"].includes(step.step))
        unplugging.forEach((state, name) => state === "next" && unplugging.set(name, "dropped"));
    if (step.step === "pull-disk" || step.step === "return-disk")
        for (const name of step.keepers)
            unplugging.set(name, step.step === "pull-disk" ? "next" : "back");
}

function routineReply(one: Run, step: Step): StepReply | false {
    const { answer: given, queued, plugs } = notesOf(one);
    const answer = given?.roll === (step.roll ?? "") ? given : undefined; // Two windows may answer.
    switch (step.step) {
    case "connect":
        return !world.choosesDisks && plugs !== world.plugs && "yes";
    case "source": // An answer holds only for what the user saw with it.
        return answer !== undefined && answer.reply !== "unsure" &&
            (answer.clips === step.clips || answer.files === step.files) &&
            (answer.sawNotices || !hasNotices(warningsOf(cardsOf(one).find((card) =>
                card.name === step.roll) ?? one))) && answer.reply;
    case "one-drive":
        return answer?.reply === "yes" && "yes";
    case "begin":
        return "yes";
    case "return-disk": // The command looks for some seconds, and then asks again.
        return queued?.reply ??
            ((world.choosesDisks || !step.again || plugs !== world.plugs) && "yes");
    case "eject": // The verdict does not depend on it, and its screen asks for it (PAGE-10).
        return "no";
    default:
        return false;
    }
}

function chimeIfNeeded(one: Run) {
    const step = stepOf(one);
    if (one.stopped)
        return;
    if (one.ended || one.state === "online" || (step && !one.step_answered))
        chimeAfterWork(one.run, "waiting");
    else if (!isGuided(one) || step?.step === "begin" || step?.step === "return-card")
        chimeAfterWork(one.run, "working");
}

/** Called after each poll, so that a backup also continues while another place is shown. */
export function followBackups() {
    for (const one of world.runs.filter((run) => isGuided(run) && hasReason(run, "not-started")))
        host.post("/forget", { run: one.run });
    const runs = [...new Set(offloads().map(wholeRun))];
    for (const one of runs.filter((run) => !run.ended).concat(diskReportRun() ?? [])) {
        const step = stepOf(one), notes = notesOf(one);
        notes.keepers = progressOf(one).keepers ?? notes.keepers;
        if (step && notes.stepNumber !== one.step_number)
            noteNewStep(one, step);
        const reply = step && !one.step_answered && !one.stopped && routineReply(one, step);
        if (reply) {
            notes.plugs = world.plugs;
            replyToStep(one, reply);
            one.step_answered = true;
        }
    }
    runs.forEach(chimeIfNeeded);
}
