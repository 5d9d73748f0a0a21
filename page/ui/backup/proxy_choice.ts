// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks, on a card's form, whether its backup also makes proxy clips, and says how long that takes.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { host } from "../core/host";
import { begin, ending } from "../core/jobs";
import { isLocked } from "../core/messages";
import { type ProxyEstimate } from "../core/offload";
import { small } from "../core/parts";
import { draw } from "../core/screen";
import { session, sessionState } from "../core/session";
import { amount, named, say } from "../core/text";
import { world } from "../core/world";
import { offloads, verdictOf } from "../shoot/cards";
import { sendsAbroad } from "../shoot/film_facts";
import { keysInUse } from "../shoot/tasks_of_kits";
import { duration } from "./pace";

/** It outlasts a lock. The app also stores it beside the kit. */
let lastAnswer: boolean | undefined;

interface Estimating {
    identity: unknown;
    ended: boolean;
    estimate?: ProxyEstimate;
}

/** By the card's path. */
const estimates = sessionState(() => new Map<string, Estimating>());

/** Absent until the crew has chosen. */
export function proxyAnswer() {
    return lastAnswer;
}

/** A window that was opened again has lost the answer, but knows the evening's backups. */
export function wantsProxies() {
    return lastAnswer ?? (sendsAbroad(session.key ? keysInUse(session.key) : []) ||
        offloads().some((one) => verdictOf(one)?.proxies));
}

export function setWantsProxies(wanted: boolean | undefined) {
    lastAnswer = wanted;
    // A box that was once clicked no longer follows its attribute.
    for (const box of document.querySelectorAll<HTMLInputElement>(".proxy-choice input"))
        box.checked = wantsProxies();
    draw();
}

/** Only safelight.exe is always guided, and it refuses the option. */
function isAvailable(estimate?: ProxyEstimate) {
    return !world.guided && estimate?.available !== false;
}

function hasWork(estimate: ProxyEstimate) {
    return estimate.bytes > 0;
}

/** A backup never waits for the estimate. */
export function shouldMakeProxies(path: string) {
    const estimate = estimates().get(path)?.estimate;
    return wantsProxies() && isAvailable(estimate) && (!estimate || hasWork(estimate));
}

function estimateOnce(path: string, identity: unknown) {
    const known = estimates().get(path), state: Estimating = { identity, ended: false };
    if (known && known.identity === identity)
        return known;
    estimates().set(path, state);
    if (isAvailable())
        begin("estimate-proxies", { disk: path }).then(ending).then((answer) => {
            Object.assign(state, { ended: true, estimate: answer.shrink });
            draw();
        });
    return state;
}

function costText({ estimate, ended }: Estimating) {
    if (estimate)
        return say(_("The card stays in for about %s after its backup. To send: about %s."),
            duration(estimate.seconds), amount(estimate.bytes));
    return ended ? _("The time is not known. You can stop at any moment.")
        : _("Calculating the time.");
}

function unsupportedNote({ unsupported = [] }: Partial<ProxyEstimate> = {}) {
    return wantsProxies() && unsupported.length > 0 && make("div", { id: "unsupported-clips" },
        make("p", {}, say(
            _("Clips that this computer cannot shrink: %s. Set the camera to record proxy clips."),
            unsupported.length)),
        !isLocked() && make("ul card-names", { tabindex: 0, "aria-label": _("Names on the card") },
            unsupported.map(({ path }) => make("li", {}, named(path.replace(/.*\//, ""))))));
}

/**
 * @param identity changes when another card may be at this path
 * @param hasClips a guess, so that no button moves when the estimate comes
 */
export function proxyChoice(path: string, identity: unknown, hasClips: boolean) {
    const state = estimateOnce(path, identity), { estimate } = state;
    const onchange = ({ target }: { target: HTMLInputElement }) => setWantsProxies(target.checked);
    const isNeeded = estimate ? hasWork(estimate) : hasClips;
    if (!isNeeded && !hasClips)
        return unsupportedNote(estimate);
    if (isNeeded && !isAvailable(estimate))
        return make("p proxy-choice", {},
            make("b", {}, _("Proxy clips for sending abroad cannot be made here")),
            small(host.backup.proxyRemedy()));
    // After a wrong guess the box keeps its place, or "Yes" would move from under the pointer.
    return [make(isNeeded ? "label check proxy-choice" : "label check proxy-space", {},
        make("input", { type: "checkbox", autocomplete: "off", checked: wantsProxies(), onchange }),
        make("span", {}, make("b", {}, _("Also make small proxy clips to send abroad")),
            small(costText(isNeeded ? state : { identity, ended: false })))),
    unsupportedNote(estimate)];
}
