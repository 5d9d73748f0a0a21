// SPDX-License-Identifier: GPL-3.0-or-later
//
// The end of every setup: a second way to the key, and then a kit. In this order, no card is ever
// encrypted to a key that exists only once. An interrupted setup and a second laptop begin here.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer } from "../core/answers";
import { back, button } from "../core/controls";
import { shelfOf, stickPicture } from "../core/disks";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key, type KeyFile, keyOf } from "../core/keys";
import { trouble } from "../core/messages";
import { goHome, goTo } from "../core/navigation";
import { useKey } from "../core/open_key";
import { big, heading, pageHead, row, soft, tile, warning } from "../core/parts";
import { bytesOf, pathOf } from "../core/paths";
import { type Back, BACK, moment, question, show, type View } from "../core/screen";
import { discardSession, session } from "../core/session";
import { loadStatus, type Status } from "../core/status";
import { unlock } from "../core/unlock";
import { warningNotes } from "../core/warnings";
import { type Disk, world } from "../core/world";
import { eachField, footageLockers, tellNoLockerForKit } from "../people/kit";
import { tell } from "../people/parts";
import { writePhrase } from "../people/recovery_phrase";
import { replaceUnusableLockers } from "../people/replacement";
import { showSetupStep } from "./alone";
import { firstTripAdvice } from "./first_trip";
import { filmPassphrase, laptopPassphrase } from "./passphrase";
import { completeDisks, freeSocketAdvice, stillEmpty } from "./sockets";
import { firstFreeName } from "./start";

/** What is known already if the production was created a moment ago. */
interface Prepared {
    created?: Answer;
    spare?: Disk;
    kitStick?: Disk;
    kitPassphrase?: string;
}

export async function askEmptyStick(name: string, view: View): Promise<Disk | Back> {
    let chooser: View;
    const disk = await question<Disk | Back>(name, (done) => [view(),
        (chooser ??= host.setup.stickChooser(done, true))(), back(done)]);
    return disk !== BACK && await host.setup.allow([disk]) ? disk : BACK;
}

/** The copy gets a passphrase even if the key has none. */
export async function writeKeyCopy(key: Key, disk: Disk) {
    const passphrase = key.passphrase || await filmPassphrase();
    if (passphrase === BACK || !await host.setup.allow([disk]))
        return false;
    moment();
    const answer = await run("copy", { disk: disk.path }, key, [passphrase]);
    host.setup.release(disk);
    await (answer.exit === 0 ? host.setup.refresh()
        : trouble(() => _("The key has no copy yet"), answer));
    return answer.exit === 0;
}

function askKeyBackup(key: Key, hasCopy: boolean, created?: Answer) {
    let chooser: View;
    return question<Disk | "paper" | Back>("copy", (done) => [
        pageHead(_("What if you lose the key?"),
            !hasCopy && _("If the only key is lost, the film is lost.")),
        make("div two setup-review", {},
            make("div card first stack", {},
                row(tile("paper", "act"), make("span title", {}, _("Recovery phrase"))),
                big(_("If you lose your key, 24 words and one keeper's disk restore it.")),
                warning(_("Anybody who gets both can act as you. You cannot undo this.")),
                button("paper", _("Write down the recovery phrase"), () => done("paper"), "main")),
            make("div card stack", {},
                row(tile(hasCopy ? "check" : "stick"), make("span title", {}, _("Spare key"))),
                hasCopy ? [big(_("A second USB stick now holds a copy of the key.")),
                    button("skip", _("Continue without a recovery phrase"), () => done(BACK))]
                    : [big(_("Or copy the key to another USB stick."), " ",
                        key.disk && _("Leave the first USB stick plugged in.")),
                    (chooser ??= host.setup.stickChooser(done, false))()])),
        warningNotes(created, "only-key"), !hasCopy && back(done)]);
}

/** @returns the sticks with a copy, which are none if the phrase is on paper instead */
async function backUpKey(key: Key, { spare, kitStick, created }: Prepared): Promise<Disk[] | Back> {
    const copies =
        spare && await stillEmpty(spare) && await writeKeyCopy(key, spare) ? [spare] : [];
    for (;;) {
        const way = await askKeyBackup(key, copies.length > 0, created);
        if (way === BACK)
            return copies.length > 0 ? copies : BACK;
        if (way === "paper") {
            if (await writePhrase(key, completeDisks))
                return copies;
            continue;
        }
        if (way.path === kitStick?.path)
            await tell("kit-stick-refused", () => [heading(_("The key has no copy yet")),
                big(_("That USB stick is for the kit, which stays with you. Choose another one."))]);
        else if (await writeKeyCopy(key, way))
            return [way];
    }
}

/** Gives the key a copy or a recovery phrase. Returns false if the user goes back. */
export async function copyKey(key: Key) {
    return await host.allowWriting() !== BACK && await backUpKey(key, {}) !== BACK;
}

/** A kit's name can be used only once, also after that kit was revoked. */
async function freeKitName(key: Key) {
    const { kits = [] } = await run("kits", {}, key);
    return firstFreeName(key.name, (name) => kits.some((kit) => kit.alias === name) ||
        world.keys.some((one) => one.name === name + ".kit"));
}

function askKitStick() {
    return askEmptyStick("own-kit-stick", () => [heading(_("Choose a USB stick for the kit")),
        big(_("A kit backs up cards, but cannot read the film.")),
        big(_("Use a stick that holds neither a key nor the film.")), freeSocketAdvice()]);
}

async function makeOwnKit(key: Key, prepared: Prepared) {
    if (!await replaceUnusableLockers(key))
        return undefined;
    const lockers = footageLockers(key.lockers);
    if (lockers.length === 0)
        return tellNoLockerForKit();
    moment();
    const name = bytesOf(await freeKitName(key));
    const passphrase = prepared.kitPassphrase ?? await laptopPassphrase();
    for (let stick = prepared.kitStick; passphrase !== BACK; stick = undefined) {
        const disk = world.choosesDisks ? await stillEmpty(stick) ?? await askKitStick()
            : undefined;
        if (disk === BACK)
            break;
        moment();
        const made = await run(disk ? "kit-on-stick" : "kit-here",
            { name, disk: disk?.path, ...eachField(lockers) }, key, [passphrase]);
        if (made.exit === 0) {
            await host.setup.refresh();
            const kit: Key = { ...keyOf({ kit64: btoa(pathOf(made, "out")) }), passphrase,
                lockers: lockers.map((locker) => ({ locker })) };
            return { kit, made };
        }
        await trouble(() => _("The kit was not made"), made);
    }
    return undefined;
}

function showReady(kit: Key, keySticks: Disk[], made: Answer, status?: Status) {
    show("founded", () => [heading(_("Your film is ready for its first card")),
        firstTripAdvice(status),
        keySticks.length > 0 &&
            warning(_("Eject the key's USB stick, and hide it in another place. A backup never needs it.")),
        shelfOf(keySticks.map((disk) => stickPicture(disk, _("holds the key; store it elsewhere"))),
            kit.disk && stickPicture(kit.disk, _("holds the kit; it stays with you"))),
        big(_("Store each copy of the key, and any recovery phrase, in a different place, away from the disks.")),
        soft(kit.disk ? _("A kit backs up cards, but cannot read the film.")
            : _("This laptop can now back up cards, but cannot read the backups.")),
        button("on", _("Back up your first card"), () => goTo("backup"), "main large"),
        warningNotes(made)]);
}

/** Ends with the new kit open, and every other key closed. */
export async function finishSetup(file: KeyFile, prepared: Prepared = {}) {
    const key = await unlock(file);
    if (!key)
        return goHome();
    useKey(key); // After a lock, "Continue" asks for this key, and Home leads back here.
    if (await host.chooseKeepers() === BACK || await host.allowWriting() === BACK)
        return goHome();
    moment();
    const needsCopy = prepared.created || (await loadStatus(key)).only_key !== "no";
    if (needsCopy)
        showSetupStep(3);
    const copies = needsCopy ? await backUpKey(key, prepared) : [];
    const result = copies !== BACK && await makeOwnKit(key, prepared);
    if (!result)
        return goHome();
    const made = needsCopy ? await completeDisks(key, result.made) : result.made;
    const { status } = session;
    discardSession(); // The film's passphrase does not stay on set.
    useKey(result.kit);
    if (key.disk)
        host.setup.release(key.disk);
    if (needsCopy)
        showSetupStep(4);
    return showReady(result.kit, key.disk ? [key.disk, ...copies] : copies, made, status);
}

export function protectKey() {
    goTo("home", (key) => copyKey(key).then(goHome));
}
