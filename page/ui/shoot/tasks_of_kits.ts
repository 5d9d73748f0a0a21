// SPDX-License-Identifier: GPL-3.0-or-later
//
// Chooses the advice about disks that the screens show: that of a verdict or of a later status,
// together with that of the film's other kits.

import { type Key } from "../core/keys";
import { disksAt, disksBehind, type Rotation } from "../core/rotation";
import { sharedStatus } from "../core/shared_status";
import { type Run } from "../core/world";
import { isBackingUp, notesOf, verdictOf } from "./cards";
import { roomTasks, tripTasks, updateTasks, waitingTrip } from "./disk_tasks";
import { keysOfFilm, type KeyStatus, lockedKitTasks } from "./other_kits";
import { type Task } from "./task_list";
import { hasUpdateFailed, isUpdating, lastUpdate, updateState } from "./update";

/** Another kit of the film. Behind the lock, it has no key. */
export interface OtherKit {
    key?: Key;
    rotation: Rotation;
}

export function otherKits(all: KeyStatus[], own: Key): OtherKit[] {
    return all.flatMap(({ key, status: { rotation } }) =>
        rotation && key.id !== own.id ? { key, rotation } : []);
}

/** The first one takes the next card. There is none until the status has come. */
export function keysInUse(key: Key): KeyStatus[] {
    const { status } = sharedStatus(key);
    return status?.exit === 0 ? keysOfFilm({ key, status }) : [];
}

/**
 * A verdict's advice follows each update. It remains while the user ejects the disks, because
 * an unplugged disk counts as being elsewhere, and the advice to carry it away would vanish.
 */
export function rotationAfter(one: Run, key?: Key): Rotation | undefined {
    const notes = notesOf(one), shown = notes.rotation ?? verdictOf(one)?.rotation;
    if (key === undefined)
        return shown;
    const { status, fresh } = sharedStatus(key), update = lastUpdate();
    // A kit's status comes at once, and the update may have been another kit's.
    const newer = fresh ? status?.rotation
        : !key.kit && update && update.run.run > one.run && update.answer?.rotation;
    const hasLeft = (from: Rotation, to: Rotation) =>
        disksAt(from, "connected").some((name) => !disksAt(to, "connected").includes(name));
    if (newer && (!shown || !hasLeft(shown, newer) || hasLeft(newer, shown)))
        notes.rotation = newer;
    return notes.rotation ?? shown;
}

function union(a: string[], b: string[]) {
    return [...new Set([...a, ...b])];
}

function without(names: string[], unwanted: string[]) {
    return names.filter((name) => !unwanted.includes(name));
}

/** Each kit may leave another disk out. The first choice holds, or all disks would meet. */
function withUpdatesThere(trip: Rotation, other: Rotation["if_full"]): Rotation {
    const wanted = [...trip.take, ...trip.update_there, ...trip.bring];
    return { ...trip,
        update_there: union(trip.update_there, without(other.update_there, trip.keep_apart)),
        keep_apart: union(trip.keep_apart, without(other.keep_apart, wanted)),
        needs_all: trip.needs_all || other.needs_all };
}

/** An older kit does not know that its set is full, and would have its disks brought back. */
function withFullSet(trip: Rotation, { if_full: old }: Rotation): Rotation {
    return { ...withUpdatesThere(trip, old), store: union(trip.store, old.store),
        take: union(trip.take, without(old.take, trip.keep_apart)) };
}

function withOtherKit(trip: Rotation, { rotation: other }: OtherKit): Rotation {
    const disksOf = ({ disks }: Rotation) =>
        disks.filter((disk) => disk.set === trip.set).map((disk) => disk.name).join();
    if (other.set < trip.set)
        return other.update.length > 0 ? trip : withFullSet(trip, other);
    // A kit from before a disk was replaced would name the wrong disks.
    if (disksOf(other) !== disksOf(trip))
        return trip;
    const { take, bring, brings_all: all } =
        trip.take.length + trip.store.length + trip.bring.length > 0 ? trip : other;
    return { ...withUpdatesThere(trip, other), take, bring, brings_all: all };
}

/** The unplugged disks of full sets. A new kit does not know them, but an older one does. */
export function storedDisks(key: Key, rotation: Rotation) {
    return union(disksAt(rotation, "stored"), keysInUse(key).flatMap(({ status }) =>
        status.rotation && status.rotation.set < rotation.set
            ? disksAt(status.rotation, "elsewhere") : []));
}

/** A disk that several kits must update has one line, for one kit after the other. */
function allUpdateTasks(kits: OtherKit[]) {
    const byDisk = new Map<string, Task>();
    for (const { key, rotation } of kits)
        updateTasks(key, rotation).forEach((task, i) => {
            const { name } = disksBehind(rotation)[i];
            if (!byDisk.has(name) || rotation.update.includes(name))
                byDisk.set(name, task);
        });
    return [...byDisk.values()];
}

/**
 * The trip is the last task, and waits for an update. But a full disk whose update keeps failing
 * must not keep the cards here overnight.
 * @param rotation as `key` sees it
 * @param isCurrent it is recent enough to send a disk away
 */
export function diskTasks(key: Key | undefined, rotation: Rotation, others: OtherKit[],
    isCurrent: boolean) {
    const all = [rotation, ...others.map((other) => other.rotation)];
    const isBehind = all.some((one) => one.update.length > 0);
    const plan = others.reduce(withOtherKit, rotation), trip = isCurrent ? tripTasks(plan) : [];
    const takesDiskBehind = all.some((one) => one.update.some((name) => plan.take.includes(name)));
    const waits = isUpdating() || (isBehind && !hasUpdateFailed()) ||
        (takesDiskBehind && lastUpdate()?.run.stopped);
    const atRisk = all.some((one) => one.cards.at_risk.count > 0);
    return [...updateState(rotation),
        ...isUpdating() ? [] : allUpdateTasks([...others, { key, rotation }]),
        ...key ? lockedKitTasks(key) : [], ...roomTasks(key, rotation),
        ...isBackingUp() ? [] : !waits ? trip : atRisk || trip.length > 0 ? [waitingTrip()] : []];
}

/** The same tasks, whichever of the film's kits is open. */
export function tasksOfKeys(all: KeyStatus[], isCurrent: boolean) {
    const [first] = all, rotation = first?.status.rotation;
    return rotation ? diskTasks(first.key, rotation, otherKits(all, first.key), isCurrent) : [];
}
