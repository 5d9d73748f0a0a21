// SPDX-License-Identifier: GPL-3.0-or-later
//
// The recovery phrase: writing it down, and restoring a lost key to a USB stick with it.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, button, field, form, submit, typed } from "../core/controls";
import { diskPicture, shelfOf } from "../core/disks";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { keyOf } from "../core/keys";
import { details } from "../core/messages";
import { big, heading, soft, warning, wrong } from "../core/parts";
import { bytesOf, pathOf } from "../core/paths";
import { draw, moment, question } from "../core/screen";
import { session } from "../core/session";
import { type Told } from "../core/told";
import { world } from "../core/world";
import { newPassphrase } from "../setup/passphrase";
import { askOwnName, sendContact } from "./join";
import { explainFailure, runForFile, tell } from "./parts";

/**
 * One line for --words-fd. Ctrl-D ends it, so that a passphrase on the next line is never taken for
 * the rest of a phrase that is too short.
 */
function phraseLine(text: string) {
    return text.trim().replace(/\s+/g, " ") + "\x04";
}

/** @param answer of a command that refused the phrase */
export function phraseProblem(answer: Told) {
    const orders: Record<string, string> = {
        "phrase-columns": _("The order seems wrong. Did you mix up rows and columns?"),
        "phrase-reversed": _("The order seems wrong. Did you mix up right and left?"),
    };
    const order = orders[answer.error_kind];
    return make("div", { "data-kind": answer.error_kind }, order
        ? [wrong(order),
            soft(_("If you are sure of the order, compare each word with your paper."))]
        : [wrong(_("That recovery phrase does not work. Compare each word with your paper.")),
            details([answer.error?.split("\n")[0]])]);
}

function phraseField() {
    return field("paper", _("All 24 words or their numbers, as they are on your paper"),
        { rows: 6, required: true, dir: "ltr", autocapitalize: "none", maxlength: 1500 });
}

function isPhraseRefused(answer: Told) {
    return /^phrase-/.test(answer.error_kind || "");
}

// ---- writing it down ----

/** @param refused the answer to the last attempt to type them */
function showPhrase(words: Told[], refused?: Told) {
    return question("words", (done) => [
        heading(_("Write this recovery phrase (24 words) on paper")),
        refused && (/^phrase-(columns|reversed)$/.test(refused.error_kind) ? phraseProblem(refused)
            : wrong(_("Your paper has a mistake. Compare it word by word."))),
        big(_("This phrase and one disk restore the key. Write it by hand. Do not photograph it.")),
        make("ol paper words", { lang: "en", dir: "ltr" },
            words.map((one) => make("li", {}, one.word))),
        soft(_("Write the numbers 1 to 24 too. They keep the words in order.")),
        button("on", _("I have written it down"), done, "main"), back(done)]);
}

/**
 * Stores a recovery record at the keepers, shows the phrase, and has it typed from the paper.
 * @returns the paper is right
 */
export async function writePhrase(key: Told): Promise<boolean> {
    moment();
    const record = await run("way-back", {}, key);
    const shown = record.exit === 0 ? await run("words", {}, key) : record;
    let answer = shown;
    while (answer.exit === 0 || isPhraseRefused(answer)) {
        if (await showPhrase(shown.words, answer.exit === 0 ? undefined : answer) === -1)
            return false;
        const paper = await question("test-words", (done) => [form("test-words",
            () => done(typed("paper")), heading(_("Now type the recovery phrase from your paper")),
            phraseField(), submit(_("Continue")), back(done))]);
        if (paper === -1)
            continue;
        moment();
        answer = await run("test-words", {}, key, [phraseLine(paper)]);
        if (answer.right)
            return true;
    }
    await explainFailure(() => _("The recovery phrase is not ready"), answer);
    return false;
}

/** Asks first, because a recovery record cannot be removed. */
export async function writeOwnPhrase({ key }: Told) {
    const agreed = await question("phrase-risk", (done) => [
        heading(_("Write down my recovery phrase")),
        big(_("If you lose your key, 24 words and one keeper's disk restore it.")),
        warning(_("Anybody who gets both can act as you. You cannot undo this.")),
        button("continue", _("Continue"), () => done(true), "main"), back(done)]);
    if (agreed === true && await writePhrase(key))
        await tell("phrase-right", () => [heading(_("Your paper is correct")),
            big(_("Hide it, far from the keepers' disks."))]);
}

// ---- restoring a key ----

function connectedKeepers() {
    return world.disks.filter((disk) => disk.keepers > 0);
}

/** @returns whether a keeper's disk is connected; -1: back */
async function askRecoveryDisk(): Promise<boolean | number> {
    for (let missing = false; ; missing = true) {
        const has = await question("recovery-disk", (done) => [
            heading(_("Do you have a keeper's disk?")),
            big(_("The film is stored in encrypted pieces on several disks, called keepers.")),
            big(_("Plug in one of them. Without one, you need an invitation afterwards.")),
            wrong(missing && connectedKeepers().length === 0 && _("No keeper is connected")),
            shelfOf(connectedKeepers().map((disk) => diskPicture(disk, ""))),
            button("keepers", _("Yes, I have a keeper"), () => done(true), "main"),
            button("no-keeper", _("Continue without a keeper"), () => done(false)), back(done)]);
        if (has !== true || (await host.people.chooseKeepers() !== -1 && connectedKeepers().length))
            return has;
    }
}

/**
 * The text stays in its field while the phrase is refused.
 * @returns the attempt's answer, with `line`; -1: back
 */
function withPhrase(attempt: (line: string) => Promise<Told>): Promise<any> {
    let refused: Told | undefined;
    let busy = false;
    const check = async (done: (answer: Told) => void) => {
        const line = phraseLine(typed("paper"));
        [busy, refused] = [true, undefined];
        draw();
        const answer = await attempt(line);
        if (!isPhraseRefused(answer))
            return done({ ...answer, line });
        [busy, refused] = [false, answer];
        return draw();
    };
    return question("own-phrase", (done) => [form("own-phrase", () => busy || check(done),
        heading(_("Type your recovery phrase")), refused && phraseProblem(refused), phraseField(),
        busy ? big(_("One moment.")) : [submit(_("Continue")), back(done)])]);
}

/**
 * Tries every disk: each may have another production, or be connected at a new path.
 * @param lines the phrase and the new passphrase
 * @returns exit 3: no disk has a recovery record
 */
async function restoreFromKeepers(stick: string, lines: string[]): Promise<Told> {
    const answers = [];
    for (const disk of connectedKeepers())
        answers.push(await run("restore-key", { stick, disk: disk.path }, {}, lines));
    return answers.find((one) => one.exit === 0) || answers.find((one) => one.exit !== 3) ||
        { exit: 3 };
}

/** @returns whether to try the keepers again; -1: back */
function askWithoutRecord(): Promise<boolean | number> {
    return question("no-record", (done) => [heading(_("Your key was not restored")),
        big(_("These keepers have no recovery record for that recovery phrase.")),
        big(_("Check your paper. If it is correct, continue: you then need an invitation.")),
        button("no-keeper", _("Continue without a keeper"), () => done(false), "main"),
        button("again", _("Type it again"), () => done(true)), back(done)]);
}

/** @param line the phrase, if it was typed already */
async function restoreContact(stick: string, passphrase: string, line?: string) {
    const called = await askOwnName(true);
    if (typeof called === "number")
        return;
    const paths = { stick, called: bytesOf(called) };
    const attempt = (phrase: string) =>
        run("restore-contact", paths, {}, [phrase, passphrase]);
    moment();
    const answer = await (line ? attempt(line) : withPhrase(attempt));
    if (answer === -1)
        return;
    if (answer.exit !== 0) {
        await explainFailure(() => _("Your key was not restored"), answer);
        return;
    }
    await tell("needs-invitation", () => [heading(_("Your key is on the USB stick")),
        big(_("Now accept your old invitation, or send your contact file to get a new one.")),
        soft(_("If your old invitation does not open, check the words and their order."))]);
    await sendContact(called, await runForFile("contact", paths, { passphrase }));
}

/** @param film one of the `films` of `person restore` */
async function useRestoredKey(stick: string, passphrase: string, film: Told) {
    await host.people.lookAgain();
    const production64 = btoa(pathOf(film, "production"));
    const key: Told = { ...keyOf({ home64: btoa(stick), production64 }), passphrase };
    session.unlocked.set(key.id, key);
    await tell("key-restored", () => [heading(_("Your key is on the USB stick")),
        film.revoked ? warning(_("This key is revoked. Make a new key, and ask for an invitation."))
            : big(_("If somebody took your old key, it still works for them. Warn the others.")),
        film.trustee && !film.share && warning(
            _("Your share is missing. If you are still a trustee, accept your old invitation."))]);
    return key;
}

/** @returns the unlocked key, if it has a production again */
export async function comeBack(): Promise<Told | undefined> {
    let withKeeper = await askRecoveryDisk(), line;
    const stick = withKeeper === -1 ? -1 : await host.people.chooseStick(true);
    const passphrase = stick === -1 ? -1 : await newPassphrase("new-passphrase", () => [
        heading(_("Choose a passphrase.")),
        big(_("It protects the key on this USB stick. You type the recovery phrase afterwards."))]);
    if (typeof passphrase === "number")
        return undefined;
    while (withKeeper === true) {
        const answer = await withPhrase((text) => restoreFromKeepers(stick, [text, passphrase]));
        if (answer === -1)
            return undefined;
        if (answer.exit === 0)
            return useRestoredKey(stick, passphrase, answer.films[0]);
        if (answer.exit !== 3)
            return explainFailure(() => _("Your key was not restored"), answer)
                .then(() => undefined);
        ({ line } = answer);
        withKeeper = await askWithoutRecord();
    }
    if (withKeeper === false)
        await restoreContact(stick, passphrase, line);
    return undefined;
}
