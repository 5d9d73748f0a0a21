// SPDX-License-Identifier: GPL-3.0-or-later
//
// Opens a key for the session.

import { _ } from "../../common/language";
import { host } from "./host";
import { isTrust, type Key, type KeyRequest, readers, writers } from "./keys";
import { goHome, navigation, routes } from "./navigation";
import { big, heading } from "./parts";
import { poll } from "./poll";
import { type Back, BACK, within } from "./screen";
import { session } from "./session";

/** Makes this the key that the places use. */
export function useKey(key: Key) {
    if (key.id !== session.key?.id) {
        session.status = undefined;
        navigation().counts.clear();
    }
    // Whoever is handed a laptop with a kit must not reach the footage with one click.
    for (const other of session.unlocked.values())
        if (key.kit && !other.kit)
            session.unlocked.delete(other.id);
    if (key.kit) {
        session.setupPassphrases.clear();
        host.keepOnePassphrase?.(key.passphrase);
    }
    session.unlocked.set(key.id, key);
    session.key = key;
}

function usableKeys() {
    return [...new Set([...writers(), ...readers()])];
}

/** Asks for a key, and in the app for the disks. The user may have no disk at hand. */
export async function openKey(wanted: Partial<KeyRequest> = {}): Promise<Key | Back> {
    const key = await host.chooseKey({ among: usableKeys, fromPhrase: true,
        more: routes.otherWaysToOpen, ...wanted });
    if (key === BACK)
        return BACK;
    useKey(key);
    await within(poll()); // The key's runs from before a lock are visible again.
    if (!isTrust(key))
        await host.chooseKeepers();
    return key;
}

/** "Open my film". */
export async function openFilm(wanted?: Partial<KeyRequest>) {
    await openKey(wanted);
    goHome();
}

/** Returns the open key. If that is a kit, a member's key is opened in its place. */
export async function requireMemberKey(): Promise<Key | Back> {
    return session.key && !session.key.kit ? session.key : openKey({ among: readers, view: () => [
        heading(_("This needs the film's key")),
        big(_("A kit backs up cards, but cannot read the film.")),
        big(_("Plug in the USB stick with your key."))] });
}
