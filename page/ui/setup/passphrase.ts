// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks for a new passphrase: suggests one, and refuses one that is easy to guess.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { actions, back, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { answerOf } from "../core/jobs";
import { big, heading, wrong } from "../core/parts";
import { type Back, draw, moment, question, type View, within } from "../core/screen";

async function passphraseAdvice(passphrase?: string) {
    const { text } = await within(host.post("/passphrase", {}, passphrase));
    return answerOf<{ drawn?: string, weak?: boolean }>(text);
}

/**
 * @param name of the screen
 * @param view the heading, and what the passphrase is for
 * @param other the film's passphrase, if the new one must differ from it
 */
export async function newPassphrase(name: string, view: View, other?: string) {
    moment();
    const { drawn } = await passphraseAdvice();
    const secret = { type: "password", required: true, maxlength: 200 };
    let problem = () => "";
    return question<string | Back>(name, (done) => form(name, async () => {
        const chosen = typed("first"), twice = typed("twice");
        const { weak } = await passphraseAdvice(chosen);
        if (chosen !== twice)
            problem = () => _("The two passphrases differ. Type them again.");
        else if (other && chosen.normalize("NFKC").trim() === other.normalize("NFKC").trim())
            problem = () => _("That is the passphrase of the film. Choose another one.");
        else if (weak !== false)
            problem = () => _("That passphrase is too easy to guess. Use the suggested words.");
        else
            return done(chosen);
        return draw();
    }, view(), make("p paper", { lang: "en", dir: "ltr" }, drawn), wrong(problem()),
    field("first", _("Type these words from your paper, or a passphrase of your own"), secret),
    field("twice", _("Type it again"), secret), actions(submit(_("Continue")), back(done))));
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
