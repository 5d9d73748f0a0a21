// SPDX-License-Identifier: GPL-3.0-or-later
//
// What sending and opening files need from the window or the app.

import { type Back, type View } from "../core/screen";

/** A file or folder that the user has chosen. */
export interface Item {
    /** For the jobs. */
    path: string;
    /** What the browser has left out of a folder. */
    notes?: View;
}

export interface ExchangeHost {
    /** Files from the browser's dialog. The window must ask where they are, and may get none. */
    locate(files: File[]): Promise<Item[]>;
    /** The window takes a typed path instead: its user might name the folder of a namesake. */
    sendsDialogFiles: boolean;
    /** A folder to send. In the window, it may be a file. */
    chooseToSend(): Promise<Item[]>;
    /** The content of a folder with pieces. */
    chooseToOpen(): Promise<Item[]>;
    /** @param isPrivate unencrypted files will go there */
    choosePlace(view: View, isPrivate: boolean): Promise<string | Back>;
    /** Forgets the chosen items. */
    release?(): void;
}

declare module "../core/host" {
    interface Host {
        exchange: ExchangeHost;
    }
}
