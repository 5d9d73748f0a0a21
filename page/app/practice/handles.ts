// SPDX-License-Identifier: GPL-3.0-or-later
//
// Presents the simulated disks as the browser presents real ones, as handles and lists of files.
// The screens therefore need not know about practice.

import { type Chosen } from "../engine/volume";
import { type FolderChoice } from "../runner";
import { simulatedFiles, volumeWith } from "./disks";

/** The path of each file that was handed out. */
const pathsOfFiles = new WeakMap<File, string[]>();

function notFound(): never {
    throw new DOMException("The simulated disk does not have it.", "NotFoundError");
}

function entryAt(names: string[]) {
    try {
        return volumeWith(names).find(names) ?? notFound();
    } catch {
        return notFound();
    }
}

function folderAt(names: string[]) {
    const entry = entryAt(names);
    return entry instanceof Map ? entry : notFound();
}

/** Each sample file is smaller than one chunk of memory. */
function fileAt(names: string[]) {
    const entry = entryAt(names);
    if (entry instanceof Map)
        return notFound();
    const file = new File([entry.bytes.view(0, entry.bytes.size)], names[names.length - 1],
        { lastModified: entry.modified });
    pathsOfFiles.set(file, names);
    return Object.defineProperty(file, "webkitRelativePath", { value: names.join("/") });
}

/** Has the methods of file and folder handles that the page uses. Only commands write files. */
class SimulatedHandle {
    name: string;
    kind: string;

    constructor(public names: string[]) {
        this.name = names[names.length - 1];
        this.kind = entryAt(names) instanceof Map ? "directory" : "file";
    }

    async queryPermission() {
        return "granted";
    }

    async isSameEntry(other: SimulatedHandle) {
        return other.names.join("/") === this.names.join("/");
    }

    async* keys() {
        yield* [...folderAt(this.names).keys()];
    }

    async* values() {
        for await (const name of this.keys())
            yield this.getFileHandle(name);
    }

    async* [Symbol.asyncIterator]() {
        for await (const handle of this.values())
            yield [handle.name, handle];
    }

    async getFileHandle(name: string) {
        return new SimulatedHandle([...this.names, name]);
    }

    async getDirectoryHandle(name: string, { create = false } = {}) {
        if (create && !folderAt(this.names).has(name))
            simulatedFiles.place([...this.names, name]);
        return this.getFileHandle(name);
    }

    async getFile() {
        return fileAt(this.names);
    }
}

export function simulatedHandle(disk: string) {
    return new SimulatedHandle([disk]) as unknown as FileSystemDirectoryHandle;
}

export function simulatedList(disk: string) {
    return [...simulatedFiles.files(disk, folderAt([disk]))]
        .map(([path]) => fileAt(path.split("/")));
}

/** Every folder of a command passes here, so practice cannot be given a real one. */
export function simulatedSource({ handle, file, files = [], below = "" }: FolderChoice):
    Pick<Chosen, "file" | "simulated"> {
    const [listed] = files, disk = pathsOfFiles.get(listed)?.[0];
    if (disk !== undefined)
        return { simulated: [disk, ...below.split("/").filter(Boolean)] };
    if (handle instanceof SimulatedHandle)
        return handle.kind === "file" ? { file: fileAt(handle.names) }
            : { simulated: handle.names };
    if (file && pathsOfFiles.has(file))
        return { file };
    throw new Error("practice cannot use a real folder or file");
}
