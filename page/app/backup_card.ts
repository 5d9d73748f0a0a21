// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lets the user choose a card (PAGE-2). Its files come from the list of <input webkitdirectory>,
// because a folder's handle hides ordinary Persian names. That list omits empty folders, so the
// user also gives a handle, which may only add empty folders, and files that count as unreadable.
// A handle follows its path, so that of one card often serves for the next card in the same reader.
// A returning card needs a new list all the same: no handle would show a new file with such a name.

import { make } from "../common/dom";
import { icon } from "../common/icons";
import { _ } from "../common/language";
import { isLocked } from "../ui/core/messages";
import { small, wrong } from "../ui/core/parts";
import { within } from "../ui/core/screen";
import { sessionState } from "../ui/core/session";
import { named, say } from "../ui/core/text";
import { hasClipName, isSystemFile, pathOnCard } from "./card_files";
import { currentFile, hasChanged, hasSameStamp } from "./changed_files";
import { type Contents, contentsRows, fileRow, NAMES_SHOWN } from "./folder_listing";
import { type Found, handleTree } from "./folder_scan";
import { dropFolder, type Folder, folders, hasFiles, rescan } from "./folders";
import { isWorking } from "./jobs";
import { setFolder } from "./runner";
import { beginWalk } from "./walk_count";

export type Unlisted = {folders: string[], unreadable: string[], closed: string[]};

interface SeenCard {
    marks: Set<string>;
    unlisted: Unlisted;
    handle: FileSystemDirectoryHandle;
    top: Found["tree"];
}

const FILES_COMPARED = 200;
// A handle of the same card shows at least these. Windows reserves the excluded names.
const NEVER_HIDDEN =
    /^(?!(.*\x2f)?(con|prn|aux|nul|com\d|lpt\d)\b)[\w\x2f]+\.(mp4|mov|mxf|mts|wav|jpg|xml)$/i;
// macOS and Windows deny access to some of their own folders. The command decides if that matters.
const SYSTEM_FOLDER = /^([.$]|System Volume Information)/;

function nothingUnlisted(): Unlisted {
    return { folders: [], unreadable: [], closed: [] };
}

function chosenCards() {
    return folders().filter((disk) => disk.card);
}

/** What the handles of tonight's cards have shown, with marks by which a card is recognised. */
const seenCards: SeenCard[] = [];

/** The handles of earlier cards, newest first. They hold only the name of a drive or folder. */
const readers: FileSystemDirectoryHandle[] = [];

/** The card that was chosen last for a copy, through its handle. */
export function cardInReader() {
    return seenCards[seenCards.length - 1]?.top;
}

/** Its proxy clips are made after the next cards were chosen, and it is never chosen again. */
export function keepLocalFolder() {
    chosenCards().slice(-1).forEach((card) => Object.assign(card, { isLocal: true }));
}

/** Whoever chooses a card can read it anyway, so its names appear until the next lock. */
const chosenSinceLock = sessionState(() => new WeakSet<Folder>());

export function mayShowNames(card: Folder) {
    return !isLocked() || chosenSinceLock().has(card);
}

export function noteChosenCard(card: Folder) {
    card.unlisted = undefined; // Another card may have had its name.
    chosenSinceLock().add(card);
}

/** Drops the names of the cards' files, unless a running offload still needs them. */
export function forgetCard() {
    if (isWorking("CARD"))
        return;
    seenCards.length = 0;
    chosenCards().forEach(dropFolder);
}

/** Returns a function that undoes forgetCard() for this card. */
export function holdCard(card: Folder) {
    const seen = seenCards.slice(-1);
    return async () => {
        seenCards.push(...seen);
        mountCard(await rescan(card), seen[0]);
    };
}

/** Only a system file's name is worth asking for its size. Such a file may have gone meanwhile. */
async function isLeftOut(path: string, handle: FileSystemFileHandle) {
    return isSystemFile(path, 0) && handle.getFile().then(({ size }) => isSystemFile(path, size),
        (why: Error) => why.name === "NotFoundError");
}

/**
 * The list silently omits a folder that cannot be read. Only the handle reports the error.
 * @param changed gets the files that were added or deleted since the list was made
 * @returns nothing: the handle is another folder's
 */
export async function findUnlisted(handle: FileSystemDirectoryHandle, files: File[],
    changed: string[] = []): Promise<Unlisted | undefined> {
    const noteWalk = beginWalk();
    const listed = new Set(files.map(pathOnCard)), found = nothingUnlisted();
    const expected = new Set([...listed].filter((path) => NEVER_HIDDEN.test(path)));
    const madeUpName = () => "\ufffd" + (found.unreadable.length + 1);
    const strange: string[] = [];
    let known = 0;
    const failed = (path: string, why: Error) => {
        const inside = [...listed].filter((one) => one.startsWith(path + "/"));
        inside.forEach((one) => expected.delete(one));
        if (why.name === "NoModificationAllowedError" && SYSTEM_FOLDER.test(path) && !inside[0])
            found.closed.push(path);
        else if (why.name !== "NotFoundError" || !SYSTEM_FOLDER.test(path))
            found.unreadable.push(path + "/" + madeUpName());
    };
    const walk = async (folder: FileSystemDirectoryHandle, above: string) => {
        for await (const inner of folder.values()) {
            const { name } = inner;
            // Chromium gives an empty name to a file or folder whose name is not UTF-8.
            const path = above + (name || madeUpName());
            if (name !== "" && inner.kind === "directory") {
                const walked = walk(inner, path + "/");
                await walked.then(() => found.folders.push(path), (why) => failed(path, why));
            } else if (listed.has(path)) {
                noteWalk(++known);
                expected.delete(path);
            } else if (inner.kind !== "file" || name === "" || !await isLeftOut(path, inner)) {
                strange.push(...name === "" ? [] : [path]);
                found.unreadable.push(path);
            }
        }
    };
    await walk(handle, "");
    if (known >= Math.max(1, expected.size))
        [...expected, ...strange].forEach((path) => changed.push(path));
    return expected.size > 0 || (known === 0 && strange.length > 0) ? undefined : found;
}

/** Cards of one camera often have the same names, so each size and date must agree too. */
async function showsSameFiles(handle: FileSystemDirectoryHandle, files: File[]) {
    const compared = files.filter((file) => NEVER_HIDDEN.test(pathOnCard(file)))
        .slice(0, FILES_COMPARED);
    for (const file of compared)
        if (!hasSameStamp(await currentFile(handle, file), file))
            return false;
    return compared.length > 0;
}

/** The handle of an earlier card, if it now shows this card and nothing doubtful. */
export async function findReaderOf({ files = [] }: Folder) {
    for (const handle of readers) {
        const unlisted = await showsSameFiles(handle, files)
            .then((same) => same ? findUnlisted(handle, files) : undefined).catch(() => undefined);
        if (unlisted?.unreadable.length === 0)
            return handle;
    }
    return undefined;
}

/**
 * Adds to the card what its list lacks. Without `reader`, it shows the browser's dialog.
 * @param isFolder the user has said so, and a program may be working in it (PAGE-19)
 */
export async function completeCard(card: Folder, isFolder: boolean,
    reader?: FileSystemDirectoryHandle):
    Promise<"same" | "other" | "cancelled" | { changed: string }> {
    const changed: string[] = [];
    let handle = reader;
    try {
        handle ??= await window.showDirectoryPicker({ mode: "read" });
        const unlisted = await within(findUnlisted(handle, card.files ?? [], changed));
        if (isFolder && changed.length > 0)
            return { changed: changed[0] };
        Object.assign(card, { unlisted });
    } catch (why) {
        return why instanceof DOMException && why.name === "AbortError" ? "cancelled" : "other";
    }
    if (card.unlisted === undefined)
        return "other";
    if (!reader)
        readers.unshift(handle);
    const seen = { marks: new Set(marksOf(card)), unlisted: card.unlisted, handle,
        top: handleTree(handle) };
    seenCards.push(seen);
    mountCard(card, seen);
    return "same";
}

function marksOf(card: Folder) {
    return (card.files ?? []).flatMap((file) =>
        [`${pathOnCard(file)}/${file.size}`, `${pathOnCard(file)}/${file.lastModified}`]);
}

/**
 * A card that returns has a new list (PAGE-7), and keeps what its handle showed before. Cards often
 * share a name, and a system adds files, so the closest list is taken. The command verifies it.
 * @returns a file by which it differs from that list, if most of it agrees
 */
export function mountReturnedCard(card: Folder) {
    const now = marksOf(card);
    const closest = seenCards.map((seen) => ({ seen,
        likeness: 2 * now.filter((mark) => seen.marks.has(mark)).length - seen.marks.size }))
        .sort((a, b) => a.likeness - b.likeness).pop();
    card.unlisted = closest?.seen.unlisted;
    mountCard(card, closest?.seen);
    if (!closest || closest.likeness < 0)
        return undefined;
    const { marks } = closest.seen, present = new Set(now);
    return (now.find((mark) => !marks.has(mark)) ?? [...marks].find((mark) => !present.has(mark)))
        ?.replace(/\x2f[^\x2f]*$/, "");
}

function mountCard(card: Folder, seen?: SeenCard) {
    const chosenAt = Date.now(), watcher = seen && { isPlugged: () => hasFiles(seen.top),
        hasChanged: (file: File) => hasChanged(seen.handle, file, chosenAt) };
    chosenCards().filter((other) => other !== card && !other.isLocal).forEach(dropFolder);
    setFolder(card.name, { files: card.files, ...card.unlisted, watcher });
}

/** The names of the clips or all `contents`, after those of the files that cannot be read. */
export function cardListing(card = chosenCards().slice(-1)[0], contents?: Contents) {
    const files = contents ? [] : card?.files ?? [];
    const clips = files.filter(hasClipName);
    const shown = (clips.length > 0 ? clips : files).map((file) =>
        ({ path: pathOnCard(file), file })).sort((a, b) => a.path < b.path ? -1 : 1);
    const missing = card?.unlisted?.unreadable ?? [];
    const unreadable = wrong(missing.length > 0 &&
        _("The browser cannot read these files, so the card will not be safe:"));
    if (!mayShowNames(card))
        return [unreadable, small(_("Unlock Safelight to see the names of the clips."))];
    return [unreadable,
    make(contents ? "ul card-names contents" : "ul card-names",
        { id: "card-names", tabindex: 0, "aria-label": _("Names on the card") },
        missing.slice(0, NAMES_SHOWN).map((path) => make("li bad", {}, named(path), icon("x"))),
        contents && contentsRows(contents),
        shown.slice(0, NAMES_SHOWN).map(({ path, file }) => fileRow(path, file)),
        !!card?.systemFiles && make("li soft", { id: "system-files" },
            make("span", {}, say(_("Hidden system files, not copied: %s"), card.systemFiles)))),
    shown.length > NAMES_SHOWN && small(say(_("Names not shown: %s"), shown.length - NAMES_SHOWN))];
}
