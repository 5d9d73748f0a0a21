// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows the steps of `offload --unplug`, one at a time, and relays the user's answers. The command
// itself watches the disks go and return (PAGE-1).
"use strict";

/* global activityOf, activityView, allowWriting, cardListing, folderChooser, hear, hostRun, never,
   post, question, stepView, takeCardAgain, within, world */
/* exported followSteps, stepHost */

/** @type {StepHost} */
const stepHost = { copyPace: [30e6, 15e6], readPace: [120e6, 40e6], listing: cardListing };

/**
 * @param {Told} one
 * @param {Told} step
 * @returns {Promise<string>} the line for the command; "": ask again
 */
async function askStep(one, step) {
    const card = step.step === "return-card";
    /** @type {any} */
    let chooser;
    const reply = await question("step-" + step.step, (done) => [
        world.answers.has(one.run) && done(""),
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
 * @param {number} run
 * @returns {Promise<Told>} the ended run
 */
async function followSteps(run) {
    const now = () => world.runs.find((one) => one.run === run);
    const waiting = () => now()?.steps.find((/** @type {Told} */ step) => !step.reply);
    for (let one = now(); one; one = now()) {
        const step = waiting(), activity = activityOf(one);
        if (world.answers.has(run))
            return one;
        if (!step) {
            await question(activity, (done) => {
                const live = now();
                const over = !live || waiting() || world.answers.has(run) ||
                    activityOf(live) !== activity;
                return [over && done(), live && activityView(live)];
            });
            continue;
        }
        const index = one.steps.indexOf(step), reply = await askStep(one, step);
        if (reply === "")
            continue;
        Object.assign(hostRun(one)?.steps[index] || {}, { reply });
        await within(post("/write", { run }, reply + "\n").then(hear));
    }
    return never(); // the page was locked
}
