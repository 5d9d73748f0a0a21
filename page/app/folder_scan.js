// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds keepers, key folders (homes) and kits in a chosen folder. It reads only names, as
// src/programs/web/keys.c does; the commands decide whether the contents are valid.
"use strict";

/* exported handleTree, listedTree, scanTree */

/**
 * A file or folder, behind a handle or in the list of <input webkitdirectory>.
 * @typedef {Object} Tree
 * @property {string} name
 * @property {boolean} folder
 * @property {() => Promise<Tree[]>} children
 * @property {() => any} source what setFolder() takes for it
 */

/**
 * `path` leads to it from the chosen folder.
 * @typedef {{tree: Tree, path: string[], id?: string, handle?: any, productions?: string[],
 *   checklist?: boolean}} Found
 */

const SCAN_DEPTH = 3;
const SCAN_FOLDERS = 1500; // the user may have chosen a computer's whole disk
const SCAN_NAMES = 2000; // in one folder
const NOT_SCANNED = /^[.$]|^System Volume Information$/;

/**
 * @param {any} handle
 * @returns {Tree}
 */
function handleTree(handle) {
    const children = async () => {
        const all = [];
        for await (const child of handle.values())
            if (all.push(handleTree(child)) === SCAN_NAMES)
                break;
        return all;
    };
    return { name: handle.name, folder: handle.kind === "directory", children,
        source: () => ({ handle }) };
}

/**
 * @param {File[]} files all that are below it
 * @param {number} [depth] its place in their paths
 * @returns {Tree}
 */
function listedTree(files, depth = 0) {
    const names = files[0].webkitRelativePath.split("/");
    const children = async () => {
        /** @type {Map<string, File[]>} */
        const groups = new Map();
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

/**
 * @param {Tree[]} children of a key folder
 * @returns {Promise<string[]>}
 */
async function productionsIn(children) {
    const names = [];
    for (const one of await children.find((child) => child.folder &&
        child.name === "productions")?.children() || [])
        if (one.folder && (await one.children()).some((file) => /^vault\./.test(file.name)))
            names.push(one.name);
    return names.sort();
}

/** @param {Tree[]} children of a key folder */
async function hasChecklist(children) {
    const folder = children.find((child) => child.folder && child.name === "setup");
    return (await folder?.children() || []).some((file) => file.name === "list.age");
}

/**
 * @param {Tree} top
 * @returns {Promise<{keepers: Found[], homes: Found[], kits: Found[]}>}
 */
async function scanTree(top) {
    /** @type {{keepers: Found[], homes: Found[], kits: Found[]}} */
    const found = { keepers: [], homes: [], kits: [] };
    /** @type {Found[]} */
    const queue = [{ tree: top, path: [] }];
    for (let i = 0; i < queue.length && i < SCAN_FOLDERS; i++) {
        const { tree, path } = queue[i];
        const children = await (i === 0 ? tree.children() : tree.children().catch(() => []));
        const has = (/** @type {RegExp} */ name) => children.some((one) => name.test(one.name));
        if (/^[0-9a-f]{32}$/.test(tree.name) && has(/^[sf]$/)) {
            if (!found.keepers.some((one) => one.id === tree.name)) // else a copy, further down
                found.keepers.push({ tree, path, id: tree.name, handle: tree.source().handle });
            continue;
        }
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
