// SPDX-License-Identifier: GPL-3.0-or-later
//
// Starts the long jobs of Keepers, and shows their progress and results. They continue behind the
// lock, and are found again in `world.runs`.

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer, type JobName } from "../core/answers";
import { actions, button, stateCard } from "../core/controls";
import { host } from "../core/host";
import { begin, type JobFields, progressOf, resultOf, runsOf } from "../core/jobs";
import { type Key } from "../core/keys";
import { failedWith, problemOf } from "../core/messages";
import { goTo, mayChangeKeepers } from "../core/navigation";
import { big, small, soft, warning } from "../core/parts";
import { pathOf } from "../core/paths";
import { poll } from "../core/poll";
import { jobRow, stopButton, timeLeft, whoStopped } from "../core/progress";
import { BACK, moment, within } from "../core/screen";
import { type Keeper, type Status } from "../core/status";
import { facts, listed, percent, say } from "../core/text";
import { warningNotes, warningsAbout } from "../core/warnings";
import { type Run, world } from "../core/world";
import { makeCrewKit } from "../people/kit";
import { explainFailure } from "../people/parts";
import { keeperBars } from "../shoot/keeper_rows";
import { isUpdating } from "../shoot/update";
import { type Filled, type Repaired, SET_JOBS } from "./answers";
import { obstacleAdvice } from "./health";
import { taskButton } from "./parts";
import { rotationDisk } from "./rows";

const LONG_JOBS = ["repair", "add-keeper", "add-server", "fill-keeper", "send", ...SET_JOBS];

/** Oldest first. A member's runs can name rolls, so a kit never sees them (P1). */
export function keeperRuns(key: Key) {
    return runsOf(key, key.kit ? ["send"] : LONG_JOBS);
}

export function isKeeperJobRunning(key: Key) {
    return isUpdating() || keeperRuns(key).some((one) => !one.ended);
}

function isSetJob(one: Run) {
    return SET_JOBS.some((job) => job === one.errand);
}

function outdatedKits(one: Run) {
    return resultOf<"add-keeper">(one)?.kits ?? [];
}

/** The warning "only-copy-elsewhere" names the disk, and says what to do. */
function needsAbsentDisk(answer?: Filled) {
    return Boolean(answer?.fill_with?.length);
}

export function outdatedKitsWarning(kits: Filled["kits"] = []) {
    return kits.length > 0 &&
        warning(say(_("These kits cannot write to the new keeper, and must be replaced: %s."),
            listed(kits.map((one) => one.kit))));
}

export function dismissRun(one: Run) {
    return within(host.post("/forget", { run: one.run }).then(poll));
}

/** Only one runs at a time. It replaces the earlier results that ask nothing of the user. */
export async function startKeeperJob(job: JobName, fields: JobFields, key: Key) {
    if (isKeeperJobRunning(key) || !await mayChangeKeepers())
        return undefined;
    moment();
    for (const one of keeperRuns(key))
        if (outdatedKits(one).length === 0 && !needsAbsentDisk(resultOf<"add-keeper">(one)))
            await dismissRun(one);
    const begun = await within(begin(job, fields, key));
    await (begun.run ? within(poll())
        : explainFailure(() => _("The work was not finished"), begun));
    return begun;
}

export function fillKeeper(key: Key, keeper: Pick<Keeper, "name">) {
    return startKeeperJob("fill-keeper", { keeper: pathOf(keeper, "name") }, key);
}

export async function verifyFilm(key: Key) {
    if (await host.chooseKeepers() !== BACK)
        await startKeeperJob("repair", {}, key);
    goTo("keepers");
}

export async function sendWaiting(key: Key) {
    if (await host.chooseKeepers() !== BACK)
        await startKeeperJob("send", {}, key);
    goTo("keepers");
}

export function keeperJobProgress(one: Run): Content {
    if (one.errand === "send")
        return [big(_("The waiting data is being sent. This does not make any card safe to format.")),
            keeperBars(one)];
    const at = progressOf(one), { done_bytes: done = 0, all_bytes: all = 0 } = at;
    const task = one.errand === "repair" ? at.task === "rebuild" ? _("Rebuilding") : _("Verifying")
        : one.errand === "fill-keeper" || isSetJob(one) ? _("Updating the keeper")
            : _("Filling the new keeper");
    return jobRow(task, one, facts(all > 0 && percent(done / all), timeLeft(at)));
}

interface JobOutcome {
    title: string;
    text: Content;
    complete: boolean;
    /** The kinds of warnings that `text` covers. */
    explained?: string[];
    /** The buttons for the next step. */
    next?: Content[];
}

function repairOutcome(answer: Answer & Repaired): JobOutcome {
    const keepers = answer.keepers.filter((one) => !one.lost);
    const names = (some: typeof keepers) => listed(some.map((one) => one.name));
    const rebuilt = keepers.filter((one) => one.rebuilt_shards + one.copied_entries > 0);
    const blocked = keepers.filter((one) => one.obstacle !== "none");
    const away = keepers.filter((one) => one.away);
    const waiting = keepers.filter(({ name }) =>
        warningsAbout(answer, name).some(({ kind }) => kind === "keeper-needs-update"));
    const left = answer.unbuilt_packs + answer.lost_entries;
    const complete = answer.health?.level === "good" &&
        blocked.length + left + answer.waiting_packs + answer.waiting_entries === 0;
    const explained = ["keeper-unreachable", "keeper-cached", "keeper-not-writable",
        "keeper-worn-out", "keeper-needs-update"];
    const next = waiting.map((one, i) => taskButton("then-update-" + one.name,
        say(_("Update %s"), one.name), (key) => fillKeeper(key, one), i === 0 ? "main" : ""));
    return { title: _("The verification has ended"), complete, explained, next, text: [
        big(rebuilt.length > 0 ? say(_("Data was rebuilt at: %s."), names(rebuilt))
            : complete ? _("Nothing needed a repair.") : _("Nothing was rebuilt."),
        left > 0 && [" ", _("Some data cannot be rebuilt from the connected keepers.")]),
        waiting.map((one) => big(say(_("Bring the keeper %s up to date."), one.name))),
        away.length > 0 && big(say(_("Not connected, and so not verified: %s."), names(away))),
        blocked.map((one) => warning(obstacleAdvice(one.obstacle, one.name))),
        keepers.some((one) => one.cached) && small(
            _("A computer may read recent files from its memory. To be sure, eject the disks and plug them in again before you verify.")),
        rebuilt.length > 0 &&
            soft(_("Eject the disk before you unplug it. Otherwise files may be incomplete."))] };
}

/** A result that names outdated kits outlasts the verification of the keeper that it added. */
function isVerifiedSince(one: Run, status?: Status) {
    const added = one.errand === "add-keeper" && status?.keepers.slice(-1)[0];
    const cards = status && added ? rotationDisk(status, added)?.cards : undefined;
    return cards !== undefined && cards.verified > 0 && cards.copied === 0;
}

function outcomeOf(one: Run, answer: Answer & Filled, status?: Status): JobOutcome {
    const repaired = resultOf<"repair">(one);
    if (one.errand === "repair" && repaired?.health)
        return repairOutcome(repaired);
    if (one.errand === "close-set")
        return answer.exit === 0 ? { complete: true, title: _("The change is saved"), text: "" }
            : { complete: false, title: _("The full set is not closed yet"),
                text: problemOf(answer) };
    if (isSetJob(one)) // Its journey was left, so disks or kits may still be missing.
        return { complete: false, title: _("The work was not finished"),
            explained: ["keeper-unreachable", "keeper-cached"],
            text: big(_("To continue, click “The disks are full” again.")) };
    const isUpdate = one.errand === "fill-keeper", unverified = (answer.weak ?? 0) > 0;
    // A browser cannot read past the cache, so even a complete copy ends with exit code 7.
    if (answer.exit !== 0 && !(answer.exit === 7 && unverified && world.choosesDisks))
        return { complete: false,
            title: isUpdate ? _("The disk is not up to date") : _("The work was not finished"),
            text: [one.stopped ? big(whoStopped(one)) : problemOf(answer),
                one.errand !== "send" && !failedWith(answer, "keeper-worn-out") &&
                    soft(_("A repair continues where this work stopped."))] };
    if (one.errand === "send")
        return { complete: true, title: _("The waiting data was sent"),
            text: soft(_("This screen does not say whether a card is safe to format.")) };
    if (needsAbsentDisk(answer))
        return { complete: false, explained: ["keeper-unreachable", "keeper-cached"],
            title: _("The new disk may still lack some rolls"),
            text: soft(_("Eject the disk before you unplug it. Otherwise files may be incomplete.")) };
    const isVerified = unverified && isVerifiedSince(one, status);
    return { complete: true,
        explained: ["keeper-unreachable", "keeper-cached",
            ...isVerified ? ["keeper-unverified"] : []],
        title: isUpdate ? _("The disk is up to date with the connected keepers")
            : _("The new keeper is filled"),
        text: [one.errand !== "add-server" &&
            big(_("Eject the disk before you unplug it. Otherwise files may be incomplete.")),
        unverified && !isVerified && warning(
            _("The new copy is not verified yet. Keep the other disks. Plug this one in again, and verify it."))] };
}

async function replaceKit(key: Key) {
    if (await mayChangeKeepers())
        await makeCrewKit(key, undefined, true);
}

/** @param status a fresh one */
export function runCard(one: Run, status?: Status) {
    const answer = resultOf<"add-keeper">(one);
    if (answer === undefined)
        return stateCard({ id: "keeper-job", "data-state": "running" }, {
            sign: ["clock", "act"], title: _("Leave all disks plugged in"), marked: true,
            text: [keeperJobProgress(one), actions(stopButton(one)), warningNotes(one)] });
    return resultCard(one, answer, status);
}

export function resultCard(one: Run, answer: Answer & Filled, status?: Status) {
    const { kits = [] } = answer;
    const { title, text, complete, explained = [], next = [] } = outcomeOf(one, answer, status);
    return stateCard({ id: "keeper-job", "data-state": complete ? "complete" : "incomplete" }, {
        sign: complete ? ["check", "act"] : ["alert", "warn"], title, marked: true,
        text: [text, outdatedKitsWarning(kits),
            warningNotes(answer.warning_messages ? answer : one, ...explained)],
        buttons: [kits.length > 0 && taskButton("new-kit", _("Make a new kit"), replaceKit, "main"),
            next, button("read", _("OK"), () => dismissRun(one),
                kits.length + next.length > 0 ? "" : "main")],
    });
}
