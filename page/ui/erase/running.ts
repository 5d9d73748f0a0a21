// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of a card that is being erased, or a disk that is being tested, and its result. It
// needs no key, and also appears behind the lock.

import { type Content, make } from "../../common/dom";
import { _, locale } from "../../common/language";
import { type Answer, type AnswerOf, type Progress } from "../core/answers";
import { banner } from "../core/banner";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { progressOf, resultOf } from "../core/jobs";
import { failedWith, problemOf } from "../core/messages";
import { big, heading, progressRow, soft, warning } from "../core/parts";
import { nameOf, pathOf } from "../core/paths";
import { poll } from "../core/poll";
import { stopButton } from "../core/progress";
import { amount, clockTime, facts, named, say } from "../core/text";
import { type Run, world } from "../core/world";

export function eraseRun() {
    return world.runs.filter((one) => ["erase", "test-capacity"].includes(one.errand)).pop();
}

export function titleOf(one: Run) {
    return facts(one.errand === "erase" ? _("Erase a card or disk") : _("Test a new disk"),
        named(nameOf(pathOf(one, "disk"))));
}

export function hasPassed(one: Run) {
    const answer = resultOf<"erase">(one);
    return answer?.exit === 0 && answer.tested;
}

export function needsUser(one: Run) {
    return one.ended || /pull|plug|list/.test(progressOf(one).task ?? "");
}

export function aboutSeconds(seconds: number) {
    const [unit, size] = seconds > 7200 ? ["hour", 3600] : ["minute", 60];
    return say(_("About %s."), new Intl.NumberFormat(locale(),
        { style: "unit", unit, unitDisplay: "long" }).format(Math.ceil(seconds / size)));
}

export function demandedCardWarning() {
    return warning(_("Do not erase a card that somebody has demanded. In some countries, erasing it is a crime."));
}

function progressView({ task, done_bytes: done = 0, all_bytes: all = 0, bytes_s: speed }:
    Progress) {
    const isWriting = task === "write";
    const left = Math.max(all - done, 0) + (isWriting ? all : 0);
    return [progressRow(isWriting ? _("Writing") : _("Verifying"), done, all,
        facts(say(_("%s of %s"), amount(done), amount(Math.max(all, done))),
            left > 0 && Boolean(speed) && aboutSeconds(left / (speed ?? 1)))),
    big(_("Leave it plugged in."))];
}

function stepView(at: Progress): Content {
    switch (at.task) {
    case "first-pull":
        return [heading(_("Eject it, and pull it out"), true),
            big(_("This shows that you chose the card or disk, and not a folder on this computer.")),
            soft(_("Safelight continues by itself. If it does not, stop, and choose again."))];
    case "pull":
        return [heading(_("Eject it, and pull it out"), true),
            big(_("Then Safelight verifies what is really on it."))];
    case "first-plug":
    case "plug":
        return [heading(_("Plug it in again"), true),
            big(_("Safelight continues by itself.")), host.erase.chooserFor?.(at.task)];
    case "list":
        return [heading(_("Choose it once more"), true),
            big(_("This lets Safelight look for hidden files.")), host.erase.chooserFor?.(at.task)];
    case "write":
    case "read-back":
        return progressView(at);
    default:
        return [big(_("Leave it plugged in.")), make("progress", { "aria-hidden": "true" })];
    }
}

export function notErasedBanner(isTest: boolean, answer: Answer) {
    const title = failedWith(answer, "erase-counterfeit") ? _("Counterfeit or worn out")
        : isTest ? _("Not tested") : _("Not erased");
    return [banner({ colour: "red", title, lines: [!isTest &&
        _("Footage that was on it may still be recovered.")] }, { id: "erase-result" }),
    make("div box", {}, problemOf(answer))];
}

function resultView(one: Run, answer: AnswerOf<"erase">) {
    const size = facts(named(clockTime(one.ended_s * 1000)),
        say(_("Written and verified: %s."), amount(answer.bytes)));
    const condition = _("You confirmed that you formatted it, chose its top folder, and saw only one drive.");
    const title = answer.erased ? _("Erased") : _("The disk passed the test");
    return [banner({ colour: "green", title, lines: [size, condition] }, { id: "erase-result" }),
    answer.erased && [big(_("Eject it. If it is a card, format it in the camera before you use it.")),
        soft(_("A laboratory may still find traces in flash memory, and an examiner can see that it was erased.")),
        demandedCardWarning()]];
}

export async function dismiss(one: Run) {
    await host.post("/forget", { run: one.run });
    host.erase.release?.();
    await poll();
}

/** @param done is called when the user has read the result */
export function eraseView(one: Run, done: () => unknown): Content {
    const isTest = one.errand !== "erase", answer = resultOf<"erase">(one), at = progressOf(one);
    const title = heading(titleOf(one));
    if (answer)
        return [title, hasPassed(one) ? resultView(one, answer) : notErasedBanner(isTest, answer),
        actions(button("continue", _("Continue"), () => dismiss(one).then(done), "main"))];
    return [title, make("div stack", { id: "erase-step", "data-task": at.task }, stepView(at)),
        actions(stopButton(one))];
}
