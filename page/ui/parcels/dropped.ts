// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recognises dropped parcels. It reads only a few bytes of each, because a night's parcels would
// not fit into memory. `receive` decides whether they are valid.

const PARCEL_NAME = /^[0-9a-f]{8}-\d{6,7}\b.*\.(bin|sha256)/;
const NAME_BYTES = 32; // A parcel is a tar file, and so begins with the name of its label.
const FOLDER_DEPTH = 3, NAMES_PER_DROP = 500;

export interface DroppedParcels {
    files?: File[];
    handle?: FileSystemDirectoryHandle;
}

export async function isParcel(file: Blob) {
    return (file instanceof File && PARCEL_NAME.test(file.name)) ||
        PARCEL_NAME.test(await file.slice(0, NAME_BYTES).text().catch(() => ""));
}

async function parcelsAmong(files: Blob[]) {
    const found = await Promise.all(files.map(isParcel));
    return files.filter((file, i): file is File => found[i] && file instanceof File);
}

async function holdsParcels(top: FileSystemDirectoryHandle) {
    const queue = [{ folder: top, depth: 0 }];
    let names = 0;
    for (const { folder, depth } of queue)
        for await (const one of folder.values()) {
            if (names++ === NAMES_PER_DROP)
                return false;
            if (one.kind === "file" && await one.getFile().then(isParcel, () => false))
                return true;
            if (one.kind === "directory" && depth < FOLDER_DEPTH &&
                !/^[.$]|^System Volume|^lost\+found$/.test(one.name))
                queue.push({ folder: one, depth: depth + 1 });
        }
    return false;
}

/** Call it at once: a browser empties the event when its handler returns. */
export function droppedHandles(event: DragEvent) {
    return Promise.all([...event.dataTransfer?.items ?? []].filter((item) => item.kind === "file")
        .map((item) => item.getAsFileSystemHandle?.().catch(() => undefined)));
}

export async function findParcels(files: Blob[],
    handles: (FileOrFolderHandle | null | undefined)[] = []): Promise<DroppedParcels | undefined> {
    for (const handle of handles)
        if (handle?.kind === "directory" && await holdsParcels(handle).catch(() => false))
            return { handle };
    const parcels = await parcelsAmong(files);
    return parcels.length > 0 ? { files: parcels } : undefined;
}
