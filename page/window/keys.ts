// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lets the user choose among the keys that the window has found.

import { _ } from "../common/language";
import { back } from "../ui/core/controls";
import { host } from "../ui/core/host";
import { type Key, type KeyFile, type KeyRequest } from "../ui/core/keys";
import { big, heading } from "../ui/core/parts";
import { type Back, BACK, question } from "../ui/core/screen";
import { keyChoices, unlock } from "../ui/core/unlock";
import { unmountedDisks } from "../ui/shoot/disk_trouble";

/** The only key needs no question. */
export async function chooseConnectedKey(wanted: KeyRequest): Promise<Key | Back> {
    const { among, view, more } = wanted;
    for (let asks = wanted.always; ; asks = true) {
        await question("moment", (done) => [host.isKnown() && done(), heading(_("One moment."))]);
        if (among().length === 0 && await question<true | Back>("key", (done) => [
            among().length > 0 && done(true),
            view ? view() : [heading(_("Plug in the USB stick with your key or kit")),
                big(_("If you were sent a kit as a file, save the file and double-click it."))],
            unmountedDisks(), more?.(), back(done)]) === BACK)
            return BACK;
        const key = among().length === 1 && !asks ? among()[0]
            : await question<KeyFile | Back | undefined>("which-key", (done) => [
                among().length === 0 && done(undefined), keyChoices(among(), done), more?.(),
                back(done)]);
        const open = key === BACK ? BACK : key && await unlock(key);
        if (open)
            return open;
    }
}
