// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the footage screens need from the window or the app.

import { type Key } from "../core/keys";
import { type Back, type View } from "../core/screen";
import { type Disk } from "../core/world";
import { type Restored } from "./answers";
import { type StoredFile } from "./reader";
import { type SaveRequest } from "./save";

/** Where a clip can be played from, or why it cannot. */
export interface ClipSource {
    address?: string;
    obstacle?: "failed" | "format" | "too-large" | "no-mount" | "not-private";
    answer?: Restored;
}

export interface FootageHost {
    /** Called when the library is entered, and when it is left. */
    open(key: Key): Promise<void>;
    close(): void;
    /** The browser's window is private. The app knows that only from the user. */
    isPrivate: boolean;
    fetch(file: StoredFile, key: Key): Promise<ClipSource>;
    /** Appears during fetch(). */
    fetching: View;
    isReachable(address: string): Promise<boolean>;
    /**
     * Asks for a disk. A browser that can only download does that instead, and returns BACK.
     * @param earlier is used without a question, unless an unfit disk has taken its path
     */
    destination(request: SaveRequest, key: Key, earlier?: Disk): Promise<Disk | Back>;
    /** What the user must still do after a save. */
    afterSave: View;
    shownPath(path: string): string;
    /** Called before the trustees are asked. */
    mayAsk(key: Key): Promise<true | Back>;
    encryptClip?: (clip: StoredFile, key: Key) => Promise<unknown>;
}

declare module "../core/host" {
    interface Host {
        footage: FootageHost;
    }
}
