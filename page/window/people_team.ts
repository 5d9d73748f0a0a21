// SPDX-License-Identifier: GPL-3.0-or-later
//
// The administrator's tasks in the window, which also keeps kits on the laptop.

import { _ } from "../common/language";
import { back } from "../ui/core/controls";
import { diskNote, diskPicture, shelfOf } from "../ui/core/disks";
import { host } from "../ui/core/host";
import { run } from "../ui/core/jobs";
import { type Key, keyOf } from "../ui/core/keys";
import { big, heading } from "../ui/core/parts";
import { bytesOf, pathOf } from "../ui/core/paths";
import { type Back, BACK, moment, question, within } from "../ui/core/screen";
import { session } from "../ui/core/session";
import { type Disk, world } from "../ui/core/world";
import { type Holder, type OldKits, type SeizedLocker } from "../ui/people/answers";
import { type TeamHost } from "../ui/people/host";
import { explainFailure } from "../ui/people/parts";
import { oldKitNames } from "../ui/people/seizure";
import { laptopPassphrase } from "../ui/setup/passphrase";
import { unmountedDisks } from "../ui/shoot/disk_trouble";
import { showPagesForOthers } from "./people_pages";
import { sticks } from "./setup_disks";

/** @param answer of `status` or `seized` */
function noteOldKits(answer: OldKits) {
    for (const name of oldKitNames(answer))
        session.oldKits.add(name + ".kit");
}

/**
 * The kit gets a name that no kit has had, so the old one can still send what waits for it.
 * @param locker a replaced one, as `seized` reports it
 * @returns the new kit
 */
async function newKitHere(locker: SeizedLocker, holders: Holder[], home: Key) {
    const passphrase = await laptopPassphrase();
    if (passphrase === BACK)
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
        return explainFailure(() => _("The kit was not made"), made);
    await within(host.lookAround());
    const kit = { ...keyOf({ kit64: btoa(pathOf(made, "out")) }), passphrase,
        lockers: [{ locker: locker.kit_name }] };
    session.unlocked.set(kit.id, kit);
    return kit;
}

export const teamHost: TeamHost = {
    reachesServers: () => !world.noRemoteKeepers,
    noteOldKits,
    newKitHere,
    chooseKitStick: () => question<Disk | Back>("kit-stick", (done) => [
        heading(_("Choose a USB stick for the kit")),
        big(_("Use a stick that holds neither a key nor the film.")),
        shelfOf(world.disks.map((disk) => sticks().includes(disk)
            ? diskPicture(disk, "", { onclick: () => done(disk) })
            : diskPicture(disk, diskNote(disk)))),
        unmountedDisks(), back(done)]),
    noteKit: () => within(host.lookAround()),
    showPages: showPagesForOthers,
};
