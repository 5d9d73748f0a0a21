// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds keepers, key folders (homes) and kits in a chosen folder. It reads only names, as
// src/programs/web/keys.c does; the commands decide whether the contents are valid.

import { type FolderChoice } from "./runner";

/** A file or folder, behind a handle or in the list of <input webkitdirectory>. */
interface Tree {
    name: string;
    folder: boolean;
    children: () => Promise<Tree[]>;
    /** what setFolder() takes for it */
    source: () => FolderChoice;
}

/** `path` leads to it from the chosen folder. */
export interface Found {
    tree: Tree;
    path: string[];
    id?: string;
    /** It is a copy from parcels, which does not replace the keeper itself (RECEIVED-1). */
    received?: boolean;
    handle?: FolderChoice["handle"];
    productions?: string[];
    checklist?: boolean;
}

/** `renamed` has the folders that look like a keeper's, except for their names. */
export type Findings = Record<"keepers" | "renamed" | "homes" | "kits", Found[]>;

const SCAN_DEPTH = 3;
const SCAN_FOLDERS = 1500; // the user may have chosen a computer's whole disk
const SCAN_NAMES = 2000; // in one folder
const KEEPER_FOLDER = /^[0-9a-f]{32}$/;
const PARCEL_LABEL = /^[0-9a-f]{8}-\d{6,7}\.sha256$/;
const NOT_SCANNED = /^[.$]|^System Volume Information$/;

export function handleTree(handle: FileSystemDirectoryHandle | FileSystemFileHandle): Tree {
    const children = async () => {
        const all = [];
        for await (const child of handle.kind === "directory" ? handle.values() : [])
            if (all.push(handleTree(child)) === SCAN_NAMES)
                break;
        return all;
    };
    return { name: handle.name, folder: handle.kind === "directory", children,
        source: () => ({ handle }) };
}

/**
 * @param files all that are below it
 * @param depth its place in their paths
 */
export function listedTree(files: File[], depth = 0): Tree {
    const names = files[0].webkitRelativePath.split("/");
    const children = async () => {
        const groups = new Map<string, File[]>();
        for (const file of files) {
            const name = file.webkitRelativePath.split("/")[depth + 1];
            if (!groups.get(name)?.push(file))
                groups.set(name, [file]);
        }
        return [...groups.values()].map((group) => listedTree(group, depth + 1));
    };
    return { name: names[depth], folder: names.length > depth + 1, children,
        source: () => names.length > depth + 1
            ? { files, below: names.slice(1, depth + 1).join("/") } : { file: files[0] } };
}

/** @param children of a key folder */
async function productionsIn(children: Tree[]): Promise<string[]> {
    const names = [];
    for (const one of await children.find((child) => child.folder &&
        child.name === "productions")?.children() || [])
        if (one.folder && (await one.children()).some((file) => /^vault\./.test(file.name)))
            names.push(one.name);
    return names.sort();
}

/** @param children of a key folder */
async function hasChecklist(children: Tree[]) {
    const folder = children.find((child) => child.folder && child.name === "setup");
    return (await folder?.children() || []).some((file) => file.name === "list.age");
}

/** Whether these are the children of a folder with a keeper's journal entries. */
async function hasEntries(children: Tree[]) {
    const folder = children.find((one) => one.folder && one.name === "s");
    const groups = await folder?.children().catch(() => []) ?? [];
    return groups.some((one) => one.folder && /^[0-9a-f]{2}$/.test(one.name));
}

export async function scanTree(top: Tree): Promise<Findings> {
    const found: Findings = { keepers: [], renamed: [], homes: [], kits: [] };
    const queue: Found[] = [{ tree: top, path: [] }];
    for (let i = 0; i < queue.length && i < SCAN_FOLDERS; i++) {
        const { tree, path } = queue[i];
        const children = await (i === 0 ? tree.children() : tree.children().catch(() => []));
        const has = (name: RegExp) => children.some((one) => name.test(one.name));
        if (KEEPER_FOLDER.test(tree.name) &&
            children.some((one) => one.folder && /^[sf]$/.test(one.name))) {
            if (!found.keepers.some((one) => one.id === tree.name)) // else a copy, further down
                found.keepers.push({ tree, path, id: tree.name, handle: tree.source().handle,
                    received: has(/^RECEIVED\.txt$/) });
            continue;
        }
        if (await hasEntries(children))
            found.renamed.push({ tree, path });
        // A parcel that a click has unpacked looks like a film, but only `receive` can use it.
        if (children.filter((one) => PARCEL_LABEL.test(one.name)).length === 1 &&
            children.every((one) => !one.folder || KEEPER_FOLDER.test(one.name)) && i > 0)
            continue;
        const isHome = has(/^(productions|identity\.(age|txt))$/);
        if (isHome)
            found.homes.push({ tree, path, productions: await productionsIn(children),
                checklist: await hasChecklist(children) });
        for (const child of children.sort((a, b) => a.name < b.name ? -1 : 1)) {
            const next = { tree: child, path: [...path, child.name] };
            if (NOT_SCANNED.test(child.name) || (isHome && /^(productions|kits)$/.test(child.name)))
                continue;
            if (!child.folder && child.name.endsWith(".kit"))
                found.kits.push(next);
            else if (child.folder && path.length < SCAN_DEPTH)
                queue.push(next);
        }
    }
    return found;
}
