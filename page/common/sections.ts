// SPDX-License-Identifier: GPL-3.0-or-later
//
// For the pages whose screens are <section> elements in their HTML.

import { part } from "./basics";

export function showSection(id: string) {
    for (const section of document.querySelectorAll("section"))
        section.hidden = section.id !== id;
    const heading = part(id).querySelector("h1");
    heading?.setAttribute("tabindex", "-1");
    heading?.focus({ preventScroll: true });
    window.scrollTo(0, 0);
}

export function field(id: string) {
    return part(id) as HTMLInputElement | HTMLTextAreaElement;
}

/** Replaces the field, so that neither "undo" nor the browser's history restores its text. */
export function eraseField(id: string) {
    field(id).value = "";
    field(id).replaceWith(field(id).cloneNode());
}
