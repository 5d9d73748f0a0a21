// SPDX-License-Identifier: GPL-3.0-or-later
//
// The disks of a new film in the window, which sees them by itself and can test them.

import { make } from "../common/dom";
import { icon } from "../common/icons";
import { _ } from "../common/language";
import { button } from "../ui/core/controls";
import {
    blankDisks, diskPicture, holdsKey, notExternalLabel, roomy, runsSafelight, shelfOf, STICK_BYTES,
} from "../ui/core/disks";
import { run } from "../ui/core/jobs";
import { details, problemOf } from "../ui/core/messages";
import { big, heading } from "../ui/core/parts";
import { moment, question, type View } from "../ui/core/screen";
import { say } from "../ui/core/text";
import { type Disk, world } from "../ui/core/world";
import {
    type DiskPlan, type DiskUse, type KeeperDisk, missingUse, partitionWarning, possibleUses,
} from "../ui/setup/disks";
import { remedyFor, unmountedDisks } from "../ui/shoot/disk_trouble";

const HOME_BYTES = 8e6;

/** Whoever takes one disk must not get both film and key, and a key must leave the computer. */
export function sticks() {
    return blankDisks().filter((disk) => disk.keepers === 0 && !disk.system_disk &&
        (disk.free_bytes ?? 0) >= HOME_BYTES && !holdsKey(disk) && !runsSafelight(disk));
}

function external(disks: Disk[]) {
    return disks.filter((disk) => !notExternalLabel(disk));
}

export function connectedSticks(chosen: (disk: Disk) => void): View {
    return () => [partitionWarning(sticks(), world.disks), external(sticks()).length === 0 &&
        make("p drop", {}, icon("stick"), _("Plug in a USB stick.")),
    sticks().length > 0 &&
        shelfOf(sticks().map((disk) => diskPicture(disk, "", { onclick: () => chosen(disk) }))),
    unmountedDisks()];
}

export function plugInAdvice(plan: DiskPlan): View {
    return () => {
        const usable = external(world.disks).filter((disk) => possibleUses(plan, disk).length > 0);
        const advice = !plan.setup && !plan.later.has("key") && usable.length === 2
            ? _("Plug in one more disk. A small USB stick is enough for the key.")
            : missingUse(plan) === "key" && usable.length > 2
                ? _("Click “Key” beside the USB stick that will hold the key.")
                : _("Plug in your disks, and select what each one will hold.");
        return [make("p drop", {}, icon("disk"), advice), unmountedDisks()];
    };
}

/** Beside two large disks, the small ones are taken for the key and its copy. */
export function proposeUse(disk: Disk): DiskUse | undefined {
    const isSmall = (one: Disk) => (one.all_bytes ?? 0) < STICK_BYTES;
    const uses: DiskUse[] = ["key", "copy"];
    if (notExternalLabel(disk))
        return undefined;
    if (isSmall(disk) && external(roomy()).filter((one) => !isSmall(one)).length >= 2)
        return uses[external(sticks()).filter(isSmall).indexOf(disk)];
    return disk.keepers === 0 ? "film" : undefined;
}

/** `init` only warns of a disk that stores nothing, when the production exists already. */
export async function testDisks(keepers: KeeperDisk[]) {
    moment(() => _("Leave all disks plugged in"));
    for (const { disk } of keepers) {
        const answer = await run("test-disk", { disk: disk.path });
        if (answer.exit === 0)
            continue;
        await question("bad-disk", (done) => [
            heading(say(_("Cannot store footage: %s."), disk.name)),
            make("div box", {}, answer.error_message
                ? [big(remedyFor(answer.error_message)), details([answer.error])]
                : problemOf(answer)),
            button("again", _("Choose the disks again"), done, "main")]);
        return false;
    }
    return true;
}
