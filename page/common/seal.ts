// SPDX-License-Identifier: GPL-3.0-or-later
//
// Encrypts data in a page to an age recipient. seal.c does the encryption, and hand_on.ts sends the
// result.

import { breathe } from "./long_work";
import { askBytes, type PageCall } from "./wasm";

function sealing(call: PageCall, ...given: Uint8Array[]) {
    const told = new Map(askBytes(call, new Map(given.map((bytes, place) => [place, bytes]))));
    if (told.has("wrong"))
        throw new Error("nothing was sealed");
    return new Blob([told.get("sealed") || ""]);
}

/** Whether something can be sealed to this. */
export function isRecipient(to: string) {
    const inputs = new Map([[0, new TextEncoder().encode(to)]]);
    return askBytes("page_encrypt_begin", inputs).length === 0;
}

/**
 * Seal what flows by. What is sealed lies in Blobs, outside of the script's own memory: a browser
 * that has no room for it there writes it to the disk, as it is.
 * @param to "age1..."
 * @param letters it is to be pasted
 */
export async function seal(to: string, plain: AsyncIterable<Uint8Array>, letters: boolean) {
    const named = new TextEncoder().encode(to);
    const sealed = [letters ? sealing("page_encrypt_begin", named, named)
        : sealing("page_encrypt_begin", named)];
    for await (const piece of plain) {
        sealed.push(sealing("page_encrypt_chunk", piece));
        await breathe();
    }
    sealed.push(sealing("page_encrypt_end"));
    const whole = new Blob(sealed, { type: "application/octet-stream" });
    await whole.slice(-1).arrayBuffer(); // without room for it, a browser says so only here
    return whole;
}
