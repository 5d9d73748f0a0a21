// SPDX-License-Identifier: GPL-3.0-or-later
//
// Encrypts a clip for one person, after their verification code was compared.

import { _ } from "../common/language";
import { type AnswerOf } from "../ui/core/answers";
import { back, button } from "../ui/core/controls";
import { diskPicture, shelfOf } from "../ui/core/disks";
import { begin, run } from "../ui/core/jobs";
import { type Key } from "../ui/core/keys";
import { trouble } from "../ui/core/messages";
import { big, heading, warning } from "../ui/core/parts";
import { type Back, BACK, moment, question } from "../ui/core/screen";
import { say } from "../ui/core/text";
import { world } from "../ui/core/world";
import { exactPath } from "../ui/footage/namesakes";
import { type StoredFile } from "../ui/footage/reader";
import {
    askContact, compareCode, encryptedFileName, invalidContact,
} from "../ui/footage/recipient";
import { awaitStart } from "../ui/footage/save";
import { plainDisks } from "./footage";

export async function encryptClip(clip: StoredFile, key: Key) {
    const name = encryptedFileName();
    const some = () => world.person || plainDisks()[0]?.path || "";
    let tried: AnswerOf<"try-seal"> | undefined, upload: Blob | Back;
    do {
        const refused = tried;
        upload = await askContact(() => _("Who is the clip for?"),
            () => refused && invalidContact(refused));
        if (upload === BACK)
            return;
        moment();
        tried =
            await run("try-seal", { what: exactPath(clip.path), upload, place: some(), name }, key);
    } while (tried.exit === 2 || tried.exit === 4);
    const recipient = tried;
    if (recipient.exit !== 0)
        return trouble(() => _("It was not saved"), recipient);
    if (await compareCode(recipient) === BACK)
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
        await awaitStart(begin("seal", { what: exactPath(clip.path), upload, place, name }, key));
}
