// SPDX-License-Identifier: GPL-3.0-or-later
//
// The app's part of sending and opening files. The commands read the chosen files from their disk.
// A folder is chosen twice, like a card: backup_card.ts says why.

import { _ } from "../common/language";
import { actions, back, button } from "../ui/core/controls";
import { big, heading, small, wrong } from "../ui/core/parts";
import { bytesOf } from "../ui/core/paths";
import { type Back, BACK, moment, question, type View, within } from "../ui/core/screen";
import { say } from "../ui/core/text";
import { type ExchangeHost, type Item } from "../ui/exchange/host";
import { hasEncryptedName } from "../ui/exchange/pieces";
import { findUnlisted } from "./backup_card";
import { pathOnCard, withoutSystemFiles } from "./card_files";
import { contentsOf } from "./folder_listing";
import { askFolder } from "./folder_screens";
import { dropFolder, type Folder } from "./folders";
import { librariesIn, linksNote, mayHaveLinks } from "./hidden_links";
import { addJobs } from "./job_table";
import { refusePrivate } from "./publish";
import { type FolderChoice, removeFolder, setFolder } from "./runner";

addJobs({
    "try-recipient": { is: ["READS"] }, "own-contact": { is: ["READS"] },
    "open-files": { is: ["READS"] },
    "open-files-with-stick": { is: ["HAS_KEY"] }, "open-files-with-key-file": { is: ["HAS_KEY"] },
});

const mounted: string[] = [];

/** @returns its path */
function mount(name: string, choice: FolderChoice) {
    const place = `.chosen-${mounted.length}/${name}`;
    mounted.push(place);
    setFolder(place, choice);
    return "/media/" + place;
}

/** Each file has its own list, because two may have the same name. */
async function locate(files: File[]): Promise<Item[]> {
    const listed = files.map((file, i) => Object.defineProperty(file, "webkitRelativePath",
        { value: `files/${i}/${file.name}`, configurable: true }));
    const top = mount("files", { files: listed });
    return files.map((file, i) => ({ path: bytesOf(`${top}/${i}/${file.name}`) }));
}

async function askList(view: View, refuse?: (folder: Folder) => string | false) {
    const folder = await askFolder("exchange-folder", view, { hiddenNames: true, refuse });
    if (folder === BACK)
        return undefined;
    dropFolder(folder);
    moment();
    return { name: folder.chosen, all: folder.files ?? [] };
}

function piecesAmong(files: File[] = []) {
    return files.filter((file) =>
        hasEncryptedName(file.name) && !/^\._|\x2f/.test(pathOnCard(file)));
}

async function chooseToOpen() {
    const folder = await askList(() => heading(_("Add a folder")), ({ files }) =>
        piecesAmong(files).length === 0 && _("This folder has no file whose name ends in .age."));
    return folder ? locate(piecesAmong(folder.all)) : [];
}

async function askUnlisted(name: string, files: File[]) {
    for (let isOther = false; ; isOther = true) {
        const handle = await question<FileSystemDirectoryHandle | Back>("exchange-folder-again",
            (done) => [heading(say(_("Choose the folder %s once more"), name)),
                big(_("The browser hides some files the first time. Safelight checks that none is left out.")),
                wrong(isOther && _("That is another folder. Choose the same folder as before.")),
                actions(button("choose-again", _("Choose a folder"),
                    () => window.showDirectoryPicker({ mode: "read" }).then(done, () => {}),
                    "main"), back(done))]);
        if (handle === BACK)
            return undefined;
        moment();
        const unlisted = await within(findUnlisted(handle, files).catch(() => undefined));
        if (unlisted)
            return unlisted;
    }
}

async function chooseToSend(): Promise<Item[]> {
    const folder = await askList(() => [heading(_("Add a folder")),
        small(_("The browser gives no access to some whole folders, such as Desktop or Downloads. Choose a folder inside them."))]);
    if (!folder)
        return [];
    const { name, all } = folder, files = await within(withoutSystemFiles(all));
    const unlisted = await askUnlisted(name, files), leftOut = all.length - files.length;
    if (!unlisted)
        return [];
    const libraries = librariesIn(await within(contentsOf(name, files)));
    const hasLinks = mayHaveLinks(files);
    // The top of a drive has no usable name on Windows.
    const usable = /^([A-Z]:)?\\?$/.test(name) ? "USB" : name;
    return [{ path: bytesOf(mount(usable, { files, ...unlisted })),
        notes: () => [leftOut > 0 && small(say(_("Hidden system files, not copied: %s"), leftOut)),
            linksNote(libraries, hasLinks,
                _("The browser hides links, so linked files are not sent. Add their folder too."))] }];
}

async function choosePlace(view: View, isPrivate: boolean) {
    const folder = await askFolder("exchange-place", view,
        { write: true, isPrivate: () => isPrivate, refuse: refusePrivate });
    return folder === BACK ? BACK : folder.path;
}

export const exchangeHost: ExchangeHost = {
    locate, chooseToSend, chooseToOpen, choosePlace,
    sendsDialogFiles: true,
    release: () => mounted.splice(0).forEach(removeFolder),
};
