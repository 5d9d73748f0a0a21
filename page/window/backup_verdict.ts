// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows each offloaded card in the window, with advice on what to do, from the parts in card.js.
// cardsAbove() decides which card comes first.

import { make } from "../common/dom";
import { _ } from "../common/language";
import {
    colourOf, isFolder, keeperBars, moveAdvice, offloads, redTape, remarks, safeLine, timeOf,
    working,
} from "../ui/backup/card";
import { awayWords, remedyFor, unmountedDisks } from "../ui/backup/disk_trouble";
import { button } from "../ui/core/controls";
import { diskOf } from "../ui/core/disks";
import { progressOf } from "../ui/core/jobs";
import { details } from "../ui/core/messages";
import { big, heading, soft } from "../ui/core/parts";
import { nameOf, pathOf } from "../ui/core/paths";
import { draw, go, reveal } from "../ui/core/screen";
import { session } from "../ui/core/session";
import { amount, APART, listed, named, say } from "../ui/core/text";
import { type Told } from "../ui/core/told";
import { warningsOf } from "../ui/core/warnings";
import { again, onSet, writing } from "./backup";
import { guidedCard, guidedRun } from "./backup_guided";
import { copyKey } from "./setup_alone";

const clicks = {
    newest: 0, // the last run that was begun, in any window
    last: 0, // the run that was clicked last
    revealed: "", // its state when it was last scrolled into view
    confirmed: new Set() as Set<number>, // amber runs that the production vouched for
};

function forgetCards() {
    Object.assign(clicks, { newest: 0, last: 0, revealed: "", confirmed: new Set() });
}

export function cardWords(card: Told) {
    return [say(_("Card %s"), card.name), card.card && [APART, named(card.maker), APART,
        say(_("Clips: %s"), card.clips), APART, named(amount(card.bytes))]];
}

// ---- the verdict ----

/** Names of the run's keepers. */
function keepersOf(one: Told, which: (keeper: Told) => boolean): string[] {
    return (progressOf(one).keepers || []).filter(which).map((to: Told) => to.name);
}

function warningsAbout(one: Told, keeper: string) {
    return warningsOf(one).filter((text) => text.startsWith(`keeper '${keeper}'`));
}

/** A keeper is called out of reach only if nothing suggests that its disk is plugged in. */
function keeperAdvice(one: Told) {
    const refusing = keepersOf(one, (to) => to.refuses);
    const away = keepersOf(one, (to) => to.away && !to.refuses);
    const absent = away.length > 0 && awayWords(away);
    const plug = _("If the keeper is a disk, plug it in and try again.");
    const remedy = (name: string) => [refusing.length > 1 && [named(name), APART],
        remedyFor(String(warningsAbout(one, name)))];
    if (refusing.length > 0)
        return [say(_("Cannot store footage: %s."), listed(refusing)), ...refusing.map(remedy),
            ...absent ? [[absent, " ", plug]] : []];
    return [absent || _("A keeper cannot be reached."), plug,
        _("Otherwise take the card out, keep it with you, and continue with the next one.")];
}

/**
 * What is in the way, and what to do now: by the first of these that is so.
 * @returns nothing: the command's own words have to do
 */
function advice(one: Told, answer: Told): any[] {
    const has = (...kinds: string[]) =>
        kinds.some((kind) => (answer.reason_kinds || []).includes(kind));
    const tell = _("Keep the card with you, and tell the production team.");
    if (one.stopped)
        return [_("You have stopped it."), _("You can resume later from where it stopped.")];
    if (one.pulled && answer.safe === undefined)
        return [_("The card was pulled out too early."), _("Put the card in again.")];
    if (has("card-read"))
        return [_("The card cannot be read."), _("Try another reader, then another cable."),
            _("Do not let the camera repair the card.")];
    if (has("card-changed"))
        return [
            _("The card was changed or removed during the backup."), _("Put the card in again.")];
    if (has("disk-full"))
        return [
            _("This laptop's disk is full."), _("Free some space on the disk, then try again.")];
    if (has("revoked") || /key folder is revoked/.test(String(answer.reasons)))
        return [_("The production team has revoked this laptop's key."),
            _("Ask them for a new kit. Until then, do not format any card.")];
    if (has("key-memory"))
        return [_("The only key is in memory, and is lost when this laptop is switched off."),
            _("Leave the laptop on, and copy the key to a USB stick.")];
    if (has("keepers-away", "waits"))
        return keeperAdvice(one);
    if (has("cannot-prove", "unproved"))
        return [_("This laptop cannot verify the keepers' copies."),
            say(_("Read this number to the production team, and wait for their confirmation: %s"),
                answer.number)];
    if (has("memory"))
        return [
            _("The second read may have come from the laptop's memory, not from the card."), tell];
    if (has("keeper-memory"))
        return [_("A disk has the footage, but its copy cannot be verified."), tell];
    return answer.exit === -1 ? [_("The operation stopped unexpectedly. Nothing is lost."),
        _("You can resume later from where it stopped.")] : [];
}

export function retryButton(one: Told, answer: Told) {
    const key = writing.key;
    const copyFirst = async (home: Told) => {
        const copied = await copyKey(home);
        go(onSet);
        return copied && !one.pulled && again(one);
    };
    return key && [
        answer.reason_kinds?.includes("key-memory") && !key.kit &&
            button("copy-key", _("Copy the key"), () => go(() => copyFirst(key)), "main"),
        !one.pulled && button("again", _("Try again"), () => again(one), "main")];
}

/** Advice covers one reason at most, so the command's own sentences are always shown too. */
function notYet(one: Told, answer: Told) {
    const [what, ...steps] = advice(one, answer);
    const words = details(answer.reasons?.length > 0 ? answer.reasons : [answer.error]);
    const few = (answer.reason_kinds || []).includes("too-few") && answer.proved <= answer.need;
    return [redTape(one, few ? say(_("Not yet safe: %s of %s keepers have it, and %s are needed."),
        answer.proved, answer.keepers, answer.need + 1) : _("Do not format this card.")),
    make("div box", {}, what ? [heading(what), steps.map((step) => big(step))]
        : [heading(_("Keep the card with you, and tell the production team.")), words],
    details(keepersOf(one, (to) => to.refuses).flatMap((name) => warningsAbout(one, name))),
    keepersOf(one, (to) => to.away).length > 0 && unmountedDisks()),
    retryButton(one, answer),
    answer.safe !== undefined && keeperBars(one), what && words, remarks(answer)];
}

/**
 * How an amber verdict is settled, as the camera assistant's sheet has it: the production says
 * whether the disks are what was declared.
 */
function settle(one: Told, answer: Told) {
    const toggle = () => {
        if (!clicks.confirmed.delete(one.run))
            clicks.confirmed.add(one.run);
        clicks.last = one.run;
        draw();
    };
    if (clicks.confirmed.has(one.run))
        return button("unconfirm", _("Withdraw the confirmation"), toggle, "link");
    return make("div box", {},
        heading(say(_("Ask the production team: are these keepers on %s different disks?"),
            answer.said_disks)),
        big(named(listed(keepersOf(one, (to) => !to.away && !to.refuses && !to.unproved)))),
        button("confirm", _("The production team confirms it"), toggle),
        soft(_("If not, keep the card. The production team must add a keeper on another disk.")),
        details(answer.remarks));
}

/** @param allGreen otherwise green is only an outline, lest it be read for another card */
function safe(one: Told, answer: Told, allGreen: boolean) {
    const amber = colourOf(one) === "amber", confirmed = amber && clicks.confirmed.has(one.run);
    const look = amber ? "amber" : allGreen ? "green" : "outline";
    return [make("div safe banner " + look, {}, heading(safeLine(one), true),
        confirmed &&
            make("p", {},
                _("The production team says the disks are different. The laptop cannot check.")),
        make("p", {}, amber && !confirmed
            ? _("Leave the tape on until the production team confirms that the disks differ.")
            : [say(_("Does the tape on the card say %s?"), one.name), " ",
                _("Then take the tape off, and format the card in the camera.")])),
    amber && settle(one, answer), big(_("Write this on the card report:")),
    make("p paper", {}, safeLine(one), APART, named(answer.number), APART, named(timeOf(one)),
        confirmed && [APART, _("confirmed by the production team")]),
    moveAdvice(answer),
    (!amber || confirmed) && remarks(answer)];
}

// ---- all cards ----

function isCurrent(one: Told) {
    return !one.superseded || !one.ended;
}

/** A card that was taken out still counts, until a later run has its name. */
function countedCards() {
    return offloads().filter((one, i, all) =>
        isCurrent(one) || !all.slice(i + 1).some((later) => later.name === one.name));
}

/** @param one an amber run */
function conditionOf(one: Told) {
    const answer = session.answers.get(one.run);
    if (answer?.pulled_card)
        return _("This page relies on your answers. If one was not true, keep the card.");
    return clicks.confirmed.has(one.run)
        ? _("The production team says the disks are different. The laptop cannot check.")
        : say(_("Only if the production team confirms that these are %s different disks."),
            answer?.said_disks);
}

/** Cards that were taken out before something else was plugged in, newest first. */
export function earlierCards() {
    const line = (one: Told) => {
        const number = session.answers.get(one.run)?.number;
        if (colourOf(one) === "red")
            return countedCards().includes(one) && soft(say(_("%s: red tape stays on"), one.name));
        if (isFolder(one))
            return soft(named(timeOf(one)), APART, safeLine(one));
        return soft(say(
            _("Earlier: %s, number %s, was safe at %s. Anything shot since then is not backed up."),
            one.name, number, timeOf(one)), colourOf(one) === "amber" &&
            [" ", make("b amber", {}, conditionOf(one))]);
    };
    return offloads().filter((one) => !isCurrent(one) && session.answers.has(one.run)).reverse()
        .map(line);
}

/**
 * Scroll to the first card after a click on it, and again when its verdict comes.
 * @param pushedDown by the line that names the red cards
 */
function keepInView(first: Told, pushedDown: boolean) {
    const state = [first.run, first.stopped, session.answers.has(first.run),
        clicks.confirmed.has(first.run), pushedDown].join();
    if (first.run === clicks.last && state !== clicks.revealed)
        reveal(`#run-${first.run} .banner`);
    clicks.revealed = state;
}

/**
 * Every card that is read or was judged, the one that was clicked last on top. It needs no
 * passphrase: a window may have been closed.
 */
export function cardsAbove() {
    const newest = Math.max(0, ...offloads().map((one) => one.run));
    if (newest > clicks.newest)
        clicks.newest = clicks.last = newest;
    const rank = (one: Told) => one.run === clicks.last ? newest + 1 : one.run;
    const guided = guidedRun(); // its steps get the whole screen
    const shown = guided ? [guided]
        : offloads().filter(isCurrent).sort((a, b) => rank(b) - rank(a));
    const red = countedCards().filter((one) => colourOf(one) === "red");
    const namesRed = red.length > 0 && (shown.length !== 1 || red.some((one) => one !== shown[0]));
    const allGreen = red.length === 0 && !(writing.status.unfinished > 0) &&
        shown.every((one) => colourOf(one) === "green");
    const section = (one: Told) => {
        const answer = session.answers.get(one.run), path = pathOf(one, "disk");
        const card = (!one.pulled && diskOf(path)) || { name: nameOf(path) };
        return make("section", { id: "run-" + one.run }, soft(cardWords(card)),
            one.errand === "guided-offload" ? guidedCard(one) :
            make("div", { "aria-live": answer ? "polite" : "off" }, answer === undefined
                ? working(one, () => Object.assign(clicks, { last: one.run }))
                : colourOf(one) === "red" ? notYet(one, answer) : safe(one, answer, allGreen)));
    };
    if (shown.length > 0)
        keepInView(shown[0], namesRed);
    return [namesRed && make("p tape", { id: "red-cards" },
        say(_("%s: red tape stays on"), listed(red.map((one) => one.name)))), shown.map(section)];
}
