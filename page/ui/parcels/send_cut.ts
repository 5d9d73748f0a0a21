// SPDX-License-Identifier: GPL-3.0-or-later
//
// The editor sends a cut back: its video is encrypted to a contact file from safelight.html.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { button } from "../core/controls";
import { host } from "../core/host";
import { progressOf, resultOf, run } from "../core/jobs";
import { type Key } from "../core/keys";
import { trouble } from "../core/messages";
import { big, heading, pageHead, warning, wrong } from "../core/parts";
import { BACK, moment, question, type View } from "../core/screen";
import { named, say } from "../core/text";
import { type Run } from "../core/world";
import { askContact, compareCode, encryptedFileName, invalidContact } from "../footage/recipient";
import { acknowledgeRun, parcelRun, runProgress, startParcelRun } from "./parts";

declare module "../core/answers" {
    interface JobAnswers {
        "encrypt-cut": { out: string };
    }
}

const PAGE_CLIP_BYTES = 2 ** 30; // SL_PAGE_CLIP_MAX

/** The director takes her key to the set, where a key of the film would expose the journal. */
async function belongsToFilm(contact: AnswerOf<"show-contact">, key: Key) {
    const { people = [] } = await run("people", {}, key);
    return people.some((person) => person.words === contact.key_words);
}

async function chooseRecipient(key: Key) {
    for (let problem: View = () => ""; ;) {
        const upload = await askContact(() => _("Who is the cut for?"), problem);
        if (upload === BACK)
            return BACK;
        moment();
        const contact = await run("show-contact", { upload });
        if (contact.exit !== 0)
            problem = () => invalidContact(contact);
        else if (await belongsToFilm(contact, key))
            problem = () => wrong(say(
                _("This key belongs to the film, so ask %s to make a new contact file in safelight.html."),
                contact.name));
        else
            return await compareCode(contact) === BACK ? BACK : contact;
    }
}

function sizeWarning(one: Run) {
    return (progressOf(one).all_bytes ?? 0) > PAGE_CLIP_BYTES &&
        warning(_("safelight.html cannot open a video of more than 1 GB. Export a smaller one."));
}

function showEncryptedCut(one: Run, file: string) {
    return question("cut-encrypted", (done) => [
        pageHead(_("The cut is encrypted"), "", button("done", _("Done"), done, "main")),
        sizeWarning(one) ||
            big(_("Send this file in any way. The recipient opens it in safelight.html.")),
        make("p paper", { dir: "ltr" }, named(host.footage.shownPath(file)))]);
}

/** @returns false if it failed, and the user wants to try again */
async function followEncryption(started: Run) {
    const one = await question<Run | undefined>("parcels-progress",
        (done) => runProgress(started, _("Encrypting the cut"), done, sizeWarning));
    const answer = one && resultOf<"encrypt-cut">(one);
    if (!one || !answer)
        return true;
    if (answer.exit === 0)
        await showEncryptedCut(one, answer.out);
    await acknowledgeRun(one);
    if (answer.exit === 0 || one.stopped)
        return true;
    await trouble(() => _("The work was not finished"), answer);
    return false;
}

export async function sendCut(key: Key) {
    const earlier = parcelRun("encrypt-cut"); // It goes on behind the lock.
    if (earlier && await followEncryption(earlier))
        return;
    const contact = await chooseRecipient(key);
    while (contact !== BACK) {
        const item = await host.publish.chooseVideo(() => [heading(_("Choose the video")),
            big(_("Its size must be 1 GB or less."))]);
        const place = item === BACK ? BACK : await host.publish.choosePlace(
            () => heading(_("Where do you want to save the encrypted cut?")));
        if (place === BACK)
            return;
        await startParcelRun("encrypt-cut",
            { item, place, name: encryptedFileName(), recipient: contact.recipient }, key);
        const started = parcelRun("encrypt-cut");
        if (started && await followEncryption(started))
            return;
    }
}
