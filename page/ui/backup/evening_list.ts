// SPDX-License-Identifier: GPL-3.0-or-later
//
// The list of tonight's cards while they are backed up, each with its own state or verdict.

import { type Content, make } from "../../common/dom";
import { icon, type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { pageHead, small } from "../core/parts";
import { listed, named, say } from "../core/text";
import { type Run } from "../core/world";
import {
    colourOf, confirmedSteps, guidedRun, hasMovedOn, isFolder, isMakingProxies, isSameCard, rollOf,
    safeLine, stepOf, unsafeLine, verdictOf,
} from "../shoot/cards";
import { eveningOf } from "../shoot/evening";
import { adviceFor } from "./advice";
import { notYet, notYetTitle, runFacts } from "./card_parts";
import { chimeSwitch } from "./chime";

/** Whether the screen is about this very card, and not about the disks or the next card. */
function isActive(one: Run) {
    return isSameCard(one, guidedRun()) && (isMakingProxies(one) ||
        (!verdictOf(one) && Boolean(stepOf(one)?.roll)));
}

function waitingText(one: Run) {
    const step = isActive(one) ? stepOf(one)?.step : undefined;
    if (step === "return-card")
        return hasMovedOn(one) ? _("Verifying") : _("Put it in now");
    return step && step !== "pull-card" ? _("In the reader") : _("Copied, not yet verified");
}

function lookOf(one: Run): [string, Icon] {
    if (verdictOf(one) === undefined)
        return [isActive(one) ? "first" : "", "card"];
    return colourOf(one) === "red" ? ["red", "x"] : ["safe " + colourOf(one), "check"];
}

function stateText(one: Run) {
    const answer = verdictOf(one);
    if (answer === undefined)
        return waitingText(one);
    return colourOf(one) === "red"
        ? [make("strong", {}, unsafeLine([one])), adviceFor(one, answer)[0]]
        : safeLine(one);
}

function cardTile(one: Run) {
    const [look, sign] = lookOf(one);
    return make("li " + look, { "data-roll": rollOf(one) },
        make("div row", {}, icon(sign), make("b grow", {}, named(rollOf(one)))),
        make("div", {}, stateText(one)));
}

/** The top of the screen during an evening. The list takes the place of the step bar. */
export function eveningHead(one: Run, tool: Content, text?: Content) {
    const unsafe = eveningOf(one).filter((card) => colourOf(card) === "red");
    const cards = unsafe.filter((card) => !isFolder(card)).map(rollOf);
    return [pageHead(isActive(one) ? say(_("Backing up %s"), rollOf(one)) : _("Tonight's cards"),
        isActive(one) && runFacts(one), chimeSwitch(), tool),
    unsafe.length > 0 && notYet(cards.length > 0 ? say(_("Do not format yet: %s."), listed(cards))
        : notYetTitle(unsafe[0]), text),
    make("ul", { id: "evening", "aria-label": _("Tonight's cards") }, eveningOf(one).map(cardTile)),
    confirmedSteps(eveningOf(one)) && small(confirmedSteps(eveningOf(one)))];
}
