// SPDX-License-Identifier: GPL-3.0-or-later
//
// The steps and the verdict of `offload --unplug`, for the app and for the window on Windows. Each
// of them supplies a `stepHost`: app/offload_steps.js and window_guided.js.

import { make } from "../../common/dom";
import { _, locale } from "../../common/language";
import { button } from "../core/controls";
import { host } from "../core/host";
import { progressOf } from "../core/jobs";
import { big, heading, progressRow, soft, warning, wrong } from "../core/parts";
import { poll } from "../core/poll";
import { stopButton, timeLeft } from "../core/progress";
import { amount, APART, listed, named, say } from "../core/text";
import { type Told } from "../core/told";
import { world } from "../core/world";
import { colourOf, isFolder, moveAdvice, redTape, safeLine, timeOf, working } from "./card";

/** a word, or a disk that was chosen */
export type Reply = (reply: string | Told) => any;
type Chooser = (words?: string, kind?: string) => any;
type StepView = (step: Told, reply: Reply, chooser: Chooser) => any[];

const UNPLUG_S = 60; // for each disk

function duration(seconds: number) {
    const hours = seconds > 90 * 60;
    return new Intl.NumberFormat(locale(),
        { style: "unit", unit: hours ? "hour" : "minute", unitDisplay: "long" })
        .format(hours ? Math.ceil(seconds / 1800) / 2 : Math.max(1, Math.ceil(seconds / 60)));
}

/** @param seconds at least, and at most */
function timeRange(seconds: number[]) {
    const [least, most] = seconds.map(duration);
    return least === most ? say(_("About %s."), most) : say(_("From %s to %s."), least, most);
}

function keeperNames(step: Told) {
    return big(say(_("Keepers: %s"), listed(step.keepers)));
}

export function cardCounts(step: Told) {
    return make("p paper", { id: "card-counts" },
        step.clips > 0 && [say(_("Clips: %s"), step.clips), APART],
        say(_("Files: %s"), step.files), APART, named(amount(step.bytes)));
}

function diskNotFound() {
    return _("The disk is not found. Check its cable, and try again.");
}

function howToEject() {
    return make("div box", {}, make("p", {}, make("b", {}, _("How to eject"))),
        make("p", {}, _("Windows: right-click on the drive in File Explorer, and choose “Eject”.")),
        world.choosesDisks &&
            make("p", {}, _("Mac: click on the eject symbol beside the drive's name in Finder.")));
}

function giveUp(reply: Reply) {
    return button("give-up", _("Give up for now: do not format the card"), () => reply("stop"),
        "link");
}

const STEP_VIEWS: Record<string, StepView> = {
    "connect": (step, reply, chooser) => [heading(_("Plug in the missing disks")),
        keeperNames(step),
        wrong(step.again && (world.choosesDisks
            ? _("These keepers are still missing. Choose their disks.") : diskNotFound())),
        button("yes", _("They are plugged in"), () => reply("yes"), "main"),
        chooser(_("Choose another disk"), ""),
        soft(_("This page cannot reach a keeper on a server. A Linux computer can fill it later.")),
        button("no", _("Continue without them"), () => reply("no")),
        button("back", _("Back"), () => reply("stop"), "link")],

    "source": (step, reply) => [heading(_("Is this the whole card?")),
        wrong(step.again && _("Choose the card itself, not a folder on it.")),
        big(_("Compare this with what the camera shows.")), host.backup.listing(step),
        !step.again && button("yes", _("Yes, I chose the card itself"), () => reply("yes"), "main"),
        button("back", _("No: choose again"), () => reply("stop"), step.again ? "main" : ""),
        button("no", _("It is only a part of the card. Copy it anyway"), () => reply("no"), "link"),
        button("folder", _("It is a phone or a USB stick, not a camera card"),
            () => reply("folder"), "link")],

    "one-drive": (step, reply) => [heading(_("Did the card appear as one drive?")),
        big(_("Some recorders divide a card into two drives. Formatting erases both.")),
        big(_("If the computer offered to format a second drive, answer no.")),
        button("yes", _("Yes, exactly one drive"), () => reply("yes"), "main"),
        button("no", _("No, or I am not sure"), () => reply("no")),
        soft(_("If you answer no, the card is copied, but it will not be safe to format."))],

    "begin": (step, reply) => {
        const copy = host.backup.copyPace.map((pace) => step.bytes / pace);
        const read = host.backup.readPace.map((pace) =>
            (step.bytes + step.keepers.length * step.bytes_each) / pace);
        const unplug = UNPLUG_S * (step.keepers.length + 1);
        const part = (what: string, seconds: number[]) =>
            make("li", {}, what, " ", make("b", {}, timeRange(seconds)));
        return [heading(_("This is how long it takes")), make("ol big", { id: "estimate" },
            part(_("Safelight copies the card. You can walk away."), copy),
            part(_("You unplug the card and each disk once."), [unplug, unplug]),
            part(_("Safelight reads everything back. You can walk away."), read)),
        make("p", {}, say(_("Each of these keepers needs %s of free space: %s."),
            amount(step.bytes_each), listed(step.keepers))),
        make("p", {}, _("Connect the laptop to power. Leave its lid and this page open.")),
        button("yes", _("Back up this card"), () => reply("yes"), "main"),
        button("back", _("Back"), () => reply("stop"), "link")];
    },

    "pull-card": (step, reply) => [heading(step.card ? _("Eject the card, and pull it out")
        : _("Eject the phone or stick, and pull it out")),
    wrong(step.again && _("The files can still be read. Did you pull out something else?")),
    big(_("Copying is finished. Now Safelight proves that the copies are really on the disks.")),
    howToEject(), button("yes", _("It is in my hand"), () => reply("yes"), "main"), giveUp(reply)],

    "pull-disk": (step, reply) => [heading(_("Eject one disk, and pull out its cable")),
        wrong(step.again && _("None of these keepers has disappeared. Try another disk.")),
        big(say(_("Still to do, in any order: %s"), listed(step.keepers))),
        big(_("Only one disk at a time. Leave the USB stick with the kit plugged in.")),
        howToEject(), button("yes", _("It is in my hand"), () => reply("yes"), "main"),
        button("no", _("Skip these keepers: they will not count"), () => reply("no"), "link"),
        giveUp(reply)],

    "return-disk": (step, reply, chooser) => [heading(_("Plug the disk in again")),
        keeperNames(step),
        wrong(step.again && (world.choosesDisks
            ? _("The disk is not found. It may have a new name: choose it again.")
            : diskNotFound())),
        big(_("Wait until the computer shows the disk.")),
        button("yes", _("It is plugged in"), () => reply("yes"),
            step.again && world.choosesDisks ? "" : "main"),
        step.again && chooser(_("Choose the disk")),
        button("no", _("Skip these keepers: they will not count"), () => reply("no"), "link"),
        giveUp(reply)],

    "return-card": (step, reply, chooser) => [heading(step.card
        ? _("Put the same card in again, and choose it")
        : _("Plug the phone or stick in again, and choose the same folder")),
    wrong(step.again && _("That is another card or folder, or its files have changed.")),
    step.card ? chooser(_("Choose the card")) : chooser(), giveUp(reply)],

    "eject": (step, reply) => [heading(_("Last step: eject the disks")), keeperNames(step),
        wrong(step.again && _("These disks are not ejected yet.")),
        big(_("Safelight has written to them once more. Ejecting saves that.")), howToEject(),
        button("yes", _("They are ejected"), () => reply("yes"), "main"),
        button("no", _("Leave them in for the next card"), () => reply("no"))],
};

export function isBeforeCopy(step: Told) {
    return ["connect", "source", "one-drive", "begin"].includes(step.step);
}

export function stepView(one: Told, step: Told, reply: Reply, chooser: Chooser) {
    return [!isBeforeCopy(step) && make("p tape", {}, say(_("%s: red tape stays on"), one.name)),
        STEP_VIEWS[step.step](step, reply, chooser)];
}

/** @returns the name of its screen while it asks nothing */
export function activityOf(one: Told): string {
    const last = one.steps.at(-1)?.step, task = progressOf(one).task || "";
    return last === "begin" ? "copying"
        : task.startsWith("read-back") && last.startsWith("return") ? "reading-back" : "looking";
}

export function activityView(one: Told) {
    const at = progressOf(one), activity = activityOf(one);
    if (activity === "copying")
        return [working(one), at.task === "reread" &&
            warning(_("This card was started before. First it is compared with what was copied."))];
    if (activity === "looking")
        return [heading(_("One moment.")),
            big(_("Safelight is looking at the card and the disks."))];
    return [redTape(one, _("Safelight reads everything back. You can walk away."), timeLeft(at)),
        progressRow(_("Read back"), at.done_bytes, at.all_bytes,
            say(_("%s of %s"), amount(at.done_bytes), amount(at.all_bytes))),
        one.stopped ? stopButton(one) : giveUp(() => host.post("/stop", { run: one.run }).then(poll))];
}

// ---- the verdict ----

/** What is wrong, and what to do: the first that applies. */
function cardAdvice(answer: Told): string[] {
    const has = (...kinds: string[]) =>
        kinds.some((kind) => (answer.reason_kinds || []).includes(kind));
    const tell = _("Keep the card with you, and tell the production team.");
    const again = _("Click “Try again”, and do every step. What was copied is not copied twice.");
    if (has("card-differs", "card-read"))
        return [_("The card cannot be read."), _("Try another reader, then another cable."),
            _("Do not let the camera repair the card.")];
    if (has("card-changed"))
        return [
            _("The card was changed or removed during the backup."), _("Put the card in again.")];
    if (has("file-in-use"))
        return [_("Another program is using a file on the card."),
            _("Close that program. Then click “Try again”.")];
    if (has("left-out"))
        return [_("Some files of the card were not copied. They are named below."), tell];
    if (has("lists"))
        return [_("The card does not match its own checksum manifest (MHL)."), tell];
    if (has("beside", "partition"))
        return [_("This may be only a part of the card."), tell];
    if (has("keeper-lies", "keeper-lacks"))
        return [_("A disk has lost or changed data."),
            _("Click “Try again” to copy the card again. Always eject a disk before you pull it.")];
    if (has("keepers-away", "waits", "unresponsive"))
        return [_("A disk is unplugged or full."),
            _("Plug it in, or free some space on it. Then click “Try again”.")];
    if (has("home-away", "disk-full"))
        return [_("The USB stick with the kit is unplugged or full."),
            _("Plug it in, or free some space on it. Then click “Try again”.")];
    if (has("card-not-pulled", "card-not-read", "not-pulled", "not-back", "not-read-back"))
        return [_("The card was copied, but the copy is not proved."), again];
    if (has("too-few"))
        return [_("There are too few different disks."),
            _("Each keeper needs a disk of its own. Unplug only one disk at a time.")];
    return [answer.exit === -1 ? _("The operation stopped unexpectedly. Nothing is lost.") : tell];
}

export function notSafeView(one: Told, answer: Told) {
    const [what, ...steps] = one.stopped
        ? [_("You have stopped it."), _("You can resume later from where it stopped.")]
        : cardAdvice(answer);
    return [redTape(one, _("Do not format this card.")),
        make("div box", {}, heading(what), steps.map((step) => big(step)))];
}

/** A page can check nothing about a disk, so its verdict always has a condition (PAGE-9). */
export function safeView(one: Told, answer: Told) {
    return [make("div safe banner " + colourOf(one), {}, heading(safeLine(one), true),
        isFolder(one) ? make("p", {}, _("Do not delete the originals because of this."))
            : [make("p", {},
                _("This page relies on your answers. If one was not true, keep the card.")),
            make("p", {}, say(_("Does the tape on the card say %s?"), one.name), " ",
                _("Then take the tape off, and format the card in the camera."))]),
    big(_("Write this on the card report:")),
    make("p paper", {}, safeLine(one), APART, named(answer.number), APART, named(timeOf(one))),
    moveAdvice(answer)];
}
