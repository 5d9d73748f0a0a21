// SPDX-License-Identifier: GPL-3.0-or-later
//
// Updates the connected disks that are behind, with `send` (SHOOT-2). The run continues behind the
// lock, and gives way to a backup.

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, button, stateCard } from "../core/controls";
import { host } from "../core/host";
import { begin, progressOf, resultOf } from "../core/jobs";
import { type Key } from "../core/keys";
import { failedWith, problemOf, trouble } from "../core/messages";
import { goTo, mayChangeKeepers, navigation } from "../core/navigation";
import { big, progressRow, small, soft } from "../core/parts";
import { poll } from "../core/poll";
import { stopButton, timeLeft, whoStopped } from "../core/progress";
import { go, pause, within } from "../core/screen";
import { facts, listed, percent, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { type Run, world } from "../core/world";
import { offloads } from "./cards";

const STOP_POLL_MS = 100, STOP_POLLS = 100;

export function lastUpdate() {
    return world.runs.filter((one) => one.errand === "update-disks").pop();
}

export function isUpdating() {
    return lastUpdate()?.ended === false;
}

async function dismissUpdate() {
    const one = lastUpdate();
    if (one?.ended)
        await host.post("/forget", { run: one.run }).then(poll);
}

/** A backup needs the disks' speed, and may unplug them. Its verdict offers the update again. */
export async function stopUpdateForBackup() {
    if (isUpdating() && !lastUpdate()?.stopped)
        await host.post("/stop", { run: lastUpdate()?.run });
    for (let polls = 0; isUpdating() && polls < STOP_POLLS; polls++)
        await pause(STOP_POLL_MS).then(poll);
    await dismissUpdate();
}

async function startUpdate(key: Key) {
    if (await mayChangeKeepers() && !isUpdating()) {
        await within(dismissUpdate());
        await within(host.backup.prepareState(key));
        const begun = await within(begin("update-disks", {}, key));
        await (begun.run ? within(poll())
            : trouble(() => _("The update is not finished"), begun));
    }
    goTo(navigation().place ?? "backup");
}

/** The run updates every connected disk that this key can, not only the named one. */
export function updateButton(key: Key, disk: string, kind = ""): Content {
    return offloads().some((one) => !one.ended) ? small(_("Update it after the running backup."))
        : !isUpdating() &&
            button("update-" + disk, say(_("Update %s"), disk), () => go(startUpdate, key), kind);
}

function runningCard(one: Run) {
    const at = progressOf(one), { done_bytes: done = 0, all_bytes: all = 0 } = at;
    return stateCard({ id: "disk-update", "data-state": "running" }, {
        sign: ["clock", "act"], title: _("Leave all disks plugged in"), marked: true,
        text: [progressRow(_("Updating the keeper"), done, all,
            facts(all > 0 && percent(done / all), timeLeft(at))),
        soft(_("You can back up a card at any time. The update then stops, and loses nothing.")),
        actions(stopButton(one)), warningNotes(one, "keeper-unreachable", "keeper-cached")] });
}

function resultCard(one: Run, answer: AnswerOf<"update-disks">) {
    const updated = (answer.updated ?? []).filter((disk) => disk.rolls > 0);
    const names = listed(updated.map((disk) => disk.name));
    const unverified = updated.some((disk) => !disk.verified);
    // `send` also fails if a server is out of reach, which does not matter to the disks.
    const complete = (answer.exit === 0 || failedWith(answer, "data-waiting")) &&
        updated.length > 0 && answer.rotation?.update.length === 0;
    const verifier = answer.rotation?.few_cards_left // A full disk gets no further backup.
        ? _("Verify it under Keepers, with the film's key.")
        : _("The next backup to this disk verifies the copy.");
    return stateCard({ id: "disk-update", "data-state": complete ? "complete" : "incomplete" }, {
        sign: complete ? ["check", "act"] : ["alert", "warn"],
        title: !complete ? _("The update is not finished")
            : say(unverified ? _("Copied, not verified: %s") : _("Updated and verified: %s"),
                names),
        text: [complete
            ? unverified && soft(verifier, " ",
                _("Eject the disk before you unplug it. Otherwise files may be incomplete."))
            : [one.stopped ? big(whoStopped(one))
                : answer.exit !== 0 && problemOf(answer),
            soft(_("You can continue later. The unfinished part then starts again."))],
        warningNotes(one, "keeper-cached", ...complete ? ["keeper-unreachable"] : [])],
        buttons: button("dismiss-update", _("OK"), dismissUpdate) });
}

/** The progress or the result of the last update, if there is one. */
export function updateCard(): Content {
    const one = lastUpdate(), answer = one && resultOf<"update-disks">(one);
    return one && (answer ? resultCard(one, answer) : runningCard(one));
}
