// SPDX-License-Identifier: GPL-3.0-or-later
//
// The questions of `offload --unplug` before it copies (PAGE-8), for the app and for Windows.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { type Step, type StepReply } from "../core/offload";
import { big, heading, small, soft, warning, wrong } from "../core/parts";
import { draw } from "../core/screen";
import { amount, facts, listed, say } from "../core/text";
import { warningsOf } from "../core/warnings";
import { type Run, world } from "../core/world";
import { hasMovedOn, notesOf, stepOf } from "../shoot/cards";
import { cardNotices, runningHead, runWarnings } from "./card_parts";
import { copyingView, pauseButton } from "./copying";
import { afterVerdictView, nextCardView } from "./evening_steps";
import { duration, expectedPaces } from "./pace";
import { replyToStep } from "./replies";
import { unpluggingView } from "./unplugging";

const UNPLUG_S = 60; // for each disk

/** @param seconds at least, and at most */
function timeRange(seconds: number[]) {
    const [least, most] = seconds.map(duration);
    return least === most ? say(_("About %s."), most) : say(_("From %s to %s."), least, most);
}

function estimate(step: Step) {
    const disks = step.keepers.length ||
        Math.max(step.need + 1, world.disks.filter((disk) => disk.keepers > 0).length);
    const unplug = UNPLUG_S * (disks + 1), { copyPace, readPace, isGuess } = expectedPaces();
    const phase = (what: string, seconds: number[]) =>
        make("div", {}, make("b", {}, timeRange(seconds)), small(what));
    return make("section card stack", { id: "estimate" }, make("div three", {},
        phase(_("Safelight copies the card. You can walk away."),
            copyPace.map((pace) => step.bytes / pace)),
        phase(_("You unplug the card and each disk once."), [unplug, unplug]),
        phase(_("Safelight reads everything back. You can walk away."),
            readPace.map((pace) => (step.bytes + disks * step.bytes_each) / pace))),
    small(isGuess ? _("These times are a guess. Safelight measures the speed when it starts.")
        : _("These times follow the speed of the last card."), " ",
    say(_("Each disk needs %s of free space."), amount(step.bytes_each)), " ",
    _("Connect the laptop to power. Leave its lid open, and this page in front.")));
}

export function replyButton(one: Run, does: string, text: Content, reply: StepReply, kind = "") {
    return button(does, text, () => replyToStep(one, reply), kind);
}

function questionPanel(title: Content, ...content: Content[]) {
    return make("section card card-question", {}, make("h2 title", {}, title), content);
}

function wholeCardQuestion(step: Step) {
    return questionPanel(_("Is this the whole card?"),
        wrong(step.again && _("Choose the card itself, not a folder on it.")),
        make("p", {}, _("Compare this with what the camera shows.")),
        make("b", { id: "card-counts" }, facts(step.clips > 0 && say(_("Clips: %s"), step.clips),
            say(_("Files: %s"), step.files), amount(step.bytes))), host.backup.listing());
}

function oneDriveQuestion() {
    return questionPanel(_("Did the card appear as one drive?"),
        make("p", {}, _("Some recorders divide a card into two drives. Formatting erases both.")),
        make("p", {}, _("If the computer offered to format a second drive, refuse, and answer no here.")));
}

function bothQuestions(one: Run, step: Step) {
    const yes = () => {
        notesOf(one).questions = "yes-to-both";
        return replyToStep(one, "yes");
    };
    const no = () => {
        notesOf(one).questions = "one-by-one";
        draw();
    };
    return [make("div two", {}, wholeCardQuestion(step), oneDriveQuestion()),
        actions(button("yes", _("Yes to both: back up this card"), yes, "main large"),
            button("not-both", _("No, or I am not sure"), no, "large"), folderReply(one)),
        estimate(step)];
}

function folderReply(one: Run) {
    return replyButton(one, "folder", _("It is a phone or a USB stick, not a camera card"),
        "folder", "link");
}

function missingDisks(one: Run, step: Step) {
    return [questionPanel(_("Plug in the missing disks"),
        warning(say(_("Not connected or unreachable: %s."), listed(step.keepers))),
        world.choosesDisks && make("p", {},
            _("No free socket? Use a USB hub. The card and the stick with your kit or key must stay plugged in.")),
        step.again && make("p", {}, world.choosesDisks
            ? _("These keepers are still missing. Choose their disks.")
            : _("The disk is not found. Check its cable, and try again.")),
        host.backup.diskChooser("main")),
    actions(replyButton(one, "yes", _("They are plugged in"), "yes"),
        replyButton(one, "no", _("Continue without them"), "no")),
    soft(say(_("A safe card needs %s disks."), step.need + 1), " ",
        _("This page cannot reach a keeper on a server. A Linux computer can fill it later."))];
}

/** The command has listed the card, so a user who wants to change its files must start again. */
function noticesQuestion(one: Run, notices: Content) {
    const accept = () => {
        notesOf(one).acceptedNotices = true;
        draw();
    };
    return [notices, actions(replyButton(one, "not-now", _("Do not back up yet"), "stop", "large"),
        button("accept-notices", _("Back it up as it is"), accept, "large"))];
}

function currentQuestion(one: Run, step: Step) {
    const yes = (text: string) => replyButton(one, "yes", text, "yes", "main large");
    if (step.step === "connect")
        return missingDisks(one, step);
    const notices = step.step === "source" && cardNotices(warningsOf(one));
    if (notices && !notesOf(one).acceptedNotices)
        return noticesQuestion(one, notices);
    if (step.step === "begin")
        return [heading(_("This is how long it takes")), estimate(step),
            actions(yes(_("Back up this card")))];
    if (step.step === "one-drive")
        return [oneDriveQuestion(), actions(yes(_("Yes, exactly one drive")),
            replyButton(one, "no", _("No, or I am not sure"), "no", "large")),
        soft(_("If you answer no, the card is copied, but it will not be safe to format."))];
    if (notesOf(one).questions !== "one-by-one")
        return bothQuestions(one, step);
    return [wholeCardQuestion(step), actions(!step.again && yes(_("Yes, I chose the card itself")),
        replyButton(one, "choose-again", _("No: choose again"), "stop",
            step.again ? "main large" : "large")),
    actions(replyButton(one, "no", _("It is only a part of the card. Copy it anyway"), "no",
        "link"), folderReply(one))];
}

/** The question, the instruction or the progress of a guided offload. */
export function guidedView(one: Run) {
    const step = stepOf(one);
    if (one.card && one.verdict !== undefined)
        return afterVerdictView(one);
    if (step && !["connect", "source", "one-drive", "begin", "next-card"].includes(step.step))
        return hasMovedOn(one) || step.step === "eject" ? copyingView(one)
            : unpluggingView(one, step);
    if (step?.step === "begin" && one.step_answered)
        return copyingView(one);
    if (step === undefined || one.step_answered || one.stopped)
        return [runningHead(one, 0, pauseButton(one)), make("section card stack",
            { id: "at-looking" }, big(_("Safelight is looking at the card and the disks.")),
            make("progress", { "aria-hidden": "true" }))];
    if (step.step === "next-card")
        return nextCardView(one, step);
    return [runningHead(one, 0, replyButton(one, "back", _("Back"), "stop")),
        make("div stack", { id: "at-step-" + step.step }, currentQuestion(one, step)),
        runWarnings(one)];
}
