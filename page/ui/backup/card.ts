// SPDX-License-Identifier: GPL-3.0-or-later
//
// The progress and the verdict of an offload, for the window and the app. colourOf() is the only
// place where a card becomes amber or green, and safeLine() always includes the condition.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { progressOf } from "../core/jobs";
import { details } from "../core/messages";
import { heading, progressRow, soft, warning } from "../core/parts";
import { isSlow, stopButton, timeLeft } from "../core/progress";
import { session } from "../core/session";
import { amount, clockTime, named, say } from "../core/text";
import { type Told } from "../core/told";
import { world } from "../core/world";

/**
 * Only the answer of this very run counts, and never a bar. A verdict that rests on what somebody
 * declared is amber, also after it was confirmed: the laptop has still not checked it.
 */
export function colourOf(one: Told) {
    const answer = session.answers.get(one.run);
    if (answer === undefined || answer.verb !== "offload" || answer.exit !== 0 ||
        answer.safe !== true || answer.dry_run !== false || answer.reason_kinds.length > 0)
        return "red";
    return answer.said_disks === 0 && !answer.pulled_card ? "green" : "amber";
}

/** @param answer of an offload that is safe */
export function moveAdvice(answer: Told) {
    return answer.move_disks > 0 && soft(_("One raid here would take this footage."), " ",
        say(_("Take %s of the verified disks to another place today."), answer.move_disks));
}

export function offloads() {
    return world.runs.filter((one) => ["offload", "guided-offload"].includes(one.errand));
}

export function timeOf(one: Told) {
    return clockTime(one.ended_s * 1000);
}

function keeperState(one: Told, keeper: Told) {
    const all = keeper.all_bytes > 0 && keeper.done_bytes >= keeper.all_bytes;
    if (keeper.refuses)
        return _("cannot store footage");
    if (keeper.away)
        return one.ended ? _("not available") : _("unreachable, retrying");
    if (all && keeper.waiting_bytes === 0 && !keeper.unproved)
        return _("stored and verified");
    if (one.ended)
        return _("not verified");
    return isSlow(one.run + "/" + keeper.name, keeper.done_bytes) ? _("slow") : _("in progress");
}

export function keeperBars(one: Told) {
    return (progressOf(one).keepers || []).map((keeper: Told) =>
        progressRow(named(keeper.name), keeper.done_bytes, keeper.all_bytes, keeperState(one, keeper)));
}

export function redTape(one: Told, ...words: any[]) {
    return make("div tape banner", {}, heading(say(_("%s: red tape stays on"), one.name), true),
        words.length > 0 && make("p", {}, words));
}

/** @param stopping is called when the user stops it */
export function working(one: Told, stopping?: () => any) {
    const at = progressOf(one), done = at.read_bytes ?? at.done_bytes ?? 0;
    const moved = (at.keepers || []).reduce((sum: number, to: Told) =>
        sum + to.done_bytes, done + (at.checked_bytes || 0));
    const sleeps = isSlow(String(one.run), moved);
    return [redTape(one, _("Do not touch the card or the laptop."), !sleeps && timeLeft(at)),
        sleeps &&
            warning([_("A keeper or the card is not responding. It may be in sleep mode."), " ",
            _("Leave everything plugged in. Safelight keeps trying.")]),
        progressRow(_("Read from the card"), done, at.all_bytes || 0,
            at.all_bytes > 0 && say(_("%s of %s"), amount(done), amount(at.all_bytes))),
        keeperBars(one), stopButton(one, stopping)];
}

export function remarks(answer: Told) {
    return answer.remarks?.length > 0 && [soft(_("Remarks")), details(answer.remarks)];
}

/** Whether the user of a guided offload said that the source is not a card. */
export function isFolder(one: Told) {
    return (one.steps || []).some((step: Told) => !step.card);
}

/** The verdict as one line, with its condition. */
export function safeLine(one: Told) {
    const answer = session.answers.get(one.run);
    const pulled =
        _("%s: safe to format, if you pulled %s disks and the card, and the card is one drive");
    if (answer?.pulled_card)
        return isFolder(one) ? say(_("%s: kept, if everything was really unplugged"), one.name)
            : say(pulled, one.name, answer.pulled_disks);
    return colourOf(one) === "green" ? say(_("%s: safe to format"), one.name)
        : say(_("%s: safe to format, if %s disks are what you said"), one.name, answer?.said_disks);
}
