// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lets the user send what a page has produced: as a file, as text to paste into a message, or
// directly to a messenger.

import { part } from "./basics";

/** As bytes, not as text: Safari would write .txt behind the name of a signature. */
export function save(what: string | Blob, name: string) {
    const link = document.createElement("a");
    link.href = URL.createObjectURL(
        typeof what === "string" ? new Blob([what], { type: "application/octet-stream" }) : what);
    link.download = name;
    document.body.append(link); // so that practice sees the click, and can refuse it
    link.click();
    link.remove();
    setTimeout(() => URL.revokeObjectURL(link.href), 60000);
}

/**
 * A name for a file that will be sent. Mail providers and the list of downloads see it, so it names
 * nobody. The number keeps two files of one kind apart.
 */
export function numberedName(kind: string, extension = ".txt") {
    return `${kind}-${100000 + crypto.getRandomValues(new Uint32Array(1))[0] % 900000}${extension}`;
}

/** Whether the text in that field could be copied. */
export function copy(id: string) {
    (part(id) as HTMLTextAreaElement).select();
    return document.execCommand("copy"); // the newer way asks for a permission
}

/**
 * Shows the button where the browser can pass `what` to a messenger. canShare() does not check a
 * file's type or size, so share() can still refuse. The page then explains, in #unsent, and makes
 * #save the main button.
 * @param tooLarge the browser is known to refuse it
 */
export function handOn(button: HTMLElement, what: ShareData, tooLarge: boolean = false) {
    const offerSaving = (refused: boolean) => {
        part("unsent").hidden = !refused;
        if (!refused)
            return;
        button.hidden = true;
        part("copy").className = "";
        part("save").className = "main";
        part("save").focus();
    };
    button.hidden = !navigator.canShare || !navigator.canShare(what);
    // Closing the list of messengers, or pressing twice while it opens, is no refusal.
    button.onclick = () => navigator.share(what).catch((why) =>
        offerSaving(!["AbortError", "InvalidStateError"].includes(why.name)));
    offerSaving(tooLarge && !button.hidden);
}
