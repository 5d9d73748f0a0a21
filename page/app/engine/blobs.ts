// SPDX-License-Identifier: GPL-3.0-or-later
//
// All of the worker's reads of Blobs and Files. In WebKit (Safari), the worker of a page that was
// opened from a file can read none. There the page reads each piece, and moves it to the worker.

import { type BlobRead, readHere } from "./blob_read";
import { askPage } from "./page_link";

let needsPage = false;

async function readInPage(wanted: BlobRead) {
    const answer = await askPage("readBlob", wanted);
    if (answer instanceof Uint8Array)
        return answer;
    throw new DOMException(answer.message, answer.name);
}

function read(wanted: BlobRead) {
    return needsPage ? readInPage(wanted) : readHere(wanted).catch(async (error) => {
        // WebKit's refusal looks like a disk error, but also affects a Blob that is on no disk.
        if (await new Blob(["x"]).text().then(() => true, () => false))
            throw error;
        needsPage = true;
        return readInPage(wanted);
    });
}

export function readBlob(blob: Blob, at: number, count: number) {
    return read({ blob, range: [at, at + count] });
}

export function readFirstPiece(blob: Blob) {
    return read({ blob });
}
