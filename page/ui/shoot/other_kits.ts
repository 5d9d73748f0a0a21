// SPDX-License-Identifier: GPL-3.0-or-later
//
// The kits beside the open one. A new set of disks comes with a new kit, but only the old kit can
// update the old disks (SHOOT-8). Whichever was opened, "Back up" uses each for its own work.

import { _ } from "../../common/language";
import { button, choice } from "../core/controls";
import { host } from "../core/host";
import { begin, ending } from "../core/jobs";
import { type Key, type KeyFile, offloadLockers, writers } from "../core/keys";
import { goTo } from "../core/navigation";
import { openKey } from "../core/open_key";
import { big, heading } from "../core/parts";
import { draw, go, moment, question } from "../core/screen";
import { session, sessionState } from "../core/session";
import { type Status } from "../core/status";
import { listed } from "../core/text";
import { unlock } from "../core/unlock";
import { world } from "../core/world";
import { type Task } from "./task_list";

export interface KeyStatus {
    key: Key;
    status: Status;
}

const kits = sessionState(() => ({
    /** The open kit's status, after which the others were last read. */
    readAfter: undefined as Status | undefined,
    /** The same, once they have answered. */
    answeredAfter: undefined as Status | undefined,
    statuses: new Map<string, Status>(),
    /** The open kit's passphrase is tried once on each of the others. */
    tried: new Map<string, Promise<void>>(),
    locked: new Set<string>(),
    /** The kit whose disks the user has said are in use. */
    chosen: "",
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
            statuses.set(kit.id, await host.readKitStatus(kit));
    }
}

function newestSet({ status }: KeyStatus) {
    return Math.max(0, ...status.rotation?.disks.map((disk) => disk.set) ?? []);
}

function disksInUse({ status: { rotation } }: KeyStatus) {
    return rotation?.disks.filter((disk) => disk.set === rotation.set) ?? [];
}

export function hasNotice({ status }: KeyStatus) {
    return status.notice !== "none";
}

/** A kit records no date. But one from before a disk was replaced does not see the new disk. */
function newerFirst(a: KeyStatus, b: KeyStatus) {
    const connected = (kit: KeyStatus) =>
        disksInUse(kit).filter((disk) => disk.place === "connected").length;
    const chosen = (kit: KeyStatus) => Number(kit.key.id === kits().chosen);
    return newestSet(b) - newestSet(a) || Number(hasNotice(a)) - Number(hasNotice(b)) ||
        connected(b) - connected(a) || chosen(b) - chosen(a);
}

function otherKitsOfFilm(open: KeyStatus): KeyStatus[] {
    return kitsBeside(open.key).flatMap(({ id }) => {
        const key = session.unlocked.get(id), status = kits().statuses.get(id);
        return key && status?.exit === 0 && status.production_id === open.status.production_id
            ? [{ key, status }] : [];
    });
}

/** Those that may be the newest, the open one first. A kit for other lockers takes no card. */
function newestKits(open: KeyStatus) {
    const sorted = [open, ...otherKitsOfFilm(open).filter(({ key }) =>
        offloadLockers(open.key).every((locker) => offloadLockers(key).includes(locker)))]
        .sort(newerFirst);
    return sorted.filter((kit) => newerFirst(sorted[0], kit) === 0);
}

/** While the new disk is elsewhere, only the user can distinguish it from the dead one. */
async function chooseKitByDisks(candidates: KeyStatus[]) {
    const names = (kit: KeyStatus) => disksInUse(kit).map((disk) => disk.name);
    const distinct = candidates.filter((kit, i) =>
        candidates.findIndex((other) => names(other).join() === names(kit).join()) === i);
    if (distinct.length === 1)
        return distinct[0].key;
    const key = await question<Key>("which-disks", (done) => [
        heading(_("Which disks do you use now?")),
        big(_("A disk was replaced or added, so your kits differ. Count the disks that are elsewhere too.")),
        distinct.map((kit, i) =>
            choice("disks-" + i, "disk", listed(names(kit)), "", () => done(kit.key)))]);
    kits().chosen = key.id;
    moment();
    return key;
}

/** The open key and the film's other kits, the newest first. It reads them after each status. */
export function keysOfFilm(open: KeyStatus) {
    const state = kits(), others = kitsBeside(open.key);
    if (state.readAfter !== open.status && others.length > 0) {
        state.readAfter = open.status;
        state.statuses.set(open.key.id, open.status);
        readKits(others, open.key.passphrase).finally(() => {
            if (state.readAfter === open.status)
                state.answeredAfter = open.status;
            draw();
        });
    }
    const [first] = newestKits(open);
    return [first, ...[open, ...otherKitsOfFilm(open)].filter(({ key }) => key !== first.key)];
}

export async function keyForNextCard(key: Key) {
    const { statuses } = kits(), others = kitsBeside(key);
    if (others.length === 0)
        return key;
    await readKits([key, ...others].filter(({ id }) => !statuses.has(id)), key.passphrase);
    const status = statuses.get(key.id);
    return status?.exit === 0 ? chooseKitByDisks(newestKits({ key, status })) : key;
}

export function hasKitsBeside(key: Key) {
    return kitsBeside(key).length > 0;
}

/** Whether keysOfFilm() still returns what the other kits said before the newest status. */
export function isReadingKits() {
    return kits().answeredAfter !== kits().readAfter;
}

/** Whether a kit beside this one may have work of its own for the disks. */
export function hasUnreadKit(key: Key) {
    return kitsBeside(key).some(({ id }) => !kits().statuses.has(id));
}

/** @param first runs when the button is clicked */
export function openKitButton(key: Key, kind = "", first?: () => unknown) {
    const openKit = async () => {
        await first?.();
        await openKey({ among: () => writers().filter((other) => other.id !== key.id),
            fromPhrase: false, view: () => heading(_("Choose the USB stick with the kit")) });
        goTo("backup");
    };
    return button("open-kit", _("Open a kit"), () => go(openKit), kind);
}

/** It shows no name, because a kit's file is often named after the film (P1). */
export function otherKitTask(open: () => unknown): Task {
    return { kind: "other-kit", sign: ["key", ""], title: _("Another kit is beside this one"),
        text: _("If it is for this film, open it too. Each kit updates the disks with its own cards."),
        tool: button("open-other-kit", _("Open a kit"), open) };
}

export function lockedKitTasks(key: Key): Task[] {
    const locked = kitsBeside(key)
        .filter(({ id }) => kits().locked.has(id) && !session.unlocked.has(id));
    const open = async () => {
        for (const file of locked)
            await unlock(file);
        goTo("backup");
    };
    return locked.length === 0 ? [] : [otherKitTask(() => go(open))];
}
