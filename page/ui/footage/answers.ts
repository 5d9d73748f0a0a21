// SPDX-License-Identifier: GPL-3.0-or-later
//
// The answers of the jobs that the footage screens run (docs/schema/).

import { type Answer } from "../core/answers";
import { type Message } from "../core/messages";

/** A locker or roll in the answer of `ls`. Read `path` with pathOf(). */
export interface ListedRoll {
    type: string;
    readable: boolean;
    whole: boolean;
    trust: "trusted" | "unconfirmed" | "blocked";
    /** It is trusted, although its author's key is now blocked. */
    kept: boolean;
    misread?: boolean;
    good_roll?: string;
    number: string;
    author?: string;
    claimed: number;
    /** A restore needs `plug_in_need` more of these disks. */
    plug_in?: string[];
    plug_in_need?: number;
    files: number;
    bytes: number;
}

/** An item of a folder, from `split --batch`. Read `name` and `clip` with pathOf(). */
export interface FolderEntry {
    id: number;
    type: "folder" | "file";
    bytes: number;
    mtime_s: number;
    part?: number;
    proxy?: boolean;
}

export interface AskedKeeper {
    name: string;
    away: boolean;
    lost?: boolean;
    lied_shards: number;
    lied_slips: number;
    lacks_shards: number;
    lacks_slips: number;
    first_trouble_message?: Message;
}

export interface CutMedia {
    name?: string;
    path?: string;
    reel?: string;
    kind: string;
    result: string;
    reason_kind: string;
}

/** The answer of `restore`, `hand-over` or `split`. */
export interface Restored extends Answer {
    dest?: string;
    out?: string;
    files?: number;
    bytes?: number;
    kept_files?: number;
    failed_files?: number;
    keepers?: AskedKeeper[];
    cuts?: { format: string }[];
    media?: CutMedia[];
    /** The next message for the sender asks for the originals that are missing. */
    awaited?: boolean;
}

export type Outcome = "restored" | "skipped" | "replaced" | "rejected" | "testimony" | "pending" |
    "locked" | "untrusted" | "misread" | "elsewhere" | "not-arrived" | "partly-arrived" |
    "unfinished" | "damaged" | "no-space" | "not-written";

/** Read `locker` with pathOf(). */
export interface FilmRoll {
    roll: string;
    number: string;
    version: string;
    outcome: Outcome;
    bytes: number;
    claimed: number;
    restored_earlier: boolean;
    /** It is unfinished, but does not fail the film. */
    accepted: boolean;
    plug_in: string[];
    plug_in_need: number;
}

/** The answer of `restore --all`. It has no `rolls` if the journal could not be read. */
export interface SavedFilm extends Restored {
    dry_run?: boolean;
    from_parcels?: boolean;
    unread_keepers?: string[];
    rolls?: FilmRoll[];
    awaited_rolls?: number;
    late_parcels?: { series: string, first: number, last: number }[];
}

export interface FootageAnswers {
    "rolls": { entries?: ListedRoll[] };
    /** One of these comes for each request. */
    "browse": { entries?: FolderEntry[], next?: number, data?: string };
    "mount": Answer;
    "restore": Restored;
    "restore-files": Restored;
    "try-film": SavedFilm;
    "restore-film": SavedFilm;
    "try-proxies": Restored;
    "restore-proxies": Restored;
    "try-cut": Restored;
    "ask-cut": Restored;
    "restore-cut": Restored;
    "try-seal": { name: string, words: string, words_numbers: string, page_opens: boolean };
    "seal": Restored;
    "fetch-clip": Restored;
    "clip-piece": Restored;
    "verify-pieces": Restored;
}

declare module "../core/answers" {
    interface JobAnswers extends FootageAnswers {}
}
