// SPDX-License-Identifier: GPL-3.0-or-later
//
// Encrypts a clip for one person, after their verification code was compared.

import { _ } from "../common/language";
import { back, button, field, form, submit, typed } from "../ui/core/controls";
import { diskPicture, shelfOf } from "../ui/core/disks";
import { begin, run } from "../ui/core/jobs";
import { details, trouble } from "../ui/core/messages";
import { big, heading, sixNumbers, warning, wrong } from "../ui/core/parts";
import { moment, question } from "../ui/core/screen";
import { say } from "../ui/core/text";
import { type Told } from "../ui/core/told";
import { world } from "../ui/core/world";
import { handOff } from "../ui/footage/save";
import { plainDisks } from "./footage";

const CARD_BYTES = 16000; // of a person's card, with a mail around it

/**
 * @param refused what the command said of the one before
 * @returns its text; -1: back
 */
function askCard(refused: Told | undefined): Promise<string | number> {
    return question("whose-card", (done) => [form("whose-card", () => done(typed("card")),
        heading(_("Who is the clip for?")),
        big(
          _("You need the contact file that this person made in safelight.html and sent to you.")),
        refused && [wrong(_("That is not a valid contact file. Ask them to send it again.")),
            details([refused.error?.split("\n")[0]])],
        field("card-file", _("Choose the contact file"), {
            type: "file", onchange: async (event: any) => {
                const bytes = new Uint8Array(await event.target.files[0].slice(0, CARD_BYTES)
                    .arrayBuffer());
                const wide = bytes[0] === 255 ? "utf-16le" : bytes[0] === 254 && "utf-16be";
                done(new TextDecoder(wide || "utf-8").decode(bytes).replace(/\0/g, ""));
            },
        }), field("card", _("Or paste its text"), { rows: 4, required: true, dir: "ltr" }),
        submit(_("Continue")), back(done))]);
}

/** The file's name says when it was made, and nothing of the film. */
export async function sealClip(clip: Told, key: Told) {
    const name = new Date().toISOString().replace(/\D/g, "").slice(0, 14) + ".age";
    const some = () => world.person || plainDisks()[0]?.path || "";
    let tried, text;
    do {
        text = await askCard(tried);
        if (typeof text === "number")
            return;
        moment();
        tried = await run("try-seal", { what: clip.path, text, place: some(), name }, key);
    } while (tried.exit === 2 || tried.exit === 4);
    const whose = tried;
    if (whose.exit !== 0)
        return trouble(() => _("It was not saved"), whose);
    if (await question("compare", (done) => [heading(say(_("Call %s"), whose.name)),
        big(_("Ask them to read out the verification code of their contact file. Does it match?")),
        sixNumbers(whose), button("yes", _("Yes, it matches"), done, "main"),
        button("no", _("No: cancel"), () => done(-1))]) === -1)
        return;
    const place = await question("seal",
        (done) => [heading(_("Where do you want to save the encrypted clip?")),
        big(say(_("Only %s can decrypt it. You can send it in any way."), whose.name)),
        !whose.page_opens &&
            warning(_("The clip is too large for a browser: the recipient needs the program age.")),
        world.person && button("here", _("In my home folder"), () => done(world.person), "main"),
        shelfOf(plainDisks().map((one) => diskPicture(one, "", { onclick: () => done(one.path) }))),
        back(done)]);
    if (place !== -1)
        await handOff(begin("seal", { what: clip.path, text, place, name }, key));
}
