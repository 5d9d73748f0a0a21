// SPDX-License-Identifier: GPL-3.0-or-later
//
// Explains what is wrong with a connected disk, and what to do about it, in the user's language.
// `safelight cards` finds the cause; an unknown cause is shown as the command reported it.

import { make } from "../../common/dom";
import { _ } from "../../common/language";
import { details, hasKind, type Message } from "../core/messages";
import { warning } from "../core/parts";
import { amount, APART, listed, named, say } from "../core/text";
import { type Disk, world } from "../core/world";
import { SYSTEM_SENTENCES } from "../messages/system";
import { isFull, READ_ONLY_CAUSES } from "./keeper_rows";

function useKernelExfat() {
    return _("Keep the disk as exFAT, remove the package exfat-fuse, and plug the disk in again.");
}

/** The sentence for the first of these kinds that the message has. */
function sentenceOf(message: Message | undefined, kinds: string[]) {
    return SYSTEM_SENTENCES[kinds.find((kind) => hasKind(message, kind)) ?? ""]?.()[0];
}

/** One paragraph for each of these disks that should not hold a keeper. */
export function diskWarnings(disks: Disk[]) {
    const useExfat = _("Use a disk formatted as exFAT. Formatting erases a disk.");
    const known: Record<string, string[]> = {
        "ntfs": [_("NTFS can stay broken after the disk is unplugged during a write."), useExfat],
        "exfat-fuse": [
            _("The disk is mounted by exfat-fuse, which may be unable to store footage."),
            useKernelExfat()],
        "fuse": [_("The disk is probably NTFS, or mounted by exfat-fuse. Neither is reliable."),
            _("Use a disk formatted as exFAT, and remove the package exfat-fuse.")],
        "no-disk": [_("This may be a cloud drive that uploads its files. Use a USB disk.")],
        "read-only": [_("The disk is read-only."), remedyFor({ kind: "read-only", text: "" })],
    };
    return disks.filter((disk) => disk.warning_kind).map((disk) => warning(
        make("b", {}, named(disk.name)), APART,
        sentenceOf(disk.warning_message, READ_ONLY_CAUSES) ||
            known[disk.warning_kind ?? ""]?.join(" ") || details([disk.warning])));
}

/** For the disks that the user has chosen. */
export function builtInWarnings(keepers: Disk[], keys: (Disk | undefined)[] = []) {
    return [...keepers, ...keys].map((disk) => disk?.built_in && warning(
        make("b", {}, named(disk.name)), APART,
        _("Anyone who takes this computer also gets this disk."),
        world.guided && keepers.includes(disk) && [" ",
            _("A built-in disk cannot be unplugged, so it does not count for “safe to format”.")]));
}

export function unmountedDisks() {
    const open = _("Open the disk in the file manager.");
    const known: Record<string, string[]> = {
        ntfs: [_("It is NTFS, and unplugging or Windows may have left the disk marked as in use."),
            open,
            _("If the disk does not open, repair it on Windows with chkdsk.")],
        encrypted: [_("The disk is encrypted and locked."), open],
        other: [_("The disk was ejected or never opened, or this laptop cannot read it."), open],
    };
    return world.unmounted.map((disk) => warning([
        make("b", {}, say(_("%s (%s) is plugged in, but not mounted."),
            disk.label || _("A disk without a name"), amount(disk.bytes))), " ",
        known[disk.reason_kind]?.join(" ") || named(disk.reason)]));
}

/**
 * A keeper may be on a disk that is not mounted, and that disk is not out of reach.
 * @param present one of them is known to be on a disk that is plugged in
 */
export function awayWords(keepers: string[], present?: boolean) {
    return say(present || world.unmounted.length > 0 ? _("Cannot be opened: %s.")
        : _("Not connected or unreachable: %s."), listed(keepers));
}

/** What to do about a disk that stores nothing. */
export function remedyFor(message: Message | undefined) {
    if (hasKind(message, "no-hard-links"))
        return _("The disk's file system cannot store footage. If it is exFAT:") + " " +
            useKernelExfat();
    if (hasKind(message, "counterfeit"))
        return _("Replace that disk, then back up these cards again.");
    if (isFull(message))
        return _("Delete nothing from this disk. If enough others have room, unplug it and try again.");
    if (hasKind(message, "read-only") && !world.choosesDisks)
        return _("Check the disk's write-protect switch, repair the disk, or use another one.");
    const checkCable = _("Check the disk's cable, or use another disk.");
    // A browser reports a file that is in use like a fault of the disk.
    if (hasKind(message, "file-in-use") ||
        (world.choosesDisks && hasKind(message, "io-error", "no-permission")))
        return _("A virus scanner may be holding its files: wait a minute, and try again.") + " " +
            checkCable;
    return sentenceOf(message, [...READ_ONLY_CAUSES, "read-only", "io-error"]) ?? checkCable;
}
