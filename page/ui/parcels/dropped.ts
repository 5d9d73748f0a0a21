// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recognises dropped parcels. It reads only a few bytes of each, because a night's parcels would
// not fit into memory. `receive` decides whether they are valid.

import { host } from "../core/host";

const PARCEL_NAME = /^[0-9a-f]{8}-\d{6,7}\b.*\.(bin|sha256)/;
const NAME_BYTES = 32; // A parcel is a tar file, and so begins with the name of its label.
const SYSTEM_FOLDER = /^[.$]|^System Volume Information$|^lost\+found$/;
const FOLDER_DEPTH = 3, NAMES_PER_DROP = 500;

export interface DroppedParcels {
    files?: File[];
    /** The name of their folder. Only the app has its handle. */
    folder?: string;
    handle?: FileSystemDirectoryHandle;
}

export async function isParcel(file: Blob) {
    return (file instanceof File && PARCEL_NAME.test(file.name)) ||
        PARCEL_NAME.test(await file.slice(0, NAME_BYTES).text().catch(() => ""));
}

export async function parcelsAmong(dropped: Blob[]): Promise<DroppedParcels | undefined> {
    const found = await Promise.all(dropped.map(isParcel));
    const files = dropped.filter((file, i): file is File => found[i] && file instanceof File);
    return files.length > 0 ? { files } : undefined;
}

/** @param list gives the files and the subfolders of a folder */
export async function holdsParcels<Folder extends { name: string }>(top: Folder,
    list: (folder: Folder) => AsyncIterable<File | Folder>) {
    const queue = [{ folder: top, depth: 0 }];
    let names = 0;
    for (const { folder, depth } of queue)
        for await (const one of list(folder)) {
            if (names++ === NAMES_PER_DROP)
                return false;
            if (one instanceof File && await isParcel(one))
                return true;
            if (!(one instanceof File) && depth < FOLDER_DEPTH && !SYSTEM_FOLDER.test(one.name))
                queue.push({ folder: one, depth: depth + 1 });
        }
    return false;
}

/** Call it at once: a browser empties the event when its handler returns. */
export async function findParcels(event: DragEvent) {
    const files = [...event.dataTransfer?.files ?? []];
    const folders = await Promise.all([...event.dataTransfer?.items ?? []]
        .filter((item) => item.webkitGetAsEntry()?.isDirectory)
        .map((item) => host.parcels.examineFolder(item).catch(() => undefined)));
    return folders.find(Boolean) ?? parcelsAmong(files);
}
