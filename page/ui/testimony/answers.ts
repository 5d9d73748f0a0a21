// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answers of the jobs for testimony (docs/schema/testimony.json).

import { type Answer } from "../core/answers";
import { type Message } from "../core/messages";

export type Reader = "fund" | "court";

export interface Account {
    id: string;
    /** Names it to a job, even if another testimony has the same id. */
    full_id: string;
    /** The id of the testimony that it adds to, or "". */
    about: string;
    text: string;
    day: string;
    /** When it was timestamped, or 0. */
    dated: number;
    believed: boolean;
    /** Another testimony has the same id. */
    twice: boolean;
    /** Why an export holds it back, or "". */
    held: string;
    /** Its consent is withdrawn, but too few of the connected keepers have the withdrawal. */
    withdrawal_unconfirmed: boolean;
    sorted: boolean;
    date: string;
    until: string;
    act: string;
    who: string;
    summary: string;
    heard: string;
    /** The readers whom the witness allows, separated by commas. */
    may: string;
    files: { name: string, bytes: number, there: boolean }[];
}

export interface Added extends Answer {
    told?: { id: string, waits: boolean }[];
}

export interface Exported extends Answer {
    /** Absent if nothing was written. */
    out?: string;
    texts: number;
    files: number;
    left_out: number;
    undated: number;
    /** Those that it held back. An id is a `full_id`. */
    ask_again?: { id: string, reason: string }[];
}

export interface TestimonyAnswers extends
    Record<"add-testimony-locker" | "describe-testimony" | "record-consent", Answer>,
    Record<"add-testimony-text" | "add-testimony-files", Added>,
    Record<"export-testimony" | "encrypt-testimony", Exported> {
    "tell-page": { digits: string, doubt_message?: Message };
    "testimonies": { told?: Account[], shut: number };
    "save-attachments": { out: string };
}

declare module "../core/answers" {
    interface JobAnswers extends TestimonyAnswers {}
}
