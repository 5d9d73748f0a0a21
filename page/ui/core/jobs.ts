// SPDX-License-Identifier: GPL-3.0-or-later
//
// Starts jobs through the host, and waits for their answers.

import { type Answer, type AnswerOf, type JobName, type Progress } from "./answers";
import { host } from "./host";
import { type Key } from "./keys";
import { never, pause, within } from "./screen";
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
        if (status !== 202)
            return answerOf<AnswerOf<J>>(text);
    }
    return { exit: -1, status: begun.status } as AnswerOf<J>;
}

/** Runs a job to its end. If the journey is left meanwhile, the caller never continues. */
export function run<J extends JobName>(job: J, values: JobFields, key?: JobKey, lines?: string[]) {
    return within<AnswerOf<J>>(begin(job, values, key, lines).then((begun) => ending(begun)));
}

const runningListings = new Set<Promise<unknown>>();
const LISTINGS_AT_ONCE = 2;

/**
 * Like run(), for jobs that every click starts. Each is a program with its own memory, so they
 * wait for their turn. One that is no longer wanted by then never starts, and never answers.
 */
export async function runListing<J extends JobName>(isWanted: () => boolean, job: J,
    values: JobFields, key?: JobKey): Promise<AnswerOf<J>> {
    while (runningListings.size >= LISTINGS_AT_ONCE)
        await within(Promise.race(runningListings));
    if (!isWanted())
        return never();
    const listing: Promise<AnswerOf<J>> = begin(job, values, key).then((begun) => ending(begun))
        .finally(() => runningListings.delete(listing));
    runningListings.add(listing);
    return within(listing);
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
