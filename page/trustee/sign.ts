// SPDX-License-Identifier: GPL-3.0-or-later
//
// Signs a text for the film-makers. The page cannot read the journal, so it asks the user for what
// the journal would show, and says what it cannot check.

import { type Content, make } from "../common/dom";
import { _, asciiDigits, day, digits } from "../common/language";
import { actions, button, field, form, submit, typed } from "../ui/core/controls";
import { heading, row, small, textCode, tile, warning } from "../ui/core/parts";
import { named, say } from "../ui/core/text";
import { call, readBeginning, type TextToSign } from "./calls";
import { Problem } from "./problems";
import { offlineQuestion } from "./saving";
import { warnOfDifferentCodes } from "./requests";
import {
    decide, facts, fileButton, notice, Output, paragraph, step, stepUntilValid,
    title,
} from "./screens";

const TRUSTEES_MAX = 16;

function checkSigners(purpose: () => Content) {
    return stepUntilValid("signers", (attempt, problem) => [
        purpose(), title("people", _("Choose the signers file, VOICE.txt.")),
        warning(_("Use the copy that you saved earlier, not one that came with this text. It lists the keys that sign for the film.")),
        problem, fileButton(_("Choose the signers file (VOICE.txt)"), ([file]) =>
            attempt(async () => call("page_check_signers", await readBeginning(file))))]);
}

/** A list of names is signed only for a letter that the trustees have signed. */
async function checkLetterOfList() {
    await stepUntilValid("list-letter", (attempt, problem) => [
        title("paper", _("This is a list of names. Choose the letter that these people signed.")),
        problem, fileButton(_("Choose LETTER.txt"), ([file]) =>
            attempt(async () => call("page_list_letter", await readBeginning(file))))]);
    const verify = async (files: File[]) => call("page_list_letter_signed",
        ...await Promise.all(files.slice(0, TRUSTEES_MAX).map(readBeginning)));
    await stepUntilValid("list-signatures", (attempt, problem) => [
        title("paper", _("Choose your own signature of that letter, or those of the other trustees.")),
        problem, fileButton(_("Choose the files that end in .sig"),
            (files) => attempt(() => verify(files)), "main", true)]);
}

function compareDays() {
    const [wait, silent] = ["wait-days", "silent-days"].map((id) => asciiDigits(typed(id)).trim());
    if (![wait, silent].every((days) => /^[0-9]{1,4}$/.test(days)))
        throw new Problem("no-days");
    if (Number(silent) < Number(wait))
        throw new Problem("too-early");
}

/** Returns whether the text has a waiting time. */
async function checkWaitingTime() {
    const mustWait = await step<boolean>("silence", (done) => [
        title("clock", _("Should this text be signed only if its author stops making contact?")),
        paragraph(_("A film-maker may have asked you: sign this only when nobody has heard from me for some time.")),
        actions(button("no", _("No, there is no waiting time"), () => done(false)),
            button("yes", _("Yes, there is a waiting time"), () => done(true)))]);
    const numeric = { inputmode: "numeric", dir: "ltr" };
    if (mustWait)
        await stepUntilValid("silent-for", (attempt, problem) => [
            title("clock", _("How long has the author of the text been out of contact?")),
            warning(_("Speak to two people who would know. The author may be ill, or the network may be down.")),
            form("form", () => attempt(compareDays),
                field("wait-days", _("How many days did they ask you to wait before you sign?"),
                    numeric),
                field("silent-days", _("For how many days has nobody heard from them?"), numeric),
                problem, actions(submit(_("Continue"))))]);
    return mustWait;
}

function textView({ kind, text, film, cut, files, "not-before": notBefore }: TextToSign) {
    return [title("paper", _("Read the whole text.")),
        kind === "release" && warning(_("This is a list of files. You sign the list, which does not show what is in the files. Watch this exact copy of the film, or ask somebody who has.")),
        kind === "withdrawal" && warning(_("This text withdraws a film that was released. Sign it only if nobody is forcing you.")),
        kind === "objection" && warning(_("This text objects to withdrawing the film. After you sign it, your signature on a withdrawal will not count."),
            " ", _("With fewer than five trustees, one objection permanently blocks a withdrawal, whoever else signs.")),
        film && facts([_("Film:"), named(film)], [_("Cut:"), cut && named(cut)],
            [_("Not before:"), notBefore && day(notBefore)], [_("Files:"), files && digits(files)]),
        make("div letter", { id: "letter", dir: "auto" }, text)];
}

function decideText(text: TextToSign, isAuthorSilent: boolean) {
    return decide("sign", ({ tick, buttons, done }) => [
        title("paper", _("Is this text true, and may it be published? Your name does not appear.")),
        isAuthorSilent ? row(tile("phone"), _("Do not call the author, who may be arrested"),
            _("Compare the code with another trustee."))
            : row(tile("phone"), _("Call the sender, and listen to the code"),
                _("Use a number that you already have.")),
        textCode(text.digits), small(_("If any number differs, do not sign.")),
        tick(isAuthorSilent
            ? _("I cannot call. Two people confirm that this text is theirs, and is due now.")
            : _("I have read all of it, and spoken with the person who asks.")),
        warning(_("A signature cannot be revoked. The text must be right today and in ten years.")),
        buttons(_("Yes, sign it"), _("No")),
        button("later", _("Read the text again"), () => done("later"), "link")]);
}

function limitsView() {
    return [heading(_("What this page cannot check")), make("ul soft", {}, [
        _("This page does not know who is asking you."),
        _("This page does not know who else has signed, or what you have signed before."),
        _("This page can check your own key in the signers file (VOICE.txt), but not the keys of the others."),
    ].map((limit) => make("li", {}, limit)))];
}

export async function signText(name: string, file: Uint8Array, purpose: () => Content) {
    const text = await call("page_read_text_request", file);
    await checkSigners(purpose);
    if (text.kind === "list")
        await checkLetterOfList();
    const isAuthorSilent = await checkWaitingTime();
    let decision;
    do {
        // The button follows the whole text, however long, so that no part is overlooked.
        await step("read", (done) => [textView(text), limitsView(),
            actions(button("on", _("I have read it. Continue"), done))]);
        decision = await decideText(text, isAuthorSilent);
    } while (decision === "later");
    if (decision === "differ")
        return warnOfDifferentCodes();
    if (decision === "no")
        return notice("unsigned", () => [title("x", _("Nothing was signed.")),
            paragraph(_("If you do not sign, that counts as a refusal. You do not have to tell anybody."))]);
    const { number, signature } = await call("page_sign");
    // TEXT-3 defines the name of a signature file.
    const output = new Output(`${name.replace(/(.)\.txt$/, "$1")}.${number}.sig`, signature);
    await step("signed", () => [
        title("check", _("Send your signature to the person who asked for it.")),
        make("p", { id: "signed-as" },
            say(_("The signature file must have this name: %s"), output.name)),
        offlineQuestion(), actions(output.saveButton(_("Save the signature"))), output.asText()]);
}
