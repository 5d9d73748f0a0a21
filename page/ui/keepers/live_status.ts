// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps a screen's status current, so that the user never has to ask for it again.

import { host } from "../core/host";
import { run } from "../core/jobs";
import { type Key } from "../core/keys";
import { draw } from "../core/screen";
import { loadStatus, type Status } from "../core/status";
import { world } from "../core/world";
import { type ListedKeeper } from "./answers";
import { isKeeperJobRunning } from "./runs";

export interface LiveStatus {
    /** Absent until the first answer. It may be a failure. */
    status?: Status;
    /** After a failure. Perhaps no server answers because its credentials have changed. */
    keepers?: ListedKeeper[];
    /** A disk came or went, or a job ended, since the status was read. */
    stale: boolean;
}

async function readKeepers(key: Key) {
    // In the app, only this job sees a kit's spool and packing lists.
    const status = key.kit ? await run("parcel-status", {}, key) : await loadStatus(key);
    if (status.health)
        host.team.noteOldKits(status);
    return status.exit === 0 ? { status }
        : { status, keepers: (await run("keeper-list", {}, key)).keepers };
}

/** Returns a function for a view to call on each redraw. It reads one status at a time. */
export function watchStatus(key: Key): () => LiveStatus {
    let last: Omit<LiveStatus, "stale"> = {};
    let readAt = "", reading = false;
    const ended = new Set<number>();
    return () => {
        world.runs.filter((one) => one.ended).forEach((one) => ended.add(one.run));
        const now = [world.plugs, ended.size].join();
        if (now !== readAt && !reading && !isKeeperJobRunning(key)) {
            reading = true;
            readKeepers(key).then((answers) => {
                [last, readAt, reading] = [answers, now, false];
                draw();
            });
        }
        return { ...last, stale: now !== readAt };
    };
}
