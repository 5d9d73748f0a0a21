// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parts that sending and receiving parcels share.

import { type Content, make } from "../../common/dom";
import { _, digits } from "../../common/language";
import { actions } from "../core/controls";
import { host } from "../core/host";
import { begin, progressOf, resultOf, runsOf } from "../core/jobs";
import { trouble } from "../core/messages";
import { big, folded, heading, listPanel, row, tile } from "../core/parts";
import { nameOf, pathOf } from "../core/paths";
import { poll } from "../core/poll";
import { jobRow, stopButton, timeLeft } from "../core/progress";
import { moment, question, type View, within } from "../core/screen";
import { session, sessionState } from "../core/session";
import { percent, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { type Run, world } from "../core/world";

export const PACKING_JOBS = ["pack-parcels", "pack-courier"];

const ROWS_IN_VIEW = 5;

/** The runs of `receive` whose result has been on the screen. */
export const readReports = sessionState(() => new Set<number>());

/** A run stays until its result is acknowledged, so that it is found again after a lock. */
export function parcelRun(...jobs: string[]) {
    return runsOf(session.key, jobs).find((one) => !readReports().has(one.run));
}

/** Calls `done` when the run ends; without the run, if another window has acknowledged it. */
export function runProgress(started: Run, title: Content, done: (one?: Run) => undefined,
    notes: (one: Run) => Content = warningNotes) {
    const one = world.runs.find((other) => other.run === started.run);
    if (one === undefined || resultOf(one))
        return done(one);
    const at = progressOf(one);
    return [heading(title), big(_("Leave all disks plugged in")),
        jobRow(percent((at.done_bytes ?? 0) / (at.all_bytes || 1)), one, timeLeft(at)),
        actions(stopButton(one)), notes(one)];
}

export function followRun(started: Run, title: View, notes?: (one: Run) => Content) {
    return question<Run | undefined>("parcels-progress",
        (done) => runProgress(started, title(), done, notes));
}

export async function startParcelRun(...what: Parameters<typeof begin>) {
    moment();
    const begun = await within(begin(...what));
    await (begun.run ? within(poll()) : trouble(() => _("The work was not finished"), begun));
}

export async function acknowledgeRun(one: Run) {
    moment();
    await within(host.post("/forget", { run: one.run }).then(poll));
}

/** Names a folder in the run's destination. A run in the user's own folder has no disk. */
export function folderWords(one: Run, folder: string) {
    const disk = nameOf(pathOf(one, "disk"));
    return folder === "" ? say(_("Folder: %s"), disk)
        : disk === "" ? say(_("Folder: %s, in your personal folder on this computer"), folder)
            : say(_("Folder: %s, in %s"), folder, disk);
}

/** Numbers that are read out keep their order in every language. */
export function readOut(numbers: string) {
    return make("bdi", { dir: "ltr" }, numbers);
}

export function firstRows(rows: Content[]) {
    const more = rows.slice(ROWS_IN_VIEW);
    return [rows.slice(0, ROWS_IN_VIEW),
        more.length > 0 && folded(_("Show all rolls"), make("div stack", {}, more))];
}

export function numberedSteps(...steps: [Content, Content][]) {
    return listPanel(_("What to do now"), "", steps.map(([title, note], i) =>
        row(tile({ text: digits(i + 1) }, "act"), title, note)));
}
