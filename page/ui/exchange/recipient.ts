// SPDX-License-Identifier: GPL-3.0-or-later
//
// Chooses the person who gets the files, and has a new key's verification code compared.

import { _ } from "../../common/language";
import { type AnswerOf } from "../core/answers";
import { run } from "../core/jobs";
import { details, problemText } from "../core/messages";
import { warning, wrong } from "../core/parts";
import { type Back, BACK, moment, type View } from "../core/screen";
import { session, sessionState } from "../core/session";
import { warningNotes } from "../core/warnings";
import { askContact, compareCode, invalidContact } from "../footage/recipient";

export interface Recipient {
    name: string;
    recipient: string;
    /** What limits the check for a revoked key. */
    notes: View;
}

/** Only in memory: a list on a disk would show with whom the user works. */
const comparedKeys = sessionState(() => new Set<string>());

/** A kit cannot read who belongs to the film. */
export function openMemberKey() {
    return session.key?.kit ? undefined : session.key;
}

async function isMember(contact: AnswerOf<"show-contact">) {
    const key = openMemberKey(), { people = [] } = key ? await run("people", {}, key) : {};
    return people.some((one) => one.words === contact.key_words && !one.revoked && !one.paused);
}

/**
 * @param cameAlong anybody can put any contact file among the files that they send
 * @returns why it is refused, if it is
 */
async function checkContact(upload: Blob, cameAlong: boolean): Promise<Recipient | View | Back> {
    moment();
    const contact = await run("show-contact", { upload }), key = openMemberKey();
    if (contact.exit !== 0)
        return () => invalidContact(contact);
    const tried = key && await run("try-recipient", { upload }, key);
    if (tried && tried.exit !== 0)
        return () => [wrong(problemText(tried)), details([tried.error])];
    const isKnown = comparedKeys().has(contact.recipient) ||
        (!cameAlong && await isMember(contact));
    if (!isKnown) {
        if (await compareCode(contact) === BACK)
            return BACK;
        comparedKeys().add(contact.recipient);
    }
    return { name: contact.name, recipient: contact.recipient,
        notes: () => tried ? warningNotes(tried, "keeper-unreachable") : session.key?.kit &&
            warning(_("A kit cannot check whether this person's key is blocked. Ask the administrator.")) };
}

/** @param cameAlong the contact file among the files that are answered */
export async function chooseRecipient(cameAlong?: Blob): Promise<Recipient | Back> {
    let chosen: Recipient | View | Back =
        cameAlong ? await checkContact(cameAlong, true) : () => "";
    while (typeof chosen === "function") {
        const upload: Blob | Back = await askContact(() => _("Who are the files for?"), chosen);
        chosen = upload === BACK ? BACK : await checkContact(upload, false);
    }
    return chosen;
}
