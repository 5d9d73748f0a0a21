// SPDX-License-Identifier: GPL-3.0-or-later
//
// The guided offload (guided.js) in the window, on a system where no read is a proof. It takes one
// card at a time, because the user unplugs the keepers' disks.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { colourOf, remarks } from "../ui/backup/card";
import {
    activityView, cardCounts, isBeforeCopy, notSafeView, type Reply, safeView, stepView,
} from "../ui/backup/guided";
import { type BackupHost } from "../ui/backup/host";
import { button } from "../ui/core/controls";
import { host } from "../ui/core/host";
import { ending } from "../ui/core/jobs";
import { details } from "../ui/core/messages";
import { big, warning } from "../ui/core/parts";
import { poll } from "../ui/core/poll";
import { session } from "../ui/core/session";
import { named } from "../ui/core/text";
import { type Told } from "../ui/core/told";
import { world } from "../ui/core/world";
import { onSet } from "./backup";
import { cardWords, retryButton } from "./backup_verdict";

export const backupHost: BackupHost = { show: onSet, banner: () => [], copyPace: [120e6, 30e6], readPace: [200e6, 60e6], listing: cardCounts };

/** The guided offload that has no verdict yet, if any. */
export function guidedRun() {
    return world.runs.find((one) => one.errand === "guided-offload" && !session.answers.has(one.run));
}

/** @param reply a word, or the card that has returned */
async function replyToStep(one: Told, reply: string | Told) {
    const fields = { run: one.run, step_number: one.step_number };
    const { status } = await (typeof reply === "string" ? host.post("/reply", fields, reply)
        : host.post("/reply", { ...fields, disk: btoa(reply.path) }));
    if (status === 200 && reply === "stop" && isBeforeCopy(one.steps[0])) {
        await ending(one);
        await host.post("/forget", { run: one.run });
    }
    window.scrollTo(0, 0);
    return poll();
}

/** The card may return under another drive letter. The command checks that it is the same card. */
function returnedCards(reply: Reply) {
    const disks = host.isKnown() ? world.disks : [], cards = disks.filter((disk) => disk.clips > 0);
    const offer = (disk: Told) => make("p", {}, button("returned-" + disk.name,
        disk.clips > 0 ? cardWords(disk) : named(disk.name), () => reply(disk),
        disk.clips > 0 ? "main" : ""));
    return [make("div", {}, cards.length > 0 ? cards.map(offer) : make("div reader", {})),
        make("details", {}, make("summary", {}, _("Is a card plugged in but not shown?")),
            disks.filter((disk) => !cards.includes(disk)).map(offer))];
}

function guidedVerdict(one: Told, answer: Told) {
    const red = colourOf(one) === "red";
    return [red ? notSafeView(one, answer) : safeView(one, answer),
        world.disks.some((disk) => disk.keepers > 0) &&
            warning(_("The disks are still plugged in. Eject each one before you pull it out.")),
        red && [one.pulled && big(_("Put the card in again.")), retryButton(one, answer),
            details(answer.reasons?.length > 0 ? answer.reasons : [answer.error])],
        remarks(answer)];
}

/** The question, the progress or the verdict of a guided offload. */
export function guidedCard(one: Told) {
    const answer = session.answers.get(one.run), [step] = one.steps;
    if (answer)
        return guidedVerdict(one, answer);
    if (!step || one.step_answered || one.stopped)
        return activityView(one);
    const reply: Reply = (given) => replyToStep(one, given);
    return make("div", { id: "at-step-" + step.step, "aria-live": "polite" },
        stepView(one, step, reply, () => step.step === "return-card" && returnedCards(reply)));
}
