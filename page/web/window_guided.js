// SPDX-License-Identifier: GPL-3.0-or-later
//
// The guided offload (guided.js) in the window, on a system where no read is a proof. It takes one
// card at a time, because the user unplugs the keepers' disks.
"use strict";

/* global _, activityView, big, button, cardCounts, cardWords, colourOf, ending, hear, isBeforeCopy,
   isKnown, itSaid, make, named, notSafeView, post, remarks, retryButton, safeView, stepView,
   warning, world */
/* exported guidedCard, guidedRun, stepHost */

/** @type {StepHost} */
const stepHost = { copyPace: [120e6, 30e6], readPace: [200e6, 60e6], listing: cardCounts };

/** The guided offload that has no verdict yet, if any. */
function guidedRun() {
    return world.runs.find((one) => one.errand === "guided-offload" && !world.answers.has(one.run));
}

/**
 * @param {Told} one
 * @param {string | Told} reply a word, or the card that has returned
 */
async function replyToStep(one, reply) {
    const fields = { run: one.run, step_number: one.step_number };
    const { status } = await (typeof reply === "string" ? post("/reply", fields, reply)
        : post("/reply", { ...fields, disk: btoa(reply.path) }));
    if (status === 200 && reply === "stop" && isBeforeCopy(one.steps[0])) {
        await ending(one);
        await post("/forget", { run: one.run });
    }
    window.scrollTo(0, 0);
    return hear();
}

/**
 * The card may return under another drive letter. The command checks that it is the same card.
 * @param {Reply} reply
 */
function returnedCards(reply) {
    const disks = isKnown() ? world.disks : [], cards = disks.filter((disk) => disk.clips > 0);
    const offer = (/** @type {Told} */ disk) => make("p", {}, button("returned-" + disk.name,
        disk.clips > 0 ? cardWords(disk) : named(disk.name), () => reply(disk),
        disk.clips > 0 ? "main" : ""));
    return [make("div", {}, cards.length > 0 ? cards.map(offer) : make("div reader", {})),
        make("details", {}, make("summary", {}, _("Is a card plugged in but not shown?")),
            disks.filter((disk) => !cards.includes(disk)).map(offer))];
}

/**
 * @param {Told} one
 * @param {Told} answer
 */
function guidedVerdict(one, answer) {
    const red = colourOf(one) === "red";
    return [red ? notSafeView(one, answer) : safeView(one, answer),
        world.disks.some((disk) => disk.keepers > 0) &&
            warning(_("The disks are still plugged in. Eject each one before you pull it out.")),
        red && [one.pulled && big(_("Put the card in again.")), retryButton(one, answer),
            itSaid(answer.reasons?.length > 0 ? answer.reasons : [answer.error])],
        remarks(answer)];
}

/**
 * The question, the progress or the verdict of a guided offload.
 * @param {Told} one
 */
function guidedCard(one) {
    const answer = world.answers.get(one.run), [step] = one.steps;
    if (answer)
        return guidedVerdict(one, answer);
    if (!step || one.step_answered || one.stopped)
        return activityView(one);
    /** @type {Reply} */
    const reply = (given) => replyToStep(one, given);
    return make("div", { id: "at-step-" + step.step, "aria-live": "polite" },
        stepView(one, step, reply, () => step.step === "return-card" && returnedCards(reply)));
}
