// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lets a new kit take the passphrase of an old one, by the rule of members/kit_passphrase.c.

import { _ } from "../../common/language";
import { run } from "../core/jobs";
import { type Key, type KeyFile } from "../core/keys";
import { comparable } from "../core/passphrase_parts";
import { world } from "../core/world";
import { hasGeneratedForm } from "./passphrase";

async function opens(kit: KeyFile, passphrase: string) {
    return (await run("unlock", { key_only: 1 }, { ...kit, passphrase })).exit === 0;
}

/** A kit without a passphrase opens with any text, so it does not count. */
async function opensKitAtHand(text: string) {
    for (const kit of world.keys.filter((one) => one.kit))
        if (await opens(kit, text) && !await opens(kit, ""))
            return true;
    return false;
}

/** Whoever forces a kit's passphrase out of the crew must not get that of the film's key. */
export function oldKitsPassphrase(film: Key) {
    return {
        mayReuse: async (text: string) => comparable(text) !== comparable(film.passphrase) &&
            (await hasGeneratedForm(text) || await opensKitAtHand(text)),
        refusal: () => _("Type the passphrase that is shown, or that of the old kit. If somebody chose the old one, save the new kit on the old kit's stick."),
    };
}
