// SPDX-License-Identifier: GPL-3.0-or-later
//
// "Test this computer": the screens from choosing a spare disk to the result.

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { howToEject } from "../../ui/backup/unplugging";
import { back, button } from "../../ui/core/controls";
import { run } from "../../ui/core/jobs";
import { goHome, goOutside } from "../../ui/core/navigation";
import { big, heading, progressBar, soft, wrong } from "../../ui/core/parts";
import { keepInFrontNote } from "../../ui/core/progress";
import {
    type Back, BACK, draw, moment, onLeave, pause, question, show, type View, within,
} from "../../ui/core/screen";
import { session } from "../../ui/core/session";
import { say } from "../../ui/core/text";
import { world } from "../../ui/core/world";
import { folderChooser } from "../folder_screens";
import { dropFolder, type Folder, folders } from "../folders";
import { guard, stayAwake } from "../guard";
import { allowWriting, askOffline, pausedBanner, requireWritable } from "../offline";
import { tryCard } from "./card_trial";
import { type Measurements, TestFailure } from "./measurements";
import { showTestResult } from "./result_screen";
import {
    countAppleFiles, createTestFolder, isPluggedIn, newTestFolder, removeEarlierTests,
    removeTestFolder, type TestFolder,
} from "./test_folder";
import { ThrowawayFilm } from "./throwaway_film";

const WATCH_MS = 300;

/** A stopped test tidies up unseen. The next one must wait, because it uses the same mounts. */
const earlierTest = { tidied: Promise.resolve() as Promise<unknown> };

function stopButton() {
    return button("stop", _("Stop the test"), goHome, "link");
}

async function unfitAsSpare(disk: Folder): Promise<View | undefined> {
    if (disk.found.keepers.length + disk.homes.length + disk.kits.length > 0)
        return () => say(_("%s holds a film or a key. Choose a spare disk."), disk.name);
    const [found] = (await run("describe-card", { disk: disk.path })).plugged ?? [];
    if (!found)
        return () => _("That folder cannot be read. Is its disk plugged in?");
    return found.card || found.other_clips
        ? () => say(_("%s is a card, or holds clips. Choose a spare disk, or a new folder on one."),
            disk.name) : undefined;
}

/** It asks for writing only once the folder has proved to be spare. */
async function askSpareDisk(): Promise<FileSystemDirectoryHandle | Back> {
    for (let problem: View | undefined; ;) {
        const shown = problem;
        let chooser: ReturnType<typeof folderChooser>;
        const disk = await question<Folder | Back>("test-disk", (done) => [
            heading(_("Choose a spare disk for the test")),
            big(_("Safelight stores made-up data on it, restores that data, and then deletes it.")),
            soft(_("The disk needs 500 MB of free space. Your own files are not touched.")),
            wrong(shown?.()), (chooser ??= folderChooser({}, done))(_("Choose the disk")),
            back(done)]);
        if (disk === BACK)
            return BACK;
        moment();
        problem = await unfitAsSpare(disk);
        const isAllowed = !problem && await requireWritable(disk) !== BACK;
        dropFolder(disk);
        if (isAllowed && disk.handle)
            return disk.handle;
    }
}

function askCard() {
    let chooser: ReturnType<typeof folderChooser>;
    return question<Folder | undefined>("test-card", (done) => [
        heading(_("Choose a card from your camera")),
        big(_("The card is only read. Safelight tries a proxy of one clip, and keeps nothing.")),
        (chooser ??= folderChooser({ list: true }, done))(_("Choose the card")),
        button("no-card", _("I have no card here"), () => done(undefined), "link"), stopButton()]);
}

function showWork(name: string, title: () => Content, film?: ThrowawayFilm) {
    show(name, () => [film?.pausedAt ? pausedBanner() : heading(title()),
        film ? progressBar(film.share, 1) : big(_("This takes about half a minute.")),
        keepInFrontNote(), stopButton()]);
}

async function waitUntil(isTrue: () => Promise<boolean>) {
    while (!await within(isTrue()))
        await within(pause(WATCH_MS));
}

/** A disk that returns under another name must be chosen again. */
async function askUnplugging(folder: TestFolder) {
    show("test-pull", () => [heading(_("Eject the disk, and pull out its cable"), true),
        big(_("Safelight continues by itself when the disk is out.")), howToEject(), stopButton()]);
    await waitUntil(async () => !await isPluggedIn(folder));
    let isOther = false, isBack = false;
    const chooser = folderChooser({}, async (chosen) => {
        const disk = chosen.handle;
        isOther = !disk || !await within(isPluggedIn({ ...folder, disk }));
        if (disk && !isOther && !isBack && await allowWriting(chosen) !== BACK)
            Object.assign(folder, { disk });
        dropFolder(chosen);
        if (!isBack) // The disk may have been found while the browser's dialog was open.
            show("test-return", view);
    });
    const view = () => [heading(_("Plug the disk in again"), true),
        big(_("Safelight continues by itself when the disk is back.")),
        soft(_("If nothing happens, choose the disk again.")),
        wrong(isOther && _("That is not the disk of this test.")),
        chooser(_("Choose the disk"), ""), stopButton()];
    show("test-return", view);
    await waitUntil(() => isPluggedIn(folder));
    isBack = true;
}

async function failureOf(error: unknown, folder: TestFolder, { errors }: Measurements):
    Promise<Measurements["failure"]> {
    if (!(error instanceof TestFailure))
        errors.add(error instanceof Error ? error.name : "other");
    if (!await within(folder.disk.keys().next().then(() => true, () => false)))
        return "unplugged";
    if (errors.has("QuotaExceededError"))
        return "full";
    return (error instanceof TestFailure && error.failure) || "other";
}

async function measure(folder: TestFolder, film: ThrowawayFilm, measured: Measurements) {
    await within(removeEarlierTests(folder.disk));
    await within(createTestFolder(folder));
    const card = await askCard();
    if (card) {
        showWork("test-proxy", () => _("Trying the card"));
        await tryCard(card, measured);
        dropFolder(card);
    }
    showWork("test-store", () => _("Storing made-up data"), film);
    await film.store();
    Object.assign(measured, { appleFiles: await within(countAppleFiles(folder)) });
    await askUnplugging(folder);
    Object.assign(film, { share: 0 });
    showWork("test-restore", () => _("Restoring the same data"), film);
    await film.restoreAndCompare();
}

/** @returns whether the folder is gone, or was never made */
async function tidyUp(folder: TestFolder, film: ThrowawayFilm, measured: Measurements) {
    await film.end();
    await removeTestFolder(folder).catch(() => {});
    return measured.failure !== "unplugged" && !await isPluggedIn(folder);
}

/** A user may walk away from the test. Without an open key, the lock would only discard it. */
function postponeLock() {
    const timer = setInterval(() => {
        if (session.unlocked.size + session.setupPassphrases.size === 0 &&
            !world.keys.some((key) => key.memory))
            guard.touched = Date.now();
    }, WATCH_MS);
    onLeave(() => clearInterval(timer));
}

export async function testComputer() {
    postponeLock();
    const chosenBefore = [...folders()];
    onLeave(() => folders().filter((one) => !chosenBefore.includes(one)).forEach(dropFolder));
    await within(earlierTest.tidied);
    const disk = await askOffline() === BACK ? BACK : await askSpareDisk();
    if (disk === BACK)
        return goHome();
    moment();
    const folder = newTestFolder(disk), measured: Measurements = { errors: new Set() };
    const film = new ThrowawayFilm(folder, measured, draw), endAwake = stayAwake();
    let tidied: Promise<boolean> | undefined;
    const tidyOnce = () =>
        earlierTest.tidied = tidied ??= tidyUp(folder, film, measured).finally(endAwake);
    onLeave(tidyOnce);
    await measure(folder, film, measured).catch(async (error) =>
        Object.assign(measured, { failure: await failureOf(error, folder, measured) }));
    moment();
    Object.assign(measured, { leftOver: await within(tidyOnce()) ? undefined : folder.name });
    return showTestResult(measured, () => goOutside(testComputer));
}
