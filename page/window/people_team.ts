// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the team's screens (team*.js) do differently in the window. page/app/team.js is the app's
// counterpart.

import { _ } from "../common/language";
import { unmountedDisks } from "../ui/backup/disk_trouble";
import { back } from "../ui/core/controls";
import { diskNote, diskPicture, shelfOf } from "../ui/core/disks";
import { host } from "../ui/core/host";
import { run } from "../ui/core/jobs";
import { keyOf, readers } from "../ui/core/keys";
import { trouble } from "../ui/core/messages";
import { big, heading } from "../ui/core/parts";
import { bytesOf, pathOf } from "../ui/core/paths";
import { go, moment, never, question, within } from "../ui/core/screen";
import { session } from "../ui/core/session";
import { type Told } from "../ui/core/told";
import { world } from "../ui/core/world";
import { changeCredentials } from "../ui/keepers/credentials";
import { showKeepers } from "../ui/keepers/keepers";
import { addRemoteKeeper } from "../ui/keepers/remote_keeper";
import { replaceDisk } from "../ui/keepers/replace_disk";
import { oldKitNames } from "../ui/people/seizure";
import { comeBackButton, showPeople } from "../ui/people/team";
import { writing } from "./backup";
import { laptopPassphrase, sticks } from "./setup_alone";

/** @param answer of `status` or `seized` */
function noteOldKits(answer: Told) {
    for (const name of oldKitNames(answer))
        session.oldKits.add(name + ".kit");
    if (writing.key?.kit && session.oldKits.has(writing.key.name))
        writing.key = undefined;
}

/**
 * The kit gets a name that no kit has had, so the old one can still send what waits for it.
 * @param locker a replaced one, as `seized` reports it
 * @returns the new kit
 */
async function newKitHere(locker: Told, holders: Told[], home: Told): Promise<Told | undefined> {
    const passphrase = await laptopPassphrase(home.passphrase);
    if (typeof passphrase === "number")
        return undefined;
    const taken = [...holders.map((one) => one.alias + ".kit"),
        ...world.keys.map((one) => one.name)];
    let number = 2;
    while (taken.includes(`${home.name}-${number}.kit`))
        number++;
    moment();
    const made = await run("kit",
        { name: bytesOf(`${home.name}-${number}`), locker: pathOf(locker, "kit_name") },
        home, [passphrase]);
    if (made.exit !== 0)
        return trouble(() => _("The work was not finished"), made).then(() => undefined);
    await within(host.lookAround());
    writing.key = { ...keyOf({ kit: made.out, kit64: made.out64 }), passphrase,
        lockers: [{ locker: locker.kit_name }] };
    return writing.key;
}

/** A new keeper is filled in the background, and the health screen shows the progress. */
async function addAndWatchKeeper(add: () => Promise<any>, key: Told) {
    const earlier = world.runs.map((one) => one.run);
    await add();
    if (world.runs.some((one) => one.errand.startsWith("add-") && !earlier.includes(one.run))) {
        go(showKeepers, key);
        await never();
    }
}

export const teamHost = {
    chooseKey: () => chooseKey(readers, "team-no-key", () => [
        heading(_("Plug in the USB stick with the film's key")), unmountedDisks(),
        comeBackButton()]),
    leave: () => go(showPeople),
    addDisk: ((status, key) => addAndWatchKeeper(() => replaceDisk(status, key), key)) as (status: Told, key: Told) => Promise<any>,
    get servers() {
        return world.noRemoteKeepers ? undefined : { add: addRemoteKeeper, changeCredentials };
    },
    noteOldKits,
    newKitHere,
    keepsKits: true,
    /** the disk; -1: back */
    chooseKitStick: (() => question("kit-stick", (done) => [
        heading(_("Choose a USB stick for the kit")),
        big(_("Use a stick that holds neither a key nor the film.")),
        shelfOf(world.disks.map((disk) => sticks().includes(disk)
            ? diskPicture(disk, "", { onclick: () => done(disk) }) : diskPicture(disk, diskNote(disk)))),
        unmountedDisks(), back(done)])) as () => Promise<any>,
    /** @param place of a new kit */
    async noteKit(place: Told) {
        if (place.job === "kit-here") // or the next card would use the earlier kit unasked
            writing.key = undefined;
        await within(host.lookAround());
    },
};
