// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps a page responsive while it reads a large file.

const BREATH = 50; // milliseconds: a click is answered by then
let breathed = 0;

/**
 * Whoever works for long calls this again and again: the browser draws and hears the reader
 * meanwhile. A message comes at once also where nobody looks at the page; a timer would be held
 * back there.
 */
export async function breathe() {
    if (performance.now() - breathed < BREATH)
        return;
    await new Promise((done) => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = () => {
            port1.close();
            breathed = performance.now();
            done(0);
        };
        port2.postMessage(0);
    });
}

const PIECE = 1 << 19; // the C has room for it

/** A file from its beginning to its end: a film has no room in memory. */
export async function* piecesOf(file: File) {
    const reader = (new Response(file).body as ReadableStream<Uint8Array>).getReader();
    let left = file.size;
    try {
        for (let got = await reader.read(); got.value !== undefined; got = await reader.read()) {
            left -= got.value.length;
            for (let at = 0; at < got.value.length; at += PIECE)
                yield got.value.subarray(at, at + PIECE);
        }
    } finally {
        reader.cancel();
    }
    if (left !== 0)
        throw new Error("the disk went away, or somebody writes the file");
}
