// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answers of the jobs that back up a card (docs/schema/offload.json).

import { type Answer } from "./answers";
import { type Message } from "./messages";
import { type Rotation, type Updated } from "./rotation";
import { type Disk } from "./world";

export interface ProxyEstimate {
    clips: number;
    sounds: number;
    seconds: number;
    bytes: number;
    available: boolean;
    /** Clips that would get no proxy. `seconds` and `bytes` leave them out. */
    unsupported?: { path: string }[];
}

export interface ProxyProblem {
    path: string;
    text_message: Message;
    /** The camera's proxy clip, or the sound itself, is sent early instead. */
    unshrunk?: boolean;
}

/** After a crash, only `stopped` is known. */
interface ProxyResults {
    stopped: boolean;
    made?: number;
    without?: ProxyProblem[];
    incomplete?: ProxyProblem[];
}

/** An offload that ends with an error has at most `reason_kinds` and `rotation`. */
export interface Verdict extends Answer {
    verb?: string;
    roll?: string;
    /** A run with several cards has these instead of a verdict of its own. */
    cards?: Verdict[];
    safe?: boolean;
    dry_run?: boolean;
    reason_kinds?: string[];
    reason_messages?: Message[];
    remark_messages?: Message[];
    number: string;
    need: number;
    keepers: number;
    proved: number;
    move_disks: number;
    said_disks: number;
    pulled_card?: boolean;
    labelled_disks?: number;
    clips_not_needed?: boolean;
    clips: number;
    files: number;
    bytes: number;
    rotation?: Rotation;
    shrink?: ProxyEstimate;
    proxies?: ProxyResults;
    /** These two are only in the final result of a guided offload. */
    update?: Pick<Updated, "updated"> & Pick<Answer, "error" | "error_message"> &
        { finished: boolean };
    unfinished_times?: number[];
}

export interface BackupAnswers {
    "offload": Verdict;
    "estimate-proxies": { shrink?: ProxyEstimate };
    "try-offload": Verdict;
    "guided-offload": Verdict;
    "forget-backup": Answer;
    "forget-roll": Answer;
}

/** A step of `offload --unplug`. */
export interface Step {
    step: "connect" | "source" | "one-drive" | "begin" | "pull-card" | "next-card" |
        "pull-disk" | "return-disk" | "claim" | "return-card" | "eject";
    again: boolean;
    /** The card that it is about, or "". */
    roll?: string;
    /** The cards that are copied, and wait for their verdict. */
    waiting?: string[];
    /** Another card may follow. */
    more?: boolean;
    /** Why the last reply was refused. */
    problem_message?: Message;
    card: boolean;
    keepers: string[];
    need: number;
    files: number;
    clips: number;
    bytes: number;
    bytes_each: number;
}

/** The reply to "next-card". Without a locker, it goes where the previous card went. */
export interface NextCard {
    source: string;
    roll: string;
    locker?: string;
    shrink: boolean;
    clipsNotNeeded?: boolean;
}

/** A disk is the card that has returned. */
export type StepReply =
    "yes" | "no" | "folder" | "local" | "more" | "gone" | "stop" | Disk | NextCard;

/** One of several cards of a guided offload. */
export interface EveningCard {
    roll: string;
    /** The last step of its copy, with the numbers of clips and bytes. */
    step?: Step;
    warnings: string[];
    result?: { verdict: Verdict, isInUse: boolean, time_s: number, progress: string };
}
