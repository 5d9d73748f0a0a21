// SPDX-License-Identifier: GPL-3.0-or-later
//
// All that the screens need from their host. page/window/ implements it with the window's server,
// and page/app/ with the engine in the page.

import { type Content } from "../../common/dom";
import { type Key, type KeyRequest } from "./keys";
import { type Back, type View } from "./screen";
import { type Status } from "./status";
import { type Disk } from "./world";

/** Buttons that move simulated cards and disks. There is none once the movement is done. */
export interface Hands {
    pullCard(): Content;
    unplug(disks: string[]): Content;
    plugIn(disks: string[]): Content;
    carry(take: string[], bring: string[]): Content;
}

export interface KeyFolder {
    path: string;
    disk?: Disk;
}

/** Each place adds its own part in its host.ts. */
export interface Host {
    /** Calls a route of src/programs/web/routes.c. `input` goes to the command. */
    post(route: string, fields: object, input?: string): Promise<{ status: number, text: string }>;
    /** Passes files to the next job, and returns the value for its field `upload`. */
    upload(files: Blob[]): Promise<unknown>;
    /** The file that an ended job has written as {file}. */
    outputOf(begun: { run?: number }): Promise<Blob | undefined>;
    /** Updates the disks and keys in `world`. */
    lookAround(): Promise<void>;
    /** Whether `world` has the disks and keys that are plugged in now. */
    isKnown(): boolean;
    /** False in browsers that cannot write into a folder. */
    canWrite: boolean;
    /** There, another browser would not help. */
    isAndroid?: boolean;
    /** Appears above every screen. */
    banner: View;
    /** Opens a throwaway production on simulated disks. */
    openPractice(): void;
    /** A journey. Only the app has it, because Linux has `rehearse --disks`. */
    testComputer?(): unknown;
    /** Only practice has them. */
    hands?: Hands;
    /** Lets the user find and unlock a key. */
    chooseKey(wanted: KeyRequest): Promise<Key | Back>;
    /** Wipes the keys that the host has derived from all other passphrases. */
    keepOnePassphrase?(passphrase: string): void;
    /** The app asks for the keepers' disks, if it has none or `always`. The window sees them. */
    chooseKeepers(always?: boolean): Promise<true | Back>;
    /** The app waits until it is offline, and may write to the keepers and keys. */
    allowWriting(): Promise<true | Back>;
    /** Like allowWriting(), but false wherever that would have to ask the user. */
    mayWriteUnasked(): Promise<boolean>;
    /** Makes the next job list the keepers again. The window always does, and lacks this. */
    dropListings?(): void;
    /** The keepers whose listings are kept. The last job has found each of them connected. */
    listedKeepers?(): string[];
    /** A kit's status, with the cards that were started with it. */
    readKitStatus(key: Key): Promise<Status>;
    /** The key folders that have a checklist. */
    setupFolders(): KeyFolder[];
}

export let host: Host;

export function setHost(implementation: Host) {
    host = implementation;
}
