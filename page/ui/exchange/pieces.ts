// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recognises encrypted files by their names. The command decides whether they are valid.

import { UPLOAD_BYTES } from "../core/jobs";

/** A browser adds " (1)" to the name of a second download, and a messenger may change hyphens. */
const PIECE_NAME = /[-_ ]\d+[-_ ]of[-_ ]\d+ ?(\(\d+\))?\.age$/i;

export function hasEncryptedName(name: string) {
    return /\.age$/i.test(name);
}

/** A small encrypted file without a number may also be a journal file or a reply file. */
export function isSentFile(file: Blob) {
    return file instanceof File && (PIECE_NAME.test(file.name) ||
        (hasEncryptedName(file.name) && file.size > UPLOAD_BYTES));
}
