// SPDX-License-Identifier: GPL-3.0-or-later
//
// Leaves a locker whose key may be stolen. The administrator makes a new one (ARREST-4), and a
// member confirms it (ARREST-9).

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, button } from "../core/controls";
import { run } from "../core/jobs";
import { familyOf, type Key, type Locker, writable } from "../core/keys";
import { big, heading, row, tile, warning } from "../core/parts";
import { bytesOf, pathOf } from "../core/paths";
import { type Back, BACK, moment, question } from "../core/screen";
import { lockerContents, personName } from "../core/terms";
import { listed, say } from "../core/text";
import { explainFailure, tell } from "./parts";
import { readLockers } from "./request";

/** @returns the first names of the lockers for which this key can no longer make a kit or page */
function unusableLockers(lockers: Locker[]) {
    const isOld = (one: Locker) => one.paused || one.replaced_by;
    const usable = writable(lockers).filter((one) => !isOld(one)).map(familyOf);
    return [...new Set(writable(lockers).filter(isOld).map(familyOf))]
        .filter((name) => !usable.includes(name));
}

/**
 * @param key the administrator's; its list of lockers is brought up to date
 * @returns false: a locker stays unusable
 */
export async function replaceUnusableLockers(key: Key): Promise<boolean> {
    const names = unusableLockers(key.lockers);
    if (names.length === 0)
        return true;
    if (await question<true | Back>("replace-lockers", (done) => [
        heading(_("A new kit needs new keys")),
        warning(say(_("The keys for these parts of the film may be stolen: %s."),
            listed(names.map(lockerContents)))),
        big(_("Connect the keepers that are here. The old footage stays readable, and editors need new access for future cards.")),
        button("replace", _("Make keys for future cards"), () => done(true), "main"),
        back(done)]) === BACK)
        return false;
    moment(() => _("Leave all disks plugged in"));
    for (const name of names) {
        const answer = await run("replace-locker", { locker: bytesOf(name) }, key);
        if (answer.exit !== 0) {
            await explainFailure(() => _("The work was not finished"), answer);
            return false;
        }
    }
    await readLockers(key);
    return true;
}

export function unconfirmedLockers(key: Key) {
    return key.lockers.filter((one) => one.confirm_with);
}

export function confirmationTexts(one: Locker) {
    return { title: say(_("Confirm the new key for %s"), lockerContents(one.locker)),
        about: _("Until then, a key that may be stolen can read your new cards.") };
}

/** For the screen that asks for a card. */
export function confirmationRows(key: Key, start: (one: Locker) => unknown) {
    return unconfirmedLockers(key).map((one) => make("section card list", {},
        row(tile("phone", "warn"), confirmationTexts(one).title, confirmationTexts(one).about,
            button("confirm-" + one.locker, _("See what to do"), () => start(one)))));
}

export async function confirmLocker(one: Locker, key: Key) {
    const { locker, confirm_with: administrator = "" } = one;
    if (!await question<boolean>("confirm-locker", (done) => [
        heading(say(_("Did %1$s create the key for %2$s?"), personName(administrator),
            lockerContents(locker))),
        big(_("Call the administrator, and ask. With Yes, your cards and testimony are encrypted for this key from now on.")),
        warning(_("If they did not, a thief may have their key. Tell the trustees.")),
        button("yes", _("Yes: I called and asked"), () => done(true), "main"),
        button("no", _("No, or not sure"), () => done(false))]))
        return;
    moment();
    const answer = await run("confirm-locker", { locker: pathOf(one, "locker") }, key);
    await readLockers(key);
    await (answer.exit !== 0 ? explainFailure(() => _("The work was not finished"), answer)
        : tell("locker-confirmed",
            () => heading(say(_("Your cards now go to %s"), lockerContents(locker)))));
}
