// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes a key on paper as a recovery phrase, and restores a key from that paper.

import { make } from "../common/dom";
import { _, asciiDigits, digits } from "../common/language";
import { actions, button, field, form, submit, typed } from "../ui/core/controls";
import { warning } from "../ui/core/parts";
import { PhraseField } from "../ui/core/phrase_field";
import { say } from "../ui/core/text";
import { call } from "./calls";
import { choosePassphrase, saveKeyFile } from "./key_file";
import { asProblem, Problem } from "./problems";
import { notice, paragraph, step, stepUntilValid, title } from "./screens";
import { closeKey, session } from "./session";

/** Returns false if the user wants to see the numbers again. */
function checkPaper(numbers: string[]) {
    const places = [...numbers.keys()];
    while (places.length > 3)
        places.splice(Math.floor(Math.random() * places.length), 1);
    let mistakes: number[] = [];
    const compare = () => {
        mistakes = places.filter((i) => asciiDigits(typed("number-" + i)).trim() !== numbers[i]);
        if (mistakes.length > 0)
            throw new Problem("not-same");
        return true;
    };
    return stepUntilValid<boolean>("check-paper", (attempt, problem) => [
        title("paper", _("Type three of the numbers from your paper.")),
        form("form", () => attempt(compare),
            make("div three", {}, places.map((i) => field("number-" + i, say(_("Number %s"), i + 1),
                { inputmode: "numeric", dir: "ltr",
                    "aria-invalid": mistakes.includes(i) && "true" }))), problem,
            actions(submit(_("Continue")), button("see-again", _("Show the 24 numbers again"),
                () => attempt(() => false), "link")))]);
}

export async function offerPaper(isTrustee: boolean) {
    const wanted = await step<boolean>("paper", (done) => [
        title("paper", _("Do you want your key on paper, too?")),
        paragraph(_("If you lose the file or forget the passphrase, a recovery phrase of 24 numbers restores your key.")),
        warning(_("The numbers need no passphrase. Anyone who finds the paper has your key.")),
        isTrustee && paragraph(_("If a vote makes you a trustee, the paper can also reveal your share of the key, even after you are replaced. Destroy it when you are replaced, unless another film needs it.")),
        actions(button("yes", _("Yes, show the numbers"), () => done(true)),
            button("no", _("No"), () => done(false)))]);
    if (!wanted)
        return;
    const numbers = (await call("page_show_recovery_phrase")).paper.split(" ");
    do
        await step("numbers", (done) => [
            title("paper", _("Write down these 24 numbers.")),
            warning(_("Use a pen, and keep this order. Do not print them or take a photo.")),
            make("ol", { id: "all-numbers" },
                numbers.map((number) => make("li", {}, make("b", {}, digits(number))))),
            actions(button("on", _("I have written them down. Continue"), done, "main"),
                button("print", _("Print an empty form for the 24 numbers"), () => window.print(),
                    "link"))]);
    while (!await checkPaper(numbers));
}

export async function recoverKey() {
    closeKey();
    const phrase = new PhraseField("phrase");
    const recover = () => call("page_recover", phrase.read()).catch((error) => {
        phrase.mark(asProblem(error).position);
        throw error;
    });
    await stepUntilValid("from-paper", (attempt, problem) => [
        title("paper", _("Type the 24 numbers from your paper.")),
        form("form", () => attempt(recover),
            phrase.view(_("Keep their order, and put a space between them. You can also type the 24 words of the recovery phrase.")),
            problem, actions(submit(_("Continue"))))]);
    await saveKeyFile(await choosePassphrase(), "restored-key");
    session.key = { hasShare: false };
    await notice("restored", () => [title("check", _("Your key is restored.")),
        paragraph(_("Accept your invitation again, with the new key file. You can use any copy of the invitation. Your old key file also contains one.")),
        paragraph(_("If you have no copy, ask the film's administrator for the invitation."))]);
}
