// SPDX-License-Identifier: GPL-3.0-or-later
//
// The state of the film, as `status` reports it. docs/schema/status.json describes each field.
// Times are in seconds since 1970, and 0 means never.

import { type Answer } from "./answers";
import { run } from "./jobs";
import { type Key } from "./keys";
import { type Message } from "./messages";
import { type Rotation } from "./rotation";
import { session } from "./session";

export type HealthLevel = "good" | "unknown" | "weak" | "damaged" | "disputed";
export type HealthStep = "none" | "repair" | "send" | "reconnect" | "add-keeper" | "salvage" |
    "restore" | "mark-lost" | "fill" | "fix-keeper" | "give-up" | "decide" | "update";
export type Obstacle = "none" | "credentials" | "storage" | "names" | "copies";
export type ParcelState = "only-here" | "packed" | "arrived";

export interface Health {
    level: HealthLevel;
    next: HealthStep;
    /** In English, and with commands. */
    says: string;
    keepers: number;
    may_be_lost: number;
    verified_since: number;
    unverified_percent: number;
    rolls: number;
    given_up: number;
    /** The worst roll, or "". */
    roll: string;
    number: string;
    restorable: boolean;
    parcels_exhausted?: boolean;
    /** The keeper that `next` is about, or "". */
    keeper: string;
    keeper_reached: number;
    obstacle: Obstacle;
    undecided: number;
    entry: string;
    /** The worst roll has enough copies if the unplugged disks are still intact. */
    copies_elsewhere?: boolean;
    /** Only an older set is connected, so the level says nothing about the newest rolls. */
    omits_later_sets?: boolean;
    unreachable: { name: string, elsewhere?: boolean }[];
    /** The disks of full sets, which count as they were last seen. */
    stored?: { name: string }[];
}

export interface Keeper {
    name: string;
    away: boolean;
    lost: boolean;
    /** A thief may have added it. `lost` is true as well. */
    cancelled?: boolean;
    kind: string;
    /** Its path or address. Read it with pathOf(). */
    place?: string;
    /** The name of its folder on a disk. */
    folder?: string;
    device: string;
    operator: string;
    country: string;
    disk: string;
    /** It is a server. */
    far: boolean;
    shard: number;
    shards: number;
    slips: number;
    lied_shards: number;
    lied_slips: number;
    lacks_shards: number;
    lacks_slips: number;
    lacks_recovery_record?: boolean;
    lacks_grant?: boolean;
    first_trouble: string;
    waiting: number;
    answered: number;
    behind: number;
    proved: number;
    /** A number of rolls. */
    spot_checked?: number;
}

export type ListedKeeper = Pick<Keeper, "name" | "kind" | "away" | "lost" | "country">;

/** The program makes all questions about the work of a blocked or unknown key. */
export interface Question {
    id: string;
    about: "keeper" | "person" | "kit" | "revocation" | "rolls" | "testimony";
    name: string;
    key: string;
    lines: Message[];
    state: "trusted" | "unconfirmed" | "blocked";
}

interface RollFacts {
    locker: string;
    roll: string;
    number: string;
    author: string;
    whole: boolean;
    readable: boolean;
    packs: number;
    claimed: number;
    parcels: ParcelState;
    misread?: boolean;
}

export interface StatusRoll extends RollFacts {
    keepers_full: number;
    may_be_lost: number;
    bytes: number;
    at_most: number;
    said_disks: number;
    small_copies: boolean;
    set: number;
    /** `held` and `damaged` have a number for each of the status's keepers. */
    health: { level: HealthLevel, given_up: boolean, packs: number, held: number[],
        damaged: number[] };
}

export interface RevokedRoll extends RollFacts {
    entry: string;
    rejected: boolean;
}

export interface Raid {
    what: "machine" | "device" | "operator" | "country";
    name: string;
    keepers: string[];
    taken: number;
    left: number;
    suffice: boolean;
    /** They suffice only with unverified copies. */
    uncertain?: boolean;
    move_disks: number;
    update_keepers: number;
    add_keepers: number;
    add_on_set: number;
}

export type Copy = "verified" | "copied" | "missing" | "unknown";
/** From where a card can be restored. */
export type Remains = "reachable" | "away" | "abroad" | "unknown" | "nowhere";

interface RollCopies {
    number: string;
    set: number;
    /** One for each of the table's keepers, as last seen. */
    copies: (Copy | "other-set")[];
    abroad: Copy;
}

export interface CardCopies extends RollCopies {
    name?: string;
    time: number;
    now: Remains;
    after_raid: Remains;
    after_dead_disk: Remains;
    proxies: RollCopies[];
}

/** Read it with copies.ts. */
export interface CopyTable {
    keepers: {
        name: string, set: number, server: boolean, place: "here" | "away" | "gone", blank: boolean,
    }[];
    cards: CardCopies[];
    /** Both are those of the worst card. */
    after_raid: Remains;
    after_dead_disk: Remains;
    raids: Raid[];
    own_cards_only: boolean;
    incomplete: boolean;
}

/** What the receiver's standing messages report (WRAP-6). */
export interface AbroadCount {
    cards: number;
    arrived: number;
    own_cards_only: boolean;
    lacks_newest_set?: boolean;
    spare: number;
    time: number;
}

/** The disks abroad never answer here, so the health and the routine would ask for them. */
export function hasSpareAbroad({ abroad }: Status) {
    return abroad?.own_cards_only === false && abroad.spare > 0 && abroad.arrived === abroad.cards;
}

export interface Status extends Answer {
    production: string;
    production_id: string;
    can_read: boolean;
    /** The journal was not read, so the health, the rolls and the trustees are left out. */
    known_only?: boolean;
    administrator: boolean;
    received_copy: boolean;
    only_key: "yes" | "perhaps" | "no";
    need: number;
    left: number;
    lockers: number;
    entries: number;
    waiting_objects: number;
    unfinished_times: number[];
    /** A kit and a write-only key folder have none. */
    health?: Health;
    keepers: Keeper[];
    copies: CopyTable;
    rotation?: Rotation;
    /** The administrator should close a full set of disks. */
    close_set?: boolean;
    /** Since a loss, no valid kit writes to enough keepers. */
    needs_kit?: boolean;
    /** Why this kit must be replaced. */
    notice: "none" | "stolen" | "revoked" | "full";

    rolls: StatusRoll[];
    questions?: Question[];
    revoked_rolls: RevokedRoll[];
    parcel_rolls: {
        number: string, parcels: ParcelState, confirmed: boolean, proxy: boolean, finished: boolean,
        partly_packed: boolean,
    }[];
    abroad?: AbroadCount;

    exposed_lockers: { locker: string, alias: string, certain: boolean }[];
    exposed_kits: { alias: string }[];
    old_kits: { alias: string, locker: string, replacement: string }[];
    exposed_rolls: { number: string, author: string, locker: string, certain: boolean }[];

    quorum: number;
    accepted: number;
    test_opened: boolean;
    heirs: boolean;
    requests: number;
    torn: { alias: string }[];
    trustees: { alias: string, accepted: boolean, lied: boolean }[];
}

/** Runs `status`, and keeps a successful answer for the open key in the session. */
export async function loadStatus(key: Key): Promise<Status> {
    const status = await run("status", {}, key);
    if (status.exit === 0 && key.id === session.key?.id)
        session.status = status;
    return status;
}
