// SPDX-License-Identifier: GPL-3.0-or-later
//
// Kits and key folders, and the lockers that they can write to.

import { _ } from "../../common/language";
import { diskOf } from "./disks";
import { host } from "./host";
import { nameOf, pathOf } from "./paths";
import { type View } from "./screen";
import { session } from "./session";
import { named, say } from "./text";
import { type Disk, world } from "./world";

/** A key as the route /keys reports it. Read its paths with pathOf(). */
export interface FoundKey extends Record<string, unknown> {
    own?: boolean;
    clicked?: boolean;
}

/** A kit, or one production in a key folder, before it is unlocked. */
export interface KeyFile {
    id: string;
    name: string;
    kit: boolean;
    paths: { kit?: string, home?: string, production?: string };
    disk?: Disk;
    /** It is in this laptop's own key folder. */
    own?: boolean;
    /** The window was started by a double click on it. */
    clicked?: boolean;
    /** The app made it from a recovery phrase, and it is on no disk. */
    memory?: boolean;
}

export interface Locker {
    locker: string;
    state?: string;
    quorum?: boolean;
    later?: boolean;
    trusted?: boolean;
    writable?: boolean;
    waiting?: boolean;
    first?: string;
    replaced_by?: string;
    paused?: boolean;
    /** The administrator whom a member calls before writing to this replacement. */
    confirm_with?: string;
}

/** An unlocked key. Only the page keeps the passphrase; the window's server keeps none. */
export interface Key extends KeyFile {
    passphrase: string;
    lockers: Locker[];
}

export interface KeyRequest {
    /** The keys that will do, such as readers() or writers(). */
    among: () => KeyFile[];
    /** The heading and text of the screen that asks for the key's disk. */
    view?: View;
    /** More ways to continue, at the end of the screen. */
    more?: View;
    /** A key that the app makes in memory from a recovery phrase will do too. */
    fromPhrase?: boolean;
    /** A folder of parcels, which takes the place of the keepers for such a key. */
    parcels?: string;
    /** Asks even if there is only one key. */
    always?: boolean;
}

export function keyOf(found: FoundKey): KeyFile {
    const kit = pathOf(found, "kit"), home = pathOf(found, "home");
    const production = pathOf(found, "production");
    return {
        id: kit || home + "/" + production, name: nameOf(kit || production), kit: kit !== "",
        paths: kit ? { kit } : { home, production }, disk: diskOf(kit || home),
        own: found.own, clicked: found.clicked,
    };
}

/** Its trustees hold the key of another film (SL_TRUST_NAME). It has no footage and no disks. */
export function isTrust({ kit, name }: KeyFile) {
    return !kit && /^entrusted-key(-\d+)?$/.test(name);
}

export function filmName(key: KeyFile) {
    return isTrust(key) ? key.name.replace("entrusted-key", _("The director's key")) : key.name;
}

/** The keys that can back up a card. A kit on a card may be anybody's. */
export function writers() {
    const clicked = world.keys.filter((key) => key.clicked);
    const all = world.keys.filter((key) =>
        (key.own && !isTrust(key)) || (key.kit && !key.disk?.card));
    const current = all.filter((key) => !key.kit || !session.oldKits.has(key.name));
    // A backup under an exposed key is better than none, so the last kit stays (LOCKER-11).
    return clicked.length > 0 ? clicked : current.length > 0 ? current : all;
}

/** A locker and its replacements all have the name of the first. */
export function familyOf(locker: Locker) {
    return locker.first || locker.locker;
}

/** @returns those that this key can write to now, the camera's first */
export function writable(lockers: Locker[]): Locker[] {
    const rank = (one: Locker) => familyOf(one) === "camera" ? 0 : 1;
    return lockers.filter((one) => one.writable !== false && !one.waiting)
        .sort((a, b) => rank(a) - rank(b));
}

/** A replaced locker is offered only if this key cannot write to its replacement (LOCKER-11). */
export function offloadLockers(key: Key): string[] {
    const all = writable(key.lockers);
    return all.filter((one) => !one.replaced_by ||
        !all.some((other) => !other.replaced_by && familyOf(other) === familyOf(one)))
        .map((one) => one.locker);
}

/**
 * A new kit never gets a replaced locker, nor another locker instead of the camera's.
 * @returns the name that the crew types; undefined: this home has none
 */
export function kitLocker(home: Partial<Key>): string | undefined {
    const all: Locker[] = home.lockers?.length ? home.lockers : [{ locker: "camera" }];
    const camera = all.filter((one) => familyOf(one) === "camera");
    const current = writable(camera.length > 0 ? camera : all).find((one) => !one.replaced_by);
    return current && familyOf(current);
}

/** An administrator who gives her key away sees her trust only as a checklist. */
export function readers() {
    return world.keys.filter((key) => !key.kit &&
        !(isTrust(key) && host.setupFolders().some(({ path }) => path === key.paths.home)));
}

export function keyWords(key: KeyFile) {
    return key.disk ? say(_("%s, on the disk %s"), filmName(key), key.disk.name)
        : named(filmName(key));
}
