// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parts of the checklist (setup.js) that only the window has: it sees all disks by itself, and
// reaches remote keepers.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { diskWarnings, unmountedDisks } from "../ui/backup/disk_trouble";
import { back, button, field, form, submit, typed } from "../ui/core/controls";
import {
    diskNote, diskOf, diskPicture, holdsKey, proposedKeeperName, roomy, shelfOf,
} from "../ui/core/disks";
import { run } from "../ui/core/jobs";
import { readers } from "../ui/core/keys";
import { big, heading, soft, warning, wrong } from "../ui/core/parts";
import { bytesOf, pathOf } from "../ui/core/paths";
import { draw, go, moment, question } from "../ui/core/screen";
import { alias, say } from "../ui/core/text";
import { type Told } from "../ui/core/told";
import { unlock } from "../ui/core/unlock";
import { world } from "../ui/core/world";
import { addRemoteKeeper } from "../ui/keepers/remote_keeper";
import { explainFailure, tell } from "../ui/people/parts";
import { newPassphrase } from "../ui/setup/passphrase";
import { countryLabel, setupNameProblem } from "../ui/setup/people";
import { changeSetup, type Setup } from "../ui/setup/setup";
import { onSet } from "./backup";
import { firstEvening, looksLike, sticks, testDisks } from "./setup_alone";

/** @returns `path`, `disk`, and `passphrase` if it has one already; -1: back */
async function chooseNewKeyFolder(): Promise<any> {
    const folder = await question("key-folder", (done) => [
        heading(_("Where will you keep your key folder?")),
        big(_("It holds your own key and the checklist. A USB stick is easier to hide.")),
        shelfOf(sticks().map((disk) =>
            diskPicture(disk, "", { onclick: () => done({ path: disk.path + "/safelight", disk }) }))),
        sticks().length === 0 && warning(_("Plug in a USB stick.")), unmountedDisks(),
        !world.setups.includes(world.home) &&
            button("laptop", _("On this laptop"), () => done({ path: world.home })), back(done)]);
    const existing = readers().find((key) => key.paths.home === folder.path);
    if (!existing)
        return folder;
    const open = await unlock(existing);
    return open ? { ...folder, passphrase: open.passphrase } : -1;
}

function chooseKeeperDisks({ list }: Setup): Promise<Told[]> {
    const paths = new Set();
    const free = () => roomy().filter((disk) => !holdsKey(disk) &&
        !list.keepers.some((one: Told) => diskOf(pathOf(one, "place")) === disk));
    const chosen = () => free().filter((disk) => paths.has(disk.path));
    const toggle = (disk: Told) => {
        if (!paths.delete(disk.path))
            paths.add(disk.path);
        draw();
    };
    return question("setup-disks", (done) => [heading(_("Which disks will store the film?")),
        big(_("Plug them in, and click on each one.")),
        soft(_("Files that are already on them will not be changed.")),
        shelfOf(world.disks.map((disk) => !free().includes(disk)
            ? diskPicture(disk, diskNote(disk) || _("stores the film"))
            : diskPicture(disk, paths.has(disk.path) ? _("stores the film")
                : diskNote(disk) || _("not selected"),
            { onclick: () => toggle(disk), "aria-pressed": String(paths.has(disk.path)) }))),
        diskWarnings(chosen()), unmountedDisks(),
        chosen().length > 0 && button("on", _("Continue"), () => done(chosen()), "main"),
        back(() => done([]))]);
}

/**
 * No name is proposed for a disk that looks like another: typing one declares it separate.
 * @returns for each disk, the fields of the job
 */
function describeKeeperDisks(setup: Setup, disks: Told[]): Promise<Told[]> {
    const earlier = setup.list.keepers.map((one: Told) =>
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
    wrong(problem?.()), shelfOf(disks.map((disk, i) => make("div", {}, diskPicture(disk),
        field("keeper-" + i, say(_("Name of %s"), disk.name),
            { value: unsure[i] ? "" : proposedKeeperName(disk) }),
        field("country-" + i, _("Country"))))),
    submit(_("Continue")), back(() => done([])))]);
}

async function addKeeperDisks(setup: Setup) {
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

async function copyKeyAbroad(key: Told) {
    const disk = await question("setup-copy", (done) => [
        heading(sticks().length > 0 ? _("Which disk will hold the second copy of the key?")
            : _("Plug in a second USB stick for a copy of the key")),
        big(_("If your key folder is lost or taken, somebody abroad carries on with this copy.")),
        shelfOf(sticks().map((one) => diskPicture(one, "", { onclick: () => done(one) }))),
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
        shelfOf(diskPicture(disk, _("holds the key; store it elsewhere"))),
        big(_("It has the passphrase of the film. Never let the two travel together."))]);
}

export const setupHost = {
    /** the key folders that have a checklist */
    folders: (() => world.setups.map((path) => ({ path, disk: diskOf(path) }))) as () => Told[],
    chooseKeyFolder: chooseNewKeyFolder,
    addDisks: addKeeperDisks,
    get addServer() {
        return world.noRemoteKeepers ? undefined : ({ path, passphrase, list }, row) =>
            addRemoteKeeper({ setup: path, key: { passphrase }, row, list });
    },
    create: (setup: Setup) => changeSetup(setup, "create"),
    messageWithPage: undefined as ((setup: Setup, row: Told) => Promise<Told>) | undefined, // the command writes the pages
    maySave: () => true,
    copyAbroad: copyKeyAbroad,
    /** a production without a checklist */
    withDisksOnly: (() => firstEvening()) as (() => any) | undefined,
    leave: (() => go(onSet)) as () => any,
};
