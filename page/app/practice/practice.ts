// SPDX-License-Identifier: GPL-3.0-or-later
//
// Practice: back up a sample card, lose a disk, get the film back. A bar above every screen marks
// it as practice, says what to try next, and stands in for the user's hands.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { guidedRun, stepOf } from "../../ui/backup/cards";
import { button } from "../../ui/core/controls";
import { host } from "../../ui/core/host";
import { resultOf } from "../../ui/core/jobs";
import { problemOf } from "../../ui/core/messages";
import { heading } from "../../ui/core/parts";
import { draw, moment, show } from "../../ui/core/screen";
import { say } from "../../ui/core/text";
import { world } from "../../ui/core/world";
import { goTo, navigation } from "../../ui/shell/places";
import { dropFolder, folders } from "../folders";
import { replaceFileDialogs } from "./dialogs";
import { setDiskState, type SimulatedDisk, simulatedDisks } from "./disks";
import { leavePractice } from "./mode";
import { makePracticeProduction } from "./production";

type Lesson = "prepare" | "backup" | "lose" | "restore" | "done";

const LOST_DISK = "DISK-2";

/** This outlasts a lock, as the disks do. */
const progress = { lesson: "prepare" as Lesson, lastRunBeforeLoss: 0 };

function hasSucceeded(job: string) {
    return world.runs.some((one) => one.errand === job && one.run > progress.lastRunBeforeLoss &&
        resultOf(one)?.exit === 0);
}

function currentLesson() {
    if (progress.lesson === "backup" && hasSucceeded("guided-offload"))
        progress.lesson = "lose";
    if (progress.lesson === "restore" && hasSucceeded("restore"))
        progress.lesson = "done";
    return progress.lesson;
}

function move(disk: SimulatedDisk, state: SimulatedDisk["state"]) {
    setDiskState(disk, state);
    draw();
}

function loseDisk() {
    progress.lesson = "restore";
    progress.lastRunBeforeLoss = Math.max(0, ...world.runs.map((one) => one.run));
    simulatedDisks.filter((disk) => disk.name === LOST_DISK).forEach((disk) => move(disk, "lost"));
    folders().filter((disk) => disk.name === LOST_DISK).forEach(dropFolder);
    goTo("keepers");
}

/** Does what a running backup asks the user to do with the card or a disk. */
function handsButton() {
    const backup = guidedRun(), step = backup && stepOf(backup);
    const pulling = step?.step.startsWith("pull-");
    const isMeant = (disk: SimulatedDisk) => !step || (step.step.endsWith("-card")
        ? folders().some((one) => one.card && one.name === disk.name)
        : step.keepers.includes(disk.name));
    const meant = simulatedDisks.filter(isMeant);
    const out = meant.find((one) => one.state === "unplugged");
    const disk = pulling ? !out && meant.find((one) => one.state === "connected") : out;
    if (!disk)
        return false;
    return pulling
        ? button("practice-unplug", say(_("Unplug %s"), disk.name), () => move(disk, "unplugged"))
        : button("practice-plug", say(_("Plug in %s"), disk.name), () => move(disk, "connected"));
}

function instruction(lesson: Lesson) {
    return {
        prepare: "",
        backup: _("First, back up the sample card. Leave real cards and disks alone."),
        lose: _("Only the sample is backed up: format no real card."),
        restore: say(_("%s is lost. Open Footage, and save the roll."), LOST_DISK),
        done: _("You lost a disk, and got the film back. Try anything else here."),
    }[lesson];
}

export function practiceBar() {
    const lesson = currentLesson(), hands = handsButton();
    return make("div", { id: "practice", "data-lesson": lesson }, make("b", {}, _("Practice")),
        make("span grow", { role: "status" },
            hands ? _("In practice, this button is your hands:") : instruction(lesson)),
        hands || (lesson === "lose" && button("practice-lose", _("Lose a disk"), loseDisk)),
        lesson === "restore" && navigation().place !== "footage" && // A kit has no such place.
            button("practice-footage", _("Footage"), () => goTo("footage")),
        button("practice-leave", _("Leave practice"), leavePractice, "link"));
}

export async function startPractice() {
    replaceFileDialogs();
    host.footage.isPrivate = true; // The sample clips are no secret.
    moment(() => _("Preparing the practice disks"));
    const failure = await makePracticeProduction();
    if (failure)
        return show("practice-failed",
            () => [heading(_("Practice cannot start")), problemOf(failure)]);
    progress.lesson = "backup";
    return goTo("home");
}
