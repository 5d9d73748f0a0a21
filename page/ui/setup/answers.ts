// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answers of the jobs that the setup screens run (docs/schema/).

import { type Raid } from "../core/status";

export type Situation = "alone" | "abroad" | "trustees";
export type SetupRole = "trustee" | "editor" | "crew";

export interface SetupPerson {
    name: string;
    role: SetupRole;
    language: string;
    next: "ask" | "wait-contact" | "wait-create" | "wait-editor" | "send-invitation" | "call" |
        "wait-acceptance" | "wait-request" | "send-request" | "wait-answer" | "wait-answers" |
        "send-answers" | "wait-kit" | "make-kit" | "send-kit" | "send-deposit" | "restart" |
        "revoked" | "done";
    contact: boolean;
    confirmed: boolean;
    accepted: boolean;
    words: string;
    words_numbers: string;
    request_words: string;
    request_words_numbers: string;
    send: "" | "trustee-page" | "app" | "invitation" | "request" | "answers" | "kit" | "deposit";
    numbered_file_name: string;
}

export interface SetupKeeper {
    name: string;
    place: string;
    labels: string;
    remote: boolean;
    language: string;
    next: "ask" | "wait-invitation" | "credentials" | "done";
}

export type SetupObstacle = "keepers" | "keeper-address" | "trustees" | "contacts" | "production" |
    "calls" | "acceptances" | "restart" | "deputy" | "everybody" | "answers";

/** The further state of a checklist that gives the key of `film` to trustees. */
export interface Entrusting {
    film: string;
    daily_key: boolean;
    deposit_missing: SetupObstacle[];
    deposited: boolean;
    receipt: boolean;
    saved: boolean;
}

export interface Checklist {
    production: string;
    previous: string;
    situation: Situation;
    stage: "collecting" | "created" | "compromised" | "done";
    lockers: string[];
    need: number;
    need_chosen: boolean;
    quorum: number;
    quorum_chosen: boolean;
    one_trustee_blocks: boolean;
    accepted: number;
    create_missing: SetupObstacle[];
    kit_missing: SetupObstacle[];
    copy: boolean;
    phrase: boolean;
    journal: boolean;
    maker_words: string;
    maker_words_numbers: string;
    raids?: Raid[];
    keepers: SetupKeeper[];
    people: SetupPerson[];
    entrust?: Entrusting;
}

export interface TakenFile {
    kind: "contact" | "acceptance" | "request" | "answer" | "keeper" | "reply";
    name: string;
    again: boolean;
}

type PlainStep = "show" | "start" | "set" | "person" | "disk" | "friend" | "remove" | "create" |
    "sent" | "confirm" | "differ" | "restart" | "close" | "prepared-disk";

type EntrustStep = "start" | "daily" | "deposit";

export interface ChecklistAnswers
    extends Record<`setup-${PlainStep}` | `entrust-${EntrustStep}`, Checklist> {
    "setup-message": Checklist & { message: string };
    "setup-file": ChecklistAnswers["setup-message"];
    "setup-take": Checklist &
        { taken: TakenFile[], name: string, file_kind?: string, contact_name?: string };
    "setup-replace": ChecklistAnswers["setup-take"];
}

export interface SetupAnswers extends ChecklistAnswers {
    "test-disk": object;
    "prepare-disk": { prepared: string };
    "change-passphrase": { files: number };
    "init": { proposed_need: number };
    "try-init": SetupAnswers["init"];
    "copy": object;
    "kit": { out: string, out64?: string };
}

declare module "../core/answers" {
    interface JobAnswers extends SetupAnswers {}
}
