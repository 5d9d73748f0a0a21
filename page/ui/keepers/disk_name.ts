// SPDX-License-Identifier: GPL-3.0-or-later
//
// Notices that the user has chosen the disk BLUE where RED was asked for. An empty disk has only
// its name, and all later advice about RED would concern the wrong disk.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, button } from "../core/controls";
import { proposedKeeperName } from "../core/disks";
import { host } from "../core/host";
import { big, heading } from "../core/parts";
import { question } from "../core/screen";
import { say } from "../core/text";
import { type Disk } from "../core/world";

/**
 * Asks if the disk has another name of the list. It is not refused, because the computer may know a
 * disk by a name that its label lacks.
 */
export async function isNamedDisk(disk: Disk, wanted: string, names: string[]) {
    const own = proposedKeeperName(disk);
    if (own === wanted ||
        !names.some((name) => name !== wanted && name.toLowerCase() === own.toLowerCase()))
        return true;
    const isWanted = await question<boolean>("other-disk", (done) => [
        heading(say(_("This disk is called “%1$s”, not “%2$s”"), own, wanted)),
        big(_("That is the name of another disk in your list. Look at the label on the disk.")),
        actions(button("back", _("Back"), () => done(false), "main"),
            button("label-matches",
                make("span", {}, say(_("Its label says “%s”: use it"), wanted)),
                () => done(true), "link"))]);
    if (!isWanted)
        host.setup.release(disk);
    return isWanted;
}
