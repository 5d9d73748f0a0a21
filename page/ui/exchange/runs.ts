// SPDX-License-Identifier: GPL-3.0-or-later
//
// Follows the job that encrypts or opens files. It goes on behind other screens, and the lock.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer, type AnswerOf } from "../core/answers";
import { actions, button } from "../core/controls";
import { begin, resultOf } from "../core/jobs";
import { failedWith, problemOf } from "../core/messages";
import { goHome } from "../core/navigation";
import { heading, soft, warning } from "../core/parts";
import { poll } from "../core/poll";
import { moment, question, within } from "../core/screen";
import { warningNotes } from "../core/warnings";
import { type Run, world } from "../core/world";
import { acknowledgeRun, followRun } from "../parcels/parts";
import { leaveFor } from "../people/parts";
import { type OpenJob, type SendJob } from "./answers";

export type Outcome = AnswerOf<SendJob> & AnswerOf<OpenJob>;

/**
 * A result that nobody has read outlasts the lock, because a job without a film's key cannot be
 * unlocked again. It has no name but those of the new folder, and of a damaged piece.
 */
let unread: { job: string, answer: Outcome, hadWarnings: boolean } | undefined;

export function isSending(job: string) {
    return job.startsWith("send-files");
}

export function isExchangeRun({ errand }: Run) {
    return isSending(errand) || errand.startsWith("open-files");
}

function outcomeOf(one: Run) {
    return resultOf<SendJob | OpenJob>(one) as Outcome | undefined;
}

function keepUnread(one: Run) {
    const answer = outcomeOf(one);
    if (!answer)
        return;
    const { exit, out, files, bytes, encrypted_bytes: encrypted, pieces, numbered } = answer;
    unread = { job: one.errand, hadWarnings: Boolean(answer.warning_messages?.length),
        answer: { exit, out, files, bytes, encrypted_bytes: encrypted, pieces, numbered,
            ...failedWith(answer, "piece-damaged") && { error_message: answer.error_message } } };
}

/** For a view to call on each redraw: whether a job runs, or its result is unread. */
export function hasExchangeNews() {
    const runs = world.runs.filter(isExchangeRun);
    runs.forEach(keepUnread);
    return runs.length > 0 || unread !== undefined;
}

export function markRead() {
    unread = undefined;
}

async function awaitOutcome(started: Run): Promise<Outcome> {
    // A warning names a file, and a stranger can reach this screen behind the lock.
    const one = await followRun(started,
        () => isSending(started.errand) ? _("Encrypting the files") : _("Opening the files"),
        () => isSending(started.errand) && soft(_("If you stop, all of it starts again.")));
    const answer = one && outcomeOf(one);
    if (!one || !answer) // Another window has shown its result.
        return leaveFor(goHome);
    await acknowledgeRun(one);
    keepUnread(one);
    return answer;
}

/** Call markRead() once the user has seen the outcome. */
export async function runToEnd(...what: Parameters<typeof begin>): Promise<Outcome> {
    moment();
    const begun = await within(begin(...what));
    await within(poll());
    const started = world.runs.find((one) => one.run === begun.run);
    return started ? awaitOutcome(started) : { exit: -1, status: begun.status } as Outcome;
}

/** The outcome of a job whose journey was left. */
export async function earlierOutcome() {
    const started = world.runs.find(isExchangeRun);
    if (started)
        await awaitOutcome(started);
    return unread;
}

/** @returns whether the user wants to try again */
export async function showFailure(job: string, answer: Answer, canRepeat = true) {
    const again = await question<boolean>("exchange-failed", (done) => [
        heading(_("The work was not finished")), make("div box", {}, problemOf(answer)),
        warning(isSending(job) ? _("Send nothing from this attempt.")
            : _("If a new folder was made, it is incomplete. Open the files again into the same place.")),
        actions(canRepeat && button("again", _("Try again"), () => done(true), "main"),
            button("back", _("Back"), () => done(false), canRepeat ? "link" : "main")),
        warningNotes(answer)]);
    markRead();
    return again;
}
