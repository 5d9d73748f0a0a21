// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds and draws connected disks.

import { type Attributes, type Content, make } from "../../common/dom";
import { _ } from "../../common/language";
import { host } from "./host";
import { readers } from "./keys";
import { progressBar, small, tile } from "./parts";
import { sessionState } from "./session";
import { alias, amount, named, say } from "./text";
import { type Disk, world } from "./world";

/** The disk that something lies on. */
export function diskOf(path: string): Disk | undefined {
    return world.disks.filter((disk) => (path + "/").startsWith(disk.path + "/"))
        .sort((a, b) => b.path.length - a.path.length)[0];
}

/** Nothing is ever written on a card. */
export function blankDisks() {
    return world.disks.filter((disk) => !disk.card && !disk.trouble &&
        disk.warning_kind !== "read-only");
}

/** Saved rolls make a disk look like a card, and the next ones must still go onto it. */
export function editingDisks() {
    return [...blankDisks(), ...world.disks.filter((disk) => disk.own_folders && !disk.trouble)];
}

export function holdsClipsNote(disk: Disk) {
    return (disk.card || Boolean(disk.other_clips)) &&
        _("holds clips: do not choose it if it is a camera card");
}

/** Says why a disk cannot be carried away. Such a disk is never preselected. */
export function notExternalLabel(disk: Disk) {
    return disk.built_in ? _("built into this computer")
        : disk.warning_kind === "no-disk" && _("may be a cloud drive");
}

/** On Windows, only a disk that was unplugged counts for a verdict (PAGE-5). */
export function countForVerdict(keepers: { disk: Disk }[]) {
    return keepers.filter(({ disk }) => !(world.guided && disk.built_in)).length;
}

const KEEPER_BYTES = 1e9; // a disk with less has no room for one clip
export const STICK_BYTES = 130e9; // A smaller disk is drawn as a USB stick.

/** The value of `world.plugs` when each disk was first seen. */
const firstSeen = sessionState(() => new Map<string, number>());

function looksLikeStick({ isStick, all_bytes: size, keepers, path }: Disk) {
    return isStick || (size ? size < STICK_BYTES
        : keepers === 0 && world.keys.some((key) => key.disk?.path === path));
}

/** With `onclick` among the attributes, the picture is a button. */
export function diskPicture(disk: Disk, note?: Content, attributes: Attributes = {}) {
    const seen = firstSeen();
    if (!seen.has(disk.path))
        seen.set(disk.path, world.plugs);
    const fresh = seen.get(disk.path) === world.plugs && world.plugs > Math.min(...seen.values());
    const { all_bytes: all = 0, free_bytes: free = 0 } = disk, label = notExternalLabel(disk);
    const sign = disk.built_in ? "laptop" : looksLikeStick(disk) ? "stick" : "disk";
    return make((attributes.onclick ? "button" : "div") + (fresh ? " disk fresh" : " disk"),
        { type: attributes.onclick && "button", "data-does": "disk-" + disk.name, ...attributes },
        tile(sign, fresh ? "act" : ""),
        make("span grow", {}, make("b", {}, named(disk.name)), all > 0 && [
            small(say(_("%s free of %s"), amount(free), amount(all))),
            progressBar(all - free, all)],
        label && make("strong", {}, label),
        make("strong", {}, [note, fresh && !label && _("just plugged in")].find(Boolean))));
}

export function stickPicture(disk: Disk, note?: Content) {
    return diskPicture({ ...disk, isStick: true }, note);
}

export function shelfOf(...pictures: Content[]) {
    return make("div disks", {}, pictures);
}

/** Short, for the picture of a disk. */
function warningLabel(disk: Disk) {
    return disk.warning_kind && (disk.warning_kind === "read-only" ? _("read-only")
        : _("not recommended for footage"));
}

export function diskNote(disk: Disk) {
    return (disk.card && _("camera card: not used")) ||
        (disk.trouble && say(_("%s cannot be read."), disk.name)) ||
        (disk.keepers > 0 && _("already stores a film")) ||
        (runsSafelight(disk) && _("Safelight runs from this disk")) ||
        (holdsKey(disk) && _("already holds a key")) ||
        ((disk.free_bytes ?? 0) < KEEPER_BYTES && _("too small for footage")) || warningLabel(disk);
}

/** A keeper is not named after a drive letter, because letters change. */
export function proposedKeeperName(disk: Disk) {
    return alias(disk.name.replace(/^[A-Z]:/, ""));
}

export function roomy(...but: (Disk | undefined)[]) {
    return blankDisks()
        .filter((disk) => (disk.free_bytes ?? 0) >= KEEPER_BYTES && !runsSafelight(disk) &&
        but.every((other) => other?.path !== disk.path));
}

/** On Windows, the program and its kit may be on a USB stick, which must stay plugged in. */
export function runsSafelight(disk: Disk) {
    return world.guided && diskOf(world.home)?.path === disk.path;
}

export function holdsKey(disk: Disk) {
    return [...readers(), ...host.setupFolders()].some((key) => key.disk?.path === disk.path);
}
