// SPDX-License-Identifier: GPL-3.0-or-later
//
// Updates the connected disks that are behind, with `send` (SHOOT-2). The run starts by itself,
// continues behind the lock, and gives way to a backup. A guided backup ends with the same update.

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { type AnswerOf, type Progress } from "../core/answers";
import { button } from "../core/controls";
import { host } from "../core/host";
import { answerOf, begin, isChangeRunning, progressOf, resultOf } from "../core/jobs";
import { type Key } from "../core/keys";
import { details, failedWith, problemText, trouble } from "../core/messages";
import { goTo, mayChangeKeepers, navigation } from "../core/navigation";
import { small } from "../core/parts";
import { poll } from "../core/poll";
import { jobBar, timeLeft, whoStopped } from "../core/progress";
import { disksBehind, type Rotation } from "../core/rotation";
import { go, pause, within } from "../core/screen";
import { sessionState } from "../core/session";
import { facts, listed, percent, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { type Run, world } from "../core/world";
import { hasBegunUpdate, isBackingUp, isGuided, notesOf } from "./cards";
import { type KeyStatus } from "./other_kits";
import { type Task } from "./task_list";

const STOP_POLL_MS = 100, STOP_POLLS = 100;

const updates = sessionState(() => ({
    isStarting: false,
    /** What was lacking at each unasked start. A stale status must not start it again. */
    tried: new Set<string>(),
}));

interface Update {
    run: Run;
    progress: Progress;
    answer?: AnswerOf<"update-disks">;
}

function lastUpdateJob() {
    return world.runs.filter((one) => one.errand === "update-disks").pop();
}

/** The backup's exit code is that of its verdicts. */
function updateOfBackup(run: Run): Update {
    const last = resultOf<"offload">(run);
    return { run, progress: answerOf<Progress>(run.later_progress ?? ""), answer: last &&
        { ...last.update, exit: last.update?.finished ? 0 : 1, rotation: last.rotation } };
}

export function lastUpdate(): Update | undefined {
    const job = lastUpdateJob(), backup = world.runs.filter(isGuided).pop();
    if (backup && hasBegunUpdate(backup) && !notesOf(backup).isUpdateDismissed &&
        backup.run > (job?.run ?? 0))
        return updateOfBackup(backup);
    return job && { run: job, progress: progressOf(job), answer: resultOf<"update-disks">(job) };
}

export function isUpdating() {
    const one = lastUpdate();
    return one !== undefined && one.answer === undefined;
}

/** Also if the user has stopped it. It then waits for a click, or for the end of a backup. */
export function hasUpdateFailed() {
    const answer = lastUpdate()?.answer;
    // `send` also fails if data waits for a server, which does not matter to the disks.
    return answer !== undefined && !((answer.exit === 0 || failedWith(answer, "data-waiting")) &&
        answer.rotation?.update.length === 0);
}

async function forgetUpdate() {
    const run = lastUpdate()?.run;
    if (run && isGuided(run))
        notesOf(run).isUpdateDismissed = true;
    else
        await host.post("/forget", { run: run?.run });
}

function stopUpdate() {
    return host.post("/stop", { run: lastUpdate()?.run.run });
}

/** A backup needs the disks' speed, and may unplug them. */
export async function stopUpdateForBackup() {
    if (isUpdating() && !lastUpdate()?.run.stopped)
        await stopUpdate();
    for (let polls = 0; isUpdating() && polls < STOP_POLLS; polls++)
        await pause(STOP_POLL_MS).then(poll);
}

/** Called after each poll. Another window may have begun the backup. */
export function pauseUpdateDuringBackup() {
    if (!isBackingUp())
        return;
    updates().tried.clear();
    if (lastUpdate()?.run.ended === false && !lastUpdate()?.run.stopped)
        stopUpdate();
    else if (hasUpdateFailed())
        forgetUpdate();
}

async function beginUpdate(key: Key) {
    if (lastUpdate()?.run.ended)
        await forgetUpdate();
    await host.backup.prepareState(key);
    const begun = await begin("update-disks", {}, key);
    await poll();
    return begun;
}

/** For a view to call on each redraw, with fresh statuses. Each kit updates its own cards. */
export async function startDueUpdate(all: KeyStatus[]) {
    const state = updates();
    const lack = ({ key, status: { rotation } }: KeyStatus) => rotation?.update.length &&
        JSON.stringify([key.id, world.plugs, disksBehind(rotation)]);
    const due = all.find((one) => lack(one) && !state.tried.has(String(lack(one))));
    const isFree = () => state === updates() && !world.working && !isUpdating() &&
        !isChangeRunning() && !hasUpdateFailed();
    if (!due || state.isStarting || !isFree())
        return;
    state.isStarting = true;
    if (await host.mayWriteUnasked() && isFree()) {
        state.tried.add(String(lack(due)));
        await beginUpdate(due.key);
    }
    Object.assign(state, { isStarting: false });
}

async function startUpdate(key: Key) {
    const state = updates();
    if (await mayChangeKeepers() && !isUpdating() && !state.isStarting) {
        state.isStarting = true;
        const begun = await within(beginUpdate(key).finally(() => { state.isStarting = false; }));
        if (!begun.run)
            await trouble(() => _("The update is not finished"), begun);
    }
    goTo(navigation().place ?? "backup");
}

/**
 * The run updates every connected disk that this key can, not only the named one.
 * @param key none behind the lock, where the button first asks for it
 */
export function updateButton(key: Key | undefined, disk: string): Content {
    return isBackingUp() ? small(_("The update follows the backup."))
        : button("update-" + disk, say(_("Update %s"), disk),
            () => key ? go(startUpdate, key) : goTo("backup", startUpdate));
}

/** Those of a backup appear below its result. */
function updateWarnings({ run }: Update, ...hidden: string[]) {
    return !isGuided(run) && warningNotes(run, "keeper-cached", ...hidden);
}

function runningUpdate(update: Update, rotation: Rotation): Task {
    const { run: one, progress: at } = update, { done_bytes: done = 0, all_bytes: all = 0 } = at;
    return { kind: "updating", sign: ["clock", "act"],
        title: rotation.update.length > 0 ? say(_("Updating %s"), listed(rotation.update))
            : _("Updating the keeper"),
        text: [facts(all > 0 && percent(done / all), timeLeft(at)), " ",
            _("Leave the disks plugged in. You can back up a card at any time."),
            jobBar(one), updateWarnings(update, "keeper-unreachable")],
        tool: one.stopped ? small(_("Stopping in a few seconds."))
            : button("stop-update", _("Stop for now"), () => stopUpdate().then(poll)) };
}

/** The progress or the result of the last update, as long as it concerns a connected disk. */
export function updateState(rotation: Rotation): Task[] {
    const update = lastUpdate();
    if (!update?.answer)
        return update ? [runningUpdate(update, rotation)] : [];
    const { run: one, answer } = update;
    if (hasUpdateFailed())
        return rotation.update.length === 0 && one.stopped ? [] : [{
            kind: "update-failed", sign: ["alert", "warn"], title: _("The update is not finished"),
            text: [one.stopped ? whoStopped(one) : answer.exit !== 0 &&
                [problemText(answer), details([answer.error])], updateWarnings(update)],
            tool: rotation.update.length === 0 &&
                button("dismiss-update", _("OK"), () => forgetUpdate().then(poll)) }];
    const updated = (answer.updated ?? []).filter(({ name, rolls }) => rolls > 0 &&
        rotation.disks.some((disk) =>
            disk.name === name && disk.place === "connected" && disk.cards.behind === 0));
    // A full disk gets no further backup, whose read-back would verify the copies.
    const needsCheck = answer.rotation?.few_cards_left && updated.some((disk) => !disk.verified);
    return updated.length === 0 ? [] : [{ kind: "updated", sign: ["check", "good"], isDone: true,
        title: say(_("Up to date: %s"), listed(updated.map((disk) => disk.name))),
        text: [needsCheck && _("Verify it under Keepers, with the film's key."),
            updateWarnings(update, "keeper-unreachable")] }];
}
