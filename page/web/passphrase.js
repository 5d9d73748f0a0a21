// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks for a new passphrase: suggests one, and refuses one that is easy to guess.
"use strict";

/* global _, answerOf, back, draw, field, form, make, post, question, submit, typed, within,
   wrong */
/* exported newPassphrase */

/**
 * @param {string} name of the screen
 * @param {View} what it is for
 * @param {string} [other] that it must not be
 * @returns {Promise<string | number>} -1: back
 */
async function newPassphrase(name, what, other) {
    const { drawn } = answerOf((await within(post("/passphrase", {}))).text);
    let problem = () => "";
    return question(name, (done) => [form(name, async () => {
        const chosen = typed("first"), twice = typed("twice");
        const { weak } = answerOf((await within(post("/passphrase", {}, chosen))).text);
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
