// SPDX-License-Identifier: GPL-3.0-or-later
//
// Small functions that every page uses.

export function part(id: string) {
    const found = document.getElementById(id);
    if (found === null)
        throw new Error("no part " + id);
    return found;
}

export function textOf(bytes: Uint8Array) {
    return new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);
}
