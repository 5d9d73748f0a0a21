// SPDX-License-Identifier: GPL-3.0-or-later
//
// The places, and how the user gets from one to another.

import { type Icon } from "../../common/icons";
import { _ } from "../../common/language";
import { showBackup } from "../backup/backup";
import { host } from "../core/host";
import { type Key } from "../core/keys";
import { big, heading } from "../core/parts";
import { BACK, go, show } from "../core/screen";
import { session, sessionState } from "../core/session";
import { showFootage } from "../footage/footage";
import { showHome } from "../home/home";
import { showKeepers } from "../keepers/keepers";
import { showPeople } from "../people/team";
import { showPublish } from "../publish/publish";
import { isBackingUpBehindLock, showLockScreen } from "./lock";
import { openKey, requireMemberKey } from "./open";
import { showStart } from "./start";

export type PlaceName = "home" | "backup" | "footage" | "keepers" | "people" | "publish";

interface Place {
    name: PlaceName;
    icon: Icon;
    title: string;
    show(key: Key): unknown;
    /** A kit can use it. The others would show names or pictures (P1). */
    withKit?: boolean;
    /** It needs a browser that can write into folders. */
    writes?: boolean;
}

export const navigation = sessionState(() => ({
    place: undefined as PlaceName | undefined,
    /** How many things wait for the user in a place. */
    counts: new Map<PlaceName, number>(),
}));

function allPlaces(): Place[] {
    return [
        { name: "home", icon: "home", title: _("Home"), show: showHome },
        { name: "backup", icon: "card", title: _("Back up"), show: showBackup, withKit: true,
            writes: true },
        { name: "footage", icon: "film", title: _("Footage"), show: showFootage },
        { name: "keepers", icon: "disk", title: _("Keepers"), show: showKeepers, withKit: true },
        { name: "people", icon: "people", title: _("People"), show: showPeople, writes: true },
        { name: "publish", icon: "mail", title: _("Publish"), show: showPublish, writes: true },
    ];
}

/** The places that the open key can use. */
export function openPlaces() {
    const { key } = session;
    return key ? allPlaces().filter((place) => place.withKit || !key.kit) : [];
}

/** Goes to a place, or to a journey in it. Asks for a key first, if the place needs another. */
export function goTo(name: PlaceName, journey?: (key: Key) => unknown) {
    const [place] = allPlaces().filter((one) => one.name === name);
    navigation().place = name;
    go(async () => {
        if (place.writes && !host.canWrite)
            return show("use-chrome", useChrome);
        const key = place.withKit ? session.key ?? await openKey() : await requireMemberKey();
        return key === BACK ? goHome() : (journey ?? place.show)(key);
    });
}

/** Begins a journey that belongs to no place, and needs no open key. */
export function goOutside(journey: () => unknown) {
    navigation().place = undefined;
    go(journey);
}

/** Goes to the first place of the open key, or to a backup behind the lock, or to Start. */
export function goHome() {
    const [first] = openPlaces();
    if (first)
        goTo(first.name);
    else
        goOutside(isBackingUpBehindLock() ? showLockScreen : showStart);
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
