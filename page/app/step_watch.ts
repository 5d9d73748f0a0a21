// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tells a guided run when the card or a disk has disappeared, so that the user need not click
// (PAGE-15). The command looks for itself, and asks once whether everything was pulled out.

import { replyToStep } from "../ui/backup/replies";
import { diskReportRun, guidedRun, stepOf } from "../ui/shoot/cards";
import { cardInReader } from "./backup_card";
import { folders, hasFiles } from "./folders";

/** A loose cable must not count, and the user may be about to click. */
const LOOKS_BEFORE_REPLY = 2;

/** How often each was missing since it was last seen. A reply removes it until it is seen again. */
const missed = new WeakMap<object, number>();
export const stepWatch = { busy: false };

async function hasJustGone(thing: object, isPresent: Promise<boolean>) {
    const count = await isPresent ? 0 : (missed.get(thing) ?? NaN) + 1;
    missed.set(thing, count);
    return count >= LOOKS_BEFORE_REPLY;
}

async function keepersThatHaveGone() {
    const keepers = folders().flatMap((disk) => disk.keeperFolders);
    const gone = await Promise.all(keepers.map((one) => hasJustGone(one, hasFiles(one.tree))));
    return keepers.filter((_one, i) => gone[i]);
}

function askingRun() {
    return guidedRun() ?? diskReportRun();
}

async function look() {
    const one = askingRun(), step = one && stepOf(one)?.step, card = cardInReader();
    const keepers = await keepersThatHaveGone();
    if (card && !missed.has(card)) // It was there when it was chosen.
        missed.set(card, 0);
    const gone = step === "pull-disk" ? keepers
        : step === "pull-card" && card && await hasJustGone(card, hasFiles(card)) ? [card] : [];
    const now = askingRun();
    if (step === "return-disk")
        keepers.forEach((keeper) => missed.set(keeper, NaN));
    if (gone.length === 0 || !now || now.step_answered || now.step_number !== one?.step_number)
        return;
    gone.forEach((thing) => missed.set(thing, NaN));
    await replyToStep(now, "gone");
}

/** Call it every second while such a run lasts, and once before it. */
export async function watchUnplugging() {
    if (stepWatch.busy)
        return;
    stepWatch.busy = true;
    await look().finally(() => { stepWatch.busy = false; });
}
