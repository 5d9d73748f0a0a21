// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sentences about disks, files and this computer.

import { _ } from "../../common/language";
import { type Sentences } from "../core/messages";
import { world } from "../core/world";

export const SYSTEM_SENTENCES: Sentences = {
    "disk-full": () => [_("The disk is full. Use a disk with more free space.")],
    "disk-gone": () => [_("The disk is not connected. Plug it in.")],
    "erase-not-empty": () =>
        [_("It is not empty: it has %s. Safelight deletes nothing. If you no longer need what is there, format it first."), "file"],
    "erase-hidden-data": () =>
        [_("It has hidden data, such as an unfinished clip. If you no longer need what is there, format it first.")],
    "erase-not-top": () => [_("Choose the top folder of a card or disk.")],
    "erase-partitions": () =>
        [_("The disk has another partition. If you need nothing on any of them, format it with one partition.")],
    "erase-file-system": () =>
        [_("Its current format would keep some of the old data. Format it as exFAT first.")],
    "erase-locked": () => [_("It can only be read. Check the lock switch on the card and on its adapter.")],
    "erase-busy": () => [_("It is being erased already.")],
    "erase-not-full": () => [_("It could not be filled. Format it, close other programs, and try again.")],
    "erase-too-small": () =>
        [_("Much less fits on it than its label says. If you typed the size correctly, format it with one partition, and try again.")],
    "erase-stopped": () => [_("You have stopped the work. Choose the card or disk again to continue.")],
    "erase-pulled": () => [_("It was pulled out too early. Plug it in, and choose it again to continue.")],
    "erase-counterfeit": () =>
        [_("It does not return what was written. If you pulled it out without ejecting it, try again. Otherwise do not use it, and destroy it if it held footage.")],
    "not-found": () => [_("A file or folder was not found. Check that its disk is plugged in.")],
    "read-only": () => [world.choosesDisks
        ? _("The disk is read-only: do not format it, but check its lock switch, or on a Mac replace it with an exFAT disk.")
        : _("The disk is read-only. Check its lock switch if it has one, or use another disk.")],
    "read-only-mac": () =>
        [_("The disk is formatted for a Mac, so Linux can only read it. Use a disk formatted as exFAT.")],
    "read-only-format": () =>
        [_("The disk has a format that can only be read. Use a disk formatted as exFAT.")],
    "read-only-ntfs": () =>
        [_("This NTFS disk is read-only. Repair it on Windows and eject it there, or use another disk.")],
    "read-only-errors": () =>
        [_("The disk is read-only, perhaps after an error. Repair it with the computer's disk utility, and plug it in again.")],
    "no-permission": () =>
        [_("This computer does not allow access to the folder. Allow it, or choose another folder.")],
    "io-error": () =>
        [_("The disk reported an error. Check its cable, and repair it with the computer's disk utility.")],
    "no-hard-links": () =>
        [_("This computer cannot store files safely on this disk. Use another disk or computer.")],
    "disk-ntfs": () =>
        [_("This disk uses NTFS, which can break if it is unplugged during a write. A disk with exFAT is safer.")],
    "disk-driver": () =>
        [_("This computer's driver for the disk is unreliable. Use another disk or computer.")],
    "disk-built-in": () =>
        [_("A built-in disk cannot be unplugged, so it does not count for “safe to format”.")],
    "disk-not-physical": () =>
        [_("This may be a cloud drive that uploads its files. Use a USB disk.")],
    "disk-not-open": () =>
        [_("The disk is plugged in, but not open. Open it in the file manager.")],
    "folder-in-memory": () =>
        [_("This folder is in memory, and is lost when the computer is switched off. Use a disk.")],
    "folder-in-cloud": () =>
        [_("A cloud service syncs this folder, so others may read or delete it. Use a USB disk.")],
    "place-has-keeper": () =>
        [_("That disk holds a keeper, and must hold only encrypted data. Choose another disk.")],
    "place-has-parcels": () =>
        [_("That disk holds parcels, which other people carry or upload. Choose another disk, or delete the parcels if you have received them.")],
    "place-is-card": () =>
        [_("That seems to be a camera card. Choose another disk. If it is no card, move the camera's files and folders into a new folder.")],
    "keeper-beside-private": () =>
        [_("That disk holds %s. No key or unencrypted clip may travel with a keeper. Choose an empty disk."), "file"],
    "folder-not-empty": () =>
        [_("This folder is already in use. Choose an empty folder, or another disk.")],
    "file-exists": () =>
        [_("%s already exists, and is not overwritten. Move it away, or choose another place."), "file"],
    "file-in-use": () => [_("Another program is using the files. Close it, and try again.")],
    "busy": () => [_("Safelight is already working on this. Try again when it has finished.")],
    "out-of-memory": () =>
        [_("There is too little free memory. Close other programs, and try again.")],
    "swap-unencrypted": () =>
        [_("This computer may leave keys or footage from its memory on its disk. Turn on disk encryption.")],
    "no-helper": () =>
        [_("A part of Safelight is missing or does not start. Install Safelight again.")],
    "no-sandbox": () =>
        [_("This system lacks a protection that Safelight uses. A newer Linux has it.")],
    "newer-version": () => [_("This needs a newer version of Safelight.")],
    "no-fuse": () =>
        [_("This computer cannot play clips directly. Save the roll to a disk, and play it from there.")],
    "bad-name": () =>
        [_("Type a short name of letters and digits, without symbols such as / = , ~")],
    "text-too-long": () => [_("The text is too long. Shorten it.")],
    "name-taken": () =>
        [_("The name %s, or a very similar one, is already in use. Choose another name."), "name"],
    "limit-reached": () => [_("The limit is reached, so no more can be added.")],
    "disk-test-failed": () => [_("The disk did not pass the test. Try another disk or reader.")],
    "disk-test-unknown": () =>
        [_("The test could not be completed. Plug in the disk, and test it again.")],
    "test-folder-left": () => [_("You can delete the test folder %s from the disk."), "file"],
    "empty": () => [_("The file or text is empty.")],
};
