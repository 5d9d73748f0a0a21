// SPDX-License-Identifier: GPL-3.0-or-later
//
// Loads the programs and files that make.py has embedded in the page.

export function textIn(id: string) {
    return document.getElementById(id)?.textContent || "";
}

/** @param id of an element that holds a gzip file in Base64 */
export function unpacked(id: string) {
    const packed = Uint8Array.from(atob(textIn(id)), (sign) => sign.charCodeAt(0));
    return new Response(new Response(packed).body
        ?.pipeThrough(new window.DecompressionStream("gzip"))).arrayBuffer();
}

/** Returns an address for `new Worker()`. Such a worker inherits the page's content policy. */
export function workerScript(name: string, text: string | ArrayBuffer): string {
    const url = URL.createObjectURL(new Blob([text], { type: "text/javascript" }));
    const policy = window.trustedTypes?.createPolicy(name, { createScriptURL: (_: string) => url });
    return policy?.createScriptURL("") ?? url;
}
