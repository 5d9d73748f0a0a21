// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks for a new passphrase: generates one, and accepts no other unless it already exists.

import { _ } from "../../common/language";
import { actions, back, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { answerOf } from "../core/jobs";
import { big, heading, wrong } from "../core/parts";
import { comparable, notSuggested, Suggestion } from "../core/passphrase_parts";
import { type Back, draw, moment, question, type View, within } from "../core/screen";

async function passphraseAdvice(passphrase?: string) {
    const { text } = await within(host.post("/passphrase", {}, passphrase));
    return answerOf<{ drawn: string, drawn_numbers: string, weak?: boolean }>(text);
}

export async function hasGeneratedForm(text: string) {
    return (await passphraseAdvice(text)).weak === false;
}

interface Reuse {
    /** Whether a text is an existing passphrase that may be used again. */
    mayReuse?: (text: string) => Promise<boolean>;
    /** Says why any other text is refused. */
    refusal?: () => string;
}

/**
 * @param name of the screen
 * @param view the heading, and what the passphrase is for
 */
export async function newPassphrase(name: string, view: View,
    { mayReuse, refusal = notSuggested }: Reuse = {}): Promise<string | Back> {
    moment();
    const advice = await passphraseAdvice();
    const suggestion = new Suggestion(advice.drawn, advice.drawn_numbers);
    let problem = () => "";
    const check = async (done: (text: string) => void) => {
        const text = typed("first"), suggested = suggestion.match(text);
        if (comparable(text) !== comparable(typed("twice")))
            problem = () => _("The two passphrases differ. Type them again.");
        else if (!suggested && !await mayReuse?.(text))
            problem = refusal;
        else
            return done(suggested ?? text);
        return draw();
    };
    const secret = (id: string, label: string) => field(id, label, { type: "password",
        required: true, dir: suggestion.shown.numbers ? document.dir : "auto" });
    return question<string | Back>(name, (done) => form(name, () => check(done),
        view(), suggestion.view(), wrong(problem()),
        secret("first", _("Type it from your paper, with the spaces")),
        secret("twice", _("Type it again")),
        actions(submit(_("Continue")), suggestion.shown.button("link"), back(done))));
}

export function filmPassphrase() {
    return newPassphrase("film-passphrase", () => [
        heading(_("Write down the passphrase of the film")),
        big(_("This passphrase unlocks the film. Keep the paper away from the laptop and the key."))
    ]);
}

/** For the user's own kit. */
export function laptopPassphrase() {
    return newPassphrase("laptop-passphrase", () => [
        heading(_("Write down the passphrase of the kit")),
        big(_("Use another sheet of paper. You type this second passphrase to back up cards. It cannot unlock the film.")),
    ]);
}
