// SPDX-License-Identifier: GPL-3.0-or-later
//
// "Give my key to trustees": says what that costs, and begins the checklist.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { big, listPanel, pageHead, row, tile, warning } from "../core/parts";
import { type Back, BACK, moment, question } from "../core/screen";
import { explainFailure } from "../people/parts";
import { addSetupPeople } from "../setup/people";
import { hasUnfinishedSetup, openedSetup, showChecklist, workOnSetup } from "../setup/setup";
import { explainKeptKey } from "./verdict";

export function forgottenCopyWarning() {
    return warning(_("A forgotten copy of your key still opens every card, also future ones."));
}

function introView(done: (answer: void | Back) => void) {
    return [pageHead(_("Give my key to trustees"), _("You can stop, and continue days later.")),
        make("div setup-columns", {}, make("div card first stack", {},
            big(_("You destroy your key at the end, so nobody can force you to open the film. Your person abroad gets the key when the trustees agree. The crew backs up cards as before.")),
            forgottenCopyWarning(),
            warning(_("Afterwards, nobody at home can add a disk or revoke a kit. The checklist offers to prepare spare disks and a spare kit.")),
            actions(button("begin", _("Begin"), done, "main"), back(done))),
        listPanel(_("What you need"), false,
            row(tile("people"), _("Three or more trustees"), _("You call each of them once.")),
            row(tile("globe"), _("Your person abroad"),
                _("Your editor or a friend. You call them twice.")),
            row(tile("stick"), _("One empty USB stick"), _("For a key that cannot read.")),
            row(tile("disk"), _("One disk of the film"), _("For the last steps."))))];
}

export async function giveKeyToTrustees(key: Key): Promise<unknown> {
    if (hasUnfinishedSetup(key))
        return showChecklist(key);
    const folder = { path: key.paths.home ?? "", disk: key.disk }, { passphrase } = key;
    moment();
    const tried = await run("entrust-try-start", { setup: folder.path }, { passphrase });
    if (tried.exit !== 0)
        return explainKeptKey(tried);
    if (await question<void | Back>("entrust-intro", introView) === BACK ||
        await host.allowWriting() === BACK)
        return undefined;
    moment();
    const list = await run("entrust-start", { setup: folder.path }, { passphrase });
    if (list.exit !== 0)
        return explainFailure(() => _("This step did not work"), list);
    await host.setup.refresh();
    const setup = openedSetup(folder, passphrase, list);
    await addSetupPeople(setup);
    return workOnSetup(setup);
}
