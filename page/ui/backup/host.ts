// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the backup screens need from the window or the app.

import { type View } from "../core/screen";
import { type Told } from "../core/told";

export interface BackupHost {
    show(): unknown;
    /** Names a card that is not safe yet, above every screen. */
    banner: View;
    /** bytes of the card a second, on a fast and a slow laptop */
    copyPace: number[];
    /** likewise, of all that is read back */
    readPace: number[];
    /** what is on the card */
    listing: (step: Told) => any;
}
