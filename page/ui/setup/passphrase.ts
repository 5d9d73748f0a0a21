// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks for a new passphrase: suggests one, questions any other, and refuses a weak one.

import { _, asciiDigits } from "../../common/language";
import { actions, back, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { answerOf } from "../core/jobs";
import { big, heading, wrong } from "../core/parts";
import { Suggestion } from "../core/passphrase_parts";
import { type Back, BACK, draw, moment, question, type View, within } from "../core/screen";

async function passphraseAdvice(passphrase?: string) {
    const { text } = await within(host.post("/passphrase", {}, passphrase));
    return answerOf<{ drawn: string, drawn_numbers: string, weak?: boolean }>(text);
}

export function comparable(passphrase: string) {
    return asciiDigits(passphrase).normalize("NFKC").trim();
}

function askTwice(name: string, view: View, suggestion: Suggestion, other?: string) {
    let problem = () => "";
    const check = async (done: (text: string) => void) => {
        const chosen = typed("first"), twice = typed("twice");
        const { weak } = await passphraseAdvice(chosen);
        if (asciiDigits(chosen) !== asciiDigits(twice))
            problem = () => _("The two passphrases differ. Type them again.");
        else if (other && comparable(chosen) === comparable(other))
            problem = () => _("That is the passphrase of the film. Choose another one.");
        else if (weak !== false)
            problem = () => _("This is too easy to guess. Use the suggested passphrase, or a much longer one.");
        else
            return done(chosen);
        return draw();
    };
    const secret = (id: string, label: string) => field(id, label, { type: "password",
        required: true, dir: suggestion.shown.numbers ? document.dir : "auto" });
    return question<string | Back>(name, (done) => form(name, () => check(done),
        view(), suggestion.view(), wrong(problem()),
        secret("first", _("Type it from your paper, with the spaces, or type a passphrase of your own")),
        secret("twice", _("Type it again")),
        actions(submit(_("Continue")), suggestion.shown.button("link"), back(done))));
}

/**
 * @param name of the screen
 * @param view the heading, and what the passphrase is for
 * @param other the film's passphrase, if the new one must differ from it
 */
export async function newPassphrase(name: string, view: View, other?: string):
    Promise<string | Back> {
    moment();
    const advice = await passphraseAdvice();
    const suggestion = new Suggestion(advice.drawn, advice.drawn_numbers);
    for (;;) {
        const text = await askTwice(name, view, suggestion, other);
        if (text === BACK)
            return BACK;
        const suggested = suggestion.match(text);
        if (suggested || await question<boolean>("other-passphrase",
            (done) => suggestion.questionView(text, done)))
            return suggested ?? text;
    }
}

export function filmPassphrase() {
    return newPassphrase("film-passphrase", () => [
        heading(_("Write down the passphrase of the film")),
        big(_("This passphrase unlocks the film. Keep the paper away from the laptop and the key."))
    ]);
}

/** For the user's own kit. Whoever forces it out of them must not get the film's passphrase. */
export function laptopPassphrase(film: string) {
    return newPassphrase("laptop-passphrase", () => [
        heading(_("Write down the passphrase of the kit")),
        big(_("Use another sheet of paper. You type this second passphrase to back up cards. It cannot unlock the film.")),
    ], film);
}
