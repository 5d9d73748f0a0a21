// SPDX-License-Identifier: GPL-3.0-or-later
//
// Brings in other people: proposes a new administrator or new trustees, invites somebody, and takes
// office as the new administrator.
"use strict";

/* global _, afterSeizure, alias, askFiles, askGrants, back, big, button, bytesOf, codeCheck,
   compareCode, dateOf, draw, eachField, explainFailure, field, form, heading, inviterCode,
   isRecorded, itSaid, lockersToGrant, make, moment, motionPeople, motionTitle, named, noAlias,
   part, question, run, runForFile, say, sendFile, sixNumbers, submit, tell, typed, warning,
   wrong */
/* exported invitePerson, proposeAdministrator, proposeTrustees, takeOffice */

const TRUSTEES_MAX = 16;
const MOTION_QUORUM_MIN = 2; // `motion trustees` refuses less

/**
 * A number, in the digits of any of the page's languages.
 * @param {string} id of its field
 */
function typedNumber(id) {
    const text = typed(id).trim().replace(/[\u0660-\u0669\u06f0-\u06f9]/g,
        (digit) => String(digit.charCodeAt(0) % 16));
    return /^\d+$/.test(text) ? Number(text) : -1;
}

/**
 * @param {View} view
 * @param {Told[]} [known] people who keep their names, which nobody else can have
 * @param {Blob} [given] a contact file that was dropped
 * @returns {Promise<Told | undefined>} `file`, `alias` and its code; nothing: back
 */
async function askContact(view, known = [], given = undefined) {
    const [file] = given ? [given] : await askFiles("contact-file", view);
    const card = file && await run("show-contact", { upload: /** @type {any} */ (file) });
    if (!card)
        return undefined;
    if (card.exit !== 0) {
        await explainFailure(
            () => _("That is not a valid contact file. Ask them to send it again."), card);
        return askContact(view, known);
    }
    const same = known.find((one) => one.words === card.key_words);
    let problem = () => "";
    const name = await question("contact-name", (done) => [form("contact-name", () => {
        const chosen = alias(typed("alias"));
        if (chosen !== "" && (chosen === same?.alias || !known.some((one) => one.alias === chosen)))
            return done(chosen);
        problem = chosen === "" ? noAlias : () => _("That name is taken. Add a number to it.");
        return draw();
    }, heading(say(_("This is the contact file of %s"), card.name)), wrong(problem()),
    field("alias", _("Their name in this production"),
        { required: true, value: same?.alias || alias(card.name) }),
    submit(_("Continue")), back(done))]);
    moment();
    return name === -1 ? undefined : { ...card, file, alias: name };
}

/**
 * The fields for {contacts}.
 * @param {Told[]} people
 * @returns {Told}
 */
function contactFields(people) {
    return { upload: people.map((one) => one.file),
        ...Object.fromEntries(people.map((one, i) => ["alias" + i, bytesOf(one.alias)])) };
}

/**
 * @param {string} job
 * @param {Told} fields
 * @param {Told} key
 */
async function propose(job, fields, key) {
    const refused = () => _("The motion was not proposed");
    moment();
    const line = await run("try-" + job, fields, key);
    if (!isRecorded(line, "order"))
        return explainFailure(refused, line);
    if (await question("proposal", (done) => [form("propose", done, heading(motionTitle(line)),
        motionPeople(line, true), submit(_("Propose this motion")), back(done))]) === -1)
        return undefined;
    moment();
    const made = await run(job, fields, key);
    return !isRecorded(made, "order") ? explainFailure(refused, made)
        : tell("proposed", () => [heading(_("The motion is proposed")),
            big(_("Call the trustees, and ask them to vote."))]);
}

/** @param {Told} desk */
async function proposeAdministrator(desk) {
    const person = await askContact(() => [heading(_("Who should be the new administrator?")),
        big(_("Choose that person's contact file. The trustees then vote."))]);
    if (person)
        await propose("propose-administrator", contactFields([person]), desk.key);
}

/** @returns {Promise<Told[]>} none: back */
async function askNewTrustees() {
    /** @type {Told[]} */
    const people = [];
    for (let more = true; more && people.length < TRUSTEES_MAX;) {
        const person = await askContact(() => [
            heading(say(_("Choose the contact file of new trustee %s"), people.length + 1)),
            big(_("All trustees are replaced. Those who stay make a new key, on another stick."))]);
        people.push(...person ? [person] : []);
        const answer = people.length === 0 ? -1 : await question("new-trustees", (done) => [
            form("new-trustees", () => done(false), heading(_("The new trustees")),
                make("ol big", {}, people.map((one) => make("li", {}, named(one.alias)))),
                button("add", _("Add another"), () => done(true), people.length < 3 ? "main" : ""),
                people.length < MOTION_QUORUM_MIN ? big(_("At least two new trustees are needed."))
                    : make(people.length < 3 ? "button" : "button main", { type: "submit" },
                        _("That is all of them")), back(done))]);
        if (answer === -1)
            return [];
        more = answer;
    }
    return people;
}

/** @param {Told} desk */
async function proposeTrustees(desk) {
    const people = await askNewTrustees(), { trustees, quorum } = desk.state;
    const ticked = () => trustees.filter((/** @type {Told} */ one, /** @type {number} */ i) =>
        /** @type {HTMLInputElement} */ (part("dealer-" + i)).checked);
    let problem = () => /** @type {any} */ ("");
    const check = (/** @type {(answer: Told) => void} */ done) => {
        const need = typedNumber("need");
        const outside = need < MOTION_QUORUM_MIN || need > people.length;
        problem = outside
            ? () => say(_("Type a number from %1$s to %2$s."), MOTION_QUORUM_MIN, people.length)
            : () => say(_("Tick exactly %s names."), quorum);
        return outside || ticked().length !== quorum ? draw()
            : done({ need: String(need), dealers: bytesOf(ticked()
                .map((/** @type {Told} */ one) => one.alias).join(",")) });
    };
    const how = people.length === 0 ? -1 : await question("new-quorum", (done) => [
        form("new-quorum", () => check(done), heading(_("The new trustees")), wrong(problem()),
            field("need", _("How many of them must agree to unlock a locker?"), {
                required: true, inputmode: "numeric", value: Math.floor(people.length / 2) + 1 }),
            make("fieldset", {}, make("legend", {}, say(
                _("Which %s of today's trustees are free, and will hand their shares on?"),
                quorum)),
            trustees.map((/** @type {Told} */ one, /** @type {number} */ i) => make("label check",
                {}, make("input", { id: "dealer-" + i, type: "checkbox" }), named(one.alias)))),
            submit(_("Continue")), back(done))]);
    if (how !== -1)
        await propose("propose-trustees", { ...contactFields(people), ...how }, desk.key);
}

/** @param {Told} person as askContact() returns one */
function compareContactCode(person) {
    return compareCode("contact-code", () => [heading(say(_("Call %s"), person.alias)),
        big(_("Ask them to read out the verification code of their contact file. Does it match?")),
        sixNumbers(person)]);
}

/**
 * @param {Told} desk
 * @param {Blob} [file] a contact file that was dropped
 */
async function invitePerson(desk, file) {
    // A trustee who stays on has a new key under the old name.
    const known = desk.people?.filter((/** @type {Told} */ one) => one.role !== "trustee");
    const person = await askContact(() => [heading(_("Whom do you want to invite?")),
        big(_("Choose that person's contact file."))], known, file);
    if (!person || !await compareContactCode(person))
        return;
    const lockers = desk.state.role === "maker" && desk.state.quorum === 0
        ? await askGrants(person.alias, lockersToGrant(desk.lockers)) : [];
    if (lockers === -1)
        return;
    const made = await runForFile("invite", { ...contactFields([person]), ...eachField(lockers) },
        desk.key);
    if (made.exit !== 0)
        await explainFailure(() => _("The invitation was not made"), made);
    else
        await sendFile("invited", made.blob, ".invite", () => [
            heading(say(_("Send this invitation to %s"), made.alias)),
            big(_("If they have no keeper, send them a journal file too."))],
        () => [big(_("Then call them, and read them this code:")), sixNumbers(made),
            inviterCode(made)]);
}

// ---- the new administrator ----

/** @param {Told} one */
function earlierChange(one) {
    return make("li", {}, make("b", {}, named(dateOf(one.claimed))), " ",
        one.unseen && _("Nobody else had seen this yet."), itSaid([one.said.trim()]));
}

/**
 * @param {Told[]} runs
 * @returns {Promise<number>} -1: back
 */
function askUndo(runs) {
    let bad = false;
    return question("take-office", (done) => [form("take-office", () => {
        const undo = runs.length === 0 ? 0 : typedNumber("undo");
        bad = undo < 0 || undo > runs.length;
        return bad ? draw() : done(undo);
    }, heading(_("Take office as administrator")), runs.length > 0 && [
        big(_("These changes were made with the old key. A thief may have made the first ones.")),
        make("ol steps", {}, runs.map(earlierChange)),
        wrong(bad && say(_("Type a number from %1$s to %2$s."), 0, runs.length)),
        field("undo", _("How many do you cancel, from the top? Type 0 for none."),
            { required: true, inputmode: "numeric" })],
    warning(_("The previous administrator's key will be revoked, for ever.")),
    codeCheck("connected", _("I have connected every keeper that I can.")),
    submit(_("Take office")), back(done))]);
}

/** @param {Told} desk */
async function takeOffice(desk) {
    const refused = () => _("Nothing was changed");
    let shown = "", undo = 0;
    // The number counts from the top, so it is asked again if the list has changed meanwhile.
    for (;;) {
        moment();
        const tried = await run("try-settle", {}, desk.key);
        if (tried.exit !== 0)
            return explainFailure(refused, tried);
        if (JSON.stringify(tried.runs) === shown)
            break;
        shown = JSON.stringify(tried.runs);
        undo = await askUndo(tried.runs);
        if (undo === -1)
            return undefined;
    }
    const done = await run("settle", { undo: String(undo) }, desk.key);
    if (done.exit !== 0)
        return explainFailure(() => _("You have not taken office yet"), done);
    const taken = await question("in-office", (answer) => [done.ended === 0 ? heading(refused())
        : [heading(_("You are now the only administrator")),
            big(_("If the old key was taken, new footage needs new keys.")),
            button("seized", _("A laptop or key was taken"), () => answer(true))],
    button("continue", _("Continue"), () => answer(false), "main")]);
    return taken && afterSeizure(desk.key);
}
