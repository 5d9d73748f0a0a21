// SPDX-License-Identifier: GPL-3.0-or-later
//
// Footage in the app: a clip plays from memory or from its saved copy, and is saved to a folder
// that the user chooses.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { back } from "../ui/core/controls";
import { host } from "../ui/core/host";
import { begin, type Begun, ending, progressOf } from "../ui/core/jobs";
import { type Key } from "../ui/core/keys";
import { useChrome } from "../ui/core/navigation";
import { big, heading, soft, warning, wrong } from "../ui/core/parts";
import { mayWriteBlobsToDisk } from "../ui/core/private_window";
import { nameOf } from "../ui/core/paths";
import { jobRow, timeLeft } from "../ui/core/progress";
import { type Back, BACK, moment, question, type View, within } from "../ui/core/screen";
import { sessionState } from "../ui/core/session";
import { amount, say } from "../ui/core/text";
import { type Disk } from "../ui/core/world";
import { type Restored } from "../ui/footage/answers";
import { VIDEO_FILE } from "../ui/footage/extensions";
import { type ClipSource, type FootageHost } from "../ui/footage/host";
import { exactPath } from "../ui/footage/namesakes";
import { type StoredFile } from "../ui/footage/reader";
import { notEncrypted, savedWith, type SaveRequest } from "../ui/footage/save";
import { arrivals } from "../ui/parcels/arrivals";
import { askFolder } from "./folder_screens";
import {
    canWriteFolders, enclosingFolders, type Folder, folders, rescan, whyFolderIsNotPrivate,
} from "./folders";
import { downloadClip } from "./footage_download";
import { addJobs } from "./job_table";
import { hostRun } from "./jobs";
import { allowWriting } from "./offline";

const BROWSER_MAY_PLAY = /\.(360|3g2|3gpp?|f4v|insv|m4v|mkv|mov|mp4|mqv|ogv|osv|qt|webm)$/i;

export const clipLimits = {
    playBytes: 200e6, // Chromium writes Blobs to its profile when all of them together are large.
    pieceBytes: 500e6, // One download takes so much from memory.
};

addJobs({
    "rolls": { is: ["READS"] }, "browse": { is: ["READS"] }, "restore": { is: ["READS"] },
    "try-cut": { is: ["READS"] }, "restore-cut": { is: ["READS"] },
    "restore-files": { is: ["READS"] },
    "try-film": { is: ["READS"] }, "restore-film": { is: ["READS"] },
    "try-proxies": { is: ["READS"] }, "restore-proxies": { is: ["READS"] },
    "fetch-clip": { is: ["READS", "PAGE"], words: ["restore", "--", "{what}", "/tmp/clip"] },
});

/** A clip's way into memory: its job, and then the address that it plays from. */
export interface ClipFetch {
    begun?: Begun;
    address?: string;
}

export interface FetchedClip extends Restored {
    blob?: Blob;
}

const playerState = sessionState((): { fetch?: ClipFetch, queue?: Promise<void> } => ({}));

function dropFetched() {
    const { begun, address } = playerState().fetch ?? {};
    if (begun)
        host.post("/stop", begun);
    if (address)
        URL.revokeObjectURL(address);
    playerState().fetch = undefined;
}

/** Restores a clip into memory. */
export async function fetchClip(file: StoredFile, key: Key,
    state: ClipFetch, fields = {}): Promise<FetchedClip> {
    const begun = state.begun =
        await begin("fetch-clip", { what: exactPath(file.path), ...fields }, key);
    const answer = await ending(begun);
    const bytes = Object.entries(hostRun(begun)?.kept ?? {}).find(([path, one]) =>
        path.startsWith("/tmp/clip/") && one.length === file.bytes)?.[1];
    await host.post("/forget", begun);
    if (answer.exit !== 0)
        return answer;
    return bytes ? { ...answer, blob: new Blob([bytes]) } : { exit: -1 };
}

export function fetchProgress(begun?: Begun) {
    const one = begun && hostRun(begun);
    return jobRow(_("Decrypting"), one, one && timeLeft(progressOf(one)));
}

/** A restore respells a name that the browser refuses, or adds its hash (other_names.c). */
function savedEntry<T>(folder: FileSystemDirectoryHandle, name: string,
    get: (name: string) => Promise<T>) {
    const letters = (text: string) => text.replace(/[\p{C}\p{Z}\x22*:<>?|]/gu, "");
    return get.call(folder, name).catch(async (why: Error) => {
        const hash = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(name));
        const mark = "~" + new DataView(hash).getBigUint64(0).toString(16).padStart(16, "0");
        const respelled = [];
        for await (const other of folder.keys()) {
            if (other.includes(mark))
                return get.call(folder, other);
            if (why instanceof TypeError && letters(other) === letters(name))
                respelled.push(other);
        }
        if (respelled.length !== 1 || respelled[0] === undefined)
            throw why;
        return get.call(folder, respelled[0]);
    });
}

/** Throws if its disk is gone. */
async function savedCopy(file: StoredFile) {
    const disk = savedWith(file)?.disk, top = folders().find((one) => one === disk)?.handle;
    if (top === undefined)
        return undefined;
    let folder = top;
    for (const name of file.path.split("/").slice(1, -1).map(nameOf))
        folder = await savedEntry(folder, name, folder.getDirectoryHandle);
    const copy = await (await savedEntry(folder, file.name, folder.getFileHandle)).getFile();
    return copy.size === file.bytes ? copy : undefined;
}

/** Each fetch needs much memory, so many clicks start one at a time. */
function fetchInTurn(file: StoredFile, key: Key, state: ClipFetch) {
    const player = playerState();
    const fetched = Promise.resolve(player.queue)
        .then(() => player.fetch === state ? fetchClip(file, key, state) : { exit: -1 });
    player.queue = fetched.then(() => undefined);
    return fetched;
}

async function fetchForPlayer(file: StoredFile, key: Key): Promise<ClipSource> {
    dropFetched();
    const state: ClipFetch = playerState().fetch = {};
    const isWanted = () => playerState().fetch === state;
    if (VIDEO_FILE.test(file.name) && !BROWSER_MAY_PLAY.test(file.name))
        return { obstacle: "format" };
    const copy = await within(savedCopy(file).catch(() => undefined));
    if (!copy && file.bytes > clipLimits.playBytes)
        return { obstacle: "too-large" };
    if (!copy && !footageHost.isPrivate)
        return { obstacle: "not-private" };
    const { blob, ...answer }: FetchedClip =
        copy ? { exit: 0, blob: copy } : await fetchInTurn(file, key, state);
    if (!blob || !isWanted())
        return { obstacle: "failed", answer };
    Object.assign(state, { address: URL.createObjectURL(blob) });
    return { address: state.address, answer };
}

/** The app keeps a folder for one use. Footage may be in another folder of the parcels' store. */
function hasOtherUse(disk: Folder, isChosen = true) {
    if (disk.keepers > 0 && isChosen)
        return say(_("%s stores the parcels. Choose another folder."), disk.name);
    return disk.homes.length + disk.kits.length > 0 &&
        say(_("%s holds a key or kit. Save the footage somewhere else."), disk.name);
}

async function whyInUse(disk: Folder): Promise<View | undefined> {
    const used = (await within(enclosingFolders(disk)))
        .find((one) => hasOtherUse(one, one === disk));
    return used && (() => hasOtherUse(used, used === disk));
}

/** A disk that is unplugged passes, because the save reports that. */
async function whyNotAgain(disk: Folder) {
    moment();
    await within(rescan(disk).catch(() => undefined));
    return await whyFolderIsNotPrivate(disk) ?? whyInUse(disk);
}

async function askFootageFolder(request: SaveRequest, key: Key, earlier?: Folder) {
    const shown = { problem: earlier && await whyNotAgain(earlier) };
    if (earlier && !shown.problem)
        return earlier;
    const view = () => [heading(say(_("Choose a disk for %s"), request.title())),
        big(say(_("This needs %s of free space."), amount(request.bytes))), notEncrypted(),
        request.note?.() ??
            soft(_("To continue an interrupted save, choose the same folder as before.")),
        wrong(shown.problem?.())];
    // The key folder remembers which rolls are saved.
    const stick = (request.job === "restore-film" || arrivals()) &&
        folders().find((one) => one === key.disk);
    const how = { write: true, isPrivate: () => true, refuse: hasOtherUse,
        onRefusal: () => { shown.problem = undefined; } };
    for (;;) {
        const disk = await askFolder("save", view, how);
        if (disk === BACK)
            return BACK;
        Object.assign(shown, { problem: await whyInUse(disk) });
        if (!shown.problem)
            return stick && await allowWriting(stick) === BACK ? BACK : disk;
    }
}

async function askDestination(request: SaveRequest, key: Key, earlier?: Disk) {
    if (canWriteFolders)
        return askFootageFolder(request, key, folders().find((one) => one === earlier));
    await (request.clip ? downloadClip(request.clip, key) : question<Back>("use-chrome", (done) => [
        useChrome(), big(_("In this browser, you can save one clip at a time.")), back(done)]));
    return BACK;
}

export const footageHost: FootageHost = {
    open: async () => {},
    close: dropFetched,
    isPrivate: !mayWriteBlobsToDisk(),
    fetch: fetchForPlayer,
    fetching: () => fetchProgress(playerState().fetch?.begun),
    isReachable: async () => true,
    destination: askDestination,
    afterSave: () => make("div", { id: "eject" }, // A browser cannot flush a disk's cache.
        warning(_("Eject the disk before you unplug it. Otherwise files may be incomplete."))),
    shownPath: (path) => path.replace("/media/", ""),
    mayAsk: (key) => canWriteFolders && !key.disk?.files ? host.allowWriting()
        : question<Back>("use-chrome", (done) => [useChrome(), back(done)]),
};
