// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the user gets from one place to another.

import { type Content } from "../../common/dom";
import { type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { back } from "./controls";
import { host } from "./host";
import { isTrust, type Key } from "./keys";
import { type Step } from "./offload";
import { openKey, requireMemberKey } from "./open_key";
import { big, heading } from "./parts";
import { type Back, BACK, go, question, show, type View } from "./screen";
import { session, sessionState } from "./session";
import { type Run } from "./world";

export type PlaceName = "home" | "backup" | "footage" | "keepers" | "people" | "publish";

export interface Place {
    name: PlaceName;
    icon: Icon;
    title: string;
    show(key: Key): unknown;
    /** A kit can use it. The others would show names or pictures (P1). */
    withKit?: boolean;
    /** It is about footage or disks, which a trust lacks. */
    needsFilm?: boolean;
    /** It needs a browser that can write into folders. */
    writes?: boolean;
}

/** What the shell provides, so that a screen can lead to a place without importing it. */
export interface Routes {
    places(): Place[];
    /** The screen without a key: Start, or a backup behind the lock. */
    outside(): unknown;
    showLockScreen(): unknown;
    /** Links for somebody who has no key on a stick. */
    otherWaysToOpen: View;
    addDiskSet(key: Key): unknown;
    updateDisk(key: Key): unknown;
    showCard(one: Run): unknown;
    unpluggingView(one: Run, step: Step, head: (stop: Content) => Content): Content;
}

export let routes: Routes;

export function setRoutes(all: Routes) {
    routes = all;
}

export const navigation = sessionState(() => ({
    place: undefined as PlaceName | undefined,
    /** How many things wait for the user in a place. */
    counts: new Map<PlaceName, number>(),
}));

/** The places that the open key can use. */
export function openPlaces() {
    const { key } = session;
    return key ? routes.places().filter((place) =>
        (place.withKit || !key.kit) && !(place.needsFilm && isTrust(key))) : [];
}

/** Goes to a place, or to a journey in it. Asks for a key first, if the place needs another. */
export function goTo(name: PlaceName, journey?: (key: Key) => unknown) {
    const [place] = routes.places().filter((one) => one.name === name);
    navigation().place = name;
    go(async () => {
        if (place.writes && !host.canWrite)
            return show("use-chrome", useChrome);
        // The journeys that begin at Home read the film.
        const takesKit = place.withKit && !(name === "home" && journey);
        const key = takesKit ? session.key ?? await openKey() : await requireMemberKey();
        return key === BACK ? goHome() : (journey ?? place.show)(key);
    });
}

/** Begins a journey that belongs to no place, and needs no open key. */
export function goOutside(journey: () => unknown) {
    navigation().place = undefined;
    go(journey);
}

/** Goes to where the open key begins, or to a backup behind the lock, or to Start. */
export function goHome() {
    if (session.key)
        goTo(session.key.kit ? "backup" : "home");
    else
        goOutside(routes.outside);
}

export function useChrome() {
    if (host.isAndroid)
        return [heading(_("Use a computer for this task")),
            big(_("Safelight does not write to disks on Android. The browser first copies each file to this device, so unencrypted footage could remain here, and an interruption could damage a backup.")),
            big(_("Open this page in a recent Chrome or Edge, on a computer."))];
    return [heading(_("Open this page in Chrome or Edge")),
        big(_("This browser cannot write into a folder on a disk, and this task needs that.")),
        big(_("Right-click on this page's file, choose “Open with”, and choose Chrome or Edge."))];
}

export async function mayChangeKeepers() {
    if (host.canWrite)
        return await host.allowWriting() !== BACK;
    await question<Back>("use-chrome", (done) => [useChrome(), back(done)]);
    return false;
}
