// SPDX-License-Identifier: GPL-3.0-or-later
//
// Why a card is not safe, and what to do about it.

import { type Content } from "../../common/dom";
import { _ } from "../../common/language";
import { failedWith, hasKind, messageText, problemText } from "../core/messages";
import { type Verdict } from "../core/offload";
import { session } from "../core/session";
import { APART, listed, named, say } from "../core/text";
import { type Run, world } from "../core/world";
import {
    hasBegunUpdate, hasChangedFile, hasFailureOfKind, hasReason, isFolder, isGuided, isTooLarge,
} from "../shoot/cards";
import { awayWords, remedyFor } from "../shoot/disk_trouble";
import { isFull, keepersOfRun, refusalOf } from "../shoot/keeper_rows";

/** The cause, and then the things to do. */
type Advice = Content[];

/** A keeper is called out of reach only if nothing suggests that its disk is plugged in. */
function keeperAdvice(one: Run): Advice | false {
    const all = keepersOfRun(one);
    const refusing = all.filter((to) => refusalOf(one, to)), names = refusing.map((to) => to.name);
    const away = all.filter((to) => to.away && !refusing.includes(to)).map((to) => to.name);
    const plug = _("If the keeper is a disk, plug it in and try again.");
    if (refusing.length === 0)
        return away.length > 0 && [awayWords(away), plug,
            _("Otherwise take the card out, keep it with you, and continue with the next one.")];
    return [say(refusing.every((to) => isFull(refusalOf(one, to))) ? _("The disk is full: %s.")
        : _("Cannot store footage: %s."), listed(names)),
    ...refusing.map((to) => [named(to.name), APART, remedyFor(refusalOf(one, to))]),
    away.length > 0 && [awayWords(away), " ", plug]];
}

/** For a backup that had too few disks from its start. */
function tooFewDisksAdvice(answer: Verdict): Advice | false {
    const copied = answer.reason_messages?.find((message) => hasKind(message, "too-few-copies"));
    if (copied)
        return [messageText(copied),
            _("When another disk is here, back up the card again under the same name. It is not copied twice.")];
    return failedWith(answer, "too-few-connected", "disks-of-two-sets") &&
        [_("Nothing was copied: too few disks are plugged in."),
            _("If the keeper is a disk, plug it in and try again.")];
}

/** A folder has no reader, and a part of it can be backed up alone. */
function folderAdvice(one: Run): Advice | false {
    if (hasChangedFile(one))
        return [_("A file was changed during the backup."),
            _("Close the programs that use this folder. Then click “Try again”.")];
    if (isTooLarge(one))
        return [_("The disks have no room for this folder."),
            _("To store less, click “Try again”, and choose a folder inside it.")];
    return (hasReason(one, "card-differs", "card-read") ||
        hasFailureOfKind(one, "card-file-unreadable")) && [_("A file cannot be read."),
        _("Close the programs that use this folder, and check its disk's cable. Then click “Try again”.")];
}

/** The first row that has one of the verdict's reason codes applies. */
function adviceByReason(one: Run, answer: Verdict): [string[], Advice | false][] {
    const onStick = world.choosesDisks || session.key?.disk !== undefined && !session.key.kit;
    const makeSpace = _("Plug in the disk, or free space there. Delete nothing from the card.");
    const newKit = _("Call the film's administrator for a new kit.");
    return [
        [["counterfeit"], [_("A disk is counterfeit or broken. It overwrites older footage."),
            _("Keep the earlier cards too."),
            _("Replace that disk, then back up these cards again.")]],
        [["locker-stolen"],
            [_("Nothing was copied. A key of the film may be stolen, and the thief could read this card."),
                session.key?.kit ? newKit : _("Call the film's administrator."),
                _("If the card cannot wait, click “Back up anyway”. The thief could then read it, and any card that you add to this backup.")]],
        [["card-differs", "card-read"], !hasChangedFile(one) && [_("The card cannot be read."),
            _("Try another reader, then another cable."),
            _("Do not let the camera repair the card.")]],
        [["card-changed", "card-differs"], [_("The card was changed or removed during the backup."),
            _("Put the card in again.")]],
        [["file-in-use"], [_("Another program is using a file on the card."),
            _("Close that program. Then click “Try again”.")]],
        [["disks-full"], [_("The disks have no room for this card.")]],
        [["disk-full"], !onStick && !world.guided && [_("This laptop's disk is full."),
            _("Free some space on the disk, then try again.")]],
        [["disk-full", "home-away"],
            [_("The disk with your key or kit is unplugged or full."), makeSpace]],
        [["revoked"], answer.reason_messages?.some((why) => hasKind(why, "kit-revoked")) === true &&
            [_("The card was copied, but this kit is blocked. The film leaves out its cards."),
                newKit, _("Back up the card again with the new kit.")]],
        [["set-full"],
            [_("The card was copied, but the film continues on new disks. It leaves out this copy."),
                _("Back up the card again to the new disks. If you have no kit for them, call the film's administrator.")]],
        [["revoked"], [_("This laptop's key was revoked."),
            _("You need a new kit. Until then, do not format any card.")]],
        [["only-key"], [_("If the only key is lost, the film is lost."),
            _("Copy the key, or write down its recovery phrase. The card is not copied twice.")]],
        [["key-memory"],
            [_("The only key is in memory, and is lost when this laptop is switched off."),
                _("Leave the laptop on, and copy the key to a USB stick.")]],
        [["placeholder"], [_("Some files are only placeholders. Their content is not backed up."),
            _("Download the files that are named below. Then back up again.")]],
        [["lost-clip"], [_("A take may be lost: some clips are empty or missing."),
            _("Play these clips in the camera, or try another reader. Then back up again."),
            _("If they are not needed, click “Try again”, and tick the box that says so.")]],
        [["left-out"], [_("Some files of the card were not copied. They are named below."),
            hasFailureOfKind(one, "card-file-unreadable") &&
                _("Try another reader, then another cable.")]],
        [["lists"], [_("The card does not match its own checksum manifest (MHL).")]],
        [["beside", "partition"], [_("This may be only a part of the card.")]],
        [["keeper-lies", "keeper-lacks"], [_("A disk has lost or changed data."),
            _("Click “Try again” to copy the card again. Always eject a disk before you pull it.")]],
        [["too-few"], tooFewDisksAdvice(answer)],
        [["keepers-away", "waits"], keeperAdvice(one)],
        [["keepers-away", "waits", "unresponsive"], [_("A disk is unplugged or full."),
            _("If the keeper is a disk, plug it in and try again.")]],
        [["card-not-pulled", "card-not-read", "not-pulled", "not-back", "not-read-back"],
            [_("The card was copied, but the copy is not proved."),
                _("Click “Try again”, and do every step. What was copied is not copied twice.")]],
        [["cannot-prove", "unproved"], [_("This laptop cannot verify the keepers' copies."),
            say(_("Wait until this roll is verified on another computer, with the film's key: %s"),
                answer.number ?? "")]],
        [["memory"],
            [_("The second read may have come from the laptop's memory, not from the card.")]],
        [["keeper-memory"], [_("A disk has the footage, but its copy cannot be verified.")]],
        [["too-few"], keeperAdvice(one) || [_("There are too few different disks."),
            isGuided(one) &&
                _("Each keeper needs a disk of its own. Unplug only one disk at a time.")]],
    ];
}

export function adviceFor(one: Run, answer: Verdict): Advice {
    const resume = _("You can continue later. The unfinished part then starts again.");
    const [reason] = answer.reason_messages ?? [];
    if (one.stopped && !hasBegunUpdate(one))
        return [_("You have stopped it."), resume];
    if (one.pulled && answer.safe === undefined && !isGuided(one))
        return [_("The card was pulled out too early."), _("Put the card in again.")];
    const forFolder = isFolder(one) && !hasReason(one, "counterfeit") && folderAdvice(one);
    if (forFolder)
        return forFolder;
    const revoked = answer.reason_messages?.some((message) => hasKind(message, "key-revoked")) ||
        failedWith(answer, "key-revoked");
    for (const [kinds, advice] of adviceByReason(one, answer))
        if (advice && (hasReason(one, ...kinds) || (revoked && kinds.includes("revoked"))))
            return advice;
    return (answer.error_message?.values?.keeper !== undefined && keeperAdvice(one)) ||
        [reason ? messageText(reason) : problemText(answer), answer.exit === -1 && resume];
}
