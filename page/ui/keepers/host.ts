// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the keepers screens need from the window or the app.

import { type Answer } from "../core/answers";
import { type Begun } from "../core/jobs";
import { type Back, type View } from "../core/screen";
import { type Disk } from "../core/world";

export interface KeepersHost {
    /** Whoever takes the new disk must get neither a second shard nor a key. */
    chooseNewDisk(view: View, freeBytes: number): Promise<Disk | Back>;
    /** Whether the disk can store footage, as far as the host can find out. */
    testDisk(disk: Disk): Promise<Answer>;
    /** Looks at the disk again once the job has put a keeper on it, also behind the lock. */
    rescanAfter(job: Begun, disk: Disk): void;
}

declare module "../core/host" {
    interface Host {
        keepers: KeepersHost;
    }
}
