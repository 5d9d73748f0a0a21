// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lets the user choose a card (PAGE-2). Its files come from the list of <input webkitdirectory>,
// because a folder's handle hides ordinary Persian names. That list omits empty folders, so the
// user also gives a handle, which may only add empty folders, and files that count as unreadable.

import { make } from "../common/dom";
import { _ } from "../common/language";
import { cardCounts } from "../ui/backup/guided";
import { back, button } from "../ui/core/controls";
import { big, heading, soft, wrong } from "../ui/core/parts";
import { draw, question } from "../ui/core/screen";
import { amount, named, say } from "../ui/core/text";
import { type Told } from "../ui/core/told";
import { folderChooser } from "./folder_screens";
import { dropFolder, folders } from "./folders";
import { isWorking } from "./jobs";
import { setFolder } from "./runner";

type Unlisted = {folders: string[], unreadable: string[], closed: string[]};

const NAMES_SHOWN = 500;
const CLIP_ENDING = /\.(mp4|mov|mxf|mts|m2ts|braw|r3d|crm|ari|arx|nev|insv|avi|mkv|wav|mp3|m4a)$/i;
// A handle of the same card shows at least these. Windows reserves the excluded names.
const NEVER_HIDDEN =
    /^(?!(.*\x2f)?(con|prn|aux|nul|com\d|lpt\d)\b)[\w\x2f]+\.(mp4|mov|mxf|mts|wav|jpg|xml)$/i;
// macOS and Windows deny access to some of their own folders. The command decides if that matters.
const SYSTEM_FOLDER = /^([.$]|System Volume Information)/;

function nothingUnlisted(): Unlisted {
    return { folders: [], unreadable: [], closed: [] };
}

const chosenCard = {
    files: [] as File[],
    unlisted: nothingUnlisted(),
};

/** Drops the names of the card's files, except those that a running offload still needs. */
export function forgetCard() {
    chosenCard.files = [];
    if (isWorking("GUIDED"))
        return;
    chosenCard.unlisted = nothingUnlisted();
    folders().filter((disk) => disk.card).forEach(dropFolder);
}

function pathOnCard(file: File) {
    return file.webkitRelativePath.slice(file.webkitRelativePath.indexOf("/") + 1);
}

/**
 * The list silently omits a folder that cannot be read. Only the handle reports the error.
 * @returns nothing: the handle is another folder's
 */
async function findUnlisted(handle: any, files: File[]): Promise<Unlisted | undefined> {
    const listed = new Set(files.map(pathOnCard)), found = nothingUnlisted();
    const expected = new Set([...listed].filter((path) => NEVER_HIDDEN.test(path)));
    const madeUpName = () => "\ufffd" + (found.unreadable.length + 1);
    let known = 0, strange = 0;
    const failed = (path: string, why: Error) => {
        const inside = [...listed].filter((one) => one.startsWith(path + "/"));
        inside.forEach((one) => expected.delete(one));
        if (why.name === "NoModificationAllowedError" && SYSTEM_FOLDER.test(path) && !inside[0])
            found.closed.push(path);
        else
            found.unreadable.push(path + "/" + madeUpName());
    };
    const walk = async (folder: any, above: string) => {
        for await (const [name, inner] of folder) {
            // Chromium gives an empty name to a file or folder whose name is not UTF-8.
            const path = above + (name || madeUpName());
            if (name !== "" && inner.kind === "directory") {
                const walked = walk(inner, path + "/");
                await walked.then(() => found.folders.push(path), (why) => failed(path, why));
            } else if (listed.has(path)) {
                known++;
                expected.delete(path);
            } else {
                strange += name === "" ? 0 : 1;
                found.unreadable.push(path);
            }
        }
    };
    await walk(handle, "");
    return expected.size > 0 || (known === 0 && strange > 0) ? undefined : found;
}

/** @returns what the list lacks; -1: back */
function askUnlisted(files: File[]): Promise<any> {
    let refused = false;
    const pick = async (done: (answer: Unlisted) => void) => {
        try {
            const found = await findUnlisted(
                await (window as any).showDirectoryPicker({ mode: "read" }), files);
            refused = found === undefined;
            return found ? done(found) : draw();
        } catch (why) {
            refused = (why as Error).name !== "AbortError";
            return draw();
        }
    };
    return question("card-twice", (done) => [heading(_("Choose the same card once more")),
        big(_("The browser shows a card in two ways, and each way can miss something.")),
        wrong(refused && _("That is another folder, or it cannot be read. Choose the same card.")),
        button("choose-folder", _("Choose the card"), () => pick(done), "main"), back(done)]);
}

/** Takes a new list of the card that is being backed up (PAGE-7). */
export function takeCardAgain(disk: Told) {
    folders().filter((other) => other.card && other !== disk).forEach(dropFolder);
    setFolder(disk.name, { files: disk.files, ...chosenCard.unlisted });
}

/**
 * @param notes are shown on the first screen
 * @returns the disk; -1: back
 */
export async function askCard(notes: () => any): Promise<any> {
    for (;;) {
        let chooser: (words: string) => any;
        const disk = await question("card", (done) => [heading(_("Put a card into the reader")),
            big(_("Choose the card itself, not a folder on it.")),
            (chooser = chooser || folderChooser({ list: true }, done))(_("Choose the card")),
            notes(), back(done)]);
        if (disk === -1)
            return -1;
        const unlisted = await askUnlisted(disk.files);
        if (unlisted === -1)
            continue;
        Object.assign(chosenCard, { files: disk.files, unlisted });
        takeCardAgain(disk);
        return disk;
    }
}

/** Counts and names, to be compared with what the camera shows. */
export function cardListing(step: Told) {
    const clips = chosenCard.files.filter((file) => CLIP_ENDING.test(file.name));
    const shown = (clips.length > 0 ? clips : chosenCard.files).map((file) =>
        ({ path: pathOnCard(file), size: file.size })).sort((a, b) => a.path < b.path ? -1 : 1);
    const missing = chosenCard.unlisted.unreadable;
    return [cardCounts(step),
    missing.length > 0 && make("div wrong", { id: "card-missing" },
        make("p", {}, _("The browser cannot read these files, so the card will not be safe:")),
        missing.slice(0, NAMES_SHOWN).map((path) => make("p", {}, named(path)))),
    make("ul card-names", { id: "card-names", tabindex: 0, "aria-label": _("Names on the card") },
        shown.slice(0, NAMES_SHOWN).map(({ path, size }) =>
            make("li", {}, named(path), make("span soft", {}, named(amount(size)))))),
    shown.length > NAMES_SHOWN && soft(say(_("Names not shown: %s"), shown.length - NAMES_SHOWN))];
}
