// SPDX-License-Identifier: GPL-3.0-or-later
//
// Screens on which the user chooses folders: with the browser's dialog, or by dropping them.
"use strict";

/* global _, addFolder, allowWriting, APART, askOffline, back, big, button, canWriteFolders, draw,
   dropFolder, heading, make, named, part, question, say, soft, stage, takeDroppedFiles, within,
   world, wrong */
/* exported askFolder, askKeepers, takeDrop */

/**
 * @typedef {Object} Choosing
 * @property {boolean} [write] the page will write there
 * @property {boolean} [list] a card, which is read from a list of its files (PAGE-2)
 * @property {boolean} [hiddenNames] also read from a list: a handle hides some Persian names
 * @property {(disk: Told) => any} [refuse] a sentence, if it is the wrong folder
 */

/** What takes dropped folders, and on which screen. */
let dropTarget = { screen: "", take: /** @type {(handles: any[]) => any} */ (() => {}) };

/** @param {DragEvent} event */
async function takeDrop(event) {
    event.preventDefault(); // else the browser leaves this page, and opens what was dropped
    const items = [...event.dataTransfer?.items || []].filter((item) => item.kind === "file");
    if (dropTarget.screen === stage.name && items.length > 0)
        dropTarget.take(await Promise.all(items.map((/** @type {any} */ item) =>
            item.getAsFileSystemHandle?.().catch(() => undefined))));
    else if (!items.some((item) => item.webkitGetAsEntry()?.isDirectory))
        await takeDroppedFiles(event);
}

/**
 * The part of a screen that takes folders.
 * @param {Choosing} how
 * @param {(disk: Told) => any} took
 * @returns {(words?: string, kind?: string) => any}
 */
function folderChooser(how, took) {
    const byList = how.list || how.hiddenNames || !canWriteFolders;
    let busy = 0, problem = /** @type {() => any} */ (() => "");
    const complain = (/** @type {() => any} */ words) => {
        problem = words;
        draw();
    };
    const unreadable = () =>
        complain(() => _("That folder cannot be read. Is its disk plugged in?"));
    const take = async (/** @type {Told} */ source) => {
        const before = [...world.disks];
        busy++;
        draw();
        const disk = await within(addFolder({ ...source, card: how.list }).catch(() => undefined));
        busy--;
        if (disk === undefined)
            return unreadable();
        if (!how.refuse?.(disk))
            return took(disk), draw();
        complain(() => how.refuse?.(disk));
        // Its keepers may have replaced earlier choices, so they stay.
        return !before.includes(disk) && disk.keepers === 0 && dropFolder(disk);
    };
    const dropped = async (/** @type {any[]} */ handles) => {
        problem = () => "";
        for (const handle of handles)
            if (byList || !handle)
                complain(() => _("Dropping does not work here. Click “Choose a folder”."));
            else if (handle.kind !== "directory")
                complain(() =>
                    say(_("%s is a file. Choose the folder that it is in."), handle.name));
            else
                await take({ handle });
    };
    const pick = () => byList ? part("folder-list").click() : /** @type {any} */ (window)
        .showDirectoryPicker({ mode: how.write ? "readwrite" : "read" }).then(
            (/** @type {any} */ handle) => dropped([handle]),
            (/** @type {Error} */ why) => why.name !== "AbortError" && unreadable());
    const listed = (/** @type {any} */ event) => {
        const files = [...event.target.files];
        event.target.value = ""; // a browser would keep the paths with its session
        complain(() => files.length === 0 && _("That folder is empty. Choose another one."));
        return files.length > 0 && take({ files });
    };
    return (words = _("Choose a folder"), kind = "main") => {
        dropTarget = { screen: stage.name, take: dropped };
        return [wrong(problem()), make("div drop", { "aria-busy": String(busy > 0) },
            button("choose-folder", words, pick, kind),
            byList && make("input", { id: "folder-list", type: "file", webkitdirectory: "",
                hidden: "", autocomplete: "off", onchange: listed }),
            soft(busy > 0 ? _("Looking into the folder.")
                : byList ? _("The browser may ask whether to “upload” the files. Nothing is sent.")
                    : _("Or drag the folder or disk onto this page.")))];
    };
}

/**
 * @param {string} name of the screen
 * @param {View} view its heading and text
 * @param {Choosing} [how]
 * @returns {Promise<any>} the disk; -1: back
 */
async function askFolder(name, view, how = {}) {
    if (how.write && await askOffline() === -1)
        return -1;
    /** @type {(words?: string) => any} */
    let chooser;
    const disk = await question(name, (done) => [view(),
        (chooser = chooser || folderChooser(how, done))(), back(done)]);
    return disk !== -1 && how.write && await allowWriting(disk) === -1 ? -1 : disk;
}

/** @param {Told} disk */
function folderRow(disk) {
    const keys = world.keys.filter((key) => key.disk === disk);
    return make("li", { "data-keepers": disk.keepers }, make("span", {},
        make("b", {}, named(disk.name)),
        disk.keepers > 0 && [APART, say(_("Keepers: %s"), disk.keepers)],
        keys.length > 0 && [APART, say(_("Keys: %s"), keys.length)]),
    button("remove-" + disk.name, _("Remove from list"), () => dropFolder(disk), "link"));
}

/**
 * Collects the folders of the keepers. A key in one of them is kept for later.
 * @param {boolean} [always] also if there are keepers already
 * @returns {Promise<boolean | number>} -1: back
 */
async function askKeepers(always) {
    const any = () => world.disks.some((disk) => disk.keepers > 0);
    const useful = (/** @type {Told} */ disk) =>
        disk.keepers + disk.homes.length + disk.kits.length > 0;
    const chooser = folderChooser({ refuse: (disk) => !useful(disk) && [
        say(_("No keeper was found in %s."), disk.name), " ",
        _("A keeper is a folder whose name has 32 letters and digits. Choose it, or its disk.")],
    }, () => {});
    return (any() && !always) || question("keepers", (done) => [
        heading(_("Choose the disks that store the film")),
        big(_("The film is stored in encrypted pieces on several disks, called keepers.")),
        big(_("Plug in all that you have. Then choose each disk here, one after another.")),
        world.disks.some(useful) && make("ul folders", {},
            world.disks.filter(useful).map(folderRow)),
        any() ? chooser(_("Choose another disk"), "") : chooser(),
        any() && button("continue", _("I have chosen all my disks"), () => done(true), "main"),
        back(done)]);
}
