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
import { amount, named, say } from "../ui/core/text";
import { hasClipName, isSystemFile, pathOnCard } from "./card_files";
import { type Found, handleTree } from "./folder_scan";
import { dropFolder, type Folder, folders, rescan } from "./folders";
import { isWorking } from "./jobs";
import { setFolder } from "./runner";

export type Unlisted = {folders: string[], unreadable: string[], closed: string[]};

const NAMES_SHOWN = 500, FILES_COMPARED = 200;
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
const seenCards: { marks: Set<string>, unlisted: Unlisted, top: Found["tree"] }[] = [];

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
        mountCard(await rescan(card));
    };
}

/** Only a system file's name is worth asking for its size. Such a file may have gone meanwhile. */
async function isLeftOut(path: string, handle: FileSystemFileHandle) {
    return isSystemFile(path, 0) && handle.getFile().then(({ size }) => isSystemFile(path, size),
        (why: Error) => why.name === "NotFoundError");
}

/**
 * The list silently omits a folder that cannot be read. Only the handle reports the error.
 * @returns nothing: the handle is another folder's
 */
export async function findUnlisted(handle: FileSystemDirectoryHandle, files: File[]):
    Promise<Unlisted | undefined> {
    const listed = new Set(files.map(pathOnCard)), found = nothingUnlisted();
    const expected = new Set([...listed].filter((path) => NEVER_HIDDEN.test(path)));
    const madeUpName = () => "\ufffd" + (found.unreadable.length + 1);
    let known = 0, strange = 0;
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
                known++;
                expected.delete(path);
            } else if (inner.kind !== "file" || name === "" || !await isLeftOut(path, inner)) {
                strange += name === "" ? 0 : 1;
                found.unreadable.push(path);
            }
        }
    };
    await walk(handle, "");
    return expected.size > 0 || (known === 0 && strange > 0) ? undefined : found;
}

/** Cards of one camera often have the same names, so each size and date must agree too. */
async function showsSameFiles(handle: FileSystemDirectoryHandle, files: File[]) {
    const compared = files.filter((file) => NEVER_HIDDEN.test(pathOnCard(file)))
        .slice(0, FILES_COMPARED);
    for (const file of compared) {
        let folder = handle;
        for (const name of pathOnCard(file).split("/").slice(0, -1))
            folder = await folder.getDirectoryHandle(name);
        const { size, lastModified } = await (await folder.getFileHandle(file.name)).getFile();
        if (size !== file.size || lastModified !== file.lastModified)
            return false;
    }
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

/** Adds to the card what its list lacks. Without `reader`, it shows the browser's dialog. */
export async function completeCard(card: Folder, reader?: FileSystemDirectoryHandle):
    Promise<"same" | "other" | "cancelled"> {
    let handle = reader;
    try {
        handle ??= await window.showDirectoryPicker({ mode: "read" });
        Object.assign(card, { unlisted: await within(findUnlisted(handle, card.files ?? [])) });
    } catch (why) {
        return why instanceof DOMException && why.name === "AbortError" ? "cancelled" : "other";
    }
    if (card.unlisted === undefined)
        return "other";
    if (!reader)
        readers.unshift(handle);
    seenCards.push(
        { marks: new Set(marksOf(card)), unlisted: card.unlisted, top: handleTree(handle) });
    mountCard(card);
    return "same";
}

function marksOf(card: Folder) {
    return (card.files ?? []).flatMap((file) =>
        [`${pathOnCard(file)}/${file.size}`, `${pathOnCard(file)}/${file.lastModified}`]);
}

/**
 * A card that returns has a new list (PAGE-7), and keeps what its handle showed before. Cards often
 * share a name, and a system adds files, so the closest list is taken. The command verifies it.
 */
export function mountReturnedCard(card: Folder) {
    const now = marksOf(card);
    card.unlisted = seenCards.map(({ marks, unlisted }) => (
        { unlisted, likeness: 2 * now.filter((mark) => marks.has(mark)).length - marks.size }))
        .sort((a, b) => a.likeness - b.likeness).pop()?.unlisted;
    mountCard(card);
}

function mountCard(card: Folder) {
    chosenCards().filter((other) => other !== card && !other.isLocal).forEach(dropFolder);
    setFolder(card.name, { files: card.files, ...card.unlisted });
}

/** The names of the clips, after those of the files that cannot be read. */
export function cardListing(card = chosenCards().slice(-1)[0]) {
    const files = card?.files ?? [];
    const clips = files.filter(hasClipName);
    const shown = (clips.length > 0 ? clips : files).map((file) =>
        ({ path: pathOnCard(file), file })).sort((a, b) => a.path < b.path ? -1 : 1);
    const missing = card?.unlisted?.unreadable ?? [];
    const unreadable = wrong(missing.length > 0 &&
        _("The browser cannot read these files, so the card will not be safe:"));
    if (isLocked() && !chosenSinceLock().has(card))
        return [unreadable, small(_("Unlock Safelight to see the names of the clips."))];
    return [unreadable,
    make("ul card-names", { id: "card-names", tabindex: 0, "aria-label": _("Names on the card") },
        missing.slice(0, NAMES_SHOWN).map((path) => make("li bad", {}, named(path), icon("x"))),
        shown.slice(0, NAMES_SHOWN).map(({ path, file }) =>
            make("li", {}, named(path), make("span soft", {}, named(amount(file.size))))),
        !!card?.systemFiles && make("li soft", { id: "system-files" },
            make("span", {}, say(_("Hidden system files, not copied: %s"), card.systemFiles)))),
    shown.length > NAMES_SHOWN && small(say(_("Names not shown: %s"), shown.length - NAMES_SHOWN))];
}
