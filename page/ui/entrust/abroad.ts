// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screens of the person abroad: he stores the administrator's file, reads her its receipt, and
// later opens her film.

import { type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, button } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { filmName, isTrust, type Key } from "../core/keys";
import { failedWith } from "../core/messages";
import { goHome, goTo } from "../core/navigation";
import { useKey } from "../core/open_key";
import { big, folded, heading, pageHead, sixNumbers, soft, warning } from "../core/parts";
import { BACK, moment, never, question } from "../core/screen";
import { ENTRUSTED_KEY_LOCKER, REHEARSAL_LOCKER } from "../core/terms";
import { say } from "../core/text";
import { exchangeButton } from "../exchange/exchange";
import { dropZone, routeFiles } from "../people/drop";
import { explainFailure, failureBox, keyOnStick, productionsOf, tell } from "../people/parts";
import { askForLocker, readLockers } from "../people/request";
import { OVERVIEW } from "../people/team_state";
import { askEmptyStick } from "../setup/finish";

async function roleOf(key: Key) {
    moment();
    return (await run("mail-state", OVERVIEW, key)).role;
}

/** With a copy of her own, a trustee's answers would stay in it, and reach nobody. */
function trusteeInsists() {
    return question<boolean>("entrust-keep-file", (done) => [heading(_("Keep this file")),
        big(_("Save it beside your key, and keep it for years. There is nothing else to do now.")),
        actions(button("continue", _("Continue"), () => done(false), "main"),
            button("use", _("The person abroad is gone: I will collect the votes"),
                () => done(true), "link"))]);
}

/** @param anyKey of the key folder @returns the key whose screen follows */
export async function takeDepositFile(upload: Blob, anyKey: Key): Promise<Key> {
    const roles = [];
    for (const trust of productionsOf(anyKey).filter(isTrust))
        roles.push(await roleOf(trust));
    if (roles.length > 0 && roles.every((role) => role === "trustee") && !await trusteeInsists())
        return anyKey;
    moment();
    const stored = await run("entrust-store", { upload }, anyKey);
    await host.setup.refresh();
    if (stored.words)
        await tell("entrust-receipt", () => [heading(_("Read these numbers to the director")),
            big(_("Call on a number that you already have. The director needs them before destroying the key.")),
            sixNumbers(stored), soft(_("Keep the file, this USB stick and its passphrase."))]);
    else if (stored.exit !== 0 && !failedWith(stored, "not-rehearsed"))
        await explainFailure(() => _("The file was not opened"), stored);
    return stored.production ? keyOnStick(anyKey.paths.home ?? "", anyKey.passphrase, stored)
        : anyKey;
}

async function openEntrustedFilm(key: Key) {
    const disk = await askEmptyStick("entrust-open-stick", () => [
        heading(_("Choose an empty USB stick")),
        big(_("It gets the director's key, with the same passphrase as your own key."))]);
    if (disk === BACK)
        return undefined;
    moment();
    const opened = await run("entrust-open", { disk: disk.path }, key);
    await host.setup.refresh();
    if (opened.exit !== 0)
        return explainFailure(() => _("This step did not work"), opened);
    const film = await keyOnStick(disk.path + "/safelight", key.passphrase, opened);
    await readLockers(film);
    useKey(film);
    await tell("entrust-opened", () => [heading(_("You are now the administrator")),
        big(_("This USB stick opens the whole film. Use it with the parcels or the disks.")),
        warning(_("Under People, revoke every key and kit that was taken, and the key that cannot read."))]);
    await host.chooseKeepers();
    goHome();
    return never();
}

type Task = () => unknown;

function trustCard(key: Key, receipt: AnswerOf<"entrust-receipt">, start: (task: Task) => void):
    Content {
    const ask = (locker: string) => () => start(() => askForLocker({ locker }, key));
    const isUnlocked = key.lockers.some((one) =>
        one.locker === ENTRUSTED_KEY_LOCKER && one.state !== "shut");
    if (failedWith(receipt, "no-deposit"))
        return [heading(_("Wait for the director's file")),
            big(_("When it comes, drop it on this page.")),
            button("request", _("Save my request again"), ask(REHEARSAL_LOCKER), "link")];
    if (receipt.exit !== 0 && !isUnlocked)
        return [heading(_("The director must keep the key")), failureBox(receipt),
            failedWith(receipt, "not-rehearsed") &&
                button("request", _("Ask the trustees"), ask(REHEARSAL_LOCKER), "main")];
    return [heading(isUnlocked ? _("The trustees have approved")
        : _("The trustees hold the director's key")),
    big(isUnlocked ? _("You need an empty USB stick.")
        : _("When the director can no longer act, ask them for it. You then read the whole film, and take the director's place.")),
    isUnlocked ? button("open-entrusted", _("Open the entrusted film"),
        () => start(() => openEntrustedFilm(key)), "main")
        : button("ask-for-key", _("Ask the trustees"), ask(ENTRUSTED_KEY_LOCKER), "main"),
    // She may be in prison by now, so only a file that has just come asks for a call.
    receipt.words && folded(_("The six numbers of the file"), sixNumbers(receipt))];
}

/** A director who started again has left a trust that will never get a file. */
async function findTrustWithFile(key: Key) {
    for (const other of productionsOf(key).filter((one) => isTrust(one) && one.id !== key.id))
        if (!failedWith(await run("entrust-receipt", {}, other), "no-deposit"))
            return other;
    return undefined;
}

function otherTrustCard(other: Key) {
    const open = () => {
        useKey(other);
        goHome();
    };
    return make("section card row wrap", {},
        make("b grow", {},
            say(_("This USB stick has her file under the name %s."), filmName(other))),
        button("other-trust", _("Show"), open, "main"));
}

/** Home, for the key of a trust. */
export async function showTrust(key: Key): Promise<unknown> {
    if (await host.allowWriting() === BACK || await roleOf(key) === "trustee")
        return goTo("people");
    for (;;) {
        await readLockers(key);
        const receipt = await run("entrust-receipt", {}, key);
        const other = failedWith(receipt, "no-deposit") && await findTrustWithFile(key);
        const task = await question<Task>("entrust-home", (start) => [
            pageHead(_("The director's key"), "", exchangeButton()), other && otherTrustCard(other),
            make("section card first stack", { id: "trust" }, trustCard(key, receipt, start)),
            dropZone((files) => routeFiles(files, key))]);
        await task();
    }
}
