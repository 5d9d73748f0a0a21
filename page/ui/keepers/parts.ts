// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the keepers screens have in common. A task is a few screens that end at Keepers.

import { type Attributes, type Content, make } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { type JobName } from "../core/answers";
import { actions, back, button } from "../core/controls";
import { host } from "../core/host";
import { type JobFields, run } from "../core/jobs";
import { type Key, readers } from "../core/keys";
import { heading, tile, type Tone } from "../core/parts";
import { type Back, BACK, moment, question } from "../core/screen";
import { currentStatus } from "../core/shared_status";
import { loadStatus, type Status } from "../core/status";
import { warningNotes } from "../core/warnings";
import { world } from "../core/world";
import { explainFailure, tell } from "../people/parts";
import { openKey } from "../shell/open";
import { goTo, useChrome } from "../shell/places";
import { confirmTeamWasAsked } from "./lost_news";

interface StateCard {
    sign: [Icon, Tone];
    title: Content;
    text: Content;
    buttons?: Content;
    /** It has the screen's next step. */
    marked?: boolean;
}

export function stateCard(attributes: Attributes, card: StateCard) {
    return make("section card state-card" + (card.marked ? " first" : ""), attributes,
        tile(...card.sign), make("div grow", {}, make("h2 title", {}, card.title), card.text),
        actions(card.buttons));
}

export function startTask(task: (key: Key) => unknown) {
    goTo("keepers", async (key) => {
        await task(key);
        goTo("keepers");
    });
}

export function taskButton(does: string, text: Content, task: (key: Key) => unknown, kind = "") {
    return button(does, text, () => startTask(task), kind);
}

/** If there is no status, Keepers shows why. */
export async function taskWithStatus(key: Key, task: (status: Status) => unknown) {
    moment(() => _("Looking for new rolls"));
    const status = currentStatus(key) ?? await loadStatus(key);
    if (status.exit === 0)
        await task(status);
    goTo("keepers");
}

/** The window notices a disk by itself, but not a server that answers again. */
export function connectButton(kind = "") {
    return taskButton("connect",
        world.choosesDisks ? _("Choose more keepers' disks") : _("Try again"),
        () => host.chooseKeepers(true), kind);
}

export function otherKeyButton(kind = "") {
    return taskButton("other-member", _("Use another key"),
        () => openKey({ among: readers, always: true }), kind);
}

export function canReachServers() {
    return !world.choosesDisks && !world.noRemoteKeepers;
}

export async function mayChangeKeepers() {
    if (host.canWrite)
        return await host.allowWriting() !== BACK;
    await question<Back>("use-chrome", (done) => [useChrome(), back(done)]);
    return false;
}

export function confirmOrCancel(label: string, done: (confirmed: boolean) => void) {
    return actions(button("yes", label, () => done(true), "main"),
        button("no", _("No: cancel"), () => done(false)));
}

/** Runs a short job that writes, and shows its error or its warnings. */
export async function runKeeperChange(job: JobName, fields: JobFields, key: Key) {
    if (!await mayChangeKeepers())
        return false;
    moment();
    const answer = await run(job, fields, key);
    if ("must_ask" in answer && answer.must_ask)
        await confirmTeamWasAsked(key);
    // These describe the state before the change. Keepers shows what remains of them.
    const notes = () =>
        warningNotes(answer, "keeper-unreachable", "journal-untrusted", "news-lost");
    if (answer.exit !== 0)
        await explainFailure(() => _("The work was not finished"), answer);
    else if (notes())
        await tell("keeper-changed", () => [heading(_("The change is saved")), notes()]);
    return answer.exit === 0;
}
