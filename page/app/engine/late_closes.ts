// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lets the closes of one disk overlap (PAGE-17). On Windows each close waits for a virus scanner.
// The C asks for a late close with write_back(), and counts nothing as stored before a later sync
// or rename has succeeded.

import { type DiskFile } from "./disk_file";
import { CLOSES_MAX } from "./disk_meter";
import { errnoOf, fail } from "./errors";

/** A file's content is kept until it is closed, for another try. */
const PENDING_BYTES_MAX = CLOSES_MAX * (4 << 20);

const disks = new Set<LateCloses>();

export class LateCloses {
    private readonly pending = new Map<DiskFile, { bytes: number, ended: Promise<void> }>();
    /** until sync() has reported them, or their files are removed or replaced */
    private readonly failed = new Set<DiskFile>();

    private isFull() {
        const all = [...this.pending.values()];
        return all.length >= CLOSES_MAX ||
            all.reduce((sum, { bytes }) => sum + bytes, 0) >= PENDING_BYTES_MAX;
    }

    /** Returns once the close has begun. */
    async begin(file: DiskFile) {
        disks.add(this);
        while (this.isFull())
            await Promise.race([...this.pending.values()].map(({ ended }) => ended));
        const bytes = file.streamSize, ended = file.closeLate().catch((error) => {
            this.failed.add(file);
            errnoOf(error); // It throws if this is a defect, which ends the command.
        }).catch(reportError).finally(() => this.pending.delete(file));
        this.pending.set(file, { bytes, ended });
    }

    async waitFor(file?: DiskFile) {
        await (file && this.pending.get(file)?.ended);
    }

    /** As syncfs() on Linux, it reports a failure only once. */
    async sync() {
        const [failed] = await this.finish();
        if (failed)
            fail(failed.lost);
    }

    forget(path: string) {
        for (const file of this.failed)
            if (file.path === path)
                this.failed.delete(file);
    }

    /** Waits for the closes that have begun so far, and returns the files that have failed. */
    async finish() {
        await Promise.all([...this.pending.values()].map(({ ended }) => ended));
        const failed = [...this.failed];
        this.failed.clear();
        // An empty file under a shard's name would look like damage.
        await Promise.all(failed.map((file) => file.removeIfEmpty()));
        return failed;
    }
}

/**
 * Fails if a late close has failed on this disk. A disk that the user has chosen anew has another
 * LateCloses, so the failures of those that are no longer mounted count for every disk.
 */
export async function syncLateCloses(disk: LateCloses | undefined, mounted: LateCloses[]) {
    for (const one of disks)
        if (one === disk || !mounted.includes(one))
            await one.sync();
}

/** Before the command ends. */
export async function finishLateCloses() {
    await Promise.all([...disks].map((one) => one.finish()));
}
