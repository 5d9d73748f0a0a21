// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the setup screens need from the app, in which the user chooses each disk as a folder.

import { _ } from "../common/language";
import { host, type KeyFolder } from "../ui/core/host";
import { run } from "../ui/core/jobs";
import { type KeyFile, readers } from "../ui/core/keys";
import { trouble } from "../ui/core/messages";
import { big, heading } from "../ui/core/parts";
import { bytesOf, pathOf } from "../ui/core/paths";
import { type Back, BACK, moment, pause, stage, type View, within } from "../ui/core/screen";
import { say } from "../ui/core/text";
import { type Disk } from "../ui/core/world";
import { isNamedDisk } from "../ui/keepers/disk_name";
import { tell } from "../ui/people/parts";
import { isPrepared } from "../ui/setup/checklist_disks";
import {
    type DiskPlan, disksFirstAdvice, disksFor, type KeeperDisk, keeperFields, missingUse, useOf,
} from "../ui/setup/disks";
import { type SetupHost } from "../ui/setup/host";
import { changeSetup, nothingCreatedYet, type Setup } from "../ui/setup/setup";
import { freeSocketAdvice } from "../ui/setup/sockets";
import { unpacked } from "./embedded";
import { handleTree } from "./folder_scan";
import { askFolder, folderChooser } from "./folder_screens";
import { addFolder, dropFolder, enclosingFolders, type Folder, folders, rescan } from "./folders";
import { addJobs } from "./job_table";
import { askOffline, requireWritable } from "./offline";
import { unfitStick } from "./people";
import { mayWrite } from "./runner";

const STICK_WATCH_MS = 500;

addJobs({
    "try-init": { is: ["KEYLESS"], words: ["init", "--dry-run", "--no-passphrase", "--home={home}",
        "{keepers}", "--need=1", "--locker=camera", "film"] },
});

function chosenFolder(disk: Disk) {
    return folders().find((one) => one.path === disk.path);
}

/** Only the keepers of a folder are mounted if they are not at its top (mountFolder()). */
function canStoreFilm(disk: Folder) {
    return disk.homes.length + disk.kits.length === 0 && disk.mounts.includes(disk.name) &&
        !disk.card && !disk.files;
}

function canHoldKey(disk: Folder) {
    return canStoreFilm(disk) && disk.keepers === 0;
}

function inUse(disk: Folder) {
    return say(_("%s is in use already. Choose another disk, or a new folder."), disk.name);
}

function unfitForKey(disk: Folder) {
    return unfitStick(disk, true) || (!canHoldKey(disk) && inUse(disk));
}

function assessFolder(chosen: Disk) {
    const disk = chosenFolder(chosen);
    return !disk ? { film: false, key: false, note: "" } : {
        film: canStoreFilm(disk), key: canHoldKey(disk),
        note: (disk.card && _("camera card: not used")) ||
            (disk.keepers > 0 && _("already stores a film")) ||
            (disk.homes.length + disk.kits.length > 0 && _("already holds a key")),
    };
}

function isReadable({ handle }: Folder) {
    return !handle || within(handleTree(handle).children().then(() => true, () => false));
}

async function findPluggedFolder({ path }: Pick<Disk, "path">) {
    const disk = folders().find((one) => one.path === path);
    return disk && within(rescan(disk).catch(() => undefined));
}

async function forgetUnpluggedSticks() {
    for (const disk of folders().filter((one) => one.keepers === 0 && one.chosenFor !== "film"))
        if (!await isReadable(disk))
            dropFolder(disk);
}

/** A browser has no event for an unplugged stick. */
async function watchSticks() {
    do {
        await forgetUnpluggedSticks();
        await within(pause(STICK_WATCH_MS));
    } while (["disks", "setup-disks"].includes(stage.name));
}

/** A stick that has the drive letter of an unplugged keeper must not keep that keeper's name. */
async function withOwnName(stick: Folder) {
    if (!stick.keeperName)
        return stick;
    dropFolder(stick);
    return within(addFolder({ handle: stick.handle }));
}

function returningFolderChooser(): View {
    const refuse = (disk: Folder) => disk.keepers + disk.homes.length === 0 &&
        say(_("%s is not the disk or stick that is needed now."), disk.name);
    const chooser = folderChooser({ write: true, refuse }, () => {});
    return () => chooser();
}

/** Each chosen folder gets the first use that still lacks a disk. */
function folderAdder(plan: DiskPlan): View {
    const wanted = () => missingUse(plan) ?? "film";
    const refuse = (disk: Folder) => (wanted() !== "film" && unfitForKey(disk)) ||
        (((disk.chosenFor && useOf(plan, disk)) || !canStoreFilm(disk)) && inUse(disk));
    const isPrivate = () => wanted() !== "film";
    const chooser = folderChooser({ write: true, isPrivate, refuse }, (disk) => {
        disk.chosenFor = wanted();
        plan.entries.set(disk.path, { use: disk.chosenFor });
    });
    watchSticks();
    return () => chooser(wanted() === "key" ? _("Choose a USB stick for your new key")
        : wanted() === "kit" ? _("Choose a USB stick for the kit")
            : disksFor(plan, "film").length > 0 ? _("Choose another disk")
                : _("Choose a disk that will store the film"), missingUse(plan) ? "main" : "");
}

async function allowFolders(disks: Disk[]) {
    const chosen = disks.flatMap((disk) => chosenFolder(disk) ?? []);
    return await (chosen.length > 0 ? requireWritable(...chosen) : askOffline()) !== BACK;
}

/** A chosen folder's path depends on the order of choosing, so it is named after its keeper. */
async function nameAfterKeeper(chosen: Disk, name: string) {
    const old = chosenFolder(chosen);
    moment();
    if (old)
        dropFolder(old);
    const disk = old && await within(addFolder({ handle: old.handle, called: name })
        .catch(() => undefined));
    if (disk)
        return Object.assign(disk, { writable: true, chosenFor: "film", keeperName: name });
    return tell("bad-disk", () => [heading(say(_("Cannot store footage: %s."), chosen.name)),
        big(_("That folder cannot be read. Is its disk plugged in?")), disksFirstAdvice()]);
}

async function prepareKeeperFolders(keepers: KeeperDisk[]) {
    if (!await allowFolders(keepers.map(({ disk }) => disk)))
        return false;
    for (const keeper of keepers) {
        const disk = await nameAfterKeeper(keeper.disk, keeper.name);
        if (!disk)
            return false;
        keeper.disk = disk;
    }
    return true;
}

async function tryKeepers(keepers: KeeperDisk[]) {
    const answer = await run("try-init", keeperFields(keepers));
    if (answer.exit !== 0)
        await trouble(() => _("The film was not created"), answer);
    return answer.proposed_need;
}

/** A page forgets its folders when it is closed, and an empty disk cannot be recognised. */
async function chooseKeepersAgain(setup: Setup) {
    const keeperOn = (disk: Folder) => setup.list.keepers.find((one) =>
        one.name === disk.keeperName && pathOf(one, "place") === disk.path);
    const names = setup.list.keepers.map((one) => one.name);
    for (const keeper of setup.list.keepers) {
        if (keeper.remote || isPrepared(keeper) ||
            folders().some((disk) => keeperOn(disk)?.name === keeper.name))
            continue;
        const ask = () => askFolder("setup-disk",
            () => [heading(say(_("Choose the disk “%s” again"), keeper.name)), freeSocketAdvice()],
            { write: true, refuse: (one) => (keeperOn(one) || !canStoreFilm(one)) && inUse(one) });
        let chosen = await ask();
        while (chosen !== BACK && !await isNamedDisk(chosen, keeper.name, names))
            chosen = await ask();
        const disk = chosen !== BACK && await nameAfterKeeper(chosen, keeper.name);
        if (!disk || !await changeSetup(setup, "setup-disk",
            { keeper: bytesOf(keeper.name), disk: disk.path, labels: pathOf(keeper, "labels") }))
            return false;
    }
    return true;
}

async function findSetupOnStick(): Promise<KeyFolder | KeyFile | Back> {
    const setupOn = (disk: Folder) => [...host.setupFolders(), ...readers()]
        .find((one) => one.disk === disk);
    const disk = await askFolder("find-setup",
        () => [heading(_("Choose the USB stick with your key")), nothingCreatedYet()],
        { write: true, refuse: (one) => unfitStick(one, false) ||
            (!setupOn(one) && say(_("%s has no unfinished checklist."), one.name)) });
    return disk === BACK ? BACK : setupOn(disk) ?? BACK;
}

/** A disk that was pulled keeps what is known of it, and the next job reports it. */
async function rescanWritten() {
    for (const disk of folders().filter((one) => one.writable))
        await within(rescan(disk).catch(() => undefined));
}

async function isOnSameStick(one: Disk, other: Disk) {
    const [first, second] = await within(Promise.all([one, other].map((disk) =>
        enclosingFolders(disk as Folder))));
    return first.some((disk) => second.includes(disk));
}

export function checklistFolders() {
    return folders().flatMap((disk) =>
        disk.homes.filter((home) => home.checklist).map(({ path }) => ({ path, disk })));
}

export const setupHost: SetupHost = {
    findUnfinished: findSetupOnStick,
    stickChooser(chosen, isMain) {
        const chooser = folderChooser({ write: true, isPrivate: () => true, refuse: unfitForKey },
            (stick) => withOwnName(stick).then(chosen));
        return () => chooser(_("Choose the USB stick"), isMain ? "main" : "");
    },
    diskAdder: folderAdder,
    returningDiskChooser: returningFolderChooser,
    findPlugged: findPluggedFolder,
    forgetUnpluggedSticks,
    assess: assessFolder,
    proposeUse: (disk) => disk.keepers > 0 ? undefined : chosenFolder(disk)?.chosenFor,
    allow: allowFolders,
    prepareKeepers: prepareKeeperFolders,
    proposeNeed: tryKeepers,
    reconnectKeepers: chooseKeepersAgain,
    refresh: rescanWritten,
    isOnSameStick,
    release: (disk) => folders().filter((one) => one.path === disk.path && one.keepers === 0)
        .forEach(dropFolder),
    trusteePage: async () => new Blob([await unpacked("trustee-page")]),
    maySave: () => mayWrite(),
};
