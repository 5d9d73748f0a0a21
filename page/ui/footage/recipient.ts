// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screens that choose the person for whom a video or other files are encrypted.

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { type Answer } from "../core/answers";
import { actions, back, button, field, fileButton, form, submit, typed } from "../core/controls";
import { UPLOAD_BYTES } from "../core/jobs";
import { details } from "../core/messages";
import { big, heading, sixNumbers, wrong } from "../core/parts";
import { type Back, BACK, question, type View } from "../core/screen";
import { say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { type Code } from "../people/answers";

export function invalidContact(refused: Answer): Content {
    return [wrong(_("That is not a valid contact file. Ask them to send it again.")),
        details([refused.error])];
}

/** @param problem why the one before was refused */
export function askContact(title: View, problem: View) {
    return question<Blob | Back>("whose-card", (done) => form("whose-card",
        () => done(new Blob([typed("card")])), heading(title()),
        big(_("Ask this person for their contact file. They make it in Safelight, or in safelight.html.")),
        problem(),
        fileButton("card-file", _("Choose the contact file"),
            ([file]) => done(file.slice(0, UPLOAD_BYTES))),
        field("card", _("Or paste its text"), { rows: 3, required: true, dir: "ltr" }),
        actions(submit(_("Continue")), back(done))));
}

export function compareCode(recipient: Answer & Code & { name: string }) {
    return question<true | Back>("compare", (done) => [
        heading(say(_("Call %s"), recipient.name)),
        big(_("Ask them to read out the verification code of their contact file. Does it match?")),
        sixNumbers(recipient), warningNotes(recipient, "keeper-unreachable"),
        actions(button("yes", _("Yes, it matches"), () => done(true), "main"),
            button("no", _("No: cancel"), () => done(BACK)))]);
}

/** The name says when something was made, and nothing of the film. */
export function timeName() {
    return new Date().toISOString().replace(/\D/g, "").slice(0, 14);
}

export function encryptedFileName() {
    return timeName() + ".age";
}
