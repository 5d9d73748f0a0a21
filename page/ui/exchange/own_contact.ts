// SPDX-License-Identifier: GPL-3.0-or-later
//
// The user's own contact file, which others need to send files to them.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { actions, back, button, choice } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { big, heading, sixNumbers, soft, wrong } from "../core/parts";
import { bytesOf } from "../core/paths";
import { type Back, BACK, moment, question } from "../core/screen";
import { sessionState } from "../core/session";
import { named, say } from "../core/text";
import { askOwnName, contactFileName, makeOwnKey } from "../people/join";
import {
    askFiles, explainFailure, runForFile, sendFile, tell, type WithFile,
} from "../people/parts";
import { openMemberKey } from "./recipient";

export type OwnContact = AnswerOf<"contact"> & { blob: Blob };

const lastUsed = sessionState((): { contact?: OwnContact } => ({}));

async function remember(made?: WithFile<AnswerOf<"contact">>) {
    if (!made?.blob)
        return made && explainFailure(() => _("The contact file was not made"), made);
    return lastUsed().contact = { ...made, blob: made.blob };
}

async function makeNewKey() {
    const contact = await remember(await makeOwnKey());
    if (contact)
        await host.people.lookAgain();
    return contact;
}

/** For somebody who has no key yet. */
export async function prepareToReceive() {
    const contact = await makeNewKey();
    if (contact)
        await sendFile("contact-for-files", contact.blob, contactFileName(),
            () => [heading(_("Send your contact file")),
                big(_("Send it to the person who has files for you. It is not secret."))],
            () => [big(_("When they call you, read them this code:")), sixNumbers(contact),
                soft(_("Keep the USB stick and your passphrase safe. You need both to open the files."))]);
}

async function contactOfKey(key: Key) {
    const called = await askOwnName(true);
    return called === BACK ? undefined
        : remember(await runForFile("own-contact", { called: bytesOf(called) }, key));
}

async function chooseContactFile() {
    for (let isRefused = false; ; isRefused = true) {
        const [blob] = await askFiles("own-contact", () => [
            heading(_("Choose your own contact file")),
            wrong(isRefused && _("That is not a contact file."))]);
        const contact = blob && await run("show-contact", { upload: blob });
        if (!contact || contact.exit === 0)
            return remember(contact && { ...contact, blob });
    }
}

/** The sender may call days later. */
export async function showOwnCode() {
    const contact = await chooseContactFile();
    if (contact)
        await tell("own-code", () => [heading(named(contact.name)),
            big(_("When they call you, read them this code:")), sixNumbers(contact),
            soft(_("Use the contact file that you saved yourself, and not a copy that somebody sent back."))]);
}

type Way = () => Promise<OwnContact | undefined>;

function askWay(recipient: string) {
    const key = openMemberKey(), { contact } = lastUsed();
    return question<Way | "none" | Back>("reply-to", (done) => [
        heading(say(_("Should %s be able to answer?"), recipient)),
        big(_("Then your contact file goes along. Its key will open the answer.")),
        contact && choice("same-contact", "person", say(_("Use %s again"), contact.name), "",
            () => done(async () => contact), true),
        key && choice("open-key", "key", _("Use the key that is open"),
            _("Do not choose this on set: the film's key should not be there."),
            () => done(() => contactOfKey(key))),
        choice("own-contact", "mail", _("Choose your own contact file"), "",
            () => done(chooseContactFile)),
        choice("new-key", "plus", _("Make a key for answers"),
            _("You need a USB stick. This key opens no film."), () => done(makeNewKey)),
        actions(button("no-reply", _("Send without my contact file"), () => done("none")),
            back(done))]);
}

/** @returns nothing: no contact file goes along */
export async function chooseOwnContact(recipient: string): Promise<OwnContact | undefined | Back> {
    for (;;) {
        const way = await askWay(recipient);
        if (way === BACK || way === "none")
            return way === BACK ? BACK : undefined;
        moment();
        const contact = await way();
        if (contact)
            return contact;
    }
}

export function ownCode(contact: OwnContact) {
    return make("details", { id: "contact-code" },
        make("summary", {}, _("If they ask for the code of your contact file")),
        sixNumbers(contact));
}
