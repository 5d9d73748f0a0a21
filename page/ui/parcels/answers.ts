// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answers of the jobs that the parcels screens run (docs/schema/).

import { type AbroadCount, type ParcelState, type Status } from "../core/status";

/** The originals that the editor has asked for. */
export interface CutRequest {
    bytes: number;
    left_bytes: number;
    earlier_parcels: string;
    other_rolls: string[];
}

/** A run that failed before it had a plan has none of these. */
interface Packed {
    series: string;
    parcels: number;
    bytes: number;
    upload_seconds: number;
    left_bytes: number;
    early_bytes: number;
    early_rolls_left: number;
    last_batch: string;
    rolls?: { number: string, state: ParcelState, early: boolean, packed_earlier: boolean }[];
    full: boolean;
    needs_earlier: boolean;
    all_arrived?: boolean;
    request?: CutRequest;
}

export interface ReceivedRoll {
    number: string;
    state: "absent" | "partial" | "unfinished" | "untrusted" | "misread" | "arrived";
    packs: number;
    arrived_packs: number;
    /** Only a roll that is whole has these. */
    code?: string;
    new?: boolean;
    opened_by?: string;
}

interface Received {
    /** Absent if the run failed before it had examined the parcels. */
    rolls?: ReceivedRoll[];
    series: { series: string, again: string, count: number, count_is_last: boolean }[];
    parcels: number;
    stored_bytes: number;
    waiting: number;
    cut: { bytes: number, missing_bytes: number, unknown_clips: boolean, request: string };
    /** The message's last line (WRAP-1). */
    closing?: string;
    /** Only if the keepers were read instead of parcels. */
    keepers?: {
        read: string[], incomplete: string[], unproved: string[], other_sets: string[],
        spare: number, unplugged: boolean,
    };
}

/** A kit cannot read the name. */
export interface ComparedRoll {
    number: string;
    name?: string;
    reason?: "not-reported" | "in-spool" | "unfinished" | "unconfirmed";
    /** It is neither on the disks here nor in its set's report. */
    away?: boolean;
}

/** The standing messages, compared with the cards that this key knows (WRAP-5). */
export interface Comparison extends AbroadCount {
    answer: "cards-missing" | "one-copy" | "no-key" | "stale" | "own-cards-only" | "no-disk" |
        "journal-incomplete" | "kit-spool" | "no-recovery-record" | "parcels-only" | "all-abroad";
    has_report: boolean;
    unplugged: boolean;
    missing: ComparedRoll[];
    given_up: ComparedRoll[];
    compared: string[];
    not_compared: string[];
    read: string[];
    report_again: string[];
    has_trustees: boolean;
    cannot_grant: boolean;
    disks_needed: number;
    person?: string;
    other_films: { keeper: string, film?: string }[];
    withdrawn: number;
    lost_parcels: number;
}

export interface ParcelsAnswers {
    "parcel-status": Status;
    "try-parcels": Packed;
    "try-courier": Packed;
    "pack-parcels": Packed;
    "pack-courier": Packed;
    "parcels-message": {
        rolls?: { number: string }[], other_codes?: string[], request?: CutRequest, again?: string,
        again_by_hand?: string, abroad?: Comparison | { answer: "not-whole" },
    };
    "receive": Received;
    "receive-report": Received;
    "receive-keepers": Received;
}

declare module "../core/answers" {
    interface JobAnswers extends ParcelsAnswers {}
}
