// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks for a key: a key folder or kit on a disk, or the recovery phrase, with an invitation if no
// keeper has a recovery record. A key from a recovery phrase stays in memory.
"use strict";

/* global _, addJobs, back, big, button, canWriteFolders, draw, field, folderChooser, form, heading,
   itSaid, keyOf, keyWords, make, memoryOwners, moment, newMemoryHome, pathOf, phraseProblem,
   question, readers, run, say, sixNumbers, soft, submit, typed, unlock, UPLOAD_BYTES, world,
   wrong */
/* exported askKey */

addJobs({
    "recover-in-memory": { is: [], words: ["person", "restore", "--keeper={keeper}",
        "--out=/tmp/me.card", "--words-fd=0", "--no-passphrase"] },
    "identity-in-memory": { is: [], words: ["person", "restore", "--out=/tmp/me.card",
        "--words-fd=0", "--no-passphrase"] },
    "accept-in-memory": { is: [], words: ["person", "accept", "--yes", "--", "{upload}"] },
});

/**
 * @param {string} home
 * @param {Told} film with its `production`
 */
function addMemoryKey(home, film) {
    const key = { ...keyOf({ home, production64: btoa(pathOf(film, "production")) }),
        memory: true };
    world.keys.push(key);
    return key;
}

/**
 * The invitation is accepted in memory only, and is dropped unless its code was compared.
 * @param {string} home has the person's keys
 * @param {boolean} noRecord the user had hoped to do without an invitation
 * @returns {Promise<Told[]>} the keys; none: back
 */
async function askInvitation(home, noRecord) {
    /** @type {Told | undefined} */
    let answer;
    while (answer === undefined || answer.production === undefined) {
        const refused = answer;
        const file = await question("invitation-file", (done) => [
            heading(_("Choose your invitation")),
            noRecord && big(_("These keepers have no recovery record for that recovery phrase.")),
            big(_("An invitation is a file that a member of the production made for you.")),
            refused && [wrong(_("That file is not an invitation for this recovery phrase.")),
                itSaid([refused.error?.split("\n")[0]])],
            field("invitation", _("Choose the invitation"), { type: "file",
                onchange: (/** @type {any} */ event) => done(event.target.files[0]) }),
            soft(_("If you have none, ask a member of the production to invite you again.")),
            back(done)]);
        if (file === -1)
            return [];
        moment();
        answer = await run("accept-in-memory", { upload: file.slice(0, UPLOAD_BYTES) },
            { paths: { home } });
    }
    const accepted = answer;
    const same = await question("invitation-code", (done) => [
        heading(_("Call the person who invited you")),
        big(_("Ask them to read out the verification code of the invitation. Does it match?")),
        sixNumbers(accepted), button("yes", _("Yes, it matches"), () => done(true), "main"),
        button("no", _("No: cancel"), () => done(false))]);
    return same ? [addMemoryKey(home, accepted)] : [];
}

/**
 * The first keeper that has a recovery record is enough.
 * @param {string} phrase
 * @param {string} home
 * @returns {Promise<Told>} exit 3: none has one
 */
async function recoverInMemory(phrase, home) {
    /** @type {Told} */
    let answer = { exit: 3 };
    for (const disk of world.disks.filter((one) => one.keepers > 0)) {
        answer = await run("recover-in-memory", { keeper: disk.path },
            { paths: { home } }, [phrase]);
        if (answer.exit === 0 || answer.exit === 2)
            break;
    }
    return answer;
}

/**
 * @param {boolean} invited the user has an invitation
 * @returns {Promise<Told[]>} the keys; none: back
 */
async function askPhrase(invited) {
    /** @type {Told | undefined} */
    let refused;
    let busy = false;
    const home = newMemoryHome();
    const check = async (/** @type {(answer: any) => void} */ done) => {
        const phrase = typed("phrase");
        busy = true;
        draw();
        const record = invited ? { exit: 3 } : await recoverInMemory(phrase, home);
        const answer = record.exit !== 3 ? record : await run("identity-in-memory",
            {}, { paths: { home } }, [phrase]);
        busy = false;
        refused = answer.exit === 0 ? undefined : answer;
        if (refused)
            return draw();
        memoryOwners.set(home, answer.recipient);
        return done(answer);
    };
    const found = await question("phrase", (done) => [form("phrase-form", () => busy || check(done),
        heading(_("Type your recovery phrase")),
        invited &&
            big(_("An invitation opens only with your key. Your recovery phrase is that key.")),
        big(_("Type the 24 words, or their numbers, from your paper. Put spaces between them.")),
        refused && phraseProblem(refused),
        field("phrase", _("Recovery phrase"), { rows: 5, required: true, autocapitalize: "none" }),
        soft(_("The key stays in memory. Nothing is stored on this computer.")),
        busy ? big(_("One moment.")) : submit(_("Continue")), back(done))]);
    return found === -1 ? [] : found.films?.map((/** @type {Told} */ film) =>
        addMemoryKey(home, film)) || askInvitation(home, !invited);
}

/**
 * @param {() => Told[]} among
 * @param {Told} disk
 */
function noKeyIn(among, disk) {
    if (among().some((key) => key.disk === disk))
        return "";
    if (among === readers && disk.kits.length > 0)
        return say(_("%s has only a kit. A kit backs up cards, but cannot read the film."),
            disk.name);
    if (among === readers && disk.homes.length > 0)
        return say(_("The key in %s has not joined a production yet."), disk.name);
    return say(_("No key was found in %s. Choose the USB stick, or the key's folder."), disk.name);
}

/**
 * @param {() => Told[]} among
 * @param {View} [view]
 * @param {boolean} [hiddenNames]
 * @returns {Promise<Told[] | number>} the keys that were added; -1: back
 */
async function askKeyFolder(among, view, hiddenNames = false) {
    const refuse = (/** @type {Told} */ disk) => noKeyIn(among, disk);
    for (;;) {
        /** @type {() => any} */
        let chooser;
        const how = { refuse, hiddenNames };
        const answer = await question("key", (done) => [view ? view() : [
            heading(_("Choose the USB stick with your key")),
            big(_("Without a key, nobody can read the film. Plug in the stick, and choose it."))],
        (chooser = chooser || folderChooser(how, done))(),
        among === readers && make("div", {},
            button("phrase", _("I have a recovery phrase"), () => done("phrase")),
            button("invited", _("I have an invitation"), () => done("invited"))),
        among === readers && canWriteFolders && !hiddenNames && button("hidden-names",
            _("My key is on the stick, but this page does not find it"), () => done("list"),
            "link"),
        back(done)]);
        if (typeof answer !== "string")
            return answer === -1 ? -1 : among().filter((key) => key.disk === answer);
        if (answer === "list")
            return askKeyFolder(among, view, true);
        const keys = await askPhrase(answer === "invited");
        if (keys.length > 0)
            return keys;
    }
}

/**
 * An unlocked key. The only one needs no question.
 * @param {() => Told[]} [among]
 * @param {View} [view] the heading and text of the screen that asks for its disk
 * @param {boolean} [always] asks even if there is only one
 * @returns {Promise<any>} -1: back
 */
async function askKey(among = readers, view, always = false) {
    for (let keys = among(), asks = always; ; keys = among(), asks = true) {
        const key = keys.length === 0 ? "other" : keys.length === 1 && !asks ? keys[0]
            : await question("which-key", (done) => [heading(_("Which production is this for?")),
                keys.map((one, i) => make("p", {},
                    button("key-" + i, keyWords(one), () => done(one), "main"))),
                button("other-key", _("Use another key"), () => done("other")), back(done)]);
        const added = key === "other" ? await askKeyFolder(among, view) : [key];
        if (key === -1 || (added === -1 && keys.length === 0))
            return -1;
        const open = typeof added !== "number" && added.length === 1 && await unlock(added[0]);
        if (open)
            return open;
    }
}
