// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sentences about keepers and the journal.

import { _ } from "../../common/language";
import { type Sentences } from "../core/messages";

export const KEEPERS_SENTENCES: Sentences = {
    "keeper-failed": () => [_("%s has a problem."), "keeper"],
    "keeper-unreachable": () => [_("%s cannot be reached."), "keeper"],
    "disk-blank": () =>
        [_("Was %s erased? The disk in its place has none of its data. If it was, choose it under Keepers, and stop counting it."), "keeper"],
    "disk-not-gone": () => [_("%s is connected. Check that you chose the right keeper."), "keeper"],
    "server-unannounced": () =>
        [_("These disks do not know of the server yet: %s. Update them before anybody exports testimony."), "keepers"],
    "keeper-refuses": () => [_("%s cannot store data."), "keeper"],
    "keeper-spooled": () =>
        [_("Data for %s is waiting on this computer. Send it when that keeper works again."), "keeper"],
    "recovery-not-at-keepers": () =>
        [_("Your recovery phrase may not work yet with these keepers: %s. Connect each beside an up-to-date keeper, and update it under Keepers."), "keepers"],
    "grant-not-at-keepers": () =>
        [_("These keepers do not have one person's access yet: %s. Connect each beside an up-to-date keeper, and update it under Keepers."), "keepers"],
    "keepers-unconfirmed": () =>
        [_("Some keepers are unconfirmed. Say which are yours in Open questions, under People. Then try again.")],
    "undecided-not-copied": () =>
        [_("Some unconfirmed work was not copied. See Open questions, under People. Then try again.")],
    "keeper-missing": () => [_("%s lacks some data. Bring it up to date under Keepers."), "keeper"],
    "keeper-needs-update": () => [_("Bring the keeper %s up to date."), "keeper"],
    "keeper-damaged": () => [_("%s has damaged data. Repair it under Keepers."), "keeper"],
    "keeper-worn-out": () => [_("%s damages data again and again. Replace it."), "keeper"],
    "keeper-not-repaired": () => [_("%s could not be repaired."), "keeper"],
    "keeper-not-writable": () =>
        [_("%s needs repair, but this key may not write there. Ask the administrator."), "keeper"],
    "keeper-unverified": () =>
        [_("The copy at %s is not fully verified. Verify it under Keepers, with the film's key."), "keeper"],
    "keeper-unknown-files": () =>
        [_("Some files at %s cannot be read, and may be damaged. If a disk is away, repair again with it."), "keeper"],
    "keeper-cached": () =>
        [_("The copy at %s is not proved: it may have been read from memory instead of the disk."), "keeper"],
    "copy-cached": () => [_("This computer cannot prove that the data has reached the disk.")],
    "copy-differs": () =>
        [_("The stored data differs from what was written. The disk may be failing.")],
    "keeper-stalled": () => [_("No data is reaching %s. Safelight is still trying."), "keeper"],
    "keeper-login-failed": () =>
        [_("The credentials for %s do not work. Get new ones from its operator or the administrator."), "keeper"],
    "server-may-have-news": () =>
        [_("%s refuses your credentials. If they were changed after an arrest, a thief's rolls may look trusted here. Enter the new ones under Keepers."), "keeper"],
    "no-write-credentials": () =>
        [_("This kit cannot write to %s. Enter that server's credentials under Keepers, and make another kit."), "keeper"],
    "credentials-unchanged": () =>
        [_("The new credentials for %s failed the test. Nothing was changed."), "keeper"],
    "credentials-shared": () =>
        [_("Everybody has the same account at %s. Whoever takes a computer on set may be able to delete the data there."), "keeper"],
    "keeper-added": () =>
        [_("The administrator added the keeper %s at %s. If you did not expect this, first ask a colleague whether the administrator is safe."), "keeper", "address"],
    "keeper-moved": () =>
        [_("The administrator changed %s to %s. If you did not expect this, first ask a colleague whether the administrator is safe."), "keeper", "address"],
    "keepers-changed": () =>
        [_("Keepers were added or moved. If you expected this, try again. If not, call the administrator. If the administrator may be arrested, call a trustee instead.")],
    "keeper-cancelled": () =>
        [_("%s is unconfirmed or blocked, and gets no data: a thief may have added it."), "keeper"],
    "keeper-cancelled-kits": () =>
        [_("%s is unconfirmed or blocked: a thief may have added it. If it is not yours, replace the kits that still write to it."), "keeper"],
    "cancelled-keeper-unused": () =>
        [_("It gets no data and is not counted. Kits that have it must be replaced.")],
    "keeper-move-cancelled": () =>
        [_("The move of %s is cancelled, so its address is again %s. Kits that have the cancelled address must be replaced."), "keeper", "address"],
    "keeper-unused": () =>
        [_("This key does not use the keeper %s. Tell the administrator."), "keeper"],
    "disk-not-searched": () =>
        [_("A connected disk may belong to this film, but cannot be read.")],
    "keepers-unused": () =>
        [_("An added keeper is untrusted or conflicts with another, and is not used. Call the administrator. If the administrator may be arrested, call a trustee instead.")],
    "keeper-address-differs": () =>
        [_("Other computers may look for %s in another folder than this one does."), "keeper"],
    "keeper-files-moved": () =>
        [_("%s has moved or unexpected files. Do not delete them: they may hold footage."), "keeper"],
    "keeper-not-downloaded": () =>
        [_("Files of %s are not fully downloaded. Make the sync program download the whole folder."), "keeper"],
    "keeper-duplicated": () =>
        [_("Two folders are copies of the same keeper. Unplug one of them.")],
    "keeper-still-answers": () =>
        [_("%s is marked as lost, but it is connected. Check that you chose the right keeper."), "keeper"],
    "lost-keeper-needed": () =>
        [_("Some data is only at a keeper that is marked as lost. Leave it connected, and bring the other keepers up to date.")],
    "keeper-away-at-revocation": () =>
        [_("%s is not connected. Work by %s that only this keeper has will be unconfirmed."), "keeper", "name"],
    "keeper-renamed": () =>
        [_("%s is the renamed folder of %s. To use it, give it this name: %s"), "file", "keeper", "wanted"],
    "keeper-perhaps-renamed": () =>
        [_("If %s is the renamed folder of %s, give it this name: %s"), "file", "keeper", "wanted"],
    "wrong-keeper-folder": () =>
        [_("This folder does not have that keeper's data. Choose another disk.")],
    "place-taken": () => [_("This place already holds a keeper or your key. Choose another disk.")],
    "too-few-keepers": () => [_("Too few keepers remain. Add a keeper first.")],
    "no-keeper-reachable": () =>
        [_("No keeper is reachable. Plug in their disks, or check the network.")],
    "too-few-reachable": () =>
        [_("Too few keepers are reachable. Plug in their disks, or check the network.")],
    "connect-keepers": () => [_("Connect these keepers, and try again: %s."), "keepers"],
    "news-lost": () =>
        [_("An arrest or a withdrawal of consent may be recorded only at %s. Connect them, or see “Check for lost records” under Keepers."), "keepers"],
    "news-may-be-missing": () =>
        [_("Some keepers did not answer, so recent rolls or the loss of a key may be unknown here.")],
    "unreachable": () => [_("The keeper is not connected.")],
    "no-connection": () => [_("The connection to the server failed. Check the network.")],
    "server-limit": () =>
        [_("The provider's limit is reached. Try again later, or raise the limit at the provider.")],
    "server-refuses": () =>
        [_("The server refuses access. Check the account and its password or key at the provider.")],
    "data-refused": () =>
        [_("A server refuses to return this data for now.")],
    "server-untrusted": () => [_("The server's identity cannot be confirmed. Ask its operator.")],
    "data-waiting": () =>
        [_("Some data is still waiting on this computer. Connect the keepers, and send the waiting data.")],
    "spool-in-memory": () =>
        [_("Data that waits for a keeper is lost when this computer is switched off. Send the waiting data first.")],
    "cannot-rebuild": () =>
        [_("The connected keepers have too little intact data. Connect the others, and keep the card if you have it.")],
    "copy-forged": () =>
        [_("The keepers disagree, so a copy may be forged. Delete nothing. If the film is not yours, tell its owner.")],
    "health-not-good": () => [_("Some stored data is still unverified, at risk or damaged.")],
    "not-beyond-repair": () =>
        [_("Nothing was given up, because a repair may still work. Connect the keepers that may have this data, and repair.")],
    "journal-incomplete": () =>
        [_("The connected keepers lack part of the film's journal. If you still have others, connect them, and repair.")],
    "journal-untrusted": () =>
        [_("The film's journal has untrusted entries. Somebody may have misused a key. Tell the administrator. If the administrator may be arrested, call a trustee instead.")],
    "journal-too-large": () =>
        [_("The film's journal is too large to check completely. Tell the administrator.")],
    "keepers-linkable": () =>
        [_("Each keeper holds a whole encrypted copy. Whoever compares two of them can tell that they belong together.")],
    "update-unrecorded": () => [_("The update cannot be recorded beside your key or kit.")],
    "update-unplugged": () => [_("%s was unplugged. Plug it in, and update again."), "keeper"],
    "update-needs-member": () =>
        [_("%s still lacks some of roll %s. Update it under Keepers, with the film's key."), "keeper", "roll"],
    "update-source-damaged": () =>
        [_("%s still lacks some of roll %s, which is damaged on the connected disks. Update it from another disk."), "keeper", "roll"],
    "update-copy-damaged": () =>
        [_("Roll %s is damaged or incomplete on %s. Update that disk again."), "roll", "keeper"],
    "counterfeit": () =>
        [_("Disk %s is counterfeit or broken: it overwrites older footage. Replace it."), "keeper"],
    "update-no-room": () =>
        [_("%s is too full to be updated. Delete nothing from it. The administrator can replace it with a larger disk."), "keeper"],
    "no-set-to-close": () => [_("Plug in a disk of the newer set too.")],
    "set-still-open": () =>
        [_("The older set of disks is not closed yet. The administrator closes it under Keepers.")],
    "set-too-small": () => [_("A new set needs at least %s disks."), "count"],
    "set-prepared": () =>
        [_("A new set of disks is already prepared. Plug in its disks, and back up the next card.")],
    "set-disks-waiting": () => [_("The new set is not complete yet. Plug in %s."), "keeper"],
    "new-keeper-too-small": () =>
        [_("%s is too small for the earlier rolls. Use a larger one."), "keeper"],
    "fill-leaves-no-room": () =>
        [_("The earlier rolls would fill %s. For more room, click “The disks are full” under Keepers."), "keeper"],
    "set-disks-smaller": () =>
        [_("These disks are smaller, and limit the whole set: %s."), "keepers"],
    "set-not-checked": () =>
        [_("Rolls not checked, because their disks are not connected: %s."), "count"],
    "only-copy-elsewhere": () =>
        [_("%s may hold the only copy of some rolls. Before it returns to the set, take the new disk and your key to it, and update the new disk there."), "keeper"],
};
