// SPDX-License-Identifier: GPL-3.0-or-later
//
// The questions of `offload --unplug` before it copies (PAGE-8). They appear only if the card's
// form has not answered them.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { type Step, type StepReply } from "../core/offload";
import { big, soft, warning, wrong } from "../core/parts";
import { poll } from "../core/poll";
import { preparationBar } from "../core/progress";
import { amount, facts, listed, say } from "../core/text";
import { warningsOf } from "../core/warnings";
import { type Run, world } from "../core/world";
import { type CardAnswer, hasMovedOn, notesOf, stepOf } from "../shoot/cards";
import { cardNotices, runningHead, runWarnings } from "./card_parts";
import { cardQuestion, localFolderButton, questionForm } from "./card_question";
import { copyingView, pauseButton } from "./copying";
import { afterVerdictView, nextCardView } from "./evening_steps";
import { answerAt, replyToStep } from "./replies";
import { unpluggingView } from "./unplugging";

export function replyButton(one: Run, does: string, text: Content, reply: StepReply, kind = "") {
    return button(does, text, () => replyToStep(one, reply), kind);
}

function questionPanel(title: Content, ...content: Content[]) {
    return make("section card card-question", {}, make("h2 title", {}, title), content);
}

function cardContents(one: Run, step: Step) {
    return [cardNotices(warningsOf(one)),
        make("b", { id: "card-counts" }, facts(step.clips > 0 && say(_("Clips: %s"), step.clips),
            say(_("Files: %s"), step.files), amount(step.bytes))), host.backup.listing()];
}

function wholeCardQuestion(one: Run, step: Step) {
    return questionPanel(_("Is this the whole card?"),
        wrong(step.again && _("Choose the card itself, not a folder on it.")),
        make("p", {}, _("Compare this with what the camera shows.")), cardContents(one, step));
}

function oneDriveQuestion() {
    return questionPanel(_("Did the card appear as one drive?"),
        make("p", {}, _("Some recorders divide a card into two drives. Formatting erases both.")),
        make("p", {}, _("If the computer offered to format a second drive, refuse, and answer no here.")));
}

function missingDisks(one: Run, step: Step) {
    return [questionPanel(_("Plug in more disks"),
        make("p", {}, say(_("A safe card needs %s disks."), step.need + 1), " ",
            _("Leave the others in their safe place.")),
        warning(say(_("Not connected or unreachable: %s."), listed(step.keepers))),
        world.choosesDisks && make("p", {},
            _("No free socket? Use a USB hub. The card and the stick with your kit or key must stay plugged in.")),
        step.again && make("p", {}, world.choosesDisks
            ? _("These keepers are still missing. Choose their disks.")
            : _("The disk is not found. Check its cable, and try again.")),
        host.backup.diskChooser("main")),
    actions(replyButton(one, "yes", _("They are plugged in"), "yes"),
        replyButton(one, "no", _("Continue without them"), "no")),
    soft(_("This page cannot reach a keeper on a server. A Linux computer can fill it later."))];
}

function wholeQuestion(one: Run, step: Step) {
    const answer = (reply: CardAnswer["reply"]) => {
        notesOf(one).answer = answerAt(step, reply);
        return poll();
    };
    return make("section card", {}, questionForm("question", () => answer("yes"),
        cardContents(one, step), cardQuestion(answer)));
}

function currentQuestion(one: Run, step: Step) {
    const yes = (text: string) => replyButton(one, "yes", text, "yes", "main large");
    if (step.step === "connect")
        return missingDisks(one, step);
    if (step.step === "one-drive")
        return [oneDriveQuestion(), actions(yes(_("Yes, exactly one drive")),
            replyButton(one, "no", _("No, or I am not sure"), "no", "large")),
        soft(_("If you answer no, the card is copied, but it will not be safe to format."))];
    if (notesOf(one).answer?.reply !== "unsure")
        return wholeQuestion(one, step);
    return [wholeCardQuestion(one, step),
        actions(!step.again && yes(_("Yes, I chose the card itself")),
            replyButton(one, "choose-again", _("No: choose again"), "stop",
                step.again ? "main large" : "large")),
        actions(replyButton(one, "no", _("It is only a part of the card. Copy it anyway"), "no",
            "link"), replyButton(one, "folder",
            _("It is a phone, disk or USB stick, not a camera card"), "folder", "link"),
        world.choosesDisks && localFolderButton(() => replyToStep(one, "local")))];
}

/** The question, the instruction or the progress of a guided offload. */
export function guidedView(one: Run) {
    const step = stepOf(one);
    if (one.card && one.verdict !== undefined)
        return afterVerdictView(one);
    if (step && !["connect", "source", "one-drive", "begin", "next-card"].includes(step.step))
        return hasMovedOn(one) || step.step === "eject" ? copyingView(one)
            : unpluggingView(one, step);
    if (step?.step === "begin")
        return copyingView(one);
    if (step === undefined || one.step_answered || one.stopped)
        return [runningHead(one, 0, pauseButton(one)), make("section card stack",
            { id: "at-looking" }, big(_("Safelight is looking at the card and the disks.")),
            preparationBar(one))];
    if (step.step === "next-card")
        return nextCardView(one, step);
    return [runningHead(one, 0, replyButton(one, "back", _("Back"), "stop")),
        make("div stack", { id: "at-step-" + step.step }, currentQuestion(one, step)),
        runWarnings(one)];
}
