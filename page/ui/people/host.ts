// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the people screens need from the window or the app.

import { type Answer } from "../core/answers";
import { type Key } from "../core/keys";
import { type Back } from "../core/screen";
import { type Disk } from "../core/world";
import { type Holder, type OldKits, type SeizedLocker } from "./answers";

/** For joining a production, and answering in it. */
export interface PeopleHost {
    /** Returns the path of a key folder on a USB stick, which is a new one if `fresh`. */
    chooseStick(fresh: boolean): Promise<string | Back>;
    /** Like host.chooseKeepers(), for a task that writes to them. */
    chooseKeepers(always?: boolean): Promise<true | Back>;
    /** Finds the keys that a job has written to that stick. */
    lookAgain(): Promise<unknown>;
    /** Wipes a key that the app has made from a recovery phrase. */
    dropMemoryKey?(key: Key): void;
    /** Runs `compare` on a folder that the user chooses. The window cannot choose a folder. */
    chooseWatched?(compare: (folder: string) => Promise<Answer>): Promise<Answer | undefined>;
}

/** For the administrator. The app lacks the optional parts. */
export interface TeamHost {
    reachesServers(): boolean;
    /** Stops offering these kits for a backup. */
    noteOldKits(answer: OldKits): void;
    chooseKitStick(): Promise<Disk | Back>;
    /** Finds a kit that was just made. */
    noteKit(disk?: Disk): Promise<unknown>;
    /** Makes a kit on this laptop for the replacement of a locker. */
    newKitHere?(locker: SeizedLocker, holders: Holder[], key: Key): Promise<Key | undefined>;
    showPages?(): Promise<unknown>;
}

declare module "../core/host" {
    interface Host {
        people: PeopleHost;
        team: TeamHost;
    }
}
