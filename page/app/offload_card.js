// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lets the user choose a card (PAGE-2). Its files come from the list of <input webkitdirectory>,
// because a folder's handle hides ordinary Persian names. That list omits empty folders, so the
// user also gives a handle, which may only add empty folders, and files that count as unreadable.
"use strict";

/* global _, amount, back, big, button, cardCounts, draw, dropFolder, folderChooser, heading,
   isWorking, make, named, question, say, setFolder, soft, world, wrong */
/* exported askCard, cardListing, forgetCard, takeCardAgain */

/** @typedef {{folders: string[], unreadable: string[], closed: string[]}} Unlisted */

const NAMES_SHOWN = 500;
const CLIP_ENDING = /\.(mp4|mov|mxf|mts|m2ts|braw|r3d|crm|ari|arx|nev|insv|avi|mkv|wav|mp3|m4a)$/i;
// A handle of the same card shows at least these. Windows reserves the excluded names.
const NEVER_HIDDEN =
    /^(?!(.*\x2f)?(con|prn|aux|nul|com\d|lpt\d)\b)[\w\x2f]+\.(mp4|mov|mxf|mts|wav|jpg|xml)$/i;
// macOS and Windows deny access to some of their own folders. The command decides if that matters.
const SYSTEM_FOLDER = /^([.$]|System Volume Information)/;

/** @returns {Unlisted} */
function nothingUnlisted() {
    return { folders: [], unreadable: [], closed: [] };
}

const chosenCard = {
    files: /** @type {File[]} */ ([]),
    unlisted: nothingUnlisted(),
};

/** Drops the names of the card's files, except those that a running offload still needs. */
function forgetCard() {
    chosenCard.files = [];
    if (isWorking("GUIDED"))
        return;
    chosenCard.unlisted = nothingUnlisted();
    world.disks.filter((disk) => disk.card).forEach(dropFolder);
}

/** @param {File} file */
function pathOnCard(file) {
    return file.webkitRelativePath.slice(file.webkitRelativePath.indexOf("/") + 1);
}

/**
 * The list silently omits a folder that cannot be read. Only the handle reports the error.
 * @param {any} handle
 * @param {File[]} files
 * @returns {Promise<Unlisted | undefined>} nothing: the handle is another folder's
 */
async function findUnlisted(handle, files) {
    const listed = new Set(files.map(pathOnCard)), found = nothingUnlisted();
    const expected = new Set([...listed].filter((path) => NEVER_HIDDEN.test(path)));
    const madeUpName = () => "\ufffd" + (found.unreadable.length + 1);
    let known = 0, strange = 0;
    const failed = (/** @type {string} */ path, /** @type {Error} */ why) => {
        const inside = [...listed].filter((one) => one.startsWith(path + "/"));
        inside.forEach((one) => expected.delete(one));
        if (why.name === "NoModificationAllowedError" && SYSTEM_FOLDER.test(path) && !inside[0])
            found.closed.push(path);
        else
            found.unreadable.push(path + "/" + madeUpName());
    };
    const walk = async (/** @type {any} */ folder, /** @type {string} */ above) => {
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

/**
 * @param {File[]} files
 * @returns {Promise<any>} what the list lacks; -1: back
 */
function askUnlisted(files) {
    let refused = false;
    const pick = async (/** @type {(answer: Unlisted) => void} */ done) => {
        try {
            const found = await findUnlisted(
                await /** @type {any} */ (window).showDirectoryPicker({ mode: "read" }), files);
            refused = found === undefined;
            return found ? done(found) : draw();
        } catch (why) {
            refused = /** @type {Error} */ (why).name !== "AbortError";
            return draw();
        }
    };
    return question("card-twice", (done) => [heading(_("Choose the same card once more")),
        big(_("The browser shows a card in two ways, and each way can miss something.")),
        wrong(refused && _("That is another folder, or it cannot be read. Choose the same card.")),
        button("choose-folder", _("Choose the card"), () => pick(done), "main"), back(done)]);
}

/**
 * Takes a new list of the card that is being backed up (PAGE-7).
 * @param {Told} disk
 */
function takeCardAgain(disk) {
    world.disks.filter((other) => other.card && other !== disk).forEach(dropFolder);
    setFolder(disk.name, { files: disk.files, ...chosenCard.unlisted });
}

/**
 * @param {() => any} notes are shown on the first screen
 * @returns {Promise<any>} the disk; -1: back
 */
async function askCard(notes) {
    for (;;) {
        /** @type {(words: string) => any} */
        let chooser;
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

/**
 * Counts and names, to be compared with what the camera shows.
 * @param {Told} step
 */
function cardListing(step) {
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
