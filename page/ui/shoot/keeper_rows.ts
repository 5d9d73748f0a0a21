// SPDX-License-Identifier: GPL-3.0-or-later
//
// Each keeper of a run, with its progress or its problem.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { type KeeperProgress } from "../core/answers";
import { progressOf } from "../core/jobs";
import { hasKind, type Message } from "../core/messages";
import { type Verdict } from "../core/offload";
import { listPanel, pill, progressRow, row, small, tile } from "../core/parts";
import { isSlow } from "../core/progress";
import { session } from "../core/session";
import { facts, named, percent, say } from "../core/text";
import { warningsAbout } from "../core/warnings";
import { type Run, world } from "../core/world";
import { colourOf, notesOf, verdictOf } from "./cards";
import { remedyFor } from "./disk_trouble";

export const FULL = ["disk-full", "keeper-too-small"];
export const READ_ONLY_CAUSES =
    ["read-only-mac", "read-only-format", "read-only-ntfs", "read-only-errors"];

/** Includes the keepers that were left out, and one that stopped the run before any progress. */
export function keepersOfRun(one: Run): KeeperProgress[] {
    const notes = notesOf(one), known = progressOf(one).keepers ?? notes.keepers;
    const failed = verdictOf(one)?.error_message?.values?.keeper;
    const stopping = [...notes.leftOut, ...typeof failed === "string" ? [failed] : []];
    return [...known.map((to) => ({ ...to, away: to.away || to.name === failed })),
        ...stopping.filter((name) => !known.some((to) => to.name === name)).map((name) =>
            ({ name, done_bytes: 0, all_bytes: 0, waiting_bytes: 0, away: true, unproved: true }))];
}

/** Why a keeper that is connected stores nothing. */
export function refusalOf(one: Run, keeper: KeeperProgress): Message | undefined {
    const error = verdictOf(one)?.error_message;
    const messages = [...error?.values?.keeper === keeper.name ? [error] : [],
        ...warningsAbout(one, keeper.name)
            .filter((warning) => !hasKind(warning, "keeper-disk-slow"))];
    // In the app, a close may fail after the last line of progress (PAGE-17).
    const known = messages.find((message) =>
        (world.choosesDisks && message === error && hasKind(message, "io-error")) ||
        hasKind(message, ...FULL, "read-only", ...READ_ONLY_CAUSES, "no-hard-links",
            "no-permission",
            "counterfeit"));
    return keeper.refuses ? known ?? messages[0] ?? { text: "" } : keeper.away ? known : undefined;
}

export function isFull(refusal: Message | undefined) {
    return hasKind(refusal, ...FULL);
}

function isRemote(keeper: KeeperProgress) {
    return session.status?.keepers.some((known) => known.name === keeper.name && known.far);
}

function problemPill(one: Run, keeper: KeeperProgress) {
    const refusal = refusalOf(one, keeper);
    if (refusal)
        return pill(isFull(refusal) ? _("Full") : _("cannot store footage"), "x", "bad");
    return keeper.away && pill(_("Not connected"), "alert", "warn");
}

function keeperTile(one: Run, keeper: KeeperProgress) {
    return tile(isRemote(keeper) ? "globe" : "disk",
        refusalOf(one, keeper) ? "bad" : keeper.away ? "warn" : "");
}

function isComplete(keeper: KeeperProgress) {
    return keeper.all_bytes > 0 && keeper.done_bytes >= keeper.all_bytes &&
        keeper.waiting_bytes === 0;
}

/** While small files are read, a keeper may have nothing to store for a long time. */
function isSlowKeeper(one: Run, keeper: KeeperProgress) {
    const { task, checked_bytes: ready = 0 } = progressOf(one);
    const hasWork = !isComplete(keeper) &&
        (task !== "offload" || keeper.done_bytes < ready || keeper.waiting_bytes > 0);
    return isSlow(one.run + "/" + keeper.name, hasWork ? keeper.done_bytes : NaN);
}

export function keeperBars(one: Run) {
    return keepersOfRun(one).map((keeper) => {
        const { name, done_bytes: done, all_bytes: all } = keeper, refusal = refusalOf(one, keeper);
        const slow = isSlowKeeper(one, keeper);
        return make("div row keeper-bar", { "data-keeper": name }, keeperTile(one, keeper),
            make("div grow", {}, progressRow(named(name), done, all, problemPill(one, keeper) ||
                facts(slow && _("slow"), all > 0 && percent(done / all))),
            refusal && small(remedyFor(refusal))));
    });
}

/** The last line of progress names them. It is used only if the verdict's count agrees. */
export function verifiedKeepers(one: Run, answer: Verdict) {
    const all = keepersOfRun(one), good = all.filter((to) => isComplete(to) && !to.unproved);
    return (all.length === answer.proved ? all : good.length === answer.proved ? good : [])
        .map((to) => to.name);
}

export function keeperResults(one: Run, answer: Verdict) {
    const verified = verifiedKeepers(one, answer), all = keepersOfRun(one);
    const isRed = colourOf(one) === "red";
    // If the card failed for another reason, a sufficient count would contradict the verdict.
    const hidesCount = answer.safe === undefined || (isRed && answer.proved > answer.need);
    const title = hidesCount ? _("Keepers") : isRed
        ? say(_("Verified keepers: %s. A safe card needs %s."), answer.proved, answer.need + 1)
        : say(_("Any %s of the %s verified keepers restore the card"), answer.need, answer.proved);
    const isUncertain = answer.proved > verified.length;
    return all.length > 0 && make("div", { id: "keeper-results" }, listPanel(title, "",
        all.map((to) => verified.includes(to.name)
            ? row(keeperTile(one, to), named(to.name), "", pill(_("Verified"), "check"))
            : row(keeperTile(one, to), named(to.name), "", problemPill(one, to) ||
                (!isUncertain && pill(_("not verified"), "clock"))))));
}
