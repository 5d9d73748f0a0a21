// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the footage screens need from the window or the app.

import { type Told } from "../core/told";
import { type Order } from "./save";

/** What window_film.js and app/film.js each provide. */
export interface FootageHost {
    /** an unlocked one */
    chooseKey: () => Promise<Told>;
    /** before the first clip is played */
    open: (key: Told) => Promise<void>;
    close: () => void;
    /**
     * gives `address`, `failed`,
     *     `unplayed` (perhaps with `tooLarge`), or a `question` to show first
     */
    fetch: (file: Told, key: Told) => Promise<Told>;
    /** is shown meanwhile */
    fetching: () => any;
    isReachable: (address: string) => Promise<boolean>;
    /** a disk; -1: none */
    destination: (order: Order, key: Told) => Promise<any>;
    noteSaved: (order: Order, disk: Told) => void;
    /** what the user must still do */
    afterSave: () => any;
    /** it can be played from a disk */
    isSaved: (file: Told) => boolean;
    shownPath: (path: string) => string;
    /** a button, if the user must name the disks */
    moreKeepers: (then: () => any) => any;
    /** buttons that change the keepers or the key */
    shelfActions: (key: Told) => any;
    /** before the trustees are asked; -1: no */
    mayAsk: (key: Told) => Promise<any>;
    /** more buttons */
    clipActions: (clip: Told, key: Told) => any;
}
