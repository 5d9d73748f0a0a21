// SPDX-License-Identifier: GPL-3.0-or-later
//
// Leaves the system's small files out of a card's list (PAGE-2). A Mac changes them at any time,
// and a browser cannot read a listed file that has changed.

import { FRAME_FILE, SOUND_FILE, VIDEO_FILE } from "../ui/footage/extensions";
import { CLIP_BYTES_MIN, IN_SYSTEM_FOLDER, SYSTEM_FILE } from "./engine/system_files";

const MANIFEST_BYTES_MAX = 64 << 20;
/** A "._" file has 4 KiB. A larger file with such a name may be one that its owner has hidden. */
const SYSTEM_FILE_BYTES_MAX = 64 << 10;
const DOCUMENT = /\.(jpe?g|png|heic|pdf|docx?|odt|rtf|txt|zip|age)$/i;

export function pathOnCard(file: File) {
    return file.webkitRelativePath.slice(file.webkitRelativePath.indexOf("/") + 1);
}

export function hasClipName({ name }: { name: string }) {
    return [VIDEO_FILE, SOUND_FILE, FRAME_FILE].some((kind) => kind.test(name));
}

export function isSystemFile(path: string, size: number) {
    const name = path.slice(path.lastIndexOf("/") + 1);
    if (SYSTEM_FILE.test(name))
        return size <= SYSTEM_FILE_BYTES_MAX;
    return IN_SYSTEM_FOLDER.test(path) && size < CLIP_BYTES_MIN && !hasClipName({ name }) &&
        !DOCUMENT.test(name);
}

/** The command reports a manifest that cannot be read. Every MHL tool ignores .DS_Store. */
async function pathsInManifests(files: File[]) {
    const paths = new Set<string>();
    for (const manifest of files.filter(({ name }) => /\.mhl$/i.test(name))) {
        const folder = pathOnCard(manifest).replace(/(ascmhl\x2f)?[^\x2f]*$/, "");
        const text = await manifest.slice(0, MANIFEST_BYTES_MAX).text().catch(() => "");
        for (const [, path] of text.matchAll(/<(?:file|path)\b[^<>]*>(?:\.[\\\x2f])?([^<]+)/g))
            if (!path.endsWith(".DS_Store"))
                paths.add(folder + path.replace(/\\/g, "/"));
    }
    return paths;
}

/** A file that one of the card's checksum manifests lists stays, or it would count as missing. */
export async function withoutSystemFiles(files: File[]) {
    // Asking for a size blocks the page, so the name comes first.
    const isSystems = (file: File) =>
        isSystemFile(pathOnCard(file), 0) && isSystemFile(pathOnCard(file), file.size);
    const needed = await pathsInManifests(files.some(isSystems) ? files : []);
    return files.filter((file) => !isSystems(file) || needed.has(pathOnCard(file)));
}
