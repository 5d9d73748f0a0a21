// SPDX-License-Identifier: GPL-3.0-or-later
//
// The place "Home".

import { type Key } from "../core/keys";
import { pageHead } from "../core/parts";
import { show } from "../core/screen";
import { named } from "../core/text";

export function showHome(key: Key) {
    show("home", () => pageHead(named(key.name)));
}
