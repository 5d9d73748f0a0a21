// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps what commands have read of the journal: each keeper's listing of entries
// (engine/keeper_volume.ts), and the notes of a key folder that cannot be written (homes.ts).
//
// A browser cannot say whether a disk was changed elsewhere. A listing is therefore kept only while
// its disk is seen to stay connected. job_table.ts decides which jobs may use one.

import { type PageAnswers, type ToPage } from "./engine/messages";
import { type EntryListing } from "./engine/volume";

/** If the page has not run for so long, as in a sleeping laptop, a disk may have been away. */
const UNWATCHED_MS_MAX = 10 * 1000;

export const keptJournal = {
    /** by the folder's path below /media */
    listings: new Map<string, EntryListing>(),
    /** By their paths in the key folder. Dropping replaces the map, so late results are lost. */
    cacheFiles: new Map<string, Uint8Array>(),
    /** Counts the drops. A listing that was begun before the last one is not kept. */
    generation: 0,
    /** Counts how often the page was locked, or another key was opened. */
    locks: 0,
    /** the running commands that have changed a keeper */
    writers: new Set<CommandListings>(),
    /** by the wall clock, which does not stop while a laptop sleeps */
    watchedAt: Date.now(),
    isChecking: false,
};

export function dropListings() {
    keptJournal.listings.clear();
    keptJournal.generation++;
}

/** A command that outlasts the lock adds no listing afterwards. */
export function dropKeptJournalAtLock() {
    keptJournal.locks++;
    keptJournal.cacheFiles = new Map();
    dropListings();
}

function dropIfUnwatched() {
    if (Math.abs(Date.now() - keptJournal.watchedAt) <= UNWATCHED_MS_MAX)
        return;
    dropListings();
    keptJournal.watchedAt = Date.now();
}

/** The time of one file distinguishes the keeper from most copies of it on other disks. */
async function dropIfDiskIsGone(folder: string) {
    const { sample } = keptJournal.listings.get(folder) ?? {};
    const file = await sample?.handle.getFile().catch(() => undefined);
    if (file?.lastModified !== sample?.modified)
        keptJournal.listings.delete(folder);
}

function checkListedDisks() {
    return Promise.all([...keptJournal.listings.keys()].map(dropIfDiskIsGone));
}

/** Call it every second. It opens no file, so a disk can be ejected at any time. */
export async function watchListedDisks() {
    dropIfUnwatched();
    if (keptJournal.isChecking)
        return;
    Object.assign(keptJournal, { watchedAt: Date.now(), isChecking: true });
    await checkListedDisks();
    Object.assign(keptJournal, { isChecking: false });
}

/** Answers one command. The listings that it makes replace the kept ones. */
export class CommandListings {
    private readonly locks = keptJournal.locks;
    private readonly fractions = new Map<string, number>();

    constructor(private readonly mayUseKept: boolean) {}

    async find({ folder }: ToPage["keptListing"]): Promise<PageAnswers["keptListing"]> {
        await checkListedDisks(); // All of them: a command never asks for one that is missing.
        dropIfUnwatched();
        return { kept: this.mayUseKept ? keptJournal.listings.get(folder) : undefined,
            generation: keptJournal.generation };
    }

    keep({ folder, generation, listing }: ToPage["newListing"]) {
        if (listing && generation === keptJournal.generation &&
            this.locks === keptJournal.locks && keptJournal.writers.size === 0)
            keptJournal.listings.set(folder, listing);
        else
            keptJournal.listings.delete(folder);
    }

    /** @returns the fraction that is listed of all keepers together */
    noteProgress({ folder, done, all }: ToPage["listingProgress"]) {
        this.fractions.set(folder, done < all ? done / all : 1);
        return [...this.fractions.values()].reduce((sum, one) => sum + one) / this.fractions.size;
    }

    noteChange() {
        keptJournal.writers.add(this);
        dropListings();
    }

    end() {
        if (keptJournal.writers.delete(this))
            dropListings();
    }
}
