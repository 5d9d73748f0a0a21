// SPDX-License-Identifier: GPL-3.0-or-later
//
// Footage in the window: a clip plays from `safelight mount`, and is saved to a disk that is
// plugged in.

import { _ } from "../common/language";
import { type Answer } from "../ui/core/answers";
import { back } from "../ui/core/controls";
import {
    blankDisks, diskOf, diskPicture, editingDisks, holdsClipsNote, holdsKey, shelfOf,
} from "../ui/core/disks";
import { host } from "../ui/core/host";
import { answerOf, begin, type Begun, ending } from "../ui/core/jobs";
import { type Key } from "../ui/core/keys";
import { big, heading, wrong } from "../ui/core/parts";
import { bytesOf, nameOf, systemPath } from "../ui/core/paths";
import { whyNotPrivate } from "../ui/core/private_place";
import { type Back, BACK, moment, pause, question, type View, within } from "../ui/core/screen";
import { sessionState } from "../ui/core/session";
import { amount, say } from "../ui/core/text";
import { type Disk, world } from "../ui/core/world";
import { type ClipSource, type FootageHost } from "../ui/footage/host";
import { type StoredFile } from "../ui/footage/reader";
import { notEncrypted, type SaveRequest } from "../ui/footage/save";
import { unmountedDisks } from "../ui/shoot/disk_trouble";
import { encryptClip } from "./footage_encrypt";

/** The mount ends when the user leaves the library. */
const mountState =
    sessionState((): { begun?: Begun<"mount">, ended?: Promise<Answer> } => ({}));

/** Neither on a card, nor beside the film's own shards. */
export function plainDisks() {
    return blankDisks().filter((disk) => disk.keepers === 0);
}

async function ticketFor(file: StoredFile): Promise<ClipSource> {
    const mount = mountState(), { begun } = mount;
    if (begun === undefined)
        return { obstacle: "no-mount" };
    for (; ; await pause(100)) {
        const { status, text } = await within(host.post("/ticket",
            { run: begun.run, path: btoa(file.path) }));
        if (status === 200)
            return { address: "/ticket/" + answerOf<{ ticket: string }>(text).ticket };
        if (status !== 202)
            return { obstacle: "failed",
                answer: status === 410 ? await (mount.ended ??= ending(begun)) : { exit: 6 } };
    }
}

function destinationNote(disk: Disk, { bytes }: SaveRequest) {
    return world.keys.some((key) => key.disk?.path === disk.path) ? _("already holds a key")
        : holdsClipsNote(disk) ||
            ((disk.free_bytes ?? Infinity) < bytes && _("too small for all of it"));
}

function askDisk(request: SaveRequest, problem?: View) {
    const disks = () => editingDisks().filter((disk) => disk.keepers === 0);
    return question<Disk | Back>("save", (done) => [
        heading(disks().length > 0 ? say(_("Choose a disk for %s"), request.title())
            : _("Plug in a disk to save the footage on")),
        big(say(_("This needs %s of free space."), amount(request.bytes))), notEncrypted(),
        request.note?.(), wrong(problem?.()),
        // A disk with little space may already hold most of an interrupted save.
        shelfOf(disks().map((one) => holdsKey(one) && request.job === "restore-film"
            ? diskPicture(one, _("already holds a key"))
            : diskPicture(one, destinationNote(one, request), { onclick: () => done(one) }))),
        unmountedDisks(), back(done)]);
}

async function askDestination(request: SaveRequest, _key: Key, earlier?: Disk) {
    for (let disk = earlier ?? await askDisk(request); disk !== BACK;) {
        moment();
        const problem = await whyNotPrivate(disk);
        if (!problem)
            return disk;
        disk = await askDisk(request, problem);
    }
    return BACK;
}

export const footageHost: FootageHost = {
    async open(key) {
        if (!world.noMount)
            mountState().begun = await within(begin("mount", {}, key));
    },
    close() {
        const mount = mountState(), { begun } = mount;
        if (begun?.run)
            host.post("/stop", { run: begun.run }).then(() => ending(begun));
        mount.begun = mount.ended = undefined;
    },
    isPrivate: true, // The server starts the browser so.
    fetch: ticketFor,
    fetching: () => big(_("One moment.")),
    async isReachable(address) {
        const comes = (Range: string) => fetch(address, { headers: { Range } })
            .then((reply) => reply.arrayBuffer().then(() => reply.ok)).catch(() => false);
        return await comes("bytes=0-65535") && await comes("bytes=-65536");
    },
    destination: askDestination,
    afterSave: () => [],
    shownPath(path) {
        const bytes = bytesOf(path), disk = diskOf(bytes);
        const top = disk?.path ?? world.person;
        return world.drives.length > 0 || !bytes.startsWith(top) ? systemPath(path)
            : [disk?.name ?? _("In my home folder"),
                ...bytes.slice(top.length).split("/").filter(Boolean).map(nameOf)].join(" / ");
    },
    mayAsk: async () => true,
    encryptClip,
};
