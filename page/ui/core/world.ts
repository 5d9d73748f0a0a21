// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the host reports about this computer: its disks, the key files on them, and running jobs.
// Whatever needs a passphrase belongs to the session (session.ts).

import { type Answer, type Progress } from "./answers";
import { type KeyFile } from "./keys";
import { type Message } from "./messages";
import { type EveningCard, type Step } from "./offload";

/** A disk or card. The optional members are those of `cards`, which the app cannot run. */
export interface Disk {
    path: string;
    name: string;
    card: boolean;
    keepers: number;
    /** Only in the app, which also keeps a disk that was unplugged. */
    keeperFolders?: { id?: string }[];
    card_type?: string;
    maker?: string;
    clips?: number;
    /** In the app, the files themselves. */
    files?: number | File[];
    bytes?: number;
    roll?: string;
    free_bytes?: number;
    all_bytes?: number;
    /** The physical device. */
    disk?: string;
    /** It is meant for a key or a kit, so it is drawn as a USB stick whatever its size. */
    isStick?: boolean;
    built_in?: boolean;
    /** It is on the same physical device as the running system. */
    system_disk?: boolean;
    /** Its cache cannot be bypassed, as with NTFS on Linux. */
    needs_unplugging?: boolean;
    /** It counts as a card only because of clips in folders that no camera makes. */
    own_folders?: boolean;
    /** Its clips, if it is not known to be a card. */
    other_clips?: number;
    half_cleared?: boolean;
    trouble?: string;
    trouble_message?: Message;
    warning_kind?: string;
    warning?: string;
    warning_message?: Message;
    notice_messages?: Message[];
}

export interface UnmountedDisk {
    device: string;
    label?: string;
    file_system: string;
    bytes: number;
    reason_kind: string;
    reason: string;
    reason_message?: Message;
}

/** A long job, which every window sees, and which continues behind the lock. */
export interface Run {
    run: number;
    /** The job's name. */
    errand: string;
    /** Read `name` and `disk` with pathOf(). */
    name?: string;
    disk?: string;
    ended: boolean;
    ended_s: number;
    stopped: boolean;
    /** It was stopped because it had a key behind the lock. */
    stopped_by_lock?: boolean;
    /** It was running at a lock, and its key has not been unlocked since. */
    behind_lock?: boolean;
    pulled?: boolean;
    superseded?: boolean;
    /** The newest line of progress, for progressOf(). */
    progress: string;
    /** In the app: any command may read the journal between its tasks, so that line is apart. */
    journalProgress?: string;
    /** In the app: how far it has listed the keepers' entries, from 0 to 1. */
    listed?: number;
    /** In the app: the number of shards so far, while it lists them. */
    listedShards?: number;
    /** The line with which an offload reports its verdict before it makes proxy clips. */
    verdict?: string;
    verdict_s?: number;
    /** After that line, this changes instead of `progress`. */
    later_progress?: string;
    /** The window's server keeps only the newest step, as JSON. */
    step?: string;
    steps: Step[];
    step_number?: number;
    step_answered?: boolean;
    /** The steps and verdicts of a guided offload so far, as JSON (shoot/evening.ts). */
    card_events?: string[];
    /** This is one of several cards of the host's run. cardsOf() makes such views. */
    card?: EveningCard;
    /** In the app: "online" while the job waits for the network to be turned off. */
    state?: string;
    warnings: string[];
    warnings_omitted: number;
}

/** Whether a job that the lock hides still has its key, or was stopped for that reason. */
export type HiddenWork = "" | "has-key" | "stopped";

export const world = {
    /** The host's number for the session. It changes with each lock. */
    session: 0,
    /** These two change whenever a disk comes or goes. */
    plugs: -1, volumeChanges: -1,
    windows: 1,
    /** The user's own folder. */
    person: "",
    /** The user was active since the host was last asked. */
    touched: false,
    /** The page cannot run jobs: its server has gone, or the browser is unfit. */
    ended: false,
    /** A long job is running, perhaps behind the lock. */
    working: false,
    hiddenWork: "" as HiddenWork,
    /** The screen waits for a job that is reading many journal entries. */
    journalProgress: undefined as Progress | undefined,
    /** How far such a job has listed the keepers' entries, from 0 to 1. Only the app reports it. */
    listed: undefined as number | undefined,
    runs: [] as Run[],
    disks: [] as Disk[],
    unmounted: [] as UnmountedDisk[],
    /** Why the disks could not be listed. */
    cardsFailure: undefined as Answer | undefined,
    /** The user names each disk, as in the app. */
    choosesDisks: false,
    /** Only `offload --unplug` can make a card safe. */
    guided: false,
    /** The host can open practice now. */
    hasPractice: false,
    noMount: false, noRemoteKeepers: false,
    /** On Windows, each letter with its label: "E: CANON". */
    drives: [] as string[],
    keys: [] as KeyFile[],
    /** This laptop's own key folder, which may not exist. */
    home: "",
    /** The key folders that have a checklist. */
    setups: [] as string[],
    /** How many keepers should be needed to restore, by the number of disks. */
    proposedNeed: [] as number[],
};
