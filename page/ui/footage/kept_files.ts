// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps the names of each roll's files between visits to Footage. Listing a roll reads its manifest
// from the keepers, which is slow in the app. The window lists them each time.

import { type Answer } from "../core/answers";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { sessionState } from "../core/session";
import { type StoredFile } from "./reader";

/** By the path of their roll. */
export type RollFiles = Map<string, StoredFile[]>;

/** The map is weak, so the names go with a member's key when a kit is opened. */
const kept = sessionState(() => new WeakMap<Key, { listing: string, files: RollFiles }>());

/**
 * The result is empty after any change of the rolls, or of the keepers that are connected.
 * @param list the answer of `ls`
 */
export function keptFiles(key: Key, list: Answer): RollFiles {
    const keepers = host.listedKeepers?.() ?? [];
    const listing = JSON.stringify([list, keepers]), known = kept().get(key);
    const files: RollFiles = known?.listing === listing ? known.files : new Map();
    if (keepers.length > 0)
        kept().set(key, { listing, files });
    return files;
}

export function dropKeptFiles(key: Key) {
    kept().delete(key);
}
