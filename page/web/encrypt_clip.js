// SPDX-License-Identifier: GPL-3.0-or-later
//
// Encrypts a clip for one person, after their verification code was compared.
"use strict";

/* global _, back, begin, big, button, field, form, handOff, heading, itSaid, moment, picture,
   plainDisks, question, run, say, shelfOf, sixNumbers, submit, trouble, typed, warning, world,
   wrong */
/* exported sealClip */

const CARD_BYTES = 16000; // of a person's card, with a mail around it

/**
 * @param {Told | undefined} refused what the command said of the one before
 * @returns {Promise<string | number>} its text; -1: back
 */
function askCard(refused) {
    return question("whose-card", (done) => [form("whose-card", () => done(typed("card")),
        heading(_("Who is the clip for?")),
        big(
          _("You need the contact file that this person made in safelight.html and sent to you.")),
        refused && [wrong(_("That is not a valid contact file. Ask them to send it again.")),
            itSaid([refused.error?.split("\n")[0]])],
        field("card-file", _("Choose the contact file"), {
            type: "file", onchange: async (/** @type {any} */ event) => {
                const bytes = new Uint8Array(await event.target.files[0].slice(0, CARD_BYTES)
                    .arrayBuffer());
                const wide = bytes[0] === 255 ? "utf-16le" : bytes[0] === 254 && "utf-16be";
                done(new TextDecoder(wide || "utf-8").decode(bytes).replace(/\0/g, ""));
            },
        }), field("card", _("Or paste its text"), { rows: 4, required: true, dir: "ltr" }),
        submit(_("Continue")), back(done))]);
}

/**
 * The file's name says when it was made, and nothing of the film.
 * @param {Told} clip
 * @param {Told} key
 */
async function sealClip(clip, key) {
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
        shelfOf(plainDisks().map((one) => picture(one, "", { onclick: () => done(one.path) }))),
        back(done)]);
    if (place !== -1)
        await handOff(begin("seal", { what: clip.path, text, place, name }, key));
}
