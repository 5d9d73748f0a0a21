// SPDX-License-Identifier: GPL-3.0-or-later
//
// "Lost or taken?"

import { helpSomebody } from "./people";

export function showLostOrTaken() {
    return helpSomebody();
}
