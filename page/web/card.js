// SPDX-License-Identifier: GPL-3.0-or-later
//
// The progress and the verdict of an offload, for the window and the app. colourOf() is the only
// place where a card becomes amber or green, and safeLine() always includes the condition.
"use strict";

/* global _, amount, bar, clockTime, heading, isSlow, itSaid, make, named, progressOf, say, soft,
   stopButton, timeLeft, warning, world */
/* exported moveAdvice, offloads, remarks, safeLine, timeOf, working */

/**
 * Only the answer of this very run counts, and never a bar. A verdict that rests on what somebody
 * declared is amber, also after it was confirmed: the laptop has still not checked it.
 * @param {Told} one
 */
function colourOf(one) {
    const answer = world.answers.get(one.run);
    if (answer === undefined || answer.verb !== "offload" || answer.exit !== 0 ||
        answer.safe !== true || answer.dry_run !== false || answer.reason_kinds.length > 0)
        return "red";
    return answer.said_disks === 0 && !answer.pulled_card ? "green" : "amber";
}

/** @param {Told} answer of an offload that is safe */
function moveAdvice(answer) {
    return answer.move_disks > 0 && soft(_("One raid here would take this footage."), " ",
        say(_("Take %s of the verified disks to another place today."), answer.move_disks));
}

function offloads() {
    return world.runs.filter((one) => ["offload", "guided-offload"].includes(one.errand));
}

/** @param {Told} one */
function timeOf(one) {
    return clockTime(one.ended_s * 1000);
}

/**
 * @param {Told} one
 * @param {Told} keeper
 */
function keeperState(one, keeper) {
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

/** @param {Told} one */
function keeperBars(one) {
    return (progressOf(one).keepers || []).map((/** @type {Told} */ keeper) =>
        bar(named(keeper.name), keeper.done_bytes, keeper.all_bytes, keeperState(one, keeper)));
}

/**
 * @param {Told} one
 * @param {...any} words
 */
function redTape(one, ...words) {
    return make("div tape banner", {}, heading(say(_("%s: red tape stays on"), one.name), true),
        words.length > 0 && make("p", {}, words));
}

/**
 * @param {Told} one
 * @param {() => any} [stopping] is called when the user stops it
 */
function working(one, stopping) {
    const at = progressOf(one), done = at.read_bytes ?? at.done_bytes ?? 0;
    const moved = (at.keepers || []).reduce((/** @type {number} */ sum, /** @type {Told} */ to) =>
        sum + to.done_bytes, done + (at.checked_bytes || 0));
    const sleeps = isSlow(String(one.run), moved);
    return [redTape(one, _("Do not touch the card or the laptop."), !sleeps && timeLeft(at)),
        sleeps &&
            warning([_("A keeper or the card is not responding. It may be in sleep mode."), " ",
            _("Leave everything plugged in. Safelight keeps trying.")]),
        bar(_("Read from the card"), done, at.all_bytes || 0,
            at.all_bytes > 0 && say(_("%s of %s"), amount(done), amount(at.all_bytes))),
        keeperBars(one), stopButton(one, stopping)];
}

/** @param {Told} answer */
function remarks(answer) {
    return answer.remarks?.length > 0 && [soft(_("Remarks")), itSaid(answer.remarks)];
}

/**
 * Whether the user of a guided offload said that the source is not a card.
 * @param {Told} one
 */
function isFolder(one) {
    return (one.steps || []).some((/** @type {Told} */ step) => !step.card);
}

/**
 * The verdict as one line, with its condition.
 * @param {Told} one
 */
function safeLine(one) {
    const answer = world.answers.get(one.run);
    const pulled =
        _("%s: safe to format, if you pulled %s disks and the card, and the card is one drive");
    if (answer?.pulled_card)
        return isFolder(one) ? say(_("%s: kept, if everything was really unplugged"), one.name)
            : say(pulled, one.name, answer.pulled_disks);
    return colourOf(one) === "green" ? say(_("%s: safe to format"), one.name)
        : say(_("%s: safe to format, if %s disks are what you said"), one.name, answer?.said_disks);
}
