// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the keepers screens have in common. A task is a few screens that end at Keepers.

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { type JobName } from "../core/answers";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { type JobFields, run } from "../core/jobs";
import { type Key, readers } from "../core/keys";
import { goTo, mayChangeKeepers } from "../core/navigation";
import { openKey } from "../core/open_key";
import { heading } from "../core/parts";
import { moment } from "../core/screen";
import { currentStatus } from "../core/shared_status";
import { loadStatus, type Status } from "../core/status";
import { warningNotes } from "../core/warnings";
import { world } from "../core/world";
import { explainFailure, tell } from "../people/parts";
import { confirmTeamWasAsked } from "./lost_news";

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
