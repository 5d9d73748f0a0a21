// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sentences about a card and its backup.

import { _ } from "../../common/language";
import { type Sentences } from "../core/messages";

export const BACKUP_SENTENCES: Sentences = {
    "card-reads-differ": () =>
        [_("The card gave different data when it was read again. Back it up again with another reader.")],
    "computer-faulty": () => [_("This computer's memory or disk is faulty. Use another computer.")],
    "card-half-cleared": () =>
        [_("Overwriting this card did not finish, so footage can still be recovered from it. Formatting only hides that footage.")],
    "card-changed": () =>
        [_("The card was changed or replaced during the backup. Back it up again.")],
    "card-file-changed": () => [_("%s was changed during the backup."), "file"],
    "card-gone": () => [_("The card is no longer connected. Put it in, and back it up again.")],
    "card-empty": () => [_("This folder has no files. Check that you chose the card.")],
    "card-too-large": () =>
        [_("This card has too many files, or a file or name that is too large. Back up its folders one by one.")],
    "card-cached": () =>
        [_("This computer cannot prove that it read the card twice. Put the card itself into a reader, or use another computer.")],
    "card-hidden-files": () =>
        [_("The card may have hidden files that this computer did not read. Back it up on another computer.")],
    "part-of-card": () =>
        [_("Only this folder was read, and formatting may erase more. Back up the whole card.")],
    "card-unlisted-data": () =>
        [_("The card holds data that belongs to no file. Try another reader, or let the camera finish its last clip. Then back it up again.")],
    "card-partition": () =>
        [_("The card has another partition that is not safe yet. Formatting erases that too. Back up both together, on Linux.")],
    "one-drive-unconfirmed": () =>
        [_("You did not confirm that the card is one drive. Formatting may erase another partition. Back it up on Linux.")],
    "card-file-unreadable": () => [_("%s cannot be read reliably."), "file"],
    "card-file-forbidden": () =>
        [_("This computer does not allow you to read %s on the card. Use another account or computer."), "file"],
    "try-another-reader": () => [_("Another reader may be able to read the card.")],
    "card-slow": () =>
        [_("The card or its reader is slow: %s MB/s. For the next card, try another reader, cable or port: one of them may be USB 2."), "speed"],
    "keeper-disk-slow": () =>
        [_("The disk of %s is slow: %s MB/s. For the next card, try another cable, port or disk: one of them may be USB 2."), "keeper", "speed"],
    "copying-slow": () =>
        [_("Copying is slow: %s MB/s. Close other programs. For the next card, try another reader, cable or port: one of them may be USB 2."), "speed"],
    "saving-slow": () =>
        [_("Copying is slow: %s MB/s. The browser needs a long time to save each file. Another computer may be faster."), "speed"],
    "card-placeholders": () =>
        [_("Files that are not downloaded, and so cannot be backed up: %s. Download them with the cloud service's app. If this folder is a copy, copy it again. Then back it up."), "count"],
    "file-placeholder": () => [_("Only a placeholder: %s"), "file"],
    "card-lost-clips": () =>
        [_("Clips that are empty or missing: %s. The camera may be able to recover them."), "count"],
    "file-empty": () => [_("Empty: %s"), "file"],
    "file-without-clip": () => [_("Its clip is missing: %s"), "file"],
    "take-may-be-lost": () => [_("Formatting the card would erase what is left of these clips.")],
    "clips-not-needed": () => [_("The card's empty or missing clips were declared as not needed.")],
    "card-trash": () =>
        [_("Deleted files that are still in the trash: %s. A backup stores them too, and can never be deleted. To keep them out, empty the trash or remove these hidden files before you start."), "count"],
    "file-in-trash": () => [_("In the trash: %s"), "file"],
    "file-left-out": () => [_("%s was not backed up."), "file"],
    "more": () => [_("More that are not listed here: %s."), "count"],
    "card-has-other-roll": () =>
        [_("This card also has a backup called %s, which is not safe yet. Check the name on the card's label."), "roll"],
    "card-seen-before": () =>
        [_("Files of this card were backed up before as %s. Check the name on the card's label."), "roll"],
    "roll-name-used": () =>
        [_("Another roll is also called %s. Check the name on the card's label."), "roll"],
    "roll-name-taken": () =>
        [_("This backup already has a card called %s. Give this card another name."), "roll"],
    "card-already-copied": () =>
        [_("This card is already in this backup, as %s. Put in another card."), "roll"],
    "card-already-read": () =>
        [_("This is the card %s, which already has its result. Put in another card."), "roll"],
    "other-card-unsafe": () =>
        [_("Another card was backed up as %s, and is not safe yet. Check the name on the card's label."), "roll"],
    "clock-wrong": () => [_("This computer's clock seems to be wrong. Set its date and time.")],
    "system-files-skipped": () =>
        [_("Some files that an operating system keeps on the card were not backed up.")],
    "links-skipped": () =>
        [_("Links on the card were skipped. The files that they point to are backed up.")],
    "access-times": () => [_("Reading the card may change the last-read dates of its files.")],
    "earlier-files-reused": () => [_("Files that are in earlier rolls are not copied again.")],
    "earlier-files-unverified": () =>
        [_("Earlier rolls could not be checked for files of this card.")],
    "mhl-mismatch": () =>
        [_("%s does not match the card's checksum manifest. It may be missing or changed."), "file"],
    "mhl-unchecked": () => [_("The card was not compared with its checksum manifest.")],
    "mhl-agreed": () => [_("Files that match the card's checksum manifest: %s."), "count"],
    "mhl-moved": () => [_("Files that were moved on the card, and are unchanged: %s."), "count"],
    "mhl-deleted": () => [_("Some files of the card were declared as deleted on purpose.")],
    "mhl-index-changed": () =>
        [_("Index files that the camera has rewritten: %s. They are not clips."), "count"],
    "mhl-uncompared": () => [_("Files for which the card has no checksum: %s."), "count"],
    "mhl-incomplete": () =>
        [_("Because of names on the card, the roll has no complete checksum manifest. The footage is not affected.")],
    "clip-parts-missing": () =>
        [_("Parts of these clips are missing: %s. Look on the previous and next cards."), "clips"],
    "clip-numbers-missing": () =>
        [_("These clips were deleted in the camera, or are on another card: %s."), "clips"],
    "clips-not-all-examined": () =>
        [_("Not every name on the card was checked for gaps and duplicates.")],
    "clip-metadata-missing": () =>
        [_("Some clips have no description file on the card. Editing programs may need those files.")],
    "names-need-linux": () =>
        [_("Not every disk can store this card's file names. Later, save this roll to a Linux disk.")],
    "proxies-incomplete": () =>
        [_("Some proxy clips could not be made or stored separately. This does not affect the originals.")],
    "proxies-card-removed": () => [_("The card was removed before all proxy clips were made.")],
    "proxies-stopped": () => [_("You stopped before this proxy clip was made.")],
    "proxies-unavailable": () => [_("Proxy clips cannot be made on this computer.")],
    "proxy-failed": () => [_("This recording could not be converted. The original is not affected.")],
    "proxy-lacks-track": () => [_("This proxy clip lacks the timecode or some of the sound.")],
    "proxy-lacks-lens": () => [_("This proxy clip lacks the second lens or video track.")],
    "proxy-lacks-lens-and-track": () =>
        [_("This proxy clip lacks the second lens or video track, and also the timecode or some of the sound.")],
    "only-proxies": () => [_("This roll may hold only proxy clips, and not the originals.")],
    "report-incomplete": () =>
        [_("The roll's report is missing, or lacks pictures. The footage is not affected.")],
    "backup-restarted": () =>
        [_("The earlier backup could not be continued, so the card is copied from the beginning.")],
    "backup-unfinished": () => [_("The backup did not finish. Back up the card again.")],
    "other-backup-unfinished": () =>
        [_("Another backup on this computer is unfinished, and may be of this card. Back up its card again.")],
    "backup-unconfirmed": () =>
        [_("Nothing confirms that the whole card was read correctly. Back up the card again.")],
    "not-safe": () => [_("The backup is not safe yet. Do not format the card.")],
    "card-not-pulled": () =>
        [_("The card was not pulled out. Back it up again, and do every step.")],
    "card-not-read": () =>
        [_("The same card was not put in again. Back it up again, and do every step.")],
    "nothing-read-back": () =>
        [_("The disks were not verified, because that would not make this card safe.")],
    "eject-disks": () => [_("Eject each disk before you unplug it, or it may be damaged.")],
    "unplugging-needed": () =>
        [_("On this system, a copy is proved only by a backup in which you unplug the card and the disks.")],
    "unplugging-claimed": () =>
        [_("Safelight cannot check that everything was really unplugged, or that the card is one drive.")],
    "verified-earlier": () => [_("This result relies on an earlier verification.")],
    "none-verified": () =>
        [_("No copy is verified. Different disks that are needed: %s."), "needed"],
    "too-few-verified": () =>
        [_("Different disks with a verified copy: %s. Needed: %s."), "count", "needed"],
    "too-few-connected": () => [_("Nothing was copied: too few disks are plugged in.")],
    "too-few-copies": () =>
        [_("The card is copied only to %s. A safe card needs %s disks."), "keepers", "needed"],
    "brings-all": () => [_("While every disk is here, a raid takes the whole film.")],
    "read-in-place": () =>
        [_("The folder was read twice where it is, perhaps from the computer's memory.")],
    "disks-declared": () =>
        [_("Safelight relies on what was declared about the keepers' disks. It cannot check that.")],
    "disk-seems-shared": () =>
        [_("Some keepers seem to be on one disk. If it fails, all of them are lost.")],
    "disk-shared": () =>
        [_("Keepers on the same disk or server count as one. Add a keeper on another disk.")],
    "disk-unidentified": () =>
        [_("Keepers that do not count, because their disk cannot be identified: %s."), "count"],
    "unplugged-together": () =>
        [_("Some keepers are on one disk, or were unplugged together, so they count as one. Unplug one disk at a time.")],
    "keepers-seem-on-card": () =>
        [_("A keeper seems to be on the card's own disk. Make sure that formatting does not erase it.")],
    "keeper-on-card": () => [_("%s does not count: it is on the same disk as the card."), "keeper"],
    "keeper-left-out": () => [_("%s was left out, as you asked."), "keeper"],
    "keeper-not-pulled": () => [_("%s does not count: its disk was not unplugged."), "keeper"],
    "keeper-not-written": () =>
        [_("%s does not count: part of its copy could not be written in time."), "keeper"],
    "keeper-not-back": () => [_("%s does not count: its disk was not plugged in again."), "keeper"],
    "keeper-not-read-back": () =>
        [_("%s does not count: its disk was not verified to the end."), "keeper"],
    "keeper-unresponsive": () =>
        [_("%s does not count: it is full, or shares a disk with the card or another keeper."), "keeper"],
    "keeper-lost-data": () =>
        [_("%s lost or changed data while it was unplugged. Back up again. If this happens twice, replace the disk."), "keeper"],
    "keeper-holds-key": () =>
        [_("Do not unplug %s: your key is on it. For this disk to count, move Safelight and the key to a separate USB stick."), "keeper"],
    "keeper-too-small": () =>
        [_("%s has too little free space for this card. Delete nothing from it."), "keeper"],
    "card-not-cleared": () =>
        [_("The card is not overwritten. Its footage can still be recovered.")],
    "card-written-to": () =>
        [_("Something wrote to the card during the backup. Check that no keeper or key is on it, and back it up again.")],
    "disks-full": () => [_("The disks have no room for this card.")],
    "disks-of-two-sets": () =>
        [_("These disks belong to another set: %s. Plug in more of these: %s."), "others", "wanted"],
    "kit-revoked": () =>
        [_("The card was copied, but this kit is blocked. The film leaves out its cards.")],
    "set-full": () =>
        [_("The card was copied, but the film continues on new disks. It leaves out this copy.")],
    "locker-stolen": () =>
        [_("Nothing was copied. A key of the film may be stolen, and the thief could read this card.")],
    "late-news": () =>
        [_("Nothing was copied, because these disks have news about the film. Leave the disks plugged in, and try again.")],
    "kit-out-of-date": () => [_("Call the film's administrator for a new kit.")],
    "notice-not-written": () =>
        [_("The disk %s cannot warn a crew that has an old kit. If a crew still uses it, call them."), "keeper"],
    "kit-disks-absent": () =>
        [_("None of this kit's disks is plugged in. A new set of disks needs the new kit.")],
    "holdings-unknown": () =>
        [_("It is unknown which rolls each disk holds. Check that under Keepers, with the film's key.")],
    "packing-list-unsaved": () =>
        [_("This kit cannot update a disk with this roll, or put it into parcels. The film's key can.")],
};
