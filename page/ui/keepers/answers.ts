// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answers of the jobs that the keepers screens run (docs/schema/).

import { type Answer } from "../core/answers";
import { type Message } from "../core/messages";
import { type Health, type Obstacle } from "../core/status";
import { type Checklist } from "../setup/answers";

export interface Repaired {
    /** Absent unless the repair ran to its end. */
    health?: Health;
    read_bytes: number;
    unbuilt_packs: number;
    lost_entries: number;
    waiting_packs: number;
    waiting_entries: number;
    keepers: {
        name: string, away: boolean, lost: boolean, cached: boolean, obstacle: Obstacle,
        rebuilt_shards: number, copied_entries: number, trouble_message?: Message,
    }[];
}

export interface Filled {
    /** How many files were correct, but may have been read from a cache. */
    weak?: number;
    /** The kits that do not know a new keeper. */
    kits?: { kit: string }[];
    /** Absent disks that may hold the only copy of some rolls. */
    fill_with?: string[];
}

/** The answer of `keeper try`, also if it fails. */
export interface TriedServer extends Answer {
    kind: string;
    place: string;
    host: string;
    account: string;
    missing?: string[];
    written: boolean;
    fingerprint: string;
}

export const SET_JOBS = ["add-set", "prepare-set", "close-set"] as const;
export type SetJob = typeof SET_JOBS[number];

/** Lists of disks' names. A job that waits for more disks has them too. */
export interface ChangedSet {
    waiting?: string[];
    smaller?: string[];
    plug_in?: string[];
    any_of?: string[];
    no_room?: string[];
}

export interface KeepersAnswers extends Record<SetJob, ChangedSet> {
    "repair": Repaired;
    "send": { objects: number, bytes: number, waiting: number };
    "try-add-keeper": Filled;
    "add-keeper": Filled;
    "add-server": Filled;
    "fill-keeper": Filled;
    "lose-keeper": Answer & { must_ask?: boolean };
    "undo-loss": Answer;
    "confirm-asked": Answer;
    "keeper-country": Answer;
    "give-up-roll": Answer;
    "give-up-entries": Answer;
    "new-credentials": Answer;
    "read-address": TriedServer;
    "test-server": TriedServer;
    "test-server-with-key": TriedServer;
    "setup-server": Checklist;
}

declare module "../core/answers" {
    interface JobAnswers extends KeepersAnswers {}
}
