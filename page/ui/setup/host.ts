// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the setup screens need from the window or the app.

import { type Content } from "../../common/dom";
import { type KeyFolder } from "../core/host";
import { type KeyFile } from "../core/keys";
import { type Back, type View } from "../core/screen";
import { type Disk } from "../core/world";
import { type SetupKeeper } from "./answers";
import { type DiskPlan, type DiskUse, type KeeperDisk } from "./disks";
import { type Setup } from "./setup";

export interface SetupHost {
    /** Asks for the key folder of a setup that was interrupted. */
    findUnfinished(): Promise<KeyFolder | KeyFile | Back>;
    /** The part of a screen that offers the USB sticks without a key or a film. */
    stickChooser(chosen: (disk: Disk) => void, isMain: boolean): View;
    /** The part of the disks' screen that adds a disk. */
    diskAdder(plan: DiskPlan): View;
    /** The part of a screen that takes a keeper's disk or the key's stick when it returns. */
    returningDiskChooser(): View;
    /** The disk as it is now, if it is plugged in. */
    findPlugged(disk: Pick<Disk, "path" | "all_bytes">): Promise<Disk | undefined>;
    /** Removes unplugged sticks from `world`, because the next disk may get their drive letter. */
    forgetUnpluggedSticks(): Promise<void>;
    /** What a disk is fit for, and why it may be a poor choice. */
    assess(disk: Disk): { film: boolean, key: boolean, note: Content };
    /** The use that is selected until the user chooses another. */
    proposeUse(disk: Disk): DiskUse | undefined;
    /** Gets the permission to write to these disks. */
    allow(disks: Disk[]): Promise<boolean>;
    /** Makes new keepers' disks ready, or explains why not. It may replace their `disk`. */
    prepareKeepers(keepers: KeeperDisk[]): Promise<boolean>;
    /** How many of these keepers should be needed to restore. Explains a failure. */
    proposeNeed(keepers: KeeperDisk[]): Promise<number | undefined>;
    /** Makes sure that the disks of the checklist's keepers can be reached. */
    reconnectKeepers(setup: Setup): Promise<boolean>;
    /** Finds the keys and keepers that a job has just written. */
    refresh(): Promise<void>;
    /** The commands cannot see that one of the app's chosen folders is inside another. */
    isOnSameStick?(one: Disk, other: Disk): Promise<boolean>;
    /** The user takes this stick away. */
    release(disk: Disk): void;
    /** The trustees' page, if the command cannot write pages itself. */
    trusteePage?(): Promise<Blob>;
    addServer?(setup: Setup, row?: SetupKeeper): Promise<unknown>;
    /** False while the browser would report a download. */
    maySave(): boolean;
}

declare module "../core/host" {
    interface Host {
        setup: SetupHost;
    }
}
