// SPDX-License-Identifier: GPL-3.0-or-later
//
// Screens on which the user chooses folders: with the browser's dialog, or by dropping them.

import { part } from "../common/basics";
import { isDocumentFolder } from "../common/containers";
import { type Content, make } from "../common/dom";
import { _ } from "../common/language";
import { back, button } from "../ui/core/controls";
import { big, heading, soft, wrong } from "../ui/core/parts";
import { type Back, BACK, draw, question, stage, type View, within } from "../ui/core/screen";
import { sessionState } from "../ui/core/session";
import { session } from "../ui/core/session";
import { APART, named, say } from "../ui/core/text";
import { world } from "../ui/core/world";
import { parcelsAmong } from "../ui/parcels/dropped";
import { takeDroppedFiles, takeParcels } from "../ui/people/drop";
import { withoutSystemFiles } from "./card_files";
import { askWhichDiskWasErased, erasedDiskQuestion } from "./erased_disk";
import { handleTree, scanTree } from "./folder_scan";
import {
    addFolder, canWriteFolders, dropFolder, type Folder, folders, type FolderSource,
    whyFolderIsNotPrivate,
} from "./folders";
import { askOffline, refusesWriting, writingAdvice, requireWritable } from "./offline";
import { parcelsInFolder } from "./parcels";
import { adviceOnRenamed } from "./renamed_keepers";

interface Choosing {
    /** the page will write there */
    write?: boolean;
    /** keys or unencrypted files will go there */
    isPrivate?: () => boolean;
    /** the dialog asks for the permission to write, but a read-only disk will do */
    prefersWriting?: boolean;
    /** a card, which is read from a list of its files (PAGE-2) */
    list?: boolean;
    /** also read from a list: a handle hides some Persian names */
    hiddenNames?: boolean;
    /** an earlier choice, which one click repeats */
    offered?: Folder;
    /** a sentence, if it is the wrong folder */
    refuse?: (disk: Folder) => Content;
    onRefusal?: (disk: Folder) => void;
}

type Dropped = FileSystemDirectoryHandle | FileSystemFileHandle | null | undefined;

/** What takes dropped folders, and on which screen. */
const dropTarget = sessionState(() =>
    ({ screen: "", take: (() => {}) as (handles: Dropped[]) => unknown }));

export async function takeDrop(event: DragEvent) {
    event.preventDefault(); // else the browser leaves this page, and opens what was dropped
    const items = [...event.dataTransfer?.items || []].filter((item) => item.kind === "file");
    const hasFolder = items.map((item) => item.webkitGetAsEntry())
        .some((entry) => entry?.isDirectory && !isDocumentFolder(entry.name));
    // The checklist takes received files also while it asks for a USB stick.
    if (dropTarget().screen !== stage.name || items.length === 0 || (!hasFolder && stage.onDrop))
        return takeDroppedFiles(event, hasFolder);
    const files = [...event.dataTransfer?.files ?? []], { take } = dropTarget();
    const handles = await within(Promise.all(items.map((item) =>
        item.getAsFileSystemHandle?.().catch(() => undefined))));
    const parcels = await within(hasFolder ? parcelsInstead(handles).catch(() => undefined)
        : parcelsAmong(files));
    return parcels ? takeParcels(parcels, files) : take(handles);
}

/** While a film is opened, a folder without a key or keeper may have parcels instead. */
async function parcelsInstead([handle, ...others]: Dropped[]) {
    if (!handle || others.length > 0 || !["key", "choose-keepers"].includes(stage.name))
        return undefined;
    const found = await scanTree(handleTree(handle));
    return Object.values(found).flat().length > 0 ? undefined : parcelsInFolder(handle);
}

/** The part of a screen that takes folders. */
export function folderChooser(how: Choosing, took: (disk: Folder) => unknown) {
    const byList = how.list || how.hiddenNames || !canWriteFolders;
    let busy = 0, problem = (() => "") as View;
    const complain = (words: View) => {
        problem = words;
        draw();
    };
    const unreadable = () =>
        complain(() => _("That folder cannot be read. Is its disk plugged in?"));
    const take = async (source: FolderSource) => {
        const before = [...folders()];
        busy++;
        draw();
        const disk = await within(addFolder({ ...source, card: how.list }).catch(() => undefined));
        const exposes = disk && how.isPrivate?.() && await whyFolderIsNotPrivate(disk);
        const refuses = disk && how.write && !exposes && !how.refuse?.(disk) &&
            await within(refusesWriting(disk));
        busy--;
        if (disk === undefined)
            return unreadable();
        if (!exposes && !refuses && !how.refuse?.(disk))
            return took(disk), draw();
        complain(exposes || (() => refuses ? writingAdvice(disk) : how.refuse?.(disk)));
        how.onRefusal?.(disk);
        // Its keepers may have replaced earlier choices, so they stay.
        return !before.includes(disk) && disk.keepers === 0 && dropFolder(disk);
    };
    const dropped = async (handles: Dropped[]) => {
        problem = () => "";
        for (const handle of handles)
            if (byList || !handle)
                complain(() => _("Dropping does not work here. Click the button below."));
            else if (handle.kind !== "directory")
                complain(() =>
                    say(_("%s is a file. Choose the folder that it is in."), handle.name));
            else
                await take({ handle });
    };
    // Chromium blocks the page while it lists a large folder, before any event reports the choice.
    let isListing = false;
    const noteListing = (isOpen: boolean) => {
        isListing = isOpen;
        draw();
    };
    const pick = () => byList ? part("folder-list").click() : window
        .showDirectoryPicker({ mode: how.write || how.prefersWriting ? "readwrite" : "read" }).then(
            (handle) => dropped([handle]),
            (why: Error) => why.name !== "AbortError" && unreadable());
    const listed = async (event: { target: HTMLInputElement }) => {
        isListing = false;
        const all = [...event.target.files ?? []];
        event.target.value = ""; // a browser would keep the paths with its session
        const files = how.list ? await within(withoutSystemFiles(all)) : all;
        complain(() => files.length === 0 && _("That folder is empty. Choose another one."));
        return files.length > 0 && take({ files, systemFiles: all.length - files.length });
    };
    return (words = _("Choose a folder"), kind = "main", belowProblem?: Content) => {
        Object.assign(dropTarget(), { screen: stage.name, take: dropped });
        return [wrong(problem()), belowProblem, make("div drop", { "aria-busy": String(busy > 0) },
            button("choose-folder", words, pick, kind),
            byList && make("input", { id: "folder-list", type: "file", webkitdirectory: "",
                hidden: "", autocomplete: "off", onchange: listed,
                onclick: () => noteListing(true), oncancel: () => noteListing(false) }),
            isListing && soft(_("Looking into the folder.")),
            soft(busy > 0 ? _("Looking into the folder.")
                : byList ? _("The browser may ask whether to “upload” the files. Nothing is sent.")
                    : _("Or drag the folder or disk onto this page.")))];
    };
}

/**
 * @param name of the screen
 * @param view its heading and text
 * @returns the disk; -1: back
 */
export async function askFolder(name: string, view: View, how: Choosing = {}):
    Promise<Folder | Back> {
    if (how.write && await askOffline() === -1)
        return -1;
    const { offered } = how;
    let chooser: ReturnType<typeof folderChooser>;
    const disk = await question<Folder | Back>(name, (done) => [view(),
        offered && button("same-folder", make("span", {}, say(_("Use %s again"), offered.name)),
            () => done(offered), "main"),
        (chooser ??= folderChooser(how, done))(undefined, offered ? "" : "main"), back(done)]);
    return disk !== -1 && how.write && await requireWritable(disk) === -1 ? -1 : disk;
}

function folderRow(disk: Folder) {
    const keys = world.keys.filter((key) => key.disk === disk);
    return make("li", { "data-keepers": disk.keepers }, make("span", {},
        make("b", {}, named(disk.name)),
        disk.keepers > 0 && [APART, disk.keepers === 1 ? _("stores the film")
            : say(_("holds the folders of %s disks"), disk.keepers)],
        keys.some((key) => !key.kit) && [APART, _("Key")],
        keys.some((key) => key.kit) && [APART, _("Kit")]),
    button("remove-" + disk.name, _("Remove from list"), () => dropFolder(disk), "link"));
}

/**
 * Collects the folders of the keepers. A key in one of them is kept for later.
 * @param always also if there are keepers already
 * @returns -1: back
 */
export async function askKeepers(always?: boolean): Promise<true | Back> {
    const any = () => folders().some((disk) => disk.keepers > 0);
    const useful = (disk: Folder) =>
        disk.keepers + disk.homes.length + disk.kits.length > 0;
    const { key } = session;
    let mayBeErased = false, advice: View | undefined;
    const advise = (disks: Folder[]) => {
        const renamed = disks.flatMap((disk) => disk.found.renamed);
        const waiting = () =>
            make("div", { "aria-busy": "true" }, soft(_("Looking into the folder.")));
        advice = renamed.length > 0 ? waiting : undefined;
        draw();
        return advice && adviceOnRenamed(renamed, key).then((answer) => {
            if (advice === waiting) // Otherwise the user has chosen another folder meanwhile.
                advice = answer;
            draw();
        });
    };
    // A kit is for backups. One prompt for writing then replaces two, and a screen between them.
    const chooser = folderChooser({ write: key?.kit, refuse: (disk) => !useful(disk) &&
        (disk.found.renamed.length > 0
            ? say(_("%s has a keeper's folder that was renamed."), disk.name)
            : [say(_("No keeper was found in %s."), disk.name), " ",
                _("A keeper is a folder whose name has 32 letters and digits. If somebody renamed it, choose the folder itself, not its disk.")]),
    onRefusal: (disk) => {
        mayBeErased = !useful(disk) && disk.found.renamed.length === 0;
        advise([disk]);
    } }, (disk) => {
        mayBeErased = false;
        advise([disk]);
    });
    const belowProblem = (done: (answer: "erased") => void) =>
        [advice?.(), key && mayBeErased && erasedDiskQuestion(() => done("erased"))];
    if (any() && !always)
        return true;
    advise(folders());
    const answer = await question<true | Back | "erased">("choose-keepers", (done) => [
        heading(_("Choose the disks that store the film")),
        !(key && mayBeErased) && !advice && [ // These need their place on a small screen.
            big(_("The film is stored in encrypted pieces on several disks, called keepers.")),
            big(_("Plug in the disks that are here, and choose one after another. Leave the others where they are."))],
        !any() && !session.key?.kit &&
            soft(_("If the film comes to you in parcels, choose the folder in which you store them.")),
        folders().some(useful) && make("ul folders", {},
            folders().filter(useful).map(folderRow)),
        any() ? chooser(_("Choose another disk"), "", belowProblem(done))
            : chooser(undefined, undefined, belowProblem(done)),
        any() && button("continue", _("I have chosen all my disks"), () => done(true), "main"),
        !any() && session.key
            ? button("no-disks", _("I have no disk here"), () => done(BACK), "link")
            : back(done)]);
    if (answer !== "erased")
        return answer;
    if (key)
        await askWhichDiskWasErased(key);
    return askKeepers(true);
}
