// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the parcels screens need from the window or the app. Each chooser shows `view` above its
// choices, and returns a path for the jobs.

import { type Back, type View } from "../core/screen";
import { type DroppedParcels } from "./dropped";

export interface ParcelsHost {
    /** Where the folder of new parcels is made. The command refuses a disk that holds a key. */
    chooseOutbox(view: View, courier: boolean): Promise<string | Back>;
    /** The folder or disk with the parcels that have come. */
    chooseSource(view: View): Promise<string | Back>;
    /** Returns nothing if a dropped folder has no parcels. */
    examineFolder(item: DataTransferItem): Promise<DroppedParcels | undefined>;
    /** Takes the place of chooseSource(). */
    takeDropped(parcels: DroppedParcels): Promise<string | Back>;
    /** False if the user certainly has no store here, or has keepers beside it. */
    mayHaveStore(): boolean;
    /** The app asks for the store of earlier parcels. The window finds it by itself. */
    findStore(): Promise<unknown>;
    /** Where the verified content of the parcels in `source` is stored. */
    chooseStore(view: View, source: string): Promise<string | Back>;
    /** The folder that `receive` makes in the store, or "" if it uses the store itself. */
    storeFolder: string;
    /** Called when `receive` has ended. */
    noteReceived(store: string): Promise<unknown>;
    /** Called before the user unplugs the disks. The app notes which are connected. */
    watchDisks?(): Promise<unknown>;
}

declare module "../core/host" {
    interface Host {
        parcels: ParcelsHost;
    }
}
