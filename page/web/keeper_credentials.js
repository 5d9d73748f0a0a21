// SPDX-License-Identifier: GPL-3.0-or-later
//
// Enters a server's new credentials into one key folder, with `keeper move --access`.
"use strict";

/* global _, askKeeperFields, big, credentialLines, field, heading, loginFields, make, moment,
   named, pathOf, piped, run, serverProblem, submit, tell, within */
/* exported changeCredentials */

/**
 * The lines of `keep renew`, which a mail program may have wrapped and quoted. Any other text is
 * left for the command to refuse.
 * @param {string} pasted
 */
function renewedTokens(pasted) {
    return pasted.replace(/[\s>\p{Cf}]/gu, "")
        .match(/(?:write|read|audit|entry)[.a-z]*=[0-9a-f]{64}/g)?.join("\n") || pasted;
}

/**
 * @param {string} name
 * @param {NewKeeper} login
 */
function credentialsForm(name, login) {
    return [heading([_("Enter new credentials"), ": ", named(name)]), serverProblem(login.failed),
        login.server.kind === "keep"
            ? field("tokens", _("Ask the server's owner to renew them, and paste what they send."),
                { dir: "ltr", required: "" })
            : [big(_("Change them at the provider first, so that the old ones stop working.")),
                login.server.kind === "webdav" &&
                    field("user", _("User name"), { dir: "ltr", required: "" }),
                loginFields(login, ""), make("details", {},
                    make("summary", {}, _("Safer: a second login that can only write")),
                    loginFields(login, "write-"))],
        submit(_("Continue"))];
}

/**
 * @param {Told} keeper as `status` lists it
 * @param {Told} key
 */
async function changeCredentials(keeper, key) {
    const server = { kind: keeper.kind.startsWith("dav") ? "webdav" : keeper.kind };
    /** @type {NewKeeper} */
    const login = { fields: {}, keyFiles: {}, server, kind: "", pin: "", credentials: "",
        address: "" };
    const view = () => credentialsForm(keeper.name, login);
    while (await askKeeperFields("credentials", login, view) !== -1) {
        moment();
        Object.assign(login.fields, { account: login.fields.user });
        const lines = server.kind === "keep" ? renewedTokens(login.fields.tokens)
            : await within(credentialLines(login));
        const answer = await run("new-credentials",
            { keeper: pathOf(keeper, "name"), upload: piped(lines) }, key);
        if (answer.exit === 0)
            return tell("credentials-changed", () => [heading(_("The credentials are saved")),
                big(_("Every other key folder needs them too, and every crew needs a new kit."))]);
        Object.assign(login, { failed: answer });
    }
    return undefined;
}
