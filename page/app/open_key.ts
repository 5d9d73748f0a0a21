// SPDX-License-Identifier: GPL-3.0-or-later
//
// Limits what the page keeps between commands to one key. All of it ends at a lock, and with the
// first job for another key or passphrase: a kit's user must find nothing of a member's key.

import { sessionState } from "../ui/core/session";
import { dropKeptJournalAtLock } from "./kept_journal";
import { ScryptResults } from "./scrypt_results";

export interface OpenKey {
    /** of a kit or key folder */
    path: string;
    passphrase: string;
    scrypt: ScryptResults;
}

function close(state: { key?: OpenKey }) {
    if (state.key) { // A command that outlasts the lock still refers to this object.
        state.key.scrypt.wipe();
        state.key.passphrase = "";
    }
    state.key = undefined;
    dropKeptJournalAtLock();
}

export const openKeyState = sessionState((): { key?: OpenKey } => ({}), close);

/** Wipes what is kept for this key, if it is still the open one. */
export function closeKey(key?: OpenKey) {
    if (key && key === openKeyState().key)
        close(openKeyState());
}

export function openKeyAt(path: string, passphrase: string) {
    const state = openKeyState();
    if (state.key?.path !== path || state.key.passphrase !== passphrase)
        close(state);
    return state.key ??= { path, passphrase, scrypt: new ScryptResults() };
}
