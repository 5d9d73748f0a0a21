// SPDX-License-Identifier: GPL-3.0-or-later
//
// The film screens (web/film.js, web/give.js) in the app: how it finds a key, plays a clip and
// chooses where to save. web/window_film.js is the window's counterpart.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { back, button } from "../ui/core/controls";
import { host } from "../ui/core/host";
import { begin, ending, progressOf } from "../ui/core/jobs";
import { readers } from "../ui/core/keys";
import { big, heading, progressRow, soft, warning } from "../ui/core/parts";
import { nameOf } from "../ui/core/paths";
import { timeLeft } from "../ui/core/progress";
import { go, never, question } from "../ui/core/screen";
import { amount, say } from "../ui/core/text";
import { type Told } from "../ui/core/told";
import { showFootage } from "../ui/footage/footage";
import { type FootageHost } from "../ui/footage/host";
import { notEncrypted } from "../ui/footage/save";
import { goHome, useChrome } from "../ui/shell/places";
import { askFolder, askKeepers } from "./folder_screens";
import { canWriteFolders } from "./folders";
import { downloadClip } from "./footage_download";
import { addJobs } from "./job_table";
import { hostRun } from "./jobs";
import { askKey } from "./key_screens";
import { allowWriting } from "./offline";

const NO_BROWSER_PLAYS = /\.(mxf|r3d|braw|crm|nev|mts|m2ts?|avi)$/i;

const limits = {
    playBytes: 200e6, // Chromium writes Blobs to its profile when all of them together are large
};

/**
 * When memory is short, Chromium writes Blobs to its profile, except in a private window. A clip
 * can play only from a Blob or a file, and a page cannot see what kind of window it is in.
 */
let blobsStayInMemory = !("userAgentData" in navigator); // only Chromium has that

/** What was saved in this session, the newest first. */
const savedClips = [] as {what: string, disk: Told, name: string}[];

addJobs({
    "rolls": { is: ["READS"] }, "files": { is: ["READS"] }, "search": { is: ["READS"] },
    "try-cut": { is: ["READS"] }, "restore": { is: ["READS", "SHARED"] },
    "restore-proxies": { is: ["READS", "SHARED"] }, "restore-cut": { is: ["READS", "SHARED"] },
    "try-proxies": { is: ["READS"] },
    "fetch-clip": { is: ["READS", "PAGE"], words: ["restore", "--", "{what}", "/tmp/clip"] },
});

/** The fetch that is running, and the address of the clip that is playing. */
let fetched = {} as Told;

function dropFetched() {
    if (fetched.begun)
        host.post("/stop", fetched.begun);
    if (fetched.address)
        URL.revokeObjectURL(fetched.address);
    fetched = {};
}

/**
 * Restores a clip into memory.
 * @param state gets `begun`
 * @returns the command's answer, with `blob` if it succeeded
 */
export async function fetchClip(file: Told, key: Told, state: Told): Promise<Told> {
    const begun = state.begun = await begin("fetch-clip", { what: file.path }, key);
    const answer = await ending(begun);
    const bytes = Object.entries(hostRun(begun)?.kept || {}).find(([path, one]) =>
        path.startsWith("/tmp/clip/") && one.length === file.bytes)?.[1];
    await host.post("/forget", begun);
    if (answer.exit !== 0)
        return answer;
    return bytes ? { ...answer, blob: new Blob([bytes]) } : { exit: -1 };
}

export function fetchProgress(begun?: Told) {
    const at = progressOf((begun && hostRun(begun)) || {});
    return progressRow(_("Decrypting"), at.done_bytes || 0, at.all_bytes || 0, timeLeft(at));
}

/** The save that has put this clip on a disk, and verified it. */
function saveWith(file: Told) {
    return savedClips.find((one) => (file.path + "/").startsWith(one.what + "/"));
}

/**
 * Where the browser refuses a name, the restore has put a hash of it into another (other_names.c).
 */
function savedEntry(folder: any, name: string, get: "getFileHandle" | "getDirectoryHandle") {
    return folder[get](name).catch(async (why: Error) => {
        const hash = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(name));
        const mark = "~" + new DataView(hash).getBigUint64(0).toString(16).padStart(16, "0");
        for await (const other of folder.keys())
            if (other.includes(mark))
                return folder[get](other);
        throw why;
    });
}

async function savedCopy(file: Told): Promise<Blob | undefined> {
    const save = saveWith(file), names = file.path.split("/").slice(2, -1).map(nameOf);
    try {
        let folder = save?.disk.handle;
        for (const name of [save?.name || "", ...names])
            folder = await savedEntry(folder, name, "getDirectoryHandle");
        const copy = await (await savedEntry(folder, file.name, "getFileHandle")).getFile();
        return copy.size === file.bytes ? copy : undefined;
    } catch (away) { // never saved, or its disk is gone
        return undefined;
    }
}

function askPrivateWindow(play: () => any) {
    return make("div box", { id: "private-window" }, heading(_("Is this a private window?")),
        big(_("An ordinary window may write the clip to this computer's disk, unencrypted.")),
        big(_("To be safe, open a private (Incognito) window, and drag this page's file into it.")),
        soft(_("This page cannot check that setting. It relies on your answer.")),
        button("private-window", _("It is a private window: play"), () => {
            blobsStayInMemory = true;
            return play();
        }));
}

export const footageHost: FootageHost = {
    async chooseKey() {
        for (let again = false; await askKeepers(again) !== -1; again = true) {
            const key = await askKey();
            if (key !== -1)
                return key;
        }
        goHome();
        return never();
    },
    open: async () => {},
    close: dropFetched,
    async fetch(file, key) {
        dropFetched();
        const state = fetched;
        if (NO_BROWSER_PLAYS.test(file.name))
            return { unplayed: true };
        const copy = await savedCopy(file);
        if (!copy && file.bytes > limits.playBytes)
            return { unplayed: true, tooLarge: true };
        if (!copy && !blobsStayInMemory)
            return { question: askPrivateWindow };
        const answer = copy ? { blob: copy } : await fetchClip(file, key, state);
        if (!answer.blob || state !== fetched)
            return { failed: answer };
        state.address = URL.createObjectURL(answer.blob);
        return { address: state.address, answer };
    },
    fetching: () => fetchProgress(fetched.begun),
    isReachable: async () => true,
    isSaved: (file) => saveWith(file) !== undefined,
    noteSaved(order, disk) {
        if (order.paths.what)
            savedClips.unshift({ what: order.paths.what, disk, name: nameOf(order.paths.name) });
    },
    async destination(order, key) {
        if (canWriteFolders)
            return askFolder("save", () => [heading(say(_("Choose a disk for %s"), order.title())),
                big(say(_("This needs %s of free space."), amount(order.bytes))),
                notEncrypted(),
                soft(_("To continue an interrupted save, choose the same folder as before."))],
            { write: true, refuse: (disk) => disk.keepers > 0 && say(
                _("%s holds a keeper, and must hold only encrypted data. Choose another disk."),
                disk.name) });
        await (order.clip ? downloadClip(order.clip, key) : question("use-chrome", (done) => [
            useChrome(), big(_("In this browser, you can save one clip at a time.")), back(done)]));
        return -1;
    },
    afterSave: () => make("div", { id: "eject" }, // a browser cannot flush a disk's cache
        warning(_("Eject the disk before you unplug it. Otherwise files may be incomplete."))),
    shownPath: (path) => path.replace("/media/", ""),
    moreKeepers: (then) => button("more-keepers", _("Choose more keepers' disks"),
        () => askKeepers(true).then(then), "main"),
    shelfActions: (key) => [
        button("keepers", _("Choose more keepers' disks"),
            () => askKeepers(true).then(() => go(showFootage, key)), "link"),
        button("other-key", _("Use another key"), () => askKey(readers, undefined, true)
            .then((other) => go(showFootage, other === -1 ? key : other)), "link")],
    async mayAsk(key) {
        if (!canWriteFolders || key.disk?.files)
            return question("use-chrome", (done) => [useChrome(), back(done)]);
        return allowWriting();
    },
    clipActions: () => [],
};
