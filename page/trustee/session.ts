// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the page remembers between tasks. The key itself is in the C code's memory, and everything
// else belongs to the running task.

import { ask } from "../common/wasm";

interface Session {
    /** Set while a key file is open. `hasShare` means that its invitation was accepted. */
    key?: { hasShare: boolean };
    owner: string;
}

export let session: Session = { owner: "" };

export function nameFilesAfter(owner: string) {
    session.owner = owner;
}

export function closeKey() {
    session = { owner: "" };
    ask("page_forget", new Map());
}

/**
 * Only for key files, which are never sent. Keeps only the letters and digits of the owner's name,
 * so that every system accepts the result.
 */
export function fileName(kind: string) {
    return ["safelight", kind, ...session.owner.match(/[\p{L}\p{M}\p{N}]+/gu) ?? []].join("-") +
        ".txt";
}
