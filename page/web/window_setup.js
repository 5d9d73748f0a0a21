// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parts of the checklist (setup.js) that only the window has: it sees all disks by itself, and
// reaches remote keepers.
"use strict";

/* global _, addRemoteKeeper, alias, back, big, button, bytesOf, changeSetup, countryLabel,
   diskNote, diskOf, diskWarnings, draw, explainFailure, field, firstEvening, form, go, heading,
   holdsKey, looksLike, make, moment, newPassphrase, onSet, pathOf, picture, proposedKeeperName,
   question, readers, roomy, run, say, setupNameProblem, shelfOf, soft, sticks, submit, tell,
   testDisks, typed, unlock, unmountedDisks, warning, world, wrong */
/* exported setupHost */

/** @returns {Promise<any>} `path`, `disk`, and `passphrase` if it has one already; -1: back */
async function chooseNewKeyFolder() {
    const folder = await question("key-folder", (done) => [
        heading(_("Where will you keep your key folder?")),
        big(_("It holds your own key and the checklist. A USB stick is easier to hide.")),
        shelfOf(sticks().map((disk) =>
            picture(disk, "", { onclick: () => done({ path: disk.path + "/safelight", disk }) }))),
        sticks().length === 0 && warning(_("Plug in a USB stick.")), unmountedDisks(),
        !world.setups.includes(world.home) &&
            button("laptop", _("On this laptop"), () => done({ path: world.home })), back(done)]);
    const existing = readers().find((key) => key.paths.home === folder.path);
    if (!existing)
        return folder;
    const open = await unlock(existing);
    return open ? { ...folder, passphrase: open.passphrase } : -1;
}

/**
 * @param {Setup} setup
 * @returns {Promise<Told[]>}
 */
function chooseKeeperDisks({ list }) {
    const paths = new Set();
    const free = () => roomy().filter((disk) => !holdsKey(disk) &&
        !list.keepers.some((/** @type {Told} */ one) => diskOf(pathOf(one, "place")) === disk));
    const chosen = () => free().filter((disk) => paths.has(disk.path));
    const toggle = (/** @type {Told} */ disk) => {
        if (!paths.delete(disk.path))
            paths.add(disk.path);
        draw();
    };
    return question("setup-disks", (done) => [heading(_("Which disks will store the film?")),
        big(_("Plug them in, and click on each one.")),
        soft(_("Files that are already on them will not be changed.")),
        shelfOf(world.disks.map((disk) => !free().includes(disk)
            ? picture(disk, diskNote(disk) || _("stores the film"))
            : picture(disk, paths.has(disk.path) ? _("stores the film")
                : diskNote(disk) || _("not selected"),
            { onclick: () => toggle(disk), "aria-pressed": String(paths.has(disk.path)) }))),
        diskWarnings(chosen()), unmountedDisks(),
        chosen().length > 0 && button("on", _("Continue"), () => done(chosen()), "main"),
        back(() => done([]))]);
}

/**
 * No name is proposed for a disk that looks like another: typing one declares it separate.
 * @param {Setup} setup
 * @param {Told[]} disks
 * @returns {Promise<Told[]>} for each disk, the fields of the job
 */
function describeKeeperDisks(setup, disks) {
    const earlier = setup.list.keepers.map((/** @type {Told} */ one) =>
        diskOf(pathOf(one, "place")));
    const unsure = disks.map((disk) => looksLike(disk, [...disks, ...earlier]));
    let problem = setupNameProblem([], setup.list);
    return question("setup-disk-names", (done) => [form("names", () => {
        const names = disks.map((disk, i) => alias(typed("keeper-" + i)));
        problem = setupNameProblem(names, setup.list);
        return problem ? draw() : done(names.map((name, i) => ({
            keeper: bytesOf(name), disk: disks[i].path,
            labels: bytesOf([countryLabel("country-" + i), unsure[i] && "device=" + name]
                .filter(Boolean).join()),
        })));
    }, heading(_("What is written on each disk?")),
    unsure.includes(true) && warning([_("This laptop cannot tell some of the disks apart."), " ",
        _("If they are partitions of one disk, go back: they would be lost together.")]),
    setup.disk && looksLike(setup.disk, disks) && warning(
        _("A key may be on a partition of another disk here. Make sure that it is not.")),
    wrong(problem?.()), shelfOf(disks.map((disk, i) => make("div", {}, picture(disk),
        field("keeper-" + i, say(_("Name of %s"), disk.name),
            { value: unsure[i] ? "" : proposedKeeperName(disk) }),
        field("country-" + i, _("Country"))))),
    submit(_("Continue")), back(() => done([])))]);
}

/** @param {Setup} setup */
async function addKeeperDisks(setup) {
    for (;;) {
        const disks = await chooseKeeperDisks(setup);
        if (disks.length === 0)
            return;
        const rows = await describeKeeperDisks(setup, disks);
        if (rows.length === 0 || !await testDisks(disks))
            continue;
        for (const row of rows)
            await changeSetup(setup, "disk", row);
        return;
    }
}

/** @param {Told} key */
async function copyKeyAbroad(key) {
    const disk = await question("setup-copy", (done) => [
        heading(sticks().length > 0 ? _("Which disk will hold the second copy of the key?")
            : _("Plug in a second USB stick for a copy of the key")),
        big(_("If your key folder is lost or taken, somebody abroad carries on with this copy.")),
        shelfOf(sticks().map((one) => picture(one, "", { onclick: () => done(one) }))),
        unmountedDisks(), sticks().some((one) => looksLike(one, world.disks)) && warning(
            _("A key may be on a partition of another disk here. Make sure that it is not.")),
        back(done)]);
    const passphrase = disk === -1 ? -1 : key.passphrase || await newPassphrase("film-passphrase",
        () => [heading(_("Write down the passphrase of the film"))]);
    if (passphrase === -1)
        return undefined;
    moment();
    const answer = await run("copy", { disk: disk.path }, key, [passphrase]);
    if (answer.exit !== 0)
        return explainFailure(() => _("The key has no copy yet"), answer);
    return tell("setup-copied", () => [heading(_("Unplug this copy, and have it taken abroad")),
        shelfOf(picture(disk, _("holds the key; store it elsewhere"))),
        big(_("It has the passphrase of the film. Never let the two travel together."))]);
}

const setupHost = {
    /** @type {() => Told[]} the key folders that have a checklist */
    folders: () => world.setups.map((path) => ({ path, disk: diskOf(path) })),
    chooseKeyFolder: chooseNewKeyFolder,
    addDisks: addKeeperDisks,
    /** @type {((setup: Setup, row?: Told) => Promise<any>) | undefined} */
    get addServer() {
        return world.noRemoteKeepers ? undefined : ({ path, passphrase, list }, row) =>
            addRemoteKeeper({ setup: path, key: { passphrase }, row, list });
    },
    create: (/** @type {Setup} */ setup) => changeSetup(setup, "create"),
    /** @type {((setup: Setup, row: Told) => Promise<Told>) | undefined} */
    messageWithPage: undefined, // the command writes the pages
    maySave: () => true,
    copyAbroad: copyKeyAbroad,
    /** @type {(() => any) | undefined} a production without a checklist */
    withDisksOnly: () => firstEvening(),
    /** @type {() => any} */
    leave: () => go(onSet),
};
