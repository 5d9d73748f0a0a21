// SPDX-License-Identifier: GPL-3.0-or-later
//
// Enters a server's new credentials into one key folder, with `keeper move --access`.

import { _ } from "../../common/language";
import { field } from "../core/controls";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { big, heading } from "../core/parts";
import { pathOf } from "../core/paths";
import { BACK, moment, within } from "../core/screen";
import { type Keeper } from "../core/status";
import { named } from "../core/text";
import { warningNotes } from "../core/warnings";
import { tell } from "../people/parts";
import { credentialLines, piped, type ServerLogin } from "./remote_keeper";
import { askKeeperFields, loginColumns, serverProblem } from "./remote_keeper_screens";

/**
 * The lines of `keep renew`, which a mail program may have wrapped and quoted. Any other text is
 * left for the command to refuse.
 */
function renewedTokens(pasted: string) {
    return pasted.replace(/[\s>\p{Cf}]/gu, "")
        .match(/(?:write|read|audit|entry)[.a-z]*=[0-9a-f]{64}/g)?.join("\n") || pasted;
}

function credentialsForm(name: string, login: ServerLogin) {
    return [heading([_("Enter new credentials"), ": ", named(name)]), serverProblem(login.failed),
        login.server.kind === "keep"
            ? field("tokens", _("Ask the server's owner to renew them, and paste what they send."),
                { dir: "ltr", required: "" })
            : [big(_("Change them at the provider first, so that the old ones stop working.")),
                loginColumns(login, login.server.kind === "webdav" &&
                    field("user", _("User name"), { dir: "ltr", required: "" }))]];
}

export async function changeCredentials(keeper: Pick<Keeper, "name" | "kind">, key: Key) {
    const server = { kind: keeper.kind.startsWith("dav") ? "webdav" : keeper.kind, host: "",
        account: "" };
    const login: ServerLogin = { fields: {}, keyFiles: {}, server };
    const view = () => credentialsForm(keeper.name, login);
    while (await askKeeperFields("credentials", login, view, () => _("Continue")) !== BACK) {
        moment();
        Object.assign(login.fields, { account: login.fields.user });
        const lines = server.kind === "keep" ? renewedTokens(login.fields.tokens)
            : await within(credentialLines(login));
        const answer = await run("new-credentials",
            { keeper: pathOf(keeper, "name"), upload: piped(lines) }, key);
        if (answer.exit === 0)
            return tell("credentials-changed", () => [heading(_("The credentials are saved")),
                big(_("Every other key folder needs them too, and every crew needs a new kit.")),
                warningNotes(answer)]);
        Object.assign(login, { failed: answer });
    }
    return undefined;
}
