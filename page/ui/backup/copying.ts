// SPDX-License-Identifier: GPL-3.0-or-later
//
// The progress of a backup, from the card to each keeper.

import { make, makeSvg } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "../core/controls";
import { host } from "../core/host";
import { progressOf } from "../core/jobs";
import { big, pill, small, soft, tile, warning } from "../core/parts";
import { poll } from "../core/poll";
import { isSlow, keepInFrontNote, timeLeft } from "../core/progress";
import { amount, named, percent, say } from "../core/text";
import { warningsOf } from "../core/warnings";
import { type Run } from "../core/world";
import { isFolder, isGuided, notesOf, rollOf, stepOf } from "../shoot/cards";
import { keeperBars } from "../shoot/keeper_rows";
import { cardNotices, cardPicture, redCardsStripe, runningHead, runWarnings } from "./card_parts";
import { otherCardNote } from "./evening_steps";
import { nextStepsNote, rememberPace, SLOW_KINDS, slowNotes } from "./pace";

function wires(count: number) {
    const wire = (_unused: unknown, i: number) => {
        const y = 100 * (i + 0.5) / count;
        return makeSvg("path", { d: `M0 50C55 50 45 ${y} 97 ${y}` });
    };
    return make("div wires", {}, makeSvg("svg",
        { viewBox: "0 0 100 100", preserveAspectRatio: "none", "aria-hidden": "true" },
        Array.from({ length: count }, wire)));
}

/** The camera's proxy clips go first, as a roll of their own. Their bytes are not the card's. */
function isCopyingProxies(one: Run) {
    return progressOf(one).roll === rollOf(one) + "-proxies";
}

/** The share of the current task that is done. */
export function shareDone(one: Run) {
    const { read_bytes: read, done_bytes: done = 0, all_bytes: all = 0, task } = progressOf(one);
    return all > 0 && !isCopyingProxies(one)
        ? (task === "offload" ? read ?? done : done) / all : 0;
}

function hasStalled(one: Run) {
    const at = progressOf(one);
    return isSlow(String(one.run), (at.keepers ?? []).reduce((sum, to) => sum + to.done_bytes,
        (at.read_bytes ?? 0) + (at.done_bytes ?? 0) + (at.checked_bytes ?? 0)));
}

function readBackRows(one: Run) {
    const { keepers, unplugging } = notesOf(one);
    return keepers.map(({ name }) => make("div row keeper-bar", {}, tile("disk"),
        make("b grow", {}, named(name)), unplugging.get(name) === "dropped"
            ? pill(_("Does not count"), "x", "bad") : pill(_("Verifying"), "clock", "act")));
}

export function pauseButton(one: Run) {
    return one.stopped ? soft(_("Stopping in a few seconds."))
        : button("stop", _("Stop for now"), () => host.post("/stop", { run: one.run }).then(poll));
}

function cameraProxiesView(one: Run) {
    return [runningHead(one, 1, pauseButton(one), _("Leave everything plugged in.")),
        redCardsStripe(one), make("section card stack", { id: "at-copying" },
            big(_("The camera's proxy clips are copied first. The whole card follows.")),
            make("progress", { "aria-hidden": "true" })), runWarnings(one), keepInFrontNote()];
}

export function copyingView(one: Run) {
    if (isCopyingProxies(one) && !hasStalled(one))
        return cameraProxiesView(one);
    const at = progressOf(one), share = shareDone(one), all = at.all_bytes ?? 0;
    const step = stepOf(one), readsBack = isGuided(one) && step?.step !== "begin";
    const verifies = readsBack || at.task === "read-back" ||
        (!isGuided(one) && (at.task === "send" || (at.task === "offload" && share === 1)));
    const stalled = hasStalled(one), rows = readsBack ? readBackRows(one) : keeperBars(one);
    if (!stalled)
        rememberPace(at);
    return [runningHead(one, verifies ? 2 : 1, pauseButton(one), readsBack
        ? _("Safelight reads everything back. You can walk away.")
        : _("Leave everything plugged in.")),
    redCardsStripe(one), otherCardNote(one),
    stalled && warning(isFolder(one) ? _("A disk is not responding. It may be in sleep mode.")
        : _("A keeper or the card is not responding. It may be in sleep mode."), " ",
    _("Leave everything plugged in. Safelight keeps trying.")),
    at.task === "reread" &&
        soft(_("This card was started before. First it is compared with what was copied.")),
    at.task === "update-read-back" &&
        soft(_("Safelight now also verifies the rolls that an update has copied.")),
    slowNotes(one),
    make("section card copy-flow", { id: readsBack ? "at-reading-back" : "at-copying" },
        make("div source", {}, cardPicture(rollOf(one)), make("p huge", {}, percent(share)),
            make("b", {}, !stalled && timeLeft(at) && [_("Time left:"), timeLeft(at)]),
            all > 0 && small(say(_("%s of %s"), amount(share * all), amount(all)))),
        rows.length > 0 && [wires(rows.length), make("div col", {}, rows)]),
    step?.step === "begin" && nextStepsNote(step),
    // The card's form may have shown an older listing.
    !isGuided(one) && cardNotices(warningsOf(one)),
    runWarnings(one, ...SLOW_KINDS), keepInFrontNote()];
}
