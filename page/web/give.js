// SPDX-License-Identifier: GPL-3.0-or-later
//
// Exports footage from the production: saves a roll to a disk, or encrypts a clip for one person.
// Both continue if the window is closed.
"use strict";

/* global _, amount, back, bar, begin, big, blankDisks, button, bytesOf, field, form, heading, hear,
   itSaid, make, moment, named, nameOf, pathOf, picture, post, progressOf, question, run, say,
   shelfOf, sixNumbers, stopButton, submit, timeLeft, trouble, typed, unmountedDisks, warning,
   whatFailed, within, world, wrong */
/* exported givingAbove, saveRoll, sealClip */

const CARD_BYTES = 16000; // of a person's card, with a mail around it

/** Neither on a card, nor beside the film's own shards. */
function plainDisks() {
    return blankDisks().filter((disk) => disk.keepers === 0);
}

/**
 * @param {Promise<Told>} begun
 */
async function handOff(begun) {
    const answer = await within(begun);
    await (answer.run ? within(hear()) : trouble(() => _("It was not saved"), answer));
}

/**
 * @param {Told} roll
 * @param {Told} key
 */
async function saveRoll(roll, key) {
    const disk = await question("save", (done) => [heading(plainDisks().length > 0
        ? say(_("Choose a disk for %s"), roll.name) : _("Plug in a disk to save the roll on")),
    big(say(_("The roll needs %s of free space."), amount(roll.bytes))),
    warning(_("The saved footage is not encrypted: anyone who takes that disk can watch it.")),
    shelfOf(plainDisks().map((one) => one.free_bytes < roll.bytes
        ? picture(one, _("too small for footage"))
        : picture(one, "", { onclick: () => done(one) }))),
    unmountedDisks(), back(done)]);
    if (disk !== -1)
        await handOff(begin("restore",
            { what: roll.path, disk: disk.path, name: bytesOf(roll.name) }, key));
}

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

/** What is being saved or sealed, or was, until somebody has read that; the newest first. */
function givingAbove() {
    const runs = world.runs.filter((one) => ["restore", "seal"].includes(one.errand));
    return runs.reverse().map((one) => {
        const answer = world.answers.get(one.run), at = progressOf(one);
        const name = nameOf(pathOf(one, "name")), id = "run-" + one.run;
        if (answer === undefined)
            return make("section box", { id }, heading(say(_("%s is being saved"), name)),
                bar(named(name), at.done_bytes || 0, at.all_bytes || 0, timeLeft(at)),
                stopButton(one));
        const where = answer.dest ?? answer.out ?? "";
        return make("section box", { id }, answer.exit !== 0
            ? [heading(say(_("%s was not saved"), name)),
                one.stopped ? big(_("You have stopped it.")) : whatFailed(answer)]
            : [heading(say(one.errand === "seal" ? _("%s is encrypted") : _("%s is saved"), name)),
                big(_("Every byte matches the original card. It is saved here:")),
                make("p paper", { dir: "ltr" }, named(where))],
        button("read", _("OK"), () => post("/forget", { run: one.run }).then(hear)));
    });
}
