// SPDX-License-Identifier: GPL-3.0-or-later
//
// The steps in which the user unplugs the card and each disk (PAGE-4 to PAGE-7).

import { type Content, make } from "../../common/dom";
import { icon, type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { actions } from "../core/controls";
import { host } from "../core/host";
import { progressOf } from "../core/jobs";
import { messageText } from "../core/messages";
import { type Step } from "../core/offload";
import { folded, heading, pill, soft, wrong } from "../core/parts";
import { listed, named, say } from "../core/text";
import { type Run, world } from "../core/world";
import { colourOf, isFolder, isGuided, notesOf, rollOf } from "../shoot/cards";
import { justFinishedCard, lastCopyStep } from "../shoot/evening";
import { runningHead, runWarnings } from "./card_parts";
import { localFolderButton } from "./card_question";
import { replyButton } from "./questions";
import { replyToStep } from "./replies";

interface Instruction {
    title: Content;
    text?: Content;
    /** Appears if the command did not see the step happen. */
    problem?: string;
}

function returnOneOfSeveral(one: Run): Instruction {
    const last = justFinishedCard(one);
    return { title: say(_("Put the card %s in again, and choose it"), rollOf(one)),
        text: last && colourOf(last) !== "red" && !isFolder(last)
            ? say(_("First take out the card that was just verified. Its tape must say %s."),
                rollOf(last))
            : _("Each card is compared with its copies, and gets its own verdict."),
        problem: _("That is not one of the waiting cards, or its files have changed.") };
}

function instructionFor(one: Run, step: Step): Instruction {
    if (one.card && step.step === "return-card")
        return returnOneOfSeveral(one);
    switch (step.step) {
    case "pull-card":
        return { title: step.card ? _("Eject the card, and pull it out")
            : _("Eject the phone, disk or stick, and pull it out"),
        text: step.more
            ? say(_("Its tape must say %s: if not, correct the tape. Leave the reader empty until you are asked for a card."),
                rollOf(one))
            : _("Copying is finished. Now Safelight proves that the copies are really on the disks."),
        problem: _("The files can still be read. Did you pull out something else?") };
    case "pull-disk":
        return { title: say(_("Eject the disk “%s”, and pull out its cable"), step.keepers[0]),
            text: _("One disk at a time, in any order. Leave the USB stick with your key or kit plugged in."),
            problem: _("None of these keepers has disappeared. Try another disk.") };
    case "claim":
        if (!isGuided(one))
            return { title: _("Did you pull out each disk's cable?") };
        return { title: _("Are the cards out of the reader, and did you pull out each disk's cable?"),
            problem: _("A card can still be read. Take it out, and answer again.") };
    case "return-disk":
        return { title: say(_("Plug the disk “%s” in again"), listed(step.keepers)),
            text: step.keepers.length > 1
                ? _("Some keepers are on one disk, or were unplugged together, so they count as one. Unplug one disk at a time.")
                : _("If its cable is still in, pull it out first. Safelight continues when the disk is back.") };
    default:
        return { title: step.card ? _("Put the same card in again, and choose it")
            : _("Plug the phone, disk or stick in again, and choose the same folder"),
        problem: _("That is another card or folder, or its files have changed.") };
    }
}

export function howToEject() {
    return folded(_("How to eject"),
        make("p", {}, _("Windows: right-click on the drive in File Explorer, and choose “Eject”.")),
        world.choosesDisks &&
            make("p", {}, _("Mac: click on the eject symbol beside the drive's name in Finder.")));
}

function device(sign: Icon, name: Content, isAsked: boolean, state: Content) {
    return make(isAsked ? "div card device first" : "div card device", {}, icon(sign),
        make("b", {}, name), state);
}

/**
 * Each reply says that it is out. Only the last card is followed by the disks. The app sees it go,
 * so there the buttons are only for a user who is faster, or has pulled out something else.
 */
function pulledButtons(one: Run, step: Step) {
    const [main, other] = world.choosesDisks ? ["link", "link"] : ["main", ""];
    return [world.choosesDisks && pill(_("Safelight continues by itself"), "clock", "act"),
        step.step !== "pull-card" || !step.more
            ? replyButton(one, "yes", _("It is in my hand"), "yes", main)
            : actions(replyButton(one, "another-card", _("It is in my hand. I have another card"),
                "more", other),
            replyButton(one, "yes", _("It is in my hand. It is the last card"), "yes", main))];
}

/** PAGE-15 */
function claimButtons(one: Run) {
    return make("div actions claim", {},
        replyButton(one, "yes", _("Yes, everything was pulled out"), "yes", "main large"),
        replyButton(one, "no", _("No, or I am not sure"), "no", "large"));
}

function wasPulled(one: Run) {
    return lastCopyStep(one)?.step === "pull-card";
}

function devices(one: Run, step: Step) {
    const { keepers, unplugging } = notesOf(one);
    const pulls = step.step === "pull-card" || step.step === "pull-disk";
    const asked = pulls ? step.keepers.slice(0, 1) : step.keepers;
    const action = () => !pulls ? host.hands?.plugIn(asked) || pill(_("Plug it in"), "clock", "act")
        : one.step_answered ? pill(_("Keep it out"), "clock", "act")
            : (asked.length > 0 ? host.hands?.unplug(asked) : host.hands?.pullCard()) ||
                pulledButtons(one, step);
    const stateOf = (name: string) => ({
        next: pill(_("Not yet"), "clock"), back: pill(_("Out and back"), "check"),
        dropped: pill(_("Does not count"), "x", "bad"), unknown: "",
    })[unplugging.get(name) ?? "unknown"];
    const names = new Set([...keepers.map((to) => to.name), ...step.keepers]);
    const isCardOut = step.step === "pull-disk" || progressOf(one).task !== "read-back";
    return make("div devices", {},
        ((!one.card && wasPulled(one)) || asked.length === 0) &&
        device("card", say(_("Card %s"), rollOf(one)), asked.length === 0,
            asked.length === 0 ? action() : isCardOut && pill(_("Keep it out"), "check")),
        [...names].map((name) => device("disk", named(name), asked.includes(name),
            !asked.includes(name) ? stateOf(name) : action())));
}

function tooFewLeft(one: Run, step: Step) {
    const { keepers, unplugging } = notesOf(one);
    const left = keepers.filter(({ name }) => unplugging.get(name) !== "dropped").length;
    return isGuided(one) && left < keepers.length && left <= step.need &&
        _("Too few disks count, so this attempt cannot make the card safe. Stop, and try again.");
}

function diskNotFound(one: Run, step: Step) {
    const text = say(_("“%s” is not back yet: check the name on the disk, and its cable."),
        listed(step.keepers));
    if (!world.choosesDisks)
        return actions(soft(text), replyButton(one, "yes", _("Try again"), "yes"));
    const { stepNumber, diskChosenAt } = notesOf(one);
    return [stepNumber > diskChosenAt ? wrong(text)
        : soft(text, " ", _("If both are right, choose the disk again.")),
    host.backup.diskChooser("")];
}

function skipButton(one: Run, step: Step) {
    if (one.card && step.step === "return-card")
        return replyButton(one, "no", make("span", {},
            say(_("Skip %s: it will not be safe to format"), rollOf(one))), "no", "link");
    if (step.step === "pull-card")
        return world.choosesDisks && (!step.card || step.again) &&
            localFolderButton(() => replyToStep(one, "local"));
    return step.step !== "claim" && step.keepers.length > 0 &&
        replyButton(one, "no", _("Skip these keepers: they will not count"), "no", "link");
}

/** @param head gets the button that stops the run */
export function unpluggingView(one: Run, step: Step,
    head = (stop: Content): Content => runningHead(one, 2, stop)) {
    const { title, text, problem } = instructionFor(one, step);
    const refusal = step.problem_message ? messageText(step.problem_message) : problem;
    const waits = step.step === "return-disk";
    const listens = !one.stopped && (waits ? !notesOf(one).queued : !one.step_answered);
    return [head(listens
        ? replyButton(one, "give-up", _("Stop for now"), "stop") : soft(_("One moment."))),
    make("div stack", { id: listens ? "at-step-" + step.step : "at-looking" },
        make("div instruction", {}, heading(title, true), soft(text)),
        wrong((listens && step.again && refusal) || tooFewLeft(one, step)),
        listens && step.step === "return-card" && host.backup.returnedCardChooser(one),
        listens && waits && step.again && diskNotFound(one, step),
        step.step === "claim" ? listens && claimButtons(one)
            : !(one.card && step.step === "return-card") && devices(one, step),
        make("div actions step-help", {}, howToEject(), listens && skipButton(one, step))),
    isGuided(one) && runWarnings(one)];
}
