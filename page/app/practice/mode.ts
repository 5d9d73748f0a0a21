// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether this page is practice. That is fixed when the page loads, so a page that has been given a
// real folder or key never becomes practice, nor the other way round.

import { _, language, languages } from "../../common/language";
import { big, heading } from "../../ui/core/parts";
import { world } from "../../ui/core/world";
import { endSessionWith } from "../../ui/shell/lock";

/** The window's server has the app at this address (src/programs/web/routes.c). */
export const isInWindow =
    location.protocol === "http:" && location.pathname.startsWith("/practice/");

export const isPractice = isInWindow || location.hash.startsWith("#practice");

/** The address carries the language across the reload, because the page stores nothing. */
export function languageInAddress() {
    return languages.find((code) => location.hash.endsWith("-" + code));
}

function reloadAs(mode: "practice" | "start") {
    location.replace(`#${mode}-${language}`);
    location.reload();
}

export function enterPractice() {
    reloadAs("practice");
}

export function leavePractice() {
    if (!isInWindow)
        return reloadAs("start");
    window.close(); // A browser may refuse.
    world.ended = true;
    return endSessionWith("practice-over", () => [heading(_("Practice is over")),
        big(_("Close this window. To back up a real card, start Safelight."))]);
}
