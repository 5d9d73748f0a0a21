// SPDX-License-Identifier: GPL-3.0-or-later
//
// Changes the passphrase of the open key or kit, and says first what that does not change.

import { icon } from "../../common/icons";
import { _ } from "../../common/language";
import { actions, back, button, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key, keyWords } from "../core/keys";
import { problemOf } from "../core/messages";
import { goHome, goOutside } from "../core/navigation";
import { useKey } from "../core/open_key";
import { big, heading, soft, warning, wrong } from "../core/parts";
import { comparable, wrongPassphrase } from "../core/passphrase_parts";
import { type Back, BACK, draw, moment, question } from "../core/screen";
import { discardSession, session } from "../core/session";
import { say } from "../core/text";
import { world } from "../core/world";
import { tell } from "../people/parts";
import { newPassphrase } from "./passphrase";

function whatStays(key: Key) {
    return big(key.kit ? _("Copies of this kit keep the old passphrase. Other kits and the film's key do not change.")
        : _("Spare keys and other copies keep the old passphrase. Kits and the recovery phrase do not change."));
}

/** Somebody who finds the laptop unlocked must not be able to lock its owner out. */
function askCurrentPassphrase(key: Key) {
    let isWrong = false;
    return question<true | Back>("change-passphrase", (done) => form("unlock", () => {
        isWrong = key.passphrase !== "" &&
            comparable(typed("passphrase")) !== comparable(key.passphrase);
        return isWrong || world.working ? draw() : done(true);
    }, heading(_("Change passphrase")), soft(keyWords(key)), whatStays(key),
    warning(say(_("A new passphrase does not stop somebody who has a copy. For that, choose “%s”."),
        _("Lost or taken?"))),
    key.passphrase !== "" &&
        field("passphrase", _("Current passphrase"), { type: "password", required: true }),
    isWrong && wrongPassphrase(),
    wrong(world.working && _("Wait until the running work has ended.")),
    actions(submit(_("Continue")), back(done))));
}

/** Only the same pair of passphrases completes a change that was interrupted. */
async function encryptAgain(key: Key, passphrase: string) {
    for (;;) {
        moment();
        const answer = await run("change-passphrase", {}, key, [passphrase]);
        if (answer.exit === 0)
            return true;
        if (await question<true | Back>("trouble", (done) => [heading(_("This step did not work")),
            problemOf(answer),
            warning(_("Keep both papers until the change has worked. Check that the stick is plugged in.")),
            actions(button("again", _("Try again"), () => done(true), "main"), back(done)),
        ]) === BACK)
            return false;
    }
}

/**
 * Whether the text is the current passphrase, or the other one of an interrupted change. To find
 * out, this undoes such a change: only the right text leaves files to encrypt again.
 */
async function isPassphraseOfKey(key: Key, text: string) {
    if (text === key.passphrase)
        return true;
    if (key.kit || key.passphrase === "")
        return false;
    const undone =
        await run("change-passphrase", {}, { ...key, passphrase: text }, [key.passphrase]);
    return undone.exit === 0 && undone.files > 0;
}

async function changePassphrase(key: Key) {
    if (await askCurrentPassphrase(key) === BACK ||
        !await host.setup.allow(key.disk ? [key.disk] : []))
        return goHome();
    const passphrase = await newPassphrase("new-passphrase", () => [
        heading(_("Write down the new passphrase")),
        big(_("Never use the same passphrase for a kit and for the film's key."))],
    { mayReuse: (text) => isPassphraseOfKey(key, text) });
    if (passphrase === BACK || !await encryptAgain(key, passphrase))
        return goHome();
    discardSession(); // Other films and a checklist in this key folder have changed too.
    host.keepOnePassphrase?.(passphrase);
    useKey({ ...key, passphrase });
    await tell("passphrase-changed",
        () => [heading(_("The passphrase is changed")), whatStays(key)]);
    return goHome();
}

/** For the side bar. A key that is only in memory has no passphrase. */
export function changePassphraseButton() {
    const { key } = session;
    return key && !key.memory && host.canWrite && button("change-passphrase",
        [icon("paper"), _("Change passphrase")], () => goOutside(() => changePassphrase(key)),
        "tool");
}
