// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks for the size of each connected disk (SHOOT-10). A backup never waits for the answer.

import { type Content, make } from "../common/dom";
import { _ } from "../common/language";
import { field, form, typed } from "../ui/core/controls";
import { parseSize, sizeText } from "../ui/core/disk_size";
import { goTo } from "../ui/core/navigation";
import { folded, small, wrong } from "../ui/core/parts";
import { BACK, draw, go, type View, within } from "../ui/core/screen";
import { session, sessionState } from "../ui/core/session";
import { named, say } from "../ui/core/text";
import { world } from "../ui/core/world";
import { SIZE_FILE } from "./disk_space";
import { measureDisk, type PresentKeeper, presentKeepers } from "./disk_watch";
import { allowWriting } from "./offline";
import { writeInWorker } from "./runner";

const answering = sessionState(() => ({ problem: (() => "") as View }));

function fieldId(keeper: PresentKeeper) {
    return "size-" + keeper.handle.name;
}

/** Windows does not tell a browser a drive's label, so the keeper's own name is better. */
function nameOf({ handle, disk }: PresentKeeper) {
    return session.status?.keepers.find((one) => one.folder === handle.name)?.name ?? disk.name;
}

async function saveSizes(stated: PresentKeeper[]) {
    for (const keeper of stated) {
        const { disk, handle, size } = keeper;
        if (size === undefined || await allowWriting(disk) === BACK)
            break;
        if (!await within(writeInWorker(handle, SIZE_FILE, `${size} bytes\n`).catch(() => false)))
            answering().problem = () =>
                say(_("The size of %s was not saved. Check the disk, and try again."), nameOf(keeper));
        await within(measureDisk(disk));
        world.plugs++;
    }
    goTo("backup");
}

function submitSizes() {
    const stated = presentKeepers().filter((keeper) => typed(fieldId(keeper)).trim() !== "")
        .map((keeper) => ({ ...keeper, size: parseSize(typed(fieldId(keeper))) }));
    const valid = stated.length > 0 && stated.every(({ size }) => size !== undefined);
    answering().problem = () => !valid && _("Type a number and its unit, such as 4 TB or 500 GB.");
    return valid ? go(saveSizes, stated) : draw();
}

/** Once every size is known, the form is folded, and serves to correct one. */
export function diskSizeForm(): Content {
    const keepers = presentKeepers(), problem = answering().problem();
    const sizes = form("size-form", submitSizes,
        small(_("A browser cannot see free space. Type the size on each disk's label, less any other files on it. Safelight then warns you before the disks are full.")),
        make("div row wrap", {}, keepers.map((keeper) =>
            make("div", { id: fieldId(keeper) + "-field" },
                field(fieldId(keeper), named(nameOf(keeper)), { dir: "ltr", placeholder: "… TB",
                    value: keeper.size && sizeText(keeper.size) }))),
        make("button", { type: "submit", "data-does": "save-sizes" }, _("Save"))),
        wrong(problem));
    return keepers.length > 0 && (problem || keepers.some(({ size }) => size === undefined)
        ? make("section card", { id: "disk-sizes" },
            make("h2", {}, _("How large are these disks?")), sizes)
        : folded(_("Correct the size of a disk"), sizes));
}
