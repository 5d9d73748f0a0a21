// SPDX-License-Identifier: GPL-3.0-or-later
//
// The kits beside the open one. A new set of disks comes with a new kit, but only the old kit can
// update the old disks (SHOOT-8). Whichever was opened, "Back up" uses each for its own work.

import { _ } from "../../common/language";
import { button } from "../core/controls";
import { host } from "../core/host";
import { begin, ending } from "../core/jobs";
import { type Key, type KeyFile, offloadLockers } from "../core/keys";
import { draw, go } from "../core/screen";
import { session, sessionState } from "../core/session";
import { type Status } from "../core/status";
import { unlock } from "../core/unlock";
import { world } from "../core/world";
import { type DiskTask } from "../rotation/tasks";
import { goTo } from "../shell/places";

export interface KeyStatus {
    key: Key;
    status: Status;
}

const kits = sessionState(() => ({
    /** The open kit's status, after which the others were last read. */
    readAfter: undefined as Status | undefined,
    statuses: new Map<string, Status>(),
    /** The open kit's passphrase is tried once on each of the others. */
    tried: new Map<string, Promise<void>>(),
    locked: new Set<string>(),
}));

function kitsBeside(key: Key) {
    const folderOf = (kit: KeyFile) => kit.id.slice(0, kit.id.lastIndexOf("/"));
    return world.keys.filter((other) => key.kit && other.kit && other.id !== key.id &&
        folderOf(other) === folderOf(key) && !session.oldKits.has(other.name));
}

async function tryPassphrase(file: KeyFile, passphrase: string) {
    const { unlocked } = session, { locked } = kits(); // A lock discards both.
    const answer = await begin("unlock", {}, { ...file, passphrase }).then(ending);
    if (answer.exit === 0)
        unlocked.set(file.id, { ...file, passphrase, lockers: answer.lockers });
    else
        locked.add(file.id);
}

async function readKits(files: KeyFile[], passphrase: string) {
    const { tried, statuses } = kits(), { unlocked } = session;
    for (const file of files) {
        if (unlocked === session.unlocked && !unlocked.has(file.id) && !tried.has(file.id))
            tried.set(file.id, tryPassphrase(file, passphrase));
        await tried.get(file.id);
        const kit = session.unlocked.get(file.id);
        if (kit)
            statuses.set(kit.id, await host.backup.readStatus(kit));
    }
}

function newestSet({ status }: KeyStatus) {
    return Math.max(0, ...status.rotation?.disks.map((disk) => disk.set) ?? []);
}

/** The first one takes the next card. A kit for other lockers never does. */
function sortedKits(open: KeyStatus): KeyStatus[] {
    const others = kitsBeside(open.key).flatMap(({ id }) => {
        const key = session.unlocked.get(id), status = kits().statuses.get(id);
        return key && status?.exit === 0 && status.production_id === open.status.production_id
            ? [{ key, status }] : [];
    });
    const [first] = [open, ...others.filter(({ key }) =>
        offloadLockers(open.key).every((locker) => offloadLockers(key).includes(locker)))]
        .sort((a, b) => newestSet(b) - newestSet(a));
    return [first, ...[open, ...others].filter((one) => one !== first)];
}

/** The open key and the film's other kits, for a view. It reads them after each new status. */
export function keysOfFilm(open: KeyStatus) {
    const state = kits(), others = kitsBeside(open.key);
    if (state.readAfter !== open.status && others.length > 0) {
        state.readAfter = open.status;
        state.statuses.set(open.key.id, open.status);
        readKits(others, open.key.passphrase).then(draw);
    }
    return sortedKits(open);
}

export async function keyForNextCard(key: Key) {
    const { statuses } = kits(), others = kitsBeside(key);
    if (others.length === 0)
        return key;
    await readKits([key, ...others].filter(({ id }) => !statuses.has(id)), key.passphrase);
    const status = statuses.get(key.id);
    return status?.exit === 0 ? sortedKits({ key, status })[0].key : key;
}

/** It shows no name, because a kit's file is often named after the film (P1). */
export function lockedKitTasks(key: Key): DiskTask[] {
    const locked = kitsBeside(key)
        .filter(({ id }) => kits().locked.has(id) && !session.unlocked.has(id));
    const open = async () => {
        for (const file of locked)
            await unlock(file);
        goTo("backup");
    };
    return locked.length === 0 ? [] : [{ kind: "other-kit", sign: ["key", ""],
        title: _("Another kit is beside this one"),
        text: _("If it is for this film, open it too. Each kit updates the disks with its own cards."),
        tool: button("open-other-kit", _("Open a kit"), () => go(open)) }];
}
