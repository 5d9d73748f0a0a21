// SPDX-License-Identifier: GPL-3.0-or-later
//
// Becoming a member or trustee: makes a key folder on a USB stick and its contact file, and accepts
// an invitation, or the key file of safelight.html.

import { make } from "../../common/dom";
import { numberedName } from "../../common/hand_on";
import { _ } from "../../common/language";
import { type Answer, type AnswerOf } from "../core/answers";
import { back, button, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { filmName, type Key } from "../core/keys";
import { needsPassphrase } from "../core/messages";
import { big, heading, sixNumbers, soft, warning } from "../core/parts";
import { wrongPassphrase } from "../core/passphrase_parts";
import { bytesOf } from "../core/paths";
import { type Back, BACK, moment, question, within } from "../core/screen";
import { phoneAdvice } from "../core/terms";
import { say } from "../core/text";
import { newPassphrase } from "../setup/passphrase";
import { answerRequestFiles } from "./answer_file";
import { type Invitation } from "./answers";
import {
    askFiles, codeOf, compareCode, explainFailure, journalNotes, keyOnStick, ownKeyCode,
    productionsOf, runForFile, sendFile, tell, type WithFile,
} from "./parts";
import { offerFirstRequest } from "./request";

/**
 * @param again for a key that has a contact file already
 */
export function askOwnName(again: boolean): Promise<string | Back> {
    return question("own-name", (done) => [form("own-name", () => done(typed("name").trim()),
        heading(_("What should others call you?")),
        again && big(_("Type the same name as the first time, or the file's code will change.")),
        field("name", _("A nickname is enough."),
            { required: true, maxlength: 20, pattern: ".*\\S.*" }),
        submit(_("Continue")), back(done))]);
}

export function askOwnPassphrase(wasWrong: boolean) {
    return question<string | Back>("own-passphrase", (done) => [form(
        "unlock", () => done(typed("passphrase")),
        heading(_("Type the passphrase of your key")),
        wasWrong && wrongPassphrase(),
        field("passphrase", _("Passphrase"), { type: "password", required: true }),
        submit(_("Continue")), back(done))]);
}

/**
 * Repeats a job until the passphrase is right.
 * @returns its answer, with `passphrase`; nothing: back
 */
async function withPassphrase<T extends Answer>(attempt: (passphrase: string) => Promise<T>) {
    for (let again = false; ; again = true) {
        const passphrase = await askOwnPassphrase(again);
        if (passphrase === BACK)
            return undefined;
        moment();
        const answer = await attempt(passphrase);
        if (answer.exit === 0 || !needsPassphrase(answer))
            return { ...answer, passphrase };
    }
}

// ---- the contact file ----

/** With this prefix, the program takes the person's name from the content (user_files/files.c). */
export function contactFileName() {
    return numberedName("safelight-contact", ".card");
}

export async function sendContact(made: WithFile<AnswerOf<"contact">>) {
    if (!made.blob)
        return explainFailure(() => _("The contact file was not made"), made);
    await host.people.lookAgain();
    return sendFile("contact", made.blob, contactFileName(), () => [
        heading(_("Send your contact file")),
        big(_("Send it to the person who will invite you. It is not secret."))],
    () => [big(_("When your invitation comes, drop it on this page.")),
        soft(_("Keep the USB stick and your passphrase safe. You need both for the invitation.")),
        make("details", { id: "contact-code" },
            make("summary", {}, _("If they ask for the code of this file")), sixNumbers(made)),
        ownKeyCode(made)]);
}

/** @returns its contact file; nothing: back */
export async function makeOwnKey() {
    const stick = await host.people.chooseStick(true);
    const called = stick === BACK ? BACK : await askOwnName(false);
    if (called === BACK)
        return undefined;
    const passphrase = await newPassphrase("new-passphrase", () => [
        heading(_("Write down your passphrase.")),
        big(_("It protects your key. If you forget it, nobody can reset it. Write this down:"))]);
    return passphrase === BACK ? undefined
        : runForFile("contact", { stick, called: bytesOf(called) }, { passphrase });
}

export async function makeKeys() {
    const made = await makeOwnKey();
    if (made)
        await sendContact(made);
}

export async function contactAgain() {
    const stick = await host.people.chooseStick(false);
    const called = stick === BACK ? BACK : await askOwnName(true);
    const made = called !== BACK && await withPassphrase((passphrase) =>
        runForFile("contact", { stick, called: bytesOf(called) }, { passphrase }));
    if (made)
        await sendContact(made);
}

// ---- the invitation ----

function askInvitationFile() {
    return askFiles("invitation", () => [heading(_("Choose your invitation")),
        big(_("An invitation is a file that the film's administrator made for you."))]);
}

type CheckedInvitation = Answer & Invitation & { as: "member" | "trustee" };

/** Only the invitation says whether it is for a trustee or for a member. */
async function checkInvitation(stick: string, upload: Blob, passphrase: string):
    Promise<CheckedInvitation> {
    const answer = await run("try-join-trustee", { stick, upload }, { passphrase });
    return answer.error_kind !== "other-role" ? { ...answer, as: "trustee" }
        : { ...await run("try-join-member", { stick, upload }, { passphrase }), as: "member" };
}

/** Folded, because the invitation's code covers the inviter's key. */
export function inviterCode(invitation: Invitation) {
    return make("details", { id: "inviter" },
        make("summary", {}, _("Code of the person who invites")),
        codeOf(invitation, "maker_words"));
}

/** @returns the journal file, if one is used; nothing: back */
async function askJournalSource(): Promise<Blob[] | undefined> {
    const how = await question<string | Back>("journal-source", (done) => [
        heading(_("Can you reach the keepers?")),
        big(_("The film is stored in encrypted pieces on several disks, called keepers.")),
        big(_("They also hold the journal: the list of people, requests and votes.")),
        button("keepers", _("Yes, I have a keeper"), () => done("keepers"), "main"),
        button("mail", _("No, I work by mail"), () => done("mail")), back(done)]);
    if (how === "keepers")
        return await host.people.chooseKeepers() === BACK ? undefined : [];
    if (how === BACK)
        return undefined;
    const files = await askFiles("journal-file", () => [heading(_("Choose the journal file")),
        big(_("Ask the person who invited you for a journal file of their own."))]);
    return files.length > 0 ? files : undefined;
}

/**
 * @param upload the invitation, perhaps with requests behind it
 * @returns whether the reply was saved
 */
async function replyAsTrustee(upload: Blob, key: Key): Promise<boolean> {
    const made = await runForFile("acceptance-file", { stick: key.paths.home, upload },
        { passphrase: key.passphrase });
    return made.blob ? answerRequestFiles([upload], [key], made.blob)
        : explainFailure(() => _("The file was not made"), made).then(() => false);
}

const TWO_AGE_FILES = /^(\s*-----BEGIN [A-Z ]+-----[^-]+-----END [A-Z ]+-----){2}\s*$/;

/**
 * safelight.html adds only a trustee's invitation to a key file, and only after the call. It did
 * not write a file that has anything else, such as a mail with both.
 */
async function wasCompared(keyFile: Blob, checked: CheckedInvitation) {
    return checked.has_share && TWO_AGE_FILES.test(await within(keyFile.text()));
}

function compareInvitation(checked: CheckedInvitation, hasKeyFile: boolean) {
    return compareCode("invitation-codes", () => [
        heading(_("Call the person who invited you")),
        hasKeyFile && checked.has_share && make("p", {}, phoneAdvice(), " ",
            _("The key file that you saved when you accepted needs no call.")),
        big(_("Use a number that you already have. They must read you this code:")),
        sixNumbers(checked), inviterCode(checked), journalNotes(checked)]);
}

/**
 * @param source "both": a key file, to which this page has added the invitation
 * @returns the unlocked key
 */
async function acceptInvitation(stick: string, invitation: Blob,
    checked: CheckedInvitation & { passphrase: string }, source?: "key-file" | "both") {
    const isKeyFile = source === "key-file"; // Its owner must keep it, and has already replied.
    const refused = () => _("The invitation was not accepted");
    if (checked.exit !== 0)
        return explainFailure(refused, checked);
    const isCompared = (isKeyFile && await wasCompared(invitation, checked)) ||
        await compareInvitation(checked, source !== undefined);
    const journal = isCompared && (checked.needs_journal ? await askJournalSource() : []);
    if (!journal)
        return undefined;
    moment();
    const { passphrase } = checked;
    const joined = await run(`join-${checked.as}${journal.length > 0 ? "-by-mail" : ""}`,
        { stick, upload: [invitation, ...journal] }, { passphrase });
    if (joined.production === undefined) // with it, exit 6 only means that something is to be sent
        return explainFailure(refused, joined);
    const key = await keyOnStick(stick, passphrase, joined);
    if (checked.has_share && !isKeyFile && !await replyAsTrustee(invitation, key))
        return key; // the invitation is still needed
    if (checked.as === "member")
        await offerFirstRequest(key);
    await question("joined", (done) => [heading(_("You have joined the film")),
        productionsOf(key).length > 1 && big(say(
            _("Your stick has several films. When you are asked, this one is called %s."),
            filmName(key))),
        joined.error_kind === "mail-incomplete" && warning([
            _("The journal file is incomplete, and was not opened."), " ",
            _("Ask another person for a new journal file, made with up-to-date keepers.")]),
        !isKeyFile && warning(_("Now delete the invitation, and the message that brought it.")),
        button("continue", _("Continue"), done, "main"), journalNotes(joined)]);
    return key;
}

export async function joinWithInvitation(dropped?: Blob) {
    const stick = await host.people.chooseStick(false);
    if (stick === BACK)
        return undefined;
    const [file] = dropped ? [dropped] : await askInvitationFile();
    const checked = file && await withPassphrase((typedNow) =>
        checkInvitation(stick, file, typedNow));
    return checked && acceptInvitation(stick, file, checked);
}

/** The key file holds the key, and usually the invitation behind it. */
export async function joinWithKeyFile(dropped?: Blob, itsInvitation?: Blob) {
    const stick = await host.people.chooseStick(true);
    if (stick === BACK)
        return undefined;
    const [file] = dropped ? [dropped] : await askFiles("key-file", () => [
        heading(_("Choose your key file")),
        big(_("Your key is copied to the USB stick. The key file itself does not change."))]);
    const checked = file && await withPassphrase((typedNow) =>
        checkInvitation(stick, file, typedNow));
    if (checked?.exit === 3) // the command found no key, in the file or on the stick
        return tell("no-key-file", () => [heading(_("That is not a key file")),
            big(_("Choose the file that you saved when you made your key."))]);
    if (checked?.error_kind !== "not-for-me")
        return checked && acceptInvitation(stick, file, checked, "key-file");
    const [invitation] = itsInvitation ? [itsInvitation] : await askInvitationFile();
    const both = invitation && new Blob([file, "\n", invitation]), { passphrase } = checked;
    return both && acceptInvitation(stick, both,
        { ...await checkInvitation(stick, both, passphrase), passphrase }, "both");
}
