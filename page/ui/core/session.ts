// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one object that holds unlocked keys, and all that was learned with them. Locking discards it,
// so no module has to remember to forget anything.

import { type Answer } from "./answers";
import { type Key } from "./keys";
import { type Status } from "./status";

class Session {
    /** The key that the places use. */
    key?: Key;
    /** The last answer of `status` for that key. */
    status?: Status;
    /** Every key whose passphrase was typed, by its id. */
    readonly unlocked = new Map<string, Key>();
    /** By key folder. Until a checklist's production exists, no key holds its passphrase. */
    readonly setupPassphrases = new Map<string, string>();
    /** The file names of kits that are older than a replaced locker. */
    readonly oldKits = new Set<string>();
    /** The results of shared runs, by their numbers. Read them with resultOf(). */
    readonly answers = new Map<number, Answer>();
    readonly states = new Map<() => object, object>();
    readonly cleanUps: (() => void)[] = [];
}

export let session = new Session();

/**
 * Gives a module state that ends with the session. It outlasts a change of `session.key`.
 * @param cleanUp frees what the garbage collector cannot, such as object URLs
 */
export function sessionState<T extends object>(initial: () => T, cleanUp?: (state: T) => void) {
    return (): T => {
        if (!session.states.has(initial)) {
            const state = initial();
            session.states.set(initial, state);
            session.cleanUps.push(() => cleanUp?.(state));
        }
        return session.states.get(initial) as T;
    };
}

export function discardSession() {
    const { cleanUps, unlocked } = session;
    session = new Session();
    cleanUps.forEach((cleanUp) => cleanUp());
    // A browser may keep a removed button, whose handler still refers to its key.
    unlocked.forEach((key) => Object.assign(key, { passphrase: "" }));
}
