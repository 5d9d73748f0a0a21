// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows the steps of `offload --unplug`, one at a time, and relays the user's answers. The command
// itself watches the disks go and return (PAGE-1).

import { activityOf, activityView, stepView } from "../ui/backup/guided";
import { type BackupHost } from "../ui/backup/host";
import { host } from "../ui/core/host";
import { poll } from "../ui/core/poll";
import { never, question, within } from "../ui/core/screen";
import { session } from "../ui/core/session";
import { type Told } from "../ui/core/told";
import { world } from "../ui/core/world";
import { offloadCards, openCardBanner } from "./backup";
import { cardListing, takeCardAgain } from "./backup_card";
import { folderChooser } from "./folder_screens";
import { hostRun } from "./jobs";
import { allowWriting } from "./offline";

export const backupHost: BackupHost = { show: offloadCards, banner: openCardBanner, copyPace: [30e6, 15e6], readPace: [120e6, 40e6], listing: cardListing };

/** @returns the line for the command; "": ask again */
async function askStep(one: Told, step: Told): Promise<string> {
    const card = step.step === "return-card";
    let chooser: any;
    const reply = await question("step-" + step.step, (done) => [
        session.answers.has(one.run) && done(""),
        stepView(one, step, done,
            chooser = chooser || folderChooser(card ? { list: true } : { write: true }, done))]);
    if (typeof reply === "string")
        return reply;
    if (!card)
        return await allowWriting(reply) === -1 ? "" : "yes";
    takeCardAgain(reply);
    return "at /media/" + reply.name;
}

/**
 * Follows a run to its end. Each step remembers its `reply`, so the user may leave and return.
 * @returns the ended run
 */
export async function followSteps(run: number): Promise<Told> {
    const now = () => world.runs.find((one) => one.run === run);
    const waiting = () => now()?.steps.find((step: Told) => !step.reply);
    for (let one = now(); one; one = now()) {
        const step = waiting(), activity = activityOf(one);
        if (session.answers.has(run))
            return one;
        if (!step) {
            await question(activity, (done) => {
                const live = now();
                const over = !live || waiting() || session.answers.has(run) ||
                    activityOf(live) !== activity;
                return [over && done(), live && activityView(live)];
            });
            continue;
        }
        const index = one.steps.indexOf(step), reply = await askStep(one, step);
        if (reply === "")
            continue;
        Object.assign(hostRun(one)?.steps[index] || {}, { reply });
        await within(host.post("/write", { run }, reply + "\n").then(poll));
    }
    return never(); // the page was locked
}
