// SPDX-License-Identifier: GPL-3.0-or-later
//
// Gives up a roll, or journal entries, that nothing can bring back (REPAIR-12).

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { type Key } from "../core/keys";
import { big, heading, warning } from "../core/parts";
import { question } from "../core/screen";
import { unfinishedReason } from "./health";
import { confirmOrCancel, runKeeperChange } from "./parts";

export type Decision = "give-up-roll" | "give-up-entries";

export function decisionLabel(job: Decision) {
    return {
        "give-up-roll": _("Give up this roll"), "give-up-entries": _("Give up the lost entries"),
    }[job];
}

/** No decision deletes anything, but each hides a warning, so the user confirms it. */
export async function decide(key: Key, job: Decision, number: string, reason: () => Content) {
    const view = () => [heading(decisionLabel(job)), big(reason()),
        warning(job === "give-up-entries"
            ? _("Nothing is deleted, but the film's health will no longer count these entries.")
            : _("Nothing is deleted. But this card drops out of the film's health, and out of the comparison with the receiver's messages."))];
    return await question<boolean>("settle-roll",
        (done) => [view(), confirmOrCancel(decisionLabel(job), done)]) &&
        runKeeperChange(job, { id: number }, key);
}

export function giveUpUnfinishedRoll(key: Key, name: string, number: string) {
    return decide(key, "give-up-roll", number, () => unfinishedReason(name));
}
