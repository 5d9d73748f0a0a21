// SPDX-License-Identifier: GPL-3.0-or-later
//
// Asks for a key's passphrase, and lets the user choose among several keys.

import { _ } from "../../common/language";
import { actions, back, choice, field, form, submit, typed } from "./controls";
import { run } from "./jobs";
import { type Key, type KeyFile, keyWords } from "./keys";
import { needsPassphrase, trouble } from "./messages";
import { heading } from "./parts";
import { wrongPassphrase } from "./passphrase_parts";
import { moment, question } from "./screen";
import { session } from "./session";
import { say } from "./text";

/** Asks for the passphrase, if the key has one, until it opens or the user goes back. */
export async function unlock(key: KeyFile): Promise<Key | undefined> {
    let passphrase = session.unlocked.get(key.id)?.passphrase ?? "";
    const fields = session.unlocked.has(key.id) ? {} : { key_only: 1 };
    for (;;) {
        moment();
        const answer = await run("unlock", fields, { ...key, passphrase });
        if (answer.exit === 0) {
            const open = { ...key, passphrase, lockers: answer.lockers };
            session.unlocked.set(key.id, open);
            if (session.key?.id === key.id)
                Object.assign(session, { key: open });
            return open;
        }
        if (!needsPassphrase(answer)) {
            await trouble(() => say(_("%s cannot be unlocked"), key.name), answer);
            return undefined;
        }
        const wasWrong = passphrase !== "";
        passphrase = await question<string>("passphrase", (done) => form("unlock",
            () => done(typed("passphrase")),
            heading(key.kit ? _("Type the passphrase of the kit")
                : _("Type the passphrase of the film")),
            field("passphrase", keyWords(key), { type: "password", required: true }),
            wasWrong && wrongPassphrase(),
            actions(submit(_("Continue")), back(() => done("")))));
        if (passphrase === "")
            return undefined;
    }
}

export function keyChoices(keys: KeyFile[], choose: (key: KeyFile) => void) {
    return [heading(_("Which key do you want to open?")), keys.map((key, i) =>
        choice("key-" + i, key.kit ? "card" : "key", keyWords(key),
            key.kit ? _("A kit backs up cards, but cannot read the film.")
                : _("The film's key shows the film and its state."), () => choose(key)))];
}
