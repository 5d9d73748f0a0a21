// SPDX-License-Identifier: GPL-3.0-or-later
//
// The story of practice: a kit, an evening with two cards, a swap, a second day and a raid.

import { host } from "../../ui/core/host";
import { resultOf } from "../../ui/core/jobs";
import { goHome, goOutside, goTo } from "../../ui/core/navigation";
import { openFilm } from "../../ui/core/open_key";
import { type Run, world } from "../../ui/core/world";
import { areListedRollsSaved } from "../../ui/footage/save_all_result";
import { lockNow } from "../../ui/shell/lock";
import { offloads } from "../../ui/shoot/cards";
import { addSimulatedDisk, type SimulatedDisk, simulatedDisks } from "./disks";
import { addSampleCard, takeAway } from "./production";

export type Lesson =
    "prepare" | "kit" | "backup" | "swap" | "second-day" | "raid" | "save" | "rebuild" | "done";

/** The job whose success ends a lesson, and the lesson that follows. */
const ENDINGS: Partial<Record<Lesson, [Run["errand"], Lesson]>> = {
    "backup": ["guided-offload", "swap"],
    "second-day": ["guided-offload", "raid"],
    "save": ["restore-film", "rebuild"],
    "rebuild": ["guided-offload", "done"],
};

/** This outlasts a lock, as the disks do. Runs up to `lastOldRun` belong to an earlier day. */
const progress = { lesson: "prepare" as Lesson, lastOldRun: 0 };

export function beginLesson(lesson: Lesson) {
    progress.lesson = lesson;
    progress.lastOldRun = Math.max(progress.lastOldRun, ...world.runs.map((one) => one.run));
}

function hasSucceeded(one: Run) {
    const result = resultOf<"restore-film">(one);
    return one.errand === "restore-film" ? result && areListedRollsSaved(result)
        : result?.exit === 0;
}

export function currentLesson() {
    const [job, next] = ENDINGS[progress.lesson] ?? [];
    if (next && world.runs.some((one) => one.errand === job && one.run > progress.lastOldRun &&
        hasSucceeded(one)))
        progress.lesson = next;
    return progress.lesson;
}

export function handOverKit() {
    beginLesson("backup");
    takeAway(simulatedDisks.filter((disk) => disk.name === "KEY"), "unplugged");
    goOutside(openFilm);
}

export function swapDisks(take: SimulatedDisk[], bring: SimulatedDisk[]) {
    takeAway(take, "away");
    takeAway(bring, "unplugged");
    if (["kit", "backup", "swap"].includes(progress.lesson) && take.length > 0) {
        addSampleCard("A003");
        beginLesson("second-day");
    }
    offloads().forEach(host.backup.close);
    goTo("backup");
}

export async function raidTheSet() {
    const onSet = simulatedDisks.filter((disk) =>
        disk.state !== "away" && disk.use !== "key" && disk.use !== "spare");
    beginLesson("save");
    for (const { run } of world.runs) // The laptop is gone too.
        await host.post("/forget", { run });
    await lockNow();
    takeAway(onSet, "lost");
    takeAway(simulatedDisks.filter((disk) => disk.state !== "lost"), "unplugged");
    ["DISK-4", "DISK-5"].forEach((name) => addSimulatedDisk(name, "spare"));
    addSimulatedDisk("NEW-KIT", "kit");
    addSampleCard("A004");
    goHome();
}
