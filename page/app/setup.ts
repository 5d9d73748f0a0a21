// SPDX-License-Identifier: GPL-3.0-or-later
//
// The checklist (web/setup.js) in the app: how it gets the stick with the key folder, the keepers'
// disks and the pages to send. web/window_setup.js is the window's counterpart.

import { _ } from "../common/language";
import { back, button, field, form, submit, typed } from "../ui/core/controls";
import { diskOf } from "../ui/core/disks";
import { run } from "../ui/core/jobs";
import { big, heading, soft, warning, wrong } from "../ui/core/parts";
import { bytesOf, pathOf } from "../ui/core/paths";
import { draw, go, moment, question, type View, within } from "../ui/core/screen";
import { alias, say } from "../ui/core/text";
import { type Told } from "../ui/core/told";
import { explainFailure, tell } from "../ui/people/parts";
import { newPassphrase } from "../ui/setup/passphrase";
import { countryLabel, setupNameProblem } from "../ui/setup/people";
import { changeSetup, runSetup, type Setup, theSetup } from "../ui/setup/setup";
import { startNewFilm } from "../ui/setup/start";
import { goHome } from "../ui/shell/places";
import { askFolder, askKeepers } from "./folder_screens";
import { addFolder, dropFolder, folders, rescan } from "./folders";
import { allowWriting } from "./offline";
import { chooseOwnStick, unfitStick } from "./people";
import { mayWrite, unpacked } from "./runner";

async function setUpInApp() {
    const isNew = await question("setup-way", (done) => [heading(_("Set up a production")),
        button("new", _("Create a new production"), () => done(true), "main"),
        button("continue", _("Continue setting up your production"), () => done(false), "main"),
        soft(_("This page uses only disks. For servers, you need Safelight on Linux."))]);
    if (isNew)
        return startNewFilm();
    const path = await chooseOwnStick(false);
    const disk = path === -1 ? undefined : diskOf(path), home = disk?.homes[0];
    if (disk && !home.checklist)
        await tell("no-checklist",
            () => [heading(say(_("%s has no unfinished checklist."), disk.name))]);
    if (!home?.checklist || (home.productions.length > 0 && await askKeepers() === -1) ||
            await allowWriting() === -1)
        return go(setUpInApp);
    return theSetup();
}

function isInUse(disk: Told) {
    return (disk.homes.length + disk.kits.length > 0 || disk.keeperName !== undefined) &&
        _("Use a stick that holds neither a key nor the film.");
}

/** @returns the disk; -1: back */
function askKeeperDisk(view: View): Promise<any> {
    // Only the keepers of a folder are mounted if they are not at its top (mountFolder()).
    return askFolder("setup-disk", view, { write: true, refuse: (disk) =>
        (isInUse(disk) || !disk.mounts.includes(disk.name)) &&
            say(_("%s is in use already. Choose another disk, or a new folder."), disk.name) });
}

/** A chosen folder's path depends on the order of choosing, so it is named after its keeper. */
async function assignDisk(setup: Setup, chosen: Told, name: string, labels: string) {
    moment();
    dropFolder(chosen);
    const disk = await within(addFolder({ handle: chosen.handle, called: name }));
    disk.writable = true;
    if (await changeSetup(setup, "disk", { keeper: bytesOf(name), disk: disk.path, labels }))
        Object.assign(disk, { keeperName: name });
    return disk.keeperName === name;
}

/** Forgets the disks whose rows were removed. */
function releaseDisks({ list }: Setup) {
    for (const disk of folders())
        if (!list.keepers.some((one: Told) =>
            one.name === disk.keeperName && pathOf(one, "place") === disk.path))
            disk.keeperName = undefined;
}

async function addKeeperDisk(setup: Setup) {
    releaseDisks(setup);
    const disk = await askKeeperDisk(() => [heading(_("Choose a disk that will store the film")),
        warning(_("Each keeper needs a disk of its own. This page cannot check that.")),
        soft(_("Files that are already on them will not be changed."))]);
    if (disk === -1)
        return;
    let problem = setupNameProblem([], setup.list);
    const row = await question("setup-disk-name", (done) => [form("names", () => {
        const name = alias(typed("keeper"));
        problem = setupNameProblem([name], setup.list);
        return problem ? draw() : done({ name, labels: bytesOf(countryLabel("country")) });
    }, heading(_("What is written on this disk?")), wrong(problem?.()), field("keeper", _("Name")),
    field("country", _("Country")), submit(_("Continue")), back(done))]);
    if (row !== -1)
        await assignDisk(setup, disk, row.name, row.labels);
}

/** A page forgets its folders when it is closed, and an empty disk cannot be recognised. */
async function createWithDisks(setup: Setup) {
    releaseDisks(setup);
    for (const keeper of setup.list.keepers) {
        if (keeper.remote || folders().some((disk) => disk.keeperName === keeper.name))
            continue;
        const disk = await askKeeperDisk(() =>
            [heading(say(_("Choose the disk “%s” again"), keeper.name))]);
        if (disk === -1 || !await assignDisk(setup, disk, keeper.name, pathOf(keeper, "labels")))
            return;
    }
    await changeSetup(setup, "create");
    for (const disk of folders().filter((one) => one.keeperName || one === setup.disk))
        await within(rescan(disk));
}

async function copyKeyToStick(key: Told) {
    const disk = await askFolder("setup-copy", () => [
        heading(_("Which disk will hold the second copy of the key?")),
        big(_("If your key folder is lost or taken, somebody abroad carries on with this copy."))],
    { write: true, refuse: (one) => unfitStick(one, true) || isInUse(one) });
    const passphrase = disk === -1 ? -1 : key.passphrase || await newPassphrase("film-passphrase",
        () => [heading(_("Write down the passphrase of the film"))]);
    if (passphrase === -1)
        return undefined;
    moment();
    const answer = await run("copy", { disk: disk.path }, key, [passphrase]);
    dropFolder(disk);
    if (answer.exit !== 0)
        return explainFailure(() => _("The key has no copy yet"), answer);
    return tell("setup-copied", () => [heading(_("Unplug this copy, and have it taken abroad")),
        warning(_("Eject the stick first, or the copy may be incomplete.")),
        big(_("It has the passphrase of the film. Never let the two travel together."))]);
}

/**
 * The engine has no pages. The trustees' page is stored beside it, and the user has the app's file.
 */
async function messageWithPage(setup: Setup, row: Told): Promise<Told> {
    const answer = await runSetup(setup, "message", { who: bytesOf(row.name) });
    return row.send === "app" ? answer
        : { ...answer, blob: new Blob([await within(unpacked("trustee-page"))]) };
}

export const setupHost = {
    folders: (() => folders().flatMap((disk) => disk.homes
        .filter((home: Told) => home.checklist)
        .map((home: Told) => ({ path: home.path, disk })))) as () => Told[],
    async chooseKeyFolder() {
        const path = await chooseOwnStick(true);
        return path === -1 ? -1 : { path, disk: diskOf(path) };
    },
    addDisks: addKeeperDisk,
    create: createWithDisks,
    messageWithPage: messageWithPage as typeof messageWithPage | undefined,
    addServer: undefined as ((setup: Setup, row?: Told) => Promise<any>) | undefined,
    maySave: () => mayWrite(), // the browser would report the download
    copyAbroad: copyKeyToStick,
    withDisksOnly: undefined as (() => any) | undefined,
    leave: (() => goHome()) as () => any,
};
