// SPDX-License-Identifier: GPL-3.0-or-later
//
// Starts jobs through the host, and waits for their answers.

import { type Answer, type AnswerOf, type JobName, type Progress } from "./answers";
import { host } from "./host";
import { type Key } from "./keys";
import { never, onLeave, pause, within } from "./screen";
import { session, sessionState } from "./session";
import { type Run, world } from "./world";

export const UPLOAD_BYTES = 64 << 20; // WEB_UPLOAD_MAX

/** The values for a job's placeholders, as bytes (paths.ts). Only `text` is text. */
export type JobFields = Record<string, string | number | Blob | Blob[] | undefined>;

/** The part of a key that a job needs. */
export type JobKey = Partial<Pick<Key, "paths" | "passphrase">>;

/** A started job has `run`. A refused one has the HTTP `status`. */
export interface Begun<J extends JobName = JobName> extends Answer {
    job: J;
    run?: number;
}

/** These only read, and may list every entry. Leaving their screen cancels them (SHOOT-12). */
const READING_JOBS: JobName[] = ["status", "known-status", "parcel-status", "keeper-list", "rolls",
    "people", "kits", "requests", "motions", "mail-state", "try-proxies", "try-cut", "try-offload",
    "undecided-work", "rejected-work", "try-film", "activity", "try-recipient", "try-send-files",
    "try-open-files", "testimonies"];

/** These do not change the film either, but their callers decide when they end. */
const OTHER_READERS: JobName[] = ["cards", "unlock", "browse", "mount", "fetch-clip",
    "estimate-proxies", "describe-card", "test-private"];

const SAVING_MS_MAX = 15000;

let changes = 0, runningChanges = 0;

/** A cancelled job is saving the entries that it has read, so that the next one can skip them. */
let saving: Promise<unknown> | undefined;

/** Counts the ended jobs that may have changed the film. */
export function changeCount() {
    return changes;
}

/** Whether a screen waits for a job that may change the film, such as a revocation. */
export function isChangeRunning() {
    return runningChanges > 0;
}

/** A job that was killed has printed nothing, or only half of its JSON. */
export function answerOf<T = unknown>(text: string): Answer & T {
    try {
        return { exit: -1, ...JSON.parse(text) };
    } catch {
        return { exit: -1 } as Answer & T;
    }
}

/** @param lines what the command reads after the key's passphrase */
export async function begin<J extends JobName>(job: J, values: JobFields, key: JobKey = {},
    lines: string[] = []): Promise<Begun<J>> {
    const fields: Record<string, unknown> = { errand: job, session: world.session };
    const all: JobFields = { ...key.paths, ...values };
    for (const [name, value] of Object.entries(all))
        if (typeof value === "object")
            fields[name] = await host.upload([value].flat());
        else if (value !== undefined)
            fields[name] = name === "text" ? value : btoa(String(value));
    const input = [key.passphrase, ...lines].filter(Boolean).map((line) => line + "\n").join("");
    const { status, text } = await host.post("/run", fields, input);
    return status === 200 ? { job, ...answerOf(text) } : { job, exit: -1, status };
}

export async function ending<J extends JobName>(begun: Begun<J>): Promise<AnswerOf<J>> {
    for (let ms = 20; begun.run; ms = Math.min(ms * 2, 250)) {
        await pause(ms);
        const { status, text } = await host.post("/answer", { run: begun.run });
        if (status === 202)
            continue;
        if (![...READING_JOBS, ...OTHER_READERS].includes(begun.job))
            changes++;
        return answerOf<AnswerOf<J>>(text);
    }
    return { exit: -1, status: begun.status } as AnswerOf<J>;
}

/** Stops the job when its journey is left, or at the signal. */
async function endOrCancel<J extends JobName>(start: () => Promise<Begun<J>>,
    signal?: AbortSignal) {
    if (saving)
        await within(saving);
    if (signal?.aborted)
        return never();
    const starting = start(), ended = starting.then((begun) => ending(begun));
    let isOver = false;
    const cancel = () => {
        if (isOver) // A second Ctrl-C would kill it before it has saved what it has read.
            return;
        isOver = true;
        starting.then((begun) => host.post("/stop", { run: begun.run }));
        if (world.journalProgress)
            saving = Promise.race([ended.then(() => true), pause(SAVING_MS_MAX)]);
    };
    onLeave(cancel);
    signal?.addEventListener("abort", cancel);
    const answer = await ended;
    isOver = true;
    return answer;
}

function endUncancelled<J extends JobName>(job: J, starting: Promise<Begun<J>>) {
    const count = OTHER_READERS.includes(job) ? 0 : 1;
    runningChanges += count;
    return starting.then((begun) => ending(begun)).finally(() => { runningChanges -= count; });
}

/** Runs a job to its end. If the journey is left meanwhile, the caller never continues. */
export function run<J extends JobName>(job: J, values: JobFields, key?: JobKey, lines?: string[]) {
    const start = () => begin(job, values, key, lines);
    return within<AnswerOf<J>>(READING_JOBS.includes(job) ? endOrCancel(start)
        : endUncancelled(job, start()));
}

/** Like run(), for a reading job. The signal has the same effect as leaving the journey. */
export async function readUntil<J extends JobName>(signal: AbortSignal, job: J, key: JobKey):
    Promise<AnswerOf<J>> {
    const answer = await within(endOrCancel(() => begin(job, {}, key), signal));
    return signal.aborted ? never() : answer;
}

/** The answer of a shared run of job J, once it has ended. */
export function resultOf<J extends JobName>(one: Run) {
    return session.answers.get(one.run) as AnswerOf<J> | undefined;
}

export function progressOf(one: Pick<Run, "progress">): Progress {
    return answerOf<Progress>(one.progress || "");
}

const runOwners = sessionState(() => new Map<number, string>());

/**
 * The shared runs of these jobs that belong to a key, oldest first. The host shows a run only once
 * its key is unlocked, so a run belongs to the key that sees it first.
 */
export function runsOf(key: Key | undefined, jobs: string[]) {
    const owners = runOwners(), runs = world.runs.filter((one) => jobs.includes(one.errand));
    for (const one of runs)
        if (key && !owners.has(one.run))
            owners.set(one.run, key.id);
    return runs.filter((one) => owners.get(one.run) === key?.id);
}
