// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sentences about restoring footage, and parcels.

import { _ } from "../../common/language";
import { type Sentences } from "../core/messages";

export const FOOTAGE_SENTENCES: Sentences = {
    "file-failed": () => [_("%s was not saved."), "file"],
    "files-failed": () => [_("Files that were not saved: %s. All others were saved."), "count"],
    "rolls-not-restored": () => [_("Not everything is saved yet")],
    "restored-list-failed": () =>
        [_("Your key cannot remember which rolls are saved, so they may be offered again.")],
    "file-unreadable": () => [_("A part of %s cannot be read."), "file"],
    "name-not-storable": () =>
        [_("This disk cannot store some files, such as %s. Save them to a Linux disk."), "file"],
    "file-too-large": () => [_("A file is too large for this disk. Use a disk with exFAT.")],
    "restored-as": () =>
        [_("This disk cannot store the name %s. The file is saved as %s."), "file", "name"],
    "browser-renamed": () =>
        [_("The browser does not allow the name %s. The file is saved as %s."), "file", "name"],
    "files-renamed": () =>
        [_("Files and folders that were saved under another name: %s."), "count"],
    "no-proxy": () => [_("There is no proxy clip for %s."), "file"],
    "no-proxies": () => [_("This footage has no proxy clips. Save the originals instead.")],
    "roll-unreadable": () => [_("Roll %s cannot be read completely."), "roll"],
    "roll-incomplete": () =>
        [_("Roll %s is incomplete. Look for a later roll of its card, or back up the card again."), "roll"],
    "not-uploaded": () =>
        [_("Some footage has not reached the keepers. Ask the crew to send the waiting data.")],
    "roll-salvaged": () =>
        [_("Roll %s is damaged beyond repair, but could still be read. Save the whole roll now, and back up that folder."), "roll"],
    "roll-same-name": () =>
        [_("Roll %s has the same name, and may have more files of this card."), "roll"],
    "sound-without-wav": () =>
        [_("%s was saved, but no WAV file for syncing could be made from it here."), "file"],
    "sounds-without-wav": () =>
        [_("Sound files that were saved without a WAV file for syncing: %s."), "count"],
    "roll-misread": () =>
        [_("A roll differs from its card. Use a later roll of that card, or back it up with another reader.")],
    "good-roll-used": () =>
        [_("Roll %s differs from its card, so %s is used instead."), "roll", "name"],
    "roll-given-up": () =>
        [_("A roll was given up as lost. If you have its card, back it up again.")],
    "roll-untrusted": () => [_("A roll is unconfirmed or blocked. A thief may have written it.")],
    "roll-left-out": () =>
        [_("Roll %s is unconfirmed, and was left out. Your crew or a thief wrote it."), "roll"],
    "roll-blocked": () => [_("Roll %s is blocked, and was left out."), "roll"],
    "roll-has-namesake": () =>
        [_("Several rolls are called %s, and a thief may have written one. Watch each of them."), "roll"],
    "roll-name-shared": () =>
        [_("Several rolls are called %s, and a thief may have written one. Watch each of them."), "roll"],
    "untrusted-rolls-skipped": () =>
        [_("Unconfirmed or blocked rolls that were left out: %s."), "count"],
    "footage-not-found": () => [_("This footage was not found at the connected keepers.")],
    "no-rolls": () => [_("No card has been backed up yet.")],
    "cut-unusable": () =>
        [_("No clip of this film was found in the edit file. Export the timeline as XML or EDL.")],
    "cut-scanned": () =>
        [_("Clips may be missed in this kind of edit file. Export the timeline as XML or EDL.")],
    "cut-not-utf8": () =>
        [_("Some names in the edit file cannot be read, so their clips may be missed. Save the file again as UTF-8.")],
    "clips-missing": () =>
        [_("Some clips of the edit were not found. Check whether they were renamed.")],
    "clips-doubtful": () =>
        [_("Some clips may be from another card. Check them when you relink.")],
    "too-much-to-encrypt": () =>
        [_("This is too much for the recipient's page. Choose fewer or smaller clips.")],
    "parcels-folder": () =>
        [_("Parcels cannot go onto a card, into a keeper, or beside your key. Choose an empty folder somewhere else.")],
    "parcels-beside-key": () =>
        [_("%s seems to be a key or kit, which must not travel with parcels. Choose another place."), "file"],
    "courier-beside-clip": () =>
        [_("The courier would also carry %s, which is not encrypted. Choose an empty disk."), "file"],
    "parcels-place-unreadable": () =>
        [_("%s cannot be read, and may hold a key. Choose another place."), "file"],
    "parcels-near-key": () =>
        [_("A courier must never carry a key or a recovery phrase together with parcels.")],
    "parcels-on-keeper": () =>
        [_("The parcels go onto the disk of %s, and may leave no space for the next card."), "keeper"],
    "parcels-beside-clips": () =>
        [_("This disk also holds clips that are not encrypted. If it is a card, or somebody will carry it, use another disk.")],
    "parcels-new-series": () =>
        [_("A new series of parcels begins. Rolls that were sent before may be packed again.")],
    "parcels-record-damaged": () => [_("The list of earlier parcels cannot be read.")],
    "parcels-verified-again": () =>
        [_("Everything is verified again, and earlier parcels may be needed.")],
    "parcels-downloading": () =>
        [_("The connected disks lack some data, so it is downloaded from %s."), "keeper"],
    "parcels-continue": () =>
        [_("This disk continues the courier's earlier disks, which must arrive too.")],
    "parcel-unknown": () =>
        [_("This computer and key made no parcel with that number. Ask the receiver for the numbers again.")],
    "never-packed": () => [_("Some of this was never packed, so it cannot be made again. Go back, and pack new parcels.")],
    "small-budget": () => [_("This amount is too small for the next parcel. Choose a larger one.")],
    "not-all-packed": () => [_("Not everything could be packed.")],
    "roll-needs-disks": () =>
        [_("The connected disks hold too little of roll %s. Plug in the other disks, and try again."), "roll"],
    "keepers-not-packed": () =>
        [_("Data that only these keepers hold is not in the parcels: %s. Connect them, and try again."), "keepers"],
    "later-rolls-unlisted": () =>
        [_("These keepers may hold more rolls: %s. Connect them, if you still have them."), "keepers"],
    "no-packing-list": () =>
        [_("This kit cannot put all of the footage into parcels here. The film's key can.")],
    "earlier-kit": () =>
        [_("Rolls of an earlier kit, or of another one, may be waiting. Send them with that kit, or with the film's key.")],
    "roll-not-packed": () => [_("Roll %s is not packed."), "roll"],
    "arrival-code-mistyped": () =>
        [_("The code %s has a mistake, so nothing was recorded. Ask for its ten digits again."), "name"],
    "arrival-code-unknown": () =>
        [_("This key knows no roll with the code %s. Check its digits, or open the kit or key that sent the roll."), "name"],
    "nothing-arrived": () =>
        [_("This message reports no roll as arrived. If it asks for parcels, go back and choose “Make lost parcels again”.")],
    "arrival-code-missing": () =>
        [_("This has no code. A code has ten digits, and only the receiver sees it. A roll's number is not enough.")],
    "rolls-not-whole": () => [_("Some rolls are not complete on these disks.")],
    "message-old": () =>
        [_("A newer message was entered already, so ask the receiver for a new one.")],
    "message-from-here": () =>
        [_("This message counts a disk that was seen here or marked as lost. Once the disks are abroad, ask the receiver for a new message.")],
    "message-counts-lost": () =>
        [_("This message counts “%s”, which is marked as lost. Ask the receiver for a message without it."), "keeper"],
    "message-foreign": () =>
        [_("This message belongs to another film or was changed, so ask for it again as a file.")],
    "cut-request-cut-off": () =>
        [_("The editor's request is cut off, so ask for the message as a file.")],
    "cut-request-mistyped": () =>
        [_("The editor's request has a mistake, so ask for the message as a file.")],
    "cut-request-old": () => [_("This request is old, and the editor's newer one stays in force.")],
    "cut-request-other-film": () => [_("The editor's request is for another film.")],
    "cut-request-newer": () => [_("The editor's request needs a newer version of Safelight.")],
    "cut-request-arrived": () =>
        [_("The editor asks for roll %s, which counts as arrived. Tick it to send it anyway."), "roll"],
    "cut-request-lost": () =>
        [_("The editor's request is no longer stored here. Enter the last message again.")],
    "cut-request-failed": () =>
        [_("The request for the originals could not be stored with your key.")],
    "awaited-cut-lost": () =>
        [_("Your request for originals is no longer stored here. Choose the cut again.")],
    "roll-skipped": () =>
        [_("Roll %s was not completely packed here, and will now be skipped. Make sure that it has really arrived."), "roll"],
    "roll-sent-again": () =>
        [_("Roll %s no longer counts as arrived, because you are sending it."), "roll"],
    "inside-parcels": () =>
        [_("This folder is inside the parcels' folder, where others may delete it. Choose another one.")],
    "parcels-in-archive": () =>
        [_("%s is an archive. If it contains parcels, extract it into the same folder, and try again."), "file"],
    "series-skipped": () =>
        [_("Series %s is skipped: it belongs to another film, or its first parcels have not come. Keep its parcels."), "name"],
    "parcel-damaged": () => [_("Parcel %s is damaged, or not fully downloaded yet."), "file"],
    "parcel-altered": () =>
        [_("Parcel %s was altered, or a disk of the sender is failing. Tell the sender."), "file"],
    "received-damaged": () =>
        [_("Data that was received earlier is lost or damaged. Check that disk, and receive the parcels again.")],
    "parcels-missing": () => [_("Not all parcels are here yet. Wait for them, or ask the sender.")],
    "rolls-continue": () =>
        [_("Every announced parcel has come. The rest of the footage comes when the sender packs it.")],
    "parcels-not-downloaded": () =>
        [_("Files that are not downloaded completely: %s, such as %s. Download them with the cloud service's app or the browser, and try again."), "count", "file"],
    "parcels-not-ready": () =>
        [_("Some parcels must be downloaded or extracted first. If that fails, remove their files and try again, to get the numbers for the sender.")],
    "no-key-abroad": () =>
        [_("Rolls that no key known here opens: %s. Ask the administrator to give you access to them, with the sender's disks plugged in. The next parcels then bring the key."), "count"],
    "parcels-partial": () => [_("The parcels have brought only part of the film so far.")],
    "not-in-parcels": () =>
        [_("Some of this footage has not come in parcels. Ask the sender for it.")],
    "clips-need-key": () =>
        [_("Single clips can be sent only from footage that is unlocked here. Send the whole roll instead.")],
    "parcels-unverified": () =>
        [_("Some parcels cannot be verified yet. Keep them, and ask the sender to send again from another disk.")],
    "parcels-unreadable": () => [_("Some parcels could not be read.")],
    "no-parcels": () => [_("This folder has no parcels of this film. Choose another folder.")],
    "parcels-not-received": () => [_("The footage is still in the parcels. Receive them next.")],
    "received-is-no-keeper": () =>
        [_("The copy from parcels can be read, but does not count as a keeper.")],
    "received-may-help": () =>
        [_("The copy from parcels may have the missing data. Bring each keeper up to date before you give anything up.")],
    "received-not-copied": () =>
        [_("Some of what came in parcels is not at the keepers yet. To copy it there, update each disk.")],
    "received-gone": () => [_("The disk with the copy from parcels is not connected.")],
    "received-too-many": () =>
        [_("There are too many folders of received parcels, so the oldest is no longer read.")],
};
