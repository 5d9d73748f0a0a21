// SPDX-License-Identifier: GPL-3.0-or-later
//
// The checklist (web/setup.js) in the app: how it gets the stick with the key folder, the keepers'
// disks and the pages to send. web/window_setup.js is the window's counterpart.
"use strict";

/* global _, addFolder, addWay, alias, allowWriting, askFolder, askKeepers, back, big, button,
   bytesOf, changeSetup, chooseOwnStick, countryLabel, diskOf, draw, dropFolder, explainFailure,
   field, firstScreen, forgetSetups, form, go, heading, mayWrite, moment, newPassphrase,
   newProduction, pathOf, question, rescan, run, runSetup, say, setupNameProblem, soft, submit,
   tell, theSetup, typed, unfitStick, unpacked, warning, within, world, wrong */
/* exported setupHost */

addWay({
    start: setUpInApp, order: 40, writes: true, forget: () => forgetSetups(),
    title: () => _("Set up a production"),
    about: () => _("Choose trustees and disks, with a checklist."),
});

async function setUpInApp() {
    const isNew = await question("setup-way", (done) => [heading(_("Set up a production")),
        button("new", _("Create a new production"), () => done(true), "main"),
        button("continue", _("Continue setting up your production"), () => done(false), "main"),
        soft(_("This page uses only disks. For servers, you need Safelight on Linux."))]);
    if (isNew)
        return newProduction();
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

/** @param {Told} disk */
function isInUse(disk) {
    return (disk.homes.length + disk.kits.length > 0 || disk.keeperName !== undefined) &&
        _("Use a stick that holds neither a key nor the film.");
}

/**
 * @param {View} view
 * @returns {Promise<any>} the disk; -1: back
 */
function askKeeperDisk(view) {
    // Only the keepers of a folder are mounted if they are not at its top (mountFolder()).
    return askFolder("setup-disk", view, { write: true, refuse: (disk) =>
        (isInUse(disk) || !disk.mounts.includes(disk.name)) &&
            say(_("%s is in use already. Choose another disk, or a new folder."), disk.name) });
}

/**
 * A chosen folder's path depends on the order of choosing, so it is named after its keeper.
 * @param {Setup} setup
 * @param {Told} chosen
 * @param {string} name
 * @param {string} labels
 */
async function assignDisk(setup, chosen, name, labels) {
    moment();
    dropFolder(chosen);
    const disk = await within(addFolder({ handle: chosen.handle, called: name }));
    disk.writable = true;
    if (await changeSetup(setup, "disk", { keeper: bytesOf(name), disk: disk.path, labels }))
        Object.assign(disk, { keeperName: name });
    return disk.keeperName === name;
}

/**
 * Forgets the disks whose rows were removed.
 * @param {Setup} setup
 */
function releaseDisks({ list }) {
    for (const disk of world.disks)
        if (!list.keepers.some((/** @type {Told} */ one) =>
            one.name === disk.keeperName && pathOf(one, "place") === disk.path))
            disk.keeperName = undefined;
}

/** @param {Setup} setup */
async function addKeeperDisk(setup) {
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

/**
 * A page forgets its folders when it is closed, and an empty disk cannot be recognised.
 * @param {Setup} setup
 */
async function createWithDisks(setup) {
    releaseDisks(setup);
    for (const keeper of setup.list.keepers) {
        if (keeper.remote || world.disks.some((disk) => disk.keeperName === keeper.name))
            continue;
        const disk = await askKeeperDisk(() =>
            [heading(say(_("Choose the disk “%s” again"), keeper.name))]);
        if (disk === -1 || !await assignDisk(setup, disk, keeper.name, pathOf(keeper, "labels")))
            return;
    }
    await changeSetup(setup, "create");
    for (const disk of world.disks.filter((one) => one.keeperName || one === setup.disk))
        await within(rescan(disk));
}

/** @param {Told} key */
async function copyKeyToStick(key) {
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
 * @param {Setup} setup
 * @param {Told} row
 * @returns {Promise<Told>}
 */
async function messageWithPage(setup, row) {
    const answer = await runSetup(setup, "message", { who: bytesOf(row.name) });
    return row.send === "app" ? answer
        : { ...answer, blob: new Blob([await within(unpacked("trustee-page"))]) };
}

const setupHost = {
    /** @type {() => Told[]} */
    folders: () => world.disks.flatMap((disk) => disk.homes
        .filter((/** @type {Told} */ home) => home.checklist)
        .map((/** @type {Told} */ home) => ({ path: home.path, disk }))),
    /** @type {() => Promise<any>} */
    async chooseKeyFolder() {
        const path = await chooseOwnStick(true);
        return path === -1 ? -1 : { path, disk: diskOf(path) };
    },
    addDisks: addKeeperDisk,
    create: createWithDisks,
    /** @type {typeof messageWithPage | undefined} */
    messageWithPage,
    /** @type {((setup: Setup, row?: Told) => Promise<any>) | undefined} */
    addServer: undefined,
    maySave: () => mayWrite(), // the browser would report the download
    copyAbroad: copyKeyToStick,
    /** @type {(() => any) | undefined} */
    withDisksOnly: undefined,
    /** @type {() => any} */
    leave: () => go(firstScreen),
};
