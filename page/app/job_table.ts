// SPDX-License-Identifier: GPL-3.0-or-later
//
// The jobs that the app can run: the window's, which the build copies into the page, and its own.

import { part } from "../common/basics";

/**
 * A row of src/programs/web/job_table.c, or one that only the app has. There are more flags.
 * GUIDED: standard input stays open. READS: it changes no key folder or keeper.
 * HAS_KEY: although it is PUBLIC, it has a person's key.
 * TYPED: although it is PIPED, it gets lines of input instead of an upload.
 */
export type Job = {is: string[], words?: string[]};

export const jobTable = new Map<string, Job>();

/** These may use a kept listing. They show footage, and decide nothing. */
const FOOTAGE_VIEWS = ["rolls", "browse", "fetch-clip", "try-proxies", "try-cut", "try-film"];

/** These may too, but only for the overview in People. Other screens choose recipients by them. */
const TEAM_VIEWS = ["mail-state", "unlock", "motions", "requests", "people", "kits",
    "undecided-work", "rejected-work"];

/** It loads the journal four times. A fresh status follows, before anything is decided. */
const RECOVERY = "recover-in-memory";

/**
 * Every other job lists the keepers again: also each new one, until it is added here. `unlock` with
 * `key_only` tests a passphrase, and sees keepers only if its key is in memory.
 */
export function mayUseKeptListings(job: string, fields: Record<string, unknown>) {
    return FOOTAGE_VIEWS.includes(job) || job === RECOVERY ||
        (job === "unlock" && !!fields.key_only) || (TEAM_VIEWS.includes(job) && !!fields.overview);
}

/** Adds jobs, or flags to known ones. */
export function addJobs(jobs: Record<string, Job>) {
    for (const [name, job] of Object.entries(jobs)) {
        const known = jobTable.get(name);
        jobTable.set(name, { ...known, ...job, is: [...known?.is || [], ...job.is] });
    }
}

addJobs(JSON.parse(part("jobs").textContent || ""));
addJobs({
    "unlock": { is: ["READS"] },
    "suggest-passphrase": { is: ["KEYLESS"], words: ["passphrase", "suggest"] },
    "test-passphrase": { is: ["KEYLESS"], words: ["passphrase", "test"] },
});
