// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the form shows of a folder that is not a plain camera card: every file, and the size of each
// subfolder (PAGE-2). Only open subfolders are drawn, because there may be 100,000 files.

import { type Content, make } from "../common/dom";
import { icon } from "../common/icons";
import { _ } from "../common/language";
import { small } from "../ui/core/parts";
import { draw } from "../ui/core/screen";
import { amount, facts, named, say } from "../ui/core/text";
import { pathOnCard } from "./card_files";
import { beginWalk } from "./walk_count";

export interface Contents {
    name: string;
    /** These two include its subfolders. */
    count: number;
    bytes: number;
    folders: Map<string, Contents>;
    files: File[];
    isOpen?: boolean;
}

export const NAMES_SHOWN = 500;
const WORK_MS_MAX = 50;
const byName = new Intl.Collator(undefined, { numeric: true });

function emptyContents(name: string): Contents {
    return { name, count: 0, bytes: 0, folders: new Map(), files: [] };
}

/** Not a timer, because a hidden page gets only one each second. */
function pause() {
    const { port1, port2 } = new MessageChannel();
    port2.postMessage(undefined);
    return new Promise((resume) => { port1.onmessage = resume; }).then(() => port1.close());
}

/** The browser blocks the page while it gets a file's size from the disk, so this pauses. */
export async function contentsOf(name: string, files: File[]) {
    const top = emptyContents(name);
    const noteWalk = beginWalk();
    let pauseAt = 0;
    for (const file of files) {
        if (performance.now() >= pauseAt) {
            noteWalk(top.count);
            await pause();
            pauseAt = performance.now() + WORK_MS_MAX;
        }
        const path = [top];
        for (const step of pathOnCard(file).split("/").slice(0, -1)) {
            const { folders } = path[path.length - 1];
            const inner = folders.get(step) ?? emptyContents(step);
            folders.set(step, inner);
            path.push(inner);
        }
        path[path.length - 1].files.push(file);
        for (const folder of path) {
            folder.count++;
            folder.bytes += file.size;
        }
    }
    return top;
}

/** The folder itself, and all folders below it. */
export function allFolders(top: Contents): Contents[] {
    return [top, ...[...top.folders.values()].flatMap(allFolders)];
}

export function contentsFacts({ count, bytes }: Contents) {
    return facts(say(_("Files: %s"), count), amount(bytes));
}

export function fileRow(name: string, file: File) {
    return make("li", {}, named(name), make("span soft", {}, named(amount(file.size))));
}

function folderRow(folder: Contents) {
    const onclick = () => {
        folder.isOpen = !folder.isOpen;
        draw();
    };
    return make("li subfolder", {},
        make("button", { type: "button", "aria-expanded": String(!!folder.isOpen), onclick },
            icon("next"), icon("folder"), named(folder.name),
            make("span soft", {}, contentsFacts(folder))),
        folder.isOpen && make("ul", {}, contentsRows(folder)));
}

/** Sorting is quick after the first time, because the files stay sorted. */
export function contentsRows({ folders, files }: Contents): Content {
    const sorted = <T extends { name: string }>(all: T[]) =>
        all.sort((a, b) => byName.compare(a.name, b.name)).slice(0, NAMES_SHOWN);
    const hidden = [folders.size, files.length]
        .reduce((sum, count) => sum + Math.max(0, count - NAMES_SHOWN), 0);
    return [sorted([...folders.values()]).map(folderRow),
        sorted(files).map((file) => fileRow(file.name, file)),
        hidden > 0 && make("li soft", {}, make("span", {}, say(_("Names not shown: %s"), hidden)))];
}

export function subfolderHint({ folders }: Contents) {
    return folders.size > 0 &&
        small(_("To store less, click “Back”, and choose one of these folders."));
}
