// SPDX-License-Identifier: GPL-3.0-or-later
//
// The type of each job's answer, by the job's name in src/programs/web/job_table.c.

import { type Locker } from "./keys";
import { type Message } from "./messages";
import { type BackupAnswers } from "./offload";
import { type RotationAnswers } from "./rotation";
import { type ListedKeeper, type Status } from "./status";
import { type Disk, type UnmountedDisk } from "./world";

/** What every answer has. A failed job may have nothing else, so test `exit` first. */
export interface Answer {
    /** -1: the job was not started, or ended without an answer. */
    exit: number;
    code?: string;
    error?: string;
    error_kind?: string;
    error_message?: Message;
    warning_messages?: Message[];
    /** Only from a job that makes a kit or an invitation. */
    /** The HTTP status with which the host refused the job. */
    status?: number;
    crash?: string;
}

export interface KeeperProgress {
    name: string;
    done_bytes: number;
    all_bytes: number;
    waiting_bytes: number;
    away: boolean;
    refuses?: boolean;
    unproved: boolean;
}

/** A line of `--progress=json`. A job that has printed none has no fields. */
export interface Progress {
    task?: string;
    roll?: string;
    name?: string;
    done_bytes?: number;
    all_bytes?: number;
    done_files?: number;
    all_files?: number;
    bytes_s?: number;
    left_s?: number;
    read_bytes?: number;
    checked_bytes?: number;
    keepers?: KeeperProgress[];
}

/** Each place adds its jobs in its own answers.ts. */
export interface JobAnswers extends BackupAnswers, RotationAnswers {
    "cards": { plugged?: Omit<Disk, "path" | "name">[], unmounted?: UnmountedDisk[] };
    "describe-card": JobAnswers["cards"];
    "test-private": Answer;
    "status": Status;
    "known-status": Status;
    "keeper-list": { keepers?: ListedKeeper[] };
    "unlock": { lockers: Locker[] };
    "recover-in-memory": { recipient: string, films?: { production?: string }[] };
    "identity-in-memory": JobAnswers["recover-in-memory"];
    "accept-in-memory": { production?: string, words: string, words_numbers: string };
}

export type JobName = keyof JobAnswers;
export type AnswerOf<J extends JobName> = Answer & JobAnswers[J];
