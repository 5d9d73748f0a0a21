// SPDX-License-Identifier: GPL-3.0-or-later
//
// Makes a person's key and contact file. The person is a trustee, or only receives files, as a
// lawyer does.

import { numberedName } from "../common/hand_on";
import { _ } from "../common/language";
import { actions, choice, field, form, submit, typed } from "../ui/core/controls";
import { folded, small } from "../ui/core/parts";
import { call } from "./calls";
import { choosePassphrase, saveKeyFile } from "./key_file";
import { offerPaper } from "./recovery";
import { codeGrid, Output, paragraph, step, stepUntilValid, title } from "./screens";
import { closeKey, session } from "./session";

function askIsTrustee() {
    return step<boolean>("role", (done) => [title("person", _("What were you asked to do?")),
        choice("receiver", "film", _("Receive encrypted files"),
            _("Somebody wants to send you a clip or a folder."), () => done(false)),
        choice("trustee", "shield", _("Be a trustee of a film"),
            _("The film is encrypted. A trustee keeps one share of the key, and is asked before the film is unlocked."),
            () => done(true))]);
}

async function finishContact(isTrustee: boolean) {
    await offerPaper(isTrustee);
    const contact = await call("page_make_contact");
    const file = new Output(numberedName("safelight-contact"), contact.card);
    const code = () => [
        paragraph(_("If they read you a verification code of six numbers, it must be this:")),
        codeGrid("code", contact)];
    await step("contact", () => isTrustee ? [
        title("mail", _("Send this contact file to the film's administrator.")),
        small(_("Your contact file is not secret. With it, the administrator can send you an invitation that only you can decrypt.")),
        file.view(),
        paragraph(_("You do not need to call now. You will speak with the administrator when your invitation arrives.")),
        paragraph(_("Later you will get an invitation. Then open this page again, and have your key file with you.")),
        // A trustee compares the invitation's code instead, which covers the contact file too.
        folded(_("The verification code of this contact file"), code(),
            paragraph(_("If any number differs, tell the administrator that the contact file is not yours."))),
    ] : [
        title("mail", _("Send this contact file to the person who has files for you.")),
        small(_("Your contact file is not secret. With it, the sender can encrypt files that only you can decrypt.")),
        file.view(), code(),
        paragraph(_("When a file arrives, open this page again, and have your key file with you.")),
    ]);
}

export async function makeContact() {
    closeKey();
    const isTrustee = await askIsTrustee();
    const create = () => {
        session.owner = typed("called").trim();
        return call("page_create_identity", session.owner);
    };
    await stepUntilValid("name", (attempt, problem) => [
        title("person", _("What should others call you?")),
        isTrustee && paragraph(_("A first name is enough. The other trustees will see it.")),
        form("form", () => attempt(create),
            field("called", _("A nickname is enough."), { maxlength: 64 }),
            problem, actions(submit(_("Continue"))))]);
    await saveKeyFile(await choosePassphrase(), isTrustee ? "first-key" : "key");
    await finishContact(isTrustee);
}

/** For a person whose page was locked or closed after the key file was saved. */
export async function resumeContact() {
    await finishContact(await askIsTrustee());
}
