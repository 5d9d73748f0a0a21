// SPDX-License-Identifier: GPL-3.0-or-later
//
// Saves every roll of the film.

import { type Key } from "../core/keys";
import { saveForEditing } from "./save";

/** Returns when the user leaves it. */
export async function saveWholeFilm(key: Key) {
    await saveForEditing(key);
}
