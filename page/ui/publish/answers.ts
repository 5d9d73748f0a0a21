// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answers of the jobs that sign and publish (docs/schema/).

import { type Answer } from "../core/answers";

/** This key's journal entries of one kind. */
export interface OwnEntries {
    count: number;
    newest: number;
    at_server: boolean;
}

export interface Activity extends Answer {
    check_ins: OwnEntries;
    statements: OwnEntries;
    texts: OwnEntries;
    signers: "none" | "outdated" | "current";
}

/** A letter, a release or a withdrawal. These fields are also present while it waits. */
export interface SignedText extends Answer {
    content: string;
    sha256: string;
    /** The trustees had been asked before this job. */
    requested: boolean;
    need: number;
    signers: number;
    trustees?: { alias: string, said: "yes" | "no" | "nothing" }[];
}

export interface SignersFile extends Answer {
    digits: string;
    page_digits: string;
    /** The film had no such file before. */
    made?: boolean;
    need: number;
    keys: number;
}

type TextKind = "letter" | "release" | "withdrawal";
type WithTrial<Job extends string> = Job | `try-${Job}`;

export interface PublishAnswers extends
    Record<WithTrial<TextKind | "own-letter">, SignedText>,
    Record<`collect-${TextKind}` | `${TextKind}-signature`, SignedText>,
    Record<WithTrial<"signers" | "own-signers">, SignersFile> {
    "activity": Activity;
    "check-in": Answer;
    "statement": { told?: { waits: boolean, files: number }[] };
}

declare module "../core/answers" {
    interface JobAnswers extends PublishAnswers {}
}
