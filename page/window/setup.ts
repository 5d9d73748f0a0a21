// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the setup screens need from the window, which also reaches remote keepers.

import { _ } from "../common/language";
import { back } from "../ui/core/controls";
import { countForVerdict, diskNote, diskOf, holdsKey, roomy } from "../ui/core/disks";
import { host, type KeyFolder } from "../ui/core/host";
import { type KeyFile, readers } from "../ui/core/keys";
import { big, heading } from "../ui/core/parts";
import { pathOf } from "../ui/core/paths";
import { type Back, question, within } from "../ui/core/screen";
import { keyChoices } from "../ui/core/unlock";
import { type Disk, world } from "../ui/core/world";
import { isNamedDisk } from "../ui/keepers/disk_name";
import { addRemoteKeeper } from "../ui/keepers/remote_keeper";
import { type SetupKeeper } from "../ui/setup/answers";
import { isPrepared } from "../ui/setup/checklist_disks";
import { type SetupHost } from "../ui/setup/host";
import { hasSetup, nothingCreatedYet, type Setup } from "../ui/setup/setup";
import { unmountedDisks } from "../ui/shoot/disk_trouble";
import { connectedSticks, plugInAdvice, proposeUse, sticks, testDisks } from "./setup_disks";

export function checklistFolders() {
    return world.setups.map((path) => ({ path, disk: diskOf(path) }));
}

/** A key is never taken without a click: the stick with the checklist may not be plugged in yet. */
function findConnectedSetup() {
    return question<KeyFolder | KeyFile | Back>("find-setup", (done) => [
        hasSetup() && done(checklistFolders()[0]),
        readers().length > 0 ? keyChoices(readers(), done)
            : heading(_("Continue setting up your film")),
        big(_("Plug in the USB stick with your key.")), unmountedDisks(), nothingCreatedYet(),
        back(done)]);
}

function addSetupServer({ path, passphrase, list }: Setup, keeper?: SetupKeeper) {
    return addRemoteKeeper({ setup: path, key: { passphrase }, row: keeper, list });
}

/** The checklist knows each disk by its path, and Windows gives a drive letter to any disk. */
async function checkKeeperDisks({ list: { keepers } }: Setup) {
    const names = keepers.map((one) => one.name);
    for (const keeper of keepers.filter((one) => !one.remote && !isPrepared(one))) {
        const disk = diskOf(pathOf(keeper, "place"));
        if (disk && !await isNamedDisk(disk, keeper.name, names))
            return false;
    }
    return true;
}

/** Another disk may have taken its path. */
async function findSameDisk({ path, name, all_bytes: size }: Partial<Disk>) {
    return world.disks.find((one) =>
        one.path === path && (!name || one.name === name) && (!size || one.all_bytes === size));
}

export const setupHost: SetupHost = {
    findUnfinished: findConnectedSetup,
    stickChooser: connectedSticks,
    diskAdder: plugInAdvice,
    returningDiskChooser: () => unmountedDisks,
    findPlugged: findSameDisk,
    forgetUnpluggedSticks: () => within(host.lookAround()),
    assess: (disk) => ({ film: roomy().includes(disk) && !holdsKey(disk),
        key: sticks().includes(disk), note: diskNote(disk) }),
    proposeUse: (disk) => proposeUse(disk),
    allow: async () => true,
    prepareKeepers: testDisks,
    proposeNeed: async (keepers) => world.proposedNeed[countForVerdict(keepers)],
    reconnectKeepers: checkKeeperDisks,
    refresh: () => within(host.lookAround()),
    release: () => {},
    get addServer() {
        return world.noRemoteKeepers ? undefined : addSetupServer;
    },
    maySave: () => true,
};
