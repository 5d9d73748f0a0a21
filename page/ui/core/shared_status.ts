// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one status that all screens share (SHOOT-12). Listing the entries of a long shoot takes a
// browser many seconds, so a screen first gets what is already known, and then the fresh status.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { button } from "./controls";
import { host } from "./host";
import { changeCount, readUntil } from "./jobs";
import { type Key } from "./keys";
import { problemOf } from "./messages";
import { navigation } from "./navigation";
import { soft } from "./parts";
import { draw, stage, waitingBar } from "./screen";
import { session, sessionState } from "./session";
import { type ListedKeeper, type Status } from "./status";
import { world } from "./world";

export interface SharedStatus {
    /** Absent until the first answer. It may be a failure. */
    status?: Status;
    /** It was read for this screen, and nothing has changed since. Otherwise, promise nothing. */
    fresh: boolean;
    /** After a failure. Perhaps no server answers because its credentials have changed. */
    keepers?: ListedKeeper[];
}

const shared = sessionState(() => ({
    keyId: "",
    last: { fresh: false } as SharedStatus,
    /** The situation that `last` describes. */
    situation: "",
    /** The visit of a screen, and the situation, for which the newest reading was begun. */
    wanted: "",
    reading: new AbortController(),
    endedRuns: new Set<number>(),
}));

/** The shell sets this. */
export const onStatus: { fresh(status: Status): unknown } = { fresh: () => {} };

/** Changes whenever a disk comes or goes, or a job may have changed the film. */
function currentSituation() {
    const { endedRuns } = shared();
    world.runs.filter((one) => one.ended).forEach((one) => endedRuns.add(one.run));
    return [world.plugs, endedRuns.size, changeCount()].join();
}

function noteFreshStatus(status: Status) {
    if (status.requests > (navigation().counts.get("people") ?? 0))
        navigation().counts.set("people", status.requests);
    onStatus.fresh(status);
}

async function readStatus(key: Key, paused: boolean, signal: AbortSignal) {
    const state = shared(), situation = currentSituation();
    const publish = (status: Status, fresh: boolean, keepers?: ListedKeeper[]) => {
        Object.assign(state, { situation, last: { status, fresh, keepers } });
        session.status = status.exit === 0 ? status : undefined;
        draw();
    };
    if (paused && state.last.status)
        return;
    if (!key.kit && (state.situation !== situation || !state.last.status)) {
        const known = await readUntil(signal, "known-status", key);
        const last = state.last.status?.exit === 0 ? state.last.status : known;
        if (known.exit === 0) // The full status reports the same failure, with more detail.
            publish({ ...known, rolls: last.rolls, parcel_rolls: last.parcel_rolls,
                copies: { ...known.copies, cards: last.copies.cards } }, false);
        if (paused)
            return;
    }
    const status = await (key.kit ? host.readKitStatus(key) : readUntil(signal, "status", key));
    if (signal.aborted)
        return;
    if (status.exit === 0)
        noteFreshStatus(status);
    publish(status, !paused,
        status.exit === 0 ? [] : (await readUntil(signal, "keeper-list", key)).keepers);
}

/**
 * For a view to call on each redraw. It starts and cancels the jobs, and redraws when they answer.
 * @param paused running work needs the disks, so they are not listed now
 */
export function sharedStatus(key: Key,
    paused = world.runs.some((one) => !one.ended && one.errand !== "mount")): SharedStatus {
    const state = shared(), wanted = [key.id, stage.journey, paused, currentSituation()].join();
    if (wanted !== state.wanted) {
        const { status } = state.last, keeps = state.keyId === key.id && status?.exit === 0;
        state.reading.abort();
        Object.assign(state, { keyId: key.id, wanted, reading: new AbortController(),
            last: { status: keeps ? status : undefined, fresh: false } });
        readStatus(key, paused, state.reading.signal);
    }
    return state.last;
}

/** The last status, if it is complete and nothing has changed since. */
export function currentStatus(key: Key) {
    const { keyId, situation, last: { status } } = shared();
    return keyId === key.id && situation === currentSituation() && status?.exit === 0 &&
        !status.known_only ? status : undefined;
}

export function lookingForRolls() {
    return make("div row looking", { id: "looking" }, soft(_("Looking for new rolls")),
        waitingBar());
}

/** Takes the place of a status that has not come yet, or has failed. */
export function statusPending(failed: Status | undefined, retry: () => void) {
    return make("section card stack", {}, failed
        ? [make("h2", {}, _("The health cannot be determined")), problemOf(failed),
            button("again", _("Try again"), retry)]
        : lookingForRolls());
}
