// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answers of the jobs that the people screens run (docs/schema/). Times are in
// seconds since 1970. The role "maker" is the administrator, and an "order" is a motion.

import { type Answer } from "../core/answers";
import { type Message } from "../core/messages";
import { type Question } from "../core/status";

/** A verification code in the field `Name`, as words and as numbers. */
export type Code<Name extends string = "words"> = Record<Name | `${Name}_numbers`, string>;

/** A person or a kit. */
export interface Holder extends Code {
    alias: string;
    key: string;
    role: string;
    revoked: boolean;
    /** When the key was added. */
    named: number;
    /** An unconfirmed revocation names this key (ARREST-4). */
    paused?: boolean;
}

export interface ListedPerson extends Holder {
    accepted: boolean;
    lockers: { locker: string, granted: boolean }[];
}

export interface ListedKit extends Holder {
    rolls: number;
    keepers: { name: string, known: boolean, moved: boolean }[];
}

/** A key's role, and where it gets the journal from. */
export interface MailState extends Code<"key_words"> {
    role: string;
    source: string;
    /** The number of this key's entries that no keeper is known to have. */
    waiting: number;
    /** The empty disks to fill from a copy from parcels. 0: there is none, or a keeper answers. */
    disks_needed: number;
    newest: number;
    quorum: number;
    trustees: { alias: string }[];
}

export interface Asker {
    who?: string;
    namesakes: number;
    named: number;
    revoked: boolean;
    sent: number;
}

/** Something that trustees answer. */
export interface Matter extends Asker {
    claimed: number;
    trustees: number;
    answered: boolean;
    said_yes: boolean;
    said_no: boolean;
    expired?: boolean;
    why_not?: string;
    why_not_message?: Message;
}

export interface Testimony extends Asker, Code {
    author?: string;
    name_signed: boolean;
    written: number;
    disputed: boolean;
}

export interface LockerRequest extends Matter, Code {
    request: string;
    locker: string;
    reason: string;
    expires: number;
    quorum: number;
    others: number;
    later: boolean;
    locker_trusted?: boolean;
    statement?: Testimony;
}

export interface TextToSign extends Matter {
    /** Its SHA-256. */
    text: string;
    content?: string;
    purpose: string;
    hands_on: boolean;
    need: number;
    wait_days: number;
    silent_days: number;
    first_seen: number;
    heard: number;
    early: boolean;
}

export interface Candidate extends Code {
    alias: string;
    accepted?: boolean;
}

export interface Motion extends Matter, Candidate {
    order: string;
    what: string;
    /** It has passed. */
    holds: boolean;
    yes: number;
    need: number;
    next?: string;
    /** The next step is this key's. */
    mine: boolean;
    waits_for: string;
    newcomers: Candidate[];
    quorum: number;
    quorum_before: number;
}

/** The dry run of an approval. */
export interface Preview extends Answer {
    would_approve?: LockerRequest;
    would_sign?: TextToSign;
    would_vote?: Motion;
}

/** The state of this key's own request for a locker. */
export interface Asking extends Answer, Code {
    locker: string;
    open: boolean;
    asked: boolean;
    request?: string;
    quorum: number;
    yes: number;
    no: number;
    lied: number;
    trustees?: { alias: string, said: string }[];
}

export interface ContactFile extends Code, Code<"key_words"> {
    name: string;
    recipient: string;
}

export interface Invitation extends Code, Code<"maker_words"> {
    alias: string;
    needs_journal: boolean;
    has_share: boolean;
    production?: string;
}

export interface JournalFile extends Code {
    sender: string;
    newest: number;
    added: number;
    missing: number;
    answered: number;
    keepers: number;
    bytes: number;
}

export interface SeizedLocker {
    locker: string;
    state: string;
    certain: boolean;
    replacement: string;
    kit_name: string;
}

export interface OldKits {
    old_kits?: { alias: string }[];
}

export type Reply = "yes" | "no" | "none";

/** One roll, or what one run of another command wrote. */
export interface WorkItem {
    id: string;
    /** It is empty for an unknown key. */
    who: string;
    key: string;
    acts: Message[];
}

export interface KeyWork extends Answer {
    /** The keepers that did not answer. */
    silent?: string[];
}

interface WorkList extends KeyWork {
    undecided_work?: WorkItem[];
    questions: Question[];
    administrator: boolean;
    over_entries: number;
}

export interface Seizure extends KeyWork, OldKits {
    alias: string;
    key: string;
    role: string;
    revoked: boolean;
    lockers: SeizedLocker[];
    steps: { step: string }[];
}

export interface Takeover extends KeyWork {
    questions: Question[];
    closed: boolean;
    missing: number;
}

export interface RestoredFilm {
    revoked: boolean;
    trustee: boolean;
    share: boolean;
}

export type JoinJob = `join-${"member" | "trustee"}`;
export type ProposeJob = "propose-administrator" | "propose-trustees";
type RevokeJob = "revoke-kit";
type CloseJob = "close-key" | "reject-unknown";
export type KitJob = "kit-here" | "kit-on-stick" | "kit-as-file";
export type PageJob = "trustee-page" | "app-page";
export type ApproveJob = "approve" | "vouch" | "sign-early" | "sign-anyway";
export type AnswerJob = ApproveJob | "refuse";

export interface PeopleAnswers extends
    Record<"ask" | "collect" | "ask-by-file" | "request-file" | "take-answers", Asking>,
    Record<"contact" | "show-contact" | "restore-contact", ContactFile>,
    Record<JoinJob | `try-${JoinJob}` | `${JoinJob}-by-mail` | "invite", Invitation>,
    Record<`try-${ApproveJob}` | "try-approve-file" | "try-watched", Preview>,
    Record<AnswerJob | "approve-file" | "approve-known-file" | "refuse-file", { yes?: unknown }>,
    Record<ProposeJob | `try-${ProposeJob}`, Motion>,
    Record<`mail-${"make" | "open" | "open-incomplete" | "carry"}` | "try-mail-open", JournalFile>,
    Record<"try-seized" | "seized", Seizure>,
    Record<"try-settle" | "settle-replies", Takeover>,
    Record<`try-${RevokeJob | CloseJob}` | RevokeJob | CloseJob, KeyWork>,
    Record<"undecided-work" | "rejected-work", WorkList>,
    Record<"take-share", { number: number }>,
    Record<PageJob, { digits: string, sha256: string }>,
    Record<KitJob | "reply" | "reply-again" | "grant" | "acceptance-file" |
        "replace-locker" | "confirm-locker" | "mail-reply" | "mail-forget", Answer> {
    "way-back": { way_back_lacking?: string[] };
    "people": { people?: ListedPerson[], untrusted_entries?: number };
    "kits": { kits?: ListedKit[] };
    "mail-state": MailState;
    "requests": { requests?: LockerRequest[], texts?: TextToSign[], orders?: Motion[] };
    "motions": PeopleAnswers["requests"];
    "identify": { found?: { kind: string, name: string }[] };
    "take-acceptance": { acks: { trustee: string, known: boolean, accepted: boolean }[] };
    "words": { words: { word: string, number: number }[] };
    "test-words": { right: boolean };
    "restore-key": { films?: RestoredFilm[] };
}

declare module "../core/answers" {
    interface JobAnswers extends PeopleAnswers {}
}
