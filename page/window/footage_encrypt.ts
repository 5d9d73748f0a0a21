// SPDX-License-Identifier: GPL-3.0-or-later
//
// Encrypts a clip for one person, after their verification code was compared.

import { _ } from "../common/language";
import { type Answer, type AnswerOf } from "../ui/core/answers";
import { actions, back, button, field, fileButton, form, submit, typed } from "../ui/core/controls";
import { diskPicture, shelfOf } from "../ui/core/disks";
import { begin, run } from "../ui/core/jobs";
import { type Key } from "../ui/core/keys";
import { details, trouble } from "../ui/core/messages";
import { big, heading, sixNumbers, warning, wrong } from "../ui/core/parts";
import { type Back, BACK, moment, question } from "../ui/core/screen";
import { say } from "../ui/core/text";
import { warningNotes } from "../ui/core/warnings";
import { world } from "../ui/core/world";
import { exactPath } from "../ui/footage/namesakes";
import { type StoredFile } from "../ui/footage/reader";
import { awaitStart } from "../ui/footage/save";
import { plainDisks } from "./footage";

const CONTACT_BYTES = 16000; // A contact file may have a mail around it.

async function contactText(file: File) {
    const bytes = new Uint8Array(await file.slice(0, CONTACT_BYTES).arrayBuffer());
    const wide = bytes[0] === 255 ? "utf-16le" : bytes[0] === 254 && "utf-16be";
    return new TextDecoder(wide || "utf-8").decode(bytes).replace(/\0/g, "");
}

/** @param refused what the command said of the one before */
function askRecipient(refused?: Answer) {
    return question<string | Back>("whose-card", (done) => form("whose-card",
        () => done(typed("card")), heading(_("Who is the clip for?")),
        big(
            _("You need the contact file that this person made in safelight.html and sent to you.")),
        refused && [wrong(_("That is not a valid contact file. Ask them to send it again.")),
            details([refused.error])],
        fileButton("card-file", _("Choose the contact file"),
            ([file]) => contactText(file).then(done, () => done(""))),
        field("card", _("Or paste its text"), { rows: 3, required: true, dir: "ltr" }),
        actions(submit(_("Continue")), back(done))));
}

/** The file's name says when it was made, and nothing of the film. */
export async function encryptClip(clip: StoredFile, key: Key) {
    const name = new Date().toISOString().replace(/\D/g, "").slice(0, 14) + ".age";
    const some = () => world.person || plainDisks()[0]?.path || "";
    let tried: AnswerOf<"try-seal"> | undefined, text: string | Back;
    do {
        text = await askRecipient(tried);
        if (text === BACK)
            return;
        moment();
        tried =
            await run("try-seal", { what: exactPath(clip.path), text, place: some(), name }, key);
    } while (tried.exit === 2 || tried.exit === 4);
    const recipient = tried;
    if (recipient.exit !== 0)
        return trouble(() => _("It was not saved"), recipient);
    if (await question<true | Back>("compare", (done) => [
        heading(say(_("Call %s"), recipient.name)),
        big(_("Ask them to read out the verification code of their contact file. Does it match?")),
        sixNumbers(recipient), warningNotes(recipient, "keeper-unreachable"),
        button("yes", _("Yes, it matches"), () => done(true), "main"),
        button("no", _("No: cancel"), () => done(BACK))]) === BACK)
        return;
    const place = await question<string | Back>("seal",
        (done) => [heading(_("Where do you want to save the encrypted clip?")),
        big(say(_("Only %s can decrypt it. You can send it in any way."), recipient.name)),
        !recipient.page_opens &&
            warning(_("The clip is too large for a browser: the recipient needs the program age.")),
        world.person && button("here", _("In my home folder"), () => done(world.person), "main"),
        shelfOf(plainDisks().map((one) => diskPicture(one, "", { onclick: () => done(one.path) }))),
        back(done)]);
    if (place !== BACK)
        await awaitStart(begin("seal", { what: exactPath(clip.path), text, place, name }, key));
}
