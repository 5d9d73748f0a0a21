// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shows the steps of `offload --unplug`, one at a time, and relays the user's answers. The command
// itself watches the disks go and return (PAGE-1).
"use strict";

/* global _, allowWriting, amount, bar, big, button, cardListing, folderChooser, heading, hear,
   hostRun, listed, locale, make, never, post, progressOf, question, redTape, say, soft,
   stopButton, takeCardAgain, timeLeft, warning, within, working, world, wrong */
/* exported followSteps */

/** @typedef {(reply: string | Told) => void} Reply a word, or a disk that was chosen */
/** @typedef {(words?: string, kind?: string) => any} Chooser */
/** @typedef {(step: Told, reply: Reply, chooser: Chooser) => any[]} StepView */

// Bytes a second on a fast and a slow laptop: of the card, and of all that is read back.
const COPY_PACE = [30e6, 15e6], READ_PACE = [120e6, 40e6];
const UNPLUG_S = 60; // for each disk

/** @param {number} seconds */
function duration(seconds) {
    const hours = seconds > 90 * 60;
    return new Intl.NumberFormat(locale(),
        { style: "unit", unit: hours ? "hour" : "minute", unitDisplay: "long" })
        .format(hours ? Math.ceil(seconds / 1800) / 2 : Math.max(1, Math.ceil(seconds / 60)));
}

/** @param {number[]} seconds at least, and at most */
function timeRange(seconds) {
    const [least, most] = seconds.map(duration);
    return least === most ? say(_("About %s."), most) : say(_("From %s to %s."), least, most);
}

/** @param {Told} step */
function keeperNames(step) {
    return big(say(_("Keepers: %s"), listed(step.keepers)));
}

function howToEject() {
    return make("div box", {}, make("p", {}, make("b", {}, _("How to eject"))),
        make("p", {}, _("Windows: right-click on the drive in File Explorer, and choose “Eject”.")),
        make("p", {}, _("Mac: click on the eject symbol beside the drive's name in Finder.")));
}

/** @param {Reply} reply */
function giveUp(reply) {
    return button("give-up", _("Give up for now: do not format the card"), () => reply("stop"),
        "link");
}

/** @type {Object<string, StepView>} */
const STEP_VIEWS = {
    "connect": (step, reply, chooser) => [heading(_("Plug in the missing disks")),
        keeperNames(step),
        wrong(step.again && _("These keepers are still missing. Choose their disks.")),
        button("yes", _("They are plugged in"), () => reply("yes"), "main"),
        chooser(_("Choose another disk"), ""),
        soft(_("This page cannot reach a keeper on a server. A Linux computer can fill it later.")),
        button("no", _("Continue without them"), () => reply("no")),
        button("back", _("Back"), () => reply("stop"), "link")],

    "source": (step, reply) => [heading(_("Is this the whole card?")),
        wrong(step.again && _("Choose the card itself, not a folder on it.")),
        big(_("Compare this with what the camera shows.")), cardListing(step),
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
        const copy = COPY_PACE.map((pace) => step.bytes / pace);
        const read = READ_PACE.map((pace) =>
            (step.bytes + step.keepers.length * step.bytes_each) / pace);
        const unplug = UNPLUG_S * (step.keepers.length + 1);
        const part = (/** @type {string} */ what, /** @type {number[]} */ seconds) =>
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
        wrong(step.again && _("The disk is not found. It may have a new name: choose it again.")),
        big(_("Wait until the computer shows the disk.")),
        button("yes", _("It is plugged in"), () => reply("yes"), step.again ? "" : "main"),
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

/**
 * @param {Told} one
 * @returns {string} the name of its screen while it asks nothing
 */
function activityOf(one) {
    const last = one.steps.at(-1)?.step, task = progressOf(one).task || "";
    return last === "begin" ? "copying"
        : task.startsWith("read-back") && last.startsWith("return") ? "reading-back" : "looking";
}

/** @param {Told} one */
function activityView(one) {
    const at = progressOf(one), activity = activityOf(one);
    if (activity === "copying")
        return [working(one), at.task === "reread" &&
            warning(_("This card was started before. First it is compared with what was copied."))];
    if (activity === "looking")
        return [heading(_("One moment.")),
            big(_("Safelight is looking at the card and the disks."))];
    return [redTape(one, _("Safelight reads everything back. You can walk away."), timeLeft(at)),
        bar(_("Read back"), at.done_bytes, at.all_bytes,
            say(_("%s of %s"), amount(at.done_bytes), amount(at.all_bytes))),
        one.stopped ? stopButton(one) : giveUp(() => post("/stop", { run: one.run }).then(hear))];
}

/**
 * @param {Told} one
 * @param {Told} step
 * @returns {Promise<string>} the line for the command; "": ask again
 */
async function askStep(one, step) {
    const card = step.step === "return-card", early = /^(connect|source|one-drive|begin)$/;
    /** @type {any} */
    let chooser;
    const reply = await question("step-" + step.step, (done) => [
        world.answers.has(one.run) && done(""),
        !early.test(step.step) && make("p tape", {}, say(_("%s: red tape stays on"), one.name)),
        STEP_VIEWS[step.step](step, done,
            chooser = chooser || folderChooser(card ? { list: true } : { write: true }, done))]);
    if (typeof reply === "string")
        return reply;
    if (!card)
        return await allowWriting(reply) === -1 ? "" : "yes";
    takeCardAgain(reply);
    return "at /media/" + reply.name;
}

/**
 * Follows a run to its end. Each step remembers its `reply`, so the user may leave and return.
 * @param {number} run
 * @returns {Promise<Told>} the ended run
 */
async function followSteps(run) {
    const now = () => world.runs.find((one) => one.run === run);
    const waiting = () => now()?.steps.find((/** @type {Told} */ step) => !step.reply);
    for (let one = now(); one; one = now()) {
        const step = waiting(), activity = activityOf(one);
        if (world.answers.has(run))
            return one;
        if (!step) {
            await question(activity, (done) => {
                const live = now();
                const over = !live || waiting() || world.answers.has(run) ||
                    activityOf(live) !== activity;
                return [over && done(), live && activityView(live)];
            });
            continue;
        }
        const index = one.steps.indexOf(step), reply = await askStep(one, step);
        if (reply === "")
            continue;
        Object.assign(hostRun(one)?.steps[index] || {}, { reply });
        await within(post("/write", { run }, reply + "\n").then(hear));
    }
    return never(); // the page was locked
}
