// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the user must do before the page writes: go offline, because Chrome reports the files that a
// page writes, and give the browser's permission. runner.ts enforces the first; this explains it.

import { type Content, make } from "../common/dom";
import { _ } from "../common/language";
import { back, button } from "../ui/core/controls";
import { messageText } from "../ui/core/messages";
import { offlineAdvice } from "../ui/core/offline_advice";
import { big, heading, wrong } from "../ui/core/parts";
import { type Back, BACK, draw, question, within } from "../ui/core/screen";
import { APART, named, say } from "../ui/core/text";
import {
    canWriteFolders, dropFolder, type Folder, folders, isAnyStillThere,
} from "./folders";
import { isPausedOnline } from "./jobs";
import { isPractice } from "./practice/mode";
import { confirmSafeBrowsingOff, mayWrite, testWriting } from "./runner";

function confirmOff() {
    confirmSafeBrowsingOff();
    draw();
}

export function pausedBanner() {
    return make("section box alert", { id: "online", role: "alert" },
        heading(_("Paused: this computer is online")), big(_("Nothing is lost.")),
        offlineAdvice(confirmOff));
}

/** Above every screen, while a job waits. */
export function onlineBanner() {
    return isPausedOnline() && pausedBanner();
}

export async function askOffline(): Promise<true | Back> {
    return mayWrite() || question("offline", (done) => [mayWrite() && done(true),
        heading(_("First, disconnect from the internet")), offlineAdvice(confirmOff), back(done)]);
}

const WRITING = { mode: "readwrite" };

export async function isPermitted(disk: Folder) {
    return await disk.handle?.queryPermission(WRITING) === "granted";
}

function filmFolders() {
    return folders().filter((disk) => disk.keepers + disk.homes.length + disk.kits.length > 0);
}

function notYetWritable(disks: Folder[]) {
    return disks.filter((one) => one.handle && !one.files && !one.writable);
}

async function askPermission(disk: Folder): Promise<true | Back> {
    if (await isPermitted(disk))
        return true;
    let refused = false;
    return question("permission", (done) => [
        heading(say(_("Allow this page to write to %s"), disk.name)),
        big(_("The browser will ask whether this page may save changes there. Allow it.")),
        wrong(refused && _("The browser did not allow it. Try again, or choose the folder again.")),
        button("allow", _("Continue"), async () => {
            refused = await disk.handle?.requestPermission(WRITING).catch(String) !== "granted";
            return refused ? draw() : done(true);
        }, "main"), back(done)]);
}

/**
 * Shows nothing if the page may write already.
 * @param disks none: all that have keepers or keys
 */
export async function allowWriting(...disks: Folder[]): Promise<true | Back> {
    if (await askOffline() === BACK)
        return BACK;
    for (const disk of notYetWritable(disks.length > 0 ? disks : filmFolders())) {
        if (await askPermission(disk) === BACK)
            return BACK;
        disk.writable = true;
    }
    return true;
}

function holdsFilmOrKey(disk: Folder) {
    return Object.values(disk.found).flat().length > 0;
}

/**
 * Whether the disk takes no new file; false also where the page may not test that yet. A full disk
 * with a film or a key is left to the real work, which may need no space.
 */
export async function refusesWriting(disk: Folder) {
    const test = async (handle: FileSystemDirectoryHandle) => holdsFilmOrKey(disk) &&
        !await isAnyStillThere(Object.values(disk.found).flat())
        ? "disk-gone" : testWriting(handle);
    const obstacle = !isPractice && disk.handle && await isPermitted(disk) && mayWrite()
        ? await test(disk.handle) : undefined;
    Object.assign(disk, { obstacle });
    return holdsFilmOrKey(disk) ? obstacle === "read-only" : obstacle !== undefined;
}

/** It never advises formatting, because a page cannot see what else is on a folder's disk. */
export function writingAdvice(disk: Folder): Content {
    const { obstacle: kind = "read-only" } = disk;
    return [named(disk.name), APART, kind !== "read-only" || holdsFilmOrKey(disk)
        ? messageText({ kind, text: "" })
        : _("This computer can only read the disk. Check its lock switch, or choose another disk: a Mac needs one that is formatted as exFAT.")];
}

/** Like allowWriting(), for disks without which the work cannot be done. */
export async function requireWritable(...disks: Folder[]): Promise<true | Back> {
    if (await allowWriting(...disks) === BACK)
        return BACK;
    for (const disk of disks) {
        // The setup asks for an unplugged disk when it needs that disk.
        if (!await within(refusesWriting(disk)) || disk.obstacle === "disk-gone")
            continue;
        if (!filmFolders().includes(disk))
            dropFolder(disk);
        return question<Back>("read-only", (done) => [
            heading(_("This computer cannot write to the disk")), big(writingAdvice(disk)),
            back(done)]);
    }
    return true;
}

export async function mayWriteUnasked() {
    return canWriteFolders && mayWrite() && filmFolders().every((disk) => !disk.files) &&
        (await Promise.all(notYetWritable(filmFolders()).map(isPermitted))).every(Boolean) &&
        mayWrite() && await allowWriting() !== BACK;
}
