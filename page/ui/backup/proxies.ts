// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a verdict shows of its card's proxy clips: their progress, and then those that are missing.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Progress } from "../core/answers";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { answerOf } from "../core/jobs";
import { type Key } from "../core/keys";
import { details, isLocked, messageLines } from "../core/messages";
import { type ProxyProblem, type Verdict } from "../core/offload";
import { pill, progressRow, small, warning } from "../core/parts";
import { poll } from "../core/poll";
import { keepInFrontNote, timeLeft } from "../core/progress";
import { APART, facts, listed, named, percent, say } from "../core/text";
import { type Run } from "../core/world";
import { isMakingProxies, offloads, rollOf, verdictOf } from "../shoot/cards";
import { eveningOf } from "../shoot/evening";
import { step, type Task } from "../shoot/task_list";
import { setWantsProxies } from "./proxy_choice";

/** Names every card that has its verdict, but is still being read. */
export function cardsInUseNote() {
    const names = offloads().filter(isMakingProxies).map(rollOf);
    return names.length > 0 && make("div", { id: "cards-in-use" }, warning(say(
        _("Still in use for proxy clips: %s. Leave the card and the disks plugged in."),
        listed(names))));
}

function proxyProgressRow(one: Run) {
    const at = answerOf<Progress>(one.later_progress ?? "");
    const { done_bytes: done = 0, all_bytes: all = 0 } = at;
    // Storing counts other bytes, so its bar would seem to start again.
    return one.stopped || (at.task ?? "proxies") !== "proxies"
        ? make("div progress-row", {}, make("b", {}, _("Storing the finished proxy clips")),
            make("progress", { "aria-hidden": "true" }))
        : progressRow(_("Making proxy clips"), done, all,
            facts(all > 0 && percent(done / all), timeLeft(at)));
}

export function proxyProgress(one: Run) {
    const stop = () => host.post("/stop", { run: one.run }).then(poll);
    return isMakingProxies(one) && make("section card stack", { id: "at-making-proxies" },
        proxyProgressRow(one), actions(!one.stopped && button("stop", _("Stop for now"), stop),
            small(one.stopped ? _("This can take a few minutes.")
                : eveningOf(one).every(verdictOf) ? _("Stopping does not change the verdict.")
                : _("If you stop, the cards without a verdict must be backed up again.")),
            keepInFrontNote()));
}

/** Comes before the task to format the card, because a kit cannot read the stored originals. */
export function resumeProxiesTask(one: Run, answer: Verdict, key?: Key): Task | false {
    const resume = () => {
        setWantsProxies(true);
        return key && host.backup.retry(one, key);
    };
    if (answer.proxies?.stopped && answer.shrink?.available === false)
        return step("proxies", _("Proxy clips for sending abroad cannot be made here"),
            host.backup.proxyRemedy());
    return Boolean(answer.proxies?.stopped) && { ...step("proxies",
        say(_("The proxy clips of %s are not finished. If you need them, do this before you format"),
            rollOf(one)), one.pulled && [_("Put the card in again."), " "],
        _("Back up the card again with the same name. It is verified again, and the proxy clips continue.")),
    tool: key && !one.pulled && button("resume-proxies", _("Continue the proxy clips"), resume) };
}

function missingCount({ proxies }: Verdict) {
    const count = proxies?.without?.filter((clip) => !clip.unshrunk).length ?? 0;
    return count > 0 && say(_("Without a proxy clip: %s"), count);
}

function clipList(title: Content, clips: ProxyProblem[]) {
    return clips.length > 0 && make("div", {}, make("b", {}, title),
        !isLocked() && make("ul card-names", { tabindex: 0, "aria-label": _("Names on the card") },
            clips.map(({ path }) => make("li", {}, named(path)))),
        messageLines(clips.map((clip) => clip.text_message)));
}

export function proxyResults(roll: string, { proxies, number }: Verdict) {
    const { made, stopped, without = [], incomplete = [] } = proxies ?? {};
    const missing = without.filter((clip) => !clip.unshrunk);
    const large = without.filter((clip) => clip.unshrunk);
    return made !== undefined && made + without.length > 0 &&
        make("section card stack proxy-results", {},
            make("h2", {}, named(roll), APART, say(_("Proxy clips made: %s"), made)),
            clipList(say(_("Without a proxy clip: %s"), missing.length), missing),
            !stopped && missing.length > 0 && small(say(
                _("Their originals go later. If they are urgent, send once as usual, and then again with the roll %s ticked. For the next cards, set the camera to record proxy clips."),
                number)),
            clipList(say(_("Not made smaller, but among the first to send: %s"), large.length),
                large),
            clipList(say(_("With an incomplete proxy clip: %s"), incomplete.length), incomplete),
            details([...without, ...incomplete].map((clip) => clip.text_message.text)));
}

/** For a card's row below another card. */
export function proxyPill(one: Run, answer: Verdict) {
    return isMakingProxies(one) ? pill(_("Still in use: leave it in"), "clock", "warn")
        : missingCount(answer) && pill(missingCount(answer), "alert");
}
