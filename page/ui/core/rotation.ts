// SPDX-License-Identifier: GPL-3.0-or-later
//
// The key "rotation" of `offload`, `send` and `status` (docs/schema/common.json). The command makes
// every statement about copies and raids, and the screens only show it (SHOOT-5).

export type DiskPlace = "connected" | "elsewhere" | "stored" | "spare" | "lost" | "server";

export interface RotationDisk {
    name: string;
    set: number;
    place: DiskPlace;
    /** As of the last time that it was seen. `behind` includes those that lack only proxy clips. */
    cards: { verified: number, copied: number, lacks: number, unknown: number, behind: number };
    seen_at: number;
    verified_at: number;
}

/** `numbers` has only the first ones. */
interface RollNumbers {
    count: number;
    numbers: string[];
}

export interface Rotation {
    own_rolls_only: boolean;
    incomplete: boolean;
    set: number;
    next_set: number;
    /** -1: unknown */
    cards_left: number;
    few_cards_left: boolean;
    disks: RotationDisk[];
    cards: { count: number, at_risk: RollNumbers, uncertain: RollNumbers };

    update: string[];
    fill: string[];
    blocked: string[];
    take: string[];
    store: string[];
    update_there: string[];
    /** Keep these in another place, or the trip would gather a whole set. */
    keep_apart: string[];
    /** The trip gathers a whole set at the safe place, and fewer disks will not do. */
    needs_all: boolean;
    bring: string[];
    /** With these disks here, no copy of the film is left elsewhere. */
    brings_all: boolean;
    disks_short: number;
    /** Replaces that advice if a newer kit has taken over from the set in use. */
    if_full: Pick<Rotation, "take" | "store" | "update_there" | "keep_apart" | "needs_all">;
}

export interface Updated {
    updated?: { name: string, rolls: number, bytes: number, verified: boolean }[];
    rotation?: Rotation;
}

export interface RotationAnswers {
    "update-disks": Updated;
}

export function disksAt(rotation: Rotation, place: DiskPlace) {
    return rotation.disks.filter((disk) => disk.place === place).map((disk) => disk.name);
}

/** The connected disks that lack a roll. */
export function disksBehind({ disks, update, fill, blocked }: Rotation) {
    return disks.filter((disk) => [...update, ...fill, ...blocked].includes(disk.name));
}
