// SPDX-License-Identifier: GPL-3.0-or-later
//
// Enters a server's new credentials into one key folder, with `keeper move --access`.
"use strict";

/* global _ */
/* exported changeCredentials */

/**
 * @param {string} name
 * @param {NewKeeper} login
 */
function credentialsForm(name, login) {
    return [heading([_("Enter new credentials"), ": ", named(name)]), serverProblem(login.failed),
        login.server.kind === "keep"
            ? field("address", _("Ask the server's owner to renew them, and paste what they send."),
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
    /** @type {NewKeeper} */
    const login = { fields: {}, keyFiles: {}, server: keeper, kind: "", pin: "", credentials: "" };
    const view = () => credentialsForm(keeper.name, login);
    while (await askKeeperFields("credentials", login, view) !== -1) {
        moment();
        login.fields.account = login.fields.user;
        const answer = await run("new-credentials", { keeper: pathOf(keeper, "name"),
            upload: piped(await within(credentialLines(login))) }, key);
        if (answer.exit === 0)
            return tell("credentials-changed", () => [heading(_("The credentials are saved")),
                big(_("Every other key folder needs them too, and every crew needs a new kit."))]);
        login.failed = answer;
    }
    return undefined;
}
