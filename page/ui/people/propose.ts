// SPDX-License-Identifier: GPL-3.0-or-later
//
// Brings in other people: proposes a new administrator or new trustees, and invites somebody.

import { part } from "../../common/basics";
import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, button, field, form, submit, typed } from "../core/controls";
import { type JobFields, run } from "../core/jobs";
import { type Key } from "../core/keys";
import { big, heading, pageHead, sixNumbers, wrong } from "../core/parts";
import { bytesOf } from "../core/paths";
import { type Back, BACK, draw, moment, question, type View } from "../core/screen";
import { alias, named, noAlias, say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { isRecorded } from "./answer";
import { type ContactFile, type Holder, type ProposeJob } from "./answers";
import { inviterCode } from "./join";
import { eachField } from "./kit";
import { motionEffects, motionPeople, motionTitle } from "./motions";
import {
    askFiles, compareCode, decisionColumns, explainFailure, journalNotes,
    runForFile, sendFile, tell,
} from "./parts";
import { askGrants, lockersToGrant } from "./team_changes";
import { type Team } from "./team_state";

const TRUSTEES_MAX = 16;
const MOTION_QUORUM_MIN = 2; // `motion trustees` refuses less

/** A contact file, and the name that its owner gets in this production. */
interface Contact extends ContactFile {
    file: Blob;
    alias: string;
}

/**
 * A number, in the digits of any of the page's languages.
 * @param id of its field
 */
function typedNumber(id: string) {
    const text = typed(id).trim().replace(/[\u0660-\u0669\u06f0-\u06f9]/g,
        (digit) => String(digit.charCodeAt(0) % 16));
    return /^\d+$/.test(text) ? Number(text) : -1;
}

/**
 * @param known people who keep their names, which nobody else can have
 * @param given a contact file that was dropped
 */
async function askContact(view: View, known: Holder[] = [], given?: Blob):
    Promise<Contact | undefined> {
    const [file] = given ? [given] : await askFiles("contact-file", view);
    const card = file && await run("show-contact", { upload: file });
    if (!card)
        return undefined;
    if (card.exit !== 0) {
        await explainFailure(
            () => _("That is not a valid contact file. Ask them to send it again."), card);
        return askContact(view, known);
    }
    const same = known.find((one) => one.words === card.key_words);
    let problem = () => "";
    const name = await question<string | Back>("contact-name", (done) => [form("naming", () => {
        const chosen = alias(typed("alias"));
        if (chosen !== "" && (chosen === same?.alias || !known.some((one) => one.alias === chosen)))
            return done(chosen);
        problem = chosen === "" ? noAlias : () => _("That name is taken. Add a number to it.");
        return draw();
    }, heading(say(_("This is the contact file of %s"), card.name)), wrong(problem()),
    field("alias", _("Their name in this team"),
        { required: true, value: same?.alias || alias(card.name) }),
    submit(_("Continue")), back(done))]);
    moment();
    return name === BACK ? undefined : { ...card, file, alias: name };
}

/** The fields for {contacts}. */
export function contactFields(people: Contact[]): JobFields {
    return { upload: people.map((one) => one.file),
        ...Object.fromEntries(people.map((one, i) => ["alias" + i, bytesOf(one.alias)])) };
}

async function propose(job: ProposeJob, fields: JobFields, key: Key) {
    const refused = () => _("The motion was not proposed");
    moment();
    const line = await run(`try-${job}`, fields, key);
    if (!isRecorded(line, "order"))
        return explainFailure(refused, line);
    if (await question<void | Back>("proposal", (done) => [pageHead(motionTitle(line)),
        form("propose", done, decisionColumns([journalNotes(line), motionPeople(line, true)],
            [motionEffects(line), submit(_("Propose this motion")), back(done)]))]) === BACK)
        return undefined;
    moment();
    const made = await run(job, fields, key);
    return !isRecorded(made, "order") ? explainFailure(refused, made)
        : tell("proposed", () => [heading(_("The motion is proposed")),
            big(_("Call the trustees, and ask them to vote."))]);
}

export async function proposeAdministrator(team: Team) {
    const person = await askContact(() => [heading(_("Who should be the new administrator?")),
        big(_("Choose that person's contact file. The trustees then vote."))]);
    if (person)
        await propose("propose-administrator", contactFields([person]), team.key);
}

/** @returns none: back */
async function askNewTrustees(): Promise<Contact[]> {
    const people: Contact[] = [];
    for (let more = true; more && people.length < TRUSTEES_MAX;) {
        const person = await askContact(() => [
            heading(say(_("Choose the contact file of new trustee %s"), people.length + 1)),
            big(_("All trustees are replaced. Those who stay make a new key, on another stick."))]);
        people.push(...person ? [person] : []);
        if (people.length === 0)
            break;
        const answer = await question<boolean | Back>("new-trustees", (done) => [
            form("new-trustees", () => done(false), heading(_("The new trustees")),
                make("ol big", {}, people.map((one) => make("li", {}, named(one.alias)))),
                button("add", _("Add another"), () => done(true), people.length < 3 ? "main" : ""),
                people.length < MOTION_QUORUM_MIN ? big(_("At least two new trustees are needed."))
                    : make(people.length < 3 ? "button" : "button main", { type: "submit" },
                        _("That is all of them")), back(done))]);
        if (answer === BACK)
            return [];
        more = answer;
    }
    return people;
}

export async function proposeTrustees(team: Team) {
    const people = await askNewTrustees(), { trustees, quorum } = team.state;
    const ticked = () => trustees.filter((one, i) =>
        (part("dealer-" + i) as HTMLInputElement).checked);
    let problem: View = () => "";
    const check = (done: (answer: JobFields) => void) => {
        const need = typedNumber("need");
        const outside = need < MOTION_QUORUM_MIN || need > people.length;
        problem = outside
            ? () => say(_("Type a number from %1$s to %2$s."), MOTION_QUORUM_MIN, people.length)
            : () => say(_("Tick exactly %s names."), quorum);
        return outside || ticked().length !== quorum ? draw()
            : done({ need: String(need), dealers: bytesOf(ticked()
                .map((one) => one.alias).join(",")) });
    };
    if (people.length === 0)
        return;
    const how = await question<JobFields | Back>("new-quorum", (done) => [
        form("new-quorum", () => check(done), heading(_("The new trustees")), wrong(problem()),
            field("need", _("How many of them must agree to unlock the footage?"), {
                required: true, inputmode: "numeric", value: Math.floor(people.length / 2) + 1 }),
            make("fieldset", {}, make("legend", {}, say(
                _("Which %s of today's trustees are free, and will hand their shares on?"),
                quorum)),
            trustees.map((one, i) => make("label check",
                {}, make("input", { id: "dealer-" + i, type: "checkbox" }), named(one.alias)))),
            submit(_("Continue")), back(done))]);
    if (how !== BACK)
        await propose("propose-trustees", { ...contactFields(people), ...how }, team.key);
}

export function compareContactCode(person: Contact) {
    return compareCode("contact-code", () => [heading(say(_("Call %s"), person.alias)),
        big(_("Ask them to read out the verification code of their contact file. Does it match?")),
        sixNumbers(person)]);
}

/** @param file a contact file that was dropped */
export async function invitePerson(team: Team, file?: Blob) {
    // A trustee who stays on has a new key under the old name.
    const known = team.people.filter((one) => one.role !== "trustee");
    const person = await askContact(() => [heading(_("Whom do you want to invite?")),
        big(_("Choose that person's contact file."))], known, file);
    if (!person || !await compareContactCode(person))
        return;
    const lockers = team.state.role === "maker" && team.state.quorum === 0
        ? await askGrants(person.alias, lockersToGrant(team.key.lockers)) : [];
    if (lockers === BACK)
        return;
    const made = await runForFile("invite", { ...contactFields([person]), ...eachField(lockers) },
        team.key);
    if (!made.blob)
        await explainFailure(() => _("The invitation was not made"), made);
    else
        await sendFile("invited", made.blob, ".invite", () => [
            heading(say(_("Send this invitation to %s"), made.alias)),
            big(_("If they have no keeper, send them a journal file too."))],
        () => [big(_("Then call them, and read them this code:")), sixNumbers(made),
            inviterCode(made), warningNotes(made)]);
}
