// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the backup screens need from the window or the app.

import { type Content } from "../../common/dom";
import { type Key } from "../core/keys";
import { type StepReply } from "../core/offload";
import { type View } from "../core/screen";
import { type Disk, type Run } from "../core/world";

export interface BackupHost {
    /** The connected cards that have no backup yet. The app sees none. */
    waitingCards(): Disk[];
    /** For Home: a box that begins the backup of a waiting card. */
    firstCard(key: Key, isMain: boolean): Content;
    /** Lets the user choose and name a card. `alone`: no other card is above it. */
    newCards(key: Key, alone: boolean): Content;
    /** The same for a further card of the running backup. It needs no key. */
    nextCard: View;
    /** Call this before a job that writes the state beside a kit. */
    prepareState(key: Key): Promise<void>;
    /** The user leaves this verdict for the next card. */
    close(one: Run): unknown;
    /** Continues a card that is not safe, or asks for it again. */
    retry(one: Run, key: Key): unknown;
    /** Answers the step that `one` has. @returns false if it was answered already */
    reply(one: Run, given: StepReply): Promise<boolean>;
    /** The names of the clips, for comparison with the camera. */
    listing: View;
    /** Lets the user point to a disk that the command does not find. */
    diskChooser(kind: string): Content;
    /** The app asks for the sizes of the disks. The window sees them. */
    diskSizes: View;
    returnedCardChooser(one: Run): Content;
    /** What to do if proxy clips cannot be made here. */
    proxyRemedy: View;
    /** A guess for the first read-back: bytes a second, on a fast and on a slow laptop. */
    readPace: number[];
}

declare module "../core/host" {
    interface Host {
        backup: BackupHost;
    }
}
