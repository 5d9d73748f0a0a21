// SPDX-License-Identifier: GPL-3.0-or-later
//
// The question that the app and safelight.html ask before they hold a decrypted clip in a Blob.

import { _ } from "../../common/language";
import { button } from "./controls";
import { big, small } from "./parts";

/**
 * Outside a private window, Safari writes Blobs to temporary files, and Chromium does so when
 * memory is short. A page cannot see what kind of window it is in. Both name AppleWebKit.
 */
export function mayWriteBlobsToDisk() {
    return navigator.userAgent.includes("AppleWebKit");
}

export function privateWindowTitle() {
    return _("Is this a private window?");
}

/** What follows the title. */
export function privateWindowAdvice(confirm: () => unknown) {
    return [big(_("An ordinary window may write the clip to this computer's disk, unencrypted.")),
        big(_("To be safe, open a private (Incognito) window, and drag this page's file into it.")),
        small(_("This page cannot check that setting. It relies on your answer.")),
        button("private-window", _("It is a private window: show the footage"), confirm)];
}
