// SPDX-License-Identifier: GPL-3.0-or-later
//
// The window's part of the parcels screens: a connected disk, or the user's own folder.

import { _ } from "../common/language";
import { back, choice, field, form, submit, typed } from "../ui/core/controls";
import {
    blankDisks, diskNote, diskPicture, editingDisks, holdsClipsNote, shelfOf,
} from "../ui/core/disks";
import { big, heading, soft, wrong } from "../ui/core/parts";
import { bytesOf } from "../ui/core/paths";
import { type Back, draw, question, type View } from "../ui/core/screen";
import { type Disk, world } from "../ui/core/world";
import { holdsParcels } from "../ui/parcels/dropped";
import { type ParcelsHost } from "../ui/parcels/host";
import { unmountedDisks } from "../ui/shoot/disk_trouble";

/** @param refusal why a disk cannot be chosen, if it cannot */
export function choosePlace(screen: string, view: View, offersComputer: boolean,
    refusal: (disk: Disk) => string | false = () => false, disks = blankDisks) {
    return question<string | Back>(screen, (done) => [view(),
        offersComputer && world.person !== "" && choice("here", "laptop", _("On this computer"),
            _("In your personal folder."), () => done(world.person)),
        shelfOf(disks().map((disk) => refusal(disk) ? diskPicture(disk, refusal(disk))
            : diskPicture(disk, holdsClipsNote(disk) || diskNote(disk),
                { onclick: () => done(disk.path) }))),
        soft(_("A disk appears here when you plug it in.")), unmountedDisks(), back(done)]);
}

/** The name can be changed, because a desktop may translate "Downloads". */
export async function chooseSource(view: View): Promise<string | Back> {
    let refused = false;
    const check = (done: (path: string) => void) => {
        const names = typed("source").trim().split(/[\\/]/);
        refused = names.some((one, i) => one === ".." || one.includes(":") || (!one && !i));
        return refused ? draw() : done(world.person + "/" + bytesOf(names.join("/")));
    };
    return question<string | Back>("parcels-source", (done) => [view(),
        shelfOf(world.disks.filter((disk) => !disk.trouble)
            .map((disk) => diskPicture(disk, "", { onclick: () => done(disk.path) }))),
        world.person !== "" && form("source-form", () => check(done),
            field("source", _("On this computer: the name of a folder in your personal folder"),
                { value: "Downloads", required: true }),
            wrong(refused && _("Type only the folder's name.")), submit(_("Use this folder"))),
        unmountedDisks(), back(done)]);
}

/** Gives only the first entries, which is enough here. */
async function* listEntry(folder: FileSystemEntry) {
    const entries = await new Promise<FileSystemEntry[]>((done, fail) =>
        (folder as FileSystemDirectoryEntry).createReader().readEntries(done, fail));
    for (const one of entries)
        yield one.isDirectory ? one
            : new Promise<File>((done, fail) => (one as FileSystemFileEntry).file(done, fail));
}

/** It uses no handle, because Chromium refuses one for "Downloads". */
async function examineFolder(item: DataTransferItem) {
    const entry = item.webkitGetAsEntry();
    return entry && await holdsParcels(entry, listEntry) ? { folder: entry.name } : undefined;
}

export const parcelsHost: ParcelsHost = {
    chooseOutbox: (view, courier) => choosePlace("parcels-outbox", view, !courier),
    chooseSource, examineFolder,
    takeDropped: () => chooseSource(() => [heading(_("Where are the parcels?")),
        big(_("You have dropped parcels. The browser does not say where they are, so choose their folder or disk."))]),
    mayHaveStore: () => world.disks.every((disk) => disk.keepers === 0),
    findStore: async () => {},
    chooseStore: (view, source) => choosePlace("parcels-store", view, true,
        (disk) => disk.path === source && _("holds the parcels"), editingDisks),
    storeFolder: "received", // as in src/programs/web/job_table.c
    noteReceived: async () => {}, // The key folder remembers the place.
};
