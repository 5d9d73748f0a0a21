// SPDX-License-Identifier: GPL-3.0-or-later
//
// "Somebody asked me to help": the ways into a production, before any key is open.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, button, choice } from "../core/controls";
import { host } from "../core/host";
import { type Key, type KeyFile, readers } from "../core/keys";
import { heading, pageHead } from "../core/parts";
import { BACK, question, type View } from "../core/screen";
import { say } from "../core/text";
import { dropZone, routeFiles } from "./drop";
import { contactAgain, joinWithInvitation, joinWithKeyFile, makeKeys } from "./join";
import { enterPeople } from "./team";

/** Returns the key with which People is shown next, if there is one. */
type HelpTask = () => Promise<Key | void>;

/** A key in memory is not offered, because it would lose the answers that wait in it. */
export async function chooseOwnKey(fits: (key: KeyFile) => boolean = () => true, more?: View) {
    const key = await host.chooseKey({ more,
        among: () => readers().filter((one) => !one.memory && fits(one)),
        view: () => heading(_("Choose the USB stick with your key")) });
    return key === BACK ? undefined : key;
}

function helpView(start: (task: HelpTask) => void) {
    const { showPages } = host.team;
    return [pageHead(_("Somebody asked me to help"),
        _("Join a film, or answer a request.")),
    make("div two", {},
        choice("new-key", "plus", _("First time: make my contact file"),
            _("You need a USB stick for your key."), () => start(makeKeys), true),
        choice("join", "mail", _("Accept an invitation"),
            _("You need the USB stick with your key."), () => start(joinWithInvitation)),
        choice("waiting", "people", _("See what is waiting for me"),
            _("Answer, sign, vote, or ask for the footage."), () => start(chooseOwnKey)),
        choice("key-file", "key", say(_("I have a key file from %s"), "safelight.html"),
            _("You need a USB stick for your key."), () => start(joinWithKeyFile))),
    dropZone(routeFiles),
    actions(
        button("contact-again", _("Save my contact file again"), () => start(contactAgain), "link"),
        showPages && button("pages-for-others", _("Pages for others"),
            () => start(() => showPages().then(() => {})), "link"))];
}

/** @param first a task to begin with, such as that of a dropped file */
export async function helpSomebody(first?: HelpTask) {
    let key = await first?.();
    while (!key)
        key = await (await question<HelpTask>("help", helpView))();
    return enterPeople(key);
}
