// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks for a new passphrase: suggests one, and refuses one that is easy to guess.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { back, field, form, submit, typed } from "../core/controls";
import { host } from "../core/host";
import { answerOf } from "../core/jobs";
import { wrong } from "../core/parts";
import { draw, question, type View, within } from "../core/screen";

/**
 * @param name of the screen
 * @param what it is for
 * @param other that it must not be
 * @returns -1: back
 */
export async function newPassphrase(name: string, what: View, other?: string): Promise<string | number> {
    const { drawn } = answerOf((await within(host.post("/passphrase", {}))).text);
    let problem = () => "";
    return question(name, (done) => [form(name, async () => {
        const chosen = typed("first"), twice = typed("twice");
        const { weak } = answerOf((await within(host.post("/passphrase", {}, chosen))).text);
        if (chosen !== twice)
            problem = () => _("The two passphrases differ. Type them again.");
        else if (chosen === other)
            problem = () => _("That is the passphrase of the film. Choose another one.");
        else if (weak !== false)
            problem = () => _("That passphrase is too easy to guess. Use the suggested words.");
        else
            return done(chosen);
        return draw();
    }, what(), make("p paper", { lang: "en", dir: "ltr" }, drawn), wrong(problem()),
    field("first", _("Type these words from your paper, or a passphrase of your own"),
        { type: "password", required: true, maxlength: 200 }),
    field("twice", _("Type it again"), { type: "password", required: true, maxlength: 200 }),
    submit(_("Continue")), back(done))]);
}
