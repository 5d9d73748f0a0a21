// SPDX-License-Identifier: GPL-3.0-or-later
//
// The recovery phrase: writing it down, and restoring a lost key to a USB stick with it.

import { make } from "../../common/dom";
import { _, digits } from "../../common/language";
import { type Answer, type AnswerOf } from "../core/answers";
import { actions, back, button, form, submit } from "../core/controls";
import { diskPicture, shelfOf } from "../core/disks";
import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { details, failedWith } from "../core/messages";
import { goTo } from "../core/navigation";
import { useKey } from "../core/open_key";
import { big, heading, soft, warning, wrong } from "../core/parts";
import { WordsOrNumbers } from "../core/passphrase_parts";
import { bytesOf } from "../core/paths";
import { PhraseField } from "../core/phrase_field";
import {
    type Back, BACK, draw, moment, never, question, type View, waitingBar,
} from "../core/screen";
import { say } from "../core/text";
import { warningNotes } from "../core/warnings";
import { world } from "../core/world";
import { newPassphrase } from "../setup/passphrase";
import { type RestoredFilm } from "./answers";
import { askOwnName, sendContact } from "./join";
import { explainFailure, keyOnStick, runForFile, tell } from "./parts";
import { readLockers } from "./request";
import { type Team } from "./team_state";

/**
 * One line for --words-fd. Ctrl-D ends it, so that a passphrase on the next line is never taken for
 * the rest of a phrase that is too short.
 */
function phraseLine(text: string) {
    return text.trim().replace(/\s+/g, " ") + "\x04";
}

/** From 1 to 24, if the command knows which word is wrong. */
export function wrongPosition(answer?: Answer) {
    return Number(answer?.error_message?.values?.word) || undefined;
}

/** @param answer of a command that refused the phrase */
export function phraseProblem(answer: Answer) {
    const orders: Record<string, string> = {
        "phrase-columns": _("The order seems wrong. Did you mix up rows and columns?"),
        "phrase-reversed": _("The order seems wrong. Did you mix up right and left?"),
    };
    const order = orders[answer.error_kind ?? ""], position = wrongPosition(answer);
    return make("div", { "data-kind": answer.error_kind }, order
        ? [wrong(order),
            soft(_("If you are sure of the order, compare each word with your paper."))]
        : [wrong(position
            ? say(_("The word or number in position %s is wrong. Compare it with your paper."), position)
            : _("That recovery phrase does not work. Compare each word with your paper.")),
        !position && details([answer.error?.split("\n")[0]])]);
}

function isPhraseRefused(answer: Answer) {
    return answer.error_kind?.startsWith("phrase-");
}

/**
 * The text stays in its field while the phrase is refused.
 * @returns the attempt's answer, with `line`
 */
function askUntilAccepted<T extends Answer>(name: string, view: View, input: PhraseField,
    attempt: (line: string) => Promise<T>, backTitle = () => _("Back")) {
    let refused: Answer | undefined;
    let busy = false;
    const check = async (done: (answer: T & { line: string }) => void) => {
        const line = phraseLine(input.read());
        [busy, refused] = [true, undefined];
        draw();
        const answer = await attempt(line);
        if (!isPhraseRefused(answer))
            return done({ ...answer, line });
        [busy, refused] = [false, answer];
        input.mark(wrongPosition(answer));
        return draw();
    };
    return question<(T & { line: string }) | Back>(name, (done) => form(name,
        () => busy || check(done), view(), refused && phraseProblem(refused),
        input.view(_("All 24 words or their numbers, as they are on your paper")),
        busy ? [big(_("One moment.")), waitingBar()] : actions(submit(_("Continue")),
            button("back", backTitle(), () => {
                input.read();
                done(BACK);
            }, "link"))));
}

// ---- writing it down ----

/** @param refused the answer to the last attempt to type the phrase */
function showPhrase(phrase: AnswerOf<"words">, record: AnswerOf<"way-back">,
    shown: WordsOrNumbers, refused?: Answer) {
    const items = () => phrase.words.map((one, i) => make("li", {},
        make(i + 1 === wrongPosition(refused) ? "mark" : "span", {},
            shown.numbers ? digits(one.number) : one.word)));
    return question<void | Back>("words", (done) => [
        heading(shown.numbers ? _("Write this recovery phrase (24 numbers) on paper")
            : _("Write this recovery phrase (24 words) on paper")),
        refused && (failedWith(refused, "phrase-columns", "phrase-reversed")
            ? phraseProblem(refused)
            : wrong(_("Your paper has a mistake. Compare it word by word."))),
        big(record.way_back_lacking?.length ? _("Write it by hand. Do not photograph it.")
            : _("This phrase and one disk restore the key. Write it by hand. Do not photograph it.")),
        warningNotes(record, "keeper-spooled", "phrase-holds-share"),
        make("ol paper words", shown.numbers ? {} : { lang: "en", dir: "ltr" }, items()),
        soft(shown.numbers ? _("Write the large numbers one below the other, in this order.")
            : _("Write the numbers 1 to 24 too. They keep the words in order.")),
        actions(button("on", _("I have written it down"), done, "main"),
            shown.button(), back(done)),
        warningNotes(phrase)]);
}

/**
 * Stores a recovery record at the keepers, shows the phrase, and has it typed from the paper.
 * @param completeDisks takes the record to the unplugged disks, which are at hand during setup
 * @returns the paper is right
 */
export async function writePhrase(key: Key,
    completeDisks?: <T extends Answer>(key: Key, written: T) => Promise<T>): Promise<boolean> {
    moment();
    let record = await run("way-back", {}, key);
    if (completeDisks && record.way_back_lacking?.length)
        record = await completeDisks(key, record);
    const phrase = record.exit === 0 && await run("words", {}, key);
    const shown = new WordsOrNumbers(), input = new PhraseField("paper");
    let answer: Answer & { right?: boolean } = phrase || record;
    const test = async (line: string) => answer = await run("test-words", {}, key, [line]);
    while (phrase && (answer.exit === 0 || isPhraseRefused(answer))) {
        const refused = answer.exit === 0 ? undefined : answer;
        if (await showPhrase(phrase, record, shown, refused) === BACK)
            return false;
        await askUntilAccepted("test-words",
            () => heading(_("Now type the recovery phrase from your paper")), input, test,
            () => _("Show the recovery phrase again"));
        if (answer.right)
            return true;
    }
    await explainFailure(() => _("The recovery phrase is not ready"), answer);
    return false;
}

/** Asks first, because a recovery record cannot be removed. */
export async function writeOwnPhrase({ key }: Team) {
    const agreed = await question<true | Back>("phrase-risk", (done) => [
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

/** @returns whether a keeper's disk is connected */
async function askRecoveryDisk(): Promise<boolean | Back> {
    for (let missing = false; ; missing = true) {
        const has = await question<boolean | Back>("recovery-disk", (done) => [
            heading(_("Do you have a keeper's disk?")),
            big(_("The film is stored in encrypted pieces on several disks, called keepers.")),
            big(_("Plug in one of them. Without one, you need an invitation afterwards.")),
            wrong(missing && connectedKeepers().length === 0 && _("No keeper is connected")),
            shelfOf(connectedKeepers().map((disk) => diskPicture(disk, ""))),
            button("keepers", _("Yes, I have a keeper"), () => done(true), "main"),
            button("no-keeper", _("Continue without a keeper"), () => done(false)), back(done)]);
        if (has !== true ||
            (await host.people.chooseKeepers() !== BACK && connectedKeepers().length))
            return has;
    }
}

function withPhrase<T extends Answer>(input: PhraseField, attempt: (line: string) => Promise<T>) {
    return askUntilAccepted("own-phrase", () => heading(_("Type your recovery phrase")), input,
        attempt);
}

/**
 * Tries every disk: each may have another production, or be connected at a new path.
 * @param lines the phrase and the new passphrase
 * @returns exit 3: no disk has a recovery record
 */
async function restoreFromKeepers(stick: string, lines: string[]):
    Promise<AnswerOf<"restore-key">> {
    const answers = [];
    for (const disk of connectedKeepers())
        answers.push(await run("restore-key", { stick, disk: disk.path }, {}, lines));
    return answers.find((one) => one.exit === 0) || answers.find(wrongPosition) ||
        answers.find((one) => one.exit !== 3) || { exit: 3 };
}

/** @returns whether to try the keepers again */
function askWithoutRecord(): Promise<boolean | Back> {
    return question("no-record", (done) => [heading(_("Your key was not restored")),
        big(_("These keepers have no recovery record for that recovery phrase.")),
        big(_("Check your paper. If it is correct, continue: you then need an invitation.")),
        button("no-keeper", _("Continue without a keeper"), () => done(false), "main"),
        button("again", _("Type it again"), () => done(true)), back(done)]);
}

/** @param line the phrase, if it was typed already */
async function restoreContact(stick: string, passphrase: string, line?: string) {
    const called = await askOwnName(true);
    if (called === BACK)
        return;
    const paths = { stick, called: bytesOf(called) };
    const attempt = (phrase: string) =>
        run("restore-contact", paths, {}, [phrase, passphrase]);
    moment();
    const answer = await (line ? attempt(line) : withPhrase(new PhraseField("paper"), attempt));
    if (answer === BACK)
        return;
    if (answer.exit !== 0) {
        await explainFailure(() => _("Your key was not restored"), answer);
        return;
    }
    await tell("needs-invitation", () => [heading(_("Your key is on the USB stick")),
        big(_("Now accept your old invitation, or send your contact file to get a new one.")),
        soft(_("If your old invitation does not open, check the words and their order."))]);
    await sendContact(await runForFile("contact", paths, { passphrase }));
}

async function useRestoredKey(stick: string, passphrase: string, film: RestoredFilm,
    then?: () => void) {
    const key = await keyOnStick(stick, passphrase, film);
    await readLockers(key);
    await tell("key-restored", () => [heading(_("Your key is on the USB stick")),
        film.revoked ? warning(_("This key is blocked. Make a new key, and ask for an invitation."))
            : !then && big(
                _("If somebody took your old key, it still works for them. Warn the others."),
                " ", say(_("Then choose “%1$s” under “%2$s”."), _("A laptop or key was taken"),
                    _("Lost or taken?"))),
        film.trustee && !film.share && warning(
            _("Your share is missing. If you are still a trustee, accept your old invitation."))]);
    useKey(key);
    if (then)
        then();
    else
        goTo(film.trustee || film.revoked ? "people" : "home");
    return never();
}

/** Puts the key on a new USB stick, and opens it. Returns only if no production was found. */
export async function restoreKey(then?: () => void): Promise<undefined> {
    let withKeeper = await askRecoveryDisk(), line;
    const stick = withKeeper === BACK ? BACK : await host.people.chooseStick(true);
    const passphrase = stick === BACK ? BACK : await newPassphrase("new-passphrase", () => [
        heading(_("Write down your passphrase.")),
        big(_("It protects the key on this USB stick. You type the recovery phrase afterwards."))]);
    if (stick === BACK || passphrase === BACK)
        return undefined;
    const input = new PhraseField("paper");
    while (withKeeper === true) {
        const answer = await withPhrase(input,
            (text) => restoreFromKeepers(stick, [text, passphrase]));
        if (answer === BACK)
            return undefined;
        if (answer.exit === 0 && answer.films)
            return useRestoredKey(stick, passphrase, answer.films[0], then);
        if (answer.exit !== 3)
            return explainFailure(() => _("Your key was not restored"), answer);
        ({ line } = answer);
        withKeeper = await askWithoutRecord();
    }
    if (withKeeper === false)
        await restoreContact(stick, passphrase, line);
    return undefined;
}
