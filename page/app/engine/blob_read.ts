// SPDX-License-Identifier: GPL-3.0-or-later
//
// One read of a Blob, in the worker or in the page. blobs.ts chooses between them.

export interface BlobRead {
    blob: Blob;
    /** Without it, the first piece is read, whatever size the Blob claims to have. */
    range?: [start: number, end: number];
}

/** The fields of a DOMException, which not every browser can send to a worker. */
export interface ReadFailure {
    name: string;
    message: string;
}

/** Chromium collects a stream that only its pending read refers to, and that read never ends. */
const openReaders = new Set<object>();

export async function readHere({ blob, range }: BlobRead): Promise<Uint8Array> {
    if (range) { // Slicing costs a message to the browser's main process.
        const isWhole = range[0] === 0 && range[1] >= blob.size;
        return new Uint8Array(await (isWhole ? blob : blob.slice(...range)).arrayBuffer());
    }
    const reader = blob.stream().getReader();
    openReaders.add(reader);
    // A stream does not say why it has failed, but a plain read does.
    const { value } = await reader.read().catch(async (error) => {
        await blob.arrayBuffer();
        throw error;
    }).finally(() => openReaders.delete(reader));
    await reader.cancel();
    return value ?? new Uint8Array(0);
}

export function readForWorker(wanted: BlobRead) {
    return readHere(wanted).catch(({ name, message }): ReadFailure => ({ name, message }));
}
